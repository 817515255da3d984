package dev.usher.grpc.account;

import com.google.common.collect.Lists;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.MailRecord;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.BookingAddress;
import dev.usher.directory.proto.UserAtAddress;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what a move of a person's mail can take along, and what follows without being named. A
 * <em>record</em> is what one customer or guest has at one address.
 *
 * <p>An account takes along what it lists: the purchases of guests at its confirmed address. Staff
 * are shown every record at the person's addresses, since they know who is who.
 */
final class MailRecords {
  private static final int MAX_SHOWS = 10;

  /** A purchase, with its show if that has not begun and the user has seats for it. */
  record Held(BookingRecord booking, Optional<SeatGroupView.Event> show) {}

  /** A record. The first of its users names it. */
  record Found(
      String customerId,
      String name,
      List<User> users,
      String email,
      Kind kind,
      List<Held> purchases) {
    UserAtAddress key() {
      return UserAtAddress.newBuilder()
          .setUserId(users.getFirst().userId())
          .setEmail(email)
          .build();
    }

    boolean follows() {
      return kind == Kind.FOLLOWS || (kind == Kind.FOLLOWS_IF_BOUGHT && !purchases.isEmpty());
    }
  }

  enum Kind {
    OWN,
    FOLLOWS,
    FOLLOWS_IF_BOUGHT,
    STAYS
  }

  private final AccountDirectoryView view;
  private final User person;
  private final String customerId;
  private final Map<List<String>, Found> found = new LinkedHashMap<>();

  private MailRecords(AccountDirectoryView view, User person) {
    this.view = view;
    this.person = person;
    this.customerId = customerOf(person);
  }

  /** Returns an account's own record, and those that it lists by its confirmed address. */
  static List<Found> ofAccount(User account, CallContext call) {
    var records =
        call.readDirectory(
            view -> {
              var search = new MailRecords(view, account);
              search.addOwn(List.of(account), account.email());
              if (account.emailConfirmed()) {
                search.addListed(Kind.FOLLOWS_IF_BOUGHT);
              }
              return search.all();
            });
    return withPurchases(records, false, call).stream()
        .filter(each -> each.kind() == Kind.OWN || each.follows())
        .toList();
  }

  /**
   * Returns what staff can give back with an account. What the account has taken along follows, and
   * so do its duplicates. The guests at its address follow only if it has never had another, since
   * a thief's address may have the thief's own purchases.
   */
  static List<Found> ofStolenAccount(User account, CallContext call) {
    var records =
        call.readDirectory(
            view -> {
              var search = new MailRecords(view, account);
              var former = account.account().getFormerEmailsList();
              search.addOwn(List.of(account), account.email());
              for (var taken : account.account().getTakenAlongList()) {
                view.user(taken.getUserId())
                    .filter(user -> addressesOf(user).anyMatch(taken.getEmail()::equals))
                    .ifPresent(user -> search.add(user, taken.getEmail(), Kind.FOLLOWS));
              }
              if (account.emailConfirmed() && former.isEmpty()) {
                search.addListed(Kind.FOLLOWS_IF_BOUGHT);
              }
              Stream.concat(Stream.of(account.email()), former.stream())
                  .forEach(email -> search.addAllAt(email, Kind.FOLLOWS));
              return search.all();
            });
    return withPurchases(records, true, call);
  }

  /**
   * Returns a guest's own record, its customer's other addresses, and the other records at the
   * wrong address.
   *
   * @param wrong the address that is corrected; absent for the guest's own
   */
  static List<Found> ofGuest(User guest, Optional<String> wrong, CallContext call) {
    var records =
        call.readDirectory(
            view -> {
              var search = new MailRecords(view, guest);
              var own = view.contactOf(guest.userId(), "", "").orElseThrow();
              var email = wrong.orElse(own.email());
              if (email.equals(own.email())) {
                search.addCustomer(own.users(), email);
              }
              for (var user : own.users()) {
                addressesOf(user).forEach(other -> search.add(user, other, Kind.STAYS));
              }
              search.addAllAt(email, Kind.STAYS);
              return search.all();
            });
    return withPurchases(records, true, call);
  }

  /** Returns the addresses that a user has given as a guest. */
  private static Stream<String> addressesOf(User user) {
    return Stream.concat(
            Stream.of(user.email()).filter(any -> user.guest()),
            user.account().getBookingAddressesList().stream().map(BookingAddress::getEmail))
        .filter(email -> !email.isEmpty());
  }

  private void addOwn(List<User> users, String email) {
    var name = view.contactOf(customerId).orElseThrow().name();
    // An account's duplicates are a record of their own, since it may not reach them.
    found.put(
        List.of(person.guest() ? customerId : "", email),
        new Found(customerId, name, users, email, Kind.OWN, List.of()));
  }

  /**
   * Adds the guest's own record, and one for each other user of its customer at the same address.
   * Those follow, but a merge may have joined two people who share a mailbox.
   */
  private void addCustomer(List<User> users, String email) {
    var apart =
        users.stream()
            .filter(user -> user.guest() && user.hasEmail() && user.email().equals(email))
            .filter(user -> !user.userId().equals(person.userId()))
            .toList();
    addOwn(users.stream().filter(user -> !apart.contains(user)).toList(), email);
    for (var user : apart) {
      found.put(
          List.of(customerId, email, user.userId()),
          new Found(customerId, user.displayName(), List.of(user), email, Kind.FOLLOWS, List.of()));
    }
  }

  /** A purchase of another account stays: that account would read the new address. */
  private void addListed(Kind kind) {
    guestsAt(person.email())
        .filter(user -> user.guest() && !user.account().getDisabled())
        .forEach(user -> add(user, person.email(), isDuplicate(user) ? Kind.FOLLOWS : kind));
  }

  private void addAllAt(String email, Kind ofDuplicates) {
    guestsAt(email)
        .forEach(user -> add(user, email, isDuplicate(user) ? ofDuplicates : Kind.STAYS));
  }

  private Stream<User> guestsAt(String email) {
    return view.guestsByEmail(email)
        .limit(BookingAccess.MAX_GUESTS)
        .filter(user -> person.guest() || !user.userId().equals(person.userId()));
  }

  private boolean isDuplicate(User user) {
    return customerOf(user).equals(customerId);
  }

  private static String customerOf(User user) {
    return user.mergedInto().isEmpty() ? user.userId() : user.mergedInto();
  }

  /** The first kind that is given for a record stays. */
  private void add(User user, String email, Kind kind) {
    var id = customerOf(user);
    found.computeIfAbsent(
        List.of(id, email),
        key -> {
          var contact = view.contactOf(id).orElseThrow();
          var others =
              contact.users().stream()
                  .filter(each -> !each.equals(user) && addressesOf(each).anyMatch(email::equals))
                  .filter(each -> person.guest() || !each.userId().equals(person.userId()));
          var users = Stream.concat(Stream.of(user), others).toList();
          return new Found(id, contact.name(), users, email, kind, List.of());
        });
  }

  private List<Found> all() {
    return List.copyOf(found.values());
  }

  /**
   * Reads the records' purchases. A guest who has bought nothing is left out, unless staff have
   * saved it.
   *
   * @param withReceived whether tickets count that a friend has sent. No account lists those.
   */
  private static List<Found> withPurchases(
      List<Found> records, boolean withReceived, CallContext call) {
    record Owned(String userId, Held held) {}
    var users = records.stream().flatMap(each -> each.users().stream()).distinct().toList();
    var byUser = new HashMap<String, List<Held>>();
    for (var part : Lists.partition(users, BookingAccess.USERS_PER_READ)) {
      call.readAll(
              view ->
                  part.stream()
                      .flatMap(
                          user ->
                              purchasesOf(user, withReceived, view)
                                  .map(held -> new Owned(user.userId(), held)))
                      .toList(),
              Comparator.comparing(Owned::userId))
          .forEach(
              each ->
                  byUser.computeIfAbsent(each.userId(), id -> new ArrayList<>()).add(each.held()));
    }
    return records.stream()
        .map(each -> withPurchases(each, byUser))
        .filter(
            each ->
                each.kind() == Kind.OWN
                    || each.follows()
                    || !each.purchases().isEmpty()
                    || each.users().stream().anyMatch(User::isCustomer))
        .limit(AccountDirectoryLimits.MAX_FOLLOWERS)
        .toList();
  }

  private static Found withPurchases(Found record, Map<String, List<Held>> byUser) {
    var purchases = new ArrayList<Held>();
    for (var user : record.users()) {
      for (var held : byUser.getOrDefault(user.userId(), List.of())) {
        var email = PurchaseAddress.emailOf(user, held.booking());
        if (email.equals(record.email()) || (email.isEmpty() && record.kind() == Kind.OWN)) {
          purchases.add(held);
        }
      }
    }
    return new Found(
        record.customerId(),
        record.name(),
        record.users(),
        record.email(),
        record.kind(),
        purchases);
  }

  private static Stream<Held> purchasesOf(User user, boolean withReceived, SeatGroupView view) {
    var newest = UserBookingsQuery.newest(user.userId(), CodeReplacement.MAX_PURCHASES);
    return Stream.of(
            view.bookingsOf(newest).stream(),
            view.bookingsOf(newest.atEvent(BookingName.ORDERS)).stream(),
            LinkRevocation.unpaidOrders(view, user),
            view.bookingsSentTo(user.userId()).stream().filter(any -> withReceived))
        .flatMap(each -> each)
        .map(
            booking ->
                new Held(
                    booking,
                    view.event(booking.getEventId())
                        .filter(event -> event.startTimeMs() > view.timeMs())
                        .filter(any -> BookingStatus.hasSeats(booking))
                        .filter(any -> !TicketHolders.seatsOf(booking, user.userId()).isEmpty())));
  }

  /**
   * @param customerId the customer whose mail moves
   */
  static MailRecord describe(Found record, String customerId, boolean forStaff) {
    var shows =
        record.purchases().stream()
            .flatMap(held -> held.show().stream())
            .distinct()
            .sorted(Comparator.comparingLong(SeatGroupView.Event::startTimeMs))
            .toList();
    var described =
        MailRecord.newBuilder()
            .setOwn(record.kind() == Kind.OWN)
            .setFollows(record.kind() == Kind.OWN || record.follows())
            .setShowCount(shows.size())
            .setHasVouchers(
                record.purchases().stream()
                    .anyMatch(
                        held -> CodeReplacement.voucherIds(held.booking()).findAny().isPresent()));
    described
        .getKeyBuilder()
        .setUser(ResourceNames.user(record.key().getUserId()))
        .setEmail(record.email());
    if (forStaff) {
      described
          .setDisplayName(record.name())
          .setSameCustomer(record.customerId().equals(customerId));
    }
    for (var show : shows.subList(0, Math.min(shows.size(), MAX_SHOWS))) {
      described
          .addShowsBuilder()
          .setEvent(ResourceNames.event(show.eventId()))
          .setDisplayName(show.displayName())
          .setStartTime(Timestamps.fromMillis(show.startTimeMs()))
          .setTimeZone(show.zoneName());
    }
    return described.build();
  }
}
