package dev.usher.payment.sandbox;

import static java.util.Objects.requireNonNull;

import dev.usher.payment.sandbox.LedgerObject.Customer;
import dev.usher.payment.sandbox.LedgerObject.EventDelivered;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntentStatus;
import dev.usher.payment.sandbox.LedgerObject.Refund;
import dev.usher.payment.sandbox.LedgerObject.StoredPaymentMethod;
import dev.usher.payment.sandbox.LedgerObject.WebhookEvent;
import dev.usher.payment.sandbox.SandboxSettings.WebhookEndpoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger in memory, with indexes: the result of applying all entries. Takes about 1.5 KB for a
 * captured payment. Used by one thread.
 */
final class LedgerState {
  /** As at Stripe. */
  static final Duration KEY_LIFETIME = Duration.ofHours(24);

  /** How far a search can go back, as the fault {@code search-stale} requires. */
  static final Duration MAX_SEARCH_LAG = Duration.ofSeconds(60);

  /** Above this number, the fault cannot go back as far. */
  private static final int MAX_RECENT_CHANGES = 20_000;

  /**
   * The state of a payment before a change.
   *
   * @param before null if the change created it
   */
  private record RecentChange(long atMs, int position, @Nullable PaymentIntent before) {}

  private final ArrayDeque<RecentChange> recentChanges = new ArrayDeque<>();
  private final Map<String, StoredPaymentMethod> methods = new HashMap<>();
  private final Map<String, Customer> customers = new HashMap<>();
  private final Map<String, Integer> positions = new HashMap<>();
  private final List<PaymentIntent> intents = new ArrayList<>();
  private final Map<String, List<Integer>> byBooking = new HashMap<>();
  private final Map<String, List<Integer>> byUser = new HashMap<>();
  private final Set<Integer> authorized = new LinkedHashSet<>();
  private final RefundIndex refunds = new RefundIndex();
  private final WebhookOutbox outbox;
  private final LinkedHashMap<String, SandboxLedger.LedgerEntry> keys = new LinkedHashMap<>();

  /** The state of a sandbox without webhooks. */
  LedgerState() {
    this(List.of());
  }

  LedgerState(List<WebhookEndpoint> endpoints) {
    this.outbox = new WebhookOutbox(endpoints);
  }

  void apply(SandboxLedger.LedgerEntry entry) {
    for (var object : entry.superseded() ? List.<LedgerObject>of() : entry.objects()) {
      switch (object) {
        case StoredPaymentMethod method -> methods.put(method.id(), method);
        case Customer customer -> customers.put(customer.id(), customer);
        case PaymentIntent intent -> put(intent, entry.atMs());
        case Refund refund -> refunds.put(refund);
        case WebhookEvent event -> outbox.put(event);
        case EventDelivered delivery -> outbox.delivered(delivery);
      }
    }
    if (entry.key() != null) {
      keys.put(entry.key(), entry);
    }
    removeExpiredKeys(entry.atMs());
  }

  private void put(PaymentIntent intent, long atMs) {
    var known = positions.get(intent.id());
    int position = known == null ? intents.size() : known;
    recentChanges.add(new RecentChange(atMs, position, known == null ? null : intents.get(known)));
    while (recentChanges.size() > MAX_RECENT_CHANGES
        || recentChanges.getFirst().atMs() < atMs - MAX_SEARCH_LAG.toMillis()) {
      recentChanges.removeFirst();
    }
    if (known == null) {
      intents.add(intent);
      positions.put(intent.id(), position);
      index(byBooking, intent.metadata("booking_id"), position);
      index(byUser, intent.metadata("user"), position);
    } else {
      intents.set(position, intent);
    }
    if (intent.status() == PaymentIntentStatus.REQUIRES_CAPTURE) {
      authorized.add(position);
    } else {
      authorized.remove(position);
    }
  }

  private static void index(Map<String, List<Integer>> index, String value, int position) {
    if (!value.isEmpty()) {
      index.computeIfAbsent(value, v -> new ArrayList<>(2)).add(position);
    }
  }

  private void removeExpiredKeys(long nowMs) {
    var oldest = keys.entrySet().iterator();
    while (oldest.hasNext() && oldest.next().getValue().atMs() + KEY_LIFETIME.toMillis() <= nowMs) {
      oldest.remove();
    }
  }

  /** The entry of an idempotency key that has not expired. */
  Optional<SandboxLedger.LedgerEntry> findByKey(String key, long nowMs) {
    removeExpiredKeys(nowMs);
    return Optional.ofNullable(keys.get(key));
  }

  Optional<StoredPaymentMethod> method(String id) {
    return Optional.ofNullable(methods.get(id));
  }

  Optional<Customer> customer(String id) {
    return Optional.ofNullable(customers.get(id));
  }

  Optional<PaymentIntent> intent(String id) {
    return Optional.ofNullable(positions.get(id)).map(intents::get);
  }

  int size() {
    return intents.size() + methods.size() + customers.size() + refunds.size();
  }

  RefundIndex refunds() {
    return refunds;
  }

  WebhookOutbox outbox() {
    return outbox;
  }

  /** The fewest entries from which this state can be restored. */
  Stream<SandboxLedger.LedgerEntry> compacted(long nowMs) {
    removeExpiredKeys(nowMs);
    var objects =
        Stream.of(
                methods.values().stream(),
                customers.values().stream(),
                intents.stream(),
                refunds.oldestFirst(),
                outbox.objects())
            .flatMap(each -> each)
            .map(object -> new SandboxLedger.LedgerEntry(0, null, null, List.of(object), null));
    return Stream.concat(
        objects, keys.values().stream().map(SandboxLedger.LedgerEntry::responseOnly));
  }

  /**
   * All payments, newest first.
   *
   * @param startingAfter id of the last payment of the previous page, or empty
   * @return empty if that payment is unknown
   */
  Optional<Stream<PaymentIntent>> newestFirst(String startingAfter) {
    if (startingAfter.isEmpty()) {
      return Optional.of(intents.reversed().stream());
    }
    return Optional.ofNullable(positions.get(startingAfter))
        .map(position -> intents.subList(0, position).reversed().stream());
  }

  /**
   * The payments that match, newest first. Uses an index if there is one for the query.
   *
   * @param asOfMs searches the payments as they were at this time, at most {@link #MAX_SEARCH_LAG}
   *     ago
   */
  Stream<PaymentIntent> search(SearchQuery query, long asOfMs) {
    if (recentChanges.isEmpty() || recentChanges.getLast().atMs() <= asOfMs) {
      return candidates(query).filter(query::matches);
    }
    var earlier = new HashMap<Integer, Optional<PaymentIntent>>();
    for (var change : recentChanges.reversed()) {
      if (change.atMs() > asOfMs) {
        earlier.put(change.position(), Optional.ofNullable(change.before()));
      }
    }
    return IntStream.iterate(intents.size() - 1, i -> i >= 0, i -> i - 1)
        .mapToObj(i -> earlier.getOrDefault(i, Optional.of(intents.get(i))))
        .flatMap(Optional::stream)
        .filter(query::matches);
  }

  private Stream<PaymentIntent> candidates(SearchQuery query) {
    if (query.metadata().containsKey("booking_id")) {
      return at(byBooking.getOrDefault(query.metadata().get("booking_id"), List.of()));
    }
    if (query.metadata().containsKey("user")) {
      return at(byUser.getOrDefault(query.metadata().get("user"), List.of()));
    }
    if (query
        .status()
        .filter(PaymentIntentStatus.REQUIRES_CAPTURE.wireName()::equals)
        .isPresent()) {
      return at(new ArrayList<>(authorized));
    }
    return intents.reversed().stream();
  }

  private Stream<PaymentIntent> at(List<Integer> found) {
    return found.reversed().stream().map(intents::get);
  }

  Summary summary() {
    var captured = new TreeMap<String, Long>();
    var refunded = new TreeMap<String, Long>();
    var openTotal = new TreeMap<String, Long>();
    var counts = new EnumMap<PaymentIntentStatus, Integer>(PaymentIntentStatus.class);
    int refundCount = 0;
    for (var intent : intents) {
      counts.merge(intent.status(), 1, Integer::sum);
      captured.merge(intent.currency(), intent.capturedMinor(), Long::sum);
      refunded.merge(intent.currency(), intent.refundedMinor(), Long::sum);
      if (intent.status() == PaymentIntentStatus.REQUIRES_CAPTURE) {
        openTotal.merge(intent.currency(), intent.amountMinor(), Long::sum);
      }
      refundCount += refunds.of(intent.id()).size();
    }
    return new Summary(
        intents.size(),
        new Sum(counts.getOrDefault(PaymentIntentStatus.REQUIRES_CAPTURE, 0), openTotal),
        new Sum(counts.getOrDefault(PaymentIntentStatus.SUCCEEDED, 0), captured),
        new Sum(refundCount, refunded),
        counts.getOrDefault(PaymentIntentStatus.CANCELED, 0),
        counts.getOrDefault(PaymentIntentStatus.REQUIRES_PAYMENT_METHOD, 0));
  }

  /** A number of payments and their total in minor units, by currency in lower case. */
  record Sum(int count, Map<String, Long> total) {}

  /**
   * The response to {@code GET /usher/summary}.
   *
   * @param open authorized, neither captured nor voided
   */
  record Summary(int payments, Sum open, Sum captured, Sum refunded, int voided, int declined) {}

  /** All refunds, by id, by payment and in order. */
  static final class RefundIndex {
    private final List<Refund> inOrder = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final Map<String, List<Refund>> byIntent = new HashMap<>();

    void put(Refund refund) {
      var known = positions.get(refund.id());
      if (known != null) {
        inOrder.set(known, refund);
        requireNonNull(byIntent.get(refund.intentId()))
            .replaceAll(each -> each.id().equals(refund.id()) ? refund : each);
        return;
      }
      positions.put(refund.id(), inOrder.size());
      inOrder.add(refund);
      byIntent.computeIfAbsent(refund.intentId(), id -> new ArrayList<>(1)).add(refund);
    }

    int size() {
      return inOrder.size();
    }

    Optional<Refund> find(String id) {
      return Optional.ofNullable(positions.get(id)).map(inOrder::get);
    }

    /** Oldest first. */
    List<Refund> of(String intentId) {
      return Collections.unmodifiableList(byIntent.getOrDefault(intentId, List.of()));
    }

    Stream<Refund> oldestFirst() {
      return inOrder.stream();
    }

    /** Newest first. */
    List<Refund> all() {
      return inOrder.reversed();
    }
  }

  /**
   * The supported part of Stripe's search language: {@code metadata['key']:'value'}, {@code
   * -metadata['key']:null} (has the key), {@code status:'value'} and {@code created} with {@code :
   * < <= > >=} and seconds since 1970, joined by {@code AND}.
   */
  record SearchQuery(
      Map<String, String> metadata,
      Set<String> present,
      Optional<String> status,
      long createdMinSec,
      long createdMaxSec) {
    private static final int MAX_LENGTH = 2_000;
    private static final Pattern CLAUSE =
        Pattern.compile(
            "\\s*(?:metadata\\[(['\"])(?<key>[\\w-]{1,40})\\1]\\s*:\\s*(['\"])(?<value>[^'\"]{0,500})\\3"
                + "|-metadata\\[(['\"])(?<present>[\\w-]{1,40})\\5]\\s*:\\s*null"
                + "|status\\s*:\\s*(['\"])(?<status>\\w+)\\7"
                + "|created\\s*(?<op>:|<=|>=|<|>)\\s*(?<seconds>\\d{1,12}))\\s*(?<and>AND\\s|$)");

    static SearchQuery parse(String text) {
      var metadata = new HashMap<String, String>();
      var present = new HashSet<String>();
      Optional<String> status = Optional.empty();
      var created = new long[] {0, Long.MAX_VALUE};
      var clauses = CLAUSE.matcher(text);
      boolean more = text.length() <= MAX_LENGTH;
      int end = 0;
      while (more && clauses.lookingAt()) {
        if (clauses.group("key") != null) {
          metadata.put(clauses.group("key"), clauses.group("value"));
        } else if (clauses.group("present") != null) {
          present.add(clauses.group("present"));
        } else if (clauses.group("status") != null) {
          status = Optional.of(clauses.group("status"));
        } else {
          narrow(created, clauses);
        }
        more = !clauses.group("and").isEmpty();
        end = clauses.end();
        clauses.region(end, text.length());
      }
      if (more || end != text.length()) {
        throw new FormParams.BadRequestException(
            StripeApiError.parameter(
                "query",
                "Supported clauses are metadata['key']:'value', status:'value' and created<1,"
                    + " joined by AND."));
      }
      return new SearchQuery(
          Map.copyOf(metadata), Set.copyOf(present), status, created[0], created[1]);
    }

    private static void narrow(long[] created, Matcher clause) {
      long seconds = Long.parseLong(clause.group("seconds"));
      var op = clause.group("op");
      if (!op.startsWith("<")) {
        created[0] = Math.max(created[0], op.equals(">") ? seconds + 1 : seconds);
      }
      if (!op.startsWith(">")) {
        created[1] = Math.min(created[1], op.equals("<") ? seconds - 1 : seconds);
      }
    }

    boolean matches(PaymentIntent intent) {
      long seconds = intent.createdMs() / 1000;
      return seconds >= createdMinSec
          && seconds <= createdMaxSec
          && intent.metadata().keySet().containsAll(present)
          && status.map(intent.status().wireName()::equals).orElse(true)
          && metadata.entrySet().stream()
              .allMatch(e -> e.getValue().equals(intent.metadata(e.getKey())));
    }
  }
}
