package dev.usher.app;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.usher.app.testing.ApiError;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.app.testing.NamingMethods;
import dev.usher.auth.Role;
import dev.usher.document.TestPdfs;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.mail.transport.Mail;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A night and a person are stored in parts, so the compiler cannot find a method that forgets one.
 * This test names the first part to each method, and observes which parts the call has reached. The
 * table is {@code reach.txt}.
 */
class ReachMatrixTest {
  private static final Path TABLE = Path.of("src/test/resources/dev/usher/app/reach.txt");
  private static final Set<String> WIDENING_FIELDS =
      Set.of("whole_night", "include_night", "whole_purchase");
  private static final long TICKET_CENTS = 1250;

  /** The cell of a method that has no widening field, or takes no link. */
  private static final String NO_SUCH_CALL = "-";

  private enum State {
    /** A night of an account, paid in cash. */
    PAID,
    /** A night of a guest, paid in cash. */
    OF_GUEST,
    /** A night that was sold to nobody. */
    OF_NOBODY,
    /** A night whose two bookings have an open invoice each. */
    INVOICED,
    /** A night whose first booking is paid, while the added ticket is to pay. */
    ADDED_UNPAID,
    /** A night of which the tickets were admitted. */
    ADMITTED,
    /** A night whose tickets were returned, so that both refunds wait at the counter. */
    OWED,
    /** A night that a site has sold and the counter has added to, with its tickets returned. */
    OWED_BY_SITE,
    /** A night whose bookings were returned for a voucher each. */
    CREDITED,
    /** A person who has bought online three times, each time as a new guest. */
    BOUGHT,
    /** Such a person, who now has an account with that address, confirmed. */
    SIGNED_UP,
    /** Such a person, whose account has asked for another address and has its link. */
    MOVING,
    /** Such a person, after staff have corrected the address of the first record only. */
    MOVED,
    /** A person whose card was declined three times, each time as a new guest. */
    DECLINED,
    /** A person for whom the counter has made three reservations, each for a new guest. */
    RESERVED;

    boolean isPerson() {
      return compareTo(BOUGHT) >= 0;
    }
  }

  /**
   * @param cells what the plain call, the widened call and a link reach
   */
  private record Row(
      String method, State state, String look, List<String> cells, String caller, String request) {
    static Row parse(String line) {
      var cells = Stream.of(line.split("\\|", 8)).map(String::strip).toList();
      return new Row(
          cells.get(0),
          State.valueOf(cells.get(1)),
          cells.get(2),
          cells.subList(3, 6),
          cells.get(6),
          cells.get(7));
    }

    @Override
    public String toString() {
      return method + " when " + state + ", by " + look;
    }
  }

  /**
   * One booking of a night, or one record of a person with its booking.
   *
   * @param mark what only a text about this part has
   */
  private record Part(String booking, String user, int ticketCount, Pattern mark) {}

  @AutoClose private static final EdgeFixture edge = new EdgeFixture();

  /** The scenes of the calls that change nothing. */
  private static final Map<State, Scene> unchanged = new EnumMap<>(State.class);

  private static List<ApiScene.Line> recipes;
  private static TestOutbox outbox;
  private static String shift;
  private static String elsewhere;

  @BeforeAll
  static void open() throws IOException {
    recipes =
        Files.readAllLines(TABLE).stream()
            .filter(line -> line.startsWith("$"))
            .map(ApiScene.Line::parse)
            .toList();
    ApiScene.prepare(edge);
    var house = new ApiScene(edge);
    house.fill("# $giftLimit $bankAccount $newsletter");
    shift = house.get("$shift");
    elsewhere = house.get("$event");
    outbox = new TestOutbox(edge);
  }

  /** The rows that read mails come first, so that the mails of the others are never printed. */
  static Stream<Row> rows() throws IOException {
    return Files.readAllLines(TABLE).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.startsWith("$"))
        .map(Row::parse)
        .sorted(Comparator.comparing(row -> !row.look().equals("mail")));
  }

  @Test
  void everyMethodThatNamesABookingOrAPersonHasARow() throws IOException {
    var withoutNight = new ArrayList<>(NamingMethods.ofBookings());
    var withoutPerson = new ArrayList<>(NamingMethods.ofPeople());

    rows()
        .forEach(
            row -> (row.state().isPerson() ? withoutPerson : withoutNight).remove(row.method()));

    assertThat(Map.of("a night", withoutNight, "a person", withoutPerson))
        .as("the methods that need a row in reach.txt, by what they can name")
        .allSatisfy((_, methods) -> assertThat(methods).isEmpty());
  }

  @ParameterizedTest
  @MethodSource("rows")
  void aCallReachesWhatTheTableSays(Row row) {
    var policy = ApiScene.policyOf(row.method());
    var widened =
        policy.method().getInputType().getFields().stream()
            .map(FieldDescriptor::getName)
            .filter(WIDENING_FIELDS::contains)
            .findAny()
            .map(field -> field + ": true " + row.request());
    // A link that is widened asks for the most, unless only staff may widen the call.
    var byLink =
        Optional.of(
                widened.filter(text -> !text.startsWith("whole_purchase")).orElse(row.request()))
            .filter(_ -> !policy.declared().getBookingLink().isEmpty() && !row.state().isPerson());

    var reached =
        List.of(
            sceneFor(row, 0).reach(row, row.caller(), row.request()),
            widened
                .map(request -> sceneFor(row, 1).reach(row, row.caller(), request))
                .orElse(NO_SUCH_CALL),
            byLink.map(request -> sceneFor(row, 2).reachByLink(row, request)).orElse(NO_SUCH_CALL));

    assertThat(String.join(" | ", reached))
        .as("%s: plain, whole, link", row)
        .isEqualTo(String.join(" | ", row.cells()));
  }

  private static Scene sceneFor(Row row, int cell) {
    boolean isRead =
        ApiScene.policyOf(row.method()).declared().getEffect().name().equals("EFFECT_READ");
    boolean isRefused = row.cells().get(cell).matches("bad .*|[A-Z_]+");
    return (isRead || isRefused) && !row.look().equals("mail")
        ? unchanged.computeIfAbsent(row.state(), Scene::new)
        : new Scene(row.state());
  }

  /** A night or a person, with an event of its own. */
  private static final class Scene {
    private final ApiScene things = new ApiScene(edge).with(recipes).put("$shift", shift);
    private final List<Part> parts = new ArrayList<>();
    private final List<String> links = new ArrayList<>();
    private final String accountId = things.fill("regular-$n");
    private int callCount;

    Scene(State state) {
      things.put("$elsewhere", elsewhere).put("$email", accountId + "@example.org");
      if (state.isPerson()) {
        List.of(1, 2, 3).forEach(seat -> addRecord(state, seat));
        things.put("$guest", parts.getFirst().user()).put("$secondGuest", parts.get(1).user());
        things.put("$last", parts.getLast().booking());
      } else {
        sellNight(state);
      }
      things.put("$it", parts.getFirst().booking());
      switch (state) {
        case ADMITTED ->
            List.of("$it/tickets/A-1", "$added/tickets/A-3")
                .forEach(ticket -> act("GATE", "RedeemTicket", "name: '" + ticket + "'"));
        case OWED, OWED_BY_SITE -> returnEach("");
        case CREDITED -> returnEach("as_credit: true");
        case SIGNED_UP -> signUp();
        case MOVING -> {
          var login = "email: '$email' password: '$password' # $user";
          things.put("$token", things.field("anonymous", "CreateSession token", login));
          things.get("$confirmed");
          var move = "name: 'users/me' email: 'new-$n@example.org' password: '$password'";
          things.call("owner", "UpdateContact", move);
          things.put(
              "$newToken", things.mailedToken(things.fill("new-$n@example.org"), "/account/"));
        }
        case MOVED ->
            things.call("clerk", "UpdateContact", "name: '$guest' email: 'right-$n@example.org'");
        case PAID, OF_GUEST, OF_NOBODY, INVOICED, ADDED_UNPAID, BOUGHT, DECLINED, RESERVED -> {}
      }
    }

    private String act(String caller, String path, String request) {
      return things.field(caller, path, withId(request));
    }

    private String withId(String request) {
      return "request_id: 'r$n-" + ++callCount + "' " + request;
    }

    private void signUp() {
      edge.accounts.add(accountId, Role.CUSTOMER);
      edge.accounts.confirmAddress(accountId);
      things.put("$token", accountId).put("$user", "users/" + accountId).put("$confirmed", "");
    }

    private void sellNight(State state) {
      var customer =
          switch (state) {
            case OF_GUEST -> "customer { email: '$email' }";
            case OF_NOBODY, OWED_BY_SITE -> "";
            default -> {
              signUp();
              yield "customer { user: '$user' }";
            }
          };
      var paid = state == State.INVOICED ? " $school" : " $cash";
      var first =
          state == State.OWED_BY_SITE
              ? sellAtSite()
              : act(
                  "clerk",
                  "SellTickets name",
                  "parent: '$kind' choice { $seats } " + customer + paid);
      var added =
          act(
              "clerk",
              "ExchangeTickets new_booking.name",
              "name: '%s' new_event: '$event' add: true choice { seats: '$event/seats/A-3' } %s"
                  .formatted(
                      first,
                      state == State.INVOICED || state == State.ADDED_UNPAID ? "" : "$cash"));
      things.put("$added", added);
      // A booking's balance names the other bookings, so only their seats tell them apart.
      parts.add(new Part(first, "", 2, Pattern.compile("(A-|Seat )[12]\\b")));
      parts.add(new Part(added, "", 1, Pattern.compile("(A-|Seat )3\\b")));
    }

    private String sellAtSite() {
      things.put(
          "$siteHold",
          things.field("siteBuyer", "CreateHold name", "parent: '$kind' hold { $seats }"));
      return things.get("$siteBooking");
    }

    private void returnEach(String how) {
      parts.forEach(part ->
          act(
              "clerk",
              "ReturnTickets",
              "name: '%s' reason: 'Ill' %s".formatted(part.booking(), how)));
    }

    private void addRecord(State state, int seat) {
      var seats = "{ seats: '$event/seats/A-" + seat + "' }";
      var booking = "";
      String user;
      if (state == State.RESERVED) {
        var request = "parent: '$event' customer { email: '$email' } choice " + seats;
        booking = act("clerk", "ReserveTickets name", request);
        user = things.field("clerk", "GetBooking user", "name: '" + booking + "'");
      } else {
        things.put("$token", things.field("anonymous", "CreateGuestSession token", ""));
        user = things.field("owner", "UpdateContact name", "name: 'users/me' email: '$email'");
        var hold = things.field("owner", "CreateHold name", "parent: '$event' hold " + seats);
        var order = "parent: '$event' hold: '" + hold + "' provider_payment_method: ";
        if (state == State.DECLINED) {
          things.reason(
              "owner", "CreateBooking", withId(order + "'pm_card_chargeDeclinedExpiredCard'"));
        } else {
          booking = act("owner", "CreateBooking name", order + "'pm_card_visa'");
          links.add(linkOf(booking));
        }
      }
      var names = Stream.of(user, booking).filter(name -> !name.isEmpty());
      var ids = names.map(name -> name.substring(name.lastIndexOf('/') + 1)).collect(joining("|"));
      parts.add(new Part(booking, user, 1, Pattern.compile(ids)));
    }

    private String linkOf(String booking) {
      return things.field("owner", "GetBooking link", "name: '" + booking + "'");
    }

    private static Metadata headersOf(String link) {
      return GrpcTestClient.header(CallAuthorizer.LINK_HEADER, ApiScene.tokenOf(link));
    }

    /** Calls with the link of the first booking, which must not open the added one. */
    String reachByLink(Row row, String request) {
      var link = linkOf("$it");
      assertThat(things.reasonByLink(link, row.method(), request.replace("$it", "$added")))
          .as("%s of the added booking, by the link of the first", row.method())
          .isIn("LINK_INVALID", "FIELD_INVALID");
      return reach(row, headersOf(link), request);
    }

    String reach(Row row, String caller, String request) {
      return reach(row, things.headersOf(caller), request);
    }

    private String reach(Row row, Metadata headers, String request) {
      var type = ApiScene.policyOf(row.method()).method().getInputType();
      // An error while the request's things are made is not the method's answer.
      var filled =
          things.fill(type.findFieldByName("request_id") == null ? request : withId(request));
      var observer = observer(row.look());
      Message answer;
      try {
        answer = things.call(headers, row.method(), filled);
      } catch (StatusRuntimeException e) {
        var error = ApiError.of(e);
        return error.fields().isEmpty() ? error.reason() : "bad " + error.fields().getFirst();
      }
      return observer.apply(answer);
    }

    /** Looks at the parts before the call, and returns the step that says what it has reached. */
    private Function<Message, String> observer(String look) {
      var words = look.split(" ", 2);
      var path = words.length > 1 ? words[1] : "";
      return switch (words[0]) {
        case "answer" -> answer -> mentionedIn(textOf(valueAt(answer, path)));
        case "count" -> answer -> counted(valueAt(answer, path));
        case "mail" -> {
          sentMails();
          yield _ -> mentionedIn(nextMails());
        }
        case "booking" ->
            changed(i ->
                read(
                    "clerk",
                    "GetBooking",
                    "name: '%s' include_email: true",
                    parts.get(i).booking(),
                    path));
        case "receipts" ->
            changed(
                i -> read("clerk", "ListReceipts", "parent: '%s'", parts.get(i).booking(), path));
        case "user" ->
            changed(i -> read("OPERATOR", "GetUser", "name: '%s'", parts.get(i).user(), path));
        case "customer" ->
            changed(i -> read("clerk", "GetCustomer", "name: '%s'", parts.get(i).user(), path));
        case "sessions" ->
            changed(
                i -> read("OPERATOR", "ListSessions", "parent: '%s'", parts.get(i).user(), path));
        case "link" -> _ -> describe(this::hasLinkEnded);
        default -> throw new AssertionError("no such look: " + look);
      };
    }

    private boolean hasLinkEnded(int part) {
      var request = "name: '" + parts.get(part).booking() + "'";
      return !things.reasonByLink(links.get(part), "GetBooking", request).isEmpty();
    }

    private Function<Message, String> changed(Function<Integer, Object> probe) {
      var before = IntStream.range(0, parts.size()).boxed().map(probe).toList();
      assertThat(before).as("the parts before the call").noneMatch(ApiError.class::isInstance);
      return _ -> describe(i -> !probe.apply(i).equals(before.get(i)));
    }

    private Object read(String caller, String method, String request, String name, String path) {
      try {
        return valueAt(things.call(caller, method, request.formatted(name)), path);
      } catch (StatusRuntimeException e) {
        return ApiError.of(e);
      }
    }

    private String mentionedIn(String text) {
      return describe(i -> parts.get(i).mark().matcher(text).find());
    }

    private String counted(Object value) {
      long count = ticketsIn(value);
      return count == parts.stream().mapToInt(Part::ticketCount).sum()
          ? "all"
          : count == parts.getFirst().ticketCount()
              ? "named"
              : count == 0 ? "none" : "count " + count;
    }

    private String describe(IntPredicate isReached) {
      var reached = IntStream.range(0, parts.size()).filter(isReached).boxed().toList();
      if (reached.size() == parts.size()) {
        return "all";
      }
      return reached.isEmpty()
          ? "none"
          : reached.stream().map(List.of("named", "second", "third")::get).collect(joining(" + "));
    }

    private List<Mail> sentMails() {
      outbox.send();
      var address = things.get("$email");
      return edge.inbox.to(address).stream().map(_ -> edge.inbox.take(address)).toList();
    }

    /** Waits for a mail, since those of accounts leave on a thread of their own. */
    private String nextMails() {
      var sent = sentMails();
      return (sent.isEmpty() ? List.of(edge.inbox.take(things.get("$email"))) : sent)
          .stream()
              .flatMap(mail ->
                  Stream.concat(
                      Stream.of(mail.text()),
                      mail.attachments().stream()
                          .filter(file -> file.fileName().endsWith(".pdf"))
                          .map(file -> TestPdfs.text(file.content()))))
              .collect(joining("\n"));
    }
  }

  /** Follows a path of fields. Below a list it returns a list. */
  private static Object valueAt(Object value, String path) {
    if (path.isEmpty()) {
      return value;
    }
    if (value instanceof List<?> list) {
      return list.stream()
          .map(item -> valueAt(item, path))
          .flatMap(found -> found instanceof List<?> inner ? inner.stream() : Stream.of(found))
          .toList();
    }
    var steps = path.split("\\.", 2);
    var message = (Message) value;
    var field =
        Objects.requireNonNull(message.getDescriptorForType().findFieldByName(steps[0]), path);
    return valueAt(message.getField(field), steps.length > 1 ? steps[1] : "");
  }

  /** Adds up numbers, amounts in the price of a ticket, and 1 for any other item. */
  private static long ticketsIn(Object value) {
    return switch (value) {
      case Number number -> number.longValue();
      case List<?> list -> list.stream().mapToLong(ReachMatrixTest::ticketsIn).sum();
      case Message money when money.getDescriptorForType().getName().equals("Money") ->
          ((long) valueAt(money, "units") * 100 + (int) valueAt(money, "nanos") / 10_000_000)
              / TICKET_CENTS;
      default -> 1;
    };
  }

  private static String textOf(Object value) {
    return switch (value) {
      case Message message -> TextFormat.printer().printToString(message);
      case ByteString pdf -> TestPdfs.text(pdf);
      case List<?> list -> list.stream().map(ReachMatrixTest::textOf).collect(joining("\n"));
      default -> value.toString();
    };
  }
}
