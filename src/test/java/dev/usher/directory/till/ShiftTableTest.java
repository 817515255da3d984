package dev.usher.directory.till;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.directory.proto.AmendShift;
import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.EndShift;
import dev.usher.directory.proto.ShiftRecord;
import dev.usher.directory.proto.StartShift;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ShiftTableTest {
  private final ShiftTable table = new ShiftTable();

  @Test
  void aTillAboveTheLimitIsRefusedButAKnownOneGoesOn() {
    IntStream.range(0, ShiftTable.MAX_TILLS).forEach(i -> open("till-" + i, "first"));

    assertThat(open("another", "first")).contains("DIRECTORY_FULL");
    close("till-0", 1);
    assertThat(open("till-0", "second")).isEmpty();
  }

  @Test
  @Tag("slow")
  void aTillForgetsItsOldestShiftAndCountsOn() {
    for (int number = 1; number <= ShiftTable.MAX_SHIFTS_PER_TILL + 1; number++) {
      assertThat(open("main", "r" + number)).isEmpty();
      close("main", number);
    }

    assertThat(table.ofTill("main")).hasSize(ShiftTable.MAX_SHIFTS_PER_TILL);
    assertThat(table.find("main", 1)).isEmpty();
    assertThat(table.newest().getFirst().getNumber()).isEqualTo(ShiftTable.MAX_SHIFTS_PER_TILL + 1);
  }

  @Test
  void notesAreBoundedInCountAndBytes() {
    for (int number = 1; number <= 30; number++) {
      open("main", "r" + number);
      close("main", number);
      var amend = AmendShift.newBuilder().setTillId("main").setNumber(number);
      var note =
          amend
              .getAmendmentBuilder()
              .setUserId("clara")
              .setNote("€".repeat(ShiftTable.MAX_NOTE_LENGTH));
      for (int i = 0; i <= ShiftTable.MAX_AMENDMENTS; i++) {
        note.setRequestId("n" + i);
        assertThat(table.amend(0, amend.build()).isPresent())
            .isEqualTo(i == ShiftTable.MAX_AMENDMENTS);
      }
    }

    assertThat(table.all().stream().mapToInt(ShiftRecord::getSerializedSize).sum())
        .isBetween(ShiftTable.MAX_BYTES_PER_TILL / 2, ShiftTable.MAX_BYTES_PER_TILL);
  }

  private Optional<String> open(String tillId, String requestId) {
    var start = StartShift.newBuilder().setTillId(tillId).setUserId("clara").setCurrency("EUR");
    return table.start(0, start.setRequestId(requestId).build()).map(DirectoryRefusal::getReason);
  }

  private void close(String tillId, long number) {
    var end = EndShift.newBuilder().setTillId(tillId).setNumber(number).setUserId("clara");
    assertThat(table.end(0, end.build())).isEmpty();
  }
}
