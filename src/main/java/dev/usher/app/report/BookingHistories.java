package dev.usher.app.report;

import static dev.usher.app.report.ReportSources.buyerOf;
import static dev.usher.environment.Waiting.await;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.report.v1.BookingHistory;
import dev.usher.api.report.v1.GetBookingHistoryRequest;
import dev.usher.api.report.v1.Person;
import dev.usher.app.Contacts;
import dev.usher.app.MoneyCodec;
import dev.usher.app.account.NamedBuyer;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.booking.BookingProtoMapper;
import dev.usher.app.booking.Nights;
import dev.usher.app.ledger.LedgerMapper;
import dev.usher.app.order.OrderProtoMapper;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.Contact;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.ApiErrors.CallException;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.MailCursor;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.purchase.PurchaseReader;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells what has happened to a booking or an order, from the ledger. */
final class BookingHistories {
  /**
   * @param mailedNumber records up to this one need no more mail
   */
  private record Stored(
      BookingRecord booking,
      Booking message,
      RecordedEvent event,
      List<LedgerRecord> records,
      long mailedNumber) {}

  private static final Comparator<LedgerRecord> BY_TIME =
      Comparator.comparingLong(LedgerRecord::getTimeMillis);

  private final ReportSources sources;
  private final InstantSource clock;

  BookingHistories(ReportSources sources, InstantSource clock) {
    this.sources = sources;
    this.clock = clock;
  }

  /** The first member of a purchase says whether its customer can be replaced. */
  private static Person withReplaceable(Person buyer, BookingRecord member, CallContext call) {
    if (buyer.getUser().isEmpty()) {
      return buyer;
    }
    var first = await(PurchaseReader.read(member, call.seats(), call.timeout())).first();
    return buyer.toBuilder().setReplaceable(NamedBuyer.isReplaceable(first, call)).build();
  }

  BookingHistory history(GetBookingHistoryRequest in, CallContext call) {
    var name = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    call.check();
    var group = sources.seats().groupOf(name.eventId());
    var stored =
        ReportSources.read(group, view -> find(view, name), call)
            .orElseThrow(() -> noHistory(in.getName()));
    var booking = stored.booking();
    var night = new HashMap<>(Map.of(booking.getBookingId(), booking));
    var ofNight = new ArrayList<>(stored.records());
    for (var other :
        in.getWholeNight() ? Nights.read(booking, call).withEnded() : List.of(booking)) {
      var otherId = other.getBookingId();
      if (night.putIfAbsent(otherId, other) == null) {
        call
            .readStale(name.eventId(), view -> view.ledger().ofBooking(name.eventId(), otherId))
            .stream()
            .filter(record -> record.getRevision() <= other.getRevision())
            .forEach(ofNight::add);
      }
    }
    ofNight.sort(Comparator.comparingLong(LedgerRecord::getNumber));
    var userIds = new ArrayList<>(List.of(buyerOf(booking)));
    night.values().forEach(each -> userIds.addAll(TicketHolders.recipients(each)));
    var elsewhere =
        (in.getIncludePurchase() ? moneyElsewhere(booking, call) : List.<LedgerRecord>of())
            .stream().filter(record -> !night.containsKey(record.getBookingId())).toList();
    var records = Lists.newArrayList(Iterables.mergeSorted(List.of(ofNight, elsewhere), BY_TIME));
    records.forEach(record -> userIds.add(record.getStaffUserId()));
    var people = sources.people(userIds, call);
    var id = Reservations.contactId(booking);
    var directory = sources.directory().replica();
    var noted =
        ReportSources.read(directory, view -> view.reservationContact(name.eventId(), id), call);
    var contact =
        ReportSources.read(directory, view -> view.contactOf(booking.getUserId()), call)
            .filter(any -> Contacts.areVisibleTo(call));
    var telephone =
        contact.map(each -> each.telephoneFor(noted)).orElse(Contact.givenTelephone(noted));
    boolean isSaved =
        ReportSources.read(directory, view -> view.customerOf(booking.getUserId()), call)
            .filter(User::isCustomer)
            .isPresent();
    var savedTelephone =
        contact.map(Contact::telephone).filter(number -> isSaved && !number.isEmpty());
    var history =
        BookingHistory.newBuilder()
            .setTelephone(telephone)
            .setBuyerTelephone(savedTelephone.orElse(telephone))
            .setBuyerNote(contact.map(Contact::note).orElse(""))
            .setNote(noted.getNote())
            .setBooking(stored.message())
            .setBuyer(withReplaceable(people.of(booking, buyerOf(booking)), booking, call))
            .addAllFailureReasons(FailedRefunds.reasons(booking));
    FailedRefunds.resendable(booking, clock.millis()).stream()
        .map(RefundRecord::getAmountMinor)
        .reduce(Long::sum)
        .ifPresent(
            minor -> history.setResendable(MoneyCodec.toProto(minor, booking.getCurrency())));
    if (!Orders.isOrder(name.eventId())) {
      history.setEvent(stored.event());
    }
    for (var record : records) {
      var entry =
          history
              .addEntriesBuilder()
              .setRecord(
                  LedgerMapper.record(
                      sources.seats().groupOf(record.getEvent().getEventId()).group().value(),
                      record,
                      sources.clusterZone()))
              .setMailQueued(
                  record.getNumber() > stored.mailedNumber()
                      && !elsewhere.contains(record)
                      && MailRules.job(record).isPresent());
      if (!record.getStaffUserId().isEmpty()) {
        // A login address of staff is not for colleagues.
        entry.setStaff(people.of(booking, record.getStaffUserId()).toBuilder().clearEmail());
      }
      if (record.getType() == Type.TYPE_TRANSFER || record.getType() == Type.TYPE_REISSUE) {
        var issued = night.getOrDefault(record.getBookingId(), booking);
        entry.setHolder(
            people.of(
                issued,
                ReportSources.known(
                    issued, TicketHolders.holderOfIssue(issued, record.getIssue()))));
      }
    }
    return history.build();
  }

  /** Returns the money that staff have moved at the purchase's other members, after their sale. */
  private List<LedgerRecord> moneyElsewhere(BookingRecord own, CallContext call) {
    var purchase = await(PurchaseReader.read(own, sources.seats(), call.timeout()));
    return purchase.members().stream()
        .filter(member -> !member.equals(own))
        .filter(BalanceMessages.membersOpenTo(purchase, own, call))
        .flatMap(member ->
            await(
                sources
                    .seats()
                    .groupOf(member.getEventId())
                    .readStale(view ->
                        view.ledger().ofBooking(member.getEventId(), member.getBookingId())))
                .stream())
        .filter(record ->
            record.getLinesCount() == 0
                && record.getType() != Type.TYPE_ORDER
                && record.getMoneyList().stream()
                    .anyMatch(money -> CounterMoney.isRecorded(money.getMethod())))
        .sorted(BY_TIME)
        .toList();
  }

  private Optional<Stored> find(SeatGroupView view, ResourceNames.EventResource name) {
    if (Orders.isOrder(name.eventId())) {
      return view.orders()
          .find(name.id())
          .map(order -> stored(view, order.record(), OrderProtoMapper.asBooking(order)));
    }
    return view.booking(name.eventId(), name.id())
        .flatMap(found ->
            BookingProtoMapper.booking(view.status(found))
                .map(message -> stored(view, found, message)));
  }

  private Stored stored(SeatGroupView view, BookingRecord booking, Booking message) {
    var eventId = booking.getEventId();
    var own = view.ledger().ofBooking(eventId, booking.getBookingId());
    var ofEvent =
        view.ledger().ofBooking(eventId, "").stream()
            .filter(record ->
                record.getType() == Type.TYPE_EVENT_MOVED
                    || record.getType() == Type.TYPE_EVENT_CANCELLED)
            .filter(record -> record.getTimeMillis() >= booking.getCreateTimeMillis());
    return new Stored(
        booking,
        message,
        sources.event(view, eventId),
        Stream.concat(own.stream(), ofEvent)
            .sorted(Comparator.comparingLong(LedgerRecord::getNumber))
            .toList(),
        view.mail().cursor().map(MailCursor::getLedgerNumber).orElse(Long.MAX_VALUE));
  }

  private static CallException noHistory(String name) {
    return ApiErrors.of(
        ErrorReason.RESOURCE_NOT_FOUND,
        name + " has no history: it does not exist, or its payment is unfinished or was refused.",
        Map.of("name", name));
  }
}
