package dev.usher.app.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Internal;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.usher.auth.Role;
import dev.usher.auth.TestTotp;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.mail.TestInbox;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An event, a customer and their things, each made when a request first names it. Requests are
 * written as in {@code requests.txt}, which also says how the things are made.
 */
public final class ApiScene {
  private static final Pattern THING = Pattern.compile("\\$[a-zA-Z]+");

  /** A line of {@code requests.txt}. */
  public record Line(String subject, String caller, String details, String request) {
    public static final List<Line> ALL = read();

    private static List<Line> read() {
      try (var in = Objects.requireNonNull(Line.class.getResourceAsStream("requests.txt"))) {
        return new String(in.readAllBytes(), UTF_8)
            .lines()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(Line::parse)
            .toList();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    public static Line parse(String line) {
      var cells = line.split("\\|", 4);
      return new Line(cells[0].strip(), cells[1].strip(), cells[2].strip(), cells[3].strip());
    }

    public boolean isThing() {
      return subject.startsWith("$");
    }

    @Override
    public String toString() {
      return subject + " " + request;
    }
  }

  private final EdgeFixture edge;
  private final Map<String, String> things = new LinkedHashMap<>();
  private final List<String> ownersThings = new ArrayList<>();
  private final List<Line> ownRecipes = new ArrayList<>();
  private GrpcTestClient client;

  public ApiScene(EdgeFixture edge) {
    this.edge = edge;
    this.client = edge.client;
    things.put("$n", Integer.toString(edge.newNumber()));
    things.put("$eventId", "play-" + things.get("$n"));
    things.put("$soon", "seconds: " + (edge.first.time() / 1000 + Duration.ofDays(7).toSeconds()));
    things.put(
        "$later", "seconds: " + (edge.first.time() / 1000 + Duration.ofDays(14).toSeconds()));
  }

  /** Prepares a new fixture, and returns its first scene. */
  public static ApiScene first(EdgeFixture edge) {
    prepare(edge);
    return new ApiScene(edge);
  }

  /** Call it once, before the fixture's first scene. */
  public static void prepare(EdgeFixture edge) {
    // Some methods compare a request's times with the node's clock.
    long nowMs = System.currentTimeMillis();
    List.of(edge.system, edge.first, edge.second).forEach(log -> log.setTime(nowMs));
    edge.accounts.logInAgain();
    edge.accounts.add("auditor", Role.AUDITOR);
    edge.accounts.add("customer", Role.CUSTOMER);
    edge.accounts.add("clerk", Role.BOX_OFFICE);
  }

  public ApiScene put(String thing, String value) {
    things.put(thing, value);
    return this;
  }

  /** Adds lines that say how the things of one test are made. */
  public ApiScene with(List<Line> recipes) {
    ownRecipes.addAll(recipes);
    return this;
  }

  public static MethodPolicy policyOf(String method) {
    return MethodPolicy.all().stream()
        .filter(policy -> policy.method().getName().equals(method))
        .findAny()
        .orElseThrow(() -> new AssertionError("no method " + method));
  }

  public boolean has(String thing) {
    return things.containsKey(thing);
  }

  /**
   * What no other customer may learn: the owner's id and address, and the names of their things.
   */
  public Stream<String> secrets() {
    return Stream.concat(
        Stream.of("$user", "$email").filter(this::has).map(things::get), ownersThings.stream());
  }

  /** Makes the things that the text names, those of its comment first, and puts in their values. */
  public String fill(String text) {
    THING.matcher(text.replaceFirst("^[^#]*", "")).results().forEach(each -> get(each.group()));
    return THING
        .matcher(text.replaceFirst("#.*", ""))
        .replaceAll(each -> Matcher.quoteReplacement(get(each.group())));
  }

  public String get(String thing) {
    if (!has(thing)) {
      things.put(thing, make(thing));
    }
    return things.get(thing);
  }

  private String make(String thing) {
    return switch (thing) {
      case "$event" -> {
        edge.publishNextMonth(get("$eventId"), 10);
        yield "events/" + get("$eventId");
      }
      case "$otherEvent" -> new ApiScene(edge).get("$event");
      case "$mailedToken" -> mailedToken(get("$email"), "/account/");
      case "$invitationToken" -> mailedToken(fill("waits-$n@example.org"), "/waitlist#join");
      case "$consentToken" -> mailedToken(get("$email"), "/newsletter/");
      case "$withdrawalToken" -> tokenOf(get("$withdrawalLink"));
      case "$checkoutSecret" -> tokenOf(get("$checkoutLink"));
      case "$totpCode" -> TestTotp.codeAt(get("$totpSecret"), edge.system.time());
      default ->
          make(
              Stream.concat(ownRecipes.stream(), Line.ALL.stream())
                  .filter(line -> line.subject().equals(thing))
                  .findAny()
                  .orElseThrow(() -> new AssertionError("no thing " + thing)));
    };
  }

  private String make(Line recipe) {
    if (recipe.caller().isEmpty()) {
      return fill(recipe.request());
    }
    var value = field(recipe.caller(), recipe.details(), recipe.request());
    if (recipe.caller().equals("owner") && !value.isEmpty()) {
      ownersThings.add(value);
    }
    return value;
  }

  /**
   * Calls a method and returns a field of its response.
   *
   * @param path such as {@code GetBooking tickets.code}; of a list the first item counts. What a
   *     method lists or finds must be one item, since ids may decide the order of several. If any
   *     of them will do, write {@code ListSessions sessions[0].name}.
   */
  public String field(String caller, String path, String request) {
    var methodAndField = List.of(path.split(" "));
    var response = call(caller, methodAndField.getFirst(), request);
    if (methodAndField.size() == 1) {
      return "";
    }
    Object value = response;
    boolean isListing = path.matches("(List|Search).*");
    for (var step : methodAndField.getLast().split("\\.", -1)) {
      var name = step.replace("[0]", "");
      var message = (Message) value;
      value = message.getField(message.getDescriptorForType().findFieldByName(name));
      if (value instanceof List<?> list) {
        if (isListing && name.equals(step) && list.size() != 1) {
          throw new AssertionError("%s needs one item, but got %s".formatted(path, list));
        }
        value = list.getFirst();
        isListing = false;
      }
    }
    return value instanceof Long number ? number.toString() : (String) value;
  }

  /** The token of the next mail to an address that has a link with this path. */
  public String mailedToken(String email, String path) {
    var mail = edge.inbox.take(one -> one.to().equals(email) && one.text().contains(path));
    var link = TestInbox.links(mail.text()).stream().filter(one -> one.contains(path)).findFirst();
    return tokenOf(link.orElseThrow());
  }

  public static String tokenOf(String link) {
    return link.substring(link.indexOf('#') + 1);
  }

  /**
   * @param caller as in {@code requests.txt}
   */
  public Metadata headersOf(String caller) {
    return GrpcTestClient.bearer(
        switch (caller) {
          case "anonymous" -> "";
          case "owner" -> get("$token");
          case "key" -> "usk_key";
          case "site" -> edge.accounts.addKeyOnce("site", Role.SITE);
          case "SITE" -> edge.accounts.addKeyOnce("other-site", Role.SITE);
          case "READER" -> edge.accounts.addKeyOnce("reader", Role.READER);
          case "siteBuyer" -> get("$siteToken");
          case "atCheckout" -> get("$checkoutToken");
          default -> caller.toLowerCase(Locale.ROOT).replace('_', '-');
        });
  }

  public Message call(String caller, String method, String request) {
    return call(headersOf(caller), method, request);
  }

  public <A extends Message> A call(Class<A> type, String caller, String method, String request) {
    var policy = policyOf(method);
    return client.call(
        policy.name(),
        request(policy, request),
        Internal.getDefaultInstance(type),
        headersOf(caller));
  }

  /** Calls a method, and returns the reason of its error; empty if it succeeds. */
  public String reason(String caller, String method, String request) {
    return reason(headersOf(caller), method, request);
  }

  /** The same for somebody who has only this link. */
  public String reasonByLink(String link, String method, String request) {
    var headers = new Metadata();
    headers.put(
        Metadata.Key.of(CallAuthorizer.LINK_HEADER, Metadata.ASCII_STRING_MARSHALLER),
        tokenOf(link));
    return reason(headers, method, request);
  }

  private String reason(Metadata headers, String method, String request) {
    var policy = policyOf(method);
    var message = request(policy, request);
    try {
      call(headers, policy, message);
      return "";
    } catch (StatusRuntimeException e) {
      return ApiError.of(e).reason();
    }
  }

  /** Sends the later calls through another client, and returns the one that it replaces. */
  public GrpcTestClient connectTo(GrpcTestClient other) {
    var replaced = client;
    client = other;
    return replaced;
  }

  public Message call(Metadata headers, String method, String request) {
    var policy = policyOf(method);
    return call(headers, policy, request(policy, request)).getFirst();
  }

  public Message request(MethodPolicy policy, String text) {
    var request = DynamicMessage.newBuilder(policy.method().getInputType());
    try {
      TextFormat.merge(fill(text), request);
    } catch (TextFormat.ParseException e) {
      throw new AssertionError(policy.name() + " " + text, e);
    }
    return request.build();
  }

  /** Of an endless stream, returns only the first response. */
  public List<Message> call(Metadata headers, MethodPolicy policy, Message request) {
    Message type = DynamicMessage.getDefaultInstance(policy.method().getOutputType());
    if (!policy.method().isServerStreaming()) {
      return List.of(client.call(policy.name(), request, type, headers));
    }
    var responses = new ArrayList<Message>();
    try (var cancellable = Context.current().withCancellation()) {
      cancellable.run(() -> {
        var stream = client.stream(policy.name(), request, type, headers);
        do {
          responses.add(stream.next());
        } while (!policy.method().getName().startsWith("Watch") && stream.hasNext());
      });
    }
    return responses;
  }
}
