package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** The command line accepts what the documents tell people to type. */
@Tag("smoke")
class DocumentedCommandsTest {
  private final CommandLine usher = CommandReference.allCommands();

  DocumentedCommandsTest() {
    CommandReference.withSubcommands(usher.getCommandSpec())
        .forEach(command -> command.parser().collectErrors(true));
  }

  @Test
  void everyCommandInTheDocumentsIsParsed() throws IOException {
    var faults = new ArrayList<String>();
    for (var document : DocumentsTest.documents()) {
      faults.addAll(faults(document));
    }
    assertThat(faults).isEmpty();
  }

  /** The years up to 2028 stand for the past, as in a report or a restore. */
  @Test
  void noExampleNeedsADayBefore2040ToBeInTheFuture() throws IOException {
    var texts = new ArrayList<String>();
    for (var document : DocumentsTest.documents()) {
      texts.addAll(Files.readAllLines(document));
    }
    CommandReference.withSubcommands(usher.getCommandSpec())
        .forEach(command -> texts.addAll(List.of(command.usageMessage().footer())));

    var expiring = Pattern.compile("\\b20(29|3\\d)-\\d\\d|(--start|--close|exp_year)\\W+20[23]\\d");
    assertThat(texts.stream().filter(expiring.asPredicate())).isEmpty();
  }

  @Test
  void findsUnknownWordsAndIncompleteExamples(@TempDir Path directory) throws IOException {
    var text =
        """
        `usher book` exists, but neither `usher event burn` nor `usher book --worst`.

            usher seats 'King Lear' > seats.txt
            usher event publish
        """;

    assertThat(faults(Files.writeString(directory.resolve("page.md"), text)))
        .satisfiesExactly(
            fault -> assertThat(fault).contains("event publish"),
            fault -> assertThat(fault).contains("burn"),
            fault -> assertThat(fault).contains("--worst"));
  }

  private List<String> faults(Path document) throws IOException {
    var faults = new ArrayList<String>();
    for (var example : DocumentedCommand.examples(document)) {
      parse(example).stream()
          .flatMap(level -> level.errors().stream())
          .findFirst()
          .ifPresent(error -> faults.add(document + ": " + example + ": " + error.getMessage()));
    }
    for (var mention : DocumentedCommand.mentions(document)) {
      parse(mention).stream()
          .flatMap(level -> level.unmatched().stream())
          .findFirst()
          .ifPresent(word -> faults.add(document + ": " + mention + ": unknown " + word));
    }
    return faults;
  }

  private List<ParseResult> parse(DocumentedCommand command) {
    return usher.parseArgs(command.arguments().toArray(String[]::new)).asCommandLineList().stream()
        .map(CommandLine::getParseResult)
        .toList();
  }
}
