package dev.usher.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.mail.TestInbox;
import dev.usher.mail.transport.Mail;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.room.RoomFixture;
import dev.usher.seats.SeatGroupView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TurnMailTest {
  @AutoClose private final OutboxFixture box = new OutboxFixture();
  private final TestInbox inbox = new TestInbox();
  private final OutboxSender sender = box.sender(inbox);
  private final RoomFixture node =
      RoomFixture.of(
          box.edge.system,
          box.edge.seats.all().stream().map(group -> (LocalReplica<SeatGroupView>) group).toList(),
          Optional.empty());

  private List<Mail> toPlace(int place) {
    return inbox.to(node.userAt("gala", place) + "@example.org");
  }

  @Test
  void onlyTheOwnerOfAnUnusedTurnGetsAMailAndOnlyOne() {
    node.event("gala", 2);
    node.announce("gala", "gala");
    node.enter("gala", 1, 3);
    node.pass(RoomFixture.CLOSE);
    node.second();
    assertThat(sender.remind(node.reminders())).isFalse();
    assertThat(node.hold("gala", node.userAt("gala", 1), 0)).isEmpty();

    for (int i = 0; i < 2; i++) {
      node.pass(Duration.ofSeconds(30));
      sender.remind(node.reminders());
    }

    assertThat(toPlace(2)).hasSize(1);
    assertThat(toPlace(2).getFirst().text()).contains("It is your turn", ":15 ", "/events/gala\n");
    assertThat(List.of(toPlace(1), toPlace(3))).allMatch(List::isEmpty);
  }
}
