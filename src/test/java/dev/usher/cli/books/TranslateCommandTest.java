package dev.usher.cli.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TranslateCommandTest {
  private static final List<String> TEXTS =
      List.of(
          "Stalls",
          "Stalls left",
          "Hamlet",
          "Hamlet sees a ghost, and has to decide what to do.",
          "Hamlet seeks revenge, and takes five acts over it.");

  @Test
  void aNameIsFoundWholeAndALongTextByItsBeginning() {
    assertThat(TranslateCommand.find(" stalls", TEXTS)).isEqualTo("Stalls");
    assertThat(TranslateCommand.find("Hamlet", TEXTS)).isEqualTo("Hamlet");
    assertThat(TranslateCommand.find("Hamlet sees", TEXTS)).isEqualTo(TEXTS.get(3));
    assertThatThrownBy(() -> TranslateCommand.find("Stall", TEXTS)).hasMessageContaining("no text");
    assertThatThrownBy(() -> TranslateCommand.find("Hamlet see", TEXTS))
        .hasMessageContaining("2 texts");
  }
}
