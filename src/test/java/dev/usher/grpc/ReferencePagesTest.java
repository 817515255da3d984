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
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page of errors says what {@link ErrorReason} and {@link ViolationCode} say, and no more. */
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
