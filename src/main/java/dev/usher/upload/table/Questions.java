package dev.usher.upload.table;

import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.api.table.v1.ImportQuestion.Choice;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The answers that came with a file, and the questions that they leave open. The office has words
 * for each code and choice in {@code question-words.js}.
 */
public final class Questions {
  /** The import stops until these are answered. */
  public static final class OpenException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<ImportQuestion> questions;

    public OpenException(List<ImportQuestion> questions) {
      super(questions.stream().map(Questions::describe).collect(Collectors.joining("\n")));
      this.questions = List.copyOf(questions);
    }

    public List<ImportQuestion> questions() {
      return questions;
    }
  }

  public static final String TAKE = "take";
  public static final String SKIP = "skip";

  public static final int MAX_ANSWERS = 1000;
  private static final int MAX_ANSWER_LENGTH = 2000;

  /** Further ones are asked once these are answered. */
  private static final int MAX_OPEN = 50;

  private static final int MAX_LINES_NAMED = 5;
  private static final int MAX_SHOWN_LENGTH = 80;

  private final Map<String, String> answers = new TreeMap<>();
  private final Map<String, ImportQuestion.Builder> open = new LinkedHashMap<>();
  private final Map<String, ImportQuestion> assumed = new LinkedHashMap<>();
  private final boolean assumesNothing;

  public Questions(Map<String, String> given) {
    this(given, true);
  }

  /**
   * @param assumesNothing false for a script, whose earlier release did not ask; see {@link
   *     #assumes}
   * @throws InvalidTextException if the answers exceed the limits
   */
  public Questions(Map<String, String> given, boolean assumesNothing) {
    this.assumesNothing = assumesNothing;
    given.forEach(
        (key, value) -> {
          if (given.size() > MAX_ANSWERS || key.length() + value.length() > MAX_ANSWER_LENGTH) {
            throw new InvalidTextException(
                "takes at most %d answers of %d characters each"
                    .formatted(MAX_ANSWERS, MAX_ANSWER_LENGTH));
          }
          answers.put(Names.key(key), Characters.trim(value));
        });
  }

  /** A question without a place; {@link ImportTable#at} adds one. */
  public static ImportQuestion.Builder of(String code, String key, String text, String... choices) {
    var question = ImportQuestion.newBuilder().setCode(code).setKey(key).setText(text);
    for (var value : choices) {
      question.addChoices(choice(value, ""));
    }
    return question;
  }

  /** The same about a text of the file, which stands for the {@code %s} in the words. */
  public static ImportQuestion.Builder about(
      String subject, String code, String key, String words, String... choices) {
    var text = words.formatted(subject.isEmpty() ? "an empty cell" : Characters.quote(subject));
    return of(code, key, text, choices).setSubject(subject);
  }

  public static Choice choice(String value, String example) {
    return Choice.newBuilder().setValue(value).setExample(shown(example)).build();
  }

  /** The key of a question about a text of the file, such as {@code status.not_sold}. */
  public static String key(String prefix, String text) {
    var key = Names.key(Characters.printable(text)).replaceAll("[ =']", "_");
    var name = key.length() > MAX_SHOWN_LENGTH ? Integer.toHexString(key.hashCode()) : key;
    return prefix + "." + (name.isEmpty() ? "_" : name);
  }

  /** Printable, and cut. */
  public static String shown(String text) {
    var quoted = Characters.quote(text);
    return quoted.substring(1, quoted.length() - 1);
  }

  /** An answer that may be given without a question. */
  public Optional<String> given(String key) {
    return Optional.ofNullable(answers.get(key));
  }

  Set<String> givenKeys() {
    return answers.keySet();
  }

  /**
   * The answer, spelled as its choice. Without a valid one the question is open; asking it again
   * adds its lines.
   */
  public Optional<String> ask(ImportQuestion.Builder question) {
    var values = question.getChoicesList().stream().map(Choice::getValue).toList();
    var answer =
        given(question.getKey())
            .map(typed -> Names.spelledAs(typed, values))
            .filter(
                value -> values.contains(value) || (question.getTakesText() && !value.isEmpty()));
    if (answer.isEmpty()) {
      leaveOpen(question);
    }
    return answer;
  }

  public Optional<String> ask(ImportQuestion.Builder question, String assumption) {
    return assumes(question, assumption) ? Optional.of(assumption) : ask(question);
  }

  /** Whether a script goes on with this answer, and is warned. An empty one stops it. */
  public boolean assumes(ImportQuestion.Builder question, String answer) {
    boolean assumes = !assumesNothing && !answer.isEmpty() && given(question.getKey()).isEmpty();
    if (assumes) {
      passOver(question, answer);
    }
    return assumes;
  }

  /** Records, as a warning, that the import goes on with this answer. */
  public void passOver(ImportQuestion.Builder question, String answer) {
    if (assumed.size() < MAX_OPEN && given(question.getKey()).isEmpty()) {
      assumed.computeIfAbsent(
          question.getKey(),
          key ->
              question.clone().setSubject(shown(question.getSubject())).setAssumed(answer).build());
    }
  }

  List<ImportQuestion> passedOver() {
    return List.copyOf(assumed.values());
  }

  public List<String> warnings() {
    return assumed.values().stream().map(Questions::warning).toList();
  }

  public static String warning(ImportQuestion passed) {
    return "Assumed %s=%s: %s".formatted(passed.getKey(), passed.getAssumed(), placed(passed));
  }

  /** As {@link #ask}, where reading cannot go on without the answer. */
  public String require(ImportQuestion.Builder question) {
    return ask(question).orElseThrow(() -> new OpenException(open()));
  }

  /** Asks whatever the answer is, for example because it is of no use. */
  public void leaveOpen(ImportQuestion.Builder question) {
    if (open.size() == MAX_OPEN && !open.containsKey(question.getKey())) {
      return;
    }
    var kept =
        open.computeIfAbsent(
            question.getKey(),
            key -> question.clone().clearLines().setSubject(shown(question.getSubject())));
    kept.setLineCount(kept.getLineCount() + question.getLinesCount());
    if (kept.getSheet().equals(question.getSheet())) {
      question.getLinesList().stream()
          .limit(MAX_LINES_NAMED - kept.getLinesCount())
          .forEach(kept::addLines);
    }
  }

  public List<ImportQuestion> open() {
    return open.values().stream().map(ImportQuestion.Builder::build).toList();
  }

  /** Throws {@link OpenException} if a question is open. */
  public void requireAnswers() {
    if (!open.isEmpty()) {
      throw new OpenException(open());
    }
  }

  /** The text after its place: {@code lines 4, 5, column E 'Status': …}. */
  public static String placed(ImportQuestion question) {
    var place = new ArrayList<String>();
    if (!question.getSheet().isEmpty()) {
      place.add("sheet " + Characters.quote(question.getSheet()));
    }
    if (question.getLinesCount() > 0) {
      int more = question.getLineCount() - question.getLinesCount();
      place.add(
          (question.getLineCount() > 1 ? "lines " : "line ")
              + question.getLinesList().stream()
                  .map(String::valueOf)
                  .collect(Collectors.joining(", "))
              + (more > 0 ? " and " + more + " more" : ""));
    }
    if (!question.getColumn().isEmpty()) {
      var heading = question.getHeading();
      place.add(
          "column "
              + question.getColumn()
              + (heading.isEmpty() ? "" : " " + Characters.quote(heading)));
    }
    return (place.isEmpty() ? "" : String.join(", ", place) + ": ") + question.getText();
  }

  /** In one line with its answers, for an error. */
  public static String describe(ImportQuestion question) {
    var values = question.getChoicesList().stream().map(Choice::getValue).toList();
    return "%s Answer %s with %s."
        .formatted(
            placed(question),
            question.getKey(),
            values.isEmpty() ? "a text" : "one of " + Names.listed(values));
  }
}
