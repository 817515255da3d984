package dev.usher.app.testing;

import com.google.protobuf.ByteString;
import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.raft.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes accounts and sessions into the directory. An account's session token is its user id, and
 * its address is {@code ID@example.org}. Every {@link EdgeFixture} has the accounts named here.
 */
public final class TestAccounts {
  public static final String ALICE = "alice";
  public static final String BOB = "bob";
  public static final String ORGANIZER = "organizer";
  public static final String FINANCE = "finance";
  public static final String OPERATOR = "operator";
  public static final String GATE = "gate";
  public static final String BOX_OFFICE = "box-office";

  /** Box office staff who are also customers. */
  public static final String SELLER = "seller";

  private final AccountDirectoryClient directory;
  private final Set<String> loggedIn = ConcurrentHashMap.newKeySet();
  private final Map<String, String> secrets = new ConcurrentHashMap<>();

  TestAccounts(AccountDirectoryClient directory) {
    this.directory = directory;
    add(ALICE, Role.CUSTOMER);
    add(BOB, Role.CUSTOMER);
    add(ORGANIZER, Role.ORGANIZER);
    add(FINANCE, Role.FINANCE);
    add(OPERATOR, Role.OPERATOR);
    add(GATE, Role.GATE);
    add(BOX_OFFICE, Role.BOX_OFFICE);
    add(SELLER, Role.BOX_OFFICE, Role.CUSTOMER);
  }

  /** Creates an account with a session, and returns its token. */
  public String add(String userId, Role... roles) {
    create(userId, "", userId + "@example.org", roles);
    logIn(userId);
    return userId;
  }

  /** Creates an account without a session or a usable password. */
  public void create(String userId, String displayName, String email, Role... roles) {
    var command = DirectoryCommand.newBuilder();
    var user =
        command
            .getCreateUserBuilder()
            .setUserId(userId)
            .setDisplayName(displayName)
            .setEmail(email)
            .setPasswordHash("none");
    for (var role : roles) {
      user.addRoles(role.name());
    }
    propose(command);
  }

  /** Until then the counter takes a buyer with this account's address for somebody else. */
  public void confirmAddress(String userId) {
    var command = DirectoryCommand.newBuilder();
    command.getConfirmEmailBuilder().setUserId(userId).setEmail(userId + "@example.org");
    propose(command);
  }

  /** Opens a session, which lasts for 90 days of log time. */
  public void logIn(String userId) {
    var command = DirectoryCommand.newBuilder();
    command
        .getCreateSessionBuilder()
        .setSessionId("s" + TestRandom.id())
        .setUserId(userId)
        .setTokenSha256(ByteString.copyFrom(tokenDigest(userId).unsafeArray()))
        .setAbsoluteLifetimeMillis(AccountDirectoryLimits.MAX_SESSION_LIFETIME.toMillis());
    propose(command);
    loggedIn.add(userId);
  }

  /** Opens new sessions in place of those that have expired. */
  public void logInAgain() {
    var expired =
        directory
            .replica()
            .readStale(view ->
                loggedIn.stream()
                    .filter(
                        id -> view.user(id).isPresent() && view.session(tokenDigest(id)).isEmpty())
                    .toList());
    EdgeFixture.await(expired.toCompletableFuture()).forEach(this::logIn);
  }

  private static Bytes tokenDigest(String token) {
    return CredentialFormat.digest(new Secret(token));
  }

  /**
   * Creates an API key, and returns its secret: {@code usk_} and the id.
   *
   * @param eventIds empty for all events
   */
  public String addKey(String keyId, Set<Role> roles, List<String> eventIds) {
    var secret = "usk_" + keyId;
    var command = DirectoryCommand.newBuilder();
    command
        .getApiKeyBuilder()
        .setKeyId(keyId)
        .setSecretSha256(ByteString.copyFrom(tokenDigest(secret).unsafeArray()))
        .getCreateBuilder()
        .setDisplayName(keyId)
        .setCreatorId(OPERATOR)
        .setSiteId(roles.contains(Role.SITE) ? keyId : "")
        .addAllRoles(roles.stream().map(Role::name).toList())
        .addAllEventIds(eventIds);
    propose(command);
    return secret;
  }

  /** Returns the secret of a key for all events, which the first call creates. */
  String addKeyOnce(String keyId, Role role) {
    return secrets.computeIfAbsent(keyId, id -> addKey(id, Set.of(role), List.of()));
  }

  /** Fails unless the command is applied. */
  public void propose(DirectoryCommand.Builder command) {
    var outcome =
        EdgeFixture.await(
            directory
                .propose("", Bytes.EMPTY, command.build(), EdgeFixture.TIMEOUT)
                .toCompletableFuture());
    if (!(outcome instanceof AccountDirectoryOutcome.Applied)) {
      throw new AssertionError(outcome.toString());
    }
  }
}
