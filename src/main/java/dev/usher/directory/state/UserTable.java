package dev.usher.directory.state;

import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.BookingAddresses;
import dev.usher.directory.DirectoryResults;
import dev.usher.directory.UserChanges;
import dev.usher.directory.proto.AccountState;
import dev.usher.directory.proto.CheckedCredentials;
import dev.usher.directory.proto.CreateUser;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.DirectorySnapshotPiece;
import dev.usher.directory.proto.EraseUser;
import dev.usher.directory.proto.RecordLoginFailure;
import dev.usher.directory.proto.SetPassword;
import dev.usher.directory.proto.SetTotp;
import dev.usher.directory.proto.UpdateUser;
import dev.usher.directory.proto.UserState;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The accounts, with unique ids and email addresses. {@link #find}, {@link #put}, {@link #erase}
 * and the snapshot also cover the users of the {@link GuestTable}.
 *
 * <p>Up to {@link ClusterVersion#V2} failed logins lock an account. A lockout is a deadline of the
 * state machine ({@link #nextLockoutEndMs}), so it ends even if nothing else is written.
 */
final class UserTable {
  private static final int SHA256_BYTES = 32;

  private final TreeMap<String, User> users = new TreeMap<>();
  // A hash map: never iterate over it, its order may differ between replicas.
  private final Map<String, String> idsByEmail = new HashMap<>();
  private final TimedQueue<String> lockoutEnds = new TimedQueue<>();

  /** Accounts with the role OPERATOR that are not disabled. */
  private final Set<String> operators = new HashSet<>();

  /** Accounts that expire. */
  private final TreeSet<User> toReview = new TreeSet<>(GuestTable.BY_REVIEW);

  private final GuestTable guests;
  private final UserChanges changes;
  private int limit = AccountDirectoryLimits.EARLIER_MAX_USERS;
  private boolean remembersAddresses;

  UserTable(GuestTable guests, UserChanges changes) {
    this.guests = guests;
    this.changes = changes;
  }

  void raiseLimit() {
    limit = AccountDirectoryLimits.MAX_USERS;
  }

  DirectoryResult create(long timeMs, CreateUser command) {
    var problem = check(command);
    if (problem.isPresent()) {
      return problem.get();
    }
    var guest = guests.find(command.getUserId());
    var account =
        AccountState.newBuilder()
            .setLanguage(command.getLanguage())
            .setByOperator(command.getByOperator())
            .setDisabled(command.getDisabled());
    if (command.getExpires()) {
      account.setReviewMillis(timeMs + AccountDirectoryLimits.ACCOUNT_REVIEW.toMillis());
    }
    if (guest.isPresent()) {
      var noRoom = guests.addresses().checkKeep(guest.get(), command.getKeptBookingsList());
      if (noRoom.isPresent()) {
        return noRoom.get();
      }
      var former = BookingAddresses.keep(guest.get(), command.getKeptBookingsList()).account();
      account
          .setLinkVersion(former.getLinkVersion())
          .addAllBookingAddresses(former.getBookingAddressesList())
          .setMergedInto(former.getMergedInto())
          .setKeptApart(former.getKeptApart());
      if (former.hasImportMarks()) {
        account.setImportMarks(former.getImportMarks());
      }
      if (former.hasProfile()) {
        account.setProfile(former.getProfile());
      }
      if (former.hasEndedLinks()) {
        account.setEndedLinks(former.getEndedLinks());
      }
    }
    var user = user(command, timeMs, 0, 0, account.build());
    var existing = users.get(command.getUserId());
    if (existing != null || idsByEmail.containsKey(command.getEmail())) {
      return existing != null && isRepeat(existing, user)
          ? DirectoryResults.done()
          : DirectoryResults.refused(
              ErrorReason.USER_EXISTS,
              "An account with this email address already exists; log in instead.");
    }
    if (guest.isPresent() != command.getFromGuest()) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    int maxUsers =
        command.getExpires() ? limit - AccountDirectoryLimits.USERS_KEPT_FROM_SIGN_UP : limit;
    if (users.size() >= maxUsers) {
      return DirectoryResults.refused(
          ErrorReason.DIRECTORY_FULL, "The directory is full: it has " + maxUsers + " accounts.");
    }
    guests.remove(user.userId());
    put(user);
    return DirectoryResults.done();
  }

  private static User user(
      CreateUser command, long createMs, int failures, long lockedUntilMs, AccountState account) {
    return new User(
        command.getUserId(),
        command.getEmail(),
        command.getDisplayName(),
        command.getPasswordHash(),
        Collections.unmodifiableSet(new TreeSet<>(command.getRolesList())),
        createMs,
        failures,
        lockedUntilMs,
        account);
  }

  /** Each request hashes with a new salt, so equal hashes mean the same request. */
  private static boolean isRepeat(User existing, User user) {
    return existing.email().equals(user.email())
        && existing.displayName().equals(user.displayName())
        && existing.passwordHash().equals(user.passwordHash())
        && existing.roles().equals(user.roles());
  }

  private static Optional<DirectoryResult> check(CreateUser command) {
    var email = command.getEmail();
    return DirectoryResults.malformedIf(
            email.isEmpty() || !email.equals(email.toLowerCase(Locale.ROOT)),
            "email: an address in lower case is needed")
        .or(() -> checkPasswordHash(command.getPasswordHash()))
        .or(() -> checkRoles(command.getRolesList()))
        .or(() -> DirectoryResults.checkId("user_id", command.getUserId()))
        .or(() -> checkEmail(email))
        .or(() -> checkLanguage(command.getLanguage()))
        .or(() ->
            DirectoryResults.checkText(
                "display_name", command.getDisplayName(), AccountDirectoryLimits.MAX_TEXT_LENGTH));
  }

  static Optional<DirectoryResult> checkEmail(String email) {
    return DirectoryResults.checkText("email", email, AccountDirectoryLimits.MAX_EMAIL_LENGTH);
  }

  /** Refuses an address that an account other than this one has. */
  Optional<DirectoryResult> checkFree(User user, String email) {
    return findByEmail(email)
        .filter(other -> !other.userId().equals(user.userId()))
        .map(other ->
            DirectoryResults.refused(
                ErrorReason.USER_EXISTS, "Another account has this email address."));
  }

  static Optional<DirectoryResult> checkLanguage(String language) {
    return DirectoryResults.checkText(
        "language", language, AccountDirectoryLimits.MAX_LANGUAGE_LENGTH);
  }

  private static Optional<DirectoryResult> checkPasswordHash(String hash) {
    return DirectoryResults.malformedIf(hash.isEmpty(), "password_hash: missing")
        .or(() ->
            DirectoryResults.checkText(
                "password_hash", hash, AccountDirectoryLimits.MAX_TEXT_LENGTH));
  }

  private static Optional<DirectoryResult> checkRoles(List<String> roles) {
    return DirectoryResults.malformedIf(
            roles.size() > AccountDirectoryLimits.MAX_ROLES_PER_USER,
            "roles: at most " + AccountDirectoryLimits.MAX_ROLES_PER_USER)
        .or(() ->
            roles.stream()
                .flatMap(role ->
                    DirectoryResults.checkText(
                        "roles", role, AccountDirectoryLimits.MAX_TEXT_LENGTH)
                        .stream())
                .findFirst());
  }

  /** Call {@link SessionTable#endAll} afterwards. */
  DirectoryResult setPassword(long timeMs, SetPassword command) {
    var user = users.get(command.getUserId());
    if (user == null) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    var problem =
        checkPasswordHash(command.getPasswordHash())
            .or(() ->
                DirectoryResults.malformedIf(
                    command.getTemporaryForMillis() < 0, "temporary_for_millis: is negative"))
            .or(() ->
                DirectoryResults.malformedIf(
                    command.getRequestId().length() > AccountDirectoryLimits.MAX_ID_LENGTH,
                    "request_id: too long"))
            .or(() ->
                command.hasCredentials()
                    ? use(user, command.getCredentials(), takesOver(user, command))
                    : Optional.empty());
    if (problem.isPresent()) {
      return problem.get();
    }
    long temporaryMs = command.getTemporaryForMillis();
    var changed = get(user.userId());
    var account =
        nextVersion(changed)
            .clearPendingEmail()
            .setEmailConfirmed(changed.emailConfirmed() || command.getConfirmsEmail())
            .setPasswordRequestId(command.getRequestId())
            .setPasswordExpireMillis(temporaryMs == 0 ? 0 : timeMs + temporaryMs);
    if (takesOver(user, command)) {
      account.clearTotpSecret().clearTotpStep().clearRecoveryCodeSha256();
    }
    put(changed.withPasswordHash(command.getPasswordHash()).withAccount(account));
    return DirectoryResults.done();
  }

  /** Decided here, because the address may have been confirmed since the proposer looked. */
  static boolean takesOver(User user, SetPassword command) {
    return command.getTakesOver() && command.getConfirmsEmail() && user.isUnproved();
  }

  /** Call {@link SessionTable#endAll} afterwards if {@link #needsNewLogin} says so. */
  DirectoryResult update(UpdateUser command) {
    var user = users.get(command.getUserId());
    if (user == null) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    if (ContentEtag.isStale(command.getEtag(), user.etag())) {
      return DirectoryResults.refused(
          ErrorReason.ETAG_MISMATCH, ContentEtag.mismatch("The account"));
    }
    var problem = checkRoles(command.getRoles().getRolesList());
    if (problem.isPresent()) {
      return problem.get();
    }
    var changed = user;
    if (command.hasRoles()) {
      changed =
          changed.withRoles(
              Collections.unmodifiableSet(new TreeSet<>(command.getRoles().getRolesList())));
    }
    if (command.hasDisabled()) {
      changed =
          changed.withAccount(changed.account().toBuilder().setDisabled(command.getDisabled()));
    }
    if (isLastOperator(user) && !isOperator(changed)) {
      return lastOperator();
    }
    put(changed.withAccount(nextVersion(changed)));
    return DirectoryResults.done();
  }

  /** A session must not continue with roles for which its login may have been too weak. */
  static boolean needsNewLogin(User before, User after) {
    return after.account().getDisabled() || !before.roles().containsAll(after.roles());
  }

  /** Sessions and payment methods must be deleted as well. */
  DirectoryResult erase(EraseUser command) {
    if (guests.find(command.getUserId()).isPresent()) {
      guests.remove(command.getUserId());
      return DirectoryResults.done();
    }
    var user = users.get(command.getUserId());
    if (user == null) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    if (isLastOperator(user)) {
      return lastOperator();
    }
    if (user.lockedUntilMs() != 0) {
      lockoutEnds.remove(user.lockedUntilMs(), user.userId());
    }
    users.remove(user.userId());
    changes.add(user.userId());
    unindex(user);
    return DirectoryResults.done();
  }

  DirectoryResult setTotp(SetTotp command) {
    var user = users.get(command.getUserId());
    if (user == null) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    var problem = checkTotp(command).or(() -> checkVersion(user, command.getCredentialsVersion()));
    if (problem.isPresent()) {
      return problem.get();
    }
    put(
        user.withAccount(
            nextVersion(user)
                .setTotpSecret(command.getSecret())
                .setTotpStep(command.getUsedStep())
                .clearRecoveryCodeSha256()
                .addAllRecoveryCodeSha256(command.getRecoveryCodeSha256List())));
    return DirectoryResults.done();
  }

  private static Optional<DirectoryResult> checkTotp(SetTotp command) {
    return DirectoryResults.malformedIf(
            command.getSecret().size() > AccountDirectoryLimits.MAX_TOTP_SECRET_BYTES,
            "secret: at most " + AccountDirectoryLimits.MAX_TOTP_SECRET_BYTES + " bytes")
        .or(() ->
            DirectoryResults.malformedIf(
                command.getRecoveryCodeSha256Count() > AccountDirectoryLimits.MAX_RECOVERY_CODES
                    || command.getRecoveryCodeSha256List().stream()
                        .anyMatch(code -> code.size() != SHA256_BYTES),
                "recovery_code_sha256: at most "
                    + AccountDirectoryLimits.MAX_RECOVERY_CODES
                    + " of 32 bytes"));
  }

  /** Confirms credentials that the proposer checked against an older state; consumes the code. */
  Optional<DirectoryResult> use(User user, CheckedCredentials checked) {
    return use(user, checked, false);
  }

  private Optional<DirectoryResult> use(
      User user, CheckedCredentials checked, boolean needsNoCode) {
    var outdated = checkVersion(user, checked.getVersion());
    if (outdated.isPresent()) {
      return outdated;
    }
    var account = user.account();
    if (account.getTotpSecret().isEmpty() || checked.getCodeConsumed() || needsNoCode) {
      return Optional.empty();
    }
    var codes = account.getRecoveryCodeSha256List();
    boolean isRecovery = !checked.getRecoveryCodeSha256().isEmpty();
    if (isRecovery
        ? !codes.contains(checked.getRecoveryCodeSha256())
        : checked.getTotpStep() <= account.getTotpStep()) {
      return Optional.of(
          DirectoryResults.refused(
              ErrorReason.TOTP_CODE_INVALID, "This code was already used; wait for the next one."));
    }
    put(
        user.withAccount(
            isRecovery
                ? account.toBuilder()
                    .clearRecoveryCodeSha256()
                    .addAllRecoveryCodeSha256(
                        codes.stream()
                            .filter(code -> !code.equals(checked.getRecoveryCodeSha256()))
                            .toList())
                : account.toBuilder().setTotpStep(checked.getTotpStep())));
    return Optional.empty();
  }

  static Optional<DirectoryResult> checkVersion(User user, long checked) {
    return checked == user.account().getCredentialsVersion()
        ? Optional.empty()
        : Optional.of(
            DirectoryResults.refused(
                ErrorReason.CREDENTIALS_INVALID,
                "The account was changed at the same time; try again."));
  }

  static AccountState.Builder nextVersion(User user) {
    var account = user.account();
    return account.toBuilder().setCredentialsVersion(account.getCredentialsVersion() + 1);
  }

  private static boolean isOperator(User user) {
    return user.roles().contains("OPERATOR") && !user.account().getDisabled();
  }

  private boolean isLastOperator(User user) {
    return operators.size() == 1 && operators.contains(user.userId());
  }

  private static DirectoryResult lastOperator() {
    return DirectoryResults.refused(
        ErrorReason.LAST_OPERATOR,
        "This is the only operator that can log in; give another account the role first.");
  }

  DirectoryResult recordLoginFailure(long timeMs, RecordLoginFailure command) {
    var user = users.get(command.getUserId());
    if (user == null) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    int failures = Math.min(user.loginFailures(), Integer.MAX_VALUE - 1) + 1;
    var lockout = lockoutAfter(failures);
    change(user, failures, lockout.isZero() ? 0 : timeMs + lockout.toMillis());
    return DirectoryResults.done();
  }

  /**
   * Zero below {@link AccountDirectoryLimits#LOGIN_FAILURES_BEFORE_LOCKOUT}, then 1 s, doubled with
   * each failure up to {@link AccountDirectoryLimits#MAX_LOCKOUT}.
   */
  static Duration lockoutAfter(int failures) {
    int doublings = failures - AccountDirectoryLimits.LOGIN_FAILURES_BEFORE_LOCKOUT;
    if (doublings < 0) {
      return Duration.ZERO;
    }
    long maxMs = AccountDirectoryLimits.MAX_LOCKOUT.toMillis();
    long initialMs = AccountDirectoryLimits.INITIAL_LOCKOUT.toMillis();
    // The shift is limited to avoid an overflow; 2^20 seconds exceed any maximum.
    return Duration.ofMillis(Math.min(maxMs, initialMs << Math.min(doublings, 20)));
  }

  boolean hasOperator() {
    return !operators.isEmpty();
  }

  List<User> operators() {
    return operators.stream().sorted().flatMap(userId -> find(userId).stream()).toList();
  }

  void resetLoginFailures(String userId) {
    find(userId).filter(user -> user.loginFailures() > 0).ifPresent(user -> change(user, 0, 0));
  }

  /** The number of failures is kept until a login succeeds. */
  void expireLockouts(long timeMs) {
    lockoutEnds.drainDue(
        timeMs,
        userId -> find(userId).ifPresent(user -> put(user.withFailures(user.loginFailures(), 0))));
  }

  private void change(User user, int failures, long lockedUntilMs) {
    if (user.lockedUntilMs() != 0) {
      lockoutEnds.remove(user.lockedUntilMs(), user.userId());
    }
    if (lockedUntilMs != 0) {
      lockoutEnds.add(lockedUntilMs, user.userId());
    }
    put(user.withFailures(failures, lockedUntilMs));
  }

  /** From cluster version 11 on. */
  void rememberAddresses() {
    remembersAddresses = true;
  }

  /** Stores a new or a changed user. */
  void put(User user) {
    store(
        guests
            .find(user.userId())
            .filter(before -> remembersAddresses && user.guest())
            .map(before -> FormerAddresses.afterChange(before, user))
            .orElse(user));
  }

  /** Stores a user exactly as it is given. */
  void store(User user) {
    if (user.guest()) {
      guests.put(user);
      return;
    }
    // An account stays for good once its address is proved, or it is staff.
    var account =
        GuestTable.reviewMs(user) == 0 || user.isUnproved()
            ? user
            : user.withAccount(user.account().toBuilder().clearReviewMillis());
    var before = users.put(account.userId(), account);
    changes.add(account.userId());
    if (before != null) {
      unindex(before);
    }
    idsByEmail.put(account.email(), account.userId());
    guests.addresses().add(account);
    guests.importKeys().add(account);
    if (isOperator(account)) {
      operators.add(account.userId());
    }
    if (GuestTable.reviewMs(account) != 0) {
      toReview.add(account);
    }
  }

  private void unindex(User account) {
    idsByEmail.remove(account.email());
    guests.addresses().remove(account);
    guests.importKeys().remove(account);
    operators.remove(account.userId());
    toReview.remove(account);
  }

  List<User> toReview(long timeMs, int limit) {
    return toReview.stream()
        .takeWhile(user -> GuestTable.reviewMs(user) <= timeMs)
        .limit(limit)
        .toList();
  }

  private User get(String userId) {
    return find(userId).orElseThrow(() -> new IllegalStateException("no user " + userId));
  }

  OptionalLong nextLockoutEndMs() {
    return lockoutEnds.firstTimeMs();
  }

  int count() {
    return users.size();
  }

  Optional<User> find(String userId) {
    return findAccount(userId).or(() -> guests.find(userId));
  }

  Optional<User> findAccount(String userId) {
    return Optional.ofNullable(users.get(userId));
  }

  Optional<User> findByEmail(String email) {
    return Optional.ofNullable(idsByEmail.get(email)).flatMap(this::find);
  }

  /** Accounts by id, after the given one. */
  Stream<User> after(String userId) {
    return users.tailMap(userId, false).values().stream();
  }

  List<User> withGuestsAfter(String userId, int limit) {
    var next = new ArrayList<User>();
    // Iterators, because a stream of a tail map counts its elements first.
    for (var tail : List.of(users.tailMap(userId, false).values(), guests.after(userId))) {
      var each = tail.iterator();
      for (int i = 0; i < limit && each.hasNext(); i++) {
        next.add(each.next());
      }
    }
    next.sort(Comparator.comparing(User::userId));
    return next.subList(0, Math.min(limit, next.size()));
  }

  Stream<DirectorySnapshotPiece> snapshot() {
    return Stream.concat(List.copyOf(users.values()).stream(), List.copyOf(guests.all()).stream())
        .map(user -> DirectorySnapshotPiece.newBuilder().setUser(state(user)).build());
  }

  private static UserState state(User user) {
    var state =
        UserState.newBuilder()
            .setUser(
                CreateUser.newBuilder()
                    .setUserId(user.userId())
                    .setEmail(user.email())
                    .setDisplayName(user.displayName())
                    .setPasswordHash(user.passwordHash())
                    .addAllRoles(user.roles()))
            .setCreateTimeMillis(user.createTimeMs())
            .setLoginFailures(user.loginFailures())
            .setLockedUntilMillis(user.lockedUntilMs());
    // Releases that support up to version 2 do not know the field.
    return user.account().equals(AccountState.getDefaultInstance())
        ? state.build()
        : state.setAccount(user.account()).build();
  }

  void restore(UserState state) {
    var user =
        user(
            state.getUser(),
            state.getCreateTimeMillis(),
            state.getLoginFailures(),
            state.getLockedUntilMillis(),
            state.getAccount());
    put(user);
    if (user.lockedUntilMs() != 0) {
      lockoutEnds.add(user.lockedUntilMs(), user.userId());
    }
  }

  void clear() {
    users.clear();
    guests.clear();
    idsByEmail.clear();
    lockoutEnds.clear();
    operators.clear();
    toReview.clear();
  }

  void digest(StateDigest digest, int clusterVersion) {
    digest.add(users.size());
    for (var user : users.values()) {
      digest
          .add(user.userId())
          .add(user.email())
          .add(user.displayName())
          .add(user.passwordHash())
          .add(user.roles().size());
      user.roles().forEach(digest::add);
      digest.add(user.createTimeMs()).add(user.loginFailures()).add(user.lockedUntilMs());
      if (ClusterFeature.ACCOUNT_MANAGEMENT.isOn(clusterVersion)) {
        digest.add(user.account());
      }
    }
    guests.all().forEach(guest -> digest.add(state(guest)));
  }
}
