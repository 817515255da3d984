package dev.usher.app.integration;

import static dev.usher.environment.Waiting.awaitAll;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.apikey.v1.ApiKey;
import dev.usher.api.apikey.v1.ApiKeyServiceGrpc;
import dev.usher.api.apikey.v1.CreateApiKeyRequest;
import dev.usher.api.apikey.v1.GetCurrentApiKeyRequest;
import dev.usher.api.apikey.v1.ListApiKeysResponse;
import dev.usher.api.apikey.v1.RevokeApiKeyRequest;
import dev.usher.api.apikey.v1.RotateApiKeyRequest;
import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.integration.ApiKeyTable;
import dev.usher.directory.proto.ApiKeyCommand;
import dev.usher.directory.proto.ApiKeyGrant;
import dev.usher.directory.proto.ApiKeyRotation;
import dev.usher.directory.proto.ApiKeyState;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.Violations;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Creates, lists, rotates and revokes API keys. */
public final class ApiKeyGrpcService {
  static final String COLLECTION = "apiKeys";
  private static final String ROLE_PREFIX = "ROLE_";

  private final RandomGenerator random;

  /**
   * @param random cryptographically strong
   */
  public ApiKeyGrpcService(RandomGenerator random) {
    this.random = random;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ApiKeyServiceGrpc.getCreateApiKeyMethod(), this::create);
    rpcs.unary(ApiKeyServiceGrpc.getGetCurrentApiKeyMethod(), this::getCurrentApiKey);
    rpcs.unary(ApiKeyServiceGrpc.getListApiKeysMethod(), (in, call) -> list(call));
    rpcs.unary(ApiKeyServiceGrpc.getRotateApiKeyMethod(), this::rotate);
    rpcs.unary(ApiKeyServiceGrpc.getRevokeApiKeyMethod(), this::revoke);
  }

  private ApiKey create(CreateApiKeyRequest in, CallContext call) {
    var grant = parseGrant(in.getApiKey(), call.fields()).setCreatorId(call.userId());
    call.checkWithRequestId();
    requireManager(call, grant.build());
    var writer = new DirectoryWriter(call, in);
    if (grant.getRolesList().contains(Role.SITE.name()) && grant.getSiteId().isEmpty()) {
      grant.setSiteId(writer.newId("s"));
    }
    var command = ApiKeyCommand.newBuilder().setKeyId(writer.newId("k")).setCreate(grant);
    requireEvents(grant.getEventIdsList(), call);
    return withNewSecret(writer, command);
  }

  private static ApiKeyGrant.Builder parseGrant(ApiKey key, Violations violations) {
    var grant =
        ApiKeyGrant.newBuilder()
            .setDisplayName(
                violations.name(
                    "api_key.display_name", key.getDisplayName(), ApiKeyTable.MAX_NAME_LENGTH));
    if (key.getRolesCount() == 0) {
      violations.add("api_key.roles", "is required", ViolationCode.REQUIRED);
    }
    for (var role : key.getRolesList().stream().distinct().sorted().toList()) {
      switch (role) {
        case ROLE_OPERATOR -> violations.add("api_key.roles", "cannot include operator");
        case ROLE_UNSPECIFIED, UNRECOGNIZED ->
            violations.add("api_key.roles", "contains an unknown or unspecified role");
        default -> grant.addRoles(role.name().substring(ROLE_PREFIX.length()));
      }
    }
    if (grant.getRolesCount() > 1
        && grant.getRolesList().stream().map(Role::valueOf).anyMatch(Role::isForKeysAlone)) {
      violations.add("api_key.roles", "cannot combine site or reader with another role");
    }
    parseSite(key, grant, violations);
    if (key.getEventsCount() > ApiKeyTable.MAX_EVENTS) {
      violations.add(
          "api_key.events",
          "must be at most " + ApiKeyTable.MAX_EVENTS,
          ViolationCode.TOO_MANY,
          ApiKeyTable.MAX_EVENTS);
    }
    key.getEventsList().stream()
        .distinct()
        .map(name -> ResourceNames.parse(name, "events", "api_key.events", violations))
        .forEach(grant::addEventIds);
    if (key.hasExpireTime()) {
      grant.setExpireTimeMillis(millis("api_key.expire_time", key.getExpireTime(), violations));
    }
    return grant;
  }

  private static void parseSite(ApiKey key, ApiKeyGrant.Builder grant, Violations violations) {
    boolean isSite = grant.getRolesList().contains(Role.SITE.name());
    if (isSite && key.getEventsCount() > 0) {
      violations.add("api_key.events", "must be empty for a site, whose buyers see all events");
    }
    if (key.getSite().isEmpty()) {
      return;
    }
    if (isSite) {
      grant.setSiteId(ResourceNames.parse(key.getSite(), "sites", "api_key.site", violations));
    } else {
      violations.add("api_key.site", "is only for a key with the role site");
    }
  }

  private static long millis(String field, Timestamp time, Violations violations) {
    if (!Timestamps.isValid(time) || time.getSeconds() <= 0) {
      violations.add(field, "must be a time in the future", ViolationCode.NOT_IN_FUTURE);
      return 0;
    }
    return Timestamps.toMillis(time);
  }

  /** A mistyped event would otherwise show only at the door. */
  private void requireEvents(List<String> eventIds, CallContext call) {
    var reads =
        eventIds.stream()
            .map(id -> call.seats().groupOf(id).read(view -> view.event(id), call.timeout()))
            .toList();
    int missing = awaitAll(reads).indexOf(Optional.empty());
    if (missing >= 0) {
      throw ApiErrors.notFound(ResourceNames.event(eventIds.get(missing)));
    }
  }

  private ApiKey withNewSecret(DirectoryWriter writer, ApiKeyCommand.Builder command) {
    var secret = CredentialFormat.apiKey(random);
    var digest = ByteString.copyFrom(CredentialFormat.digest(secret).unsafeArray());
    var keyId = command.getKeyId();
    var found =
        writer.apply(
            DirectoryCommand.newBuilder().setApiKey(command.setSecretSha256(digest)),
            view -> view.apiKeys().find(keyId));
    var row = found.orElseThrow(() -> ApiErrors.notFound(name(keyId)));
    return toProto(row)
        .setSecret(row.getSecretSha256().equals(digest) ? secret.value() : "")
        .build();
  }

  private ApiKey getCurrentApiKey(GetCurrentApiKeyRequest in, CallContext call) {
    var found = find(call.userId(), call);
    var row = found.orElseThrow(() -> ApiErrors.notFound(name("current")));
    return toProto(row).build();
  }

  private ListApiKeysResponse list(CallContext call) {
    requirePerson(call);
    boolean seesAll = call.has(Role.OPERATOR) || call.has(Role.AUDITOR);
    record Row(ApiKeyState key, String creator) {}
    var rows =
        call.readDirectory(view ->
            view.apiKeys().all().stream()
                .filter(key -> seesAll || ApiKeyTable.isGateKey(key.getGrant()))
                .map(key -> new Row(key, creatorOf(key, seesAll, view)))
                .toList());
    var keys =
        rows.stream()
            .sorted(
                Comparator.<Row>comparingLong(row -> row.key().getCreateTimeMillis()).reversed())
            .map(row -> toProto(row.key()).setCreatorDisplayName(row.creator()).build())
            .toList();
    return ListApiKeysResponse.newBuilder().addAllApiKeys(keys).build();
  }

  /**
   * @param readsAccounts false for a clerk, who must not learn the address with which a colleague
   *     logs in
   */
  private static String creatorOf(
      ApiKeyState key, boolean readsAccounts, AccountDirectoryView view) {
    return view.user(key.getGrant().getCreatorId())
        .map(user -> readsAccounts ? user.staffName() : view.recordOf(user).name())
        .orElse("");
  }

  private ApiKey rotate(RotateApiKeyRequest in, CallContext call) {
    var keyId = ResourceNames.parse(in.getName(), COLLECTION, "name", call.fields());
    var rotation = ApiKeyRotation.newBuilder();
    long overlapMs = Durations.isValid(in.getOverlap()) ? Durations.toMillis(in.getOverlap()) : -1;
    if (overlapMs < 0 || overlapMs > ApiKeyTable.MAX_OVERLAP.toMillis()) {
      call.fields().add("overlap", "must be 0 to " + ApiKeyTable.MAX_OVERLAP.toDays() + " days");
    }
    if (in.hasExpireTime()) {
      rotation.setExpireTimeMillis(millis("expire_time", in.getExpireTime(), call.fields()));
    }
    call.checkWithRequestId();
    var command =
        ApiKeyCommand.newBuilder().setKeyId(keyId).setRotate(rotation.setOverlapMillis(overlapMs));
    var found = find(keyId, call);
    requireManager(call, found.orElseThrow(() -> ApiErrors.notFound(in.getName())).getGrant());
    return withNewSecret(new DirectoryWriter(call, in), command);
  }

  private Empty revoke(RevokeApiKeyRequest in, CallContext call) {
    var keyId = ResourceNames.parse(in.getName(), COLLECTION, "name", call.fields());
    var writer = new DirectoryWriter(call, in);
    call.check();
    var command =
        DirectoryCommand.newBuilder()
            .setApiKey(ApiKeyCommand.newBuilder().setKeyId(keyId).setRevoke(true));
    var found = find(keyId, call);
    requireManager(call, found.orElseThrow(() -> ApiErrors.notFound(in.getName())).getGrant());
    return writer.apply(command, view -> Empty.getDefaultInstance());
  }

  private Optional<ApiKeyState> find(String keyId, CallContext call) {
    return call.readDirectory(view -> view.apiKeys().find(keyId));
  }

  private static void requireManager(CallContext call, ApiKeyGrant grant) {
    requirePerson(call);
    if (!call.has(Role.OPERATOR) && !ApiKeyTable.isGateKey(grant)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "The box office manages only gate keys; other keys require the role OPERATOR.",
          Map.of("roles", Role.OPERATOR.name()));
    }
  }

  /** Keys that a key has made would outlive its revocation. */
  private static void requirePerson(CallContext call) {
    if (call.principal().apiKey().isPresent()) {
      throw ApiErrors.of(ErrorReason.ACCOUNT_REQUIRED, "An API key cannot manage keys. Log in.");
    }
  }

  private static String name(String keyId) {
    return COLLECTION + "/" + keyId;
  }

  private static ApiKey.Builder toProto(ApiKeyState row) {
    var grant = row.getGrant();
    var key =
        ApiKey.newBuilder()
            .setName(name(row.getKeyId()))
            .setDisplayName(grant.getDisplayName())
            .setServiceAccount(ResourceNames.user(row.getKeyId()))
            .setCreator(ResourceNames.user(grant.getCreatorId()))
            .setSite(ResourceNames.site(grant.getSiteId()))
            .setCreateTime(Timestamps.fromMillis(row.getCreateTimeMillis()))
            .setExpired(row.getSecretSha256().isEmpty());
    grant
        .getRolesList()
        .forEach(role -> key.addRoles(dev.usher.api.auth.v1.Role.valueOf(ROLE_PREFIX + role)));
    grant.getEventIdsList().forEach(id -> key.addEvents(ResourceNames.event(id)));
    if (grant.getExpireTimeMillis() != 0) {
      key.setExpireTime(Timestamps.fromMillis(grant.getExpireTimeMillis()));
    }
    if (row.getRotateTimeMillis() != 0) {
      key.setRotateTime(Timestamps.fromMillis(row.getRotateTimeMillis()));
    }
    if (row.getOldSecretExpireMillis() != 0) {
      key.setOldSecretExpireTime(Timestamps.fromMillis(row.getOldSecretExpireMillis()));
    }
    return key;
  }
}
