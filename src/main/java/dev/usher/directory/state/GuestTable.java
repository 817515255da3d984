package dev.usher.directory.state;

import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.BookingAddresses;
import dev.usher.directory.UserChanges;
import dev.usher.directory.proto.AccountState;
import dev.usher.directory.proto.SiteUser;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The users without a password. Their addresses are not unique, and they take no place of an
 * account.
 *
 * <p>A guest without an address and a name cannot have bought anything, unless it is a stand-in. So
 * the state machine erases it by itself. Whether the others are still needed is known only to the
 * seat groups; see {@code ReviewGuests}.
 */
final class GuestTable {
  private static final Set<String> ROLES = Set.of("CUSTOMER");
  static final Comparator<User> BY_REVIEW =
      Comparator.comparingLong(GuestTable::reviewMs).thenComparing(User::userId);

  private final TreeMap<String, User> guests = new TreeMap<>();
  private final TreeSet<User> unknown = new TreeSet<>(BY_REVIEW);
  private final TreeSet<User> known = new TreeSet<>(BY_REVIEW);
  private final BookingAddresses addresses = new BookingAddresses();
  private final ImportKeys importKeys = new ImportKeys();
  // A hash map: never iterate over it, its order may differ between replicas.
  private final Map<SiteUser, String> idsBySiteUser = new HashMap<>();
  private final UserChanges changes;
  private int customers;

  GuestTable(UserChanges changes) {
    this.changes = changes;
  }

  static long reviewMs(User guest) {
    return guest.account().getReviewMillis();
  }

  void create(long timeMs, String userId, String language) {
    var account =
        AccountState.newBuilder()
            .setGuest(true)
            .setLanguage(language)
            .setReviewMillis(timeMs + AccountDirectoryLimits.FIRST_GUEST_REVIEW.toMillis());
    put(new User(userId, "", "", "", ROLES, timeMs, 0, 0, account.build()));
  }

  void put(User guest) {
    changes.add(guest.userId());
    unindex(guests.put(guest.userId(), guest));
    boolean isKnown = guest.hasEmail() || !guest.displayName().isEmpty() || guest.isStandIn();
    (isKnown ? known : unknown).add(guest);
    addresses.add(guest);
    importKeys.add(guest);
    if (guest.isSiteBuyer()) {
      idsBySiteUser.put(guest.account().getSiteUser(), guest.userId());
    }
    customers += guest.isCustomer() ? 1 : 0;
  }

  void remove(String userId) {
    changes.add(userId);
    unindex(guests.remove(userId));
  }

  private void unindex(@Nullable User guest) {
    if (guest != null) {
      unknown.remove(guest);
      known.remove(guest);
      addresses.remove(guest);
      importKeys.remove(guest);
      idsBySiteUser.remove(guest.account().getSiteUser());
      customers -= guest.isCustomer() ? 1 : 0;
    }
  }

  Optional<User> find(String userId) {
    return Optional.ofNullable(guests.get(userId));
  }

  Optional<User> find(SiteUser id) {
    return Optional.ofNullable(idsBySiteUser.get(id)).map(guests::get);
  }

  /** Also has the accounts that were guests. */
  BookingAddresses addresses() {
    return addresses;
  }

  /** The index has the accounts too. */
  ImportKeys importKeys() {
    return importKeys;
  }

  Optional<User> oldestUnknown() {
    return unknown.isEmpty() ? Optional.empty() : Optional.of(unknown.first());
  }

  List<User> toReview(long timeMs, int limit) {
    return known.stream().takeWhile(guest -> reviewMs(guest) <= timeMs).limit(limit).toList();
  }

  /** Without the customers. */
  int count() {
    return guests.size() - customers;
  }

  int customerCount() {
    return customers;
  }

  /** By id. */
  Collection<User> all() {
    return guests.values();
  }

  Collection<User> after(String userId) {
    return guests.tailMap(userId, false).values();
  }

  void clear() {
    guests.clear();
    unknown.clear();
    known.clear();
    addresses.clear();
    importKeys.clear();
    idsBySiteUser.clear();
    customers = 0;
  }
}
