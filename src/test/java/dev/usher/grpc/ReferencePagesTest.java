package dev.usher.grpc;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.Role;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.policy.MethodPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The reference pages say what {@link ErrorReason} and {@link MethodPolicy} say, and no more. */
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

  @Test
  void everyMethodIsListedWithItsCallers() throws IOException {
    var documented =
        rows("docs/reference/roles.md").stream()
            .map(
                row ->
                    "%s/%s: %s"
                        .formatted(
                            row.heading(),
                            row.name(),
                            sorted(Arrays.stream(row.secondCell().split(", ")))));

    assertThat(documented)
        .as("the rows of docs/reference/roles.md, as SERVICE/METHOD: CALLERS")
        .containsExactlyInAnyOrderElementsOf(
            MethodPolicy.all().stream()
                .map(method -> method.name().replaceAll(".*\\.", "") + ": " + callers(method))
                .toList());
  }

  private static String callers(MethodPolicy method) {
    if (method.roles().isEmpty()) {
      return "everybody";
    }
    return method.roles().size() == Role.values().length
        ? "any role"
        : sorted(
            method.roles().stream()
                .map(role -> role.name().toLowerCase(Locale.ROOT).replace('_', ' ')));
  }

  private static String sorted(Stream<String> roles) {
    return roles.sorted().collect(joining(", "));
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
