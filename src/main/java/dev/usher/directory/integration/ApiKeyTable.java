package dev.usher.directory.integration;

import static dev.usher.directory.integration.IntegrationRefusals.malformed;
import static dev.usher.directory.integration.IntegrationRefusals.notFound;
import static dev.usher.directory.integration.IntegrationRefusals.refused;

import com.google.protobuf.ByteString;
import dev.usher.directory.proto.ApiKeyCommand;
import dev.usher.directory.proto.ApiKeyGrant;
import dev.usher.directory.proto.ApiKeyState;
import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.error.ErrorReason;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.TimedQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The API keys, found by the SHA-256 of their secret, which itself is not stored. */
public final class ApiKeyTable implements ApiKeyView {
  /** Without gate keys. */
  public static final int MAX_KEYS = 100;

  public static final int MAX_GATE_KEYS = 1_000;
  public static final int MAX_EVENTS = 100;
  public static final int MAX_NAME_LENGTH = 100;
  public static final Duration MAX_OVERLAP = Duration.ofDays(7);

  /** An expired key can be rotated for this long, which keeps its service account. */
  static final Duration EXPIRED_RETENTION = Duration.ofDays(30);

  private static final int MAX_COMMAND_BYTES = 8 << 10;
  private static final int SHA256_BYTES = 32;

  private final TreeMap<String, ApiKeyState> rows = new TreeMap<>();
  // A hash map: never iterate over it, its order may differ between replicas.
  private final Map<ByteString, String> idsBySecret = new HashMap<>();
  private final TimedQueue<String> deadlines = new TimedQueue<>();

  public static boolean isGateKey(ApiKeyGrant grant) {
    return grant.getRolesList().equals(List.of("GATE"));
  }

  /** Empty if the command was applied. */
  public Optional<DirectoryRefusal> apply(long timeMs, ApiKeyCommand command) {
    if (command.getKeyId().isEmpty() || command.getSerializedSize() > MAX_COMMAND_BYTES) {
      return malformed("api_key: needs an id, and at most " + MAX_COMMAND_BYTES + " bytes");
    }
    if (!command.hasRevoke() && command.getSecretSha256().size() != SHA256_BYTES) {
      return malformed("secret_sha256: " + SHA256_BYTES + " bytes are needed");
    }
    return switch (command.getChangeCase()) {
      case CREATE -> create(timeMs, command);
      case ROTATE -> rotate(timeMs, command);
      case REVOKE -> {
        remove(command.getKeyId());
        yield Optional.empty();
      }
      case CHANGE_NOT_SET -> malformed("change: missing");
    };
  }

  private Optional<DirectoryRefusal> create(long timeMs, ApiKeyCommand command) {
    var grant = command.getCreate();
    if (rows.containsKey(command.getKeyId())) {
      return Optional.empty();
    }
    if (grant.getRolesCount() == 0 || grant.getRolesList().contains("OPERATOR")) {
      return malformed("roles: at least one, and never OPERATOR");
    }
    boolean isGate = isGateKey(grant);
    int limit = isGate ? MAX_GATE_KEYS : MAX_KEYS;
    if (rows.values().stream().filter(row -> isGateKey(row.getGrant()) == isGate).count()
        >= limit) {
      return refused(
          ErrorReason.INTEGRATION_LIMIT,
          "There are " + limit + (isGate ? " gate" : " API") + " keys. Revoke one first.");
    }
    return putUnexpired(
        timeMs,
        ApiKeyState.newBuilder()
            .setKeyId(command.getKeyId())
            .setGrant(grant)
            .setSecretSha256(command.getSecretSha256())
            .setCreateTimeMillis(timeMs));
  }

  private Optional<DirectoryRefusal> rotate(long timeMs, ApiKeyCommand command) {
    var before = rows.get(command.getKeyId());
    var rotation = command.getRotate();
    if (before == null) {
      return notFound("apiKeys/" + command.getKeyId());
    }
    if (rotation.getOverlapMillis() < 0 || rotation.getOverlapMillis() > MAX_OVERLAP.toMillis()) {
      return malformed("overlap_millis: must be 0 to " + MAX_OVERLAP.toMillis());
    }
    var row =
        withoutOldSecret(before)
            .setSecretSha256(command.getSecretSha256())
            .setRotateTimeMillis(timeMs);
    if (rotation.getExpireTimeMillis() != 0) {
      row.getGrantBuilder().setExpireTimeMillis(rotation.getExpireTimeMillis());
    }
    if (rotation.getOverlapMillis() > 0 && !before.getSecretSha256().isEmpty()) {
      long endMs = Math.min(expiryMs(before.getGrant()), expiryMs(row.getGrant()));
      row.setOldSecretSha256(before.getSecretSha256())
          .setOldSecretExpireMillis(Math.min(endMs, timeMs + rotation.getOverlapMillis()));
    }
    return putUnexpired(timeMs, row);
  }

  private Optional<DirectoryRefusal> putUnexpired(long timeMs, ApiKeyState.Builder row) {
    if (expiryMs(row.getGrant()) <= timeMs) {
      return refused(ErrorReason.FIELD_INVALID, "The key's expiry has passed; give a later one.");
    }
    put(row.build());
    return Optional.empty();
  }

  private static long expiryMs(ApiKeyGrant grant) {
    return grant.getExpireTimeMillis() == 0 ? Long.MAX_VALUE : grant.getExpireTimeMillis();
  }

  private static ApiKeyState.Builder withoutOldSecret(ApiKeyState row) {
    return row.toBuilder().clearOldSecretSha256().clearOldSecretExpireMillis();
  }

  /** Ends old secrets, then keys, and at last forgets them. */
  public void expire(long timeMs) {
    while (deadlines.firstTimeMs().orElse(Long.MAX_VALUE) <= timeMs) {
      var due = new ArrayList<String>();
      deadlines.drainDue(timeMs, due::add);
      due.forEach(keyId -> endNext(find(keyId).orElseThrow()));
    }
  }

  private void endNext(ApiKeyState row) {
    unindexSecrets(row);
    rows.remove(row.getKeyId());
    if (!row.getOldSecretSha256().isEmpty()) {
      put(withoutOldSecret(row).build());
    } else if (!row.getSecretSha256().isEmpty()) {
      put(row.toBuilder().clearSecretSha256().build());
    }
  }

  private static OptionalLong deadlineMs(ApiKeyState row) {
    long expiryMs = row.getGrant().getExpireTimeMillis();
    if (!row.getOldSecretSha256().isEmpty()) {
      return OptionalLong.of(row.getOldSecretExpireMillis());
    }
    if (row.getSecretSha256().isEmpty()) {
      return OptionalLong.of(expiryMs + EXPIRED_RETENTION.toMillis());
    }
    return expiryMs == 0 ? OptionalLong.empty() : OptionalLong.of(expiryMs);
  }

  public OptionalLong nextExpiryMs() {
    return deadlines.firstTimeMs();
  }

  /** Adds or replaces a row, also one of a snapshot. */
  public void put(ApiKeyState row) {
    remove(row.getKeyId());
    rows.put(row.getKeyId(), row);
    secrets(row).forEach(secret -> idsBySecret.put(secret, row.getKeyId()));
    deadlineMs(row).ifPresent(timeMs -> deadlines.add(timeMs, row.getKeyId()));
  }

  private void remove(String keyId) {
    var row = rows.remove(keyId);
    if (row != null) {
      unindexSecrets(row);
      deadlineMs(row).ifPresent(timeMs -> deadlines.remove(timeMs, keyId));
    }
  }

  private void unindexSecrets(ApiKeyState row) {
    secrets(row).forEach(idsBySecret::remove);
  }

  private static Stream<ByteString> secrets(ApiKeyState row) {
    return Stream.of(row.getSecretSha256(), row.getOldSecretSha256()).filter(s -> !s.isEmpty());
  }

  public void clear() {
    rows.clear();
    idsBySecret.clear();
    deadlines.clear();
  }

  @Override
  public Optional<ApiKeyState> find(String keyId) {
    return Optional.ofNullable(rows.get(keyId));
  }

  @Override
  public Optional<ApiKeyState> findBySecret(Bytes sha256) {
    return Optional.ofNullable(idsBySecret.get(ByteString.copyFrom(sha256.unsafeArray())))
        .flatMap(this::find);
  }

  @Override
  public List<ApiKeyState> all() {
    return List.copyOf(rows.values());
  }

  public int count() {
    return rows.size();
  }
}
