package dev.usher.grpc;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Message;
import com.google.rpc.Code;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.policy.v1.Policy;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.Role;
import dev.usher.backup.SalesClosure;
import dev.usher.environment.trace.CallTracer;
import dev.usher.environment.trace.LogLine;
import dev.usher.environment.trace.TraceContext;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.policy.AuditRule;
import dev.usher.grpc.policy.ClosedCalls;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.replica.VersionGate;
import dev.usher.seats.LoggedBookings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.grpc.javadsl.Metadata;
import org.apache.pekko.stream.javadsl.Source;

/**
 * Runs the methods of the API by their {@linkplain MethodPolicy policies}: checks deadline,
 * session, role and the limits of the account first, and fails the call when its deadline passes.
 */
public final class CallAuthorizer {
  /** Carries the token of a booking's link. It takes precedence over a session. */
  public static final String LINK_HEADER = "usher-link";

  private static final String BEARER = "bearer ";
  private static final int MAX_TOKEN_LENGTH = 512;

  private final ActorSystem<?> system;
  private final ActorRef<AuthActorMessages.Request> auth;
  private final BookingCallers bookings;
  private final CallContext.Backend backend;
  private final CallLimiter limits;
  private final LongSupplier nanoTime;
  private final CallAudit audit;
  private final CallTracer tracer;
  private final StreamGuard streams;
  private final VersionGate systemGate;
  private final VersionGate gate;

  public CallAuthorizer(
      ActorSystem<?> system,
      ActorRef<AuthActorMessages.Request> auth,
      BookingCallers bookings,
      CallContext.Backend backend,
      CallLimiter limits,
      LongSupplier nanoTime,
      CallAudit audit,
      CallTracer tracer) {
    this.system = system;
    this.auth = auth;
    this.bookings = bookings;
    this.backend = backend;
    this.limits = limits;
    this.nanoTime = nanoTime;
    this.audit = audit;
    this.tracer = tracer;
    this.streams = new StreamGuard(system, auth);
    this.systemGate = new VersionGate(List.of(backend.directory().replica()));
    this.gate = VersionGate.of(backend.directory().replica(), backend.seats().all());
  }

  /**
   * Runs the method that takes this request. A long-running one has to stop its work when the call
   * {@linkplain CallContext#isExpired is expired}.
   */
  <T> CompletionStage<T> unary(
      Message request, Metadata metadata, Function<CallContext, CompletionStage<T>> body) {
    var policy = MethodPolicy.ofRequest(request, false);
    return tracer.trace(
        policy.method().getService().getFullName(),
        policy.method().getName(),
        metadata.getText(CallTracer.HEADER),
        CallAuthorizer::errorType,
        () -> {
          var line = TraceContext.logLine();
          return line == null
              ? run(policy, request, metadata, body)
              : runLogged(line, policy, request, metadata, body);
        });
  }

  /** An error tells its caller the id by which to find the call in the logs. */
  private <T> CompletionStage<T> runLogged(
      LogLine line,
      MethodPolicy policy,
      Message request,
      Metadata metadata,
      Function<CallContext, CompletionStage<T>> body) {
    var field = request.getDescriptorForType().findFieldByName("request_id");
    if (field != null && request.getField(field) instanceof String id && !id.isEmpty()) {
      line.setRequestId(id);
    }
    LoggedBookings.addAll(line, request);
    return run(policy, request, metadata, body)
        .handle((response, failure) -> {
          if (failure == null) {
            logResponse(line, response);
            return response;
          }
          var cause = ExceptionMapper.unwrap(failure);
          if (cause instanceof ApiErrors.CallException error) {
            line.add("decline", error.metadata().getOrDefault("declineCode", ""));
            throw ApiErrors.withMetadata(error, LogLine.ERROR_KEY, line.searchId());
          }
          throw new CompletionException(cause);
        });
  }

  /** A call that succeeds may return a booking whose payment is still open. */
  private static void logResponse(LogLine line, Object response) {
    if (response instanceof Message message) {
      LoggedBookings.addAll(line, message);
      var field = message.getDescriptorForType().findFieldByName("state");
      if (field != null && message.getField(field) instanceof EnumValueDescriptor state) {
        line.add("state", state.getName());
      }
    }
  }

  private <T> CompletionStage<T> run(
      MethodPolicy policy,
      Message request,
      Metadata metadata,
      Function<CallContext, CompletionStage<T>> body) {
    Supplier<ApiErrors.CallException> lateError =
        policy.declared().getEffect() == Policy.Effect.EFFECT_READ
            ? ApiErrors::deadlineExceeded
            : ApiErrors::outcomeUnknown;
    try {
      var sales = backend.sales().get();
      if (sales != SalesClosure.State.OPEN && !ClosedCalls.allows(policy, request)) {
        throw ApiErrors.closed(sales);
      }
      var deadline = deadlineOf(policy, metadata);
      return authorize(policy, request, metadata, deadline)
          .thenCompose(call -> passGate(policy, call))
          .thenCompose(call -> HiddenDrafts.refuseStaff(request, call))
          .thenCompose(call -> {
            var work =
                audit.run(
                    policy,
                    request,
                    call,
                    () -> whileLinkHolds(policy, request, metadata, call, body.apply(call)));
            var answer = HiddenDrafts.hide(policy, request, call, work);
            answer = Passes.grant(limits.visits(), policy, request, call, answer);
            return withDeadline(counted(call, answer), deadline, lateError);
          });
    } catch (ApiErrors.CallException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Lets a call wait at the {@link VersionGate}. Health checks and the repair of a cluster must
   * work without a leader, and logins while a seat group has none.
   */
  private CompletionStage<CallContext> passGate(MethodPolicy policy, CallContext call) {
    var service = policy.method().getService().getFullName();
    if (DrainControl.SERVED_WHILE_DRAINING.contains(service)) {
      return CompletableFuture.completedStage(call);
    }
    var ofCall =
        call.caller().isEmpty() && service.equals(AuthServiceGrpc.SERVICE_NAME) ? systemGate : gate;
    var passed =
        policy.declared().getEffect() == Policy.Effect.EFFECT_READ
            ? ofCall.await(call.timeout())
            : ofCall.awaitForWrite(call.timeout()).exceptionally(noLeader -> false);
    return passed.thenApply(isOpen -> {
      if (!isOpen) {
        throw ApiErrors.notReady();
      }
      return call;
    });
  }

  private CallContext.CallDeadline deadlineOf(MethodPolicy policy, Metadata metadata) {
    return switch (policy.declared().getEffect()) {
      case EFFECT_WRITE ->
          CallContext.CallDeadline.of(metadata, CallContext.CallDeadline.WRITE_TIMEOUT, nanoTime);
      case EFFECT_LONG_WRITE ->
          CallContext.CallDeadline.ofLongRunning(
              metadata, CallContext.CallDeadline.LONG_WRITE_TIMEOUT, nanoTime);
      case EFFECT_READ, EFFECT_UNSPECIFIED, UNRECOGNIZED ->
          CallContext.CallDeadline.of(metadata, CallContext.CallDeadline.READ_TIMEOUT, nanoTime);
    };
  }

  /**
   * Runs the streaming method that takes this request. It ends at the client's deadline, if there
   * is one, and {@linkplain StreamGuard with the caller's rights}. The audit log records its start.
   */
  <T> Source<T, NotUsed> stream(
      Message request, Metadata metadata, Function<CallContext, Source<T, NotUsed>> body) {
    var policy = MethodPolicy.ofRequest(request, true);
    try {
      var deadline = deadlineOf(policy, metadata);
      var opened =
          Source.completionStage(
                  authorize(policy, request, metadata, deadline)
                      .thenCompose(call -> passGate(policy, call))
                      .thenCompose(call -> HiddenDrafts.refuseStaff(request, call)))
              .flatMapConcat(call ->
                  counted(
                      call, guarded(policy, metadata, call, audited(policy, request, call, body))));
      var timeout =
          CallContext.CallDeadline.streamTimeout(metadata.getText(CallContext.CallDeadline.HEADER));
      return timeout.isEmpty()
          ? opened
          : opened
              .completionTimeout(timeout.get())
              .mapError(TimeoutException.class, e -> ApiErrors.deadlineExceeded());
    } catch (ApiErrors.CallException e) {
      return Source.failed(e);
    }
  }

  private <T> Source<T, NotUsed> guarded(
      MethodPolicy policy, Metadata metadata, CallContext call, Source<T, NotUsed> stream) {
    return call.caller()
        .filter(caller -> StreamGuard.isNeeded(policy, caller))
        .map(caller -> streams.guard(stream, token(metadata).orElseThrow(), caller))
        .orElse(stream);
  }

  private <T> Source<T, NotUsed> audited(
      MethodPolicy policy,
      Message request,
      CallContext call,
      Function<CallContext, Source<T, NotUsed>> body) {
    return policy.audit() == AuditRule.NOBODY
        ? body.apply(call)
        : Source.completionStage(
                audit.run(
                    policy,
                    request,
                    call,
                    () -> CompletableFuture.completedStage(body.apply(call))))
            .flatMapConcat(source -> source);
  }

  private <T> Source<T, NotUsed> counted(CallContext call, Source<T, NotUsed> stream) {
    var caller =
        limits.streamCaller(call.client(), call.caller().map(AuthActorMessages.Principal::userId));
    if (!limits.openStream(caller)) {
      throw ApiErrors.of(
          ErrorReason.RATE_LIMITED,
          "You have " + caller.maxStreams() + " open streams at this node. Close one first.");
    }
    return stream
        .map(response -> countResponse(call, withinScope(call, response)))
        .watchTermination((started, end) -> {
          end.whenComplete((done, failure) -> limits.closeStream(caller));
          return started;
        });
  }

  private <T> CompletionStage<T> counted(CallContext call, CompletionStage<T> work) {
    return work.thenApply(response -> countResponse(call, withinScope(call, response)));
  }

  private <T> T countResponse(CallContext call, T response) {
    // A backup would use up the limit of the operator's address for minutes.
    if (call.client().isLimited()
        && !call.has(Role.OPERATOR)
        && response instanceof Message message) {
      limits.countResponse(call.client(), message.getSerializedSize());
    }
    return response;
  }

  private static String errorType(Throwable failure) {
    return failure instanceof ApiErrors.CallException error
        ? error.reason().name()
        : failure.getClass().getSimpleName();
  }

  /** Identifies the caller and checks its role. */
  private CompletionStage<CallContext> authorize(
      MethodPolicy policy, Message request, Metadata metadata, CallContext.CallDeadline deadline) {
    var client =
        metadata
            .getText(ClientAddress.HEADER)
            .map(ClientAddress::parse)
            .orElse(ClientAddress.UNKNOWN);
    var anonymous = CallContext.anonymous(backend, request, client, deadline);
    var session = policy.declared().getSession();
    if (session == Policy.Session.SESSION_IGNORED) {
      return CompletableFuture.completedFuture(anonymous);
    }
    if (session == Policy.Session.SESSION_IF_VALID) {
      return findGuest(anonymous, metadata);
    }
    var link = link(policy, metadata);
    if (!link.isEmpty()) {
      return bookings
          .identify(anonymous, link, policy.linkedName(request))
          .thenApply(call -> count(requireRole(call, policy), policy.name()));
    }
    var token = token(metadata);
    if (token.isEmpty() && policy.roles().isEmpty()) {
      return CompletableFuture.completedFuture(anonymous);
    }
    return requireCaller(anonymous, policy, token)
        .thenApply(call -> noteStaff(requireScope(call, policy, request), metadata))
        .thenApply(call -> count(ReaderKeys.admit(policy, call), policy.name()))
        .thenCompose(call ->
            policy.declared().getBookingLink().isEmpty()
                ? CompletableFuture.completedStage(call)
                : bookings.identify(call, "", policy.linkedName(request)));
  }

  /** Checks session and role before a large request is read. Its call checks them again. */
  CompletionStage<?> checkCaller(MethodPolicy policy, Metadata metadata, ClientAddress client) {
    var anonymous = CallContext.detached(client, deadlineOf(policy, metadata));
    return requireCaller(anonymous, policy, token(metadata));
  }

  private CompletionStage<CallContext> requireCaller(
      CallContext anonymous, MethodPolicy policy, Optional<Secret> token) {
    boolean allowsStale =
        policy.declared().getSession() == Policy.Session.SESSION_OPTIONAL_STALE
            || (policy.declared().getWorksWithoutMajority()
                && backend.directory().replica().leader().isEmpty());
    return authenticate(anonymous, token.orElseThrow(CallAuthorizer::sessionRequired), !allowsStale)
        .thenApply(call -> requireRole(call, policy));
  }

  private static String link(MethodPolicy policy, Metadata metadata) {
    return policy.declared().getBookingLink().isEmpty()
        ? ""
        : metadata.getText(LINK_HEADER).orElse("").strip();
  }

  /**
   * A link that was ended while its call ran must get neither the new link nor the new codes. A
   * change has been made by then, so its caller is not told of a refusal.
   */
  private <T> CompletionStage<T> whileLinkHolds(
      MethodPolicy policy,
      Message request,
      Metadata metadata,
      CallContext call,
      CompletionStage<T> work) {
    var link = link(policy, metadata);
    if (link.isEmpty()) {
      return work;
    }
    return work.thenCompose(response -> {
      var check = bookings.identify(call, link, policy.linkedName(request));
      return (policy.declared().getEffect() == Policy.Effect.EFFECT_READ
              ? check
              : check.exceptionally(failure -> {
                throw ApiErrors.outcomeUnknown();
              }))
          .thenApply(same -> response);
    });
  }

  private CallContext requireScope(CallContext call, MethodPolicy policy, Message request) {
    if (call.eventScope().filter(scope -> !scope.allows(policy, request)).isPresent()) {
      audit.refused(policy.name(), call, ErrorReason.EVENT_NOT_ALLOWED);
      throw ApiErrors.of(
          ErrorReason.EVENT_NOT_ALLOWED,
          "This API key is limited to certain events. A call must name one of them, and no other.");
    }
    return call;
  }

  @SuppressWarnings("unchecked") // a message's builder builds the same class
  private static <T> T withinScope(CallContext call, T response) {
    if (!(response instanceof Message message)) {
      return response;
    }
    var shown = call.has(Role.READER) ? ReaderKeys.withoutSecrets(message) : message;
    return (T) call.eventScope().map(scope -> scope.filter(shown)).orElse(shown);
  }

  private CompletionStage<CallContext> findGuest(CallContext anonymous, Metadata metadata) {
    return CompletableFuture.completedStage(metadata)
        .thenCompose(sent ->
            token(sent)
                .map(token -> authenticate(anonymous, token, true))
                .orElse(CompletableFuture.completedStage(anonymous)))
        .handle((call, failure) -> {
          if (failure == null) {
            // A site's buyer never becomes an account, which the site could then open.
            return call.isGuest() && !call.isSiteBuyer() ? call : anonymous;
          }
          var cause = ExceptionMapper.unwrap(failure);
          if (cause instanceof ApiErrors.CallException error
              && error.reason().code() == Code.UNAUTHENTICATED) {
            return anonymous;
          }
          throw new CompletionException(cause);
        });
  }

  private CallContext noteStaff(CallContext call, Metadata metadata) {
    if (call.isStaff()) {
      limits.visits().staffCalled(call.client(), metadata.getText("authorization").orElseThrow());
    }
    return call;
  }

  private CallContext count(CallContext call, String method) {
    limits
        .countCall(method, call.client(), call.userId())
        .ifPresent(refusal -> {
          throw ApiErrors.rateLimited(refusal);
        });
    return call;
  }

  private CompletionStage<CallContext> authenticate(
      CallContext anonymous, Secret token, boolean linearizable) {
    return TraceContext.logged(
        TraceContext.waitFor(
            "check", "session", () -> checkSession(anonymous, token, linearizable)),
        (line, call) -> line.add("session", "valid"));
  }

  private CompletionStage<CallContext> checkSession(
      CallContext anonymous, Secret token, boolean linearizable) {
    return this.<AuthActorMessages.AuthenticateReply>ask(
        anonymous,
        replyTo ->
            new AuthActorMessages.Authenticate(token, linearizable, anonymous.timeout(), replyTo));
  }

  /** For a request whose reply is {@code Authenticated} or {@code Refused}. */
  private <R> CompletionStage<CallContext> ask(
      CallContext anonymous, Function<ActorRef<R>, AuthActorMessages.Request> request) {
    var deadline = anonymous.deadline();
    CompletionStage<R> reply =
        AskPattern.ask(
            auth, request::apply, deadline.remaining().plusMillis(1), system.scheduler());
    // Without an executor, stages of AskPattern continue on the JDK's common pool.
    return reply.handleAsync(
        (answer, failure) -> {
          if (failure != null) {
            throw authenticationFailed(failure);
          }
          if (answer instanceof AuthActorMessages.Refused refused) {
            throw ApiErrors.ofReasonName(refused.reason(), refused.message(), refused.retryAfter());
          }
          var found = (AuthActorMessages.Authenticated) answer;
          return anonymous.withCaller(found.principal(), found.user());
        },
        system.executionContext());
  }

  private static RuntimeException authenticationFailed(Throwable failure) {
    return failure instanceof TimeoutException
        ? ApiErrors.of(
            ErrorReason.NOT_READY,
            "The session could not be checked in time. This call did nothing; try again.")
        : new CompletionException(failure);
  }

  private CallContext requireRole(CallContext call, MethodPolicy required) {
    if (!required.roles().isEmpty() && required.roles().stream().noneMatch(call::has)) {
      var method = required.name();
      audit.refused(method, call, ErrorReason.ROLE_REQUIRED);
      var roles = required.roles().stream().map(Enum::name).sorted().toList();
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "This method requires the role " + String.join(" or ", roles) + ".",
          Map.of("method", method, "roles", String.join(",", roles)));
    }
    if (required.declared().getAccountsOnly()
        && call.isGuest()
        && !(required.declared().getAlsoSiteBuyers() && call.isSiteBuyer())) {
      throw ApiErrors.of(
          ErrorReason.ACCOUNT_REQUIRED, "A guest cannot do this. Log in, or create an account.");
    }
    return call;
  }

  private <T> CompletionStage<T> withDeadline(
      CompletionStage<T> work,
      CallContext.CallDeadline deadline,
      Supplier<ApiErrors.CallException> lateError) {
    var result = work.toCompletableFuture();
    var inTime = result.isDone() ? result : failLate(result.copy(), deadline);
    return inTime.exceptionally(failure -> {
      throw toError(ExceptionMapper.unwrap(failure), lateError);
    });
  }

  /** Cheaper than {@link CompletableFuture#orTimeout}, which wakes a thread for each call. */
  private <T> CompletableFuture<T> failLate(
      CompletableFuture<T> result, CallContext.CallDeadline deadline) {
    var timer =
        system
            .scheduler()
            .scheduleOnce(
                deadline.remaining(),
                () -> result.completeExceptionally(new TimeoutException()),
                system.executionContext());
    return result.whenComplete((value, failure) -> timer.cancel());
  }

  private static RuntimeException toError(
      Throwable cause, Supplier<ApiErrors.CallException> lateError) {
    return switch (cause) {
      case TimeoutException late -> lateError.get();
      case GroupUnavailableException unavailable -> ApiErrors.unavailable(unavailable);
      case RuntimeException other -> other;
      default -> new CompletionException(cause);
    };
  }

  private static Optional<Secret> token(Metadata metadata) {
    var header = metadata.getText("authorization").map(String::strip).orElse("");
    if (header.isEmpty()) {
      return Optional.empty();
    }
    var token =
        header.regionMatches(true, 0, BEARER, 0, BEARER.length())
            ? header.substring(BEARER.length()).strip()
            : "";
    if (token.isEmpty() || token.length() > MAX_TOKEN_LENGTH) {
      throw ApiErrors.of(
          ErrorReason.SESSION_REQUIRED,
          "Malformed authorization metadata: expected 'Bearer TOKEN'.");
    }
    return Optional.of(new Secret(token));
  }

  private static ApiErrors.CallException sessionRequired() {
    return ApiErrors.of(
        ErrorReason.SESSION_REQUIRED,
        "This method requires a session: call CreateSession, then send 'authorization: Bearer"
            + " TOKEN'.");
  }
}
