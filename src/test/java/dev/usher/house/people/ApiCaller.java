package dev.usher.house.people;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.Timestamps;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import dev.usher.api.auth.v1.SignUpRequest;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.WatchSeatsRequest;
import dev.usher.api.counter.v1.ReserveTicketsRequest;
import dev.usher.api.gate.v1.ScanResult;
import dev.usher.api.order.v1.CreateOrderRequest;
import dev.usher.api.order.v1.ReserveOrderRequest;
import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.environment.Backoff;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.limit.ClientAddress;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.house.model.Expect;
import dev.usher.house.world.HouseNode;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.grpc.javadsl.Metadata;
import org.apache.pekko.grpc.javadsl.MetadataBuilder;

/**
 * One person's client. It finds a request's method by the request's type, and calls the service of
 * any node. Like the command line, it repeats a call under the same request id until the outcome is
 * known. Its methods block.
 */
final class ApiCaller {
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(11);
  private static final Duration MAX_PATIENCE = Duration.ofMinutes(20);
  private static final Backoff PAUSE = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private static final int DOUBLE_CLICK_PERCENT = 4;
  private static final int MAX_LINE_LENGTH = 420;

  final String name;
  private final SimulatedHouse house;
  private final String ip;
  private String token = "";
  private String link = "";
  private OptionalInt nextNode = OptionalInt.empty();
  private Runnable logIn = () -> {};

  ApiCaller(SimulatedHouse house, String name) {
    this.house = house;
    this.name = name;
    int number = house.nextNumber();
    this.ip = "10.0." + number / 250 + "." + number % 250;
  }

  void setToken(String newToken) {
    token = newToken;
  }

  void sendNextTo(int node) {
    nextNode = OptionalInt.of(node);
  }

  /** The token of its link; empty for none. */
  String link() {
    return link;
  }

  boolean hasToken() {
    return !token.isEmpty();
  }

  /** Runs when the session has ended, and may set a new token. */
  void whenLoggedOut(Runnable action) {
    logIn = action;
  }

  /**
   * @param url of a booking, as in a mail
   */
  ApiCaller withLink(String url) {
    link = url.substring(url.indexOf('#') + 1);
    return this;
  }

  /**
   * Fails the simulation if it is refused for a reason that the {@link RefusalJudge} does not
   * allow.
   *
   * @param reasons those that the errand itself has cause to expect
   * @throws CallRefused with the final answer
   */
  <R> R call(Message.Builder builder, String... reasons) {
    return callExpecting(builder, refused -> List.of(reasons).contains(refused.reason));
  }

  /** As {@link #call}. */
  <R> R callExpecting(Message.Builder builder, Predicate<CallRefused> isExpected) {
    var sent = new ArrayList<CompletableFuture<Object>>();
    var call = begin(builder, sent);
    try {
      R answer = repeat(call, sent);
      call.answer = Optional.of(answer);
      return answer;
    } catch (CallRefused refused) {
      call.answer = Optional.of(refused);
      Expect.that(
          isExpected.test(refused) || house.judge.allows(call, refused.reason),
          "%s is wrongly refused %s with %s (%s)",
          name,
          call.method,
          refused.getMessage(),
          describe(call.request));
      throw refused;
    }
  }

  private <R> R repeat(Call call, List<CompletableFuture<Object>> sent) {
    var request = call.request;
    long endMs = house.loop.millis() + MAX_PATIENCE.toMillis();
    for (int failures = 0; ; failures++) {
      try {
        R answer = once(call, sent);
        if (request instanceof SignUpRequest) {
          // It has no request id, so a late copy makes a second account once the address is free.
          waitedForLateCopies(sent);
        }
        boolean isRefusal =
            answer instanceof ScanResult scan
                && scan.getOutcome() != ScanResult.Outcome.OUTCOME_ADMITTED;
        if (!isRefusal || !waitedForLateCopies(sent)) {
          return answer;
        }
      } catch (CallRefused refused) {
        boolean repeats =
            refused.isTemporary()
                || (refused.reason.equals("CLOSED_AFTER_RESTORE")
                    && call.metAClosedCluster
                    && house.isBusy())
                || (failures > 0 && refused.isAboutTheCall())
                || hasLoggedInAgain(refused)
                || (!(request instanceof CreateBookingRequest
                        || request instanceof CreateOrderRequest)
                    && waitedForLateCopies(sent));
        if (!repeats) {
          throw refused;
        }
        Expect.that(
            house.loop.millis() < endMs,
            "%s gets no answer to %s: %s",
            name,
            describe(request),
            refused.getMessage());
        house.sleep(PAUSE.after(failures + 1));
      }
    }
  }

  /**
   * Only the refusal of a booking or an order is final (decision 30), so a copy of the request at a
   * paused node may still succeed. The model has to know, so the caller asks again after that.
   */
  private static boolean waitedForLateCopies(List<CompletableFuture<Object>> sent) {
    var late = sent.stream().filter(copy -> !copy.isDone()).toList();
    late.forEach(CompletableFuture::join);
    return !late.isEmpty();
  }

  /** For a call whose outcome can take a day, and which the model need not know. */
  void callOnce(Message.Builder builder) {
    var sent = new ArrayList<CompletableFuture<Object>>();
    once(begin(builder, sent), sent);
  }

  /** Empty if it is refused. */
  <R> Optional<R> attempt(Message.Builder builder, String... reasons) {
    try {
      return Optional.of(call(builder, reasons));
    } catch (CallRefused refused) {
      return Optional.empty();
    }
  }

  /** Empty if it does not exist. */
  <R> Optional<R> find(Message.Builder builder) {
    return attempt(builder, "RESOURCE_NOT_FOUND");
  }

  /**
   * @param reasons none for any that denies access
   */
  void expectRefusal(Message.Builder builder, String... reasons) {
    try {
      callExpecting(
          builder,
          refused ->
              reasons.length == 0
                  ? refused.deniesAccess()
                  : List.of(reasons).contains(refused.reason));
    } catch (CallRefused expected) {
      return;
    }
    throw new AssertionError(name + " was allowed " + describe(builder.build()));
  }

  private boolean hasLoggedInAgain(CallRefused refused) {
    if (!refused.reason.startsWith("SESSION_") || refused.code != Code.UNAUTHENTICATED) {
      return false;
    }
    // The ended token stays meanwhile, or the caller's other calls would go out as a stranger's.
    var ended = token;
    logIn.run();
    if (token.equals(ended)) {
      token = "";
    }
    return hasToken();
  }

  /** Sets the request id in the builder, so that the same builder is the same request. */
  private Call begin(Message.Builder builder, List<CompletableFuture<Object>> sent) {
    var field = builder.getDescriptorForType().findFieldByName("request_id");
    boolean isNew = field != null && builder.getField(field).equals("");
    if (isNew) {
      builder.setField(field, "r" + house.nextNumber());
    }
    var request = builder.build();
    var call =
        house.circumstances.begin(
            this, request, methodOf(request).method().getName(), field != null);
    if (isNew && house.isBusy() && house.loop.chance(DOUBLE_CLICK_PERCENT)) {
      house.count(Reached.REQUEST_IS_SENT_TO_TWO_NODES_AT_ONCE);
      sent.add(send(call, house.loop.anyOf(house.cluster.nodes())));
    }
    return call;
  }

  /** Sends once, and never learns the outcome. */
  void sendAndLeave(Message.Builder builder) {
    var unused = send(begin(builder, new ArrayList<>()), house.loop.anyOf(house.cluster.nodes()));
  }

  @SuppressWarnings("unchecked") // the caller names the method's result type
  private <R> R once(Call call, List<CompletableFuture<Object>> sent) {
    var request = call.request;
    var nodes = house.cluster.nodes();
    var node = nextNode.isPresent() ? nodes.get(nextNode.getAsInt()) : house.loop.anyOf(nodes);
    nextNode = OptionalInt.empty();
    var late = new CallRefused(Code.DEADLINE_EXCEEDED, "NO_ANSWER", "the node is silent");
    sent.add(send(call, node));
    var answer = house.process.orElseAfter(sent.getLast(), ATTEMPT_TIMEOUT, late).join();
    house.story.tell(
        name, () -> "<- " + methodOf(request).method().getName() + " " + describe(answer));
    if (answer instanceof CallRefused refused) {
      house.limits.judge(call, refused);
      Expect.that(
          refused.code != Code.INTERNAL
              && (refused.code != Code.INVALID_ARGUMENT || hasLapsed(call)),
          "%s gets %s for %s",
          name,
          refused.getMessage(),
          describe(request));
      throw refused;
    }
    house.story.count("call: " + methodOf(request).name());
    return (R) answer;
  }

  /** An outage can outlast the time in a request. */
  private boolean hasLapsed(Call call) {
    return switch (call.request) {
      case ReserveTicketsRequest one ->
          house.circumstances.isPast(Timestamps.toMillis(one.getPayByTime()), call);
      case ReserveOrderRequest several ->
          house.circumstances.isPast(Timestamps.toMillis(several.getPayByTime()), call);
      default -> false;
    };
  }

  private CompletableFuture<Object> send(Call call, HouseNode node) {
    var request = call.request;
    var answer = new CompletableFuture<Object>();
    Consumer<Object> reply = result -> house.process.receive(() -> answer.complete(result));
    var hungUp = new CallRefused(Code.UNAVAILABLE, "NO_CONNECTION", node.id() + " is down");
    var policy = methodOf(request);
    house.story.tell(
        name, () -> "-> " + node.id() + " " + policy.method().getName() + " " + describe(request));
    if (!node.isListening()) {
      reply.accept(hungUp);
      return answer;
    }
    call.copies++;
    house.limits.count(call);
    var metadata = metadata();
    var forget = node.process().whenCrashed(() -> reply.accept(hungUp));
    node.process()
        .receive(() -> {
          call.noteClock(node.process());
          call.metAClosedCluster |= house.cluster.hasAClosedNode();
          house.faults.beforeCall(node, policy);
          node.port()
              .call(policy, request, metadata)
              .whenCompleteAsync(
                  (result, failure) -> {
                    forget.run();
                    call.noteClock(node.process());
                    reply.accept(failure == null ? result : refusal(failure));
                  },
                  node.process());
        });
    return answer;
  }

  private Metadata metadata() {
    var metadata = new MetadataBuilder().addText(ClientAddress.HEADER, ip);
    if (hasToken()) {
      metadata.addText("authorization", "Bearer " + token);
    }
    if (!link.isEmpty()) {
      metadata.addText(CallAuthorizer.LINK_HEADER, link);
    }
    return metadata.build();
  }

  private CallRefused refusal(Throwable failure) {
    var status = house.errors.toStatus(failure);
    try {
      var info = status.getDetails(0).unpack(ErrorInfo.class);
      var refused =
          new CallRefused(Code.forNumber(status.getCode()), info.getReason(), status.getMessage());
      if (info.containsMetadata("total")) {
        refused.total = Long.parseLong(info.getMetadataOrThrow("total"));
      }
      refused.isFinal = info.getMetadataOrDefault("final", "").equals("true");
      return refused;
    } catch (InvalidProtocolBufferException e) {
      house.loop.fail(e);
      throw new UncheckedIOException(e);
    }
  }

  private static MethodPolicy methodOf(Message request) {
    return MethodPolicy.ofRequest(
        request, request instanceof WatchSeatsRequest || request instanceof ExportReportRequest);
  }

  static String describe(Object value) {
    var text =
        switch (value) {
          case Message message ->
              TextFormat.printer().emittingSingleLine(true).printToString(message);
          case CallRefused refused -> refused.getMessage();
          case List<?> messages -> messages.size() + " messages";
          default -> String.valueOf(value);
        };
    return text.length() > MAX_LINE_LENGTH ? text.substring(0, MAX_LINE_LENGTH) + "…" : text;
  }
}
