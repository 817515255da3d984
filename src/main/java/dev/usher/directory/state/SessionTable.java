package dev.usher.directory.state;

import com.google.protobuf.ByteString;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.Session;
import dev.usher.directory.DirectoryResults;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.directory.proto.CreateSession;
import dev.usher.directory.proto.DeleteSession;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.DirectorySnapshotPiece;
import dev.usher.directory.proto.OpenCheckoutLink;
import dev.usher.directory.proto.RenewSessions;
import dev.usher.directory.proto.SessionState;
import dev.usher.error.ErrorReason;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.replica.statemachine.TimedQueue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The sessions, found by the SHA-256 of their token, which itself is not stored. A session ends
 * when its lifetime is over by log time, when it was idle for too long, when its user logs out, or
 * when the user has {@link AccountDirectoryLimits#MAX_SESSIONS_PER_USER} newer ones.
 *
 * <p>A checkout link is stored as a session that is <i>unopened</i>, so it ends in the same ways.
 * Its secret authenticates nobody, and can only be exchanged for a session.
 */
final class SessionTable {
  private static final int SHA256_BYTES = 32;

  // The estimated heap of a row with its indexes, and of the objects around a checkout's texts.
  private static final int ROW_BYTES = 700;
  private static final int CHECKOUT_BYTES = 250;
  private static final int HOLD_BYTES = 80;

  /**
   * @param number increases with each new session
   */
  private record Row(Session session, Bytes tokenSha256, long number, boolean isUnopened) {}

  private final UserTable users;
  private final TreeMap<String, Row> rows = new TreeMap<>();
  // Hash maps: never iterate over them, their order may differ between replicas.
  private final Map<Bytes, String> idsByToken = new HashMap<>();
  // Oldest first.
  private final Map<String, LinkedHashSet<String>> idsByUser = new HashMap<>();
  private final TimedQueue<String> expiries = new TimedQueue<>();
  private long nextNumber = 1;
  private long bytes;

  SessionTable(UserTable users) {
    this.users = users;
  }

  DirectoryResult create(long timeMs, CreateSession command) {
    return create(timeMs, command, command.hasCheckout());
  }

  /** Idempotent for the same session. */
  DirectoryResult openLink(long timeMs, OpenCheckoutLink command) {
    if (has(command.getSession())) {
      return DirectoryResults.done();
    }
    var link =
        findLink(Bytes.wrap(command.getLinkSha256().toByteArray()))
            .filter(found -> found.userId().equals(command.getSession().getUserId()))
            .orElse(null);
    if (link == null) {
      return DirectoryResults.refused(
          ErrorReason.LINK_INVALID, "This link was used or has expired; ask for a new one.");
    }
    var session = command.getSession().toBuilder().setCheckout(link.checkout().orElseThrow());
    var result = create(timeMs, session.build(), false);
    // The link may have made room for the session, as the oldest one of its user.
    if (result.hasDone() && rows.containsKey(link.sessionId())) {
      remove(get(link.sessionId()));
    }
    return result;
  }

  private DirectoryResult create(long timeMs, CreateSession command, boolean isUnopened) {
    var problem = check(command).or(() -> check(command.getCheckout()));
    if (problem.isPresent()) {
      return problem.get();
    }
    var user = users.find(command.getUserId());
    if (user.isEmpty()) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    var token = Bytes.wrap(command.getTokenSha256().toByteArray());
    var existing = rows.get(command.getSessionId());
    if (existing != null || idsByToken.containsKey(token)) {
      return existing != null && isRepeat(existing, command.getUserId(), token)
          ? DirectoryResults.done()
          : DirectoryResults.refused(
              ErrorReason.SESSION_EXISTS, "This session already exists; log in again.");
    }
    if (user.get().lockedUntilMs() > timeMs) {
      return DirectoryResults.refused(
          ErrorReason.LOGIN_THROTTLED, "Too many failed logins; wait, then log in again.");
    }
    var refusal =
        command.hasCredentials()
            ? users.use(user.get(), command.getCredentials())
            : Optional.<DirectoryResult>empty();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    users.resetLoginFailures(command.getUserId());
    add(
        new Session(
            command.getSessionId(),
            command.getUserId(),
            timeMs,
            timeMs + command.getAbsoluteLifetimeMillis(),
            command.getIdleLifetimeMillis(),
            timeMs,
            command.hasCheckout() ? Optional.of(command.getCheckout()) : Optional.empty()),
        token,
        isUnopened);
    return DirectoryResults.done();
  }

  /** Whether this command has been applied. */
  boolean has(CreateSession command) {
    var row = rows.get(command.getSessionId());
    return row != null
        && isRepeat(row, command.getUserId(), Bytes.wrap(command.getTokenSha256().toByteArray()));
  }

  private static boolean isRepeat(Row existing, String userId, Bytes token) {
    return existing.session().userId().equals(userId) && existing.tokenSha256().equals(token);
  }

  private static Optional<DirectoryResult> check(CreateSession command) {
    long lifetimeMs = command.getAbsoluteLifetimeMillis();
    long maxMs = AccountDirectoryLimits.MAX_SESSION_LIFETIME.toMillis();
    return DirectoryResults.malformedIf(
            command.getTokenSha256().size() != SHA256_BYTES, "token_sha256: 32 bytes are needed")
        .or(() ->
            DirectoryResults.malformedIf(
                lifetimeMs < 1 || lifetimeMs > maxMs,
                "absolute_lifetime_millis: must be 1 to " + maxMs))
        .or(() ->
            DirectoryResults.malformedIf(
                command.getIdleLifetimeMillis() < 0 || command.getIdleLifetimeMillis() > maxMs,
                "idle_lifetime_millis: must be 0 to " + maxMs))
        .or(() -> DirectoryResults.checkId("session_id", command.getSessionId()));
  }

  private static Optional<DirectoryResult> check(CheckoutTerms terms) {
    return DirectoryResults.malformedIf(
        terms.getHoldsCount() > AccountDirectoryLimits.MAX_CHECKOUT_HOLDS
            || terms.getReturnUri().length() > AccountDirectoryLimits.MAX_RETURN_URI_LENGTH
            || Stream.concat(terms.getHoldsList().stream(), Stream.of(terms.getBuyerOrderNumber()))
                .anyMatch(text -> text.length() > AccountDirectoryLimits.MAX_TEXT_LENGTH),
        "checkout: is too large");
  }

  /** Idempotent. Another user's session is reported as not found. */
  DirectoryResult delete(DeleteSession command) {
    var row = rows.get(command.getSessionId());
    if (row == null) {
      return DirectoryResults.done();
    }
    if (!row.session().userId().equals(command.getUserId())) {
      return DirectoryResults.notFound("sessions/" + command.getSessionId());
    }
    remove(row);
    return DirectoryResults.done();
  }

  /** Ends a user's sessions. */
  void endAll(String userId, String keptSessionId) {
    List.copyOf(idsByUser.getOrDefault(userId, new LinkedHashSet<>())).stream()
        .filter(id -> !id.equals(keptSessionId))
        .forEach(id -> remove(get(id)));
  }

  DirectoryResult renew(long timeMs, RenewSessions command) {
    if (command.getSessionIdsCount() > AccountDirectoryLimits.MAX_RENEWED_SESSIONS) {
      return DirectoryResults.malformed(
          "session_ids: at most " + AccountDirectoryLimits.MAX_RENEWED_SESSIONS);
    }
    for (var id : command.getSessionIdsList()) {
      var row = rows.get(id);
      if (row != null && row.session().idleLifetimeMs() > 0) {
        var session = row.session();
        var renewed =
            new Session(
                session.sessionId(),
                session.userId(),
                session.createTimeMs(),
                session.expireTimeMs(),
                session.idleLifetimeMs(),
                timeMs,
                session.checkout());
        expiries.remove(session.endMs(), id);
        expiries.add(renewed.endMs(), id);
        rows.put(id, new Row(renewed, row.tokenSha256(), row.number(), row.isUnopened()));
      }
    }
    return DirectoryResults.done();
  }

  void expire(long timeMs) {
    expiries.drainDue(timeMs, sessionId -> removeFromIndexes(get(sessionId)));
  }

  private void add(Session session, Bytes token, boolean isUnopened) {
    var ids = idsByUser.computeIfAbsent(session.userId(), id -> new LinkedHashSet<>());
    if (ids.size() >= AccountDirectoryLimits.MAX_SESSIONS_PER_USER) {
      remove(get(ids.getFirst()));
    }
    put(new Row(session, token, nextNumber++, isUnopened));
  }

  private void put(Row row) {
    var session = row.session();
    rows.put(session.sessionId(), row);
    bytes += bytesOf(session);
    idsByToken.put(row.tokenSha256(), session.sessionId());
    idsByUser
        .computeIfAbsent(session.userId(), id -> new LinkedHashSet<>())
        .add(session.sessionId());
    expiries.add(session.endMs(), session.sessionId());
  }

  private void remove(Row row) {
    expiries.remove(row.session().endMs(), row.session().sessionId());
    removeFromIndexes(row);
  }

  private void removeFromIndexes(Row row) {
    var session = row.session();
    rows.remove(session.sessionId());
    bytes -= bytesOf(session);
    idsByToken.remove(row.tokenSha256());
    idsByUser.computeIfPresent(
        session.userId(),
        (userId, ids) -> {
          ids.remove(session.sessionId());
          return ids.isEmpty() ? null : ids;
        });
  }

  private Row get(String sessionId) {
    var row = rows.get(sessionId);
    if (row == null) {
      throw new IllegalStateException("no session " + sessionId);
    }
    return row;
  }

  Optional<Session> find(Bytes tokenSha256) {
    return findRow(tokenSha256).filter(row -> !row.isUnopened()).map(Row::session);
  }

  Optional<Session> findLink(Bytes secretSha256) {
    return findRow(secretSha256).filter(Row::isUnopened).map(Row::session);
  }

  private Optional<Row> findRow(Bytes sha256) {
    return Optional.ofNullable(idsByToken.get(sha256)).map(this::get);
  }

  /** The oldest first. */
  List<Session> sessionsOf(String userId) {
    return idsByUser.getOrDefault(userId, new LinkedHashSet<>()).stream()
        .map(id -> get(id).session())
        .toList();
  }

  OptionalLong nextExpiryMs() {
    return expiries.firstTimeMs();
  }

  Stream<DirectorySnapshotPiece> snapshot() {
    return List.copyOf(rows.values()).stream()
        .map(row -> DirectorySnapshotPiece.newBuilder().setSession(state(row)).build());
  }

  private static SessionState state(Row row) {
    var session = row.session();
    var state =
        SessionState.newBuilder()
            .setSessionId(session.sessionId())
            .setUserId(session.userId())
            .setTokenSha256(ByteString.copyFrom(row.tokenSha256().unsafeArray()))
            .setCreateTimeMillis(session.createTimeMs())
            .setExpireTimeMillis(session.expireTimeMs())
            .setNumber(row.number())
            .setUnopened(row.isUnopened());
    session.checkout().ifPresent(state::setCheckout);
    // Releases that support up to version 2 know neither field, nor idle timeouts.
    return session.idleLifetimeMs() == 0
        ? state.build()
        : state
            .setIdleLifetimeMillis(session.idleLifetimeMs())
            .setLastUseMillis(session.lastUseMs())
            .build();
  }

  /** Call {@link #rebuildIndexes} after the last one. */
  void restore(SessionState state) {
    var session =
        new Session(
            state.getSessionId(),
            state.getUserId(),
            state.getCreateTimeMillis(),
            state.getExpireTimeMillis(),
            state.getIdleLifetimeMillis(),
            state.getIdleLifetimeMillis() == 0
                ? state.getCreateTimeMillis()
                : state.getLastUseMillis(),
            state.hasCheckout() ? Optional.of(state.getCheckout()) : Optional.empty());
    var token = Bytes.wrap(state.getTokenSha256().toByteArray());
    rows.put(session.sessionId(), new Row(session, token, state.getNumber(), state.getUnopened()));
  }

  void rebuildIndexes(long nextNumber) {
    rows.values().stream()
        .sorted(Comparator.comparingLong(Row::number))
        .toList()
        .forEach(this::put);
    this.nextNumber = nextNumber;
  }

  long nextNumber() {
    return nextNumber;
  }

  int count() {
    return rows.size();
  }

  /** Returns the estimated heap of all sessions. */
  long bytes() {
    return bytes;
  }

  private static int bytesOf(Session session) {
    return ROW_BYTES + session.checkout().map(SessionTable::bytesOf).orElse(0);
  }

  private static int bytesOf(CheckoutTerms terms) {
    return CHECKOUT_BYTES + HOLD_BYTES * terms.getHoldsCount() + terms.getSerializedSize();
  }

  void clear() {
    rows.clear();
    bytes = 0;
    idsByToken.clear();
    idsByUser.clear();
    expiries.clear();
    nextNumber = 1;
  }

  void digest(StateDigest digest, int clusterVersion) {
    digest.add(rows.size());
    for (var row : rows.values()) {
      var session = row.session();
      digest
          .add(session.sessionId())
          .add(session.userId())
          .add(row.tokenSha256())
          .add(session.createTimeMs())
          .add(session.expireTimeMs());
      if (ClusterFeature.ACCOUNT_MANAGEMENT.isOn(clusterVersion)) {
        digest.add(session.idleLifetimeMs()).add(session.lastUseMs());
      }
      session.checkout().ifPresent(terms -> digest.add(terms).add(row.isUnopened() ? 1 : 0));
    }
    new TreeMap<>(idsByUser)
        .forEach((userId, ids) -> {
          digest.add(userId);
          ids.forEach(digest::add);
        });
  }
}
