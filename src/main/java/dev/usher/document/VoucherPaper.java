package dev.usher.document;

import dev.usher.seats.proto.VoucherRecord;
import java.time.Instant;
import java.time.ZoneId;

/**
 * What mails and documents say about a voucher, as it is now.
 *
 * @param zone the house's
 */
public record VoucherPaper(
    Letterhead house, Wording words, ZoneId zone, VoucherRecord voucher, String code) {
  public String title() {
    return words.say("voucher", voucher.getNumber());
  }

  public String value() {
    return words.money(voucher.getBalanceMinor(), voucher.getCurrency());
  }

  public String lastDay() {
    long endMs = voucher.getExpireTimeMillis();
    return endMs == 0
        ? words.say("voucher.forever")
        : words.say("voucher.until", words.date(Instant.ofEpochMilli(endMs - 1).atZone(zone)));
  }

  public String fileName() {
    return words.say("file.voucher", voucher.getNumber()) + ".pdf";
  }

  /** Without the code, which pays. */
  @Override
  public String toString() {
    return "VoucherPaper[" + voucher.getNumber() + "]";
  }
}
