package dev.usher.app.account;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.MailRecord;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.UserAtAddress;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The users and purchases that one customer, guest or account has at one email address. A person
 * with two addresses has two records, and so does an address that two people share.
 *
 * <p>A change of address, an export or an erasure begins with one person, and then includes or
 * leaves out each record as a whole. {@link MailRecords} finds the records, and gives each its
 * {@link Kind}.
 *
 * @param customerId the customer into which the first user is merged, or else that user's own id
 * @param hasOtherName whether {@code name} differs from the name of the person with whom the action
 *     began. The record may then be a partner's.
 * @param users the record's users, at least one. The id of the first is in the record's {@link
 *     #key}.
 * @param mailedIds the ids of the users whose default address is {@code email}. A purchase without
 *     an address of its own is mailed to its user's default address.
 * @param purchases the users' purchases that are mailed to {@code email}; empty until {@link #with}
 *     has added them
 */
record PersonRecord(
    String customerId,
    String name,
    boolean hasOtherName,
    List<User> users,
    Set<String> mailedIds,
    String email,
    Kind kind,
    List<Held> purchases) {
  private static final int MAX_SHOWS = 10;

  /** Whether an action on a person, such as a change of address, includes the record. */
  enum Kind {
    /** The record is the person's own. A change of address always includes it. */
    OWN,
    /** The record is included, unless the caller excludes it. */
    FOLLOWS,
    /** The record counts as {@link #FOLLOWS} if it has a purchase, and else as {@link #STAYS}. */
    FOLLOWS_IF_BOUGHT,
    /** The record is included only if staff choose it. */
    STAYS,
    /**
     * The record is another account, and the address is its login. No other person's move changes
     * that address; staff must give the account back to its owner.
     */
    ACCOUNT
  }

  /**
   * A booking or an order of one user.
   *
   * @param show the booking's event; absent if the event has begun, or if the booking has no seats
   */
  record Held(User user, BookingRecord booking, Optional<SeatGroupView.Event> show) {
    boolean hasOwnSeats() {
      return !TicketHolders.seatsOf(booking, user.userId()).isEmpty();
    }
  }

  UserAtAddress key() {
    return UserAtAddress.newBuilder().setUserId(users.getFirst().userId()).setEmail(email).build();
  }

  /** Whether the record is included by default. False for the person's own record. */
  boolean follows() {
    return kind == Kind.FOLLOWS || (kind == Kind.FOLLOWS_IF_BOUGHT && !purchases.isEmpty());
  }

  /** Returns a copy that has those of the given purchases that are mailed to this address. */
  PersonRecord with(List<Held> ofUsers) {
    var here = ofUsers.stream().filter(this::isMailedHere).toList();
    return new PersonRecord(customerId, name, hasOtherName, users, mailedIds, email, kind, here);
  }

  private boolean isMailedHere(Held held) {
    var address = PurchaseAddress.emailOf(held.user(), held.booking());
    return address.isEmpty() ? mailedIds.contains(held.user().userId()) : address.equals(email);
  }

  /**
   * Returns the record as the API shows it, with its first coming events.
   *
   * @param ownCustomerId the customer with whom the action began
   * @param forStaff whether staff read the result. A buyer sees the record's name only if it
   *     differs from the buyer's own.
   */
  MailRecord describe(String ownCustomerId, boolean forStaff) {
    var shows =
        purchases.stream()
            .filter(Held::hasOwnSeats)
            .flatMap(held -> held.show().stream())
            .distinct()
            .sorted(Comparator.comparingLong(SeatGroupView.Event::startTimeMs))
            .toList();
    var first = users.getFirst();
    var described =
        MailRecord.newBuilder()
            .setOwn(kind == Kind.OWN)
            .setFollows(kind == Kind.OWN || follows())
            .setDisplayName(forStaff || hasOtherName ? name : "")
            .setOtherName(hasOtherName)
            .setSameCustomer(forStaff && customerId.equals(ownCustomerId))
            .setAccount(!first.guest() && first.email().equals(email))
            .setShowCount(shows.size())
            .setHasVouchers(
                purchases.stream()
                    .anyMatch(
                        held -> CodeReplacement.voucherIds(held.booking()).findAny().isPresent()));
    described.getKeyBuilder().setUser(ResourceNames.user(first.userId())).setEmail(email);
    shows.stream().limit(MAX_SHOWS).forEach(show -> described.addShows(describe(show)));
    return described.build();
  }

  static MailRecord.Show.Builder describe(SeatGroupView.Event show) {
    return MailRecord.Show.newBuilder()
        .setEvent(ResourceNames.event(show.eventId()))
        .setDisplayName(show.displayName())
        .setStartTime(Timestamps.fromMillis(show.startTimeMs()))
        .setTimeZone(show.zoneName());
  }
}
