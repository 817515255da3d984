package dev.usher.directory;

import dev.usher.directory.integration.ApiKeyView;
import dev.usher.directory.proto.AccountState;
import dev.usher.directory.proto.ApiKeyState;
import dev.usher.directory.proto.BookingAddress;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.DoctorReport;
import dev.usher.directory.proto.EndedLinks;
import dev.usher.directory.proto.JournalEvent;
import dev.usher.directory.proto.JournalSnapshot;
import dev.usher.directory.proto.OldCodes;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.directory.proto.ReservationContact;
import dev.usher.directory.proto.SaveCustomer;
import dev.usher.directory.proto.SiteUser;
import dev.usher.directory.proto.UpdateUser;
import dev.usher.directory.proto.WebhookState;
import dev.usher.directory.room.RoomView;
import dev.usher.directory.till.ShiftView;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.ContentEtag;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Read access to the live state of the system group. Use it only inside a query of a {@code
 * Replica}; the returned values are immutable and may be kept.
 */
public interface AccountDirectoryView {
  long revision();

  /** Log time in milliseconds since 1970. */
  long timeMs();

  /** Accounts, without guests. */
  int userCount();

  /** An account, a guest, or the service account of an API key. */
  Optional<User> user(String userId);

  /** The customer into which a user is merged, or else that user. */
  default Optional<User> customerOf(String userId) {
    return user(userId).map(user -> user(user.mergedInto()).orElse(user));
  }

  /** How to reach the person behind a user. */
  default Optional<Contact> contactOf(String userId) {
    return customerOf(userId).map(this::recordOf);
  }

  /**
   * How to reach that person about one purchase: at the address of the purchase, and with what its
   * reservation and its receipt add.
   */
  default Optional<Contact> contactOf(String userId, String eventId, String bookingId) {
    var receipt =
        receiptBuyer(eventId, bookingId)
            .filter(row -> row.getUserId().equals(userId))
            .orElse(ReceiptBuyer.getDefaultInstance());
    return customerOf(userId)
        .map(customer ->
            recordOf(customer)
                .at(user(userId).orElseThrow(), eventId, bookingId)
                .with(reservationContact(eventId, bookingId), receipt));
  }

  /**
   * Since when a user's mail has gone where it goes now, as far as staff have changed that. A user
   * without an address may have got one by the last merge.
   */
  default long mailboxSinceMs(String userId) {
    return user(userId)
        .map(user ->
            Math.max(
                user.account().getCorrectedTimeMillis(),
                user.hasEmail()
                    ? 0
                    : customerOf(userId).orElseThrow().account().getProfile().getEditTimeMillis()))
        .orElse(0L);
  }

  /** What staff see and edit under this user's id. A duplicate has only its own texts. */
  default Contact recordOf(User user) {
    return recordOf(withDuplicates(user));
  }

  /** The texts of only these users: a customer, and then some of its duplicates. */
  default Contact recordOf(List<User> users) {
    return Contact.of(users, this);
  }

  /**
   * The command after which {@link #recordOf} has the wanted texts. What a duplicate has supplied,
   * and staff have left as it was, is not copied.
   */
  default SaveCustomer toStore(User user, SaveCustomer wanted) {
    return new MergedTexts(withDuplicates(user), this).toStore(wanted);
  }

  /** The ids of the user's customer and all its duplicates; only this id if it is unknown. */
  default List<String> idsOfCustomer(String userId) {
    return customerOf(userId)
        .map(customer -> withDuplicates(customer).stream().map(User::userId).toList())
        .orElse(List.of(userId));
  }

  /** The user, and then those that are merged into it. */
  default List<User> withDuplicates(User user) {
    var ids = user.mergedInto().isEmpty() ? user.mergedIds() : List.<String>of();
    return Stream.concat(Stream.of(user), ids.stream().flatMap(id -> user(id).stream())).toList();
  }

  /**
   * The users that gave this address as guests, for themselves or for one booking, the newest
   * first. Some may be accounts by now. Do not keep the stream.
   *
   * @param email in lower case
   */
  Stream<User> guestsByEmail(String email);

  /**
   * Everybody whose mail goes to this address: the buyer's account with this login, and then the
   * newest {@link #guestsByEmail}. Each is followed by its borrowers. Do not keep the stream.
   *
   * @param email in lower case
   */
  Stream<User> usersAt(String email, int maxGuests);

  /** The users who have no address, and are mailed at this user's. */
  List<User> borrowersOf(User lender);

  /** Where mail goes about those purchases of a user that have no address; may be empty. */
  String mailboxOf(User user);

  /** The users of the sales to nobody whose customer was named afterwards as this one. */
  default List<User> standInsOf(User customer) {
    return customer.mergedIds().stream()
        .flatMap(id -> user(id).stream())
        .filter(user -> user.standsFor().equals(customer.userId()))
        .toList();
  }

  /** Whether this id was that of a stand-in, which has been erased with its customer. */
  boolean wasStandIn(String userId);

  /** The codes that moves of mail have left to replace, by user. Do not keep the stream. */
  Stream<OldCodes> oldCodes();

  Optional<OldCodes> oldCodesOf(String userId);

  /** The buyer whom a site knows by this id. */
  Optional<User> siteBuyer(SiteUser id);

  /** The ids of the erased buyers that the ledger has yet to record, oldest first. */
  List<String> erasedBuyers(int limit);

  /** The user whose {@code ImportMarks} have this key. */
  default Optional<User> userByImportKey(String key) {
    return idsByImportKey(key).stream().findFirst().flatMap(this::user);
  }

  /** The ids of all users with this key, the lowest first. */
  List<String> idsByImportKey(String key);

  /**
   * The users whose own row, receipts or reservations have changed on this node since the mark.
   *
   * @param mark null for a reader that has none yet
   */
  UserChanges.Batch userChangesSince(UserChanges.@Nullable Mark mark);

  /** Guests with an address or a name whose review is due at this time, the longest due first. */
  List<User> guestsToReview(long timeMs, int limit);

  /** The same for accounts that expire. */
  List<User> accountsToReview(long timeMs, int limit);

  /**
   * The first secret of mailed links, and then the latest that have replaced it. The last one
   * signs. They must not be logged.
   */
  List<Bytes> linkSecrets();

  /**
   * The account with this address; never a guest.
   *
   * @param email in lower case
   */
  Optional<User> userByEmail(String email);

  /** Accounts by id, after the given one; all for an empty id. Do not keep the stream. */
  Stream<User> usersAfter(String userId);

  /** The next accounts and guests by id, after the given one; the first for an empty id. */
  List<User> usersAndGuestsAfter(String userId, int limit);

  /** Whether an account with the role OPERATOR exists that is not disabled. */
  boolean hasOperator();

  /** Those that are not disabled, by id. */
  List<User> operators();

  /** Has no faults if the node has reported none. */
  DoctorReport doctorReport(String node);

  /** A session that has neither ended nor been deleted. */
  Optional<Session> session(Bytes tokenSha256);

  /** A checkout link that has neither ended nor been opened. {@link #session} never finds it. */
  Optional<Session> checkoutLink(Bytes secretSha256);

  /** A user's sessions, the oldest first. */
  List<Session> sessionsOf(String userId);

  Optional<PaymentMethod> paymentMethod(String paymentMethodId);

  default boolean ownsPaymentMethod(String userId, String paymentMethodId) {
    return paymentMethod(paymentMethodId).filter(m -> m.userId().equals(userId)).isPresent();
  }

  /** A user's payment methods, by id. */
  List<PaymentMethod> paymentMethodsOf(String userId);

  JournalView journal();

  /** The keys that sign the codes of tickets. */
  Optional<TicketKeys> ticketKeys();

  HouseSettings house();

  Optional<ReceiptBuyer> receiptBuyer(String eventId, String bookingId);

  /** By event and booking. */
  List<ReceiptBuyer> receiptBuyersOf(String userId);

  /** By event and booking. */
  List<ReservationContact> reservationContactsOf(String userId);

  /** The default instance if there is none. */
  ReservationContact reservationContact(String eventId, String bookingId);

  /** A copy, in the order of their last changes. */
  List<ReservationContact> reservationContacts();

  ShiftView shifts();

  ConsentView consents();

  ApiKeyView apiKeys();

  /** They have secrets, and must not be logged. */
  List<WebhookState> webhookEndpoints();

  default Optional<WebhookState> webhookEndpoint(String endpointId) {
    return webhookEndpoints().stream()
        .filter(row -> row.getEndpointId().equals(endpointId))
        .findFirst();
  }

  RoomView rooms();

  /** Number of rows by table, for metrics. */
  Map<String, Integer> tableSizes();

  /** Estimated heap of each table in bytes, for metrics. */
  Map<String, Long> tableBytes();

  /**
   * @param email empty for a guest who has not given one; see also {@link #hasErasedAddress}
   * @param passwordHash Argon2id, encoded; empty for a guest, and after all links were ended
   * @param roles names without the prefix, for example CUSTOMER
   * @param loginFailures always 0 from {@code ClusterVersion.V3} on
   * @param lockedUntilMs log time before which no login succeeds; 0 when not locked
   */
  record User(
      String userId,
      String email,
      String displayName,
      String passwordHash,
      Set<String> roles,
      long createTimeMs,
      int loginFailures,
      long lockedUntilMs,
      AccountState account) {
    /** The key's service account, which has neither address nor password. */
    public static User ofApiKey(ApiKeyState key) {
      var grant = key.getGrant();
      return new User(
          key.getKeyId(),
          "",
          grant.getDisplayName(),
          "",
          Set.copyOf(grant.getRolesList()),
          key.getCreateTimeMillis(),
          0,
          0,
          AccountState.getDefaultInstance());
    }

    public boolean guest() {
      return account.getGuest();
    }

    /** Whether this guest is a user of a company's own site, which has verified its address. */
    public boolean isSiteBuyer() {
      return account.hasSiteUser();
    }

    public boolean hasEmail() {
      return !email.isEmpty();
    }

    /** Whether this guest is erased, except for its purchases at other addresses. */
    public boolean hasErasedAddress() {
      return email.equals(BookingAddresses.ERASED);
    }

    /**
     * Whether all its purchases are one person's, whatever their addresses. Any other guest is only
     * a browser, in which somebody may have bought for a friend.
     */
    public boolean isOnePerson() {
      return !guest() || isCustomer() || !hasEmail();
    }

    /** How the books name a member of staff or a key. A merge does not change that. */
    public String staffName() {
      return displayName.isEmpty() ? email : displayName;
    }

    /** A language tag such as {@code de} or {@code en-GB}; empty if unknown. */
    public String language() {
      return account.getLanguage();
    }

    public boolean emailConfirmed() {
      return account.getEmailConfirmed();
    }

    /** The address that this account gets once it has confirmed it; empty for none. */
    public String pendingEmail() {
      return account.getPendingEmail();
    }

    /** The address that a confirmation link is mailed to, and confirms. */
    public String emailToConfirm() {
      return pendingEmail().isEmpty() ? email : pendingEmail();
    }

    public boolean hasEmailToConfirm() {
      return !emailConfirmed() || !pendingEmail().isEmpty();
    }

    public boolean hasSecondFactor() {
      return !account.getTotpSecret().isEmpty();
    }

    /**
     * Whether this is a customer's account that anybody could have made with this address.
     * Confirming needs mail, so it means nothing in a cluster without.
     */
    public boolean isUnproved() {
      return !guest()
          && !email.isEmpty()
          && !emailConfirmed()
          && !account.getByOperator()
          && roles.equals(Set.of("CUSTOMER"));
    }

    /** Of what {@link UpdateUser} changes. */
    public String etag() {
      var editable = UpdateUser.newBuilder().setDisabled(account.getDisabled());
      editable.getRolesBuilder().addAllRoles(roles.stream().sorted().toList());
      return ContentEtag.of(editable.build());
    }

    /** The account of a program has an address in the reserved domain "invalid". */
    public boolean isProgram() {
      return email().endsWith(".invalid");
    }

    /** Whether it has a role other than that of a customer. */
    public boolean isStaff() {
      return roles.stream().anyMatch(role -> !role.equals("CUSTOMER"));
    }

    /** Whether it has a profile. */
    public boolean isCustomer() {
      return account.hasProfile();
    }

    /** Not true of staff, of keys, and of guests who have given neither a name nor an address. */
    public boolean mayBeCustomer() {
      return isCustomer()
          || !mergedInto().isEmpty()
          || (roles.size() == 1
              && roles.contains("CUSTOMER")
              && (guest() ? !email.isEmpty() || !displayName.isEmpty() : !email.isEmpty()));
    }

    /** Empty unless it is merged. */
    public String mergedInto() {
      return account.getMergedInto();
    }

    /** Whether it is the user of a sale to nobody, whose customer was named afterwards. */
    public boolean isStandIn() {
      return !standsFor().isEmpty();
    }

    /** The id of the customer whom a stand-in is; empty for any other user. */
    public String standsFor() {
      return account.getStandsFor();
    }

    /**
     * Whether staff can say that this buyer is some customer. It is a stand-in, or the counter
     * knows only its name.
     */
    public boolean isReplaceable() {
      return isStandIn()
          || (guest()
              && !isCustomer()
              && !hasEmail()
              && !displayName.isEmpty()
              && !account.hasImportMarks());
    }

    /** Its own address and those of its purchases. None is empty, but one may be repeated. */
    public Stream<String> addresses() {
      return Stream.concat(
              Stream.of(email),
              account.getBookingAddressesList().stream().map(BookingAddress::getEmail))
          .filter(address -> !BookingAddresses.shown(address).isEmpty());
    }

    public List<String> mergedIds() {
      return account.getProfile().getMergedIdsList();
    }

    /** Of what {@link SaveCustomer} changes. */
    public String profileEtag() {
      var profile = account.getProfile();
      return ContentEtag.of(
          SaveCustomer.newBuilder()
              .setDisplayName(displayName)
              .setPostalAddress(profile.getPostalAddress())
              .setTelephone(profile.getTelephone())
              .setNote(profile.getNote())
              .build());
    }

    /** Also true of staff who took another address while it needed no confirmation. */
    public boolean hasUnprovedAddress() {
      return isUnproved() || (account.getEmailChanged() && !emailConfirmed());
    }

    /** Where this user's mail about a booking goes, and the version of the link in it. */
    public BookingAddress addressOf(String eventId, String bookingId) {
      return BookingAddresses.of(this, bookingKey(eventId, bookingId));
    }

    /** Returns the version of a purchase's link. It is named by {@link #bookingKey}. */
    public int linkVersionOf(String purchase) {
      return BookingAddresses.of(this, purchase).getLinkVersion();
    }

    /** Returns how often the links of a purchase were ended. It is named by {@link #bookingKey}. */
    public int endedLinksOf(String purchase) {
      return account.getEndedLinks().getBookingsList().stream()
          .filter(each -> each.getBooking().equals(purchase))
          .mapToInt(EndedLinks.OfBooking::getCount)
          .sum();
    }

    /** Whether two bookings go to the same address, and their links have ended equally often. */
    public boolean hasSameAddress(String one, String another) {
      var own = BookingAddresses.of(this, one);
      var other = BookingAddresses.of(this, another);
      return own.getEmail().equals(other.getEmail())
          && own.getLinkVersion() == other.getLinkVersion();
    }

    /** Whether two purchases go to the same address. They are named by {@link #bookingKey}. */
    public boolean hasSameEmail(String one, String other) {
      return BookingAddresses.of(this, one)
          .getEmail()
          .equals(BookingAddresses.of(this, other).getEmail());
    }

    /** Whether the address of a purchase is erased. */
    public boolean isErasedFor(String eventId, String bookingId) {
      return addressOf(eventId, bookingId).getEmail().equals(BookingAddresses.ERASED);
    }

    /** Whether a purchase has no address, neither its own nor the user's. */
    public boolean hasNoEmailFor(String eventId, String bookingId) {
      return addressOf(eventId, bookingId).getEmail().isEmpty();
    }

    /**
     * The command that gives new purchases the address of an earlier one; empty if they have it.
     */
    public Optional<DirectoryCommand> passAddressOn(String from, List<String> to) {
      if (hasSameEmail(from, to.getFirst())) {
        return Optional.empty();
      }
      var command = DirectoryCommand.newBuilder();
      command
          .getSetBookingAddressBuilder()
          .setUserId(userId)
          .setBooking(to.getFirst())
          .setEmail(BookingAddresses.of(this, from).getEmail())
          .addAllParts(to.subList(1, to.size()));
      return Optional.of(command.build());
    }

    /** Whether a booking of this user goes to an address that was given as a guest. */
    public boolean isGuestOf(String eventId, String bookingId) {
      return guest() || keepsAddressFor(eventId, bookingId);
    }

    /** Whether an address is stored for this very purchase. It may equal the user's. */
    public boolean keepsAddressFor(String eventId, String bookingId) {
      return BookingAddresses.own(this, bookingKey(eventId, bookingId)).isPresent();
    }

    /** The name of a booking in commands and in {@link BookingAddress}. */
    public static String bookingKey(String eventId, String bookingId) {
      return eventId + "/" + bookingId;
    }

    public User withEmail(String address) {
      return new User(
          userId,
          address,
          displayName,
          passwordHash,
          roles,
          createTimeMs,
          loginFailures,
          lockedUntilMs,
          account);
    }

    public User withDisplayName(String name) {
      return new User(
          userId,
          email,
          name,
          passwordHash,
          roles,
          createTimeMs,
          loginFailures,
          lockedUntilMs,
          account);
    }

    public User withPasswordHash(String hash) {
      return new User(
          userId,
          email,
          displayName,
          hash,
          roles,
          createTimeMs,
          loginFailures,
          lockedUntilMs,
          account);
    }

    public User withRoles(Set<String> newRoles) {
      return new User(
          userId,
          email,
          displayName,
          passwordHash,
          newRoles,
          createTimeMs,
          loginFailures,
          lockedUntilMs,
          account);
    }

    public User withFailures(int failures, long untilMs) {
      return new User(
          userId,
          email,
          displayName,
          passwordHash,
          roles,
          createTimeMs,
          failures,
          untilMs,
          account);
    }

    public User withAccount(AccountState.Builder changed) {
      return new User(
          userId,
          email,
          displayName,
          passwordHash,
          roles,
          createTimeMs,
          loginFailures,
          lockedUntilMs,
          changed.build());
    }

    @Override
    public String toString() {
      return "User[" + userId + "]";
    }
  }

  /**
   * @param expireTimeMs end of the session, regardless of use
   * @param idleLifetimeMs the session also ends this long after its last use; 0 for never
   * @param checkout present for a checkout link, and for the session that it has given
   */
  record Session(
      String sessionId,
      String userId,
      long createTimeMs,
      long expireTimeMs,
      long idleLifetimeMs,
      long lastUseMs,
      Optional<CheckoutTerms> checkout) {
    /**
     * Whether the link of a waiting list has given this session to its guest. A guest cannot log
     * in, so that holds for every session that is newer than the guest.
     */
    public boolean isByLink(User guest) {
      return createTimeMs > guest.createTimeMs();
    }

    public long endMs() {
      return idleLifetimeMs == 0
          ? expireTimeMs
          : Math.min(expireTimeMs, lastUseMs + idleLifetimeMs);
    }
  }

  /**
   * @param expMonth 1 to 12, or 0 when unknown
   * @param expYear four digits, or 0 when unknown
   */
  record PaymentMethod(
      String paymentMethodId,
      String userId,
      String brand,
      String last4,
      int expMonth,
      int expYear) {}

  /**
   * Private keys: Ed25519, 32 bytes. Must not be logged.
   *
   * @param signing signs tickets now
   * @param old replaced keys whose tickets are still valid
   */
  record TicketKeys(Bytes signing, List<OldKey> old) {
    public record OldKey(Bytes privateKey, long expireTimeMs) {}

    @Override
    public String toString() {
      return "TicketKeys[old=" + old.size() + "]";
    }
  }

  /** Events and snapshots of persistent actors. Live, as {@link AccountDirectoryView} is. */
  interface JournalView {
    /**
     * A page of an actor's events in the order of their sequence numbers.
     *
     * @param from first sequence number, inclusive
     * @param to last sequence number, inclusive
     * @param limit maximum number of events
     * @param maxBytes maximum size of the page; a larger event is returned alone
     */
    List<JournalEvent> events(String persistenceId, long from, long to, int limit, int maxBytes);

    /** The highest sequence number that the actor used; 0 when it is not in the journal. */
    long highestSequenceNumber(String persistenceId);

    /** The snapshot with the highest sequence number within all four bounds, inclusive. */
    Optional<JournalSnapshot> snapshot(
        String persistenceId,
        long minSequenceNumber,
        long maxSequenceNumber,
        long minTimestamp,
        long maxTimestamp);

    /**
     * Actors with events that do not expire, ordered by the time of their last write.
     *
     * @param prefix of the persistence ids
     */
    List<PendingActor> pendingActors(String prefix, int limit);

    /**
     * @param tags of the actor's last event
     */
    record PendingActor(String persistenceId, List<String> tags) {}

    /** Memory for actors with events or snapshots. */
    long bytes();
  }
}
