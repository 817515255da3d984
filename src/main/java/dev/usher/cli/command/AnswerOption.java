package dev.usher.cli.command;

import dev.usher.api.table.v1.ImportQuestion;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TextFiles;
import dev.usher.upload.table.Questions;
import java.io.IOException;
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
      return reader.apply(TextFiles.readBytes(file, maxBytes), toMap());
    } catch (Questions.OpenException e) {
      throw asking(file, e.questions());
    } catch (InvalidTextException e) {
      throw CliException.usage(file + " " + e.getMessage());
    } catch (IOException e) {
      var cause = e instanceof NoSuchFileException ? "no such file" : e.getMessage();
      throw CliException.usage("cannot read " + file + ": " + cause);
    }
  }

  /** Ends the command with the questions, each with the options that answer it. */
  public static CliException asking(Object file, List<ImportQuestion> questions) {
    var text = new StringBuilder(file + " is not clear, so nothing was imported.\n");
    for (var question : questions) {
      text.append('\n').append(Characters.printable(Questions.placed(question))).append('\n');
      for (var choice : question.getChoicesList()) {
        var option = option(question, choice.getValue());
        var line = "  %-32s  %s".formatted(option, choice.getExample());
        text.append(Characters.printable(line).stripTrailing()).append('\n');
      }
      if (question.getTakesText()) {
        text.append("  ").append(Characters.printable(option(question, "…"))).append('\n');
      }
    }
    return CliException.usage(text + "\n→ Repeat the command with an answer to each question.");
  }

  /** Quoted for a shell where that is needed. */
  private static String option(ImportQuestion question, String value) {
    var pair = question.getKey() + "=" + value;
    boolean isPlain = pair.matches("[\\p{L}\\p{N}_.,:/=@%+…-]+");
    return "--answer " + (isPlain ? pair : "'" + pair.replace("'", "'\\''") + "'");
  }
}
