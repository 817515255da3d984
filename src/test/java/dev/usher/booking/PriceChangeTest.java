package dev.usher.booking;

import static dev.usher.booking.BookingFixture.EVENT;
import static dev.usher.booking.BookingFixture.await;
import static dev.usher.booking.BookingFixture.order;
import static dev.usher.booking.BookingFixture.paying;
import static dev.usher.booking.BookingFixture.reasonOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.BookingCoordinator.Booked;
import dev.usher.booking.BookingCoordinator.BookingRequest;
import dev.usher.booking.BookingCoordinator.Result;
import dev.usher.booking.FakePaymentProvider.ProviderOperation;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.KindRecord;
import dev.usher.seats.proto.PlanSeat;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PublishEvent;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketLine;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What sagas charge for kinds of ticket, and while prices change. */
class PriceChangeTest {
  @RegisterExtension static final BookingFixtureExtension fixtures = new BookingFixtureExtension();

  private final BookingFixture fixture = fixtures.open().buyer("ann").buyer("bob");
  private final FakePaymentProvider provider = fixture.fakeProvider;
  private final BookingTestNode node = fixture.node();

  private void propose(SeatCommand.Builder command) {
    BookingTestData.propose(fixture.seats, "", command.build());
  }

  private static PriceRecord price(String category, long minor) {
    return PriceRecord.newBuilder().setCategory(category).setPriceMinor(minor).build();
  }

  private void addReducedKind() {
    var command = SeatCommand.newBuilder();
    var update = command.getUpdateEventBuilder().setEventId(EVENT).getPricesBuilder();
    update
        .addFields("ticket_kinds")
        .getValuesBuilder()
        .addKinds(KindRecord.newBuilder().setKindId("reduced").addPrices(price("A", 1500)));
    propose(command);
  }

  private static BookingRequest ofKinds(List<String> seatIds, String... kindIds) {
    var request = order("ann", "r1");
    return new BookingRequest(
        new BookingTerms(
            request.order().userId(),
            request.order().bookingId(),
            request.order().eventId(),
            seatIds,
            request.order().holdId(),
            request.order().paymentMethodId(),
            request.order().expectedTotalMinor(),
            request.order().expectedCurrency(),
            List.of(kindIds),
            false,
            List.of(),
            "",
            "",
            0,
            BookingTerms.SiteTerms.NONE),
        request.interactive(),
        request.waitFor(),
        request.cardUse());
  }

  /** The provider answers when it gets another authorization. */
  private CompletionStage<Result> bookUpToTheProvider(BookingRequest request) {
    int before = provider.count(ProviderOperation.AUTHORIZE);
    provider.answerAuthorizationsTogether(2);
    var result = node.book(request, BookingFixture.TIMEOUT);
    fixtures
        .kit
        .createTestProbe()
        .awaitAssert(
            BookingFixture.TIMEOUT,
            () -> assertThat(provider.count(ProviderOperation.AUTHORIZE)).isGreaterThan(before));
    return result;
  }

  private long captured() {
    return provider.payments().stream()
        .filter(payment -> payment.state() == PaymentState.CAPTURED)
        .mapToLong(Payment::amountMinor)
        .sum();
  }

  @Test
  void eachSeatKeepsItsKindAndOtherKindsAreAnotherOrder() {
    addReducedKind();

    var booked = (Booked) node.book(ofKinds(List.of("a-2", "a-1"), "reduced", ""));

    assertThat(booked.booking().getLinesList())
        .extracting(line -> line.getSeatId() + " " + line.getPriceMinor())
        .containsExactly("a-1 2500", "a-2 1500");
    assertThat(node.book(ofKinds(List.of("a-1", "a-2"), "", "reduced"))).isEqualTo(booked);
    assertThat(reasonOf(node.book(ofKinds(List.of("a-1", "a-2"), "reduced", ""))))
        .isEqualTo("REQUEST_ID_REUSED");
    assertThat(captured()).isEqualTo(4000);
  }

  @Test
  void aHoldWhoseKindsChangeDuringItsPaymentIsNotCharged() {
    addReducedKind();
    fixture.hold("ann", "h1", "a-1");
    var result = bookUpToTheProvider(paying("ann", "r1", "pm-ann", "h1"));
    var update = SeatCommand.newBuilder();
    update
        .getUpdateHoldBuilder()
        .setEventId(EVENT)
        .setHoldId("h1")
        .setUserId("ann")
        .addKindIds("reduced");
    propose(update);

    node.book(order("bob", "r1", "a-2"));

    assertThat(reasonOf(await(result))).isEqualTo("PRICE_CHANGED");
    assertThat(provider.count(PaymentState.VOIDED)).isOne();
    node.book(paying("ann", "r2", "pm-ann", "h1"));
    assertThat(captured()).isEqualTo(BookingFixture.PRICE + 1500);
  }

  @Test
  void theLastHoldBeforeARiseIsPaidAtItsOwnPrice() {
    var create = CreateEvent.newBuilder().setEventId("hamlet-2").setVenueId("playhouse");
    create.setStartTimeMillis(Long.MAX_VALUE / 2).setCurrency("EUR");
    create.addPrices(price("Standard", 3350)).getPriceTermsBuilder().setFeeMinor(150);
    var plan = create.getPlanBuilder().addCategories("Standard");
    for (int i = 0; i < 80; i++) {
      plan.addSeats(PlanSeat.newBuilder().setSeatId("s-" + i).setCategory("Standard").setX(i));
    }
    propose(SeatCommand.newBuilder().setCreateEvent(create));
    propose(
        SeatCommand.newBuilder().setPublishEvent(PublishEvent.newBuilder().setEventId("hamlet-2")));
    for (int pair = 0; pair < 29; pair++) {
      bookPair(pair);
    }
    var hold = BookingFixture.holdCommand("bob", "h1", "s-58", "s-59").toBuilder();
    hold.getCreateHoldBuilder().setEventId("hamlet-2");
    propose(hold);
    var rise = SeatCommand.newBuilder();
    var update = rise.getUpdateEventBuilder().setEventId("hamlet-2").getPricesBuilder();
    update.addFields("prices").getValuesBuilder().addPrices(price("Standard", 3650));
    propose(rise);

    var last = node.book(BookingFixture.at("hamlet-2", paying("bob", "r1", "pm-bob", "h1")));
    for (int pair = 30; pair < 40; pair++) {
      bookPair(pair);
    }

    assertThat(((Booked) last).booking().getLinesList())
        .extracting(TicketLine::getPriceMinor)
        .containsExactly(3350L, 3350L);
    assertThat(captured()).isEqualTo(274_000);
  }

  private void bookPair(int pair) {
    var order = order("ann", "r" + pair, "s-" + 2 * pair, "s-" + (2 * pair + 1));
    assertThat(node.book(BookingFixture.at("hamlet-2", order))).isInstanceOf(Booked.class);
  }
}
