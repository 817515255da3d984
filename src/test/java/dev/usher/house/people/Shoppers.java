package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.credited;
import static dev.usher.house.people.SimulatedHouse.idOf;
import static dev.usher.house.people.SimulatedHouse.told;
import static dev.usher.house.people.SimulatedHouse.untilRefused;

import com.google.protobuf.util.Durations;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.CheckPromoCodeRequest;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.api.booking.v1.ExtendHoldRequest;
import dev.usher.api.booking.v1.FindPromoCodeRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.GetHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListHoldsRequest;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.booking.v1.PromoCodeOffer;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.booking.v1.StandingPlaces;
import dev.usher.api.booking.v1.SuggestSeatsRequest;
import dev.usher.api.booking.v1.UpdateHoldRequest;
import dev.usher.api.booking.v1.WatchSeatsRequest;
import dev.usher.api.booking.v1.WatchSeatsResponse;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.catalog.v1.GetSeatingPlanRequest;
import dev.usher.api.catalog.v1.GetVenueRequest;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.chatbot.v1.ListIntentsRequest;
import dev.usher.api.chatbot.v1.ResetConversationRequest;
import dev.usher.api.chatbot.v1.SendMessageRequest;
import dev.usher.api.chatbot.v1.SendMessageResponse;
import dev.usher.api.house.v1.GetHouseRequest;
import dev.usher.api.room.v1.EnterRoomRequest;
import dev.usher.api.room.v1.GetRoomEntryRequest;
import dev.usher.api.room.v1.RoomEntry;
import dev.usher.api.waitlist.v1.CreateOfferSessionRequest;
import dev.usher.api.waitlist.v1.JoinWaitlistRequest;
import dev.usher.api.waitlist.v1.LeaveWaitlistByLinkRequest;
import dev.usher.api.waitlist.v1.LeaveWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWishesRequest;
import dev.usher.api.waitlist.v1.ListWishesResponse;
import dev.usher.api.waitlist.v1.OpenWaitlistLinkRequest;
import dev.usher.api.waitlist.v1.OpenWaitlistLinkResponse;
import dev.usher.api.waitlist.v1.SendWaitlistLinkRequest;
import dev.usher.api.waitlist.v1.TakeOfferRequest;
import dev.usher.api.waitlist.v1.Wish;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Kind;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * People who buy online: in the shop, by the API, through the assistant, or from the waiting list.
 */
final class Shoppers {
  static final List<String> CARDS =
      List.of(
          "visa",
          "visa",
          "visa",
          "visa",
          "visa",
          "mastercard",
          "mastercard",
          "threeDSecure2Required",
          "threeDSecure2Required",
          "threeDSecureRequiredChargeDeclined",
          "chargeCustomerFail",
          "pendingRefund",
          "refundFail");

  private final SimulatedHouse house;
  private final Patrons patrons;

  Shoppers(SimulatedHouse house, Patrons patrons) {
    this.house = house;
    this.patrons = patrons;
  }

  void browse() {
    var visitor = new ApiCaller(house, "visitor");
    var show = house.anyShow().name();
    visitor.call(GetHouseRequest.newBuilder());
    visitor.call(ListEventsRequest.newBuilder());
    Event event = visitor.call(GetEventRequest.newBuilder().setName(show));
    visitor.call(GetVenueRequest.newBuilder().setName(event.getVenue()));
    ListSeatsResponse seats =
        visitor.call(ListSeatsRequest.newBuilder().setParent(show).setMapOnly(true));
    visitor.attempt(SuggestSeatsRequest.newBuilder().setParent(show).setCount(2));
    var plan = seats.getMap().getSeatingPlan();
    List<WatchSeatsResponse> changes;
    try {
      visitor.call(GetSeatingPlanRequest.newBuilder().setName(plan), "RESOURCE_NOT_FOUND");
      changes =
          visitor.call(
              WatchSeatsRequest.newBuilder().setParent(show).setMapOnly(true),
              "REVISION_COMPACTED");
    } catch (CallRefused refused) {
      seats = visitor.call(ListSeatsRequest.newBuilder().setParent(show).setMapOnly(true));
      Expect.that(
          !seats.getMap().getSeatingPlan().equals(plan),
          "the map of %s fails, though its plan is the same: %s",
          show,
          refused.getMessage());
      return;
    }
    var revisions = changes.stream().map(WatchSeatsResponse::getRevision).toList();
    Expect.equal(
        revisions, revisions.stream().sorted().toList(), "the order of the changes of %s", show);
  }

  void shopAsGuest() {
    patrons.occupy(
        patrons.newGuest(),
        guest -> {
          shop(guest, showForGuests());
          if (house.chance(20) && !house.model.hasOpenPurchase(guest.user)) {
            patrons.giveAnotherAddress(guest);
            shop(guest, showForGuests());
          }
        });
  }

  ModelShow showForGuests() {
    var show = house.anyShow();
    return ModelShow.limitsBuyers(show.name()) && house.chance(80) ? showForGuests() : show;
  }

  void shop(Patron buyer, ModelShow show) {
    if (house.model.hasOpenPurchase(buyer.user)) {
      return;
    }
    var code = house.chance(30) ? house.loop.anyOf(List.copyOf(show.promos().keySet())) : "";
    if (!code.isEmpty()) {
      buyer.caller.attempt(FindPromoCodeRequest.newBuilder().setPromoCode(code));
      buyer
          .caller
          .<PromoCodeOffer>attempt(
              CheckPromoCodeRequest.newBuilder().setParent(show.name()).setPromoCode(code))
          .ifPresent(offer ->
              show.checkOffer(
                  code,
                  offer.getPricesList().stream()
                      .collect(
                          Collectors.toMap(
                              price -> price.getKindId() + "/" + price.getCategory(),
                              price -> cents(price.getPrice())))));
    }
    // One in ten tries what the rules forbid.
    boolean cheats = house.chance(10);
    int count = house.upTo(cheats ? ModelShow.SEATS_PER_BOOKING + 1 : 3);
    var seats =
        house.freeSeats(buyer.caller, show, count, cheats || code.equals(Organizers.BLOCK_CODE));
    var kinds =
        seats.stream()
            .map(
                seat -> cheats && house.chance(30) ? ModelShow.STAFF_KIND : kindFor(seat.getName()))
            .toList();
    var names = seats.stream().map(Seat::getName).toList();
    house.hesitate();
    var purchase = house.model.begin(show, Channel.ONLINE, buyer.user, buyer.email);
    if (!buyer.isGuest && house.chance(35)) {
      var order =
          CreateBookingRequest.newBuilder()
              .setBooking(Booking.newBuilder().addAllSeats(names))
              .addAllKindIds(kinds)
              .setPromoCode(code);
      pay(buyer, purchase, order).ifPresent(booking -> requireTurn(buyer, purchase));
      return;
    }
    var request =
        CreateHoldRequest.newBuilder()
            .setParent(show.name())
            .setPromoCode(house.chance(70) ? code : "");
    switch (house.upTo(5)) {
      case 1 ->
          request.setBestAvailable(
              BestAvailable.newBuilder().setCount(count).setAllowSplit(house.chance(50)));
      case 2 -> request.addStanding(StandingPlaces.newBuilder().setAreaId("yard").setCount(count));
      default -> request.setHold(Hold.newBuilder().addAllSeats(names)).addAllKindIds(kinds);
    }
    if (house.chance(15)) {
      request.setTtl(Durations.fromSeconds(house.upTo(20)));
    }
    Hold hold = buyer.caller.call(request);
    purchase.gotSeats();
    requireTurn(buyer, purchase);
    checkOut(buyer, purchase, hold, code);
  }

  private String kindFor(String seat) {
    return ModelShow.categoryOf(idOf(seat)).equals("Standard") && house.chance(30)
        ? "reduced"
        : "full";
  }

  /** Nobody gets seats of a show with a waiting room before their turn. */
  void requireTurn(Patron buyer, ModelPurchase purchase) {
    if (purchase.show().hasLastedSince(Kind.OPEN_ROOM, Kind.END_ROOM, purchase.begunAt())) {
      var entry =
          buyer.caller.<RoomEntry>attempt(
              GetRoomEntryRequest.newBuilder().setName(Organizers.ROOM));
      Expect.that(
          entry.filter(found -> found.getState() != RoomEntry.State.STATE_WAITING).isPresent(),
          "%s got seats of %s without a turn",
          buyer.user,
          purchase.show().name());
      house.count(Reached.SEATS_ARE_HELD_IN_A_TURN);
    }
  }

  void checkOut(Patron buyer, ModelPurchase purchase, Hold first, String code) {
    var hold = first;
    house.hesitate();
    if (house.chance(30) || !hold.getPromoCode().equals(code)) {
      var change = UpdateHoldRequest.newBuilder().setName(hold.getName()).setPromoCode(code);
      hold.getSeatsList().forEach(seat -> change.addKindIds(kindFor(seat)));
      hold = buyer.caller.<Hold>attempt(change).orElse(hold);
    }
    if (house.chance(10)) {
      buyer.caller.attempt(
          ExtendHoldRequest.newBuilder().setName(hold.getName()).setTtl(Durations.fromMinutes(20)));
      buyer.caller.call(ListHoldsRequest.newBuilder().setParent(purchase.show().name()));
    }
    if (house.chance(8)) {
      if (house.chance(70)) {
        buyer.caller.call(DeleteHoldRequest.newBuilder().setName(hold.getName()));
      }
      return;
    }
    purchase.useCode(hold.getPromoCode());
    purchase.checkQuote(told(hold.getTicketPricesList()));
    var order =
        CreateBookingRequest.newBuilder().setHold(hold.getName()).setExpectedTotal(hold.getTotal());
    for (int cards = 0; cards < 2 && !house.model.hasOpenPurchase(buyer.user); cards++) {
      var booking = pay(buyer, purchase, order.clone());
      if (booking.isPresent()) {
        Expect.equal(
            booking.get().total(), cents(hold.getTotal()), "the total of %s", booking.get().name());
        return;
      }
      buyer.caller.call(GetHoldRequest.newBuilder().setName(hold.getName()).setShowEnded(true));
    }
  }

  /** Empty if it is refused, or if the buyer leaves without knowing. */
  private Optional<ModelBooking> pay(
      Patron buyer, ModelPurchase purchase, CreateBookingRequest.Builder order) {
    order.setParent(purchase.show().name()).setInteractive(house.chance(90));
    if (!buyer.savedCard.isEmpty() && house.chance(50)) {
      order.setPaymentMethod(buyer.savedCard);
    } else if (order.getInteractive() && house.chance(15)) {
      order.setWayToPay(house.chance(50) ? "paypal" : "klarna");
    } else {
      order.setProviderPaymentMethod(house.enterCard(house.loop.anyOf(CARDS)));
    }
    if (house.chance(15)) {
      order.setWaitFor(Booking.State.STATE_COMMITTED);
    }
    if (house.chance(7)) {
      house.model.leaveOpen(purchase);
      buyer.caller.sendAndLeave(order);
      return Optional.empty();
    }
    var answer = buyer.caller.<Booking>attempt(order);
    for (int tries = 0; answer.filter(Shoppers::isUnfinished).isPresent(); tries++) {
      if (tries > 5 || house.chance(10)) {
        house.model.leaveOpen(purchase);
        return Optional.empty();
      }
      house.hesitate();
      if (house.chance(15)) {
        buyer
            .caller
            .attempt(
                CancelBookingRequest.newBuilder()
                    .setName(answer.get().getName())
                    .setUnfinishedOnly(true),
                "RESOURCE_NOT_FOUND")
            .ifPresent(any -> house.count(Reached.UNFINISHED_PAYMENT_IS_CANCELLED));
      } else if (!answer.get().getNextActionUri().isEmpty()) {
        house.answerAtTheBank(buyer.caller, answer.get().getNextActionUri(), 85);
        house.count(Reached.BUYER_AUTHENTICATES);
        house.hesitate();
      }
      answer = buyer.caller.attempt(order);
    }
    return answer
        .filter(booking -> booking.getLinesCount() > 0)
        .map(booking -> receive(buyer, purchase, booking));
  }

  static boolean isUnfinished(Booking booking) {
    return booking.getState() == Booking.State.STATE_AUTHORIZING
        || booking.getState() == Booking.State.STATE_PAYMENT_UNKNOWN;
  }

  /**
   * Whether the booking was paid, even if it is cancelled by now. A free booking is confirmed at
   * once, and has no receipt.
   */
  static boolean wasPaid(Booking booking) {
    boolean isFree = booking.getTotal().getUnits() == 0 && booking.getTotal().getNanos() == 0;
    return booking.getState() == Booking.State.STATE_CONFIRMED
        || booking.getReceiptsCount() > 0
        || (isFree && booking.getState() == Booking.State.STATE_CANCELLED);
  }

  /** Waits for the capture, or cancels in the middle of it. */
  private ModelBooking receive(Patron buyer, ModelPurchase purchase, Booking first) {
    purchase.useCode(first.getPromoCode());
    var booking = house.sold(purchase, first);
    try (var errand = booking.take()) {
      var told = first;
      boolean cancels =
          told.getState() == Booking.State.STATE_COMMITTED
              && house.chance(40)
              && buyer
                  .caller
                  .attempt(CancelBookingRequest.newBuilder().setName(booking.name()))
                  .isPresent();
      while (told.getState() == Booking.State.STATE_COMMITTED) {
        house.sleep(Duration.ofSeconds(1));
        told = buyer.caller.call(GetBookingRequest.newBuilder().setName(booking.name()));
      }
      if (wasPaid(told)) {
        booking.paid();
        house.count(buyer.isGuest ? Reached.GUEST_PAYS : Reached.ACCOUNT_PAYS);
        house.count(
            purchase.promoCode().isEmpty()
                ? Reached.BOOKING_IS_PAID
                : Reached.BOOKING_IS_PAID_WITH_A_CODE);
        if (cancels) {
          booking.returnedByBuyer(errand, booking.tickets(), credited(told));
        }
      } else {
        booking.endedUnpaid();
        house.count(Reached.BOOKING_ENDS_BEFORE_ITS_CAPTURE);
      }
    }
    return booking;
  }

  /** Several accounts order the same seat at the same moment, so all but one have to be voided. */
  void raceForASeat() {
    var show = house.anyShow();
    var seat =
        house.freeSeats(new ApiCaller(house, "visitor"), show, 1, false).getFirst().getName();
    Consumer<Patron> order =
        buyer ->
            pay(
                    buyer,
                    house.model.begin(show, Channel.ONLINE, buyer.user, buyer.email),
                    CreateBookingRequest.newBuilder()
                        .setBooking(Booking.newBuilder().addSeats(seat)))
                .ifPresent(won -> house.count(Reached.RACE_FOR_A_SEAT_IS_WON));
    house.together(
        Collections.nCopies(
            3,
            () ->
                patrons.with(
                    buyer -> !buyer.isGuest && !house.model.hasOpenPurchase(buyer.user), order)));
  }

  void enterRoom(Patron buyer, ModelShow show) {
    RoomEntry entry = buyer.caller.call(EnterRoomRequest.newBuilder().setName(Organizers.ROOM));
    for (int polls = 0; polls < 30 && entry.getState() == RoomEntry.State.STATE_WAITING; polls++) {
      if (house.chance(10)) {
        untilRefused(() -> shop(buyer, show));
      }
      house.sleep(Duration.ofSeconds(3));
      entry = buyer.caller.call(GetRoomEntryRequest.newBuilder().setName(Organizers.ROOM));
    }
    shop(buyer, show);
  }

  void joinWaitlist(Patron buyer) {
    var show = house.anyShow();
    var wish =
        Wish.newBuilder()
            .setCount(house.upTo(2))
            .setAllowSplit(true)
            .setCategory(house.loop.anyOf(List.of("Premium", "Premium", "Yard", "")));
    Wish joined =
        buyer.caller.call(JoinWaitlistRequest.newBuilder().setParent(show.name()).setWish(wish));
    if (house.chance(15)) {
      buyer.caller.find(LeaveWaitlistRequest.newBuilder().setName(joined.getName()));
    } else {
      buyer.waitsFor.add(show);
    }
  }

  /** Somebody without an account waits for a seat of a category that is blocked for a while. */
  void waitByLink(ModelShow show, Runnable unblock) {
    var visitor = new ApiCaller(house, "visitor" + house.nextNumber());
    var email = patrons.newAddress();
    var request =
        SendWaitlistLinkRequest.newBuilder()
            .setParent(show.name())
            .setEmail(email)
            .setWish(Wish.newBuilder().setCount(1).setCategory("Premium"));
    Optional<OpenWaitlistLinkResponse> joined =
        house
            .mailboxes
            .awaitToken(email, "/" + show.name() + "/waitlist", () -> visitor.attempt(request))
            .flatMap(
                token -> visitor.attempt(OpenWaitlistLinkRequest.newBuilder().setToken(token)));
    unblock.run();
    if (joined.isEmpty()) {
      return;
    }
    var token = joined.get().getToken();
    untilRefused(() -> followLink(visitor, email, token, show));
  }

  /** There is no session if the seat went to somebody who had waited longer. */
  private void followLink(ApiCaller visitor, String email, String token, ModelShow show) {
    if (house.chance(25)) {
      visitor.call(LeaveWaitlistByLinkRequest.newBuilder().setToken(token), "LINK_INVALID");
      visitor.expectRefusal(CreateOfferSessionRequest.newBuilder().setToken(token));
      return;
    }
    Session session =
        visitor.call(
            CreateOfferSessionRequest.newBuilder().setToken(token), "LINK_INVALID", "HOLD_EXPIRED");
    Expect.equal(
        session.getUser().getEmail(), email, "the address of %s", session.getUser().getName());
    visitor.setToken(session.getToken());
    if (house.chance(50)) {
      // The guest opens the link again, and now has a session.
      visitor.call(TakeOfferRequest.newBuilder().setToken(token), "LINK_INVALID", "HOLD_EXPIRED");
    }
    var guest = new Patron(visitor, session.getUser().getName(), email, true);
    guest.hasSessionByLink = true;
    guest.waitsFor.add(show);
    house.customers.put(guest.user, guest);
    patrons.occupy(guest, this::takeOffer);
  }

  void takeOffer(Patron buyer) {
    var show = house.loop.anyOf(buyer.waitsFor);
    ListWishesResponse wishes =
        buyer.caller.call(ListWishesRequest.newBuilder().setParent(show.name()));
    for (var wish : wishes.getWishesList()) {
      if (wish.getState() == Wish.State.STATE_OFFERED && !house.model.hasOpenPurchase(buyer.user)) {
        buyer.waitsFor.remove(show);
        Hold hold =
            buyer.caller.call(
                GetHoldRequest.newBuilder().setName(wish.getHold()), "RESOURCE_NOT_FOUND");
        Expect.equal(
            hold.getSeatsCount(), wish.getCount(), "the size of the offer %s", hold.getName());
        if (hold.getTicketPricesList().stream()
            .allMatch(price -> price.getKindId().equals("full"))) {
          house
              .mailboxes
              .offeredTotals(idOf(hold.getName()))
              .forEach(total ->
                  Expect.equal(
                      total,
                      cents(hold.getTotal()),
                      "the total in the mail about %s",
                      hold.getName()));
        }
        house.count(Reached.OFFER_IS_OPENED);
        checkOut(buyer, house.model.begin(show, Channel.OFFER, buyer.user, buyer.email), hold, "");
      }
    }
  }

  /** Nothing is booked without a yes, and a yes books at most once. */
  void chat(Patron buyer) {
    if (house.model.hasOpenPurchase(buyer.user)) {
      return;
    }
    var show = house.anyShow();
    var purchase = house.model.begin(show, Channel.ONLINE, buyer.user, buyer.email);
    var message =
        SendMessageRequest.newBuilder().setPaymentMethod(buyer.savedCard).setLanguageCode("en");
    SendMessageResponse reply =
        buyer.caller.call(
            message
                .clone()
                .setEvent(show.name())
                .setText(
                    house.loop.anyOf(List.of("one ticket please", "two tickets for this show"))));
    message.setConversation(reply.getConversation());
    house.hesitate();
    if (reply.getConfirmationToken().isEmpty() || house.chance(25)) {
      buyer.caller.call(message.setText("no"));
      buyer.caller.call(ListIntentsRequest.newBuilder());
      buyer.caller.call(
          ResetConversationRequest.newBuilder().setConversation(reply.getConversation()));
      return;
    }
    house.model.leaveOpen(purchase);
    reply =
        buyer.caller.call(
            message.setText("yes").setConfirmationToken(reply.getConfirmationToken()));
    if (!reply.getBooking().isEmpty()) {
      Booking booking =
          buyer.caller.call(
              GetBookingRequest.newBuilder().setName(reply.getBooking()), "RESOURCE_NOT_FOUND");
      if (booking.getLinesCount() > 0) {
        house.model.close(purchase);
        receive(buyer, purchase, booking);
        requireTurn(buyer, purchase);
        house.count(Reached.ASSISTANT_BOOKS);
      }
    }
  }
}
