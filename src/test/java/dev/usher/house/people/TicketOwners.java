package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.credited;
import static dev.usher.house.people.SimulatedHouse.hasTickets;
import static dev.usher.house.people.SimulatedHouse.idOf;
import static dev.usher.house.people.SimulatedHouse.seatNames;
import static dev.usher.house.people.SimulatedHouse.told;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.GetBookingCalendarRequest;
import dev.usher.api.booking.v1.GetBookingPdfRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.RedirectBookingRequest;
import dev.usher.api.booking.v1.ReturnTicketsRequest;
import dev.usher.api.booking.v1.TransferTicketRequest;
import dev.usher.api.ledger.v1.GetReceiptRequest;
import dev.usher.api.ledger.v1.ListReceiptsRequest;
import dev.usher.api.ledger.v1.ListReceiptsResponse;
import dev.usher.api.ledger.v1.SetReceiptBuyerRequest;
import dev.usher.api.payment.v1.GetPaymentRequest;
import dev.usher.api.payment.v1.ListPaymentsRequest;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelTicket;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What buyers, their friends and strangers do with a booking after the sale. */
final class TicketOwners {
  /** About as long as an exchange takes, so that a return meets each of its steps. */
  private static final Duration HEAD_START = Duration.ofMillis(25);

  private final SimulatedHouse house;
  private final Patrons patrons;

  TicketOwners(SimulatedHouse house, Patrons patrons) {
    this.house = house;
    this.patrons = patrons;
  }

  /**
   * An account or a site's buyer mostly uses its session, everybody else the link in their newest
   * mail.
   *
   * @param friend empty for the buyer
   */
  private Optional<ApiCaller> callerOf(ModelBooking booking, String friend) {
    var buyer =
        Optional.ofNullable(house.customers.get(booking.user()))
            .or(() -> Optional.ofNullable(house.siteBuyers.get(booking.user())))
            .filter(any -> friend.isEmpty());
    if (buyer.filter(found -> found.isErased || found.isOccupied).isPresent()) {
      return Optional.empty();
    }
    var address = friend.isEmpty() ? booking.mail().buyer() : friend;
    return buyer
        .filter(found -> !found.isGuest && house.chance(70))
        .map(found -> found.caller)
        .or(() ->
            house.mailboxes.linksTo(booking, address).reversed().stream()
                .findFirst()
                .map(link -> new ApiCaller(house, address.replaceFirst("@.*", "")).withLink(link)));
  }

  /** The buyer does not end its own link meanwhile, after which nobody would know the outcome. */
  private void change(ModelBooking booking, String friend, Consumer<ApiCaller> errand) {
    var buyer = house.customers.get(booking.user());
    callerOf(booking, friend)
        .ifPresent(caller -> {
          if (!friend.isEmpty()) {
            errand.accept(caller);
          } else if (buyer == null) {
            patrons.useLink(booking.user(), () -> errand.accept(caller));
          } else {
            patrons.occupy(buyer, same -> errand.accept(caller));
          }
        });
  }

  /** Each holder sees the codes of their own tickets, and no others. */
  void look() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) -> {
          var friend = house.loop.anyOf(booking.ticketsLeft()).friend();
          callerOf(booking, friend).ifPresent(caller -> look(caller, booking, errand, friend));
        });
  }

  private void look(
      ApiCaller caller, ModelBooking booking, ModelBooking.Errand errand, String friend) {
    Booking told = caller.call(GetBookingRequest.newBuilder().setName(booking.name()));
    var codes = new TreeMap<String, String>();
    told.getTicketsList().stream()
        .filter(ticket -> !ticket.getCode().isEmpty())
        .forEach(ticket -> codes.put(idOf(ticket.getName()), ticket.getCode()));
    var own =
        booking.ticketsLeft().stream().filter(ticket -> ticket.friend().equals(friend)).toList();
    var seats = own.stream().map(ModelTicket::seat).collect(Collectors.toCollection(TreeSet::new));
    Expect.that(
        seats.containsAll(codes.keySet()),
        "%s sees codes of %s in %s, and holds %s",
        caller.name,
        codes.keySet(),
        booking.name(),
        seats);
    if (errand.wasAlone() && booking.isUntouchedAtProvider()) {
      Expect.equal(
          codes.keySet(),
          seats,
          "the set of codes that %s sees in %s",
          caller.name,
          booking.name());
    }
    Expect.that(
        friend.isEmpty() || cents(told.getTotal()) == 0,
        "a friend sees the price of %s",
        booking.name());
    own.stream()
        .filter(ticket -> codes.containsKey(ticket.seat()))
        .forEach(ticket -> ticket.showsCode(codes.get(ticket.seat())));
    house.count(friend.isEmpty() ? Reached.BUYER_OPENS_A_BOOKING : Reached.FRIEND_OPENS_A_BOOKING);
    if (friend.isEmpty()) {
      addUpReceipts(caller, booking, errand);
    }
    if (friend.isEmpty() && house.chance(20)) {
      caller.call(GetBookingPdfRequest.newBuilder().setName(booking.name()));
      caller.call(GetBookingCalendarRequest.newBuilder().setName(booking.name()));
    }
  }

  private static void addUpReceipts(
      ApiCaller caller, ModelBooking booking, ModelBooking.Errand errand) {
    ListReceiptsResponse listed =
        caller.call(ListReceiptsRequest.newBuilder().setParent(booking.name()));
    // The credit note of an exchange may follow its answer.
    if (errand.wasAlone() && !booking.isImported() && !booking.hasExchanged()) {
      Expect.equal(
          listed.getReceiptsList().stream().mapToLong(receipt -> cents(receipt.getTotal())).sum(),
          booking.worth(),
          "the sum of the receipts of %s",
          booking.name());
    }
  }

  /**
   * An account lists its own bookings and payments, and those of guests at its confirmed address.
   */
  void list(Patron account) {
    var known =
        house.model.bookings().stream()
            .filter(booking -> booking.user().equals(account.user) && booking.isPaid())
            .map(ModelBooking::name)
            .toList();
    ListBookingsResponse listed =
        account.caller.call(
            ListBookingsRequest.newBuilder().setParent("events/-").setPageSize(100));
    var names = listed.getBookingsList().stream().map(Booking::getName).toList();
    Expect.that(names.containsAll(known), "%s lists %s, and has %s", account.user, names, known);
    for (var booking : listed.getBookingsList()) {
      if (!booking.getUser().equals(account.user)) {
        Expect.that(
            account.isConfirmed
                && house.customers.get(booking.getUser()).gaveAsGuest.contains(account.email),
            "%s lists %s of %s",
            account.user,
            booking.getName(),
            booking.getUser());
        house.count(Reached.ACCOUNT_LISTS_THE_BOOKING_OF_A_GUEST);
      }
    }
    account.caller.call(ListPaymentsRequest.newBuilder().setUser(account.user));
    for (var booking :
        listed.getBookingsList().stream()
            .filter(each -> each.getUser().equals(account.user))
            .filter(each -> !each.getPayment().isEmpty() && each.getReceiptsCount() > 0)
            .limit(1)
            .toList()) {
      account.caller.call(GetPaymentRequest.newBuilder().setName(booking.getPayment()));
      account.caller.call(
          GetReceiptRequest.newBuilder().setName("receipts/" + booking.getReceipts(0).getNumber()));
    }
  }

  /** Every document of the booking has the name from then on. */
  void nameOnReceipt() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) ->
            change(
                booking,
                "",
                caller -> {
                  var name = "School " + house.nextNumber();
                  caller.call(
                      SetReceiptBuyerRequest.newBuilder()
                          .setParent(booking.name())
                          .setBuyerDisplayName(name)
                          .setBuyerPostalAddress("York"));
                  ListReceiptsResponse listed =
                      caller.call(ListReceiptsRequest.newBuilder().setParent(booking.name()));
                  for (var receipt : listed.getReceiptsList()) {
                    Expect.equal(
                        receipt.getBuyerDisplayName(),
                        name,
                        "the buyer on a receipt of %s",
                        booking.name());
                  }
                }));
  }

  /** Now and then of a ticket that was sent on, or twice at once. */
  void giveBack(Predicate<ModelBooking> fits) {
    house.withBooking(
        fits.and(SimulatedHouse::hasTickets),
        (booking, errand) ->
            change(
                booking,
                "",
                caller -> {
                  var tickets = house.someOf(booking.ticketsLeft());
                  if (house.chance(30)) {
                    cancel(caller, booking, errand);
                  } else {
                    house.together(
                        Collections.nCopies(
                            house.chance(20) ? 2 : 1,
                            () -> giveBack(caller, booking, errand, tickets)));
                  }
                }));
  }

  /** The buyer returns tickets while a clerk returns or exchanges some, often the same. */
  void raceAClerk(Clerks clerks) {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) ->
            change(
                booking,
                "",
                caller -> {
                  var own = house.someOf(booking.ticketsLeft());
                  var theirs = house.someOf(booking.ticketsLeft());
                  Runnable buyer =
                      () -> {
                        house.sleep(house.loop.between(Duration.ZERO, HEAD_START));
                        giveBack(caller, booking, errand, own);
                        house.count(Reached.BUYER_RETURNS_TICKETS_BESIDE_A_CLERK);
                      };
                  Runnable clerk =
                      house.chance(60)
                          ? () -> clerks.exchange(booking, theirs)
                          : () -> {
                            house.sleep(house.loop.between(Duration.ZERO, HEAD_START));
                            clerks.takeBack(booking, theirs);
                          };
                  house.together(List.of(buyer, clerk));
                }));
  }

  private void giveBack(
      ApiCaller caller,
      ModelBooking booking,
      ModelBooking.Errand errand,
      List<ModelTicket> tickets) {
    boolean asCredit = house.chance(25);
    if (asCredit) {
      booking.askForCredit();
    }
    var request =
        ReturnTicketsRequest.newBuilder()
            .setAsCredit(asCredit)
            .setName(booking.name())
            .addAllSeats(seatNames(booking, tickets));
    booking.returnedByBuyer(errand, tickets, Preview.credit(caller, request, booking));
    house.count(Reached.BUYER_RETURNS_TICKETS);
  }

  private void cancel(ApiCaller caller, ModelBooking booking, ModelBooking.Errand errand) {
    Booking before = caller.call(GetBookingRequest.newBuilder().setName(booking.name()));
    Booking after = caller.call(CancelBookingRequest.newBuilder().setName(booking.name()));
    booking.returnedByBuyer(errand, booking.ticketsLeft(), credited(after) - credited(before));
    house.count(Reached.BUYER_CANCELS);
  }

  void sendOn() {
    house.withBooking(
        SimulatedHouse::hasTickets,
        (booking, errand) -> {
          var holder = house.loop.anyOf(booking.ticketsLeft()).friend();
          var tickets =
              house.someOf(
                  booking.ticketsLeft().stream()
                      .filter(ticket -> ticket.friend().equals(holder))
                      .toList());
          var friend = patrons.newAddress();
          change(
              booking,
              holder,
              caller -> {
                look(caller, booking, errand, holder);
                var request =
                    TransferTicketRequest.newBuilder()
                        .setName(booking.name())
                        .addAllSeats(seatNames(booking, tickets))
                        .setEmail(friend);
                booking.mail().mayGoTo(friend);
                caller.call(request);
                booking.sent(tickets, friend);
                house.count(
                    holder.isEmpty()
                        ? Reached.BUYER_SENDS_A_TICKET
                        : Reached.FRIEND_SENDS_A_TICKET_ON);
                caller.expectRefusal(
                    request.clearRequestId().setEmail(patrons.newAddress()), "TICKET_TRANSFERRED");
              });
        });
  }

  /** "Wrong address?", by the guest who has bought or by the box office. */
  void correctAddress(ApiCaller boxOffice, CustomerClerks customers) {
    house.withBooking(
        booking -> hasTickets(booking) && isOfAGuest(booking),
        (booking, errand) ->
            house.reportTheft(
                booking,
                List.of(booking),
                () -> correctAddress(booking, errand, boxOffice, customers)));
  }

  private void correctAddress(
      ModelBooking booking,
      ModelBooking.Errand errand,
      ApiCaller boxOffice,
      CustomerClerks customers) {
    var guest = house.customers.get(booking.user());
    var address = patrons.newAddress();
    var request = RedirectBookingRequest.newBuilder().setName(booking.name()).setEmail(address);
    callerOf(booking, "").ifPresent(byLink -> byLink.expectRefusal(request.clone()));
    Consumer<ApiCaller> redirect =
        caller -> {
          var check = house.linksToEnd(booking, booking.mail().buyer());
          booking.mail().mayGoTo(address);
          caller.call(request);
          booking.redirected(errand, address);
          check.run();
        };
    // The report of theft has taken these.
    var own = Stream.concat(Stream.of(booking), house.model.withLinksOf(booking).stream()).toList();
    var saved = house.model.customer(booking.owner());
    if (saved.isPresent()) {
      customers.correct(
          saved.get(), address, own, Optional.of(booking), () -> redirect.accept(boxOffice));
    } else if (house.model.isRenewing && !booking.series().isEmpty()) {
      return;
    } else if (guest == null) {
      correctGuest(booking, address, own, () -> redirect.accept(boxOffice));
    } else if (guest.isOccupied && guest.mayBeAt(booking.mail().buyer())) {
      return; // Another errand relies on the guest's address.
    } else if (!guest.email.equals(booking.mail().buyer())) {
      var caller = guest.isOccupied || house.chance(50) ? guest.caller : boxOffice;
      boolean takesOrder = caller.equals(boxOffice) || !guest.hasSessionByLink;
      Runnable call =
          () -> correctPurchase(booking, address, own, takesOrder, () -> redirect.accept(caller));
      if (guest.isOccupied) {
        call.run();
      } else {
        patrons.occupy(guest, any -> call.run());
      }
    } else if (guest.hasSessionByLink && house.chance(50)) {
      correctPurchase(booking, address, own, false, () -> redirect.accept(guest.caller));
    } else {
      var caller = guest.hasSessionByLink || house.chance(50) ? boxOffice : guest.caller;
      Runnable call =
          () -> {
            redirect.accept(caller);
            guest.email = address;
          };
      patrons.occupy(guest, any -> correctGuest(booking, address, own, call));
    }
  }

  /** The corrected address is the guest's own, so all its purchases there follow. */
  private void correctGuest(
      ModelBooking booking, String address, List<ModelBooking> own, Runnable call) {
    house.correctGuest(
        booking.user(), booking.mail().buyer(), address, List.of(booking), own, call);
  }

  /** The guest has another address by now, so only the booking's night and its order follow. */
  private void correctPurchase(
      ModelBooking booking,
      String address,
      List<ModelBooking> own,
      boolean takesOrder,
      Runnable call) {
    var wrong = booking.mail().buyer();
    var order = booking.order().filter(found -> takesOrder && found.isMailedTo(wrong));
    var night =
        house.model.bookingsOf(booking.show()).stream()
            .filter(each -> house.model.chainOf(booking).anyMatch(each::equals))
            .filter(each -> hasTickets(each) && each.mail().buyer().equals(wrong));
    var others =
        Stream.concat(night, order.stream().flatMap(found -> found.partsAtItsAddress().stream()))
            .distinct()
            .filter(each -> !each.equals(booking))
            .toList();
    house.moveWith(
        others,
        wrong,
        address,
        own,
        () -> {
          call.run();
          order.ifPresent(found -> found.redirected(address));
          others.forEach(each -> each.followed(address));
        });
  }

  /** The buyers of a site get their addresses from there. */
  private boolean isOfAGuest(ModelBooking booking) {
    if (house.siteBuyers.containsKey(booking.user())) {
      return false;
    }
    var buyer = house.customers.get(booking.user());
    return buyer == null ? !booking.mail().buyer().isEmpty() : buyer.isGuest;
  }

  /** With their own session, or the link of another booking, or that of a friend. */
  void trespass(Patron account) {
    house.withBooking(
        booking ->
            hasTickets(booking)
                && !booking.user().equals(account.user)
                && !(account.isConfirmed && booking.mail().hasReader(account.email)),
        (booking, errand) -> {
          var seats = seatNames(booking, booking.ticketsLeft());
          var otherLink =
              house.any(
                  house.model.bookings().stream()
                      .filter(other -> !other.equals(booking))
                      .flatMap(other ->
                          house.mailboxes.linksTo(other, booking.mail().buyer()).stream()));
          var stranger =
              otherLink
                  .map(link -> new ApiCaller(house, "stranger").withLink(link))
                  .orElse(account.caller);
          stranger.expectRefusal(GetBookingRequest.newBuilder().setName(booking.name()));
          stranger.expectRefusal(GetBookingPdfRequest.newBuilder().setName(booking.name()));
          stranger.expectRefusal(ListReceiptsRequest.newBuilder().setParent(booking.name()));
          stranger.expectRefusal(
              TransferTicketRequest.newBuilder()
                  .setName(booking.name())
                  .addAllSeats(seats)
                  .setEmail(patrons.newAddress()));
          var friend =
              booking.ticketsLeft().stream()
                  .map(ModelTicket::friend)
                  .filter(address -> !address.isEmpty())
                  .findFirst();
          for (var caller :
              List.of(
                  stranger,
                  friend.flatMap(address -> callerOf(booking, address)).orElse(account.caller))) {
            caller.expectRefusal(
                ReturnTicketsRequest.newBuilder()
                    .setName(booking.name())
                    .addSeats(house.loop.anyOf(seats)));
            caller.expectRefusal(SetReceiptBuyerRequest.newBuilder().setParent(booking.name()));
            caller.expectRefusal(CancelBookingRequest.newBuilder().setName(booking.name()));
          }
          house.count(Reached.STRANGER_IS_REFUSED);
        });
  }
}
