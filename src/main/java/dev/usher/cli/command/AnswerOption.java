package dev.usher.cli.command;

import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.cli.term.Terminal;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.table.Questions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import picocli.CommandLine.Option;

/** {@code --answer}, for every command that imports a file. */
public final class AnswerOption {
  @Option(
      names = "--answer",
      paramLabel = "KEY=VALUE",
      description =
          "Answer a question about the file. The import stops and asks where it would have to"
              + " guess. Repeatable.",
      order = 50)
  List<String> answers = new ArrayList<>();

  /** A new map. Of two answers with one key, the later counts. */
  public Map<String, String> toMap() {
    var map = new LinkedHashMap<String, String>();
    for (var text : answers) {
      var parts = text.split("=", 2);
      if (parts.length < 2 || parts[0].isBlank()) {
        throw CliException.usage(
            "--answer " + Characters.quote(text) + " must be KEY=VALUE, such as hidden=skip");
      }
      map.put(parts[0].strip(), parts[1].strip());
    }
    return map;
  }

  /** Gives a file and the answers to a reader, and ends the command at a fault or a question. */
  public <T> T read(Path file, int maxBytes, BiFunction<byte[], Map<String, String>, T> reader) {
    try {
      return reader.apply(contentOf(file, maxBytes), toMap());
    } catch (Questions.OpenException e) {
      throw asking(file, e.questions());
    } catch (InvalidTextException e) {
      throw CliException.usage(file + " " + e.getMessage());
    } catch (IOException e) {
      var cause = e instanceof NoSuchFileException ? "no such file" : e.getMessage();
      throw CliException.usage("cannot read " + file + ": " + cause);
    }
  }

  private static byte[] contentOf(Path file, int maxBytes) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var content = in.readNBytes(maxBytes + 1);
      if (content.length > maxBytes) {
        throw new InvalidTextException(
            "is larger than %d MiB; split the file, or remove what the import does not need"
                .formatted(maxBytes >> 20));
      }
      return content;
    }
  }

  public void add(String key, String value) {
    answers.add(key + "=" + value);
  }

  /** Adds a typed text if it is KEY=VALUE, and returns whether it is. */
  public boolean addIfWhole(String typed) {
    return typed.matches("\\w[^\\s=]*=.+") && answers.add(typed);
  }

  /** As options of a shell, for repeating the command. */
  public List<String> options() {
    return toMap().entrySet().stream().map(each -> option(each.getKey(), each.getValue())).toList();
  }

  /** Adds the answers that a person types. Without one it ends the command with the questions. */
  public void ask(Terminal terminal, Object file, List<ImportQuestion> questions) {
    if (!terminal.inputInteractive()) {
      throw asking(file, questions);
    }
    for (var question : questions) {
      var choices = question.getChoicesList();
      terminal.err().println("\n" + Questions.placed(question));
      for (int i = 0; i < choices.size(); i++) {
        var choice = choices.get(i);
        // A number would be taken for an amount.
        var number = question.getTakesText() ? "" : "[" + (i + 1) + "] ";
        terminal
            .err()
            .println(
                ("  " + number + choice.getValue() + "  " + choice.getExample()).stripTrailing());
      }
      var typed = terminal.ask("Answer: ").orElseThrow(() -> asking(file, questions));
      if (typed.startsWith("column.") && addIfWhole(typed)) {
        // With another column, the further questions may be others.
        return;
      }
      int number =
          typed.matches("\\d{1,4}") && !question.getTakesText() ? Integer.parseInt(typed) : 0;
      add(
          question.getKey(),
          number > 0 && number <= choices.size() ? choices.get(number - 1).getValue() : typed);
    }
  }

  /** Ends the command with the questions, each with the options that answer it. */
  public static CliException asking(Object file, List<ImportQuestion> questions) {
    var text = new StringBuilder(file + " is not clear, so nothing was imported.\n");
    for (var question : questions) {
      text.append('\n').append(Characters.printable(Questions.placed(question))).append('\n');
      for (var choice : question.getChoicesList()) {
        var option = option(question.getKey(), choice.getValue());
        var line = "  %-32s  %s".formatted(option, choice.getExample());
        text.append(Characters.printable(line).stripTrailing()).append('\n');
      }
      if (question.getTakesText()) {
        text.append("  ").append(Characters.printable(option(question.getKey(), "…"))).append('\n');
      }
    }
    return CliException.usage(text + "\n→ Repeat the command with an answer to each question.");
  }

  /** Quoted for a shell where that is needed. */
  public static String option(String key, String value) {
    var pair = key + "=" + value;
    boolean isPlain = pair.matches("[\\p{L}\\p{N}_.,:/=@%+…-]+");
    return "--answer " + (isPlain ? pair : "'" + pair.replace("'", "'\\''") + "'");
  }
}
