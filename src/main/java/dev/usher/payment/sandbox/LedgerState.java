package dev.usher.payment.sandbox;

import dev.usher.payment.sandbox.LedgerObject.Customer;
import dev.usher.payment.sandbox.LedgerObject.Dispute;
import dev.usher.payment.sandbox.LedgerObject.EventDelivered;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntent;
import dev.usher.payment.sandbox.LedgerObject.PaymentIntentStatus;
import dev.usher.payment.sandbox.LedgerObject.Refund;
import dev.usher.payment.sandbox.LedgerObject.StoredPaymentMethod;
import dev.usher.payment.sandbox.LedgerObject.WebhookEvent;
import dev.usher.payment.sandbox.SandboxLedger.LedgerEntry;
import dev.usher.payment.sandbox.SandboxSettings.WebhookEndpoint;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ledger in memory, with indexes: the result of applying all entries. Takes about 1.5 KB for a
 * captured payment. Not thread-safe.
 */
final class LedgerState {
  /** How long an idempotency key is kept, as at Stripe. */
  static final Duration KEY_LIFETIME = Duration.ofHours(24);

  /** How far a search can go back, as the fault {@code search-stale} requires. */
  static final Duration MAX_SEARCH_LAG = Duration.ofSeconds(60);

  /**
   * The most changes that are remembered for the fault {@code search-stale}. With more changes, the
   * fault cannot go back as far.
   */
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
  private final SequencedMap<String, Refund> refunds = new LinkedHashMap<>();
  private final Map<String, List<String>> refundIdsByIntent = new HashMap<>();
  private final SequencedMap<String, Dispute> disputes = new LinkedHashMap<>();
  private final Map<String, String> disputeIdByIntent = new HashMap<>();
  private final WebhookOutbox outbox;
  private final LinkedHashMap<String, LedgerEntry> keys = new LinkedHashMap<>();

  /** The state of a sandbox without webhooks. */
  LedgerState() {
    this(List.of());
  }

  LedgerState(List<WebhookEndpoint> endpoints) {
    this.outbox = new WebhookOutbox(endpoints);
  }

  void apply(LedgerEntry entry) {
    for (var object : entry.superseded() ? List.<LedgerObject>of() : entry.objects()) {
      switch (object) {
        case StoredPaymentMethod method -> methods.put(method.id(), method);
        case Customer customer -> customers.put(customer.id(), customer);
        case PaymentIntent intent -> put(intent, entry.atMs());
        case Refund refund -> put(refund);
        case Dispute dispute -> {
          disputes.put(dispute.id(), dispute);
          disputeIdByIntent.put(dispute.intentId(), dispute.id());
        }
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

  private void put(Refund refund) {
    if (refunds.put(refund.id(), refund) == null) {
      index(refundIdsByIntent, refund.intentId(), refund.id());
    }
  }

  private static <T> void index(Map<String, List<T>> index, String key, T value) {
    if (!key.isEmpty()) {
      index.computeIfAbsent(key, unused -> new ArrayList<>(2)).add(value);
    }
  }

  private void removeExpiredKeys(long nowMs) {
    var oldest = keys.entrySet().iterator();
    while (oldest.hasNext() && oldest.next().getValue().atMs() + KEY_LIFETIME.toMillis() <= nowMs) {
      oldest.remove();
    }
  }

  /** The entry of an idempotency key that has not expired. */
  Optional<LedgerEntry> findByKey(String key, long nowMs) {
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

  Optional<Refund> refund(String id) {
    return Optional.ofNullable(refunds.get(id));
  }

  /** Returns all refunds, newest first. */
  Stream<Refund> refunds() {
    return refunds.reversed().values().stream();
  }

  /** The refunds of one payment, newest first. */
  Stream<Refund> refundsOf(String intentId) {
    return refundIdsByIntent.getOrDefault(intentId, List.of()).reversed().stream()
        .flatMap(id -> refund(id).stream());
  }

  Optional<Dispute> dispute(String id) {
    return Optional.ofNullable(disputes.get(id));
  }

  Optional<Dispute> disputeOf(String intentId) {
    return Optional.ofNullable(disputeIdByIntent.get(intentId)).map(disputes::get);
  }

  /** Returns all disputes, newest first. */
  Stream<Dispute> disputes() {
    return disputes.reversed().values().stream();
  }

  WebhookOutbox outbox() {
    return outbox;
  }

  /** The fewest entries from which this state can be restored. */
  Stream<LedgerEntry> compacted(long nowMs) {
    removeExpiredKeys(nowMs);
    var objects =
        Stream.of(
                methods.values().stream(),
                customers.values().stream(),
                intents.stream(),
                refunds.values().stream(),
                disputes.values().stream(),
                outbox.objects())
            .flatMap(each -> each)
            .map(object -> new LedgerEntry(0, null, null, List.of(object), null, false));
    return Stream.concat(objects, keys.values().stream().map(LedgerEntry::responseOnly));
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

  /** Sums up all payments, or those for the bookings of one event. */
  Summary summary(Optional<String> event) {
    var prefix = event.map(name -> name + "/").orElse("");
    var chosen =
        intents.stream()
            .filter(intent -> intent.metadata().getOrDefault("booking", "").startsWith(prefix))
            .toList();
    int refundCount =
        chosen.stream()
            .mapToInt(intent -> refundIdsByIntent.getOrDefault(intent.id(), List.of()).size())
            .sum();
    var captured = new TreeMap<String, Long>();
    var refunded = new TreeMap<String, Long>();
    var openTotal = new TreeMap<String, Long>();
    var counts = new EnumMap<PaymentIntentStatus, Integer>(PaymentIntentStatus.class);
    for (var intent : chosen) {
      counts.merge(intent.status(), 1, Integer::sum);
      captured.merge(intent.currency(), intent.capturedMinor(), Long::sum);
      refunded.merge(intent.currency(), intent.refundedMinor(), Long::sum);
      if (intent.status() == PaymentIntentStatus.REQUIRES_CAPTURE) {
        openTotal.merge(intent.currency(), intent.amountMinor(), Long::sum);
      }
    }
    return new Summary(
        chosen.size(),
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
        throw StripeApiError.parameter(
                "query",
                "Supported clauses are metadata['key']:'value', status:'value' and created<1,"
                    + " joined by AND.")
            .toException();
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
