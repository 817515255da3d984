package dev.usher.booking.recovery;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.OldCodes;
import dev.usher.environment.Backoff;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.ScannedTickets;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.GiftRecord;
import dev.usher.seats.proto.RedirectTickets;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives tickets and vouchers new codes after their mail has moved, and mails each night again. The
 * call that has moved the mail does this itself. If that call breaks off, the leader of the system
 * group goes on. A code is replaced once for each version of its purchase's link, so every step can
 * be repeated.
 *
 * @param timeout of one step
 */
public record CodeReplacement(AccountDirectoryClient directory, SeatGroups seats, Duration timeout)
    implements RecoveryTask<OldCodes> {
  /** How many of a user's newest bookings in each group, and of its orders, are looked at. */
  public static final int MAX_PURCHASES = 2_000;

  /** How long after the end of a show its tickets are still mailed. */
  private static final Duration LATECOMERS = Duration.ofHours(12);

  private static final int MAX_PER_READ = 100;
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(2),
          Duration.ofSeconds(5),
          new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30)),
          4);

  /**
   * What a user's codes have come to.
   *
   * @param mailed the purchases that get a mail with their new codes and links
   * @param withOldCodes the bookings with a coming ticket that has used up its reissues
   */
  public record Result(boolean isComplete, Set<BookingRef> mailed, List<BookingRef> withOldCodes) {}

  /**
   * @param isComing whether its show is not over, so that new tickets are worth a mail
   */
  private record Purchase(BookingRecord booking, boolean hasValidTickets, boolean isComing) {
    BookingRef ref() {
      return BookingRefs.of(booking);
    }
  }

  public CodeReplacement(AccountDirectoryClient directory, SeatGroups seats) {
    this(directory, seats, Duration.ofSeconds(10));
  }

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public String key(OldCodes codes) {
    return "users/" + codes.getUserId();
  }

  @Override
  public CompletionStage<List<OldCodes>> find(Set<String> waiting) {
    return directory.replica().isLeader()
        ? directory
            .replica()
            .readStale(view ->
                view.oldCodes()
                    .filter(codes -> !waiting.contains(key(codes)))
                    .limit(MAX_PER_READ)
                    .toList())
        : CompletableFuture.completedStage(List.of());
  }

  @Override
  public CompletionStage<Boolean> complete(OldCodes codes) {
    return replace(codes.getUserId(), Set.of()).thenApply(Result::isComplete);
  }

  /**
   * Replaces the user's old codes, if it has any.
   *
   * @param done the purchases that the caller has renewed and mailed itself
   */
  public CompletionStage<Result> replace(String userId, Set<BookingRef> done) {
    record Found(User user, OldCodes codes) {}
    return directory
        .read(
            view ->
                view.oldCodesOf(userId)
                    .flatMap(codes -> view.user(userId).map(user -> new Found(user, codes))),
            timeout)
        .thenCompose(found ->
            found
                .map(each -> replace(each.user(), each.codes(), done))
                .orElse(CompletableFuture.completedStage(new Result(true, Set.of(), List.of()))));
  }

  private CompletionStage<Result> replace(User user, OldCodes codes, Set<BookingRef> done) {
    return seats
        .readEach((number, view) -> purchasesOf(user, view), timeout)
        .thenCompose(groups -> {
          var covered =
              groups.stream()
                  .flatMap(List::stream)
                  .filter(each -> covers(codes, user, each.booking()))
                  .toList();
          var moved = covered.stream().filter(each -> !done.contains(each.ref())).toList();
          var stuck =
              covered.stream().filter(each -> keepsOldCode(user, each)).map(Purchase::ref).toList();
          var coming =
              moved.stream()
                  .filter(each -> each.hasValidTickets() && each.isComing())
                  .map(Purchase::booking)
                  .filter(booking -> booking.getUserId().equals(user.userId()))
                  .toList();
          return PurchaseReader.read(coming, seats, timeout)
              .thenApply(purchases -> new NightMails(user, coming, purchases::of))
              .thenCompose(nights ->
                  withVouchers(moved)
                      .thenCompose(ids -> replace(user, codes, moved, ids, nights, stuck)));
        });
  }

  private static boolean keepsOldCode(User user, Purchase purchase) {
    var booking = purchase.booking();
    int version = ofTickets(user, purchase.ref(), "").getAddressVersion();
    return purchase.hasValidTickets()
        && purchase.isComing()
        && TicketHolders.seatsOf(booking, user.userId()).stream()
            .filter(id -> ScannedTickets.redemption(booking, id).isEmpty())
            .filter(id -> !TicketHolders.canReissue(booking, id))
            .anyMatch(id ->
                TicketHolders.history(booking, id).stream()
                    .filter(issue -> issue.getHolderId().equals(user.userId()))
                    .noneMatch(issue -> issue.getAddressVersion() >= version));
  }

  private static List<Purchase> purchasesOf(User user, SeatGroupView view) {
    var newest = UserBookingsQuery.newest(user.userId(), MAX_PURCHASES);
    return Stream.of(
            view.bookingsOf(newest),
            view.bookingsOf(newest.atEvent(BookingName.ORDERS)),
            view.bookingsSentTo(user.userId()))
        .flatMap(List::stream)
        .map(booking ->
            new Purchase(booking, hasValidTickets(user, booking, view), isComing(booking, view)))
        .toList();
  }

  private static boolean hasValidTickets(User user, BookingRecord booking, SeatGroupView view) {
    return !booking.hasOrder()
        && BookingStatus.hasTickets(booking)
        && !view.status(booking).isArchived()
        && TicketHolders.seatsOf(booking, user.userId()).stream()
            .anyMatch(seatId -> ScannedTickets.redemption(booking, seatId).isEmpty());
  }

  private static boolean isComing(BookingRecord booking, SeatGroupView view) {
    return view.event(booking.getEventId())
        .map(event ->
            LATECOMERS.plusMinutes(event.row().getDurationMinutes()).toMillis()
                + event.startTimeMs())
        .filter(endMs -> endMs > view.timeMs())
        .isPresent();
  }

  private static boolean covers(OldCodes codes, User user, BookingRecord booking) {
    var named = codes.getBookingsList();
    return named.contains(User.bookingKey(booking.getEventId(), booking.getBookingId()))
        || (!user.keepsAddressFor(booking.getEventId(), booking.getBookingId())
            && (codes.getAtOwnAddress()
                || named.contains(User.bookingKey(BookingName.ORDERS, booking.getOrderId()))));
  }

  /** Returns the ids of these purchases' vouchers that can be spent, now or after a refund. */
  private CompletionStage<Set<String>> withVouchers(List<Purchase> purchases) {
    var ids = purchases.stream().flatMap(each -> voucherIds(each.booking())).toList();
    return seats
        .groupOf(BookingName.ORDERS)
        .read(
            view ->
                ids.stream()
                    .flatMap(id -> view.orders().voucher(id).stream())
                    .filter(voucher -> !voucher.record().getVoided())
                    .map(voucher -> voucher.record().getVoucherId())
                    .collect(Collectors.toSet()),
            timeout);
  }

  /** Replaces all codes first, since a mail shows the codes that are valid when it is sent. */
  private CompletionStage<Result> replace(
      User user,
      OldCodes codes,
      List<Purchase> moved,
      Set<String> voucherIds,
      NightMails nights,
      List<BookingRef> withOldCodes) {
    var staffId = codes.getStaffUserId();
    var refs = moved.stream().map(Purchase::ref).collect(Collectors.toSet());
    var steps = new ArrayList<Supplier<CompletionStage<Boolean>>>();
    var toMail = new LinkedHashSet<BookingRef>();
    var withNight = new HashSet<BookingRef>();
    var mailed = new HashSet<BookingRef>();
    var renewed = new HashSet<BookingRef>();
    for (var each : moved) {
      var booking = each.booking();
      var tickets = ofTickets(user, each.ref(), staffId);
      if (!booking.getUserId().equals(user.userId())) {
        // The new issue of tickets that were sent on is mailed to their holder by itself.
        if (each.hasValidTickets()) {
          steps.add(() -> propose("", tickets.setHolderId(user.userId())));
          mailed.add(each.ref());
        }
        continue;
      }
      var vouchers = voucherIds(booking).filter(voucherIds::contains).toList();
      for (var id : vouchers) {
        steps.add(() -> propose(BookingName.ORDERS, "", ofVoucher(id, tickets.build())));
      }
      if (each.hasValidTickets()) {
        steps.add(() -> propose("", tickets.clone().setWithOrder(true)));
        renewed.add(each.ref());
      }
      if ((each.hasValidTickets() && each.isComing()) || !vouchers.isEmpty()) {
        boolean hasOwnMail = Orders.isPart(booking) && refs.contains(orderOf(booking));
        var first = hasOwnMail ? booking : nights.firstOf(booking);
        boolean isInOrder = Orders.isPart(first) && refs.contains(orderOf(first));
        if (isInOrder || !vouchers.isEmpty() || !isMailed(booking, tickets.getAddressVersion())) {
          var carrier = isInOrder ? orderOf(first) : BookingRefs.of(first);
          toMail.add(carrier);
          if (!first.equals(booking)) {
            withNight.add(carrier);
          }
        }
        mailed.add(each.ref());
      }
    }
    for (var ref : toMail) {
      var key = "NewCodes/" + codes.getRevision() + "/" + BookingRefs.name(ref);
      var tickets = ofTickets(user, ref, staffId).setWholeNight(withNight.contains(ref));
      if (renewed.contains(ref)) {
        // Each renewal mails the purchase's credit, so this step must not be a second one.
        tickets.clearAddressVersion();
      }
      steps.add(() -> propose(key, tickets));
    }
    mailed.addAll(toMail);
    steps.add(() -> forget(codes));
    CompletionStage<Boolean> all = CompletableFuture.completedStage(true);
    for (var step : steps) {
      all =
          all.thenCompose(isDone -> isDone ? step.get() : CompletableFuture.completedStage(false));
    }
    return all.thenApply(isComplete -> new Result(isComplete, mailed, withOldCodes));
  }

  private static BookingRef orderOf(BookingRecord part) {
    return Orders.ref(part.getOrderId());
  }

  /**
   * Whether a call has renewed and mailed the tickets before it broke off. Only a renewal with a
   * mail of its own ends the link.
   */
  private static boolean isMailed(BookingRecord booking, int addressVersion) {
    return addressVersion > 0
        && booking.getIssuesList().stream()
            .filter(issue -> issue.getHolderId().equals(booking.getUserId()))
            .anyMatch(issue -> issue.getEndsLink() && issue.getAddressVersion() >= addressVersion);
  }

  /** Returns the ids of the gifts that an order has bought, and of the credit for its refunds. */
  public static Stream<String> voucherIds(BookingRecord purchase) {
    return Stream.concat(
            purchase.getOrder().getGiftsList().stream().map(GiftRecord::getVoucherId),
            RefundTrail.alone(purchase).all().stream()
                .filter(share -> share.destination() == RefundTrail.Destination.CREDIT)
                .map(share -> share.refund().getVoucherId()))
        .distinct();
  }

  /** Returns the command that renews a purchase's tickets for its present link, and mails it. */
  public static RedirectTickets.Builder ofTickets(User user, BookingRef purchase, String staffId) {
    return RedirectTickets.newBuilder()
        .setEventId(purchase.getEventId())
        .setBookingId(purchase.getBookingId())
        .setStaffUserId(staffId)
        .setAddressVersion(
            user.linkVersionOf(User.bookingKey(purchase.getEventId(), purchase.getBookingId())));
  }

  /** Returns the command that renews a voucher together with the tickets of its purchase. */
  public static SeatCommand ofVoucher(String voucherId, RedirectTickets tickets) {
    var command = SeatCommand.newBuilder();
    command
        .getChangeVoucherBuilder()
        .setVoucherId(voucherId)
        .setStaffUserId(tickets.getStaffUserId())
        .setReplaceCode(true)
        .setAddressVersion(tickets.getAddressVersion());
    return command.build();
  }

  private CompletionStage<Boolean> propose(String key, RedirectTickets.Builder tickets) {
    return propose(
        tickets.getEventId(), key, SeatCommand.newBuilder().setRedirectTickets(tickets).build());
  }

  /** A refusal ends a step too: the purchase is gone, or the house sends no mail. */
  private CompletionStage<Boolean> propose(String eventId, String key, SeatCommand command) {
    return SeatGroups.propose(seats.groupOf(eventId), key, command, timeout)
        .thenApply(outcome ->
            outcome instanceof SeatOutcome.Applied || outcome instanceof SeatOutcome.Refused);
  }

  private CompletionStage<Boolean> forget(OldCodes codes) {
    var command = DirectoryCommand.newBuilder();
    command.getCodesReplacedBuilder().setUserId(codes.getUserId()).setRevision(codes.getRevision());
    return directory
        .proposeIdempotent(command.build(), timeout)
        .thenApply(AccountDirectoryOutcome.Applied.class::isInstance);
  }
}
