package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.UpdateHold;
import java.util.List;

/** Commands with kinds of ticket, for a {@link SeatGroupStateFixture}. */
final class TestPrices {
  private TestPrices() {}

  /** In Stalls only: "reduced" for 1500, and "press" for nothing by staff. The fee is 150. */
  static PriceList.Builder terms() {
    return PriceList.newBuilder()
        .addKinds(kind("reduced", 1500).setNeedsProof(true))
        .addKinds(kind("press", 0).setStaffOnly(true))
        .setFeeMinor(150)
        .setVatRate(700)
        .setFeeVatRate(1900);
  }

  static KindRecord.Builder kind(String kindId, long stallsMinor) {
    return KindRecord.newBuilder()
        .setKindId(kindId)
        .setDisplayName(kindId)
        .addPrices(price("Stalls", stallsMinor));
  }

  static PriceRecord price(String category, long minor) {
    return PriceRecord.newBuilder().setCategory(category).setPriceMinor(minor).build();
  }

  /** The fixture's event with {@link #terms}. */
  static SeatCommand.Builder event() {
    var event = SeatGroupStateFixture.event(EVENT);
    event.getCreateEventBuilder().setPriceTerms(terms());
    return event;
  }

  /** Gives the event these terms, and this full price in Stalls. */
  static SeatCommand.Builder reprice(long stallsMinor, PriceList.Builder terms) {
    var command = SeatCommand.newBuilder();
    command
        .getUpdateEventBuilder()
        .setEventId(EVENT)
        .getPricesBuilder()
        .addAllFields(List.of("prices", "ticket_kinds", "fee", "vat_percent", "fee_vat_percent"))
        .setValues(
            terms
                .clone()
                .addPrices(price("Stalls", stallsMinor))
                .addPrices(price("Balcony", SeatGroupStateFixture.BALCONY_PRICE)));
    return command;
  }

  /** A hold or commit with these kinds. */
  static SeatCommand.Builder ofKinds(SeatCommand.Builder command, String... kindIds) {
    if (command.hasCreateHold()) {
      command.getCreateHoldBuilder().addAllKindIds(List.of(kindIds));
    } else {
      command.getCommitBookingBuilder().addAllKindIds(List.of(kindIds));
    }
    return command;
  }

  static SeatCommand.Builder updateHold(String holdId, String userId, String... kindIds) {
    return SeatCommand.newBuilder()
        .setUpdateHold(
            UpdateHold.newBuilder()
                .setEventId(EVENT)
                .setHoldId(holdId)
                .setUserId(userId)
                .addAllKindIds(List.of(kindIds)));
  }
}
