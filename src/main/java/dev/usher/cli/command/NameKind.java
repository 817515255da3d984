package dev.usher.cli.command;

import dev.usher.cli.term.ShortNames;
import dev.usher.text.Characters;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The kinds of resource name (AIP-122) that commands print and take. A kind turns an id or a full
 * name into the other without a call. {@link NameResolver} takes the forms that need the cluster.
 */
public enum NameKind {
  EVENT("an event", "events"),
  SEAT("a seat", EVENT, "seats"),
  HOLD("a hold", EVENT, "holds"),
  WISH("a wish", EVENT, "wishes"),
  BOOKING("a booking", EVENT, "bookings"),
  TICKET("a ticket", BOOKING, "tickets"),
  ORDER("an order", "orders"),
  RECEIPT("a receipt", "receipts"),
  VOUCHER("a voucher", "vouchers"),
  VENUE("a venue", "venues"),
  SERIES("a series", "series"),
  ROOM("a room", "rooms"),
  PAYMENT("a payment", "payments"),
  PAYMENT_METHOD("a saved card", "paymentMethods"),
  USER("a user", "users"),
  SESSION("a session", USER, "sessions"),
  CONVERSATION("a conversation", "conversations"),
  TILL("a till", "tills"),
  SHIFT("a shift", TILL, "shifts"),
  IMPORT("an import", "imports"),
  API_KEY("an API key", "apiKeys"),
  WEBHOOK("a webhook endpoint", "webhookEndpoints"),
  NODE("a node", "nodes"),
  GROUP("a Raft group", "groups");

  private final String noun;
  private final String collection;
  private final Pattern fullName;

  NameKind(String noun, String collection) {
    this(noun, null, collection);
  }

  NameKind(String noun, @Nullable NameKind parent, String collection) {
    this.noun = noun;
    this.collection = collection;
    this.fullName =
        Pattern.compile((parent == null ? "" : parent.fullName + "/") + collection + "/[^/]+");
  }

  /** Whether the text is a full name of this kind. */
  public boolean matches(String text) {
    return fullName.matcher(text).matches();
  }

  /**
   * Returns {@code rooms/gala} for {@code gala} or {@code rooms/gala}. For kinds without a parent.
   *
   * @throws CliException for a name of another kind
   */
  public String fullName(String typed) {
    refuseOthers(typed);
    return collection + "/" + withoutCollection(typed);
  }

  /**
   * Returns {@code events/hamlet/holds/h1} for {@code h1} under {@code events/hamlet}. A full name
   * keeps its own parent.
   *
   * @throws CliException for a name of another kind
   */
  public String fullName(String parent, String typed) {
    refuseOthers(typed);
    return typed.contains("/") ? typed : parent + "/" + collection + "/" + typed;
  }

  /**
   * Returns the id of a full name, and any other text as it is.
   *
   * @throws CliException for a name of another kind
   */
  public String id(String typed) {
    refuseOthers(typed);
    return matches(typed) ? ShortNames.id(typed) : typed;
  }

  /** Returns {@code events/hamlet} for {@code events/hamlet/holds/h1}. */
  public static String parentOf(String name) {
    return name.substring(0, name.lastIndexOf('/', name.lastIndexOf('/') - 1));
  }

  /** Throws a usage error if the text is a full name of another kind. */
  public void refuseOthers(String typed) {
    var other = of(typed).filter(kind -> kind != this);
    if (other.isPresent()) {
      throw wrongKind(typed, other.get());
    }
  }

  CliException wrongKind(String typed, NameKind actual) {
    return CliException.usage(
        "%s names %s, but %s is needed here".formatted(Characters.quote(typed), actual.noun, noun));
  }

  String collection() {
    return collection;
  }

  /** For a text that may be a display name, which can look like a name of another kind. */
  public String withoutCollection(String typed) {
    return typed.startsWith(collection + "/") ? typed.substring(collection.length() + 1) : typed;
  }

  private static Optional<NameKind> of(String text) {
    return Arrays.stream(values()).filter(kind -> kind.matches(text)).findFirst();
  }
}
