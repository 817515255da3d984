package dev.usher.seats.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VoucherRecord;
import dev.usher.ticket.BookingName;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release-long")
class MostVouchersTest {
  private final SeatGroupState state = new SeatGroupState();
  private long index;

  @Test
  void beyondTheLimitOnlyCreditThatIsDueAlreadyIsIssued() {
    state.clusterVersion(ClusterVersion.V6);
    for (int i = 0; i < SeatLimits.MAX_VOUCHERS; i += SeatLimits.MAX_VOUCHERS_PER_ENTRY) {
      assertThat(issues(SeatLimits.MAX_VOUCHERS_PER_ENTRY, VoucherRecord.Origin.ORIGIN_IMPORTED))
          .isTrue();
    }
    assertThat(issues(1, VoucherRecord.Origin.ORIGIN_ISSUED)).isFalse();
    assertThat(issues(1, VoucherRecord.Origin.ORIGIN_CREDIT)).isTrue();

    assertThat(state.view().orders().openVouchers().values())
        .extracting(sum -> sum.getSum())
        .containsExactly(2_500 * 500_001L);
    assertThat(opensExchange(1_000)).isTrue();
    assertThat(opensExchange(1_001)).isFalse();
  }

  private boolean opensExchange(long oldMinor) {
    var command = SeatCommand.newBuilder();
    var terms =
        command
            .getOrderBuilder()
            .setEventId(BookingName.ORDERS)
            .setOrderId("o" + oldMinor)
            .getOpenBuilder()
            .setUserId("ann")
            .setCurrency("EUR")
            .setTtlMillis(60_000)
            .getTermsBuilder();
    terms.addPartsBuilder().setAmountMinor(1_000).getBookingBuilder().setEventId("lear");
    terms.addPrepaidBuilder().setAmountMinor(1_000).setMethod(MoneyMovement.Method.METHOD_EXCHANGE);
    terms.getOldTicketsBuilder().setValueMinor(oldMinor);
    state.apply(++index, 1, Bytes.wrap(command.build().toByteArray()));
    return state.view().orders().find("o" + oldMinor).orElseThrow().isOpen();
  }

  private boolean issues(int count, VoucherRecord.Origin origin) {
    var command = SeatCommand.newBuilder();
    var issue = command.getIssueVouchersBuilder();
    for (int i = 0; i < count; i++) {
      issue
          .addVouchersBuilder()
          .setVoucherId(new UUID(index, i).toString())
          .setCurrency("EUR")
          .setInitialMinor(2_500)
          .setOrigin(origin);
    }
    state.advance(++index, 1);
    return !state.isRefusal(state.apply(++index, 1, Bytes.wrap(command.build().toByteArray())));
  }
}
