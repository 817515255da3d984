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

  /** A hold, an update of a hold, or a commit with this code. */
  static SeatCommand.Builder with(String key, SeatCommand.Builder command) {
    if (command.hasCreateHold()) {
      command.getCreateHoldBuilder().setPromoKey(key);
    } else if (command.hasUpdateHold()) {
      command.getUpdateHoldBuilder().setPromoKey(key);
    } else {
      command.getCommitBookingBuilder().setPromoKey(key);
    }
    return command;
  }

  /**
   * Creates, replaces or deletes a code for 10 % or 20 %.
   *
   * @param choice 0 to 11
   */
  static SeatCommand.Builder any(String key, int choice, int limit) {
    var code = code(key, 1000 * (1 + choice % 2), limit);
    return choice < 6 ? create(code) : choice < 10 ? replace(code) : delete(key);
  }
}
