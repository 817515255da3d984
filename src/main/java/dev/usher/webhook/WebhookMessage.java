package dev.usher.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.usher.directory.proto.WebhookState;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.ticket.BookingName;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/**
 * A message in the scheme of standardwebhooks.com. It names what has changed, with the order number
 * that a buyer or a site has given it, and holds no amount and no person.
 */
public record WebhookMessage(String id, String body) {
  /** Those that an endpoint can choose from. */
  public static final List<String> TYPES =
      Arrays.stream(LedgerRecord.Type.values())
          .filter(type -> type != LedgerRecord.Type.UNRECOGNIZED && type.getNumber() != 0)
          .map(WebhookMessage::typeName)
          .toList();

  private static final List<String> TYPES_OF_ORDERS =
      List.of(
          "order",
          "delivery",
          "voucher",
          "voucher_payout",
          "voucher_taken_back",
          "code_replaced",
          "donation_credit",
          "refund_explained");

  /** Whether an endpoint gets the record. */
  public static boolean isWanted(WebhookState endpoint, LedgerRecord record) {
    var types = endpoint.getTarget().getTypesList();
    return (types.isEmpty() || types.contains(typeName(record.getType())))
        && (isErasure(record)
            || !(isForEventsOnly(endpoint) && Orders.isOrder(record.getEvent().getEventId())));
  }

  private static boolean isErasure(LedgerRecord record) {
    return record.getType() == LedgerRecord.Type.TYPE_BUYER_ERASED;
  }

  /** An order repeats its parts' refunds, which a program from before orders would count twice. */
  public static boolean isForEventsOnly(WebhookState endpoint) {
    return endpoint.getBeforeOrders()
        && Collections.disjoint(endpoint.getTarget().getTypesList(), TYPES_OF_ORDERS);
  }

  static String typeName(LedgerRecord.Type type) {
    return type.name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
  }

  /**
   * The id has the record's time: after a restore a number can belong to another record, while the
   * records of the backup must keep their ids.
   *
   * @param series the group's first series of receipts
   * @param orderNumber the buyer's order number of the record's purchase; may be empty
   */
  static WebhookMessage of(String group, String series, LedgerRecord record, String orderNumber) {
    var id = series + "_" + record.getNumber() + "_" + record.getTimeMillis();
    var event =
        Orders.isOrder(record.getEvent().getEventId())
            ? ""
            : "events/" + record.getEvent().getEventId();
    var booking = record.getBookingId();
    var name =
        VoucherStatus.isAboutVoucher(record)
            ? VoucherStatus.name(booking)
            : BookingName.of(record.getEvent().getEventId(), booking);
    var subject = isErasure(record) ? "users/" + record.getErasedUserId() : event;
    var body =
        envelope(typeName(record.getType()), Instant.ofEpochMilli(record.getTimeMillis()), id);
    var data = body.putObject("data");
    data.put("name", booking.isEmpty() ? subject : name)
        .put("event", event)
        .put("group", group)
        .put("number", record.getNumber())
        .put("revision", record.getRevision());
    if (!orderNumber.isEmpty()) {
      data.put("buyer_order_number", orderNumber);
    }
    return new WebhookMessage(id, body.toString());
  }

  /**
   * @param name of the endpoint
   */
  public static WebhookMessage test(String name, Instant now) {
    var id = "test_" + UUID.randomUUID();
    var body = envelope("test", now, id);
    body.putObject("data").put("name", name);
    return new WebhookMessage(id, body.toString());
  }

  private static ObjectNode envelope(String type, Instant time, String id) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("type", type)
        .put("id", id)
        .put("timestamp", time.toString());
  }

  /** A secret as the receiver's library takes it. */
  public static String secretText(ByteString secret) {
    return "whsec_" + Base64.getEncoder().encodeToString(secret.toByteArray());
  }

  /** The headers of one try. */
  Map<String, String> headers(WebhookState endpoint, Instant now) {
    var seconds = Long.toString(now.getEpochSecond());
    var signatures = sign(endpoint.getSecret(), seconds);
    if (now.toEpochMilli() < endpoint.getOldSecretExpireMillis()) {
      signatures += " " + sign(endpoint.getOldSecret(), seconds);
    }
    return Map.of("webhook-id", id, "webhook-timestamp", seconds, "webhook-signature", signatures);
  }

  private String sign(ByteString secret, String seconds) {
    var mac =
        Hashing.hmacSha256(secret.toByteArray()).hashString(id + "." + seconds + "." + body, UTF_8);
    return "v1," + Base64.getEncoder().encodeToString(mac.asBytes());
  }
}
