package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.euros;
import static dev.usher.house.people.SimulatedHouse.told;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.booking.v1.ListBookingsRequest;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.report.v1.Statement;
import dev.usher.api.site.v1.BookPaidHoldRequest;
import dev.usher.api.site.v1.CheckoutLink;
import dev.usher.api.site.v1.ConfirmSiteRefundRequest;
import dev.usher.api.site.v1.CreateCheckoutLinkRequest;
import dev.usher.api.site.v1.CreateSiteSessionRequest;
import dev.usher.api.site.v1.EraseSiteBuyerRequest;
import dev.usher.api.site.v1.ListSiteRefundsRequest;
import dev.usher.api.site.v1.ListSiteRefundsResponse;
import dev.usher.api.site.v1.OpenCheckoutLinkRequest;
import dev.usher.api.site.v1.SiteRefund;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelReport.Figures;
import dev.usher.house.model.ModelSite;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A company's own site, which follows docs/guides/own-site.md. It crashes between its provider and
 * Usher, and catches up later. After the sale its buyers are {@link TicketOwners} like any other.
 */
final class OwnSite {
  private static final String RETURN_URI = "https://tickets.example.org/thanks";

  /** What the site stores about one of its users. The site delivers the tickets of some. */
  private record Member(String id, String language, boolean isWithoutMail) {}

  /** An order that the site has stored and charged. */
  private record Sale(Patron buyer, Hold hold, ModelSite.Charge charge, String number) {}

  private final SimulatedHouse house;
  private final Patrons patrons;
  private final Shoppers shoppers;
  private final TicketOwners owners;
  private final ApiCaller server;
  private final ModelSite book;
  private final Map<Patron, Member> members = new HashMap<>();
  private final Map<ModelSite.Charge, Sale> sales = new HashMap<>();

  /** The sales whose outcome the site does not know, and for which no call is under way. */
  private final List<Sale> interrupted = new ArrayList<>();

  OwnSite(SimulatedHouse house, Patrons patrons, Shoppers shoppers, TicketOwners owners) {
    this.house = house;
    this.patrons = patrons;
    this.shoppers = shoppers;
    this.owners = owners;
    this.server = new ApiCaller(house, "site");
    this.book = new ModelSite(house.model);
  }

  void setKey(String secret) {
    server.setToken(secret);
  }

  /** Without a key, the site stays closed. */
  boolean isOpen() {
    return server.hasToken();
  }

  private Patron newBuyer(boolean isWithoutMail) {
    var member = new Member("member" + house.nextNumber(), patrons.anyLanguage(), isWithoutMail);
    var email = patrons.newAddress();
    var session = openSession(member, email);
    var buyer =
        new Patron(new ApiCaller(house, member.id()), session.getUser().getName(), email, false);
    buyer.isConfirmed = true;
    buyer.caller.setToken(session.getToken());
    buyer.caller.whenLoggedOut(() -> renewToken(buyer));
    house.model.reads(email, member.language());
    members.put(buyer, member);
    house.siteBuyers.put(buyer.user, buyer);
    return buyer;
  }

  private Session openSession(Member member, String email) {
    return server.call(
        CreateSiteSessionRequest.newBuilder()
            .setSiteUserId(member.id())
            .setEmail(email)
            .setLanguage(member.language()));
  }

  private void renewToken(Patron buyer) {
    Optional.of(buyer)
        .filter(_ -> !buyer.isErased)
        .map(_ -> openSession(members.get(buyer), buyer.email))
        .filter(_ -> !buyer.isErased)
        .ifPresent(session -> {
          Expect.equal(session.getUser().getName(), buyer.user, "the buyer %s", buyer.caller.name);
          buyer.caller.setToken(session.getToken());
        });
  }

  private Optional<Patron> idleBuyer() {
    return house.any(
        house.siteBuyers.values().stream()
            .filter(each -> !each.isOccupied && !each.isErased)
            .filter(each -> !house.model.hasOpenPurchase(each.user)));
  }

  private void withHold(Patron buyer, BiConsumer<ModelPurchase, Hold> pay) {
    var show = house.anyShow();
    var purchase = house.model.begin(show, Channel.ONLINE, buyer.user, buyer.email);
    var request = CreateHoldRequest.newBuilder().setParent(show.name());
    request.getBestAvailableBuilder().setCount(house.upTo(3)).setAllowSplit(true);
    if (house.chance(20)) {
      request.setPromoCode(house.loop.anyOf(List.copyOf(show.promos().keySet())));
    }
    if (house.chance(20)) {
      request.setTtl(Durations.fromSeconds(house.upTo(10)));
    }
    patrons.occupy(
        buyer,
        _ -> {
          Hold hold = buyer.caller.call(request);
          purchase.gotSeats();
          shoppers.requireTurn(buyer, purchase);
          purchase.useCode(hold.getPromoCode());
          purchase.checkQuote(told(hold.getTicketPricesList()));
          pay.accept(purchase, hold);
        });
  }

  /** One or two users buy, and pay at the site. */
  void sell() {
    house.together(Collections.nCopies(house.upTo(2), this::sellToOne));
  }

  private void sellToOne() {
    var buyer =
        idleBuyer().filter(_ -> house.chance(40)).orElseGet(() -> newBuyer(house.chance(35)));
    withHold(buyer, (purchase, hold) -> charge(buyer, purchase, hold));
    if (house.chance(30)) {
      house.hesitate();
      owners.giveBack(booking -> booking.user().equals(buyer.user));
    }
  }

  private void charge(Patron buyer, ModelPurchase purchase, Hold hold) {
    if (members.get(buyer).isWithoutMail()) {
      purchase.withoutMail();
    }
    house.hesitate();
    // Now and then the site charges a price of its own.
    long amount = cents(hold.getTotal()) + (house.chance(5) ? 100 : 0);
    var sale = new Sale(buyer, hold, book.charge(purchase, amount), "SHOP-" + house.nextNumber());
    sales.put(sale.charge(), sale);
    if (house.chance(35)) {
      if (house.chance(50)) {
        server.sendAndLeave(request(sale));
      }
      house.story.tell("site", "crashes after its charge for " + hold.getName());
      interrupted.add(sale);
      return;
    }
    book(sale);
    if (!sale.charge().isOpen() && house.chance(20)) {
      book(sale);
    }
  }

  private BookPaidHoldRequest.Builder request(Sale sale) {
    var member = members.get(sale.buyer());
    return BookPaidHoldRequest.newBuilder()
        .setHold(sale.hold().getName())
        .setSiteUserId(member.id())
        .setPaymentReference(sale.charge().amount > 0 ? sale.charge().reference : "")
        .setAmount(euros(sale.charge().amount))
        .setBuyerOrderNumber(sale.number())
        .setWithoutMail(member.isWithoutMail());
  }

  /** The site voids a charge only after a final refusal. After any other, it asks again later. */
  private void book(Sale sale) {
    var charge = sale.charge();
    try {
      Booking answer = server.callExpecting(request(sale), refused -> hasCaused(sale, refused));
      Expect.equal(
          charge.amount, cents(sale.hold().getTotal()), "what has paid %s", answer.getName());
      checkNumber(
          answer.getBalance().getBuyerOrderNumber(),
          sale,
          book.booked(charge, answer.getName(), told(answer)));
      if (members.get(sale.buyer()).isWithoutMail()) {
        house.count(Reached.SITE_SELLS_WITHOUT_MAIL);
      }
    } catch (CallRefused refused) {
      if (refused.isFinal) {
        charge.voided();
        house.count(Reached.SITE_VOIDS_A_CHARGE);
      } else {
        interrupted.add(sale);
      }
    }
  }

  private static boolean hasCaused(Sale sale, CallRefused refused) {
    return switch (refused.reason) {
      case "PRICE_CHANGED" -> sale.charge().amount != cents(sale.hold().getTotal());
      case "RESOURCE_NOT_FOUND" -> sale.buyer().isErased;
      default -> false;
    };
  }

  /** Finance may give a purchase another number once it has an open invoice. */
  private static void checkNumber(String told, Sale sale, ModelBooking booking) {
    Expect.that(
        told.equals(sale.number()) || (booking.setsOff() && told.equals(Treasurers.ORDER_NUMBER)),
        "%s has the order number '%s', not %s",
        booking.name(),
        told,
        sale.number());
  }

  /** Repeats the calls that a crash has cut off. Returns whether every sale is then decided. */
  boolean recover() {
    var open = List.copyOf(interrupted);
    interrupted.clear();
    for (var sale : open) {
      boolean isLate = house.loop.millis() > Timestamps.toMillis(sale.hold().getExpireTime());
      book(sale);
      if (sale.charge().booking().isPresent()) {
        house.count(
            isLate
                ? Reached.SITE_FINDS_ITS_BOOKING_AFTER_THE_HOLD
                : Reached.SITE_BOOKS_AFTER_A_CRASH);
      }
    }
    return interrupted.isEmpty();
  }

  void giveBack() {
    owners.giveBack(booking -> house.siteBuyers.containsKey(booking.user()));
    if (house.chance(50)) {
      refund();
    }
  }

  /** Makes the refunds that Usher lists. */
  void refund() {
    var confirmed = book.confirmedRefunds();
    for (var refund : refundsDue()) {
      Expect.that(!confirmed.contains(refund.getName()), "%s is listed again", refund.getName());
      var charge = book.chargeOf(refund.getPaymentReference());
      // The refund of an interrupted sale waits until the site knows its booking.
      charge.booking().ifPresent(booking -> refund(refund, charge, booking));
    }
  }

  private List<SiteRefund> refundsDue() {
    return isOpen()
        ? server.<ListSiteRefundsResponse>call(ListSiteRefundsRequest.newBuilder()).getRefundsList()
        : List.of();
  }

  private void refund(SiteRefund refund, ModelSite.Charge charge, ModelBooking booking) {
    Expect.equal(refund.getBooking(), booking.name(), "the booking of %s", refund.getName());
    checkNumber(refund.getBuyerOrderNumber(), sales.get(charge), booking);
    var reference = book.refund(refund.getName(), charge, cents(refund.getAmount()));
    if (house.isBusy() && house.chance(25)) {
      house.story.tell("site", "crashes after making " + refund.getName());
      house.count(Reached.SITE_CRASHES_AFTER_A_REFUND);
      return;
    }
    for (int left = house.chance(25) ? 2 : 1; left > 0; left--) {
      server.call(
          ConfirmSiteRefundRequest.newBuilder()
              .setName(refund.getName())
              .setRefundReference(reference));
      book.confirmed(refund.getName());
    }
    if (booking.show().isCancelled()) {
      house.count(Reached.SITE_REFUNDS_A_CANCELLED_SHOW);
    }
  }

  /** A new user pays in the shop's checkout. The link to it works once. */
  void sendToCheckout() {
    var buyer = newBuyer(false);
    withHold(
        buyer,
        (purchase, hold) -> {
          var request =
              CreateCheckoutLinkRequest.newBuilder()
                  .setSiteUserId(members.get(buyer).id())
                  .addHolds(hold.getName())
                  .setReturnUri(RETURN_URI)
                  .setBuyerOrderNumber("SHOP-" + house.nextNumber());
          CheckoutLink link = server.call(request);
          var open = OpenCheckoutLinkRequest.newBuilder().setToken(link.getLink().split("#", 2)[1]);
          var browser = new ApiCaller(house, buyer.caller.name);
          Session session =
              browser.callExpecting(
                  open,
                  refused ->
                      refused.reason.equals("LINK_INVALID")
                          && house.circumstances.mayBePast(
                              Timestamps.toMillis(link.getExpireTime())));
          Expect.equal(session.getUser().getName(), buyer.user, "the buyer of %s", hold.getName());
          browser.expectRefusal(open, "LINK_INVALID");
          buyer.caller.setToken(session.getToken());
          try {
            shoppers.checkOut(buyer, purchase, hold, hold.getPromoCode());
          } finally {
            renewToken(buyer);
          }
        });
  }

  /** The buyer may have tickets, a refund to come, or a sale that a crash has interrupted. */
  void erase() {
    idleBuyer().ifPresent(this::erase);
  }

  private void erase(Patron buyer) {
    var member = members.get(buyer);
    patrons.occupy(buyer, _ -> patrons.noteErasure(buyer.user));
    buyer.isErased = true;
    server.call(EraseSiteBuyerRequest.newBuilder().setSiteUserId(member.id()));
    buyer.caller.expectRefusal(ListBookingsRequest.newBuilder().setParent("events/-"));
    for (var booking : house.model.bookingsOf(buyer.user)) {
      server.expectRefusal(GetBookingRequest.newBuilder().setName(booking.name()));
    }
    Expect.that(
        !openSession(member, buyer.email).getUser().getName().equals(buyer.user),
        "the erased %s is back",
        buyer.user);
  }

  /** When all is quiet, the site owes nothing, and Usher's books have the site's money. */
  void compare(List<LedgerRecord> ledger, Statement statement) {
    Expect.equal(refundsDue(), List.of(), "what the site owes");
    var byReference = new Figures();
    ledger.stream()
        .flatMap(record -> record.getMoneyList().stream())
        .filter(money -> money.getMethod().equals(ModelSite.MONEY))
        .forEach(money -> byReference.add(money.getReference(), cents(money.getAmount())));
    book.compare(byReference, Bookkeepers.closing(statement).get(ModelSite.MONEY));
  }
}
