package dev.usher.e2e.season;

import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static dev.usher.e2e.season.SeasonCalls.CONCURRENT_CALLS;
import static dev.usher.e2e.season.SeasonCalls.eventOf;
import static dev.usher.e2e.season.SeasonCalls.newId;
import static dev.usher.e2e.season.SeasonCalls.withToken;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateGuestSessionRequest;
import dev.usher.api.auth.v1.EraseUserRequest;
import dev.usher.api.auth.v1.UpdateContactRequest;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.ImportCustomersRequest;
import dev.usher.api.waitlist.v1.JoinWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWishesRequest;
import dev.usher.api.waitlist.v1.WaitlistServiceGrpc;
import dev.usher.api.waitlist.v1.Wish;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.term.ShortNames;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.Parallel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Accounts and guests, who buy online and pay by card. */
final class SeasonShop {
  private static final int ACCOUNTS_PER_IMPORT = 100;

  private final EndToEndFixture fixture;
  private final List<Buyer> regulars;

  SeasonShop(EndToEndFixture fixture) {
    this.fixture = fixture;
    var accounts = importAccounts("regular", 16);
    regulars =
        Parallel.map(
            accounts.size(), CONCURRENT_CALLS, i -> accounts.get(i).withCard(TestCard.OK.card()));
  }

  /** One of 16 accounts with a saved card. */
  Buyer regular(int number) {
    return regulars.get(number % regulars.size());
  }

  /** With confirmed addresses, and without a saved card. They start at different nodes. */
  List<Buyer> importAccounts(String prefix, int count) {
    // A repeated call would return no sessions.
    var operator = fixture.sale().operator().withDeadline(TIMEOUT).withAttemptTimeout(TIMEOUT);
    var buyers = new ArrayList<Buyer>();
    for (int first = 0; first < count; first += ACCOUNTS_PER_IMPORT) {
      var request = ImportCustomersRequest.newBuilder().setCreateSessions(true);
      IntStream.range(first, Math.min(count, first + ACCOUNTS_PER_IMPORT))
          .forEach(i -> request.addEmails(prefix + "-" + i + "@example.org"));
      var imported = operator.call(CustomerServiceGrpc.getImportCustomersMethod(), request.build());
      for (var customer : imported.getCustomersList()) {
        var client = withToken(fixture, customer.getToken()).startingAt(buyers.size());
        buyers.add(new Buyer(customer.getEmail(), client, ""));
      }
    }
    assertThat(buyers).hasSize(count);
    return buyers;
  }

  /** Sells the seats in their order to the regulars, {@code each} to a booking. */
  List<CardSale> sell(List<String> seats, int each, String... kindIds) {
    return Parallel.map(
        seats.size() / each,
        CONCURRENT_CALLS,
        i ->
            buy(
                regular(i),
                seats.subList(i * each, (i + 1) * each),
                CreateBookingRequest.newBuilder().addAllKindIds(List.of(kindIds))));
  }

  /** Empty if the code is used up. */
  Optional<CardSale> buyWithCode(Buyer buyer, List<String> seats, String code) {
    try {
      return Optional.of(buy(buyer, seats, CreateBookingRequest.newBuilder().setPromoCode(code)));
    } catch (CallFailedException e) {
      assertThat(e.reason()).isEqualTo("PROMO_CODE_USED_UP");
      return Optional.empty();
    }
  }

  private CardSale buy(Buyer buyer, List<String> seats, CreateBookingRequest.Builder order) {
    order
        .setParent(eventOf(seats.getFirst()))
        .setBooking(Booking.newBuilder().addAllSeats(seats))
        .setPaymentMethod(buyer.paymentMethod());
    return book(buyer, order);
  }

  /** Two seats to each new guest. */
  List<CardSale> sellToGuests(List<String> seats, String... kindIds) {
    return Parallel.map(
        seats.size() / 2,
        CONCURRENT_CALLS,
        i -> checkOutAsGuest(seats.subList(2 * i, 2 * i + 2), kindIds));
  }

  private CardSale checkOutAsGuest(List<String> seats, String... kindIds) {
    var session =
        fixture
            .sale()
            .anonymous()
            .call(
                AuthServiceGrpc.getCreateGuestSessionMethod(),
                CreateGuestSessionRequest.getDefaultInstance());
    var guest =
        new Buyer("guest-" + newId() + "@example.org", withToken(fixture, session.getToken()), "");
    var hold = hold(guest, seats, kindIds);
    var contact = UpdateContactRequest.newBuilder().setName("users/me").setEmail(guest.email());
    guest.client().call(AuthServiceGrpc.getUpdateContactMethod(), contact.build());
    return pay(guest, hold);
  }

  /** Returns the hold's name. */
  String hold(Buyer buyer, List<String> seats, String... kindIds) {
    return hold(
        buyer,
        CreateHoldRequest.newBuilder()
            .setParent(eventOf(seats.getFirst()))
            .setHold(Hold.newBuilder().addAllSeats(seats))
            .addAllKindIds(List.of(kindIds)));
  }

  String hold(Buyer buyer, CreateHoldRequest.Builder request) {
    request.setRequestId(newId());
    return buyer.client().call(BookingServiceGrpc.getCreateHoldMethod(), request.build()).getName();
  }

  /** With a card that the buyer has just entered. */
  CardSale pay(Buyer buyer, String hold) {
    return book(
        buyer,
        CreateBookingRequest.newBuilder()
            .setParent(eventOf(hold))
            .setHold(hold)
            .setProviderPaymentMethod(TestCard.OK.providerId()));
  }

  private CardSale book(Buyer buyer, CreateBookingRequest.Builder order) {
    order.setRequestId(newId());
    var booking = buyer.client().call(BookingServiceGrpc.getCreateBookingMethod(), order.build());
    boolean isConfirmed = booking.getState() == Booking.State.STATE_CONFIRMED;
    return new CardSale(buyer, isConfirmed ? booking : fixture.confirmed(buyer, booking));
  }

  void joinWaitlist(Buyer buyer, String event, String category, int count) {
    var request = JoinWaitlistRequest.newBuilder().setParent(event).setRequestId(newId());
    request.getWishBuilder().setCategory(category).setCount(count);
    buyer.client().call(WaitlistServiceGrpc.getJoinWaitlistMethod(), request.build());
  }

  Wish wish(Buyer buyer, String event) {
    var request = ListWishesRequest.newBuilder().setParent(event).build();
    return buyer.client().call(WaitlistServiceGrpc.getListWishesMethod(), request).getWishes(0);
  }

  /** Waits for the offer's mail, and pays its hold. */
  CardSale takeOffer(Buyer buyer, String event) {
    var mail = fixture.mail().await(buyer.email(), "offer");
    var hold = wish(buyer, event).getHold();
    assertThat(mail.text()).contains(ShortNames.id(hold));
    return pay(buyer, hold);
  }

  void erase(CardSale sale) {
    var request =
        EraseUserRequest.newBuilder().setName(sale.booking().getUser()).setRequestId(newId());
    fixture.sale().operator().call(AuthServiceGrpc.getEraseUserMethod(), request.build());
  }
}
