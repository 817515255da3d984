package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.replica.engine.StateMachineActorFixture;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.ScratchFile;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SeatStateMachineTest {
  private final StateMachineActorFixture<SeatGroupView> actor =
      new StateMachineActorFixture<>(
          SeatStateMachine.group(0, ScratchFile.Factory.inTemporaryDirectory()));
  private final List<String> order = new ArrayList<>();

  @Test
  void watchesLearnOfAnEntryBeforeReadsAndItsProposerDo() {
    apply(SeatGroupStateFixture.event(EVENT));
    apply(SeatGroupStateFixture.publish(EVENT));
    order.clear();
    var watch =
        actor.readAfter(0, view -> view.watch(EVENT, view.revision(), seats -> order.add("watch")));
    var read = actor.readAfter(1, view -> order.add("read"));

    apply(SeatGroupStateFixture.hold("h1", "ann", "a-1"));

    assertThat(watch.join()).isPresent();
    assertThat(read).isCompleted();
    assertThat(order).containsExactly("watch", "read", "proposer");
  }

  private void apply(SeatCommand.Builder command) {
    actor.apply(Bytes.wrap(command.build().toByteArray()), outcome -> order.add("proposer"));
  }
}
