package dev.usher.document.sheet;

import com.google.protobuf.Timestamp;
import dev.usher.api.newsletter.v1.Consent;
import java.time.Instant;
import java.util.List;

/** The newsletter's list. A mailing tool reads it, so times are in UTC, as in RFC 3339. */
public final class ConsentRows {
  public static final List<String> COLUMNS =
      Cells.columns(
          "email state language consent_time link_time withdraw_time wording withdrawal_link"
              + " email_sha256");

  private ConsentRows() {}

  public static List<String> row(Consent consent, String shopUrl) {
    return List.of(
        consent.getEmail(),
        Cells.label(consent.getState()),
        consent.getLanguage(),
        time(consent.getConsentTime()),
        time(consent.getLinkTime()),
        time(consent.getWithdrawTime()),
        consent.getWording(),
        consent.getWithdrawalLink().isEmpty() ? "" : shopUrl + consent.getWithdrawalLink(),
        consent.getEmailSha256());
  }

  private static String time(Timestamp time) {
    return time.getSeconds() == 0 ? "" : Instant.ofEpochSecond(time.getSeconds()).toString();
  }
}
