package dev.usher.app.order;

import static dev.usher.app.testing.PurchaseScene.cashPayout;
import static dev.usher.app.testing.PurchaseScene.eur;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.Interruption.Fault;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.mail.transport.Mail;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Returns and exchanges that pay out at once. The shapes are those of {@code purchases.txt}. */
class OneMailPerActTest {
  private static final String RETURN = "name: '$it' reason: 'Ill' request_id: 'act$n' ";

  @AutoClose private final StaffScene house = new StaffScene();
  private final TestOutbox outbox = new TestOutbox(house.edge);

  private PurchaseScene bought(String shape) {
    var scene = new PurchaseScene(house, outbox).buy(shape);
    scene.mails();
    return scene;
  }

  private static String request(String method, PurchaseScene scene) {
    return method.equals("ReturnTickets")
        ? RETURN + "seats: '" + scene.booking("clerk").getSeats(0) + "'"
        : "name: '$it' new_event: '%s' choice { best_available { count: 2 } } pay_later: true request_id: 'act$n'"
            .formatted(scene.show(20));
  }

  private static void assertPaidOutOnce(PurchaseScene scene, List<Mail> mails) {
    var balance = scene.booking("clerk").getBalance();
    assertThat(balance.getPaidBack().getUnits()).isEqualTo(40);
    assertThat(balance.hasToSettle()).isFalse();
    assertThat(Iterables.getOnlyElement(mails).text())
        .containsOnlyOnce("We have refunded €40.00 in cash")
        .contains("No longer valid", "Paid back €40.00")
        .doesNotContain("collect", "paid back to you");
  }

  @ParameterizedTest
  @CsvSource({
    "cash, ReturnTickets, NO_LEADER", "cash, ReturnTickets, LOST_PROPOSAL",
        "exchanged, ReturnTickets, NO_LEADER",
    "exchanged, ReturnTickets, LOST_ANSWER", "cash, ExchangeTickets, NO_LEADER",
        "cash, ExchangeTickets, LOST_PROPOSAL",
    "cash, ExchangeTickets, LOST_ANSWER"
  })
  void aCallThatBreaksOffAndIsRepeatedPaysOnceAndSendsOneMail(
      String shape, String method, Fault fault) {
    Interruption.atEachStep(
        fault,
        at -> {
          var scene = bought(shape);
          var request = request(method, scene) + cashPayout(40);

          var reason =
              at.breakOff(house.edge.groups(), () -> scene.things.reason("clerk", method, request));
          if (scene.booking("clerk").getBalance().hasOwed()) {
            assertThat(reason)
                .as("the answer while the money is owed")
                .isEqualTo("OUTCOME_UNKNOWN");
          }

          assertThat(scene.things.field("clerk", method + " paid_out.units", request))
              .isEqualTo("40");
          assertPaidOutOnce(scene, scene.mails());
        });
  }

  @ParameterizedTest
  @CsvSource({"ReturnTickets, PT0S", "ExchangeTickets, PT0S", "ExchangeTickets, PT4H"})
  void theMailWaitsForTheLastStep(String method, Duration clockError) {
    var sender = new TestOutbox(house.edge, clockError);
    Interruption.atEachStep(at -> {
      var scene = new PurchaseScene(house, sender).buy("cash");
      scene.mails();
      var request = request(method, scene) + cashPayout(40);
      var mails = new ArrayList<Mail>();

      at.race(
          house.edge.groups(),
          () -> scene.things.reason("clerk", method, request),
          () -> {
            mails.addAll(scene.mails());
            return "";
          });

      mails.addAll(scene.mails());
      assertPaidOutOnce(scene, mails);
    });
  }

  @Test
  void aPayoutThatComesAfterTheMailOfItsReturnHasAMailOfItsOwn() {
    var counts = new ArrayList<Integer>();
    Interruption.atEachStep(at -> {
      var scene = bought("cash");
      var mails = new ArrayList<Mail>();

      at.race(
          house.edge.groups(),
          () -> scene.things.reason("clerk", "ReturnTickets", RETURN + cashPayout(80)),
          () -> {
            house.advanceTime(Duration.ofMinutes(1));
            mails.addAll(scene.mails());
            return "";
          });

      mails.addAll(scene.mails());
      assertThat(mails.getLast().text()).contains("We have refunded €80.00 in cash");
      counts.add(mails.size());
    });
    assertThat(counts).containsExactly(1, 2, 1);
  }

  @Test
  void aPayoutThatAColleagueMakesFirstIsNotMadeAgain() {
    Interruption.atEachStep(at -> {
      var scene = bought("cash");
      var settle = "name: '$it' $cash request_id: 'other$n' expected_balance" + eur(-80);

      var outcome =
          at.race(
              house.edge.groups(),
              () ->
                  scene.things.field(
                      "clerk", "ReturnTickets paid_out.units", RETURN + cashPayout(80)),
              () -> scene.things.reason("clerk", "Settle", settle));

      assertThat(outcome.procedure().equals("80")).isNotEqualTo(outcome.rival().isEmpty());
      assertThat(scene.booking("clerk").getBalance().getPaidBack().getUnits()).isEqualTo(80);
    });
  }

  @ParameterizedTest
  @CsvSource({"CloseShift, 40", "ReturnTickets, 80"})
  void theMoneyStaysOwedIfShiftOrBalanceChangeBeforeThePayout(String colleague, long returned) {
    var answers = new ArrayList<String>();
    Interruption.atEachStep(at -> {
      house.things.put("$shift", new ApiScene(house.edge).get("$shift"));
      var scene = bought("cash");
      var request = request("ReturnTickets", scene) + cashPayout(40);
      var other =
          colleague.equals("CloseShift")
              ? "name: '$shift' counted_cash { $euros }"
              : "name: '$it' reason: 'Ill' seats: '" + scene.booking("clerk").getSeats(1) + "'";

      var outcome =
          at.race(
              house.edge.groups(),
              () -> scene.things.reason("clerk", "ReturnTickets", request),
              () -> scene.things.reason("clerk", colleague, other));
      var repeated = scene.things.field("clerk", "ReturnTickets paid_out.units", request);

      assertThat(outcome.procedure()).isIn("", "OUTCOME_UNKNOWN");
      var balance = scene.booking("clerk").getBalance();
      long paidOut = Long.parseLong(repeated);
      assertThat(balance.getPaidBack().getUnits()).isEqualTo(paidOut);
      assertThat(balance.getOwed().getUnits()).isEqualTo(returned - paidOut);
      answers.add(repeated);
    });
    assertThat(answers).containsExactly("0", "0", "40");
  }

  @Test
  void aPayoutIsRefusedWithAVoucherWithAddedTicketsAndWhereNothingGoesBack() {
    var scene = bought("cash");
    var cheaper = request("ExchangeTickets", scene) + cashPayout(40);
    var dearer = cheaper.replaceFirst("events/[^']+", scene.show(50));

    assertThat(
            scene.things.reason(
                "clerk", "ReturnTickets", RETURN + "as_credit: true" + cashPayout(80)))
        .isEqualTo("FIELD_INVALID");
    assertThat(scene.things.reason("clerk", "ExchangeTickets", cheaper + "add: true"))
        .isEqualTo("FIELD_INVALID");
    assertThat(scene.things.reason("clerk", "ExchangeTickets", dearer)).isEqualTo("NO_PAYOUT_DUE");

    assertThat(scene.booking("clerk").getBalance().getValue().getUnits()).isEqualTo(80);
    assertThat(scene.mails()).isEmpty();
  }

  @Test
  void aStepWhoseMailGoesToAnotherAddressHasAMailOfItsOwn() {
    var scene = bought("cash");
    var request = request("ExchangeTickets", scene);
    var next = scene.things.field("clerk", "ExchangeTickets new_booking.name", request);

    house.edge.giveOwnAddress(scene.things.get("$user"), next, "school@example.org");

    assertThat(scene.mails()).singleElement().matches(mail -> mail.text().contains("€40.00"));
    assertThat(house.edge.inbox.to("school@example.org")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cash | ReturnTickets   | clerk   | method: METHOD_CASH shift: "$shift"     | 30 | PRICE_CHANGED
          cash | ExchangeTickets | clerk   | method: METHOD_CASH shift: "$shift"     | 30 | PRICE_CHANGED
          card | ReturnTickets   | clerk   | method: METHOD_CASH shift: "$shift"     | 40 | PRICE_CHANGED
          cash | ReturnTickets   | clerk   | method: METHOD_TERMINAL shift: "$shift" | 40 | FIELD_INVALID
          cash | ReturnTickets   | clerk   | method: METHOD_BANK_TRANSFER            | 40 | ROLE_REQUIRED
          cash | ReturnTickets   | FINANCE | method: METHOD_CASH shift: "$shift"     | 40 | ROLE_REQUIRED
          """)
  void aPayoutThatCannotBeMadeLeavesTheTicketsAsTheyAre(
      String shape, String method, String caller, String way, int amount, String reason) {
    var scene = bought(shape);
    var request = request(method, scene) + " payout { " + way + " amount" + eur(amount) + "}";

    assertThat(scene.things.reason(caller, method, request)).isEqualTo(reason);
    assertThat(scene.booking("clerk").getTicketsCount()).isEqualTo(2);
    assertThat(scene.mails()).isEmpty();
  }

  @Test
  void aClosedShiftLeavesTheTicketsAsTheyAre() {
    var scene = bought("cash");
    scene.things.call("clerk", "CloseShift", "name: '$shift' counted_cash { $euros }");

    assertThat(scene.things.reason("clerk", "ReturnTickets", RETURN + cashPayout(80)))
        .isEqualTo("SHIFT_CLOSED");
    assertThat(scene.booking("clerk").getTicketsCount()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "cash, ReturnTickets, 40",
    "subscription, ReturnTickets, 30",
    "later, ReturnTickets, 10",
    "overpaid, ReturnTickets, 50",
    "overpaid, ExchangeTickets, 50",
    "exchanged, ExchangeTickets, 40"
  })
  void thePreviewSaysWhatTheWholePurchaseWouldOwe(String shape, String method, int owed) {
    var scene = bought(shape);
    var request = request(method, scene);

    assertThat(
            scene.things.field(
                "clerk", method + " payable.units", request + " validate_only: true"))
        .isEqualTo("" + owed);
    scene.things.call("clerk", method, request + cashPayout(owed));
    assertThat(Iterables.getOnlyElement(scene.mails()).text())
        .containsOnlyOnce("We have refunded €" + owed + ".00");
  }

  @Test
  void aSecondReturnNamesOnlyTheWholeSumToCollect() {
    var scene = bought("cash");
    scene.undergo("part returned");
    scene.mails();

    scene.undergo("returned");

    assertThat(Iterables.getOnlyElement(scene.mails()).text())
        .containsOnlyOnce("You can collect €80.00")
        .doesNotContain("€40.00");
  }

  @Test
  void aSchoolThatHasPaidByTransferIsNotSentToTheCounter() {
    var scene = bought("invoiced");
    scene.undergo("transferred");
    scene.mails();

    scene.things.call("clerk", "ExchangeTickets", request("ExchangeTickets", scene));

    assertThat(Iterables.getOnlyElement(scene.mails()).text())
        .containsOnlyOnce("We will refund €40.00 by bank transfer")
        .doesNotContain("collect");
  }

  @Test
  void aReturnForCreditHasTheCodeInItsMail() {
    var scene = bought("card");

    scene.undergo("credit");

    var mail = Iterables.getOnlyElement(scene.mails());
    assertThat(mail.text())
        .contains("Its code is below", scene.things.field("owner", "ListCredit vouchers.code", ""));
    assertThat(mail.attachments()).anyMatch(file -> file.fileName().startsWith("voucher"));
  }

  @Test
  void aVoucherThatIsTakenRightAfterAReturnHasAMailOfItsOwn() {
    var scene = bought("cash");
    scene.undergo("returned");
    scene.mails();

    scene.undergo("voucher");

    assertThat(Iterables.getOnlyElement(scene.mails()).subject()).startsWith("Your credit");
  }

  @Test
  void theNewCodeOfAVoucherIsMailedOnce() {
    Interruption.atEachStep(at -> {
      var scene = bought("cash");
      scene.undergo("part returned");
      scene.undergo("voucher");
      scene.mails();
      var request = "name: '%s' request_id: 'end$n'".formatted(scene.booking("clerk").getUser());
      var mails = new ArrayList<Mail>();

      at.race(
          house.edge.groups(),
          () -> scene.things.reason("clerk", "EndCustomerLinks", request),
          () -> {
            mails.addAll(scene.mails());
            return "";
          });

      mails.addAll(scene.mails());
      assertThat(mails).filteredOn(mail -> mail.subject().startsWith("Your credit")).hasSize(1);
    });
  }

  @Test
  void eachNewCodeOfAVoucherComesUnderAnotherMessageId() {
    var scene = bought("cash");
    scene.undergo("returned");
    scene.undergo("voucher");
    var mails = new ArrayList<>(scene.mails());

    for (int i = 0; i < 2; i++) {
      var request = "name: '%s' request_id: 'end%d'".formatted(scene.booking("clerk").getUser(), i);
      scene.things.call("clerk", "EndCustomerLinks", request);
      mails.addAll(scene.mails());
    }

    assertThat(mails)
        .filteredOn(mail -> mail.subject().startsWith("Your credit"))
        .extracting(Mail::id)
        .hasSize(3)
        .doesNotHaveDuplicates();
  }
}
