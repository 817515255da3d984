package dev.usher.grpc;

import com.google.protobuf.Message;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.Role;
import dev.usher.grpc.limit.CallLimiter;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.replica.GroupUnavailableException;
import dev.usher.trace.CallTracer;
import dev.usher.trace.TraceContext;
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
 * Runs the methods of one service: checks deadline, session, role and the limits of the account
 * first, and fails the call when its deadline passes.
 */
public final class CallAuthorizer {
  private static final String BEARER = "bearer ";
  private static final int MAX_TOKEN_LENGTH = 512;

  private final String service;
  private final ActorSystem<?> system;
  private final ActorRef<AuthActorMessages.Request> auth;
  private final CallLimiter limits;
  private final LongSupplier nanoTime;
  private final CallAudit audit;
  private final CallTracer tracer;

  public CallAuthorizer(
      String service,
      ActorSystem<?> system,
      ActorRef<AuthActorMessages.Request> auth,
      CallLimiter limits,
      LongSupplier nanoTime,
      CallAudit audit,
      CallTracer tracer) {
    this.service = service;
    this.system = system;
    this.auth = auth;
    this.limits = limits;
    this.nanoTime = nanoTime;
    this.audit = audit;
    this.tracer = tracer;
  }

  /** Runs a method that changes nothing. After the deadline it fails with DEADLINE_EXCEEDED. */
  public <T> CompletionStage<T> read(
      String method, Metadata metadata, Function<CallContext, CompletionStage<T>> body) {
    return unary(
        method,
        metadata,
        () ->
            CallContext.CallDeadline.of(metadata, CallContext.CallDeadline.READ_TIMEOUT, nanoTime),
        ApiErrors::deadlineExceeded,
        body);
  }

  /**
   * Runs a method that changes something. After the deadline it fails with UNAVAILABLE
   * (OUTCOME_UNKNOWN).
   */
  public <T> CompletionStage<T> write(
      String method, Metadata metadata, Function<CallContext, CompletionStage<T>> body) {
    return unary(
        method,
        metadata,
        () ->
            CallContext.CallDeadline.of(metadata, CallContext.CallDeadline.WRITE_TIMEOUT, nanoTime),
        ApiErrors::outcomeUnknown,
        body);
  }

  /** As {@link #write}, but audited if the caller is staff or the call concerns accounts. */
  public <T> CompletionStage<T> audited(
      String method,
      Metadata metadata,
      Message request,
      Function<CallContext, CompletionStage<T>> body) {
    return write(
        method,
        metadata,
        call -> audit.run(service + "/" + method, request, call, () -> body.apply(call)));
  }

  /**
   * As {@link #write}, but the client may allow more than a minute. The method has to stop its work
   * when the call {@linkplain CallContext#isExpired is expired}.
   *
   * @param isAudited whether the call is recorded in the audit log
   */
  public <T> CompletionStage<T> longRunning(
      String method,
      Metadata metadata,
      Message request,
      boolean isAudited,
      Function<CallContext, CompletionStage<T>> body) {
    return unary(
        method,
        metadata,
        () ->
            CallContext.CallDeadline.ofLongRunning(
                metadata, CallContext.CallDeadline.WRITE_TIMEOUT, nanoTime),
        ApiErrors::outcomeUnknown,
        call ->
            isAudited
                ? audit.run(service + "/" + method, request, call, () -> body.apply(call))
                : body.apply(call));
  }

  /** As {@link #stream}, but its start is recorded in the audit log. */
  public <T> Source<T, NotUsed> auditedStream(
      String method,
      Metadata metadata,
      Message request,
      Function<CallContext, Source<T, NotUsed>> body) {
    return stream(
        method,
        metadata,
        call ->
            Source.completionStage(
                    audit.run(
                        service + "/" + method,
                        request,
                        call,
                        () -> CompletableFuture.completedStage(body.apply(call))))
                .flatMapConcat(source -> source));
  }

  /** Runs a streaming method. It ends at the client's deadline; without one it has no limit. */
  public <T> Source<T, NotUsed> stream(
      String method, Metadata metadata, Function<CallContext, Source<T, NotUsed>> body) {
    try {
      var deadline =
          CallContext.CallDeadline.of(metadata, CallContext.CallDeadline.READ_TIMEOUT, nanoTime);
      var opened =
          Source.completionStage(authorize(method, metadata, deadline))
              .flatMapConcat(call -> counted(call, body.apply(call)));
      return metadata.getText(CallContext.CallDeadline.HEADER).isEmpty()
          ? opened
          : opened
              .completionTimeout(deadline.remaining())
              .mapError(TimeoutException.class, e -> ApiErrors.deadlineExceeded());
    } catch (ApiErrors.CallException e) {
      return Source.failed(e);
    }
  }

  /**
   * Runs work that takes milliseconds of processor time, such as a password hash or a response with
   * all seats. Each address runs one such task at a time.
   */
  public <T> CompletionStage<T> inTurn(CallContext call, Supplier<CompletionStage<T>> work) {
    if (!call.client().isLimited()) {
      return work.get();
    }
    var turn = limits.requestTurn(call.client());
    if (turn.isEmpty()) {
      return CompletableFuture.failedFuture(ApiErrors.overloaded());
    }
    var result = new CompletableFuture<T>();
    TraceContext.current()
        .resumeAfter(turn.get().thenApplyAsync(begun -> call, system.executionContext()))
        .thenAccept(this::admitAfterWait)
        .thenCompose(admitted -> work.get())
        .whenComplete(
            (value, failure) -> {
              // The stages that encode the response run here, and belong to the turn.
              if (failure == null) {
                result.complete(value);
              } else {
                result.completeExceptionally(failure);
              }
              limits.endTurn(call.client());
            });
    return result;
  }

  private void admitAfterWait(CallContext call) {
    if (call.isExpired()) {
      throw ApiErrors.deadlineExceeded();
    }
    var refusal = limits.beginTurn(call.client());
    if (refusal.isPresent()) {
      throw ApiErrors.rateLimited(refusal.get());
    }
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
        .map(response -> countResponse(call, response))
        .watchTermination(
            (started, end) -> {
              end.whenComplete((done, failure) -> limits.closeStream(caller));
              return started;
            });
  }

  private <T> CompletionStage<T> counted(CallContext call, CompletionStage<T> work) {
    return work.thenApply(response -> countResponse(call, response));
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

  private <T> CompletionStage<T> unary(
      String method,
      Metadata metadata,
      Supplier<CallContext.CallDeadline> parseDeadline,
      Supplier<ApiErrors.CallException> lateError,
      Function<CallContext, CompletionStage<T>> body) {
    try {
      var deadline = parseDeadline.get();
      return tracer.trace(
          service,
          method,
          metadata.getText(CallTracer.HEADER),
          CallAuthorizer::errorType,
          () ->
              authorize(method, metadata, deadline)
                  .thenCompose(
                      call -> withDeadline(counted(call, body.apply(call)), deadline, lateError)));
    } catch (ApiErrors.CallException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private static String errorType(Throwable failure) {
    return failure instanceof ApiErrors.CallException error
        ? error.reason().name()
        : failure.getClass().getSimpleName();
  }

  /** Identifies the caller and checks its role. */
  private CompletionStage<CallContext> authorize(
      String method, Metadata metadata, CallContext.CallDeadline deadline) {
    var fullName = service + "/" + method;
    var access =
        MethodRoles.of(fullName)
            .orElseThrow(() -> new IllegalStateException(fullName + " is not in MethodRoles"));
    var client =
        metadata
            .getText(ClientAddress.HEADER)
            .map(ClientAddress::parse)
            .orElse(ClientAddress.UNKNOWN);
    var anonymous = new CallContext(Optional.empty(), client, deadline);
    return switch (access) {
      case MethodRoles.Access.Public all -> CompletableFuture.completedFuture(anonymous);
      case MethodRoles.Access.OptionalSession optional -> {
        var token = token(metadata);
        yield token.isEmpty()
            ? CompletableFuture.completedFuture(anonymous)
            : authenticate(anonymous, token.get(), optional.linearizable())
                .thenApply(call -> count(call, fullName));
      }
      case MethodRoles.Access.RequiresRole required ->
          authenticate(
                  anonymous, token(metadata).orElseThrow(CallAuthorizer::sessionRequired), true)
              .thenApply(call -> count(requireRole(call, required, fullName), fullName));
    };
  }

  private CallContext count(CallContext call, String method) {
    limits
        .countCall(method, call.client(), call.userId())
        .ifPresent(
            refusal -> {
              throw ApiErrors.rateLimited(refusal);
            });
    return call;
  }

  private CompletionStage<CallContext> authenticate(
      CallContext anonymous, Secret token, boolean linearizable) {
    return TraceContext.waitFor(
        "check", "session", () -> checkSession(anonymous, token, linearizable));
  }

  private CompletionStage<CallContext> checkSession(
      CallContext anonymous, Secret token, boolean linearizable) {
    var deadline = anonymous.deadline();
    var timeout = deadline.stepTimeout();
    CompletionStage<AuthActorMessages.AuthenticateReply> reply =
        AskPattern.ask(
            auth,
            replyTo -> new AuthActorMessages.Authenticate(token, linearizable, timeout, replyTo),
            deadline.remaining().plusMillis(1),
            system.scheduler());
    // Without an executor, stages of AskPattern continue on the JDK's common pool.
    return reply.handleAsync(
        (answer, failure) -> {
          if (failure != null) {
            throw authenticationFailed(failure);
          }
          return switch (answer) {
            case AuthActorMessages.Authenticated session ->
                new CallContext(Optional.of(session.principal()), anonymous.client(), deadline);
            case AuthActorMessages.Refused refused ->
                throw ApiErrors.ofReasonName(
                    refused.reason(), refused.message(), refused.retryAfter());
          };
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

  private CallContext requireRole(
      CallContext call, MethodRoles.Access.RequiresRole required, String method) {
    if (required.roles().stream().noneMatch(call::has)) {
      audit.refused(method, call);
      var roles = required.roles().stream().map(Enum::name).sorted().toList();
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "This method requires one of the roles " + String.join(", ", roles) + ".",
          Map.of("method", method, "roles", String.join(",", roles)));
    }
    return call;
  }

  private <T> CompletionStage<T> withDeadline(
      CompletionStage<T> work,
      CallContext.CallDeadline deadline,
      Supplier<ApiErrors.CallException> lateError) {
    var result = work.toCompletableFuture();
    var inTime = result.isDone() ? result : failLate(result.copy(), deadline);
    return inTime.exceptionally(
        failure -> {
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
