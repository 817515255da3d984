package dev.usher.tools.bench;

import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.booking.v1.WatchSeatsRequest;
import dev.usher.api.booking.v1.WatchSeatsResponse;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.GetSeatingPlanRequest;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.UsherClient;
import dev.usher.tools.scenario.SeatSupply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;

/**
 * Watches seat maps while others book. Each watcher keeps a stream open at the event on sale and
 * moves on to the next event with the sale. In addition, the map is loaded at a fixed rate. All of
 * them have the seating plan, so they get only the states of the seats.
 */
final class SeatMapLoadGenerator implements AutoCloseable {
  static final int LOADS_PER_SECOND = 100;

  /** Further loads are left out, which the reported rate shows. They would pile up without end. */
  private static final int MAX_PENDING_LOADS = 16;

  /** Below a node's limit of 1,024 streams, even if all of them fail over to one node. */
  private static final int WATCHERS_PER_CONNECTION = 1_000;

  private static final Duration FOLLOW_INTERVAL = Duration.ofMillis(100);

  /** Idle streams send a message every 15 seconds. */
  private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(30);

  private final int watchers;
  private final List<NodeAddress> nodes;
  private final UsherClient client;
  private final SeatSupply seats;
  private final Consumer<String> onFailure;

  /** Position in the seating plan by the last segment of a seat's name. */
  private final Map<String, Integer> positions = new HashMap<>();

  /** When the booking of each seat was answered, by event and position; 0 before. */
  private final Map<String, AtomicLongArray> answerNanos = new ConcurrentHashMap<>();

  private final LoadGenerator.LatencyRecorder delays = new LoadGenerator.LatencyRecorder();
  private final LoadGenerator.LatencyRecorder loads = new LoadGenerator.LatencyRecorder();
  private final LongAccumulator mapBytes = new LongAccumulator(Math::max, 0);
  private final Semaphore pendingLoads = new Semaphore(MAX_PENDING_LOADS);
  private final AtomicInteger nextNode = new AtomicInteger();
  private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(2);
  private final ExecutorService loaders = Executors.newVirtualThreadPerTaskExecutor();
  private volatile LoadGenerator.Window window = LoadGenerator.Window.NONE;
  private volatile Audience audience;

  private SeatMapLoadGenerator(
      int watchers,
      List<NodeAddress> nodes,
      UsherClient client,
      SeatSupply seats,
      Consumer<String> onFailure) {
    this.watchers = watchers;
    this.nodes = nodes;
    this.client = client;
    this.seats = seats;
    this.onFailure = onFailure;
    String event = seats.eventOnSale().orElseThrow();
    var plan =
        client.call(
            CatalogServiceGrpc.getGetSeatingPlanMethod(),
            GetSeatingPlanRequest.newBuilder()
                .setName(loadMap(client, event).getMap().getSeatingPlan())
                .build());
    plan.getSeatsList().forEach(seat -> positions.put(seat.getSeatId(), positions.size()));
    audience = new Audience(event);
  }

  /**
   * Returns when all watchers have the map.
   *
   * @param client loads maps; the watchers have connections of their own
   * @param onFailure called with the reason when a watcher or a load fails
   */
  static SeatMapLoadGenerator start(
      int watchers,
      List<NodeAddress> nodes,
      UsherClient client,
      SeatSupply seats,
      Consumer<String> onFailure) {
    var load = new SeatMapLoadGenerator(watchers, nodes, client, seats, onFailure);
    var unusedFollow =
        load.timer.scheduleWithFixedDelay(
            load::followSale, 0, FOLLOW_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    var unusedLoads =
        load.timer.scheduleAtFixedRate(
            () -> load.loaders.execute(load::measureMapLoad),
            0,
            TimeUnit.SECONDS.toNanos(1) / LOADS_PER_SECOND,
            TimeUnit.NANOSECONDS);
    return load;
  }

  /** Records only changes and loads that arrive inside the window. */
  void measure(LoadGenerator.Window measured) {
    window = measured;
  }

  /** Records that a booking was answered just now. */
  void booked(SeatSupply.Target target) {
    long now = System.nanoTime();
    String seatId = target.seat().substring(target.seat().lastIndexOf('/') + 1);
    int position = Objects.requireNonNull(positions.get(seatId), seatId);
    answersOf(target.event()).set(position, now);
  }

  private AtomicLongArray answersOf(String event) {
    return answerNanos.computeIfAbsent(event, e -> new AtomicLongArray(positions.size()));
  }

  /** Moves the watchers if another event is on sale now. */
  synchronized void followSale() {
    String event = seats.eventOnSale().orElse(audience.event);
    if (!event.equals(audience.event)) {
      var previous = audience;
      audience = new Audience(event);
      previous.close();
    }
  }

  private void measureMapLoad() {
    if (!pendingLoads.tryAcquire()) {
      return;
    }
    long begin = System.nanoTime();
    try {
      var response = loadMap(client.startingAt(nextNode.getAndIncrement()), audience.event);
      long end = System.nanoTime();
      if (window.contains(end)) {
        loads.record(end - begin);
        mapBytes.accumulate(response.getSerializedSize());
      }
    } catch (CallFailedException e) {
      if (window.contains(System.nanoTime())) {
        onFailure.accept("map load: " + e.getMessage());
      }
    } finally {
      pendingLoads.release();
    }
  }

  private static ListSeatsResponse loadMap(UsherClient client, String event) {
    return client.call(
        BookingServiceGrpc.getListSeatsMethod(),
        ListSeatsRequest.newBuilder().setParent(event).setMapOnly(true).build());
  }

  /** Booked seats that watchers were notified of inside the window, counted for each watcher. */
  long changeCount() {
    return delays.count();
  }

  BenchReport.SeatMaps report(double seconds) {
    return new BenchReport.SeatMaps(
        watchers,
        changeCount() / seconds,
        delays.percentileMs(50),
        delays.percentileMs(99),
        loads.count() / seconds,
        loads.percentileMs(50),
        loads.percentileMs(99),
        mapBytes.get());
  }

  @Override
  public void close() {
    timer.shutdownNow();
    loaders.shutdownNow();
    synchronized (this) {
      audience.close();
    }
  }

  /**
   * The watchers of one event. They have new connections for each event: nodes slow down
   * connections on which many streams are cancelled.
   */
  private final class Audience implements AutoCloseable {
    private final String event;
    private final AtomicLongArray answers;
    private final List<NodeChannels> connections = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile boolean closed;

    /** Returns when each watcher has the map or has failed. */
    Audience(String event) {
      this.event = event;
      this.answers = answersOf(event);
      var opened = new ArrayList<CompletableFuture<Void>>();
      for (int i = 0; i < watchers; i++) {
        if (i % WATCHERS_PER_CONNECTION == 0) {
          connections.add(new NodeChannels(nodes));
        }
        var watcher = UsherClient.of(connections.getLast(), SILENCE_TIMEOUT).startingAt(i);
        var hasMap = new CompletableFuture<Void>();
        opened.add(hasMap);
        threads.execute(() -> watch(watcher, hasMap));
      }
      opened.forEach(CompletableFuture::join);
    }

    private void watch(UsherClient watcher, CompletableFuture<Void> hasMap) {
      try {
        watcher.stream(
            BookingServiceGrpc.getWatchSeatsMethod(),
            WatchSeatsRequest.newBuilder().setParent(event).setMapOnly(true).build(),
            message -> {
              record(message);
              hasMap.complete(null);
              return true;
            });
      } catch (CallFailedException e) {
        if (!closed) {
          onFailure.accept("watcher: " + e.getMessage());
        }
      } finally {
        hasMap.complete(null);
      }
    }

    private void record(WatchSeatsResponse message) {
      long now = System.nanoTime();
      if (window.contains(now)) {
        for (int position : message.getMapChange().getBookedList()) {
          long answered = answers.get(position);
          delays.record(answered == 0 ? 0 : now - answered);
        }
      }
    }

    @Override
    public void close() {
      closed = true;
      threads.shutdownNow();
      connections.forEach(NodeChannels::close);
    }
  }
}
