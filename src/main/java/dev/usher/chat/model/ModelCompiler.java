package dev.usher.chat.model;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.language.Template;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Random;

/** The build step that checks the language files and trains a model for each language. */
public final class ModelCompiler {
  private static final String INPUTS_FILE = "models.sha256";

  private ModelCompiler() {}

  /**
   * Writes {@code <id>.model} for each language. Does nothing when neither the language files nor
   * the classes of this package and {@code chat.language} have changed since the last run.
   *
   * @param args the folder of the language files, to which the models are written; a folder for the
   *     hash of the inputs; the ids of the languages
   */
  public static void main(String[] args) throws IOException {
    var languages = Path.of(args[0]);
    var ids = List.of(args).subList(2, args.length);
    var stamp = Path.of(args[1]).resolve(INPUTS_FILE);
    String inputs = hashOfInputs(languages, ids);
    if (ids.stream().allMatch(id -> Files.exists(model(languages, id)))
        && Files.exists(stamp)
        && Files.readString(stamp).equals(inputs)) {
      return;
    }
    Files.deleteIfExists(stamp);
    try {
      ids.parallelStream().forEach(id -> compile(id, model(languages, id)));
    } catch (LanguageReader.LanguageException e) {
      System.err.println(e.getMessage());
      System.exit(1);
    }
    Files.createDirectories(Path.of(args[1]));
    Files.writeString(stamp, inputs);
  }

  private static void compile(String id, Path file) {
    var language = LanguageReader.loadBundled(id);
    failOnErrors(TemplateValidator.findAmbiguous(language));
    byte[] bytes = Trainer.train(language);
    var model = IntentModel.read(bytes);
    failOnErrors(TemplateValidator.findMisclassified(language, model));
    try {
      Files.write(file, bytes);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
    System.out.printf(
        "%s: %d templates, %d bytes, sha256 %s%n",
        file, language.templates().size(), bytes.length, model.hash());
  }

  private static Path model(Path languages, String id) {
    return languages.resolve(id + ".model");
  }

  private static String hashOfInputs(Path languages, List<String> ids) throws IOException {
    var inputs = new ArrayList<>(ids);
    addFiles(inputs, languages, ".yaml");
    addFiles(inputs, classesBeside(ModelCompiler.class), ".class");
    addFiles(inputs, classesBeside(LanguageReader.class), ".class");
    return Sha256.ofTexts(inputs.toArray(String[]::new));
  }

  private static Path classesBeside(Class<?> type) {
    var file = type.getResource(type.getSimpleName() + ".class");
    return Path.of(URI.create(String.valueOf(file))).resolveSibling("");
  }

  private static void addFiles(List<String> inputs, Path dir, String ending) throws IOException {
    try (var files = Files.walk(dir)) {
      for (var file : files.filter(f -> f.toString().endsWith(ending)).sorted().toList()) {
        inputs.add(dir.relativize(file).toString());
        inputs.add(Sha256.ofBytes(Files.readAllBytes(file)));
      }
    }
  }

  private static void failOnErrors(List<String> errors) {
    if (!errors.isEmpty()) {
      throw new LanguageReader.LanguageException(errors);
    }
  }

  /** Finds templates that contradict each other or that the model doesn't learn. */
  static final class TemplateValidator {
    private static final int SAMPLES = 12;

    private TemplateValidator() {}

    /** Sentences of two intents after the same act of the assistant. */
    static List<String> findAmbiguous(Language language) {
      var errors = new ArrayList<String>();
      var claims = new HashMap<List<String>, List<Template>>();
      for (var template : language.templates()) {
        for (var sentence : template.sentences(new Random(template.id().hashCode()))) {
          var items = language.normalizer().normalize(sentence);
          var earlier = claims.computeIfAbsent(items, s -> new ArrayList<>(1));
          for (var other : earlier) {
            if (other.intent() != template.intent()
                && other.systemActs().equals(template.systemActs())) {
              errors.add(
                  "%s: '%s' is a sentence of %s and, in %s, of %s"
                      .formatted(
                          template.location(),
                          String.join(" ", sentence),
                          template.intent().label(),
                          other.location(),
                          other.intent().label()));
            }
          }
          if (!earlier.contains(template)) {
            earlier.add(template);
          }
        }
      }
      return errors.stream().distinct().toList();
    }

    /** Templates of which the model classifies less than half of the sentences correctly. */
    static List<String> findMisclassified(Language language, IntentModel model) {
      var examples = new TrainingExampleGenerator(language);
      var errors = new ArrayList<String>();
      for (var template : language.templates()) {
        var systemAct = systemAct(template);
        int right = 0;
        var taken = IntentId.OUT_OF_SCOPE;
        for (int i = 0; i < SAMPLES; i++) {
          var intent = intent(model, examples.cleanExample(template, systemAct));
          right += intent == template.intent() ? 1 : 0;
          taken = intent == template.intent() ? taken : intent;
        }
        if (right * 2 < SAMPLES) {
          errors.add(
              "%s: most sentences of this %s template are misclassified, for example as %s"
                  .formatted(template.location(), template.intent().label(), taken.label()));
        }
      }
      return errors;
    }

    private static SystemAct systemAct(Template template) {
      return template.systemActs().isEmpty()
          ? SystemAct.UNKNOWN
          : template.systemActs().iterator().next();
    }

    private static IntentId intent(
        IntentModel model, TrainingExampleGenerator.TrainingExample example) {
      int[] scores = model.scores(example.items(), example.lastAct(), example.requestedSlots());
      return Collections.max(
          List.of(IntentId.values()),
          Comparator.comparingInt(intent -> scores[IntentModel.column(intent)]));
    }
  }
}
