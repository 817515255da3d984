package dev.usher.upload.codes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.upload.table.TestAnswers;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CodeFileTest {
  /** The questions, or else the codes with their limits. */
  private static List<String> read(String file, String... answers) {
    var read = CodeFile.read(file.getBytes(UTF_8), TestAnswers.of(answers));
    return read.getQuestionsCount() > 0
        ? TestAnswers.offered(read.getQuestionsList())
        : read.getCodesList().stream()
            .map(code -> code.getCode() + "/" + code.getTicketLimit())
            .toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A1B2,C3D4",
        "A1B2\r\n\r\n C3D4 \r\na1-b2",
        "Our sponsor\nGutscheincode;Aktion;Mail\nA1B2;Bank;a@example.org\nC3D4;Bank;b@example.org"
      })
  void listsAndTablesGiveEachCodeOnce(String file) {
    assertThat(read(file)).containsExactly("A1B2/0", "C3D4/0");
  }

  @Test
  void aColumnThatMayChangeTheTermsIsAQuestion() {
    var file = "Code;Kpl;Redeemed\nA1B2;2;0\nC3D4;4;1";

    assertThat(read(file)).containsExactly("use.b=limit|status|none");
    assertThat(read(file, "use.b=limit"))
        .containsExactly("redeemed.0=take|skip", "redeemed.1=take|skip");
    assertThat(read(file, "use.b=limit", "redeemed.0=take", "redeemed.1=skip"))
        .containsExactly("A1B2/2");
  }

  @Test
  void whatMayBeNoCodeOrSeveralIsAQuestion() {
    assertThat(read("Koodi\nA1B2")).containsExactly("headings=yes|no");
    assertThat(read("A1B2,Ann\nC3D4,Bob")).containsExactly("every-cell=yes|no");
    assertThat(read("Code\nA1B2 C3D4\nYhteensä"))
        .containsExactly("words.2=take|split|skip", "word.yhteensä=take|skip");
    assertThat(read("A1B2 C3D4", "words.2=split")).containsExactly("A1B2/0", "C3D4/0");
  }

  @Test
  void aFaultNamesItsLine() {
    var tooMany =
        IntStream.rangeClosed(1000, 2000).mapToObj(i -> "C" + i).collect(Collectors.joining("\n"));

    assertThatThrownBy(() -> read("Code\nA1B2\n1.23E+11"))
        .hasMessageStartingWith("line 3: a spreadsheet");
    assertThatThrownBy(() -> read("Code\nA-1")).hasMessageStartingWith("line 2: 'A-1' must have 3");
    assertThatThrownBy(() -> read("Code,Limit\nA1B2,0"))
        .hasMessageStartingWith("line 2: the limit");
    assertThatThrownBy(() -> read("Code,Limit\nA1B2,1\na1b2,2"))
        .hasMessageContaining("another limit");
    assertThatThrownBy(() -> read(tooMany)).hasMessageContaining("more than the 1000 codes");
    assertThatThrownBy(() -> read(tooMany.replace('\n', ',')))
        .hasMessageContaining("put each on its own");
  }
}
