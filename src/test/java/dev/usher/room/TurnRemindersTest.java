package dev.usher.room;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.room.TurnReminders.Reminder;
import java.util.List;
import org.junit.jupiter.api.Test;

class TurnRemindersTest {
  private static final long END_MS = 600_000;
  private static final Reminder ANN = new Reminder("ann", List.of("gala"), END_MS);
  private static final Reminder BOB = new Reminder("bob", List.of("gala"), END_MS);

  private final TurnReminders reminders = new TurnReminders();

  @Test
  void nobodyIsRemindedOfATurnThatEndedWhileItWasLookedUp() {
    reminders.replace(List.of(ANN), 30_000);
    assertThat(reminders.take()).contains(ANN);

    reminders.replace(List.of(ANN, BOB), END_MS + 1);

    assertThat(reminders.take()).isEmpty();
  }
}
