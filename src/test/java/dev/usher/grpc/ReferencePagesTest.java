package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The page of errors says what {@link ErrorReason} and {@link ViolationCode} say, and no more. The
 * API guide quotes the examples as they are.
 */
@Tag("smoke")
class ReferencePagesTest {
  /** A name in the first column of a table, with the heading above and the cell beside it. */
  private record Row(String heading, String name, String secondCell) {}

  @Test
  void everyErrorReasonIsExplainedUnderItsCode() throws IOException {
    var rows = rows("docs/reference/errors.md");

    assertThat(rows.stream().map(row -> row.heading() + ": " + row.name()))
        .as("the rows of docs/reference/errors.md, as CODE: REASON")
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    Arrays.stream(ErrorReason.values())
                        .map(reason -> reason.code() + ": " + reason),
                    Arrays.stream(ViolationCode.values()).map(code -> "Violations: " + code))
                .toList());
    assertThat(rows).allSatisfy(row -> assertThat(row.secondCell()).isNotBlank());
  }

  /** A quotation is a block of code that follows a link to its file and a colon. */
  @Test
  void theApiGuideQuotesTheExamplesAsTheyAre() throws IOException {
    var guide = Path.of("docs/guides/api.md");
    var quotations =
        Pattern.compile("(?s)]\\((\\.\\./examples/[^)]+)\\):\n\n```\\w+\n(.*?)```")
            .matcher(Files.readString(guide))
            .results()
            .toList();

    assertThat(quotations).hasSize(4);
    for (var quotation : quotations) {
      assertThat(guide.resolveSibling(quotation.group(1))).content().contains(quotation.group(2));
    }
  }

  private static List<Row> rows(String page) throws IOException {
    var rows = new ArrayList<Row>();
    var heading = "";
    for (var line : Files.readAllLines(Path.of(page))) {
      if (line.startsWith("## ")) {
        heading = line.substring("## ".length());
      } else if (line.startsWith("| `")) {
        var cells = line.split("\\|", -1);
        for (var name : cells[1].split(",", -1)) {
          rows.add(new Row(heading, name.strip().replace("`", ""), cells[2].strip()));
        }
      }
    }
    return rows;
  }
}
