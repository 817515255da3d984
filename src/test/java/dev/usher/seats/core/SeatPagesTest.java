package dev.usher.seats.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeatPagesTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 255, 256, 257, 1_000})
  void pagesAnswerLikePlainArrays(int count) {
    var random = new Random(count);
    var pages = new SeatPages(count, 1);
    var revisions = new long[count];
    var holders = new String[count];
    Arrays.fill(revisions, 1);
    Arrays.fill(holders, "");

    for (int step = 0; step < 300; step++) {
      int from = random.nextInt(count);
      int to = random.nextBoolean() ? from + 1 : random.nextInt(from, count + 1);
      long revision = random.nextInt(1, 4);
      holders[from] = random.nextBoolean() ? "" : "h" + step;
      pages.setHolder(from, holders[from]);
      Arrays.fill(revisions, from, to, revision);
      pages.setRevisions(from, to, revision);
      if (random.nextInt(4) == 0) {
        pages.trim();
      }

      var runs = pages.copyRevisions().runs();
      var expanded = new ArrayList<Long>();
      for (int i = 0; i < runs.getRunLengthsCount(); i++) {
        expanded.addAll(Collections.nCopies(runs.getRunLengths(i), runs.getChangedRevisions(i)));
      }
      assertThat(expanded).isEqualTo(Arrays.stream(revisions).boxed().toList());
      assertThat(runs.getRunLengthsCount())
          .isEqualTo(
              1 + IntStream.range(1, count).filter(i -> revisions[i] != revisions[i - 1]).count());
      assertThat(IntStream.range(0, count).mapToObj(pages::holder).toArray()).isEqualTo(holders);
      assertThat(pages.withHolder().toArray())
          .isEqualTo(IntStream.range(0, count).filter(i -> !holders[i].isEmpty()).toArray());
    }
  }

  @Test
  void oneSaleInAnArenaTakesOnePage() {
    var pages = new SeatPages(20_000, 1);

    pages.setHolder(7_000, "b");
    pages.setRevision(7_000, 2);

    assertThat(pages.bytes()).isLessThan(6 << 10);
    assertThat(pages.runs().getRunLengthsList()).containsExactly(7_000, 1, 12_999);
  }
}
