package dev.usher.seats.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.TableRows;
import java.util.ArrayList;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TablesTest {
  private final Tables tables = new Tables();
  private final RowTable<String, HoldRecord> holds = declare(tables);

  private static RowTable<String, HoldRecord> declare(Tables tables) {
    return tables.declare(
        "holds", HoldRecord.parser(), HoldRecord::getHoldId, new Tables.Limit(3, 100));
  }

  private static HoldRecord hold(String id, String user, long endMs) {
    return HoldRecord.newBuilder().setHoldId(id).setUserId(user).setExpireTimeMillis(endMs).build();
  }

  private static Bytes digest(Tables tables) {
    var digest = new StateDigest();
    tables.digest(digest, Set.of());
    return digest.finish();
  }

  @Test
  void indexesAndDeadlinesFollowAReplacedRow() {
    var byUser = holds.index(HoldRecord::getUserId);
    var deadlines = holds.deadlines(HoldRecord::getExpireTimeMillis);
    holds.put(hold("a", "ann", 10));
    holds.put(hold("b", "ann", 20));

    holds.put(hold("a", "bob", 30));

    assertThat(byUser.find("ann")).containsExactly(hold("b", "ann", 20));
    assertThat(byUser.count("bob")).isOne();
    assertThat(deadlines.firstDue(19)).isEmpty();
    assertThat(deadlines.inOrder()).extracting(HoldRecord::getHoldId).containsExactly("b", "a");
    assertThat(holds.pageAfter("a", 5)).containsExactly(hold("b", "ann", 20));
  }

  @Test
  void aTableIsAsFullAsItsRowsOrItsBytes() {
    holds.put(hold("a", "ann", 10));
    assertThat(tables.percents()).containsEntry("holds", 33);

    var large = hold("a", "n".repeat(80), 10);
    holds.put(large);
    assertThat(tables.percents()).containsEntry("holds", large.getSerializedSize());
  }

  @Test
  void aTableIsLimitedInRowsAndBytes() {
    assertThat(holds.hasRoomFor(hold("a", "x".repeat(100), 1))).isFalse();
    "abc".chars().forEach(id -> holds.put(hold(Character.toString(id), "ann", 1)));

    assertThat(holds.hasRoomFor(hold("d", "ann", 1))).isFalse();
    assertThat(holds.hasRoomFor(hold("a", "bob", 1))).isTrue();
  }

  @Test
  void aSnapshotHasTheRowsAsTheyWereWhenItWasTaken() {
    for (int i = 0; i < 300; i++) {
      holds.put(hold("h" + i, "x".repeat(1000), i));
    }
    var before = digest(tables);
    var snapshot = tables.snapshot(Set.of());
    holds.remove("h7");
    var other = new Tables();
    var restored = new ArrayList<HoldRecord>();
    declare(other).onRestore(restored::add);

    var pieces = snapshot.toList();
    pieces.forEach(piece -> other.restore(piece.getTableRows()));

    assertThat(pieces).hasSize(5);
    assertThat(restored).hasSize(300);
    assertThat(digest(other)).isEqualTo(before).isNotEqualTo(digest(tables));
  }

  @Test
  void anEmptyTableLeavesNoTrace() {
    assertThat(tables.snapshot(Set.of())).isEmpty();
    assertThat(digest(tables)).isEqualTo(digest(new Tables()));
  }

  @Test
  void aTableOfANewerReleaseIsRefused() {
    assertThatThrownBy(() -> tables.restore(TableRows.newBuilder().setTable("vouchers").build()))
        .hasMessageContaining("newer release");
  }
}
