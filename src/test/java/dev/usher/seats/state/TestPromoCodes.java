package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;

import dev.usher.seats.proto.PromoCodeRecord;
import dev.usher.seats.proto.SeatCommand;

/** Commands with promo codes, for a {@link SeatGroupStateFixture}. */
final class TestPromoCodes {
  private TestPromoCodes() {}

  /**
   * @param rate in hundredths of a percent
   */
  static PromoCodeRecord.Builder code(String key, int rate, int limit) {
    var code = PromoCodeRecord.newBuilder().setEventId(EVENT).setTicketLimit(limit);
    code.getTermsBuilder().setKey(key).setSpelling(key).setDiscountRate(rate);
    return code;
  }

  static SeatCommand.Builder create(PromoCodeRecord.Builder code) {
    var command = SeatCommand.newBuilder();
    command.getSetPromoCodeBuilder().setCode(code).setCurrency(SeatGroupStateFixture.EUR);
    return command;
  }

  static SeatCommand.Builder replace(PromoCodeRecord.Builder code) {
    var command = create(code);
    command.getSetPromoCodeBuilder().setReplace(true);
    return command;
  }

  static SeatCommand.Builder delete(String key) {
    var command = SeatCommand.newBuilder();
    command.getDeletePromoCodeBuilder().setEventId(EVENT).setKey(key);
    return command;
  }

  /** A hold, an update of a hold, a sale at the counter, or a commit with this code. */
  static SeatCommand.Builder with(String key, SeatCommand.Builder command) {
    if (command.hasCreateHold()) {
      command.getCreateHoldBuilder().setPromoKey(key);
    } else if (command.hasUpdateHold()) {
      command.getUpdateHoldBuilder().setPromoKey(key);
    } else if (command.hasSellTickets()) {
      command.getSellTicketsBuilder().getSeatsBuilder().setPromoKey(key);
    } else {
      command.getCommitBookingBuilder().setPromoKey(key);
    }
    return command;
  }
}
