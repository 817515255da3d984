package dev.usher.directory.integration;

import static dev.usher.directory.integration.IntegrationRefusals.malformed;
import static dev.usher.directory.integration.IntegrationRefusals.notFound;
import static dev.usher.directory.integration.IntegrationRefusals.refused;

import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.WebhookCommand;
import dev.usher.directory.proto.WebhookState;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.statemachine.ContentEtag;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/** The webhook endpoints with their secrets. How far each has got is in the seat groups. */
public final class WebhookTable {
  public static final int MAX_ENDPOINTS = 16;
  public static final int SECRET_BYTES = 32;

  /** How long a replaced secret goes on signing. */
  public static final Duration OLD_SECRET_LIFETIME = Duration.ofDays(1);

  private static final int MAX_COMMAND_BYTES = 32 << 10;

  private final TreeMap<String, WebhookState> rows = new TreeMap<>();

  /** Empty if the command was applied. */
  public Optional<DirectoryRefusal> apply(long timeMs, WebhookCommand command, int clusterVersion) {
    boolean tracksTypes = ClusterFeature.WEBHOOK_TYPE_HISTORY.isOn(clusterVersion);
    if (command.getEndpointId().isEmpty() || command.getSerializedSize() > MAX_COMMAND_BYTES) {
      return malformed("webhook: needs an id, and at most " + MAX_COMMAND_BYTES + " bytes");
    }
    if ((command.hasCreate() || command.hasRotate())
        && command.getSecret().size() != SECRET_BYTES) {
      return malformed("secret: " + SECRET_BYTES + " bytes are needed");
    }
    var before = rows.get(command.getEndpointId());
    if (before == null) {
      return command.hasCreate()
          ? create(timeMs, command, clusterVersion)
          : notFound("webhookEndpoints/" + command.getEndpointId());
    }
    var row = before.toBuilder();
    switch (command.getChangeCase()) {
      case CREATE -> {}
      case UPDATE -> {
        if (ContentEtag.isStale(command.getEtag(), ContentEtag.of(before.getTarget()))) {
          return refused(ErrorReason.ETAG_MISMATCH, ContentEtag.mismatch("The endpoint"));
        }
        boolean isSame =
            command.getUpdate().getTypesList().equals(before.getTarget().getTypesList());
        if (ClusterFeature.ALL_WEBHOOK_TYPES.isOn(clusterVersion)
            && command.getUpdate().getTypesCount() == 0
            && (!isSame || command.getAllTypes())) {
          row.setBeforeOrders(false);
        }
        put(
            row.setTarget(command.getUpdate())
                .setSameTypesInRun(before.getSameTypesInRun() && isSame)
                .build());
      }
      case ROTATE ->
          put(
              row.setSecret(command.getSecret())
                  .setOldSecret(before.getSecret())
                  .setOldSecretExpireMillis(timeMs + OLD_SECRET_LIFETIME.toMillis())
                  .build());
      case RESUME -> beginRun(timeMs, row.setSameTypesInRun(tracksTypes), command);
      case SWITCH_OFF_RUN -> {
        if (command.getSwitchOffRun() >= before.getRun()) {
          put(row.setSwitchedOff(true).build());
        }
      }
      case DELETE -> rows.remove(command.getEndpointId());
      case CHANGE_NOT_SET -> {
        return malformed("change: missing");
      }
    }
    return Optional.empty();
  }

  private Optional<DirectoryRefusal> create(
      long timeMs, WebhookCommand command, int clusterVersion) {
    if (rows.size() >= MAX_ENDPOINTS) {
      return refused(
          ErrorReason.INTEGRATION_LIMIT,
          "There are " + MAX_ENDPOINTS + " webhook endpoints. Delete one first.");
    }
    var row =
        WebhookState.newBuilder()
            .setEndpointId(command.getEndpointId())
            .setTarget(command.getCreate())
            .setSecret(command.getSecret())
            .setSameTypesInRun(ClusterFeature.WEBHOOK_TYPE_HISTORY.isOn(clusterVersion))
            .setCreateTimeMillis(timeMs);
    if (ClusterFeature.DATED_ENDPOINTS.isOn(clusterVersion)) {
      row.setBeforeOrders(false);
    }
    beginRun(timeMs, row, command);
    return Optional.empty();
  }

  private void beginRun(long timeMs, WebhookState.Builder row, WebhookCommand command) {
    put(
        row.setRun(Math.max(timeMs, row.getRun() + 1))
            .clearSwitchedOff()
            .clearStartNumbers()
            .addAllStartNumbers(command.getStartNumbersList())
            .build());
  }

  /**
   * Decides once for each endpoint whether it is older than orders, which version 6 did not store.
   * That version marks an endpoint when it is created or resumed, until its types change.
   *
   * @param hadOrders whether anything else shows that the cluster had version 6 at a time
   */
  public void dateEndpoints(LongPredicate hadOrders) {
    for (var row : all()) {
      if (!row.hasBeforeOrders()) {
        boolean isNewer = row.getSameTypesInRun() || hadOrders.test(row.getCreateTimeMillis());
        put(row.toBuilder().setBeforeOrders(!isNewer).build());
      }
    }
  }

  /** Adds or replaces a row, also one of a snapshot. */
  public void put(WebhookState row) {
    rows.put(row.getEndpointId(), row);
  }

  /** By id. */
  public List<WebhookState> all() {
    return List.copyOf(rows.values());
  }

  public void clear() {
    rows.clear();
  }

  public int count() {
    return rows.size();
  }
}
