package dev.usher.seats.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class EntryHandlersTest {
  private final EntryHandlers handlers = new EntryHandlers();

  @Test
  void aCommandOrStageWithoutAModuleStopsTheStart() {
    assertThatThrownBy(handlers::requireComplete)
        .hasMessageContainingAll("COMMIT_BOOKING", "EXPIRE_HOLDS");
  }

  @Test
  void stepsRunInTheOrderOfTheirStagesAndEachHasOneModule() {
    var done = new ArrayList<String>();
    handlers.step(EntryHandlers.Stage.ARCHIVE, (index, timeMs) -> done.add("archive"));
    handlers.step(EntryHandlers.Stage.EXPIRE_HOLDS, (index, timeMs) -> done.add("holds"));

    handlers.advance(1, 0);

    assertThat(done).containsExactly("holds", "archive");
    assertThatThrownBy(() -> handlers.step(EntryHandlers.Stage.ARCHIVE, (index, timeMs) -> {}))
        .hasMessageContaining("two modules");
  }
}
