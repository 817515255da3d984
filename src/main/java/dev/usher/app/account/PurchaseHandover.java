package dev.usher.app.account;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.auth.v1.MailMove;
import dev.usher.api.booking.v1.NotTaken;
import dev.usher.app.MoneyCodec;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.booking.recovery.NightMails;
import dev.usher.directory.Contact;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.seats.CustomerBill;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.booking.ScannedTickets;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.GiftRecord;
import dev.usher.seats.proto.QueueTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Takes a purchase from a customer who was named by mistake, and gives it to another.
 *
 * <p>One user stands in for the purchase's customer; {@link NamedBuyer} says which. The members
 * that have another user's id go to that stand-in first, and their vouchers follow. Then one entry
 * of the system group names the new customer and ends all links, and an {@link AddressMove}
 * replaces the codes. Later credit is the stand-in's, since a refund is handed back to the member
 * that has paid.
 *
 * <p>A member that the wrong person has paid for in part stays theirs, and so does all that comes
 * from it. {@link NotTaken} lists these.
 */
public final class PurchaseHandover {
  private enum Fate {
    /** The member is the stand-in's. */
    FOLLOWS,
    /** The member is another user's, and can be given to the stand-in. */
    IS_TAKEN,
    STAYS
  }

  /**
   * @param show absent if it has begun, or if the member has no seats
   * @param vouchers empty if the member stays
   */
  private record Member(
      BookingRecord record,
      Fate fate,
      Optional<SeatGroupView.Event> show,
      List<VoucherStatus> vouchers) {
    boolean hasComingTickets() {
      return show.isPresent()
          && BookingStatus.hasTickets(record)
          && TicketHolders.seatsOf(record, record.getUserId()).stream()
              .anyMatch(seatId -> ScannedTickets.redemption(record, seatId).isEmpty());
    }

    /** An order names the owner of its old tickets only if another user has placed it. */
    boolean wasTaken() {
      return fate == Fate.FOLLOWS && !record.getOrder().getOldTickets().getOwnerId().isEmpty();
    }

    boolean isBeingExchanged() {
      return Exchanges.hasLock(record)
          || record.hasLock()
          || (record.hasOrder() && fate == Fate.IS_TAKEN && !record.getOrder().getDelivered());
    }
  }

  private final BookingRecord first;
  private final String standInId;
  private final String customerId;
  private final CallContext call;
  private final List<Member> members;

  /**
   * Reads what the handover would do. Fails while an exchange or the payment of a reservation is
   * unfinished, since its tickets can get neither another buyer nor new codes.
   *
   * @param customerId the new customer; may be empty for a preview
   */
  public PurchaseHandover(
      Purchase purchase, String standInId, String customerId, CallContext call) {
    this.first = purchase.first();
    this.standInId = standInId;
    this.customerId = customerId;
    this.call = call;
    this.members = read(purchase);
    for (var member : members) {
      if (member.fate() != Fate.STAYS && member.isBeingExchanged()) {
        var name = BookingRefs.nameOf(member.record());
        throw ApiErrors.of(
            ErrorReason.TICKET_LOCKED,
            (member.record().hasLock() ? "A payment of " : "An exchange of ")
                + name
                + " is unfinished; wait for it, or cancel its order.",
            Map.of("name", name));
      }
    }
  }

  /** Leaves out what the new customer has exchanged under an id of their own. */
  private List<Member> read(Purchase purchase) {
    var ofCustomer = call.readDirectory(view -> view.idsOfCustomer(customerId));
    var all = new ArrayList<>(purchase.members());
    all.addAll(NamedBuyer.keptWith(purchase.first(), call));
    var ofPurchase = new HashSet<BookingRef>();
    var found = new ArrayList<Member>();
    for (var record : all) {
      var ref = BookingRefs.of(record);
      boolean follows = record.getUserId().equals(standInId);
      if (follows || isOfPurchase(record, ofPurchase)) {
        ofPurchase.add(ref);
      }
      if (follows
          || record.getUserId().equals(first.getUserId())
          || !ofCustomer.contains(record.getUserId())) {
        boolean canBeTaken =
            ofPurchase.contains(ref)
                && !call.readStale(ref.getEventId(), view -> view.isInArchive(ref));
        var fate = follows ? Fate.FOLLOWS : canBeTaken ? Fate.IS_TAKEN : Fate.STAYS;
        var show = call.readStale(ref.getEventId(), view -> RecordList.comingShow(record, view));
        found.add(
            new Member(record, fate, show, fate == Fate.STAYS ? List.of() : vouchersOf(record)));
      }
    }
    return found;
  }

  /**
   * Whether staff have sold a member to the purchase's buyer, or the purchase alone has paid for
   * it. Only an order is made online, and so only an order can have the wrong person's own money.
   *
   * @param earlier the members before it for which that holds
   */
  private boolean isOfPurchase(BookingRecord member, Set<BookingRef> earlier) {
    var parent = Purchase.parentOf(member);
    return parent.isEmpty()
        || (earlier.contains(parent.get())
            && member.getOrder().getSubscriptionsCount() == 0
            && (Purchase.isPaidByPayer(member)
                || (!member.hasOrder() && member.getUserId().equals(first.getUserId()))));
  }

  private List<VoucherStatus> vouchersOf(BookingRecord member) {
    var returned =
        member.getOrder().getGiftsList().stream()
            .filter(GiftRecord::getReturned)
            .map(GiftRecord::getVoucherId)
            .toList();
    var ids = CodeReplacement.voucherIds(member).filter(id -> !returned.contains(id)).toList();
    return ids.isEmpty()
        ? List.of()
        : call.read(
            BookingName.ORDERS,
            view -> ids.stream().flatMap(id -> view.orders().voucher(id).stream()).toList());
  }

  /** Returns what the new customer would not get. */
  public NotTaken preview() {
    return notTaken(members, false);
  }

  /** Hands the purchase over, and returns what the new customer has not got. It can be repeated. */
  public NotTaken run(MailMove choice) {
    var standIn = call.readDirectory(view -> view.user(standInId));
    boolean leavesBuyer = !first.getUserId().equals(standInId);
    if (leavesBuyer
        && standIn.isEmpty()
        && call.readDirectory(view -> view.idsOfCustomer(customerId)).contains(first.getUserId())) {
      return NotTaken.getDefaultInstance();
    }
    // A call that broke off may have moved all members. Only its last step raises this version.
    boolean isNew =
        leavesBuyer
            || (standInId.equals(NamedBuyer.newIdFor(first))
                && standIn.filter(user -> user.account().getLinkVersion() == 0).isPresent());
    var taken = members.stream().filter(member -> member.fate() == Fate.IS_TAKEN).toList();
    // A call that broke off may have taken the members, and left their codes.
    boolean hasExchanged =
        taken.stream().anyMatch(this::isExchangedOnline)
            || members.stream().anyMatch(Member::wasTaken);
    boolean isChange =
        isNew
            || hasExchanged
            || standIn.filter(buyer -> buyer.standsFor().equals(customerId)).isEmpty();
    var move =
        AddressMove.ofStandIn(
            standInId, choice, hasExchanged || (isNew && !leavesBuyer) || wasMailed(), call);
    if (leavesBuyer && standIn.isEmpty()) {
      // A full customer, or a cluster that is not upgraded, is refused here before any change.
      call.propose("", Bytes.EMPTY, nameBuyer(true).build());
    }
    if (leavesBuyer) {
      taken.forEach(member -> giveDetailsToStandIn(member.record()));
    }
    var leaving = members.stream().filter(each -> each.fate() != Fate.STAYS).map(Member::record);
    var receipts = new ReceiptHandover(first, leaving.toList(), standInId, customerId, call);
    // The receipts change before the step that gives the first member to the new customer. No mail
    // to that customer has the former one then, and a repeated call still knows who that was.
    if (leavesBuyer) {
      receipts.run();
    }
    // The first member is last, so that staff see the wrong name until all have moved.
    taken.stream()
        .sorted(Comparator.comparing(member -> member.record().equals(first)))
        .forEach(this::giveToStandIn);
    if (Reservations.isOpen(first)) {
      confirmWhatStays();
    }
    if (isNew) {
      giveVouchersToStandIn();
    }
    boolean startsAnew =
        isChange && ClusterFeature.WHOLE_HANDOVERS.isOn(call.directory().replica());
    if (!leavesBuyer) {
      receipts.run();
    }
    try {
      move.propose(call.requestKey(), nameBuyer(startsAnew), standInId, customerId);
    } catch (ApiErrors.CallException refused) {
      if (!leavesBuyer && refused.reason() == ErrorReason.DIRECTORY_FULL) {
        receipts.undo();
      }
      throw refused;
    }
    // The log ignores a call that is repeated after a later change.
    if (!call.readDirectory(view -> view.idsOfCustomer(customerId)).contains(standInId)) {
      receipts.undo();
    }
    move.replaceCodes(Set.of());
    return ApiErrors.readBack(() -> {
      // The wrong person may have exchanged more during this call.
      var purchase = readAgain();
      var now = read(purchase);
      if (isChange && (!move.replacesCodes() || Reservations.isOpen(purchase.first()))) {
        mail(purchase, now);
      }
      return notTaken(now, true);
    });
  }

  private boolean isExchangedOnline(Member member) {
    return !member.record().getUserId().equals(first.getUserId())
        || member.record().getOrder().hasOldTickets();
  }

  /** Whether the former buyer may have the codes. Nothing tells that of an erased one. */
  private boolean wasMailed() {
    var userId = first.getUserId();
    return call.readDirectory(view ->
        view.user(userId)
            .map(user ->
                !view.contactOf(userId).orElseThrow().email().isEmpty()
                    || user.addresses().findAny().isPresent())
            .orElse(true));
  }

  private DirectoryCommand.Builder nameBuyer(boolean startsAnew) {
    var command = DirectoryCommand.newBuilder();
    command
        .getNameBuyerBuilder()
        .setUserId(standInId)
        .setCustomerId(customerId)
        .setStartsAnew(startsAnew);
    return command;
  }

  private Purchase readAgain() {
    var ref = BookingRefs.of(first);
    return await(PurchaseReader.readNamed(List.of(ref), call.seats(), call.timeout()))
        .find(ref)
        .orElseThrow();
  }

  private void giveToStandIn(Member member) {
    var command = SeatCommand.newBuilder();
    command
        .getEditPurchaseBuilder()
        .setBooking(BookingRefs.of(member.record()))
        .setBuyerId(standInId);
    call.propose("", command.build());
  }

  /**
   * What was typed for a member would otherwise be exported and erased with the wrong person. That
   * person's own telephone number stays behind.
   */
  private void giveDetailsToStandIn(BookingRecord member) {
    var formerId = member.getUserId();
    var commands = new ArrayList<DirectoryCommand.Builder>();
    call.readDirectory(view -> view.receiptBuyer(member.getEventId(), member.getBookingId()))
        .filter(buyer -> !buyer.getUserId().equals(standInId))
        .map(buyer -> buyer.toBuilder().setUserId(standInId).clearYear())
        .ifPresent(buyer -> commands.add(DirectoryCommand.newBuilder().setSetReceiptBuyer(buyer)));
    var noted =
        call.readDirectory(
            view -> view.reservationContact(member.getEventId(), member.getBookingId()));
    if (noted.getUserId().equals(formerId)) {
      var contact = noted.toBuilder().setUserId(standInId).clearOutdated();
      if (noted.getOutdated()
          || call.readDirectory(view -> view.contactOf(formerId))
              .filter(former -> former.telephone().equals(noted.getTelephone()))
              .isPresent()) {
        contact.setTelephone("");
      }
      commands.add(DirectoryCommand.newBuilder().setSetReservationContact(contact));
    }
    commands.forEach(command -> call.propose("", Bytes.EMPTY, command.build()));
  }

  /** Reads the members again, since the wrong person could take credit until they had moved. */
  private void giveVouchersToStandIn() {
    for (var member : read(readAgain())) {
      for (var voucher : member.vouchers()) {
        var command = SeatCommand.newBuilder();
        command
            .getChangeVoucherBuilder()
            .setVoucherId(voucher.record().getVoucherId())
            .setBuyerId(standInId);
        call.propose(call.seats().groupOf(BookingName.ORDERS), "", command.build());
      }
    }
  }

  /**
   * Mails a reservation, or the tickets that have kept their codes. The mail of one reservation
   * lists those that were made with it.
   */
  private void mail(Purchase purchase, List<Member> now) {
    if (call.readDirectory(view -> view.contactOf(customerId))
        .filter(contact -> !contact.email().isEmpty())
        .isEmpty()) {
      return;
    }
    if (Reservations.isOpen(purchase.first())) {
      confirm(first);
      return;
    }
    var coming =
        now.stream()
            .filter(member -> member.fate() == Fate.FOLLOWS && member.hasComingTickets())
            .map(Member::record)
            .toList();
    var buyer = call.readDirectory(view -> view.user(standInId)).orElseThrow();
    var nights = new NightMails(buyer, coming, _ -> purchase);
    coming.stream()
        .collect(Collectors.groupingBy(nights::firstOf, LinkedHashMap::new, Collectors.counting()))
        .forEach(
            (booking, count) -> queue(booking, QueueTickets.newBuilder().setWholeNight(count > 1)));
  }

  /**
   * Confirms the former customer's other reservations again, since their newest confirmation asks
   * them to pay this one. A mail lists the reservations of one user at one address.
   */
  private void confirmWhatStays() {
    var formerIds = call.readDirectory(view -> view.idsOfCustomer(first.getUserId()));
    var address = addressOf(first);
    if (address.isEmpty() || formerIds.contains(customerId)) {
      return;
    }
    var bill =
        await(
            CustomerBill.read(
                call.seats(),
                formerIds,
                each -> !each.getUserId().equals(standInId),
                call.timeout()));
    var told = new HashSet<String>();
    for (var item : bill.items()) {
      if (addressOf(item.booking()).equals(address) && told.add(item.booking().getUserId())) {
        confirm(item.booking());
      }
    }
  }

  private String addressOf(BookingRecord booking) {
    return call.readDirectory(view -> PurchaseAddress.contactOf(view, booking.getUserId(), booking))
        .map(Contact::email)
        .orElse("");
  }

  private void confirm(BookingRecord reservation) {
    if (ClusterFeature.WHOLE_HANDOVERS.isOn(call.seats().groupOf(reservation.getEventId()))) {
      queue(reservation, QueueTickets.newBuilder().setReservation(true));
    }
  }

  /** A house without mail refuses that, which is no failure of the handover. */
  private void queue(BookingRecord booking, QueueTickets.Builder mail) {
    var command = SeatCommand.newBuilder();
    command
        .getMailBuilder()
        .setQueueTickets(
            mail.setEventId(booking.getEventId()).setBookingId(booking.getBookingId()));
    var key =
        RequestIds.idempotencyKey(
            call.userId(), "MailHandover", booking.getBookingId() + "/" + call.requestId());
    await(
        SeatGroups.propose(
            call.seats().groupOf(booking.getEventId()),
            call.requestId().isEmpty() ? "" : key,
            command.build(),
            call.timeout()));
  }

  /**
   * @param isDone whether the handover is over, so that only the stand-in's members have followed
   */
  private static NotTaken notTaken(List<Member> members, boolean isDone) {
    var lists = NotTaken.newBuilder();
    for (var member : members) {
      var booking = member.record();
      boolean stays = member.fate() == Fate.STAYS || (isDone && member.fate() == Fate.IS_TAKEN);
      var show = member.show().map(event -> MovePreview.describe(booking, event));
      if (MovePreview.isSentOn(booking, booking.getUserId()) && !stays) {
        show.ifPresent(each -> add(each, lists.getPassedOnCount(), lists::addPassedOn, lists));
      }
      if (stays || member.isBeingExchanged()) {
        show.ifPresent(each -> add(each, lists.getBookingsCount(), lists::addBookings, lists));
      }
      for (var voucher : member.vouchers()) {
        long spent = voucher.record().getInitialMinor() - voucher.availableMinor();
        if (spent > 0 && !voucher.record().getVoided()) {
          add(
              describe(voucher, spent),
              lists.getSpentVouchersCount(),
              lists::addSpentVouchers,
              lists);
        }
      }
    }
    return lists.build();
  }

  private static <T> void add(T item, int count, Consumer<T> list, NotTaken.Builder lists) {
    if (count < MovePreview.MAX_PASSED_ON) {
      list.accept(item);
    } else {
      lists.setIncomplete(true);
    }
  }

  private static NotTaken.Voucher describe(VoucherStatus voucher, long minor) {
    var record = voucher.record();
    return NotTaken.Voucher.newBuilder()
        .setName(VoucherStatus.name(record.getVoucherId()))
        .setNumber(record.getNumber())
        .setAmount(MoneyCodec.toProto(minor, record.getCurrency()))
        .build();
  }
}
