package dev.usher.grpc.limit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.usher.api.policy.v1.Policy;
import dev.usher.grpc.policy.MethodPolicy;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * Decides whether a caller may make another call, open another stream or send more bytes. Requests
 * are counted by address before anything is done for them, and by account once the session is
 * checked. Thread-safe.
 */
public final class CallLimiter {
  /**
   * A call that is not served.
   *
   * @param message what was exceeded, as a sentence
   */
  public record Refusal(String message, Duration retryAfter) {}

  /** How long an idle conversation is kept. */
  private static final Duration CONVERSATION_LIFETIME = Duration.ofHours(1);

  /** How long after its last answer an unfinished order can be asked for without counting. */
  private static final Duration ORDER_LIFETIME = Duration.ofMinutes(1);

  /** A response counts as one more request per chunk of this size. */
  public static final int RESPONSE_BYTES_PER_REQUEST = 32 << 10;

  /** One address may use one of this many shares of the memory for open requests. */
  private static final int REQUEST_MEMORY_SHARES = 4;

  /**
   * When that memory is full, an address may still use one of this many shares. So a few addresses
   * that fill it stop nobody's payment or scan.
   */
  private static final int GUARANTEED_SHARES = 1_024;

  private static final Duration BUSY_RETRY_DELAY = Duration.ofSeconds(1);

  private final LimitSettings settings;
  private final TrustedNetworks trusted;
  private final RateLimiter requestsByAddress;
  private final RateLimiter requestsByAccount;
  private final RateLimiter logins;
  private final RateLimiter payments;
  private final RateLimiter messages;
  private final RateLimiter conversations;
  private final RateLimiter wrongCodesByAddress;
  private final RateLimiter wrongCodesByAccount;
  private final GuestLimiter guests;
  private final Visits visits;
  private final WatchingCrowd crowd;
  private final Cache<String, Boolean> knownConversations;
  private final Cache<String, Boolean> unfinishedOrders;
  private final ConnectionLimiter connections;
  private final FloodGuard floods;
  private final PerCallerSerialQueue turns;
  private final InUse calls = new InUse();
  private final InUse arrivingStreams = new InUse();
  private final InUse arrivingCalls = new InUse();
  private final InUse openCalls = new InUse();
  private final InUse streams = new InUse();
  private final InUse requestBytesByAddress = new InUse();
  private final AtomicLong requestBytes = new AtomicLong();

  /**
   * @param nanoTime monotonic
   */
  public CallLimiter(LimitSettings settings, LongSupplier nanoTime) {
    this.settings = settings;
    this.trusted = TrustedNetworks.parse(settings.trustedNetworks());
    this.requestsByAddress = new RateLimiter(settings.requestsPerAddress(), nanoTime);
    this.requestsByAccount = new RateLimiter(settings.requestsPerAccount(), nanoTime);
    this.logins = new RateLimiter(settings.loginsPerAddress(), nanoTime);
    this.payments = new RateLimiter(settings.paymentsPerAccount(), nanoTime);
    this.messages = new RateLimiter(settings.messagesPerAccount(), nanoTime);
    this.conversations = new RateLimiter(settings.conversationsPerAccount(), nanoTime);
    this.wrongCodesByAddress = new RateLimiter(settings.wrongCodesPerAddress(), nanoTime);
    this.wrongCodesByAccount = new RateLimiter(settings.wrongCodesPerAccount(), nanoTime);
    this.guests = new GuestLimiter(settings.guests(), nanoTime);
    this.visits = new Visits(nanoTime);
    this.crowd = new WatchingCrowd(nanoTime);
    this.connections =
        new ConnectionLimiter(trusted, settings.connectionsPerAddress(), this::countConnection);
    this.floods = new FloodGuard(settings.pointsPerAddress(), nanoTime, connections::closeAll);
    this.turns = new PerCallerSerialQueue(settings.callsPerAddress());
    this.unfinishedOrders =
        Caffeine.newBuilder()
            .maximumSize(RateLimiter.MAX_CALLERS)
            .expireAfterWrite(ORDER_LIFETIME)
            .ticker(nanoTime::getAsLong)
            .executor(Runnable::run)
            .build();
    this.knownConversations =
        Caffeine.newBuilder()
            .maximumSize(RateLimiter.MAX_CALLERS)
            .expireAfterAccess(CONVERSATION_LIFETIME)
            .ticker(nanoTime::getAsLong)
            .executor(Runnable::run)
            .build();
  }

  public GuestLimiter guests() {
    return guests;
  }

  public Visits visits() {
    return visits;
  }

  /** Replaces the networks of {@link LimitSettings#trustedNetworks}. */
  public void trust(List<String> networks) {
    trusted.replace(networks);
  }

  /** Where a request comes from. */
  public ClientAddress clientOf(HttpRequest request) {
    return trusted.clientOf(request);
  }

  /** Whether a new connection may stay. It is counted until it closes. */
  public boolean admits(Channel connection) {
    return connections.admits(connection);
  }

  /** Whether a connection comes from a trusted network: a proxy, or a program on this machine. */
  public boolean isTrusted(Channel connection) {
    return connections.isTrusted(connection);
  }

  private boolean countConnection(String network) {
    floods.count(network, FloodGuard.CONNECTION_POINTS);
    return floods.remainingBlock(network).isZero();
  }

  /** Counts a request of any kind towards a {@linkplain FloodGuard block} of its address. */
  public Usage received(ClientAddress client) {
    countPoints(client, FloodGuard.REQUEST_POINTS);
    return new Usage(client);
  }

  private void countPoints(ClientAddress client, long points) {
    if (client.isLimited()) {
      floods.count(client.network(), points);
    }
  }

  /** See {@link FloodGuard#isBusy}. */
  public boolean isBusy(ClientAddress client) {
    return client.isLimited() && floods.isBusy(client.network());
  }

  /** Counts a call by the address that it comes from. Empty if it may be made. */
  public Optional<Refusal> countCall(String method, ClientAddress client) {
    var network = client.network();
    if (!client.isLimited()) {
      return Optional.empty();
    }
    // Behind a proxy, a blocked address has no connection that could be closed.
    var block = floods.remainingBlock(network);
    var wait = block.isZero() ? requestsByAddress.count(network) : block;
    if (wait.isZero() && costs(method, Policy.Cost.COST_PASSWORD_HASH)) {
      return refusal(network, logins.count(network), "logins and new accounts");
    }
    if (wait.isZero() && costs(method, Policy.Cost.COST_GUEST)) {
      return refusal(network, guests.countSession(network), "new guests");
    }
    return refusal(network, wait, "requests");
  }

  /** Takes back what {@link #countCall} counted for a call's cost: it did nothing. */
  public void uncountCost(String method, ClientAddress client) {
    if (client.isLimited() && costs(method, Policy.Cost.COST_PASSWORD_HASH)) {
      logins.giveBack(client.network(), 1);
    }
    if (client.isLimited() && costs(method, Policy.Cost.COST_GUEST)) {
      guests.uncountSession(client.network());
    }
  }

  /** Empty if a limited client may start a call. It is in progress until {@link #endCall}. */
  public Optional<Refusal> startCall(ClientAddress client) {
    return calls.take(client.network(), 1, settings.callsPerAddress())
        ? Optional.empty()
        : refusal(client.network(), BUSY_RETRY_DELAY, "concurrent calls");
  }

  public void endCall(ClientAddress client) {
    calls.release(client.network(), 1);
  }

  /**
   * Completes when this address's earlier expensive calls have {@linkplain #endTurn ended}. Empty
   * if too many are waiting.
   */
  public Optional<CompletionStage<?>> requestTurn(ClientAddress client) {
    return turns.request(client.network());
  }

  /** Empty unless the address was blocked while it waited, or responses used up its limit. */
  public Optional<Refusal> beginTurn(ClientAddress client) {
    var network = client.network();
    var block = floods.remainingBlock(network);
    return refusal(
        network, block.isZero() ? requestsByAddress.overdrawn(network) : block, "requests");
  }

  public void endTurn(ClientAddress client) {
    turns.end(client.network());
  }

  /** Counts a response to a limited client, by its size before compression. */
  public void countResponse(ClientAddress client, long responseBytes) {
    requestsByAddress.charge(client.network(), responseBytes / RESPONSE_BYTES_PER_REQUEST);
  }

  /** Counts a call by its account. Empty if it may be made. */
  public Optional<Refusal> countCall(String method, ClientAddress client, String userId) {
    if (!client.isLimited()) {
      return Optional.empty();
    }
    var wait = requestsByAccount.count(userId);
    if (wait.isZero() && costs(method, Policy.Cost.COST_CHAT_MESSAGE)) {
      return refusal(messages.count(userId), "messages of your account");
    }
    if (wait.isZero() && costs(method, Policy.Cost.COST_PROVIDER_REQUEST)) {
      return countPayment(userId);
    }
    return refusal(wait, "requests of your account");
  }

  private Optional<Refusal> countPayment(String userId) {
    return refusal(payments.count(userId), "bookings and payments of your account");
  }

  /**
   * Counts an order as a payment, unless it only asks for one that is unfinished: that costs no
   * request to the provider. Empty if it may be made.
   */
  public Optional<Refusal> countOrder(String bookingId, ClientAddress client, String userId) {
    return !client.isLimited() || unfinishedOrders.getIfPresent(bookingId) != null
        ? Optional.empty()
        : countPayment(userId);
  }

  /** Whether this order was unfinished a moment ago, so that a call only asks for its outcome. */
  public boolean isUnfinished(String bookingId) {
    return unfinishedOrders.getIfPresent(bookingId) != null;
  }

  /** Empty if the caller may try a promo or voucher code, right or wrong. */
  public Optional<Refusal> checkWrongCodes(ClientAddress client, Optional<String> userId) {
    if (!client.isLimited()) {
      return Optional.empty();
    }
    var network = client.network();
    return refusal(network, wrongCodesByAddress.peek(network), "unknown codes")
        .or(() -> userId.flatMap(id -> refusal(wrongCodesByAccount.peek(id), "unknown codes")));
  }

  /** Guesses that passed the check together are all counted, so the caller waits longer. */
  public void countWrongCode(ClientAddress client, Optional<String> userId) {
    if (client.isLimited()) {
      wrongCodesByAddress.charge(client.network(), 1);
      userId.ifPresent(id -> wrongCodesByAccount.charge(id, 1));
    }
  }

  /** Counts a password check of a method that does not always make one. */
  public Optional<Refusal> countLogin(ClientAddress client) {
    return client.isLimited()
        ? refusal(client.network(), logins.count(client.network()), "logins and new accounts")
        : Optional.empty();
  }

  public void orderAnswered(String bookingId, ClientAddress client, boolean isUnfinished) {
    if (client.isLimited() && isUnfinished) {
      unfinishedOrders.put(bookingId, true);
    } else if (client.isLimited()) {
      unfinishedOrders.invalidate(bookingId);
    }
  }

  /** Counts a message to the assistant that has no session. Empty if it may be sent. */
  public Optional<Refusal> countVisitorMessage(ClientAddress client) {
    return client.isLimited()
        ? refusal(client.network(), messages.count(client.network()), "messages")
        : Optional.empty();
  }

  /** Counts a conversation when its first message comes to this node. Empty if it is allowed. */
  public Optional<Refusal> countConversation(
      String conversation, ClientAddress client, String userId) {
    if (!client.isLimited() || knownConversations.getIfPresent(conversation) != null) {
      return Optional.empty();
    }
    var refusal = refusal(conversations.count(userId), "new conversations of your account");
    if (refusal.isEmpty()) {
      knownConversations.put(conversation, true);
    }
    return refusal;
  }

  private Optional<Refusal> refusal(String network, Duration wait, String what) {
    if (wait.isZero()) {
      return Optional.empty();
    }
    floods.count(network, FloodGuard.REFUSAL_POINTS);
    return refusal(wait, what + " from your network");
  }

  static Optional<Refusal> refusal(Duration wait, String what) {
    if (wait.isZero()) {
      return Optional.empty();
    }
    long seconds = wait.plusMillis(999).toSeconds();
    return Optional.of(
        new Refusal(
            "Too many " + what + ". This call did nothing; try again in " + seconds + " s.", wait));
  }

  /**
   * Counts a stream as open until it is {@linkplain #closeStream closed}.
   *
   * @param caller from {@link #streamCaller}
   */
  public boolean openStream(StreamCaller caller) {
    boolean isOpen = streams.take(caller.name(), 1, caller.maxStreams());
    if (isOpen) {
      crowd.streamOpened();
    }
    return isOpen;
  }

  public void closeStream(StreamCaller caller) {
    streams.release(caller.name(), 1);
    crowd.streamClosed();
  }

  public WatchingCrowd crowd() {
    return crowd;
  }

  /** The key under which a caller's streams are counted. */
  public record StreamCaller(String name, int maxStreams) {}

  /** An account, or the address of callers without one. */
  public StreamCaller streamCaller(ClientAddress client, Optional<String> userId) {
    if (!client.isLimited()) {
      return new StreamCaller("", Integer.MAX_VALUE);
    }
    return userId
        .map(id -> new StreamCaller("users/" + id, settings.streamsPerAccount()))
        .orElseGet(() -> new StreamCaller(client.network(), settings.streamsPerAddress()));
  }

  private static boolean costs(String method, Policy.Cost cost) {
    return MethodPolicy.declaredFor(method).getCost() == cost;
  }

  /** Counts bytes of an open request. False if there are too many. */
  boolean holdBytes(ClientAddress client, long bytes) {
    long max = settings.requestBytes();
    long share = client.isLimited() ? max / REQUEST_MEMORY_SHARES : max;
    boolean isFull = requestBytes.addAndGet(bytes) > max;
    if (requestBytesByAddress.take(
        client.network(), bytes, isFull ? max / GUARANTEED_SHARES : share)) {
      return true;
    }
    requestBytes.addAndGet(-bytes);
    return false;
  }

  void releaseBytes(ClientAddress client, long bytes) {
    requestBytesByAddress.release(client.network(), bytes);
    requestBytes.addAndGet(-bytes);
  }

  /** What one request uses of the limits of its address. Not thread-safe. */
  public final class Usage {
    private final ClientAddress client;
    private InUse arriving = arrivingCalls;
    private boolean awaitsBody;
    private boolean isOpenCall;
    private long heldBytes;
    private long uncountedTraffic;

    private Usage(ClientAddress client) {
      this.client = client;
    }

    /**
     * Empty if the address may send one more body. A call also counts until its response has been
     * read, since it keeps a connection of a proxy. Streams have their own limits.
     */
    public Optional<Refusal> awaitBody(boolean isStream) {
      if (!client.isLimited()) {
        return Optional.empty();
      }
      var network = client.network();
      var block = floods.remainingBlock(network);
      if (!block.isZero()) {
        return refusal(network, block, "requests");
      }
      long maxOpen = (long) settings.callsPerAddress() + settings.connectionsPerAddress();
      arriving = isStream ? arrivingStreams : arrivingCalls;
      int maxArriving = isStream ? settings.streamsPerAddress() : settings.callsPerAddress();
      awaitsBody = arriving.take(network, 1, maxArriving);
      isOpenCall = !isStream && openCalls.take(network, 1, maxOpen);
      return awaitsBody && (isStream || isOpenCall)
          ? Optional.empty()
          : refusal(network, BUSY_RETRY_DELAY, "concurrent calls");
    }

    public void bodyArrived() {
      if (awaitsBody) {
        awaitsBody = false;
        arriving.release(client.network(), 1);
      }
    }

    /** Counts received bytes towards a block, whether or not they are kept. */
    public void countTraffic(long bytes) {
      uncountedTraffic += bytes;
      countPoints(client, uncountedTraffic / FloodGuard.REQUEST_BYTES_PER_POINT);
      uncountedTraffic %= FloodGuard.REQUEST_BYTES_PER_POINT;
    }

    /** False if there is no memory for these bytes. */
    public boolean hold(long bytes) {
      if (!holdBytes(client, bytes)) {
        return false;
      }
      heldBytes += bytes;
      return true;
    }

    /** Idempotent. */
    public void release() {
      bodyArrived();
      if (isOpenCall) {
        isOpenCall = false;
        openCalls.release(client.network(), 1);
      }
      releaseBytes(client, heldBytes);
      heldBytes = 0;
    }
  }

  /** Usage per caller. Callers with no usage are forgotten. */
  private static final class InUse {
    private final Map<String, Long> amounts = new ConcurrentHashMap<>();

    boolean take(String caller, long amount, long max) {
      if (amounts.merge(caller, amount, Long::sum) <= max) {
        return true;
      }
      release(caller, amount);
      return false;
    }

    void release(String caller, long amount) {
      amounts.computeIfPresent(caller, (name, has) -> has == amount ? null : has - amount);
    }
  }
}
