package dev.usher.directory.state;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.JournalView;
import dev.usher.directory.AccountDirectoryView.PaymentMethod;
import dev.usher.directory.AccountDirectoryView.Session;
import dev.usher.directory.AccountDirectoryView.TicketKeys;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.ConsentView;
import dev.usher.directory.Contact;
import dev.usher.directory.DirectoryResults;
import dev.usher.directory.HouseSettings;
import dev.usher.directory.UserChanges;
import dev.usher.directory.integration.ApiKeyTable;
import dev.usher.directory.integration.ApiKeyView;
import dev.usher.directory.integration.WebhookTable;
import dev.usher.directory.proto.CreateLinkSecret;
import dev.usher.directory.proto.CreateUser;
import dev.usher.directory.proto.DirectoryClock;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.DirectorySnapshotPiece;
import dev.usher.directory.proto.DoctorReport;
import dev.usher.directory.proto.EraseAddresses;
import dev.usher.directory.proto.EraseUser;
import dev.usher.directory.proto.OldCodes;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.directory.proto.ReservationContact;
import dev.usher.directory.proto.RotateTicketKey;
import dev.usher.directory.proto.SaveCustomer;
import dev.usher.directory.proto.SetContact;
import dev.usher.directory.proto.SetPassword;
import dev.usher.directory.proto.SetTotp;
import dev.usher.directory.proto.SiteUser;
import dev.usher.directory.proto.UpdateUser;
import dev.usher.directory.proto.WebhookState;
import dev.usher.directory.room.RoomTable;
import dev.usher.directory.room.RoomView;
import dev.usher.directory.till.ShiftTable;
import dev.usher.directory.till.ShiftView;
import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.engine.GroupSpec;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.StateMachine;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.upgrade.FirstReleaseSnapshots;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of the system group. Passes each command to the table that it changes. */
public final class AccountDirectoryState implements StateMachine<AccountDirectoryView> {
  private static final int LINK_SECRET_BYTES = 32;
  private static final int MAX_LATER_SECRETS = 16;

  private final UserChanges userChanges = new UserChanges();
  private final GuestTable guests = new GuestTable(userChanges);
  private final UserTable users = new UserTable(guests, userChanges);
  private final SessionTable sessions = new SessionTable(users);
  private final PaymentMethodTable paymentMethods = new PaymentMethodTable(users);
  private final ReceiptBuyerTable receiptBuyers = new ReceiptBuyerTable(users, userChanges);
  private final CustomerHandler customers = new CustomerHandler(users, guests);
  private final ReservationContactTable reservationContacts =
      new ReservationContactTable(users, customers, userChanges);
  private final ContactHandler contacts =
      new ContactHandler(users, guests, sessions, paymentMethods, customers, this::afterErasure);
  private final UsersByAddress byAddress = new UsersByAddress(users, guests, customers);
  private final LinkCounts linkCounts = new LinkCounts(users, byAddress, sessions, customers);
  private final AddressErasure addressErasure =
      new AddressErasure(users, customers, contacts, sessions, receiptBuyers, reservationContacts);
  private final StandIns standIns = new StandIns(users, guests, customers, contacts, linkCounts);
  private final SiteBuyerHandler siteBuyers =
      new SiteBuyerHandler(users, guests, sessions, contacts);
  private final ErasedBuyerTable erasedBuyers = new ErasedBuyerTable();
  private final ImportedPersonHandler importedPeople =
      new ImportedPersonHandler(users, contacts, customers, this::saveCustomer, this::setContact);
  private final JournalTable journal = new JournalTable();
  private final TicketKeyTable ticketKeys = new TicketKeyTable();
  private final HouseTable house = new HouseTable();
  private final ConsentTable consents = new ConsentTable(AccountDirectoryLimits.MAX_CONSENTS);
  private final AccountAddresses accountAddresses =
      new AccountAddresses(users, consents, linkCounts);
  private final OldCodeTable oldCodes = new OldCodeTable();
  private final MailMoveHandler mailMoves =
      new MailMoveHandler(users, customers, byAddress, guests.addresses(), linkCounts, oldCodes);
  private final ShiftTable shifts = new ShiftTable();
  private final ApiKeyTable apiKeys = new ApiKeyTable();
  private final WebhookTable webhooks = new WebhookTable();
  private final DoctorReports doctorReports = new DoctorReports();
  private final RoomTable rooms =
      new RoomTable(userId ->
          users
              .find(userId)
              .filter(user -> user.guest() ? user.isSiteBuyer() : user.emailConfirmed())
              .map(AccountDirectoryView.User::userId));
  private final AccountDirectoryView view = new View();

  private int clusterVersion = ClusterVersion.V1;
  private Optional<CreateLinkSecret> linkSecret = Optional.empty();
  private boolean isJustRestored;
  private long revision;
  private long timeMs;

  /** The group {@code system}, which every cluster has once. */
  public static GroupSpec<AccountDirectoryView> group() {
    return new GroupSpec<>(new GroupId("system"), AccountDirectoryState::new);
  }

  @Override
  public void advance(long index, long timeMs) {
    if (index < revision || timeMs < this.timeMs) {
      throw new IllegalStateException(
          "entry " + index + " at " + timeMs + " after " + revision + " at " + this.timeMs);
    }
    this.revision = index;
    this.timeMs = timeMs;
    users.expireLockouts(timeMs);
    sessions.expire(timeMs);
    contacts.expire(timeMs);
    journal.expire(timeMs);
    ticketKeys.expire(timeMs);
    apiKeys.expire(timeMs);
    consents.expire(timeMs);
    receiptBuyers.expire(timeMs, house.get());
    rooms.advance(timeMs);
  }

  @Override
  public Bytes apply(long index, long timeMs, Bytes command) {
    return Bytes.wrap(execute(timeMs, command).toByteArray());
  }

  @Override
  public boolean isRefusal(Bytes result) {
    return DirectoryResults.parse(result).hasRefusal();
  }

  private DirectoryResult execute(long timeMs, Bytes bytes) {
    DirectoryCommand command;
    try {
      command = UnknownFieldCheck.parse("a directory command", DirectoryCommand.parser(), bytes);
    } catch (InvalidProtocolBufferException e) {
      return DirectoryResults.malformed("command: not a directory command");
    }
    return command.hasMove()
        ? mailMoves.apply(revision, timeMs, clusterVersion, command, () -> execute(timeMs, command))
        : execute(timeMs, command);
  }

  private DirectoryResult execute(long timeMs, DirectoryCommand command) {
    return switch (command.getCommandCase()) {
      case CREATE_USER -> createUser(timeMs, command.getCreateUser());
      case CREATE_GUEST -> contacts.createGuest(timeMs, command.getCreateGuest());
      case CREATE_RECIPIENT -> contacts.createRecipient(timeMs, command.getCreateRecipient());
      case CREATE_RECIPIENTS -> contacts.createRecipients(timeMs, command.getCreateRecipients());
      case SET_CONTACT -> setContact(command.getSetContact());
      case END_ALL_LINKS ->
          linkCounts.endAll(timeMs, command.getEndAllLinks().getUserId(), clusterVersion);
      case END_PURCHASE_LINKS -> linkCounts.endPurchase(timeMs, command.getEndPurchaseLinks());
      case SET_BOOKING_ADDRESS -> contacts.setBookingAddress(command.getSetBookingAddress());
      case SET_RECEIPT_BUYER -> receiptBuyers.set(timeMs, command.getSetReceiptBuyer());
      case SET_RESERVATION_CONTACT ->
          reservationContacts.set(
              timeMs,
              command.getSetReservationContact(),
              ClusterFeature.ONE_CONTACT.isOn(clusterVersion));
      case SAVE_CUSTOMER -> saveCustomer(command.getSaveCustomer());
      case MERGE_CUSTOMER -> customers.merge(timeMs, command.getMergeCustomer());
      case NAME_BUYER -> standIns.name(timeMs, command.getNameBuyer());
      case CONFIRM_EMAIL -> accountAddresses.confirm(timeMs, command.getConfirmEmail());
      case GIVE_BACK_ACCOUNT -> accountAddresses.giveBack(timeMs, command.getGiveBackAccount());
      case SAVE_IMPORTED_PEOPLE -> importedPeople.apply(timeMs, command.getSaveImportedPeople());
      case CODES_REPLACED -> oldCodes.replaced(command.getCodesReplaced());
      case REVIEW_GUESTS -> contacts.review(timeMs, command.getReviewGuests());
      case CREATE_LINK_SECRET -> createLinkSecret(command.getCreateLinkSecret());
      case RECORD_LOGIN_FAILURE ->
          users.recordLoginFailure(timeMs, command.getRecordLoginFailure());
      case CREATE_SESSION -> sessions.create(timeMs, command.getCreateSession());
      case OPEN_CHECKOUT_LINK -> sessions.openLink(timeMs, command.getOpenCheckoutLink());
      case DELETE_SESSION -> sessions.delete(command.getDeleteSession());
      case SET_PASSWORD -> setPassword(timeMs, command.getSetPassword());
      case UPDATE_USER -> updateUser(command.getUpdateUser());
      case ERASE_USER -> eraseUser(command.getEraseUser());
      case ERASE_ADDRESSES -> eraseAddresses(command.getEraseAddresses());
      case FORGET_ERASED_BUYERS -> erasedBuyers.forget(command.getForgetErasedBuyers());
      case CREATE_SITE_SESSION -> siteBuyers.createSession(timeMs, command.getCreateSiteSession());
      case SET_TOTP -> setTotp(command.getSetTotp());
      case RENEW_SESSIONS -> sessions.renew(timeMs, command.getRenewSessions());
      case ADD_PAYMENT_METHOD -> paymentMethods.add(command.getAddPaymentMethod());
      case REMOVE_PAYMENT_METHOD -> paymentMethods.remove(command.getRemovePaymentMethod());
      case APPEND_EVENTS -> journal.append(timeMs, command.getAppendEvents());
      case DELETE_EVENTS -> journal.delete(timeMs, command.getDeleteEvents());
      case SAVE_SNAPSHOT -> journal.save(command.getSaveSnapshot());
      case DELETE_SNAPSHOTS -> journal.delete(timeMs, command.getDeleteSnapshots());
      case CREATE_TICKET_KEY -> ticketKeys.create(command.getCreateTicketKey());
      case EXTEND_TICKET_KEYS -> ticketKeys.extend(command.getExtendTicketKeys());
      case ROTATE_TICKET_KEY -> rotateKeys(timeMs, command.getRotateTicketKey());
      case API_KEY -> DirectoryResults.of(apiKeys.apply(timeMs, command.getApiKey()));
      case START_SHIFT -> DirectoryResults.of(shifts.start(timeMs, command.getStartShift()));
      case AMEND_SHIFT -> DirectoryResults.of(shifts.amend(timeMs, command.getAmendShift()));
      case END_SHIFT -> DirectoryResults.of(shifts.end(timeMs, command.getEndShift()));
      case WEBHOOK ->
          DirectoryResults.of(webhooks.apply(timeMs, command.getWebhook(), clusterVersion));
      case UPDATE_HOUSE -> house.update(timeMs, command.getUpdateHouse(), clusterVersion);
      case RECORD_CONSENT -> consents.record(timeMs, command.getRecordConsent(), house.get());
      case END_CONSENT -> consents.end(timeMs, command.getEndConsent());
      case ROOM -> DirectoryResults.of(rooms.apply(timeMs, command.getRoom()));
      case REPORT_FAULTS -> doctorReports.record(command.getReportFaults());
      case COMMAND_NOT_SET -> DirectoryResults.malformed("command: missing");
    };
  }

  private DirectoryResult createUser(long timeMs, CreateUser command) {
    boolean wasGuest = guests.find(command.getUserId()).isPresent();
    var result = users.create(timeMs, command);
    if (wasGuest && result.hasDone()) {
      sessions.endAll(command.getUserId(), "");
    }
    return result;
  }

  /** The first secret is kept, so that all nodes can propose one. */
  private DirectoryResult createLinkSecret(CreateLinkSecret command) {
    if (command.getSecret().size() != LINK_SECRET_BYTES) {
      return DirectoryResults.malformed("secret: " + LINK_SECRET_BYTES + " bytes are needed");
    }
    linkSecret = linkSecret.or(() -> Optional.of(command));
    return DirectoryResults.done();
  }

  private DirectoryResult rotateKeys(long timeMs, RotateTicketKey command) {
    var secret = command.getLinkSecret();
    if (!secret.isEmpty() && secret.size() != LINK_SECRET_BYTES) {
      return DirectoryResults.malformed("link_secret: " + LINK_SECRET_BYTES + " bytes are needed");
    }
    var result = ticketKeys.rotate(timeMs, command);
    if (!result.hasRefusal() && !secret.isEmpty()) {
      linkSecret =
          linkSecret.map(row -> {
            var later = row.getLaterSecretsList();
            var kept =
                later.subList(Math.max(0, later.size() + 1 - MAX_LATER_SECRETS), later.size());
            return row.toBuilder()
                .clearLaterSecrets()
                .addAllLaterSecrets(kept)
                .addLaterSecrets(secret)
                .build();
          });
    }
    return result;
  }

  private DirectoryResult setPassword(long timeMs, SetPassword command) {
    var userId = command.getUserId();
    boolean takesOver =
        users.find(userId).filter(user -> UserTable.takesOver(user, command)).isPresent();
    var result = users.setPassword(timeMs, command);
    if (result.hasRefusal()) {
      return result;
    }
    sessions.endAll(userId, command.getKeptSessionId());
    if (command.getConfirmsEmail() || command.getTemporaryForMillis() > 0) {
      contacts.passwordWasReset(userId);
      if (ClusterFeature.SHARED_MAILBOXES.isOn(clusterVersion)) {
        linkCounts.endBorrowedLinks(userId);
      }
    }
    if (takesOver) {
      paymentMethods.removeAll(userId);
    }
    return result;
  }

  private DirectoryResult setTotp(SetTotp command) {
    var result = users.setTotp(command);
    if (result.hasDone() && command.getEndsSessions()) {
      sessions.endAll(command.getUserId(), command.getKeptSessionId());
    }
    return result;
  }

  private DirectoryResult updateUser(UpdateUser command) {
    var before = users.find(command.getUserId());
    var result = users.update(command);
    if (result.hasDone()
        && UserTable.needsNewLogin(
            before.orElseThrow(), users.find(command.getUserId()).orElseThrow())) {
      sessions.endAll(command.getUserId(), "");
    }
    return result;
  }

  private DirectoryResult saveCustomer(SaveCustomer command) {
    var userId = command.getCreate() ? command.getDoubleId() : command.getUserId();
    var before = view.contactOf(userId).map(Contact::telephone);
    var result = customers.save(timeMs, command);
    // Only at cluster version 8 does a customer's new number replace those of its reservations.
    if (ClusterFeature.ONE_CONTACT.isOn(clusterVersion)
        && !ClusterFeature.KEPT_ADDRESSES.isOn(clusterVersion)
        && !before.equals(view.contactOf(userId).map(Contact::telephone))) {
      view.idsOfCustomer(userId).forEach(reservationContacts::outdate);
    }
    return result;
  }

  private DirectoryResult setContact(SetContact command) {
    if (command.getAwaitsConfirmation()) {
      return accountAddresses.request(command);
    }
    var leaving =
        users
            .find(command.getUserId())
            .filter(user -> contacts.changesEmail(user, command))
            .orElse(null);
    var result = contacts.setContact(command);
    if (leaving == null || !result.hasDone()) {
      return result;
    }
    if (!leaving.guest()) {
      consents.addressChanged(timeMs, leaving);
    }
    if (command.getByStaff() || leaving.isCustomer()) {
      customers.noteCorrection(timeMs, leaving.userId());
    }
    if (command.getByStaff() && ClusterFeature.ENDED_LINKS.isOn(clusterVersion)) {
      linkCounts.addressCorrected(timeMs, leaving.userId(), leaving.email());
    }
    return result;
  }

  private DirectoryResult eraseUser(EraseUser command) {
    var before = users.find(command.getUserId());
    var result = users.erase(command);
    if (result.hasDone()) {
      sessions.endAll(command.getUserId(), "");
      paymentMethods.removeAll(command.getUserId());
      rooms.erase(command.getUserId());
      consents.erasedOnRequest(timeMs, before.orElseThrow());
      afterErasure(before.orElseThrow(), true);
    }
    return result;
  }

  private DirectoryResult eraseAddresses(EraseAddresses command) {
    var before = users.find(command.getUserId());
    var result = addressErasure.apply(timeMs, command);
    if (result.hasDone() && command.getOwn()) {
      buyerErased(before.orElseThrow());
    }
    return result;
  }

  private void buyerErased(User buyer) {
    if (buyer.isSiteBuyer()) {
      rooms.erase(buyer.userId());
    }
    if (buyer.mayBeCustomer()
        && !buyer.hasErasedAddress()
        && ClusterFeature.ERASED_BUYERS.isOn(clusterVersion)) {
      erasedBuyers.add(buyer.userId());
    }
  }

  private void afterErasure(User user, boolean hasBought) {
    if (hasBought || user.isSiteBuyer()) {
      buyerErased(user);
    }
    receiptBuyers.erase(user.userId(), hasBought);
    reservationContacts.erase(user.userId());
    oldCodes.erase(user.userId());
    customers.erased(timeMs, user);
    if (user.isStandIn() && ClusterFeature.ERASED_STAND_INS.isOn(clusterVersion)) {
      standIns.noteErased(user);
    }
    view.standInsOf(user).forEach(standIn -> contacts.erase(standIn, true));
  }

  @Override
  public void clusterVersion(int version) {
    // A restored snapshot of this version has had the migration.
    if (!isJustRestored
        && !ClusterFeature.OLD_MERGES_APART.isOn(clusterVersion)
        && ClusterFeature.OLD_MERGES_APART.isOn(version)) {
      customers.keepOldMergesApart();
    }
    isJustRestored = false;
    clusterVersion = version;
    if (ClusterFeature.JOURNAL_LIMIT.isOn(version)) {
      journal.limitExpiring();
    }
    if (ClusterFeature.LARGE_CROWDS.isOn(version)) {
      users.raiseLimit();
      rooms.raiseLimit();
    }
    if (ClusterFeature.PROVED_ADDRESSES.isOn(version)) {
      contacts.endLinks();
      rooms.countAddresses(userId -> users.find(userId).map(AccountDirectoryView.User::email));
    }
    if (ClusterFeature.ONE_CONTACT.isOn(version)) {
      customers.keepOneContact();
    }
    if (ClusterFeature.KEPT_ADDRESSES.isOn(version)) {
      customers.keepAddresses();
    }
    if (ClusterFeature.FORMER_ADDRESSES.isOn(version)) {
      users.rememberAddresses();
    }
    if (ClusterFeature.CUSTOMERS.isOn(version)) {
      receiptBuyers.keepForYears();
    }
    if (ClusterFeature.DATED_ENDPOINTS.isOn(version)) {
      // Staff accounts have this mark from version 6 on.
      webhooks.dateEndpoints(timeMs ->
          users
              .after("")
              .anyMatch(user -> user.account().getByOperator() && user.createTimeMs() <= timeMs));
    }
  }

  @Override
  public OptionalLong nextDeadlineMs() {
    return Stream.of(
            sessions.nextExpiryMs(),
            contacts.nextExpiryMs(),
            users.nextLockoutEndMs(),
            journal.nextExpiryMs(),
            apiKeys.nextExpiryMs(),
            consents.nextExpiryMs(),
            receiptBuyers.nextExpiryMs(house.get()),
            rooms.nextDeadlineMs(),
            ticketKeys.nextExpiryMs())
        .flatMapToLong(OptionalLong::stream)
        .min();
  }

  @Override
  public AccountDirectoryView view() {
    return view;
  }

  /**
   * See {@code directory_snapshot.proto}. The tables copy their references now; the pieces are
   * serialized lazily, possibly on another thread.
   */
  @Override
  public Iterator<Bytes> snapshot() {
    var clock =
        DirectoryClock.newBuilder()
            .setRevision(revision)
            .setTimeMillis(timeMs)
            .setNextSessionNumber(sessions.nextNumber());
    return Stream.of(
            Stream.of(DirectorySnapshotPiece.newBuilder().setClock(clock).build()),
            users.snapshot(),
            sessions.snapshot(),
            paymentMethods.snapshot(),
            journal.snapshot(),
            ticketKeys.snapshot(),
            house.snapshot(),
            consents.snapshot(),
            receiptBuyers.all().stream()
                .map(buyer -> DirectorySnapshotPiece.newBuilder().setReceiptBuyer(buyer).build()),
            reservationContacts.all().stream()
                .map(row -> DirectorySnapshotPiece.newBuilder().setReservationContact(row).build()),
            shifts.all().stream()
                .map(shift -> DirectorySnapshotPiece.newBuilder().setShift(shift).build()),
            apiKeys.all().stream()
                .map(key -> DirectorySnapshotPiece.newBuilder().setApiKey(key).build()),
            webhooks.all().stream()
                .map(row -> DirectorySnapshotPiece.newBuilder().setWebhook(row).build()),
            rooms.snapshot().map(room -> DirectorySnapshotPiece.newBuilder().setRoom(room).build()),
            doctorReports.all().stream()
                .map(report -> DirectorySnapshotPiece.newBuilder().setDoctorReport(report).build()),
            List.copyOf(oldCodes.all()).stream()
                .map(row -> DirectorySnapshotPiece.newBuilder().setOldCodes(row).build()),
            List.copyOf(standIns.erased()).stream()
                .map(row -> DirectorySnapshotPiece.newBuilder().setErasedStandIn(row).build()),
            List.copyOf(erasedBuyers.all()).stream()
                .map(id -> DirectorySnapshotPiece.newBuilder().setErasedBuyerId(id).build()),
            linkSecret.stream()
                .map(secret -> DirectorySnapshotPiece.newBuilder().setLinkSecret(secret).build()))
        .reduce(Stream.empty(), Stream::concat)
        .map(piece -> Bytes.wrap(piece.toByteArray()))
        .iterator();
  }

  @Override
  public void restore(Iterator<Bytes> stored) {
    var pieces = FirstReleaseSnapshots.directory(stored);
    isJustRestored = true;
    users.clear();
    sessions.clear();
    paymentMethods.clear();
    journal.clear();
    linkSecret = Optional.empty();
    ticketKeys.clear();
    house.clear();
    consents.clear();
    receiptBuyers.clear();
    reservationContacts.clear();
    shifts.clear();
    apiKeys.clear();
    webhooks.clear();
    rooms.clear();
    doctorReports.clear();
    oldCodes.clear();
    standIns.clear();
    erasedBuyers.clear();
    var clock = DirectoryClock.getDefaultInstance();
    while (pieces.hasNext()) {
      var piece = parse(pieces.next());
      switch (piece.getPieceCase()) {
        case CLOCK -> clock = piece.getClock();
        case USER -> users.restore(piece.getUser());
        case SESSION -> sessions.restore(piece.getSession());
        case PAYMENT_METHOD -> paymentMethods.put(piece.getPaymentMethod());
        case JOURNAL_ROW -> journal.restore(piece.getJournalRow());
        case JOURNAL_EVENT -> journal.restore(piece.getJournalEvent());
        case JOURNAL_SNAPSHOT -> journal.restore(piece.getJournalSnapshot());
        case JOURNAL_PENDING -> journal.restore(piece.getJournalPending());
        case JOURNAL_EMPTY -> journal.restore(piece.getJournalEmpty());
        case LINK_SECRET -> linkSecret = Optional.of(piece.getLinkSecret());
        case TICKET_KEY -> ticketKeys.restore(piece.getTicketKey());
        case OLD_TICKET_KEY -> ticketKeys.restore(piece.getOldTicketKey());
        case API_KEY -> apiKeys.put(piece.getApiKey());
        case WEBHOOK -> webhooks.put(piece.getWebhook());
        case HOUSE -> house.restore(piece.getHouse());
        case SHIFT -> shifts.put(piece.getShift());
        case RECEIPT_BUYER -> receiptBuyers.put(piece.getReceiptBuyer());
        case RESERVATION_CONTACT -> reservationContacts.put(piece.getReservationContact());
        case SELLER -> house.restore(piece.getSeller());
        case CONSENT_WORDING -> consents.restoreWording(piece.getConsentWording());
        case CONSENT -> consents.put(piece.getConsent());
        case ROOM -> rooms.restore(piece.getRoom());
        case DOCTOR_REPORT -> doctorReports.put(piece.getDoctorReport());
        case OLD_CODES -> oldCodes.add(piece.getOldCodes());
        case ERASED_STAND_IN -> standIns.restore(piece.getErasedStandIn());
        case ERASED_BUYER_ID -> erasedBuyers.add(piece.getErasedBuyerId());
        case PIECE_NOT_SET ->
            throw new IllegalArgumentException("an empty piece of a directory snapshot");
      }
    }
    userChanges.clear();
    sessions.rebuildIndexes(clock.getNextSessionNumber());
    revision = clock.getRevision();
    timeMs = clock.getTimeMillis();
  }

  private static DirectorySnapshotPiece parse(Bytes piece) {
    try {
      return UnknownFieldCheck.parse(
          "a snapshot of the directory", DirectorySnapshotPiece.parser(), piece);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a piece of a directory snapshot", e);
    }
  }

  @Override
  public Bytes digest() {
    var digest = new StateDigest().add(revision).add(timeMs);
    users.digest(digest, clusterVersion);
    sessions.digest(digest, clusterVersion);
    paymentMethods.digest(digest);
    journal.digest(digest, clusterVersion);
    linkSecret.ifPresent(digest::add);
    ticketKeys.digest(digest);
    house.digest(digest);
    consents.snapshot().forEachOrdered(digest::add);
    receiptBuyers.all().forEach(digest::add);
    reservationContacts.all().forEach(digest::add);
    shifts.all().forEach(digest::add);
    apiKeys.all().forEach(digest::add);
    webhooks.all().forEach(digest::add);
    rooms.snapshot().forEachOrdered(digest::add);
    doctorReports.all().forEach(digest::add);
    oldCodes.all().forEach(digest::add);
    standIns.erased().forEach(digest::add);
    erasedBuyers.all().forEach(digest::add);
    return digest.finish();
  }

  private final class View implements AccountDirectoryView {
    @Override
    public long revision() {
      return revision;
    }

    @Override
    public long timeMs() {
      return timeMs;
    }

    @Override
    public int userCount() {
      return users.count();
    }

    @Override
    public Optional<User> user(String userId) {
      return users.find(userId).or(() -> apiKeys.find(userId).map(User::ofApiKey));
    }

    @Override
    public Stream<User> guestsByEmail(String email) {
      return guests.addresses().find(email);
    }

    @Override
    public Stream<User> usersAt(String email, int maxGuests) {
      return byAddress.usersAt(email, maxGuests);
    }

    @Override
    public List<User> borrowersOf(User lender) {
      return byAddress.borrowersOf(lender);
    }

    @Override
    public String mailboxOf(User user) {
      return customers.mailboxOf(user);
    }

    @Override
    public boolean wasStandIn(String userId) {
      return standIns.isErased(userId);
    }

    @Override
    public Stream<OldCodes> oldCodes() {
      return oldCodes.all().stream();
    }

    @Override
    public Optional<OldCodes> oldCodesOf(String userId) {
      return oldCodes.find(userId);
    }

    @Override
    public Optional<User> siteBuyer(SiteUser id) {
      return guests.find(id);
    }

    @Override
    public List<String> erasedBuyers(int limit) {
      return erasedBuyers.all().stream().limit(limit).toList();
    }

    @Override
    public List<String> idsByImportKey(String key) {
      return guests.importKeys().find(key);
    }

    @Override
    public UserChanges.Batch userChangesSince(UserChanges.@Nullable Mark mark) {
      return userChanges.since(mark);
    }

    @Override
    public List<User> guestsToReview(long timeMs, int limit) {
      return guests.toReview(timeMs, limit);
    }

    @Override
    public List<User> accountsToReview(long timeMs, int limit) {
      return users.toReview(timeMs, limit);
    }

    @Override
    public List<Bytes> linkSecrets() {
      return linkSecret.stream()
          .flatMap(
              row -> Stream.concat(Stream.of(row.getSecret()), row.getLaterSecretsList().stream()))
          .map(secret -> Bytes.wrap(secret.toByteArray()))
          .toList();
    }

    @Override
    public Optional<User> userByEmail(String email) {
      return users.findByEmail(email);
    }

    @Override
    public Stream<User> usersAfter(String userId) {
      return users.after(userId);
    }

    @Override
    public List<User> usersAndGuestsAfter(String userId, int limit) {
      return users.withGuestsAfter(userId, limit);
    }

    @Override
    public boolean hasOperator() {
      return users.hasOperator();
    }

    @Override
    public List<User> operators() {
      return users.operators();
    }

    @Override
    public DoctorReport doctorReport(String node) {
      return doctorReports.of(node);
    }

    @Override
    public Optional<Session> session(Bytes tokenSha256) {
      return sessions.find(tokenSha256);
    }

    @Override
    public Optional<Session> checkoutLink(Bytes secretSha256) {
      return sessions.findLink(secretSha256);
    }

    @Override
    public List<Session> sessionsOf(String userId) {
      return sessions.sessionsOf(userId);
    }

    @Override
    public Optional<PaymentMethod> paymentMethod(String paymentMethodId) {
      return paymentMethods.find(paymentMethodId);
    }

    @Override
    public List<PaymentMethod> paymentMethodsOf(String userId) {
      return paymentMethods.methodsOf(userId);
    }

    @Override
    public JournalView journal() {
      return journal;
    }

    @Override
    public Optional<TicketKeys> ticketKeys() {
      return ticketKeys.keys();
    }

    @Override
    public ApiKeyView apiKeys() {
      return apiKeys;
    }

    @Override
    public ConsentView consents() {
      return consents;
    }

    @Override
    public ShiftView shifts() {
      return shifts;
    }

    @Override
    public List<WebhookState> webhookEndpoints() {
      return webhooks.all();
    }

    @Override
    public HouseSettings house() {
      return house.get();
    }

    @Override
    public Optional<ReceiptBuyer> receiptBuyer(String eventId, String bookingId) {
      return receiptBuyers.find(eventId, bookingId);
    }

    @Override
    public List<ReceiptBuyer> receiptBuyersOf(String userId) {
      return receiptBuyers.of(userId);
    }

    @Override
    public List<ReservationContact> reservationContactsOf(String userId) {
      return reservationContacts.of(userId);
    }

    @Override
    public ReservationContact reservationContact(String eventId, String bookingId) {
      return reservationContacts.get(eventId, bookingId);
    }

    @Override
    public List<ReservationContact> reservationContacts() {
      return reservationContacts.all();
    }

    @Override
    public RoomView rooms() {
      return rooms;
    }

    @Override
    public Map<String, Integer> tableSizes() {
      return sizes().collect(Collectors.toMap(TableSize::name, TableSize::rows));
    }

    @Override
    public Map<String, Long> tableBytes() {
      return sizes().collect(Collectors.toMap(TableSize::name, TableSize::bytes));
    }
  }

  private record TableSize(String name, int rows, long bytes) {
    /**
     * @param rowBytes a rough figure for a usual row with its indexes
     */
    static TableSize estimate(String name, int rows, long rowBytes) {
      return new TableSize(name, rows, rows * rowBytes);
    }
  }

  private Stream<TableSize> sizes() {
    return Stream.of(
        TableSize.estimate("accounts", users.count(), 700),
        TableSize.estimate("guests", guests.count(), 600),
        TableSize.estimate("customers", guests.customerCount(), 900),
        TableSize.estimate("booking_addresses", guests.addresses().count(), 400),
        TableSize.estimate("receipt_buyers", receiptBuyers.count(), 500),
        TableSize.estimate("reservation_contacts", reservationContacts.count(), 600),
        TableSize.estimate("erased_buyers", erasedBuyers.all().size(), 150),
        TableSize.estimate("old_codes", oldCodes.all().size(), 300),
        TableSize.estimate("erased_stand_ins", standIns.erased().size(), 200),
        TableSize.estimate("consents", consents.count(), 600),
        new TableSize("sessions", sessions.count(), sessions.bytes()),
        TableSize.estimate("payment_methods", paymentMethods.count(), 600),
        TableSize.estimate("ticket_keys", ticketKeys.count(), 200),
        TableSize.estimate("shifts", shifts.count(), 400),
        TableSize.estimate("api_keys", apiKeys.count(), 1_000),
        TableSize.estimate("webhook_endpoints", webhooks.count(), 1_000),
        TableSize.estimate("rooms", rooms.count(), 2_000),
        TableSize.estimate("room_entries", rooms.entryCount(), 150),
        new TableSize("house", 1, house.get().state().getSerializedSize()),
        new TableSize("journal", journal.rowCount(), journal.bytes()));
  }
}
