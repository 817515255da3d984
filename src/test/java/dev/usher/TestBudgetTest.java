package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

class TestBudgetTest {
  private final TestBudget budget =
      new TestBudget(
          ConfigFactory.parseString(
              """
              classes = 3, node-starts = 2, browser-windows = 3, seasons = 3
              allocation-per-method = 1 MiB
              """));

  @Test
  void testsMayUseAllOfTheBudget() {
    budget.allocated("SomeTest#small", 1 << 20);

    assertThat(budget.check(cost -> 2))
        .contains("2 of 3 classes", "2 of 2 node-starts", "1 of 1 MiB in SomeTest#small");
  }

  @Test
  void aFailureNamesOnlyWhatExceedsTheBudget() {
    budget.allocated("SomeTest#large", 2 << 20);

    assertThatThrownBy(() -> budget.check(cost -> 3))
        .hasMessageContaining(": SomeTest#large allocates 2 of 1 MiB; 3 of 2 node-starts.");
  }
}
