package dev.usher.tools.scenario;

import com.google.protobuf.Duration;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.ImportCustomersRequest;
import dev.usher.api.payment.v1.Card;
import dev.usher.api.payment.v1.CreatePaymentMethodRequest;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A simulated customer with an account, a session and a card.
 *
 * @param client calls with the buyer's session
 */
public record Buyer(String email, UsherClient client, String paymentMethod) implements Shopper {
  private static final long HOLD_SECONDS = 300;
  private static final int CONCURRENT_CARDS = 8;
  private static final java.time.Duration PAYMENT_TIMEOUT = java.time.Duration.ofMinutes(1);

  /**
   * Creates buyers with new accounts. Each starts its calls at another node.
   *
   * @param prefix of the email addresses and names
   * @param concurrency accounts created at the same time; hashing a password keeps a core busy for
   *     about 130 ms
   */
  public static List<Buyer> createAll(
      UsherClient anonymous, String prefix, int count, int concurrency, Card card) {
    String run = UUID.randomUUID().toString().substring(0, 8);
    return Parallel.map(
        count,
        concurrency,
        i -> {
          // Usher sends no mail to this domain.
          String email = "%s-%d-%s@load.invalid".formatted(prefix, i + 1, run);
          return create(anonymous.startingAt(i), email, prefix + " " + (i + 1), card).startingAt(i);
        });
  }

  /**
   * Creates buyers with confirmed accounts that have no password, which saves the time for its
   * hash. Each starts its calls at another node.
   *
   * @param emails at most 200
   */
  public static List<Buyer> importAll(UsherClient operator, List<String> emails, Card card) {
    var request = ImportCustomersRequest.newBuilder().setCreateSessions(true).addAllEmails(emails);
    var accounts =
        operator
            .call(CustomerServiceGrpc.getImportCustomersMethod(), request.build())
            .getCustomersList();
    return Parallel.map(
        accounts.size(),
        CONCURRENT_CARDS,
        i ->
            new Buyer(
                    accounts.get(i).getEmail(),
                    operator.withToken(accounts.get(i).getToken()).startingAt(i),
                    "")
                .withCard(card));
  }

  /** Creates a buyer with a new account. */
  public static Buyer create(UsherClient client, String email, String displayName, Card card) {
    String password = UUID.randomUUID().toString();
    client.call(
        AuthServiceGrpc.getCreateUserMethod(),
        CreateUserRequest.newBuilder()
            .setUser(User.newBuilder().setEmail(email).setDisplayName(displayName))
            .setPassword(password)
            .setRequestId(UUID.randomUUID().toString())
            .build());
    return new Buyer(email, logIn(client, email, password), "").withCard(card);
  }

  /** Logs in and returns a client for the session. */
  public static UsherClient logIn(UsherClient client, String email, String password) {
    var session =
        client.call(
            AuthServiceGrpc.getCreateSessionMethod(),
            CreateSessionRequest.newBuilder().setEmail(email).setPassword(password).build());
    return client.withToken(session.getToken());
  }

  /** As {@link #logIn}, for the operator of a new cluster, whose account may not exist yet. */
  public static UsherClient logInOnceCreated(UsherClient client, String email, String password) {
    return Poll.until(
            java.time.Duration.ofMinutes(1),
            () -> {
              try {
                return Optional.of(logIn(client, email, password));
              } catch (CallFailedException notYet) {
                return Optional.<UsherClient>empty();
              }
            })
        .orElseGet(() -> logIn(client, email, password));
  }

  /** The same buyer with a new card. */
  public Buyer withCard(Card card) {
    var method =
        client.call(
            PaymentServiceGrpc.getCreatePaymentMethodMethod(),
            CreatePaymentMethodRequest.newBuilder()
                .setCard(card)
                .setRequestId(UUID.randomUUID().toString())
                .build());
    return new Buyer(email, client, method.getName());
  }

  /** The same buyer starting its calls at another node. */
  @Override
  public Buyer startingAt(int node) {
    return new Buyer(email, client.startingAt(node), paymentMethod);
  }

  /** Books one seat; see {@link #bookUntilDecided}. */
  @Override
  public Booking book(String event, String seat) {
    return bookUntilDecided(bookingRequest(event, seat));
  }

  /** A request for one seat with a new request_id. */
  public CreateBookingRequest bookingRequest(String event, String seat) {
    return CreateBookingRequest.newBuilder()
        .setParent(event)
        .setBooking(Booking.newBuilder().addSeats(seat))
        .setPaymentMethod(paymentMethod)
        .setRequestId(UUID.randomUUID().toString())
        .build();
  }

  /** Holds one seat for five minutes. */
  public Hold hold(String event, String seat) {
    return hold(event, CreateHoldRequest.newBuilder().setHold(Hold.newBuilder().addSeats(seat)));
  }

  /** Holds the best free seat. The log chooses it, so no other buyer can get there first. */
  public Hold holdBest(String event) {
    var one = BestAvailable.newBuilder().setCount(1);
    return hold(event, CreateHoldRequest.newBuilder().setBestAvailable(one));
  }

  private Hold hold(String event, CreateHoldRequest.Builder seats) {
    return client.call(
        BookingServiceGrpc.getCreateHoldMethod(),
        seats
            .setParent(event)
            .setTtl(Duration.newBuilder().setSeconds(HOLD_SECONDS))
            .setRequestId(UUID.randomUUID().toString())
            .build());
  }

  /** Books the seats of a hold; see {@link #bookUntilDecided}. */
  public Booking bookHold(Hold hold) {
    String event = hold.getName().substring(0, hold.getName().indexOf("/holds/"));
    return bookUntilDecided(
        CreateBookingRequest.newBuilder()
            .setParent(event)
            .setHold(hold.getName())
            .setPaymentMethod(paymentMethod)
            .setRequestId(UUID.randomUUID().toString())
            .build());
  }

  /**
   * Books, and repeats the request while the payment's outcome is unknown.
   *
   * @throws CallFailedException if the booking is rejected or no node answers
   * @throws IllegalStateException if the payment's outcome is still unknown after a minute
   */
  public Booking bookUntilDecided(CreateBookingRequest request) {
    return Poll.until(
            PAYMENT_TIMEOUT,
            () ->
                Optional.of(client.call(BookingServiceGrpc.getCreateBookingMethod(), request))
                    .filter(b -> b.getState() != Booking.State.STATE_PAYMENT_UNKNOWN))
        .orElseThrow(() -> new IllegalStateException("payment outcome still unknown"));
  }
}
