package dev.usher.tools.demo;

import static java.util.Objects.requireNonNull;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.payment.v1.ListPaymentsRequest;
import dev.usher.api.payment.v1.Payment;
import dev.usher.api.payment.v1.PaymentServiceGrpc;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.tools.demo.BuyerRequestTracker.Answer;
import dev.usher.tools.scenario.Buyer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Simulated customers. Each walks to a free seat, books it, and comes back later for another one or
 * to return a ticket. On demand all of them race for one seat. Thread-safe.
 */
final class Crowd implements AutoCloseable {
  private static final List<String> NAMES =
      List.of(
          "Amina", "Ben", "Chiara", "Daan", "Elif", "Finn", "Grace", "Hugo", "Ines", "Jonas",
          "Kofi", "Lena", "Mateo", "Nora", "Oscar", "Priya", "Quinn", "Rosa", "Sami", "Tess",
          "Umut", "Vera", "Wim", "Xenia", "Yara", "Zoe", "Aiko", "Bela", "Cleo", "Dev");

  /** Hashing a password keeps a core busy for about 130 ms. */
  private static final int CONCURRENT_SIGN_UPS = 2;

  private static final Duration WALK = Duration.ofMillis(900);
  private static final Duration STAY = Duration.ofMillis(1_800);
  private static final Duration STAY_AFTER_RACE = Duration.ofSeconds(12);

  /** Mean pause between two errands of a customer, in an empty and in a half-full hall. */
  private static final Duration MIN_REST = Duration.ofSeconds(5);

  private static final Duration MAX_REST = Duration.ofSeconds(14);

  /** Customers who start buying immediately when a node has been killed. */
  private static final int IN_A_HURRY = 3;

  private static final int CONCURRENT_PAYMENT_CHECKS = 8;
  private static final int LATEST_PAYMENTS = 5;

  /** Authorizations of refused bookings are released within seconds; a node limits such calls. */
  private static final int PAYMENT_CHECKS = 15;

  private static final Duration PAYMENT_CHECK_INTERVAL = Duration.ofSeconds(1);

  private static final Set<Payment.State> KEEPS_NOTHING =
      Set.of(
          Payment.State.STATE_VOIDED, Payment.State.STATE_REFUNDED, Payment.State.STATE_DECLINED);

  private final LiveSeats hall;
  private final UsherClient anonymous;
  private final BuyerRequestTracker record;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final Semaphore signUps = new Semaphore(CONCURRENT_SIGN_UPS);
  private final Semaphore paymentChecks = new Semaphore(CONCURRENT_PAYMENT_CHECKS);
  private final List<Customer> customers = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();

  /** Signalled when a race begins or somebody should hurry. */
  private final Condition changed = lock.newCondition();

  /** Guarded by the lock. */
  private int hurrying;

  private volatile @Nullable Race race;

  enum Phase {
    RESTING,
    WALKING,
    /** Has asked for the seat and waits for the answer. */
    WAITING,
    BOOKED,
    REFUSED,
    /** Has returned a ticket and got the money back. */
    RETURNED,
    FAILED
  }

  /**
   * A customer on the page.
   *
   * @param seat index in the seating plan; -1 while resting
   * @param since when the phase began, in milliseconds since 1970
   * @param waitMillis time until the answer; 0 before
   */
  record Dot(String name, Phase phase, int seat, long since, long waitMillis) {}

  /**
   * The latest race.
   *
   * @param results in the order of the answers
   * @param notCharged losers whose payments at the provider were read after the race: no money is
   *     kept or reserved
   */
  record RaceView(
      String seat, int runners, boolean done, List<RaceResult> results, int notCharged) {}

  /**
   * The response that a racing customer received.
   *
   * @param message why the seat was refused
   * @param details metadata of the refusal
   */
  record RaceResult(
      String name, boolean won, long waitMillis, String message, Map<String, String> details) {}

  Crowd(LiveSeats hall, UsherClient anonymous, BuyerRequestTracker record) {
    this.hall = hall;
    this.anonymous = anonymous;
    this.record = record;
  }

  /** Lets the customers arrive. */
  void start() {
    for (int i = 0; i < NAMES.size(); i++) {
      int node = i;
      threads.execute(() -> new Customer(NAMES.get(node), anonymous.startingAt(node)).live());
    }
  }

  List<Dot> dots() {
    return customers.stream().map(customer -> customer.dot).toList();
  }

  Optional<RaceView> race() {
    return Optional.ofNullable(race).map(Race::view);
  }

  /**
   * Sends all customers to one free seat.
   *
   * @return false if they are already racing, nobody has arrived, or no seat is free
   */
  boolean startRace() {
    lock.lock();
    try {
      var running = race;
      var seat = hall.middleFree();
      if ((running != null && !running.done) || seat.isEmpty() || customers.isEmpty()) {
        return false;
      }
      race = new Race(seat.getAsInt(), List.copyOf(customers));
      changed.signalAll();
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Sends some customers to buy now. */
  void hurry() {
    lock.lock();
    try {
      hurrying = IN_A_HURRY;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Stops all customers, including those waiting for an answer. */
  @Override
  public void close() {
    threads.shutdownNow();
  }

  /** One simulated customer, on a thread of its own. */
  private final class Customer {
    private final String name;
    private final UsherClient client;
    private final RandomGenerator random = RandomGenerator.getDefault();
    private final Deque<Booking> tickets = new ArrayDeque<>();
    private @Nullable Buyer buyer;
    private @Nullable Race lastRace;
    private volatile Dot dot;

    Customer(String name, UsherClient client) {
      this.name = name;
      this.client = client;
      this.dot = resting();
    }

    private Dot resting() {
      return new Dot(name, Phase.RESTING, -1, System.currentTimeMillis(), 0);
    }

    private void show(Phase phase, int seat, long waitMillis) {
      dot = new Dot(name, phase, seat, System.currentTimeMillis(), waitMillis);
    }

    void live() {
      try {
        signUp();
        customers.add(this);
        while (true) {
          boolean hurry = pause(restTime());
          var joined = joinRace();
          if (joined.isPresent()) {
            joined.get().run(this);
            if (pause(STAY_AFTER_RACE)) {
              buy(true);
              Thread.sleep(STAY);
            }
          } else {
            if (!hurry && wantsToReturn()) {
              returnTicket();
            } else {
              buy(hurry);
            }
            Thread.sleep(STAY);
          }
          dot = resting();
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt(); // the demo ends
      }
    }

    private void signUp() throws InterruptedException {
      signUps.acquire();
      try {
        while (buyer == null) {
          try {
            String email = "%s-%s@crowd.invalid".formatted(name, UUID.randomUUID());
            buyer = Buyer.create(client, email, name, TestCard.OK.card());
          } catch (CallFailedException e) {
            record.error(name + " could not sign up: " + e.getMessage());
            Thread.sleep(STAY);
          }
        }
      } finally {
        signUps.release();
      }
    }

    /** The fuller the hall, the longer the pause. */
    private Duration restTime() {
      double full = Math.min(1, 2.0 * hall.seats().booked() / hall.size());
      double mean = MIN_REST.toMillis() + full * (MAX_REST.toMillis() - MIN_REST.toMillis());
      return Duration.ofMillis((long) (mean * random.nextDouble(0.4, 1.6)));
    }

    /** Waits until the time is over or a race begins. Returns true if the customer should hurry. */
    private boolean pause(Duration time) throws InterruptedException {
      long nanos = time.toNanos();
      lock.lockInterruptibly();
      try {
        while (nanos > 0 && race == lastRace) {
          if (hurrying > 0) {
            hurrying--;
            return true;
          }
          nanos = changed.awaitNanos(nanos);
        }
        return false;
      } finally {
        lock.unlock();
      }
    }

    private Optional<Race> joinRace() {
      var current = race;
      if (current == null || current == lastRace) {
        return Optional.empty();
      }
      lastRace = current;
      return current.runners.contains(this) ? Optional.of(current) : Optional.empty();
    }

    /** In the long run two thirds of the hall are sold. */
    private boolean wantsToReturn() {
      double sold = (double) hall.seats().booked() / hall.size();
      return !tickets.isEmpty() && random.nextDouble() < sold * sold;
    }

    private void buy(boolean hurry) throws InterruptedException {
      var free = hall.anyFree(random);
      if (free.isPresent()) {
        int seat = free.getAsInt();
        if (!hurry) {
          walkTo(seat);
        }
        ask(seat);
      }
    }

    private void walkTo(int seat) throws InterruptedException {
      show(Phase.WALKING, seat, 0);
      Thread.sleep(WALK);
    }

    /** Books the seat, however long it takes. */
    private Answer ask(int seat) {
      show(Phase.WAITING, seat, 0);
      var answer = record.book(hall.name(seat), () -> buyer().book(hall.event(), hall.name(seat)));
      answer.booking().ifPresent(tickets::add);
      var phase =
          answer.booking().isPresent()
              ? Phase.BOOKED
              : answer.refused() ? Phase.REFUSED : Phase.FAILED;
      show(phase, seat, answer.waitMillis());
      return answer;
    }

    private void returnTicket() throws InterruptedException {
      var booking = tickets.element();
      int seat = hall.index(booking.getSeats(0));
      walkTo(seat);
      show(Phase.WAITING, seat, 0);
      var waited = record.cancel(buyer(), booking);
      if (waited.isPresent()) {
        tickets.remove();
      }
      show(waited.isPresent() ? Phase.RETURNED : Phase.FAILED, seat, waited.orElse(0));
    }

    /**
     * Whether the payment provider reports no money reserved or captured except for the customer's
     * tickets. Waits until the authorization of a refused booking is released.
     */
    private boolean paidForTicketsOnly() throws InterruptedException {
      Set<String> tickets =
          this.tickets.stream().map(Booking::getPayment).collect(Collectors.toSet());
      for (int attempt = 0; attempt < PAYMENT_CHECKS; attempt++) {
        Thread.sleep(PAYMENT_CHECK_INTERVAL);
        var latest =
            buyer()
                .client()
                .call(
                    PaymentServiceGrpc.getListPaymentsMethod(),
                    ListPaymentsRequest.newBuilder().setPageSize(LATEST_PAYMENTS).build());
        if (latest.getPaymentsList().stream()
            .allMatch(p -> KEEPS_NOTHING.contains(p.getState()) || tickets.contains(p.getName()))) {
          return true;
        }
      }
      return false;
    }

    private Buyer buyer() {
      return requireNonNull(buyer, "not signed up");
    }
  }

  /** All customers want the same seat. */
  private final class Race {
    private final int seat;
    private final List<Customer> runners;
    private final CyclicBarrier together;
    private final Queue<RaceResult> results = new ConcurrentLinkedQueue<>();
    private final AtomicInteger notCharged = new AtomicInteger();
    private volatile boolean done;

    Race(int seat, List<Customer> runners) {
      this.seat = seat;
      this.runners = runners;
      this.together = new CyclicBarrier(runners.size());
    }

    RaceView view() {
      return new RaceView(
          hall.label(seat), runners.size(), done, List.copyOf(results), notCharged.get());
    }

    void run(Customer runner) throws InterruptedException {
      try {
        together.await();
        runner.walkTo(seat);
        together.await();
        var answer = runner.ask(seat);
        results.add(
            new RaceResult(
                runner.name,
                answer.booking().isPresent(),
                answer.waitMillis(),
                answer.message(),
                answer.details()));
        together.await();
        done = true;
        if (answer.booking().isEmpty()) {
          check(runner);
        }
      } catch (BrokenBarrierException e) {
        throw new InterruptedException("the demo ends");
      }
    }

    private void check(Customer loser) throws InterruptedException {
      paymentChecks.acquire();
      try {
        if (loser.paidForTicketsOnly()) {
          notCharged.incrementAndGet();
        }
      } catch (CallFailedException e) {
        record.error(loser.name + " could not read the payments: " + e.getMessage());
      } finally {
        paymentChecks.release();
      }
    }
  }
}
