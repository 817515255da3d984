package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.chat.language.LanguageReader;
import dev.usher.error.ErrorReason;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The assistant has a phrase, with a next step, for every reason that a conversation can get. */
class ErrorReasonPhrasesTest {
  /** Reasons of other methods, and of internal errors. */
  private static final Set<ErrorReason> OTHER_METHODS =
      EnumSet.of(
          ErrorReason.HOLD_PAYING,
          ErrorReason.KIND_NOT_SOLD,
          ErrorReason.HOLD_MAX_TTL,
          ErrorReason.BOOKING_PAID,
          ErrorReason.TICKET_UNPAID,
          ErrorReason.TICKET_CANCELLED,
          ErrorReason.TICKET_REFUNDED,
          ErrorReason.TICKET_DISPUTED,
          ErrorReason.TICKET_FORGED,
          ErrorReason.TICKET_OF_OTHER_EVENT,
          ErrorReason.CARD_NUMBERS_REFUSED,
          ErrorReason.PAYMENT_OF_BOOKING,
          ErrorReason.PAYMENT_STATE,
          ErrorReason.SETTLEMENT_NOT_PENDING,
          ErrorReason.CREDIT_EXCEEDS_PRICE,
          ErrorReason.REFUND_LIMIT,
          ErrorReason.JOURNAL_CONFLICT,
          ErrorReason.JOURNAL_FULL,
          ErrorReason.TRANSFER_ABORTED,
          ErrorReason.MEMBER_NOT_POSSIBLE,
          ErrorReason.MEMBER_NOT_YET,
          ErrorReason.ETAG_MISMATCH,
          ErrorReason.EVENT_CLOSED,
          ErrorReason.RESOURCE_IN_USE,
          ErrorReason.MESSAGE_TOO_LARGE,
          ErrorReason.LOGIN_THROTTLED,
          ErrorReason.GROUP_FULL,
          ErrorReason.DIRECTORY_FULL,
          ErrorReason.PAYMENT_METHOD_LIMIT,
          ErrorReason.FIELD_INVALID,
          ErrorReason.MALFORMED_COMMAND,
          ErrorReason.PASSWORD_WEAK,
          ErrorReason.EMAIL_MALFORMED,
          ErrorReason.RATE_LIMITED,
          ErrorReason.REVISION_COMPACTED,
          ErrorReason.METHOD_UNKNOWN,
          ErrorReason.ENCODING_UNSUPPORTED,
          ErrorReason.CREDENTIALS_INVALID,
          ErrorReason.TOTP_CODE_REQUIRED,
          ErrorReason.TOTP_CODE_INVALID,
          ErrorReason.PASSWORD_EXPIRED,
          ErrorReason.USER_DISABLED,
          ErrorReason.LAST_OPERATOR,
          ErrorReason.ROLE_REQUIRED,
          ErrorReason.VENUE_EXISTS,
          ErrorReason.EVENT_EXISTS,
          ErrorReason.USER_EXISTS,
          ErrorReason.SESSION_EXISTS,
          ErrorReason.PAYMENT_METHOD_EXISTS,
          ErrorReason.DEADLINE_PASSED,
          ErrorReason.CALL_CANCELLED,
          ErrorReason.CAPTURE_MISMATCH,
          ErrorReason.PAYMENT_MISMATCH,
          ErrorReason.REFUND_EXCEEDS_CAPTURE,
          ErrorReason.REFUND_NOT_OWED,
          ErrorReason.INTERNAL);

  @ParameterizedTest
  @ValueSource(strings = {"en", "de"})
  void everyReasonHasASentenceOfItsOwn(String language) {
    var phrases = LanguageReader.loadBundled(language).refusals();

    for (var reason : EnumSet.complementOf(EnumSet.copyOf(OTHER_METHODS))) {
      String phrase = phrases.getOrDefault(reason.name(), "");
      assertThat(phrase.split("[.!:] ").length)
          .as("%s: what happened and what to do: %s", reason, phrase)
          .isGreaterThan(1);
    }
  }
}
