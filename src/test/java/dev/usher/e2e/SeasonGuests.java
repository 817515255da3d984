package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateGuestSessionRequest;
import dev.usher.api.auth.v1.EraseUserRequest;
import dev.usher.api.auth.v1.UpdateContactRequest;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.RedeemTicketRequest;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.api.ledger.v1.LedgerServiceGrpc;
import dev.usher.api.ledger.v1.ListEventBookingsRequest;
import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.GroupMailStatus;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.document.TestPdfs;
import dev.usher.mail.transport.Mail;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.Parallel;
import dev.usher.tools.scenario.Poll;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The guests and the mail of {@link SeasonIT}.
 *
 * @param staff has the roles finance and gate
 */
record SeasonGuests(EndToEndFixture fixture, UsherClient staff) {
  private static final String FRIEND = "season-friend@example.org";

  /** A confirmed booking, and the guest with its session. */
  record GuestSale(Buyer guest, Booking booking) {}

  /** Unlike those of the fixture, these get mail. */
  List<Buyer> accounts(int count) {
    return Parallel.map(
        count,
        2,
        i ->
            Buyer.create(
                fixture.sale().anonymous().startingAt(i),
                "season-" + i + "@example.org",
                "Buyer " + i,
                TestCard.OK.card()));
  }

  /** The whole checkout of a new guest. */
  GuestSale buy(List<String> seats, String... kindIds) {
    var event = seats.getFirst().substring(0, seats.getFirst().indexOf("/seats/"));
    var anonymous = fixture.sale().anonymous();
    var session =
        anonymous.call(
            AuthServiceGrpc.getCreateGuestSessionMethod(),
            CreateGuestSessionRequest.getDefaultInstance());
    var client = anonymous.withToken(session.getToken());
    var hold =
        CreateHoldRequest.newBuilder()
            .setParent(event)
            .setHold(Hold.newBuilder().addAllSeats(seats))
            .addAllKindIds(List.of(kindIds))
            .setRequestId(newId());
    var held = client.call(BookingServiceGrpc.getCreateHoldMethod(), hold.build());
    var guest = new Buyer("guest-" + newId() + "@example.org", client, "");
    var contact = UpdateContactRequest.newBuilder().setName("users/me").setEmail(guest.email());
    client.call(AuthServiceGrpc.getUpdateContactMethod(), contact.build());
    var order =
        CreateBookingRequest.newBuilder()
            .setParent(event)
            .setHold(held.getName())
            .setProviderPaymentMethod(TestCard.OK.providerId())
            .setRequestId(newId());
    var booking = client.call(BookingServiceGrpc.getCreateBookingMethod(), order.build());
    return new GuestSale(guest, fixture.confirmed(guest, booking));
  }

  /** Waits until the relay has all mail that is due. */
  void awaitMail() {
    assertThat(Poll.untilTrue(EndToEndFixture.LONG_TIMEOUT, () -> unsent() == 0))
        .as("all mail is sent")
        .isTrue();
  }

  private long unsent() {
    List<GroupMailStatus> groups =
        fixture
            .sale()
            .operator()
            .call(
                MailServiceGrpc.getGetMailStatusMethod(), GetMailStatusRequest.getDefaultInstance())
            .getGroupsList();
    return groups.stream()
        .mapToLong(each -> each.getBacklogCount() + each.getNoticeCount() + each.getWaitingCount())
        .sum();
  }

  /** Stops the mail server while something happens that calls for mail. */
  void withoutMailServer(Runnable meanwhile) {
    awaitMail();
    fixture.mail().stop();
    try {
      meanwhile.run();
      assertThat(unsent()).as("the mail waits").isPositive();
    } finally {
      fixture.mail().start();
    }
  }

  /** The guest sends the first ticket to a friend, whose code alone admits. */
  void transfer(Buyer guest, String name) {
    var before = read(guest.client(), name).getTickets(0);
    var seat = name.replaceFirst("/bookings/.*", "/seats/") + ShortNames.id(before.getName());
    var request =
        TransferTicketRequest.newBuilder()
            .setName(name)
            .addSeats(seat)
            .setEmail(FRIEND)
            .setRequestId(newId())
            .build();
    for (int node = 0; node < 2; node++) {
      guest.client().startingAt(node).call(BookingServiceGrpc.getTransferTicketMethod(), request);
    }

    assertThat(read(guest.client(), name).getTickets(0).getCode()).isEmpty();
    assertThat(catchThrowableOfType(CallFailedException.class, () -> scan(before.getCode())))
        .extracting(CallFailedException::reason)
        .isEqualTo("TICKET_REPLACED");
    awaitMail();
    var pdf = TestPdfs.attachment(fixture.mail().await(FRIEND, "transfer"), ".pdf");
    assertThat(TestPdfs.qrCodes(pdf)).map(this::scan).containsExactly(before.getName());
  }

  private String scan(String code) {
    var request = RedeemTicketRequest.newBuilder().setCode(code).setRequestId(newId());
    return staff.call(BookingServiceGrpc.getRedeemTicketMethod(), request.build()).getName();
  }

  /** The guest's booking stays as it is, without an address. */
  void erase(Buyer guest, String name) {
    awaitMail();
    var before = read(staff, name);
    assertThat(addresses(name)).contains(guest.email());

    var request = EraseUserRequest.newBuilder().setName(before.getUser()).setRequestId(newId());
    fixture.sale().operator().call(AuthServiceGrpc.getEraseUserMethod(), request.build());

    assertThat(read(staff, name)).isEqualTo(before);
    assertThat(
            Poll.untilTrue(EndToEndFixture.TIMEOUT, () -> !addresses(name).contains(guest.email())))
        .as("the address is gone")
        .isTrue();
  }

  private List<String> addresses(String booking) {
    var request =
        ListEventBookingsRequest.newBuilder()
            .setParent(booking.substring(0, booking.indexOf("/bookings/")))
            .setPageSize(100);
    return staff
        .call(LedgerServiceGrpc.getListEventBookingsMethod(), request.build())
        .getBookingsList()
        .stream()
        .map(each -> each.getBuyerEmail())
        .toList();
  }

  /** The number of different Message-IDs by kind, so that a repeated mail counts once. */
  Map<String, Long> mailCounts() {
    awaitMail();
    return fixture.mail().mails().stream()
        .map(Mail::id)
        .distinct()
        .collect(
            Collectors.groupingBy(id -> id.substring(0, id.indexOf('.')), Collectors.counting()));
  }

  private static Booking read(UsherClient client, String name) {
    var request = GetBookingRequest.newBuilder().setName(name).build();
    return client.call(BookingServiceGrpc.getGetBookingMethod(), request);
  }

  private static String newId() {
    return UUID.randomUUID().toString();
  }
}
