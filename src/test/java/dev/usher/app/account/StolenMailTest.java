package dev.usher.app.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.TestRandom;
import dev.usher.api.auth.v1.MailRecord;
import dev.usher.api.auth.v1.PreviewMailMoveResponse;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.customer.v1.CustomerFile;
import dev.usher.api.customer.v1.CustomerRecord;
import dev.usher.api.customer.v1.Erasure;
import dev.usher.api.customer.v1.SearchCustomersResponse;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.mail.TestInbox;
import dev.usher.mail.outbox.TestOutbox;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/**
 * After the manual's steps for a lost phone or a stolen mailbox, no earlier code, link or session
 * works. Each repetition makes another history at $email, and the clerk does only what the dialogs
 * list.
 */
class StolenMailTest {
  private static final String VISA = " provider_payment_method: 'pm_card_visa'";
  private static final int OWNERS_STEPS = 10;
  private static final int THIEFS_STEPS = 4;

  @AutoClose private static final EdgeFixture edge = prepared();
  private static final TestOutbox outbox = new TestOutbox(edge);
  private static final String SHIFT = new ApiScene(edge).get("$shift");

  private final ApiScene scene = new ApiScene(edge).put("$shift", SHIFT);
  private final ApiScene friend = new ApiScene(edge);
  private final Random random = new Random(TestRandom.of("history").nextLong());
  private final List<String> history = new ArrayList<>();
  private final List<String> users = new ArrayList<>();
  private final List<String> bookings = new ArrayList<>();
  private final List<String> vouchers = new ArrayList<>();
  private final List<String> sessions = new ArrayList<>();

  /** The mailboxes that the thief reads. */
  private final List<String> mailboxes = new ArrayList<>();

  private final Set<String> safeUsers = new HashSet<>();

  /** The users that went when the thief deleted an account which listed guests. */
  private final Set<String> erasedUsers = new HashSet<>();

  private String accountSession = "";
  private boolean hasAccountMoved;
  private boolean isAddressFree = true;
  private int count;

  private static EdgeFixture prepared() {
    var edge = new EdgeFixture();
    ApiScene.prepare(edge);
    new ApiScene(edge).get("$giftLimit");
    return edge;
  }

  @BeforeEach
  void buyAndMerge() {
    edge.publishNextMonth(scene.get("$eventId"), 60);
    scene.put("$event", "events/" + scene.get("$eventId"));
    friend.put("$event", scene.get("$event"));
    mailboxes.add(scene.get("$email"));
    scene.put("$customer", saveCustomer("display_name: 'Ann' email: '$email'"));
    sell("$customer");
    scene.call("clerk", "ResendTickets", "name: '%s'".formatted(bookings.getFirst()) + once());
    outbox.send();
    for (int i = 0; i < OWNERS_STEPS; i++) {
      ownersStep();
    }
  }

  @RepeatedTest(12)
  void aLostPhoneHasNothingAfterAllLinksHaveEnded() {
    var codes = codes();
    var links = mailedLinks();
    var other = friend.get("$booking");
    var others = codesOf(other);

    var preview = preview("$customer", "everybody: true");
    scene.call("clerk", "EndCustomerLinks", "name: '$customer'");

    assertThat(preview.getAccountsList()).as("%s", history).isEmpty();
    assertThat(preview.getPassedOnList()).as("%s", history).isEmpty();
    assertNothingWorks(codes, links);
    assertThat(codes()).as("the owner keeps every ticket").hasSameSizeAs(codes);
    assertThat(codesOf(other)).isEqualTo(others);
    assertThat(listed(friend.get("$token")))
        .map(Booking::getUser)
        .containsOnly(friend.get("$user"));
  }

  @Test
  void aDuplicatesMailedCodesEndAlthoughItsCustomerHasNoAddress() {
    var byPost = saveCustomer("display_name: 'Ben' postal_address: '1 High Street'");
    var byMail = saveCustomer("display_name: 'Ben' email: 'ben.$email'");
    sell(byMail);
    var mailed = codesOf(bookings.getLast());
    scene.call(
        "clerk", "MergeCustomer", "name: '%s' other: '%s'".formatted(byPost, byMail) + once());

    scene.call("clerk", "EndCustomerLinks", "name: '%s'".formatted(byPost));

    assertThat(codesOf(bookings.getLast())).hasSize(1).doesNotContainAnyElementsOf(mailed);
  }

  @RepeatedTest(24)
  void aThiefHasNothingAfterTheStepsForAStolenMailbox() {
    takeAccount();
    for (int i = 0; i < THIEFS_STEPS; i++) {
      thiefsStep();
    }
    var codes = codes();

    // Only the search for the earlier address finds what a thief has moved away.
    boolean searches = hasAccountMoved || !erasedUsers.isEmpty();
    (searches ? found() : List.of(scene.get("$customer"))).forEach(this::secure);
    secureErased();

    for (var email : mailboxes) {
      scene.call("anonymous", "SendBookingLinks", "email: '%s'".formatted(email));
    }
    assertNothingWorks(codes, mailedLinks());
    assertThat(codes()).as("the owner keeps every ticket").hasSameSizeAs(codes);
    for (var email : mailboxes) {
      assertThat(edge.inbox.to(email))
          .as("%s", history)
          .noneMatch(mail -> vouchers.stream().map(this::codeOf).anyMatch(mail.text()::contains));
    }
  }

  private void ownersStep() {
    switch (random.nextInt(10)) {
      case 0 -> buyAsGuest();
      case 1 -> sell(saveCustomer("display_name: 'Ann Lee' email: '$email'"));
      case 2 -> buyGift();
      case 3 -> nameAfterwards();
      case 4, 5 -> buyWithAccount();
      case 6, 7 -> merge();
      case 8 -> receiveFromFriend();
      default -> exchange();
    }
  }

  private void thiefsStep() {
    switch (accountSession.isEmpty() ? 0 : random.nextInt(7)) {
      case 0 -> takeAccount();
      case 1, 2 -> exchange();
      case 3 -> sendOn();
      case 4, 5 -> moveAccount();
      default -> eraseAccount();
    }
  }

  private String once() {
    return " request_id: 'r$n-%d' ".formatted(count++);
  }

  /** The friend's own booking has the first two seats. */
  private String nextSeat() {
    return "seats: '$event/seats/A-%d'".formatted(3 + bookings.size() + history.size());
  }

  private <T> T any(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Returns the caller who has this session. */
  private String with(String session) {
    scene.put("$token", session);
    return "owner";
  }

  private String saveCustomer(String fields) {
    var name = scene.field("clerk", "SaveCustomer name", "customer { " + fields + " }" + once());
    users.add(name);
    return name;
  }

  private void sell(String user) {
    history.add("sale");
    var sale = "parent: '$event' choice { %s } customer { user: '%s' } $cash";
    bookings.add(
        scene.field("clerk", "SellTickets name", sale.formatted(nextSeat(), user) + once()));
  }

  private void buyGift() {
    history.add("gift");
    var order =
        scene.field(
            "clerk",
            "SellOrder name",
            "items { gifts { $euros } } customer { user: '$customer' } $cash" + once());
    vouchers.add(scene.field("clerk", "GetOrder gifts.voucher.name", "name: '" + order + "'"));
  }

  private void buyAsGuest() {
    history.add("guest");
    var session = scene.field("anonymous", "CreateGuestSession token", "");
    users.add(scene.field(with(session), "UpdateContact name", "name: 'users/me' email: '$email'"));
    sessions.add(session);
    buy(session);
  }

  private void buy(String session) {
    bookings.add(
        scene.field(
            with(session),
            "CreateBooking name",
            "parent: '$event' hold: '%s'".formatted(hold(session)) + VISA + once()));
  }

  private String hold(String session) {
    return scene.field(
        with(session), "CreateHold name", "parent: '$event' hold { %s }".formatted(nextSeat()));
  }

  private void buyWithAccount() {
    if (accountSession.isEmpty()) {
      signUp(random.nextBoolean());
      users.add(scene.get("$user"));
    }
    history.add("account buys");
    buy(accountSession);
  }

  private void signUp(boolean confirms) {
    history.add(confirms ? "confirmed account" : "unconfirmed account");
    accountSession =
        scene.field("anonymous", "SignUp token", "email: '$email' password: '$password'");
    isAddressFree = false;
    sessions.add(accountSession);
    scene.put("$user", scene.field(with(accountSession), "GetUser name", "name: 'users/me'"));
    var token = scene.mailedToken(scene.get("$email"), "/account/confirm#");
    if (confirms) {
      scene.call(with(accountSession), "ConfirmEmail", "token: '" + token + "'");
    }
  }

  private void nameAfterwards() {
    history.add("named afterwards");
    var customer = saveCustomer("name: '%s' display_name: 'Ann'".formatted(rootOf(any(users))));
    var sold =
        scene.field(
            "clerk",
            "SellTickets name",
            "parent: '$event' choice { %s } $cash".formatted(nextSeat()) + once());
    scene.call("clerk", "UpdatePurchase", "name: '%s' customer: '%s'".formatted(sold, customer));
    scene.call("clerk", "ResendTickets", "name: '%s'".formatted(sold) + once());
    bookings.add(sold);
  }

  private void merge() {
    var one = rootOf(any(users));
    var other = rootOf(any(users));
    if (!one.equals(other)) {
      history.add("merge");
      scene.call("clerk", "MergeCustomer", "name: '%s' other: '%s'".formatted(one, other) + once());
    }
  }

  private void receiveFromFriend() {
    history.add("received");
    var seat = scene.fill(nextSeat());
    var bought =
        friend.field(
            "owner",
            "CreateBooking name",
            "parent: '$event' booking { %s }".formatted(seat) + VISA + once());
    friend.call(
        "owner",
        "TransferTicket",
        "name: '%s' %s email: '%s'".formatted(bought, seat, scene.get("$email")) + once());
    bookings.add(bought);
  }

  private List<Booking> listed(String session) {
    return scene
        .call(ListBookingsResponse.class, with(session), "ListBookings", "parent: 'events/-'")
        .getBookingsList();
  }

  private List<Booking> ofAccount(Booking.Action action) {
    return accountSession.isEmpty()
        ? List.of()
        : listed(accountSession).stream()
            .filter(each -> each.getActionsList().contains(action))
            .toList();
  }

  private void exchange() {
    var possible = ofAccount(Booking.Action.ACTION_EXCHANGE_ONLINE);
    if (!possible.isEmpty()) {
      history.add("exchange");
      var items = "items { holds: '%s' exchange: '%s' }";
      bookings.add(
          scene.field(
              with(accountSession),
              "CreateOrder parts.booking",
              items.formatted(hold(accountSession), any(possible).getName()) + VISA + once()));
    }
  }

  private void takeAccount() {
    if (isAddressFree) {
      signUp(true);
      return;
    }
    history.add("reset");
    scene.call("anonymous", "SendPasswordLink", "email: '$email'");
    var token = scene.mailedToken(scene.get("$email"), "/account/reset#");
    accountSession =
        scene.field(
            "anonymous",
            "RecoverAccount token",
            "token: '%s' new_password: '$password'".formatted(token));
    sessions.add(accountSession);
  }

  private String newMailbox() {
    mailboxes.add(scene.fill("thief-$n-" + count++ + "@example.org"));
    return mailboxes.getLast();
  }

  private void sendOn() {
    var possible = ofAccount(Booking.Action.ACTION_SEND_ON);
    if (!possible.isEmpty()) {
      history.add("sent on");
      var booking = any(possible);
      scene.call(
          with(accountSession),
          "TransferTicket",
          "name: '%s' seats: '%s' email: '%s'"
                  .formatted(booking.getName(), booking.getSeats(0), newMailbox())
              + once());
    }
  }

  private void moveAccount() {
    var staying =
        scene
            .call(
                PreviewMailMoveResponse.class,
                with(accountSession),
                "PreviewMailMove",
                "name: 'users/me'")
            .getRecordsList();
    var except = keys("except", staying, any -> random.nextInt(3) == 0);
    history.add("move " + except);
    var email = newMailbox();
    scene.call(
        "owner",
        "UpdateContact",
        "name: 'users/me' email: '%s' password: '$password'".formatted(email));
    scene.call(
        "owner",
        "ConfirmEmail",
        "token: '%s' move { replace_codes: %s %s }"
            .formatted(
                scene.mailedToken(email, "/account/confirm#"), random.nextBoolean(), except));
    hasAccountMoved = true;
    isAddressFree = true;
  }

  /** An account that has bought for itself would take the only way to those bookings with it. */
  private void eraseAccount() {
    if (!users.contains(scene.get("$user"))) {
      history.add("erased");
      var erasure =
          scene.call(Erasure.class, with(accountSession), "PreviewErasure", "name: 'users/me'");
      if (erasure.getUsersCount() > 1) {
        erasedUsers.addAll(erasure.getUsersList());
      }
      scene.call(with(accountSession), "EraseUser", "name: 'users/me' password: '$password'");
      accountSession = "";
      isAddressFree = true;
    }
  }

  private static String keys(
      String field, List<MailRecord> records, Predicate<MailRecord> isWanted) {
    return records.stream()
        .filter(each -> !each.getOwn() && isWanted.test(each))
        .map(MailRecord::getKey)
        .map(key -> "%s { user: '%s' email: '%s' }".formatted(field, key.getUser(), key.getEmail()))
        .collect(Collectors.joining(" "));
  }

  private CustomerRecord recordOf(String user) {
    return scene
        .call(CustomerFile.class, "clerk", "GetCustomer", "name: '" + user + "'")
        .getCustomer();
  }

  private String rootOf(String user) {
    var into = recordOf(user).getMergedInto();
    return into.isEmpty() ? scene.fill(user) : into;
  }

  private List<String> found() {
    return scene
        .call(SearchCustomersResponse.class, "clerk", "SearchCustomers", "query: '$email'")
        .getCustomersList()
        .stream()
        .map(CustomerRecord::getName)
        .toList();
  }

  private PreviewMailMoveResponse preview(String user, String more) {
    return scene.call(
        PreviewMailMoveResponse.class,
        "clerk",
        "PreviewMailMove",
        "name: '%s' %s".formatted(user, more));
  }

  /** Edits a customer's address or gives an account back, and does what that dialog leads to. */
  private void secure(String user) {
    if (!safeUsers.add(user)) {
      return;
    }
    var record = recordOf(user);
    var preview = preview(user, "");
    var request =
        "name: '%s' email: 'safe-$n-%d@example.org' move { %s }"
            .formatted(
                user, count++, keys("also", preview.getRecordsList(), each -> !each.getFollows()));
    history.add("secure " + request);
    if (record.getAccount()) {
      scene.call("OPERATOR", "GiveBackAccount", request);
    } else {
      scene.call("clerk", "UpdateContact", request);
    }
    preview.getAccountsList().forEach(account -> secure(account.getKey().getUser()));
    for (var show : preview.getPassedOnList()) {
      var seat = scene.field("clerk", "GetBooking seats", "name: '" + show.getBooking() + "'");
      scene.call(
          "clerk",
          "ReissueTicket",
          "name: '%s' seats: '%s' to_buyer: true".formatted(show.getBooking(), seat) + once());
    }
  }

  /** No dialog lists what is erased, so the owner names those bookings and vouchers. */
  private void secureErased() {
    for (var name : bookings) {
      var booking = scene.call(Booking.class, "clerk", "GetBooking", "name: '" + name + "'");
      if (erasedUsers.contains(booking.getUser()) && booking.getTicketsCount() > 0) {
        scene.call(
            "clerk",
            "ReissueTicket",
            "name: '%s' seats: '%s' to_buyer: true".formatted(name, booking.getSeats(0)) + once());
      }
    }
    if (erasedUsers.contains(scene.get("$customer"))) {
      for (var voucher : vouchers) {
        scene.call(
            "clerk",
            "ReplaceVoucherCode",
            "name: '%s' reason: 'Stolen'".formatted(voucher) + once());
      }
    }
  }

  private List<String> codesOf(String booking) {
    return scene
        .call(Booking.class, "clerk", "GetBooking", "name: '" + booking + "'")
        .getTicketsList()
        .stream()
        .map(Ticket::getCode)
        .toList();
  }

  private String codeOf(String voucher) {
    return scene.field("clerk", "ShowVoucherCode code", "name: '" + voucher + "'");
  }

  private List<String> codes() {
    return Stream.concat(
            bookings.stream().flatMap(each -> codesOf(each).stream()),
            vouchers.stream().map(this::codeOf))
        .toList();
  }

  private List<String> mailedLinks() {
    outbox.send();
    return mailboxes.stream()
        .flatMap(email -> edge.inbox.to(email).stream())
        .flatMap(mail -> TestInbox.links(mail.text()).stream())
        .filter(link -> link.matches(".*/(tickets|orders)/.*#.*"))
        .distinct()
        .toList();
  }

  private void assertNothingWorks(List<String> codes, List<String> links) {
    assertThat(links).isNotEmpty();
    assertThat(codes)
        .as("codes after %s", history)
        .noneMatch(code ->
            scene
                .reason("clerk", "RedeemTicket", "event: '$event' code:  '" + code + "'")
                .isEmpty())
        .noneMatch(
            code -> scene.reason("anonymous", "CheckVoucher", "code: '" + code + "'").isEmpty());
    assertThat(links).as("links after %s", history).noneMatch(this::opens);
    assertThat(sessions).as("sessions after %s", history).noneMatch(this::reachesAnything);
  }

  /** A thief's empty account stays the thief's. */
  private boolean reachesAnything(String session) {
    return scene.reason(with(session), "GetUser", "name: 'users/me'").isEmpty()
        && listed(session).stream().anyMatch(each -> each.getTicketsCount() > 0);
  }

  private boolean opens(String link) {
    var path = link.replaceFirst("#.*", "");
    return path.contains("/orders/")
        ? scene
            .reasonByLink(
                link,
                "GetOrder",
                "name: '%s'".formatted(path.replaceFirst(".*/orders/", "orders/")))
            .isEmpty()
        : scene
            .reasonByLink(
                link,
                "GetBooking",
                "name: '%s'"
                    .formatted(path.replaceFirst(".*/tickets/([^/]+)/", "events/$1/bookings/")))
            .isEmpty();
  }
}
