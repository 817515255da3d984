package dev.usher.house.people;

import static dev.usher.house.people.Call.CHANGES;
import static dev.usher.house.people.Call.CODES;
import static dev.usher.house.people.Call.COUNTER;
import static dev.usher.house.people.Call.EXCHANGES;
import static dev.usher.house.people.Call.HOLDS;
import static dev.usher.house.people.Call.ONLINE;
import static dev.usher.house.people.Call.ORDERS;
import static dev.usher.house.people.Call.PAYMENTS;
import static dev.usher.house.people.Call.RETURNS;
import static dev.usher.house.people.Call.WISHES;

import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.grpc.ValidCallsTest;
import dev.usher.house.model.HouseModel;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.model.ModelShow.Kind;
import dev.usher.house.model.ModelTicket;
import dev.usher.house.world.Excuse;
import dev.usher.house.world.Story;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides whether a refusal can be right. A rule names a reason, the methods that may give it, and
 * what must then have been true at some instant of the call. A refusal that no rule allows, and
 * that its errand does not expect, fails the season.
 */
final class RefusalJudge {

  private static final String ANY = "";

  /** Recovery leaves an unfinished purchase alone for this time. */
  private static final long PATIENCE_MS = 60_000;

  /** A change of a subscription that is not decided within this time gives its dates back. */
  private static final long LOCK_MS = 60_000;

  /** A one-time code is accepted for at least this time. */
  private static final long CODE_MS = 30_000;

  /** A buyer has this time to answer the bank. */
  private static final long AT_THE_BANK_MS = 900_000;

  /** The shortest life of a link, which two wrong clocks can use up between them. */
  private static final Duration LINK_LIFE = Duration.ofHours(1);

  /** The people of one simulated day have all left after this time. */
  private static final long BUSY_TIME_MS = 1_200_000;

  private static final int MAX_TRANSFERS = 5;

  private record Rule(String reasons, String methods, Predicate<Call> holds) {}

  private final SimulatedHouse house;
  private final HouseModel model;
  private final Circumstances known;
  private final List<Rule> rules = new ArrayList<>();

  RefusalJudge(SimulatedHouse house) {
    this.house = house;
    this.model = house.model;
    this.known = house.circumstances;
    addSaleRules();
    addPaymentRules();
    addTicketRules();
    addCounterRules();
    addAccessRules();
    addExcuses();
  }

  private void allow(String reasons, String methods, Predicate<Call> holds) {
    rules.add(new Rule(reasons, methods, holds));
  }

  /** An excuse counts only where no other rule allows the refusal. */
  private void excuse(Excuse excuse, String reasons, String methods, Predicate<Call> holds) {
    allow(reasons, methods, call -> holds.test(call) && house.story.excuses(excuse));
  }

  private void addSaleRules() {
    allow(
        "EVENT_CANCELLED|EVENT_CLOSED",
        ANY,
        call -> known.shows(call).anyMatch(show -> show.wasAsked(Kind.CANCEL)));
    allow(
        "TICKET_CANCELLED|HOLD_EXPIRED|NOT_RESERVED|ETAG_MISMATCH|CREDIT_EXCEEDS_PRICE"
            + "|CORRECTION_REFUSED|BANK_TRANSFER_REFUSED",
        ANY,
        call -> known.namedShows(call).anyMatch(show -> show.wasAsked(Kind.CANCEL)));
    allow(
        "SALE_NOT_STARTED",
        "CreateHold CreateBooking " + WISHES,
        call ->
            !call.text("promo_code").equals(ModelShow.ENDING_CODE)
                && known
                    .shows(call)
                    .anyMatch(show -> call.begunMs < show.latestMs(Deadline.SALE_START)));
    allow(
        "SALE_ENDED",
        ONLINE + WISHES,
        call -> call.holds().isEmpty() && known.mayBePast(Deadline.SALE_END, call));
    allow(
        "SALE_PAUSED",
        ONLINE + WISHES,
        call ->
            call.holds().isEmpty()
                && known
                    .shows(call)
                    .anyMatch(
                        show -> show.mayHaveBeenSince(Kind.PAUSE, Kind.RESUME, call.begunAt)));
    allow(
        "QUEUE_TURN_REQUIRED",
        ONLINE + WISHES,
        call ->
            call.holds().isEmpty()
                && !known.hasTurn(call)
                && known
                    .shows(call)
                    .anyMatch(show ->
                        show.mayHaveBeenSince(Kind.OPEN_ROOM, Kind.END_ROOM, call.begunAt)));
    allow(
        "SEAT_UNAVAILABLE",
        ONLINE + COUNTER + "MoveTicket ChangeSubscription Settle",
        known::wasASeatTaken);
    allow("SOLD_OUT|NOT_ENOUGH_ADJACENT_SEATS", ONLINE + COUNTER + "Settle", known::hadTooFewSeats);
    allow(
        "NOT_ENOUGH_ADJACENT_SEATS",
        HOLDS,
        call -> !call.has("seats") && !call.has("allow_split") && known.hadNoneSideBySide(call));
    allow(
        "SEAT_UNAVAILABLE",
        "BlockSeats",
        call -> known.inHall(call, places -> Circumstances.freeFor(call, places) == 0));

    allow(
        "RESOURCE_NOT_FOUND",
        "LeaveWaitlistByLink",
        call ->
            known
                .today(call, "RemoveWish")
                .anyMatch(
                    other -> call.text("token").contains(SimulatedHouse.idOf(other.text("name")))));
    // A repeated call names its wish, which staff have removed since the first copy made it.
    allow(
        "RESOURCE_NOT_FOUND",
        "JoinWaitlist",
        call ->
            call.copies > 1
                && known
                    .today(call, "RemoveWish")
                    .anyMatch(other -> other.text("name").startsWith(call.text("parent") + "/")));
    allow("SEATS_AVAILABLE", WISHES, known::wasAWishMet);
    allow(
        "WISH_EXISTS",
        WISHES,
        call ->
            known
                .others(call, WISHES)
                .anyMatch(other ->
                    other.caller.equals(call.caller)
                        && known.shows(call).anyMatch(other::isAbout)
                        && !other.hasFailed()));
    allow("SEAT_LIMIT_PER_BOOKING", ONLINE, call -> call.seatCount() > ModelShow.SEATS_PER_BOOKING);
    allow(
        "SEAT_LIMIT_PER_USER",
        ONLINE + WISHES,
        call ->
            known
                .shows(call)
                .anyMatch(show ->
                    known.mostSeatsOfBuyer(call, show) + call.seatCount()
                        > ModelShow.SEATS_PER_BUYER));
    allow("EMAIL_UNCONFIRMED", HOLDS + "EnterRoom", known::isUnconfirmed);
    allow("GUEST_HOLD_LIMIT", HOLDS, call -> known.isUnconfirmed(call) && known.wereMostHeld(call));
    allow(
        "ACCOUNT_REQUIRED",
        HOLDS + WISHES,
        call ->
            known.patron(call).allMatch(buyer -> buyer.isGuest)
                && known.shows(call).anyMatch(show -> ModelShow.limitsBuyers(show.name())));
    allow("KIND_NOT_SOLD", ONLINE, call -> call.texts("kind_ids").contains(ModelShow.STAFF_KIND));
    allow(
        "KIND_NOT_SOLD|SUBSCRIPTION_INCOMPLETE",
        "HoldSeries",
        Circumstances::namesASeatWithoutKinds);
    allow(
        "KIND_NOT_SOLD",
        "CorrectKind ExchangeTickets",
        call ->
            Circumstances.namesASeatWithoutKinds(call)
                && (call.text("kind_id").equals("reduced")
                    || (call.request instanceof ExchangeTicketsRequest exchange
                        && !exchange.hasKeepTerms()
                        && known.tickets(call).anyMatch(ticket -> !ticket.kind().equals("full")))));
    // A corrected plan reaches the shows one by one, and no cancelled one.
    allow(
        "RESOURCE_NOT_FOUND",
        "HoldSeries ChangeSubscription",
        call -> call.texts("seats").stream().anyMatch(seat -> seat.endsWith("-10")));
    allow("PROMO_CODE_USED_UP", CODES, known::mayBeUsedUp);
    allow(
        "PROMO_CODE_NOT_VALID_NOW",
        CODES,
        call ->
            known.codeOf(call).equals(ModelShow.ENDING_CODE)
                && known.mayBePast(Deadline.CODE_END, call));
  }

  private void addPaymentRules() {
    allow(
        "HOLD_EXPIRED|SALE_ENDED|PAYMENT_CANCELLED|PAYMENT_TIMED_OUT",
        ANY,
        call -> call.holds().stream().anyMatch(hold -> known.mayHaveEnded(call, hold)));
    allow(
        "RESOURCE_NOT_FOUND",
        "CreateCheckoutLink",
        call ->
            call.holds().stream().anyMatch(hold -> known.mayHaveEnded(call, hold))
                || known.namedShows(call).anyMatch(show -> show.wasAsked(Kind.CANCEL)));
    allow(
        "HOLD_PAYING",
        ANY,
        call ->
            known
                .today(call, PAYMENTS)
                .anyMatch(other -> !Collections.disjoint(call.holds(), other.holds())));
    allow("PAYMENT_DECLINED", PAYMENTS, known::isRefusedByTheBank);
    allow("PAYMENT_DECLINED|PAYMENT_TIMED_OUT", PAYMENTS, call -> lasted(call, AT_THE_BANK_MS));
    allow(
        "PAYMENT_CANCELLED",
        PAYMENTS,
        call ->
            known
                    .today(call, "CancelBooking CancelOrder")
                    .anyMatch(other -> other.caller.equals(call.caller))
                || known.hasRival(
                    call, "PayReservation PayBooking UpdateReservation CancelBooking"));
    allow("PAYMENT_CANCELLED", "CreateOrder", known::isCancelledByStaff);
    allow("IMPORT_IN_USE", "TakeBackImport", known::mayBeInUse);
    allow(
        "TICKET_CANCELLED|VOUCHER_(UNKNOWN|SPENT)|RESOURCE_NOT_FOUND", ANY, known::mayBeTakenBack);
    allow(
        "VOUCHER_BLOCKED",
        "PayOrder",
        call ->
            model.orders().stream()
                .filter(order -> order.name().equals(call.text("name")))
                .flatMap(order -> order.vouchers().stream())
                .anyMatch(model::mayBeBlocked));
    allow(
        "TOTAL_BELOW_MINIMUM",
        "PayReservation QuoteOrder CreateOrder",
        call ->
            (call.is("PayReservation") || call.has("bill"))
                && known.booking(call).findAny().isPresent()
                && known.booking(call).distinct().mapToLong(ModelBooking::total).sum()
                    < ModelOrder.SMALLEST_CHARGE);
    var vouchers = ORDERS + "GetVoucherPdf ReturnVoucher VoidVoucher PayOutVoucher";
    allow("VOUCHER_SPENT", vouchers, known::wasAVoucherSpent);
    allow(
        "VOUCHER_UNKNOWN",
        ORDERS + "CheckVoucher",
        call ->
            call.texts("voucher_codes", "code").stream()
                .anyMatch(code -> known.mayBeReplaced(call, code)));
    allow(
        "VOUCHER_EXPIRED",
        vouchers,
        call -> known.vouchers(call).anyMatch(model.vouchers()::isExpired));
    allow("VOUCHER_BLOCKED", vouchers, call -> known.vouchers(call).anyMatch(model::mayBeBlocked));
    allow(
        "PRICE_CHANGED",
        "CreateBooking",
        call ->
            call.holds().isEmpty()
                && known
                    .today(call, "UpdateEvent")
                    .anyMatch(other ->
                        other.has("prices") && known.shows(call).anyMatch(other::isAbout)));
    allow(
        "EVENT_MOVED|PRICE_CHANGED",
        "ChangeNight",
        call ->
            known
                .shows(call)
                .anyMatch(show -> show.wasAsked(Kind.MOVE) || show.wasAsked(Kind.CANCEL)));
    // The free change ends with the return period.
    allow("PRICE_CHANGED", "ChangeNight", call -> known.mayBePast(Deadline.RETURN_END, call));
    allow("PRICE_CHANGED", "PayReservation", call -> known.hasRival(call, "UpdateReservation"));
    allow("PRICE_CHANGED", "SellOrder", known::hasAVoucherChangedSinceTheQuote);
  }

  private void addTicketRules() {
    allow(
        "TICKET_ALREADY_REDEEMED",
        CHANGES,
        call ->
            !(call.is("ReturnTickets") && call.has("reason"))
                && (known.tickets(call).anyMatch(ModelTicket::isAdmitted)
                    || known.booking(call).anyMatch(each -> each.wasVisitedSince(call.begunAt))));
    allow(
        "TICKET_TRANSFERRED",
        RETURNS + EXCHANGES,
        call ->
            !(call.is(RETURNS) && call.has("reason"))
                && known.tickets(call).anyMatch(ticket -> !ticket.friend().isEmpty()));
    allow(
        "TICKET_TRANSFERRED",
        "ResendTickets",
        call -> known.tickets(call).noneMatch(ticket -> ticket.friend().isEmpty()));
    allow(
        "TICKET_CANCELLED",
        CHANGES,
        call ->
            known
                .forTheSameTickets(call, RETURNS + EXCHANGES)
                .anyMatch(other -> !other.hasFailed()));
    allow("TICKET_LOCKED", CHANGES + "CreditTickets", known::mayBeLocked);
    var blockable = EXCHANGES + "TransferTicket ResendTickets";
    allow(
        "TICKET_DISPUTED",
        blockable,
        call -> known.booking(call).flatMap(model::chainOf).anyMatch(ModelPayer::mayBeDisputed));
    allow(
        "TICKET_REFUNDED",
        blockable,
        call ->
            known
                .booking(call)
                .flatMap(model::chainOf)
                .anyMatch(payer -> !payer.isUntouchedAtProvider()));
    allow(
        "EXCHANGE_ONLY",
        RETURNS,
        call -> !call.has("reason") && known.booking(call).anyMatch(ModelBooking::isExchangeOnly));
    allow(
        "REFUND_WINDOW_CLOSED",
        RETURNS + ORDERS,
        call ->
            !call.has("reason")
                && known
                    .booking(call)
                    .anyMatch(each ->
                        !each.isExchangeOnly()
                            && known.isPast(
                                each.show().earliestMs(Deadline.RETURN_END, call.begunAt), call)));
    allow(
        "TRANSFER_LIMIT",
        CHANGES + "RedirectBooking",
        call ->
            known
                    .others(call, CHANGES + "RedirectBooking")
                    .filter(other -> other.names().equals(call.names()))
                    .count()
                >= MAX_TRANSFERS);
    allow(
        "CREDIT_EXCEEDS_PRICE",
        "ReturnVoucher",
        call ->
            known
                .statesOfVouchers(call)
                .anyMatch(each -> each.availableMinor() < call.cents("amount")));
    allow(
        "CREDIT_EXCEEDS_PRICE",
        "CreditTickets",
        call ->
            known.tickets(call).allMatch(ticket -> ticket.value() == 0)
                || known.tickets(call).anyMatch(ticket -> ticket.value() < call.cents("amount")));
    allow(
        "RESOURCE_NOT_FOUND|TICKET_CANCELLED",
        "SetReceiptBuyer GetBookingPdf",
        call -> known.booking(call).anyMatch(each -> each.total() == 0 || each.isImported()));
    allow(
        "EMAIL_REQUIRED",
        "ResendTickets SendInvoice",
        call -> known.booking(call).anyMatch(each -> each.mail().buyer().isEmpty()));
  }

  private void addCounterRules() {
    allow(
        "SHIFT_CLOSED",
        ANY,
        call ->
            known
                .others(call, "CloseShift")
                .anyMatch(close -> call.texts("shift", "name").contains(close.text("name"))));
    // Clerks name a cash part before they know whether that much is due.
    allow("PRICE_CHANGED", ANY, known::hasTooLargeACashPart);
    // Recovery ends the lock a moment after its order, and each evening sees that it has.
    allow("HOLD_PAYING", ANY, known::mayBeLockedByAnOrder);
    allow(
        "NOT_RESERVED|ETAG_MISMATCH",
        ANY,
        call ->
            (!call.is("Settle")
                    && known.booking(call).anyMatch(each -> known.isPast(each.payByMs(), call)))
                || known.hasRival(call, "PayBooking PayReservation PayOrder CancelOrder")
                || (call.is("PayReservation")
                    && known.hasRival(call, "UpdateReservation CancelBooking")));
    // The ApiCaller has checked that the time to pay by is over.
    allow("FIELD_INVALID", "ReserveTickets ReserveOrder", call -> true);
    // A scan, a refund, a dispute or a renewal's extension gives a date another revision.
    allow(
        "ETAG_MISMATCH",
        Call.REBOOKINGS,
        call ->
            known
                .booking(call)
                .anyMatch(each ->
                    each.wasVisitedSince(call.begunAt)
                        || each.hasChanged()
                        || !each.hasPlainMoney()
                        || (each.isReserved()
                            && known.today(call, "RenewSeries").findAny().isPresent())));
    // A date is over once a ticket of it is admitted.
    allow(
        "NOT_RESERVED",
        Call.REBOOKINGS,
        call -> known.booking(call).anyMatch(each -> each.wasVisitedSince(call.begunAt)));
    allow(
        "INVOICE_OPEN",
        EXCHANGES,
        call -> !call.has("pay_later") && known.booking(call).anyMatch(known::mayOweItsInvoice));
    // The bank may still take disputed money back, so it cannot become a voucher.
    allow(
        "NO_PAYOUT_DUE",
        "Settle",
        call ->
            call.has("as_voucher")
                && call.names().stream()
                    .flatMap(name -> model.payer(name).stream())
                    .flatMap(model::chainOf)
                    .anyMatch(ModelPayer::mayBeDisputed));
    allow(
        "NOT_RESERVED|PRICE_CHANGED|BANK_TRANSFER_REFUSED|NO_PAYOUT_DUE",
        "PayBooking RecordBankTransfer",
        call ->
            known.hasRival(
                    call,
                    "PayBooking RecordBankTransfer RecordPayout TakeCredit CreditTickets "
                        + RETURNS)
                // What parts hand back lowers the invoice of their order in the background.
                || known.hasChangedOrder(call));
    // The errands compare the amount anew. After a rival's payout it may be the same again.
    allow(
        "PRICE_CHANGED|NO_PAYOUT_DUE",
        "RecordPayout PayOutVoucher",
        call -> known.hasRival(call, "RecordPayout TakeCredit PayOutVoucher CorrectMethod"));
    allow(
        "NO_PAYOUT_DUE",
        "TakeCredit",
        call ->
            known.hasRival(call, "RecordPayout RecordBankTransfer TakeCredit CorrectMethod")
                || !model.payer(call.text("name")).orElseThrow().hasPlainMoney()
                || !model.payer(call.text("name")).orElseThrow().isPaid());
    allow(
        "CORRECTION_REFUSED",
        "CorrectKind",
        call -> known.tickets(call).anyMatch(ModelTicket::isCredited) || known.mayBeLocked(call));
    allow(
        "CORRECTION_REFUSED",
        "CorrectMethod",
        call -> known.booking(call).anyMatch(each -> each.total() == 0));
  }

  private void addAccessRules() {
    // The LimitJudge has passed it.
    allow("RATE_LIMITED|.*_THROTTLED", ANY, call -> true);
    allow("SESSION_.*", ANY, known::mayBeLoggedOut);
    allow(
        "CREDENTIALS_INVALID",
        ANY,
        call ->
            known
                .today(call, "ChangePassword RecoverAccount")
                .anyMatch(other -> other.caller.name.equals(call.caller.name)));
    allow("LINK_INVALID", ANY, known::mayHaveAnEndedLink);
    allow("SESSION_INVALID", ANY, known::mayHaveLostAGuestSession);
    allow(
        "LINK_INVALID|RESOURCE_NOT_FOUND|CREDENTIALS_INVALID|EMAIL_REQUIRED",
        ANY,
        known::isOfErased);
  }

  private void addExcuses() {
    ValidCallsTest.REFUSED_AGAIN.forEach(
        (method, reason) -> excuse(Excuse.LOST_ANSWER, reason, method, call -> call.copies > 1));
    excuse(Excuse.LOST_ANSWER, "TOTP_CODE_REQUIRED", "EnableTotp", call -> call.copies > 1);
    excuse(Excuse.OUTAGE, "BOOKING_FENCED", ANY, call -> metAnOutage(call, PATIENCE_MS));
    excuse(Excuse.OUTAGE, "PAYMENT_TIMED_OUT", Call.REBOOKINGS, call -> metAnOutage(call, LOCK_MS));
    excuse(Excuse.OUTAGE, "TOTP_CODE_INVALID", "EnableTotp", call -> metAnOutage(call, CODE_MS));
    excuse(
        Excuse.FAILING_PROVIDER,
        "PAYMENT_DECLINED|PAYMENT_REJECTED",
        ANY,
        call -> house.story.hadFaultSince(call.begunMs, "provider error-500-kept"));
    excuse(Excuse.WRONG_CLOCK, "TOTP_CODE_INVALID", "EnableTotp", call -> call.clockErrorMs > 0);
    excuse(
        Excuse.WRONG_CLOCK,
        "LINK_INVALID",
        "RecoverAccount OpenWaitlistLink",
        call -> house.faults.largestClockError().multipliedBy(2).compareTo(LINK_LIFE) >= 0);
    excuse(Excuse.LOST_DISKS, "HOLD_EXPIRED", ANY, this::mayHaveLostItsHold);
    excuse(Excuse.LOST_DISKS, "RESOURCE_NOT_FOUND", "CreateCheckoutLink", this::mayHaveLostItsHold);
  }

  private boolean mayHaveLostItsHold(Call call) {
    return !call.holds().isEmpty() && house.loop.millis() - house.holdsEndedMs < BUSY_TIME_MS;
  }

  private boolean lasted(Call call, long timeMs) {
    return house.loop.millis() - call.begunMs >= timeMs;
  }

  private boolean metAnOutage(Call call, long timeMs) {
    return lasted(call, timeMs) && house.story.hadFaultSince(call.begunMs, Story.NODE_FAULTS);
  }

  boolean allows(Call call, String reason) {
    return rules.stream()
        .anyMatch(rule ->
            (rule.methods().equals(ANY) || call.is(rule.methods()))
                && reason.matches(rule.reasons())
                && rule.holds().test(call));
  }
}
