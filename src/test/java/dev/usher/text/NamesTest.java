package dev.usher.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NamesTest {
  @Test
  void aNameIsTrimmedAndComposed() {
    assertThat(Names.read("\ufeff\u00a0 Cate\u0301gorie 1\u200b\r\n")).isEqualTo("Catégorie 1");
    assertThat(Names.read("👩\u200d🎤 <live>")).isEqualTo("👩\u200d🎤 <live>");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "\u00a0", "\u200b", "a\nb", "a\u001b[2J", "a\u009b", "a\u202eb", "fl\ufffdte"})
  void emptyGarbledAndControllingNamesAreRefused(String name) {
    assertThatThrownBy(() -> Names.read(name)).isInstanceOf(InvalidTextException.class);
  }

  @Test
  void aPileOfAccentsIsRefusedBeforeItIsSorted() {
    assertThatThrownBy(() -> Names.read("a" + "\u0301\u0323".repeat(500_000)))
        .hasMessageContaining("30 accents");
  }

  @Test
  void aTextKeepsItsLinesAndTabs() {
    assertThat(Names.readLines(" one\r\n\r\n\ttwo\rthree\n")).isEqualTo("one\n\n\ttwo\nthree");
    assertThatThrownBy(() -> Names.readLines("one\n\u001b")).hasMessageContaining("U+001B");
  }

  @Test
  void accentsAreIgnoredOnlyIfNothingElseMatches() {
    var rows = List.of("A", "Å", "É", "Große  Loge");
    assertThat(Names.matching("a", rows, row -> row)).containsExactly("A");
    assertThat(Names.matching("a\u030a", rows, row -> row)).containsExactly("Å");
    assertThat(Names.matching("e", rows, row -> row)).containsExactly("É");
    assertThat(Names.matching("GROSSE LOGE", rows, row -> row)).containsExactly("Große  Loge");
    assertThat(Names.matching("b", rows, row -> row)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "Théâtre, theatre",
    "Großes Haus, grosses-haus",
    "(Łódź) Sønder, lodz-sonder",
    "King’s Hall, kings-hall",
    "one two three four, one-two-three",
    "Балкон, ''"
  })
  void anIdIsAscii(String name, String id) {
    assertThat(Names.id(name, 14)).isEqualTo(id);
  }
}
