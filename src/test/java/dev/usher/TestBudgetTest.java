package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.TestBudget.Cost;
import org.junit.jupiter.api.Test;

class TestBudgetTest {
  private final Cost limit = new Cost(2, 3);

  @Test
  void testsMayUseAllOfTheBudget() {
    assertThat(new Cost(2, 3).requireWithin(limit))
        .contains("2 of 2 node starts", "3 of 3 browser windows");
  }

  @Test
  void oneNodeStartOrWindowMoreFails() {
    assertThatThrownBy(() -> new Cost(3, 3).requireWithin(limit)).hasMessageContaining("3 of 2");
    assertThatThrownBy(() -> new Cost(2, 4).requireWithin(limit)).hasMessageContaining("4 of 3");
  }
}
