package dev.usher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A call of {@code usher} in a document, without the program's name. */
public record DocumentedCommand(List<String> arguments) {
  private static final Pattern EXAMPLE =
      Pattern.compile("(?m)^ {4,}(?:\\$ |.*; do |[A-Z_]+=\\S+ )?(?:bin/)?usher (.+)");
  private static final Pattern MENTION = Pattern.compile("`(?:bin/)?usher\\s+([a-z-][^`]*)`");
  private static final Pattern WORD = Pattern.compile("(?:'[^']*'|\"[^\"]*\"|[^\\s;])+|;");
  private static final Pattern END_OF_COMMAND = Pattern.compile("[#<>|;&].*");

  /** Those in indented blocks, which are complete. */
  public static List<DocumentedCommand> examples(Path document) throws IOException {
    return find(EXAMPLE, document);
  }

  /** Those in running text, which may leave arguments out. */
  static List<DocumentedCommand> mentions(Path document) throws IOException {
    return find(MENTION, document);
  }

  private static List<DocumentedCommand> find(Pattern pattern, Path document) throws IOException {
    var text = Files.readString(document).replace("\\\n", " ");
    return pattern.matcher(text).results().map(line -> split(line.group(1))).toList();
  }

  private static DocumentedCommand split(String line) {
    return new DocumentedCommand(
        WORD.matcher(line)
            .results()
            .map(MatchResult::group)
            .takeWhile(word -> !END_OF_COMMAND.matcher(word).matches())
            .map(word -> word.replaceAll("(['\"])(.*?)\\1", "$2"))
            .toList());
  }

  @Override
  public String toString() {
    return "usher " + String.join(" ", arguments);
  }
}
