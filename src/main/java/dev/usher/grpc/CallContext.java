package dev.usher.grpc;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitAll;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.Role;
import dev.usher.auth.link.LinkSigner;
import dev.usher.backup.SalesClosure;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.ApiKeyGrant;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.environment.Environment;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.policy.EventScope;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.raft.Bytes;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.ContentEtag;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.apache.pekko.grpc.javadsl.Metadata;
import org.jspecify.annotations.Nullable;

/**
 * An authorized call: its caller and deadline, the problems of its fields, and its access to the
 * groups. Once a field has a violation, every read and proposal throws it, and so does the
 * response. Reads and proposals wait for their result; a query itself runs in the group's actor,
 * and must not wait.
 */
public final class CallContext {
  /**
   * What all calls of a node share.
   *
   * @param random cryptographically strong
   * @param sales whether this node is open, or why it is closed
   * @param requireHeap see {@link DrainControl#requireHeap}
   */
  public record Backend(
      SeatGroups seats,
      AccountDirectoryClient directory,
      RandomGenerator random,
      ExpensiveCalls turns,
      CallThreads threads,
      Supplier<SalesClosure.State> sales,
      Consumer<String> requireHeap) {}

  private final @Nullable Backend backend;
  private final Message request;
  private final ClientAddress client;
  private final CallDeadline deadline;
  private final Optional<AuthActorMessages.Principal> caller;
  private final Optional<AccountDirectoryView.User> user;
  private final Set<BookingRef> sale;
  private final Violations fields = new Violations();
  private String requestId = "";
  private Predicate<BookingRecord> otherBookings = _ -> false;

  private CallContext(
      @Nullable Backend backend,
      Message request,
      ClientAddress client,
      CallDeadline deadline,
      Optional<AuthActorMessages.Principal> caller,
      Optional<AccountDirectoryView.User> user,
      Set<BookingRef> sale) {
    this.backend = backend;
    this.request = request;
    this.client = client;
    this.deadline = deadline;
    this.caller = caller;
    this.user = user;
    this.sale = sale;
  }

  static CallContext anonymous(
      Backend backend, Message request, ClientAddress client, CallDeadline deadline) {
    return new CallContext(
        backend, request, client, deadline, Optional.empty(), Optional.empty(), Set.of());
  }

  /** Without a request and without access to the groups. */
  static CallContext detached(ClientAddress client, CallDeadline deadline) {
    return new CallContext(
        null,
        Empty.getDefaultInstance(),
        client,
        deadline,
        Optional.empty(),
        Optional.empty(),
        Set.of());
  }

  /**
   * For work without a caller or deadline of its own, such as one step of a long stream. It has no
   * access to the groups.
   *
   * @param isAbandoned ends the time at once
   */
  public static CallContext ofStep(Environment environment, BooleanSupplier isAbandoned) {
    long atNanos = environment.nanoTime() + CallDeadline.MAX_TIMEOUT.toNanos();
    LongSupplier nanoTime = () -> isAbandoned.getAsBoolean() ? atNanos : environment.nanoTime();
    return detached(ClientAddress.UNKNOWN, new CallDeadline(atNanos, nanoTime));
  }

  public CallContext withCaller(
      AuthActorMessages.Principal principal, Optional<AccountDirectoryView.User> record) {
    check();
    return new CallContext(
        backend, request, client, deadline, Optional.of(principal), record, sale);
  }

  /** For a caller who has shown a sale link, which opens only this booking and its order. */
  public CallContext withinSale(Set<BookingRef> opened) {
    check();
    return new CallContext(backend, request, client, deadline, caller, user, opened);
  }

  /**
   * For another method's handler that runs as part of this call, with its own violations and key.
   */
  public CallContext withRequest(Message part) {
    check();
    return new CallContext(backend, part, client, deadline, caller, user, sale);
  }

  /** Empty when the method allows anonymous calls and there is no session. */
  public Optional<AuthActorMessages.Principal> caller() {
    return caller;
  }

  /** The caller's record when the call was authorized. */
  public Optional<AccountDirectoryView.User> user() {
    return user;
  }

  public ClientAddress client() {
    return client;
  }

  CallDeadline deadline() {
    return deadline;
  }

  public boolean isGuest() {
    return user.isPresent() && user.get().guest();
  }

  /** Whether the caller is a guest whom a company's own site has vouched for. */
  public boolean isSiteBuyer() {
    return user.isPresent() && user.get().isSiteBuyer();
  }

  /** The id of the site whose key calls; empty for any other caller. */
  public String siteId() {
    return caller
        .flatMap(AuthActorMessages.Principal::apiKey)
        .map(ApiKeyGrant::getSiteId)
        .orElse("");
  }

  /** For a caller who may act for a buyer without that buyer's session. */
  public CallContext asBuyer(AccountDirectoryView.User buyer) {
    return withCaller(
        new AuthActorMessages.Principal(buyer.userId(), "", Set.of(Role.CUSTOMER)),
        Optional.of(buyer));
  }

  /** Whether the caller acts as a customer without being logged in as that one. */
  public boolean isByLink() {
    return caller
        .filter(each ->
            each.sessionId().isEmpty()
                && each.apiKey().isEmpty()
                && each.roles().equals(Set.of(Role.CUSTOMER)))
        .isPresent();
  }

  /** Notes which other bookings are open to an account or a site that acts as their buyer. */
  public CallContext alsoOpening(Predicate<BookingRecord> isOpen) {
    otherBookings = isOpen;
    return this;
  }

  public boolean alsoOpens(BookingRecord booking) {
    return otherBookings.test(booking);
  }

  /** Whether a sale link keeps the caller from this booking or order of the link's user. */
  public boolean isOutsideSale(BookingRef purchase) {
    return !sale.isEmpty() && !sale.contains(purchase);
  }

  /**
   * Returns the signer of the links in this call's response. A limited key and the holder of a sale
   * link get only sale links.
   */
  public LinkSigner signerFor(LinkSigner signer) {
    return eventScope().isPresent() || !sale.isEmpty() ? signer.forOneSale() : signer;
  }

  /** The caller of a method that requires a role. */
  public AuthActorMessages.Principal principal() {
    return caller.orElseThrow(
        () -> new IllegalStateException("this method allows anonymous calls"));
  }

  public String userId() {
    return principal().userId();
  }

  public boolean has(Role role) {
    return caller.isPresent() && caller.get().has(role);
  }

  /** Whether the caller has a role of staff. */
  boolean isStaff() {
    return caller.isPresent() && caller.get().roles().stream().anyMatch(Role::isStaff);
  }

  /** Present if the caller is an API key that is limited to events. */
  public Optional<EventScope> eventScope() {
    return caller
        .flatMap(AuthActorMessages.Principal::apiKey)
        .filter(key -> key.getEventIdsCount() > 0)
        .map(key -> new EventScope(Set.copyOf(key.getEventIdsList())));
  }

  /**
   * The ids of the events that the caller is not kept from. A list across events applies it before
   * it cuts a page, because a page token names the last item.
   */
  public Predicate<String> eventsInScope() {
    return eventScope()
        .<Predicate<String>>map(scope -> scope.eventIds()::contains)
        .orElse(id -> true);
  }

  /** Whether the caller can see unpublished events; for other callers they are NOT_FOUND. */
  public boolean canSeeDrafts() {
    return has(Role.ORGANIZER) || has(Role.OPERATOR);
  }

  /** Timeout for the next step of this call. */
  public Duration timeout() {
    return deadline.stepTimeout();
  }

  /** Whether the client has given up. */
  public boolean isExpired() {
    return deadline.isExpired();
  }

  /** Throws OVERLOADED if the heap has become full. A call asks between the dates that it adds. */
  public void requireHeap() {
    backend().requireHeap().accept(MethodPolicy.ofRequest(request, false).name());
  }

  /** Checks the request's fields and collects their violations. */
  public Violations fields() {
    return fields;
  }

  /** Throws INVALID_ARGUMENT if a field has a violation. */
  public void check() {
    fields.check();
  }

  /** As {@link #check}, with {@code request_id} as the last field. */
  public void checkWithRequestId() {
    requestId();
    check();
  }

  /**
   * The request's {@code request_id}, or a random one: without an id every call is a new request.
   * Adds a violation if it is too long.
   */
  public String requestId() {
    if (requestId.isEmpty()) {
      var field = request.getDescriptorForType().findFieldByName("request_id");
      var given = field == null ? "" : (String) request.getField(field);
      requestId =
          given.isEmpty()
              ? RequestIds.random(backend().random())
              : fields.limited("request_id", given, RequestIds.MAX_ID_LENGTH);
    }
    return requestId;
  }

  /** Of this caller, method and request id. Logs store it, so its text must never change. */
  public String requestKey() {
    var method = MethodPolicy.ofRequest(request, false).method().getName();
    return RequestIds.idempotencyKey(userId(), method, requestId());
  }

  /** Checks the request's {@link ContentEtag}, and returns it for a command. */
  public String etag(String given) {
    fields.limited("etag", given, ContentEtag.LENGTH);
    check();
    return given;
  }

  public SeatGroups seats() {
    check();
    return backend().seats();
  }

  public AccountDirectoryClient directory() {
    check();
    return backend().directory();
  }

  private Backend backend() {
    return Objects.requireNonNull(backend, "a step has no access to the groups");
  }

  /** Linearizable read of the seat group of an event or venue. */
  public <R> R read(String id, Function<SeatGroupView, R> query) {
    return await(seats().groupOf(id).read(query, timeout()));
  }

  /** Linearizable read of a booking or a closed order. Empty for a reference without ids. */
  public Optional<BookingRecord> readBooking(BookingRef ref) {
    return ref.getBookingId().isEmpty()
        ? Optional.empty()
        : read(ref.getEventId(), view -> view.booking(ref.getEventId(), ref.getBookingId()));
  }

  /** Linearizable read of all seat groups as one sorted list. */
  public <R> List<R> readAll(Function<SeatGroupView, List<R>> query, Comparator<? super R> order) {
    return await(seats().readAll(query, order, timeout()));
  }

  /** As {@link #read}, from this node's replica, which may lag. It needs no leader. */
  public <R> R readStale(String id, Function<SeatGroupView, R> query) {
    return await(seats().groupOf(id).readStale(query));
  }

  /**
   * As {@link #readStale}, but what this node's replica lacks is read again linearizably. So a node
   * that is behind never says that something does not exist.
   */
  public <R> Optional<R> findStale(String id, Function<SeatGroupView, Optional<R>> query) {
    return readStale(id, query).or(() -> read(id, query));
  }

  /** As {@link #readStale}, of all seat groups as one list. */
  public <R> List<R> readAllStale(Function<SeatGroupView, List<R>> query) {
    var reads = seats().all().stream().map(group -> group.readStale(query)).toList();
    return awaitAll(reads).stream().flatMap(List::stream).toList();
  }

  /** Linearizable read of the system group. */
  public <R> R readDirectory(Function<AccountDirectoryView, R> query) {
    return await(directory().read(query, timeout()));
  }

  /** Proposes under the {@link #requestKey}. A command that is not applied throws its error. */
  public Done propose(SeatCommand command) {
    return propose(requestKey(), command);
  }

  /**
   * @param key empty for a command that may be applied again
   */
  public Done propose(String key, SeatCommand command) {
    return propose(seats().groupOf(command), key, command);
  }

  /** For a command that names no event or venue. */
  public Done propose(Replica<SeatGroupView> group, String key, SeatCommand command) {
    return await(send(group, key, command));
  }

  /** Proposes commands that may be applied again, all at once. */
  public void proposeAll(List<SeatCommand> commands) {
    awaitAll(commands.stream().map(each -> send(seats().groupOf(each), "", each)).toList());
  }

  /** Proposes a command to every seat group at once. */
  public List<Done> proposeToEachGroup(String key, SeatCommand command) {
    return awaitAll(seats().all().stream().map(group -> send(group, key, command)).toList());
  }

  private CompletionStage<Done> send(
      Replica<SeatGroupView> group, String key, SeatCommand command) {
    check();
    return SeatGroups.propose(group, key, command, timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, group.leader()).done());
  }

  /** Proposes to the system group; see {@link AccountDirectoryClient#propose}. */
  public void propose(String key, Bytes fingerprint, DirectoryCommand command) {
    var outcome = await(directory().propose(key, fingerprint, command, timeout()));
    ApiErrors.requireApplied(outcome, directory().replica().leader());
  }

  /**
   * Runs work that waits on {@linkplain CallThreads a thread of its own}. If a saga cannot make a
   * step, the work fails with the error of that step.
   */
  public <T> CompletionStage<T> start(Supplier<T> work) {
    return backend().threads().start(() -> withErrorsOfSteps(work));
  }

  private <T> T withErrorsOfSteps(Supplier<T> work) {
    try {
      return work.get();
    } catch (SeatSteps.StepException step) {
      // Throws, since the step was not applied.
      ApiErrors.requireApplied(step.outcome(), seats().groupOf(step.eventId()).leader());
      throw step;
    }
  }

  /** Runs work in the caller's turn; see {@link ExpensiveCalls}. */
  public <T> T inTurn(Supplier<T> work) {
    return await(inTurnAsync(() -> start(work)));
  }

  /** As {@link #inTurn}, for work that does not wait. */
  public <T> CompletionStage<T> inTurnAsync(Supplier<CompletionStage<T>> work) {
    return backend().turns().inTurn(this, work);
  }

  /**
   * Deadline of a call, from the client's {@code grpc-timeout} header (gRPC over HTTP/2, "Timeout")
   * or the method's default.
   *
   * @param atNanos on the clock {@code nanoTime}
   * @param maxStep the longest wait for one read or proposal
   */
  record CallDeadline(long atNanos, LongSupplier nanoTime, Duration maxStep) {
    static final Duration READ_TIMEOUT = Duration.ofSeconds(5);
    static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    static final Duration LONG_WRITE_TIMEOUT = Duration.ofMinutes(10);

    /** Upper limit for a unary call and for opening a stream, whatever the client's timeout. */
    static final Duration MAX_TIMEOUT = Duration.ofSeconds(60);

    /** Upper limit for a long-running method. */
    private static final Duration MAX_LONG_TIMEOUT = Duration.ofDays(1);

    /** Pekko's scheduler refuses a delay of more than 2^31 ticks. */
    private static final Duration MAX_TIMER = Duration.ofDays(20);

    /** Time reserved for the response to travel. */
    private static final Duration MAX_RESPONSE_MARGIN = Duration.ofMillis(100);

    static final String HEADER = "grpc-timeout";
    private static final long MAX_VALUE = 99_999_999;
    private static final Pattern FORMAT = Pattern.compile("([0-9]{1,8})([HMSmun])");

    CallDeadline(long atNanos, LongSupplier nanoTime) {
      this(atNanos, nanoTime, MAX_TIMEOUT);
    }

    /** The deadline of a call that starts now. A malformed header is INVALID_ARGUMENT. */
    static CallDeadline of(Metadata metadata, Duration defaultTimeout, LongSupplier nanoTime) {
      var timeout = parseTimeout(metadata.getText(HEADER), defaultTimeout);
      return new CallDeadline(nanoTime.getAsLong() + timeout.toNanos(), nanoTime);
    }

    /**
     * As {@link #of}, but up to a day. A step has only the time of an ordinary write, so that a
     * node without a leader does not keep the client from trying another one.
     */
    static CallDeadline ofLongRunning(
        Metadata metadata, Duration defaultTimeout, LongSupplier nanoTime) {
      var timeout = parseTimeout(metadata.getText(HEADER), defaultTimeout, MAX_LONG_TIMEOUT);
      return new CallDeadline(nanoTime.getAsLong() + timeout.toNanos(), nanoTime, WRITE_TIMEOUT);
    }

    /** At most {@link #MAX_TIMEOUT}. A malformed header is INVALID_ARGUMENT. */
    static Duration parseTimeout(Optional<String> header, Duration defaultTimeout) {
      return parseTimeout(header, defaultTimeout, MAX_TIMEOUT);
    }

    /** When this node ends a stream. Empty without a timeout, or if it is too long for a timer. */
    static Optional<Duration> streamTimeout(Optional<String> header) {
      return header.map(CallDeadline::parse).filter(timeout -> timeout.compareTo(MAX_TIMER) <= 0);
    }

    /** The header for what is left of a timeout. A timeout of years stays as it is. */
    static String shorten(String header, Duration spent) {
      long leftMs = Math.max(0, parse(header).minus(spent).toMillis());
      if (leftMs <= MAX_VALUE) {
        return leftMs + "m";
      }
      long leftSeconds = Math.ceilDiv(leftMs, 1_000);
      return leftSeconds <= MAX_VALUE ? leftSeconds + "S" : header;
    }

    private static Duration parseTimeout(
        Optional<String> header, Duration defaultTimeout, Duration max) {
      var timeout = header.map(CallDeadline::parse).orElse(defaultTimeout);
      return timeout.compareTo(max) < 0 ? timeout : max;
    }

    /** Never negative. */
    Duration remaining() {
      return Duration.ofNanos(Math.max(0, atNanos - nanoTime.getAsLong()));
    }

    /**
     * The remaining time minus a margin for the response (a tenth, at most 100 ms); at least 1 ms,
     * and at most {@link #maxStep}.
     */
    Duration stepTimeout() {
      long remainingMs = remaining().toMillis();
      long marginMs = Math.min(remainingMs / 10, MAX_RESPONSE_MARGIN.toMillis());
      return Duration.ofMillis(Math.clamp(remainingMs - marginMs, 1, maxStep.toMillis()));
    }

    boolean isExpired() {
      return remaining().isZero();
    }

    private static Duration parse(String text) {
      var matcher = FORMAT.matcher(text);
      if (!matcher.matches()) {
        throw ApiErrors.invalidField(
            ErrorReason.FIELD_INVALID,
            HEADER,
            "must be 1 to 8 digits and one of H, M, S, m, u, n, for example 500m");
      }
      long value = Long.parseLong(matcher.group(1));
      return switch (matcher.group(2)) {
        case "H" -> Duration.ofHours(value);
        case "M" -> Duration.ofMinutes(value);
        case "S" -> Duration.ofSeconds(value);
        case "m" -> Duration.ofMillis(value);
        case "u" -> Duration.ofNanos(value * 1_000);
        case "n" -> Duration.ofNanos(value);
        default -> throw new IllegalStateException("the pattern allows no other unit");
      };
    }
  }
}
