package dev.usher.document.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import com.google.protobuf.TextFormat;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Amounts are in cents and positive in debit. Days count from 1 January 1970. */
class PostingRulesTest {
  private static final long DAY_MS = Duration.ofDays(1).toMillis();
  private static final int LAST_DAY = 4;

  private static LedgerRecord.Builder record(int day, int startDay) {
    var record = LedgerRecord.newBuilder().setTimeMillis(day * DAY_MS).setBookingId("b");
    record
        .getEventBuilder()
        .setEventId("e")
        .setCurrency("EUR")
        .setStartTimeMillis(startDay * DAY_MS);
    return record;
  }

  /** The postings of a period that ends with this day. */
  private static List<Posting> post(List<LedgerRecord> records, int lastDay) {
    var postings = new ArrayList<Posting>();
    var rules = new PostingRules(ZoneOffset.UTC, LedgerAccount.Kind.SALES, postings::add);
    records.stream().filter(each -> each.getTimeMillis() <= lastDay * DAY_MS).forEach(rules::add);
    rules.finish(LocalDate.ofEpochDay(lastDay));
    return postings;
  }

  /** The balances that are not 0 at the end of a day. Sales include their VAT. */
  private static Map<String, Long> balances(List<Posting> postings, int day) {
    var balances = new TreeMap<String, Long>();
    for (var posting : postings) {
      if (posting.key().day().toEpochDay() <= day) {
        balances.merge(posting.key().debit().id(), posting.grossMinor(), Long::sum);
        balances.merge(posting.key().credit().id(), -posting.grossMinor(), Long::sum);
      }
    }
    balances.values().removeIf(minor -> minor == 0);
    return balances;
  }

  @ParameterizedTest
  @CsvSource({
    "CARD, SALE, 5, provider:payments",
    "CARD, LATE_PAYMENT, 5, provider:payments",
    "CARD, ORDER, 5, provider:payments",
    "CARD, REFUND_MADE, -5, provider:refunds",
    "CARD, REFUND_FAILED, 5, provider:refunds",
    "CARD, DISPUTE_LOST, -5, provider:disputes",
    "CARD, DISPUTE_WON, 5, provider:disputes",
    "CARD, OPENING, 5, old_system",
    "CASH, SALE, 5, cash:foyer",
    "CASH, REFUND_MADE, -5, cash:foyer",
    "TERMINAL, SALE, 5, terminal",
    "BANK_TRANSFER, INVOICE_PAYMENT, 5, transfers",
    "VOUCHER, ORDER, 5, vouchers",
    "ORDER, SALE, 5, clearing",
    "EXCHANGE, SALE, 5, clearing",
    "ELSEWHERE, IMPORT, 5, old_system",
    "OTHER, VOUCHER, 5, given_away",
    "OTHER, VOUCHER, -5, voided",
    "OTHER, REFUND_WRITTEN_OFF, -5, paid_outside"
  })
  void moneyGoesToTheAccountOfItsMethodAndType(
      String method, String type, long minor, String account) {
    var record = record(0, 0).setType(LedgerRecord.Type.valueOf("TYPE_" + type));
    record
        .addMoneyBuilder()
        .setMethod(MoneyMovement.Method.valueOf("METHOD_" + method))
        .setAmountMinor(minor)
        .setTillId("foyer");

    assertThat(balances(post(List.of(record.build()), 0), 0))
        .isEqualTo(Map.of(account, minor, minor > 0 ? "owed" : "losses", -minor));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          lines { ticket { gross_minor: 9 vat_rate: 700 } fee { gross_minor: 2 vat_rate: 1900 } } unpaid_change_minor: 11 | {invoices=11, sales:19=-2, sales:7=-9}
          lines { ticket { gross_minor: 9 vat_rate: 0 } fee { gross_minor: 2 } } | {losses=11, sales:0=-9, sales:none=-2}
          lines { ticket { gross_minor: -9 } fee { gross_minor: -2 } } imported: true | {old_system=11, owed=-11}
          lines { ticket { gross_minor: 9 } } type: TYPE_OPENING | {losses=9, old_system=-9}
          donation_minor: 5 unpaid_change_minor: 5 | {donations=-5, invoices=5}
          unpaid_change_minor: 5; unpaid_change_minor: -8 | {invoices=-3, losses=3}
          unpaid_change_minor: -5; unpaid_change_minor: 8 | {invoices=3, owed=-3}
          unpaid_change_minor: 5; unpaid_change_minor: -5 booking_id: 'other' | {losses=5, owed=-5}
          unpaid_change_minor: 5; unpaid_change_minor: -5 event { event_id: 'other' } | {losses=5, owed=-5}
          """)
  void eachAmountHasItsAccountAndEachBookingIsSettledAlone(String texts, String balances)
      throws IOException {
    var records = new ArrayList<LedgerRecord>();
    for (var text : Splitter.on(';').split(texts)) {
      records.add(record(0, 0).mergeFrom(TextFormat.parse(text, LedgerRecord.class)).build());
    }

    assertThat(balances(post(records, 0), 0)).hasToString(balances);
  }

  /** A sale, a return and a further sale, each on any day and with any start of the event. */
  @Test
  void salesAreInAdvanceUntilTheStartThatIsKnownOnThatDayInEveryPeriod() {
    var days = List.of(0, 1, 2, 3);
    var starts = List.of(0, 1, 3);
    var nets = List.of(300L, -100L, 50L);
    for (var each : Lists.cartesianProduct(days, days, days, starts, starts, starts)) {
      if (!Comparators.isInOrder(each.subList(0, 3), Comparator.naturalOrder())) {
        continue;
      }
      var records = new ArrayList<LedgerRecord>();
      for (int i = 0; i < 3; i++) {
        var record = record(each.get(i), each.get(3 + i));
        record
            .addLinesBuilder()
            .getTicketBuilder()
            .setGrossMinor(nets.get(i) * 11 / 10)
            .setVatMinor(nets.get(i) / 10);
        records.add(record.build());
      }
      var all = post(records, LAST_DAY);
      for (int day = 0; day <= LAST_DAY; day++) {
        long net = 0;
        int start = 0;
        for (int i = 0; i < 3 && each.get(i) <= day; i++) {
          net += nets.get(i);
          start = each.get(3 + i);
        }
        assertThat(balances(all, day))
            .as("day %d of %s", day, each)
            .isEqualTo(balances(post(records, day), day));
        assertThat(balances(all, day).getOrDefault("advance_sales:none", 0L))
            .as("day %d of %s", day, each)
            .isEqualTo(start > day ? -net : 0);
      }
    }
  }
}
