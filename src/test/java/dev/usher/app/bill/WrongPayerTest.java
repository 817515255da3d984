package dev.usher.app.bill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.auth.v1.MailRecord;
import dev.usher.api.auth.v1.PreviewMailMoveResponse;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.NotTaken;
import dev.usher.api.booking.v1.PurchaseBalance;
import dev.usher.api.customer.v1.CustomerFile;
import dev.usher.api.ledger.v1.ListReceiptsResponse;
import dev.usher.api.order.v1.ListCreditResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.Voucher;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.Person;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.document.TestPdfs;
import dev.usher.mail.TestInbox;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.replica.ClusterVersion;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The $sale of two tickets is $bert's. Staff name Anna, the owner, by mistake: after a sale to
 * nobody, or from the start. A ticket costs 12.50.
 */
class WrongPayerTest {
  private static final String REPLACE = "name: '%s' customer: '$bert' replace_customer: true";
  private static final Pattern CODE = Pattern.compile("\\b([0-9A-Z]{4}-){2,}[0-9A-Z-]+");
  private static final String VISA = " provider_payment_method: 'pm_card_visa'";

  @AutoClose private StaffScene house = new StaffScene();
  private ApiScene scene = house.things;

  private void saveBoth() {
    scene.get("$confirmed");
    keep("$anna", "clerk", "SaveCustomer name", "customer { name: '$user' display_name: 'Anna' }");
    keep(
        "$bert",
        "clerk",
        "SaveCustomer name",
        "customer { display_name: 'Bert' email: 'bert-$n@example.org' }");
  }

  private void sellToAnna() {
    saveBoth();
    keep(
        "$sale",
        "clerk",
        "SellTickets name",
        "parent: '$event' choice { $seats } customer { user: '$anna' } $cash request_id: 's$n'");
  }

  private void giveToAnna(boolean isFromTheStart) {
    if (isFromTheStart) {
      sellToAnna();
    } else {
      nameAnna();
    }
  }

  private void nameAnna() {
    saveBoth();
    keep(
        "$sale",
        "clerk",
        "SellTickets name",
        "parent: '$event' choice { $seats } $cash request_id: 's$n'");
    scene.call("clerk", "UpdatePurchase", "name: '$sale' customer: '$anna'");
  }

  private void keep(String thing, String caller, String path, String request) {
    scene.put(thing, scene.field(caller, path, request));
  }

  /** Anna exchanges tickets for so many others, which are the $new booking of her $order. */
  private void exchange(String old, int count) {
    keep(
        "$next",
        "owner",
        "CreateHold name",
        "parent: '$otherEvent' best_available { count: %d }".formatted(count));
    var order =
        scene.call(
            Order.class,
            "owner",
            "CreateOrder",
            "items { holds: '$next' %s } request_id: '$next'".formatted(old) + VISA);
    scene.put("$order", order.getName()).put("$new", order.getParts(0).getBooking());
    PurchaseScene.recover(house.edge);
  }

  private void returnAsCredit() {
    scene.call("owner", "ReturnTickets", "name: '$new' as_credit: true request_id: 'back'");
    PurchaseScene.recover(house.edge);
  }

  private List<Voucher> annasCredit() {
    return scene.call(ListCreditResponse.class, "owner", "ListCredit", "").getVouchersList();
  }

  private NotTaken update(String request) {
    return scene.call(PurchaseBalance.class, "clerk", "UpdatePurchase", request).getNotTaken();
  }

  /** Replaces Anna, and checks that the preview has said what the answer says. */
  private NotTaken replace(String member) {
    var preview = update("name: '%s' replace_customer: true validate_only: true".formatted(member));
    var notTaken = update(REPLACE.formatted(member));
    assertThat(notTaken).isEqualTo(preview);
    return notTaken;
  }

  private String code(String booking) {
    return scene.field("clerk", "GetBooking tickets.code", "name: '" + booking + "'");
  }

  private Person buyer(String booking) {
    return scene
        .call(BookingHistory.class, "clerk", "GetBookingHistory", "name: '" + booking + "'")
        .getBuyer();
  }

  private List<Booking> annasBookings() {
    return scene
        .call(ListBookingsResponse.class, "owner", "ListBookings", "parent: 'events/-'")
        .getBookingsList();
  }

  private String mailedToBert(TestOutbox outbox) {
    outbox.send();
    return house.edge.inbox.to(scene.fill("bert-$n@example.org")).stream()
        .map(mail -> mail.text())
        .reduce("", String::concat);
  }

  private static List<String> bookings(List<MailRecord.Show> shows) {
    return shows.stream().map(MailRecord.Show::getBooking).toList();
  }

  @ParameterizedTest
  @CsvSource({"$sale, false", "$order, false", "$new, false", "$sale, true", "$new, true"})
  void whatWasExchangedFollowsWithItsCreditWhicheverMemberIsNamed(
      String member, boolean isFromTheStart) {
    var outbox = new TestOutbox(house.edge);
    giveToAnna(isFromTheStart);
    exchange("exchange: '$sale'", 1);
    exchange("exchange: '$new'", 1);
    var code = code("$new");
    var link = scene.field("owner", "GetBooking link", "name: '$new'");
    var credit = scene.field("owner", "ListCredit vouchers.code", "");
    outbox.send();
    assertThat(buyer("$new").getReplaceable()).isTrue();

    assertThat(replace(member)).isEqualTo(NotTaken.getDefaultInstance());

    assertThat(annasBookings()).isEmpty();
    assertThat(annasCredit()).isEmpty();
    assertThat(scene.reason("owner", "GetOrder", "name: '$order'")).isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$new'")).isNotEmpty();
    assertThat(code("$new")).isNotEqualTo(code);
    assertThat(scene.reason("anonymous", "CheckVoucher", "code: '" + credit + "'")).isNotEmpty();
    assertThat(buyer("$new").getDisplayName()).isEqualTo("Bert");
    assertThat(
            scene
                .call(CustomerFile.class, "clerk", "GetCustomer", "name: '$bert'")
                .getBookingsList())
        .hasSize(3);
    assertThat(mailedToBert(outbox)).contains(scene.get("$new").replaceFirst(".*/", ""), "12.50");
  }

  @Test
  void theNewCustomerIsMailedTicketsThatKeepTheirCodes() {
    var outbox = new TestOutbox(house.edge);
    nameAnna();
    exchange("exchange: '$sale'", 2);
    var code = code("$new");
    outbox.send();

    update(REPLACE.formatted("$sale") + " replace_codes: false");

    assertThat(code("$new")).isEqualTo(code);
    assertThat(mailedToBert(outbox)).contains(scene.get("$new").replaceFirst(".*/", ""));
  }

  @Test
  void ticketsThatWereSentOnAreListedAndAreTakenBackForTheNewCustomer() {
    nameAnna();
    exchange("exchange: '$sale' exchange_seats: '$event/seats/A-1'", 1);
    keep("$seat", "owner", "GetBooking seats", "name: '$new'");
    var send = "name: '%s' seats: '%s' email: 'friend@example.org' request_id: 't'";
    scene.call("owner", "TransferTicket", send.formatted("$new", "$seat"));
    scene.call(
        "owner",
        "TransferTicket",
        send.formatted("$sale", "$event/seats/A-2").replace("'t'", "'u'"));

    assertThat(bookings(replace("$sale").getPassedOnList()))
        .containsExactly(scene.get("$sale"), scene.get("$new"));

    scene.call("clerk", "ReissueTicket", "name: '$new' seats: '$seat' to_buyer: true");
    assertThat(annasBookings()).isEmpty();
    assertThat(bookings(replace("$sale").getPassedOnList())).containsExactly(scene.get("$sale"));
  }

  @Test
  void anAddressMoveAlsoListsWhatWasSentOnAfterAnOnlineExchange() {
    keep(
        "$guest",
        "clerk",
        "SaveCustomer name",
        "customer { display_name: 'Anna' email: '$email' }");
    keep(
        "$sale",
        "clerk",
        "SellTickets name",
        "parent: '$event' $choice $cash customer { user: '$guest' } request_id: 's' # $confirmed");
    exchange("exchange: '$sale'", 1);
    keep("$seat", "owner", "GetBooking seats", "name: '$new'");
    scene.call(
        "owner",
        "TransferTicket",
        "name: '$new' seats: '$seat' email: 'friend@example.org' request_id: 't'");
    scene.call(
        "OPERATOR",
        "GiveBackAccount",
        "name: '$user' email: 'next@example.org' move { except { user: '$guest' email: '$email' }"
            + " }");

    var preview =
        scene.call(PreviewMailMoveResponse.class, "clerk", "PreviewMailMove", "name: '$guest'");

    assertThat(bookings(preview.getPassedOnList())).containsExactly(scene.get("$new"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void ticketsWithHerOwnMoneyAreListedAndTheirReturnPaysEachPayer(boolean isFromTheStart) {
    giveToAnna(isFromTheStart);
    exchange("exchange: '$sale'", 3);

    assertThat(bookings(replace("$sale").getBookingsList())).containsExactly(scene.get("$new"));

    assertThat(annasBookings()).map(Booking::getName).containsExactly(scene.get("$new"));
    scene.call("clerk", "CancelBooking", "name: '$new' reason: 'Wrong person'");
    var balance =
        scene.call(PurchaseBalance.class, "clerk", "UpdatePurchase", REPLACE.formatted("$sale"));
    assertThat(balance.hasNotTaken()).isFalse();
    assertThat(balance.getOwedAtCounter().getUnits()).isEqualTo(25);
  }

  @ParameterizedTest
  @CsvSource({"2, true, false", "3, true, false", "3, false, false", "3, true, true"})
  void aReturnAsCreditGivesHerOnlyHerOwnMoney(int count, boolean isBefore, boolean isFromTheStart) {
    var outbox = new TestOutbox(house.edge);
    giveToAnna(isFromTheStart);
    exchange("exchange: '$sale'", count);
    if (isBefore) {
      returnAsCredit();
      outbox.send();
    }

    replace("$sale");
    if (!isBefore) {
      returnAsCredit();
    }

    assertThat(annasCredit())
        .map(each -> each.getBalance().getUnits())
        .isEqualTo(count == 2 ? List.of() : List.of(12L));
    var berts = CODE.matcher(mailedToBert(outbox)).results().map(MatchResult::group).toList();
    assertThat(berts)
        .isNotEmpty()
        .allSatisfy(code -> {
          assertThat(house.voucher(code).getBalance().getUnits()).isEqualTo(25);
          assertThat(house.edge.inbox.to(scene.get("$email")))
              .noneMatch(mail -> mail.text().contains(code));
        });
  }

  @Test
  void creditThatIsSpentIsListed() {
    nameAnna();
    exchange("exchange: '$sale'", 1);
    keep("$code", "owner", "ListCredit vouchers.code", "");
    scene.call(
        "owner",
        "CreateOrder",
        "items { holds: '$hold' voucher_codes: '$code' } request_id: 'own'");

    assertThat(replace("$sale").getSpentVouchersList())
        .singleElement()
        .satisfies(spent -> assertThat(spent.getAmount().getUnits()).isEqualTo(12));
    assertThat(annasBookings()).hasSize(1);
  }

  @Test
  void anUnfinishedExchangeRefusesTheChange() {
    nameAnna();
    keep("$next", "owner", "CreateHold name", "parent: '$otherEvent' best_available { count: 3 }");
    keep(
        "$order",
        "owner",
        "CreateOrder name",
        "items { holds: '$next' exchange: '$sale' } way_to_pay: 'paypal' request_id: 'x'");

    assertThat(scene.reason("clerk", "UpdatePurchase", REPLACE.formatted("$sale")))
        .isEqualTo("TICKET_LOCKED");

    scene.call("clerk", "CancelOrder", "name: '$order'");
    assertThat(replace("$sale")).isEqualTo(NotTaken.getDefaultInstance());
  }

  @ParameterizedTest
  @CsvSource({"false, replace_customer: true", "true, replace_customer: true", "true, ''"})
  void herDeletedAccountDoesNotMakeTheMistakeFinal(boolean hasMoved, String flag) {
    nameAnna();
    exchange("exchange: '$sale' exchange_seats: '$event/seats/A-1'", 1);
    if (hasMoved) {
      moveWithNewCodes();
    }
    var link = scene.field("owner", "GetBooking link", "name: '$sale'");
    var codes = List.of(code("$sale"), code("$new"));
    scene.call("owner", "EraseUser", "name: 'users/me' password: '$password'");
    assertThat(buyer("$sale").getReplaceable()).isTrue();

    update("name: '$sale' customer: '$bert' " + flag);

    assertThat(List.of(buyer("$sale"), buyer("$new")))
        .map(Person::getDisplayName)
        .containsOnly("Bert");
    assertThat(List.of(code("$sale"), code("$new"))).doesNotContainAnyElementsOf(codes);
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$sale'")).isEqualTo("LINK_INVALID");
  }

  private void moveWithNewCodes() {
    for (var email : List.of("a-$n@example.org", "b-$n@example.org", "c-$n@example.org")) {
      scene.call(
          "owner",
          "UpdateContact",
          "name: 'users/me' email: '%s' password: '$password'".formatted(email));
      var token = scene.mailedToken(scene.fill(email), "/account/confirm");
      scene.call(
          "owner", "ConfirmEmail", "token: '%s' move { replace_codes: true }".formatted(token));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatSheHasBoughtOnlineStaysHers(boolean isErased) {
    saveBoth();
    var own = List.of(scene.get("$booking"), scene.get("$order"));
    if (isErased) {
      scene.call("owner", "EraseUser", "name: 'users/me' password: '$password'");
    }

    for (var name : own) {
      assertThat(buyer(name).getReplaceable()).isFalse();
      assertThat(scene.reason("clerk", "UpdatePurchase", REPLACE.formatted(name)))
          .isEqualTo("FIELD_INVALID");
    }
  }

  @Test
  void aSubscriptionAndAReservationThatWasPaidOnlineKeepTheirBuyer() {
    saveBoth();
    scene.call(
        "owner", "CreateOrder", "items { reservations: '$ownReservation' } request_id: 'p'" + VISA);
    var other = new ApiScene(house.edge).put("$elsewhere", scene.get("$event"));
    var dates =
        "items { holds: '$seriesHold' } customer { user: '%s' } ".formatted(scene.get("$anna"));
    scene.put(
        "$subscription",
        other.field(
            "clerk",
            "ReserveOrder reservations.booking.name",
            dates + "pay_by_time { $soon } request_id: 's'"));

    for (var name : List.of("$ownReservation", "$subscription")) {
      assertThat(scene.reason("clerk", "UpdatePurchase", REPLACE.formatted(name)))
          .isEqualTo("FIELD_INVALID");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSaleThatHadHerNameFromTheStartGoesWithItsAddedTicketsInOneMail(boolean replacesCodes) {
    var outbox = new TestOutbox(house.edge);
    sellToAnna();
    keep(
        "$more",
        "clerk",
        "ExchangeTickets new_booking.name",
        "name: '$sale' new_event: '$event' add: true $choice $cash request_id: 'add'");
    var hers = scene.get("$secondBooking");
    var herLink = scene.field("owner", "GetBooking link", "name: '" + hers + "'");
    var link = scene.field("owner", "GetBooking link", "name: '$sale'");
    var codes = List.of(code("$sale"), code("$more"));
    var herCode = code(hers);
    outbox.send();
    int herMails = house.edge.inbox.to(scene.get("$email")).size();

    update(REPLACE.formatted("$more") + " replace_codes: " + replacesCodes);

    assertThat(annasBookings()).map(Booking::getName).containsExactly(hers);
    assertThat(code(hers)).isEqualTo(herCode);
    assertThat(scene.reasonByLink(herLink, "GetBooking", "name: '" + hers + "'")).isEmpty();
    assertThat(scene.reasonByLink(link, "GetBooking", "name: '$sale'"))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(List.of(code("$sale"), code("$more")))
        .allMatch(code -> codes.contains(code) != replacesCodes);
    assertThat(mailedToBert(outbox)).contains("Seat 1", "Seat 2", "Seat 5");
    assertThat(house.edge.inbox.to(scene.fill("bert-$n@example.org"))).hasSize(1);
    assertThat(house.edge.inbox.to(scene.get("$email"))).hasSize(herMails);
  }

  @Test
  void aSaleCanGoBackToHerAndStaysAsItIsIfSheIsNamedAgain() {
    sellToAnna();
    var toAnna = "name: '$sale' customer: '$anna' replace_customer: true";
    var code = code("$sale");

    update(toAnna);
    assertThat(code("$sale")).isEqualTo(code);
    assertThat(scene.reason("clerk", "UpdatePurchase", "name: '$sale' customer: '$bert'"))
        .isEqualTo("FIELD_INVALID");
    replace("$sale");
    update(toAnna);

    assertThat(annasBookings()).map(Booking::getName).containsExactly(scene.get("$sale"));
  }

  @Test
  void anOrderOfTheCounterGoesWithItsGiftsThoughHerAddressHasMovedBefore() {
    var outbox = new TestOutbox(house.edge);
    saveBoth();
    var order =
        scene.call(
            Order.class,
            "clerk",
            "SellOrder",
            "items { holds: '$counterHold' gifts { $euros } } customer { user: '$anna' } $cash"
                + " request_id: 'o' # $giftLimit");
    moveWithNewCodes();
    var gift =
        scene.field("owner", "GetOrder gifts.voucher.code", "name: '" + order.getName() + "'");
    outbox.send();

    replace(order.getName());

    assertThat(annasBookings()).isEmpty();
    assertThat(scene.reason("anonymous", "CheckVoucher", "code: '" + gift + "'")).isNotEmpty();
    assertThat(mailedToBert(outbox)).contains("Seat 5").containsPattern(CODE);
  }

  @Test
  void reservationsThatWereMadeTogetherGoTogetherAndCanBePaidByTheirNewLink() {
    var outbox = new TestOutbox(house.edge);
    saveBoth();
    keep(
        "$far",
        "clerk",
        "HoldSeats name",
        "parent: '$otherEvent' choice { best_available { count: 1 } }");
    keep(
        "$sale",
        "clerk",
        "ReserveOrder reservations.booking.name",
        "items { holds: ['$counterHold', '$far'] } customer { user: '$anna' } pay_by_time { $soon }"
            + " request_id: 'k'");
    scene.call("clerk", "UpdateReservation", "name: '$sale' note: 'Aisle' request_id: 'n'");
    var herLink = scene.field("owner", "GetBooking counter.bill_link", "name: '$sale'");
    outbox.send();

    replace("$sale");

    assertThat(annasBookings()).isEmpty();
    assertThat(scene.reasonByLink(herLink, "GetBill", "name: '$sale/bill'"))
        .isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(scene.call("clerk", "ExportCustomer", "name: '$anna'").toString())
        .doesNotContain("Aisle");
    assertThat(scene.field("clerk", "GetBookingHistory note", "name: '$sale'")).isEqualTo("Aisle");
    var mail = mailedToBert(outbox);
    assertThat(mail).contains("25.00");
    var link = TestInbox.links(mail).stream().filter(each -> each.contains("/pay/")).findFirst();
    var bill = link.orElseThrow().replaceFirst(".*/pay/(.*)/(.*)#.*", "events/$1/bookings/$2/bill");
    assertThat(scene.reasonByLink(link.get(), "GetBill", "name: '" + bill + "'")).isEmpty();
    scene.call(
        "clerk",
        "Settle",
        "name: '$sale' expected_balance { $ticketPrice } $cash request_id: 'paid'");
    assertThat(buyer("$sale").getDisplayName()).isEqualTo("Bert");
  }

  @Test
  void sheGetsANewConfirmationOfTheReservationThatIsHers() {
    var outbox = new TestOutbox(house.edge);
    school("$elm", "Elm");
    school("$bert", "Ash");
    var reserve =
        "parent: '%s' choice { best_available { count: %d } } customer { user: '$elm' }"
            + " request_id: 'r%2$d'";
    scene.call("clerk", "ReserveTickets", reserve.formatted("$otherEvent", 1));
    keep("$sale", "clerk", "ReserveTickets name", reserve.formatted("$event", 2));
    outbox.send();
    var before = mailsTo("Elm");
    assertThat(before.getLast()).contains("37.50");

    replace("$sale");
    replace("$sale");
    outbox.send();

    assertThat(mailsTo("Elm")).hasSize(before.size() + 1);
    assertThat(mailsTo("Elm").getLast()).contains("12.50").doesNotContain("37.50", "25.00");
    assertThat(mailsTo("Ash")).singleElement().asString().contains("25.00");
  }

  private void school(String thing, String tree) {
    keep(
        thing,
        "clerk",
        "SaveCustomer name",
        "customer { display_name: '%s School' postal_address: '1 %1$s Road' email: '%s' }"
            .formatted(tree, addressOf(tree)));
  }

  private String addressOf(String tree) {
    return scene.fill(tree.toLowerCase(Locale.ROOT) + "-$n@example.org");
  }

  /** Returns the text of each mail, with that of its PDF files. */
  private List<String> mailsTo(String tree) {
    return house.edge.inbox.to(addressOf(tree)).stream()
        .map(mail ->
            mail.attachments().stream()
                .filter(file -> file.fileName().endsWith(".pdf"))
                .map(file -> TestPdfs.text(file.content()))
                .reduce(mail.text(), String::concat))
        .toList();
  }

  /** Sells on invoice to Elm School, and adds a ticket. The purchase is that of Ash School. */
  private void invoiceElm(String name, String address) {
    scene.get("$bankAccount");
    school("$elm", "Elm");
    school("$bert", "Ash");
    keep(
        "$sale",
        "clerk",
        "SellTickets name",
        "parent: '$event' choice { $seats } customer { user: '$elm' } request_id: 's$n' invoice {"
            + " buyer_display_name: '%s' buyer_postal_address: '%s' }".formatted(name, address));
    keep(
        "$new",
        "clerk",
        "ExchangeTickets new_booking.name",
        "name: '$sale' new_event: '$event' add: true choice { best_available { count: 1 } }"
            + " pay_later: true request_id: 'a$n'");
  }

  private void assertReceiptsName(String name, String address) {
    for (var member : List.of("$sale", "$new")) {
      assertThat(
              scene
                  .call(
                      ListReceiptsResponse.class,
                      "clerk",
                      "ListReceipts",
                      "parent: '" + member + "'")
                  .getReceiptsList())
          .extracting(each -> each.getBuyerDisplayName() + "/" + each.getBuyerPostalAddress())
          .containsOnly(name + "/" + address);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Elm School, 1 Elm Road, Ash School, 1 Ash Road",
    "Elm School, 9 Elm Lane, Ash School, 1 Ash Road",
    "Elm School (class 4), 1 Elm Road, Ash School, 1 Ash Road",
    "Friends of Drama, 1 Elm Road, Friends of Drama, 1 Ash Road",
    "Town Council, 2 Market, Town Council, 2 Market"
  })
  void theFormerCustomerLeavesTheReceiptsBeforeTheyAreMailed(
      String name, String address, String newName, String newAddress) {
    var outbox = new TestOutbox(house.edge);
    invoiceElm(name, address);
    outbox.send();

    replace("$new");
    outbox.send();
    scene.call("clerk", "ReturnTickets", "name: '$new' reason: 'Ill' request_id: 'ill'");
    outbox.send();

    assertReceiptsName(newName, newAddress);
    assertThat(mailsTo("Ash"))
        .hasSize(2)
        .allSatisfy(mail -> assertThat(mail).contains(newName, newAddress).doesNotContain("Elm"));
  }

  @Test
  void theReceiptsFollowASecondChangeButNotALateRepetitionOfTheFirst() {
    invoiceElm("Elm School", "1 Elm Road");
    school("$oak", "Oak");
    var toAsh = REPLACE.formatted("$sale") + " request_id: 'ash'";
    update(toAsh);

    update("name: '$sale' customer: '$oak' replace_customer: true request_id: 'oak'");
    assertReceiptsName("Oak School", "1 Oak Road");
    update(toAsh);

    assertThat(buyer("$sale").getDisplayName()).isEqualTo("Oak School");
    assertReceiptsName("Oak School", "1 Oak Road");
  }

  @Test
  void anErasedCustomerLeavesTheReceiptsToo() {
    invoiceElm("Elm School", "1 Elm Road");
    scene.call("operator", "EraseCustomer", "name: '$elm'");

    replace("$sale");

    assertReceiptsName("Ash School", "1 Ash Road");
  }

  @Test
  void theReceiptsFollowAChangeThatBreaksOffAndIsRepeated() {
    Interruption.atEachStep(at -> {
      scene = new ApiScene(house.edge);
      invoiceElm("Elm School", "1 Elm Road");
      var request = REPLACE.formatted("$sale") + " request_id: 'again$n'";

      at.breakOffAndRepeat(
          house.edge.groups(), () -> scene.reason("clerk", "UpdatePurchase", request));

      assertReceiptsName("Ash School", "1 Ash Road");
    });
  }

  @Test
  void herErasureDoesNotMakeASaleInHerNameFinalAndNamesNothingElse() {
    sellToAnna();
    scene.get("$ownSale");
    var code = code("$sale");
    scene.call("owner", "EraseUser", "name: 'users/me' password: '$password'");

    replace("$sale");

    assertThat(buyer("$sale").getDisplayName()).isEqualTo("Bert");
    assertThat(code("$sale")).isNotEqualTo(code);
    assertThat(buyer("$ownSale").getErased()).isTrue();
  }

  @Test
  void anAddressToWhichStaffHaveSentHerTicketsEndsToo() {
    house.edge.startMailQueues();
    nameAnna();
    scene.call("clerk", "RedirectBooking", "name: '$sale' email: 'anna-at-work@example.org'");
    var code = code("$sale");

    replace("$sale");

    assertThat(buyer("$sale").getEmail()).isEqualTo(scene.fill("bert-$n@example.org"));
    assertThat(code("$sale")).isNotEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anExchangeIsTakenOnlyAfterTheUpgrade(boolean isFromTheStart) {
    house.close();
    house = new StaffScene(ClusterVersion.V11);
    scene = house.things;
    giveToAnna(isFromTheStart);
    exchange("exchange: '$sale'", 2);
    assertThat(scene.reason("clerk", "UpdatePurchase", REPLACE.formatted("$sale")))
        .isEqualTo("NOT_READY");
    assertThat(buyer("$sale").getDisplayName()).isEqualTo("Anna");

    house.upgradeTo(ClusterVersion.V12);
    replace("$sale");

    assertThat(annasBookings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aChangeThatBreaksOffIsFinishedByItsRepetition(boolean isFromTheStart) {
    var shift = scene.get("$shift");
    Interruption.atEachStep(at -> {
      scene = new ApiScene(house.edge).put("$shift", shift);
      giveToAnna(isFromTheStart);
      exchange("exchange: '$sale'", 1);
      var code = code("$new");
      var credit = scene.field("owner", "ListCredit vouchers.code", "");
      var request = REPLACE.formatted("$sale") + " request_id: 'again$n'";

      at.breakOffAndRepeat(
          house.edge.groups(), () -> scene.reason("clerk", "UpdatePurchase", request));

      assertThat(annasBookings()).isEmpty();
      assertThat(code("$new")).isNotEqualTo(code);
      assertThat(scene.reason("anonymous", "CheckVoucher", "code: '" + credit + "'")).isNotEmpty();
    });
  }
}
