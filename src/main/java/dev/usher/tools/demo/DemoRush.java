package dev.usher.tools.demo;

import dev.usher.api.catalog.v1.Event;
import dev.usher.api.room.v1.DeleteRoomRequest;
import dev.usher.api.room.v1.EndRoomRequest;
import dev.usher.api.room.v1.RoomServiceGrpc;
import dev.usher.cli.client.CallFailedException;
import dev.usher.tools.onsale.RoomQueue;
import dev.usher.tools.onsale.Rush;
import dev.usher.tools.onsale.RushTally;
import dev.usher.tools.scenario.OrganizerClient;
import dev.usher.tools.scenario.SaleClusterFixture;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** One on-sale: a crowd enters the waiting room of a new event, and sells it out. Thread-safe. */
final class DemoRush {
  /** One seat each: a last single seat would wait ten minutes for a pair's unused turn to end. */
  private static final Rush.RushPlan CROWD =
      new Rush.RushPlan(300, 0, 1, Duration.ofSeconds(8), 0.1);

  private static final Duration UNTIL_DRAW = CROWD.arrival().plusSeconds(2);
  private static final Duration UNTIL_EVENT = Duration.ofDays(120).plusHours(19);
  private static final Duration SAMPLE_INTERVAL = Duration.ofSeconds(1);

  /** Those who are still there then give up: the visitor may have left the nodes dead. */
  private static final Duration TIME_LIMIT = Duration.ofMinutes(5);

  /**
   * Numbers of people, but for {@code errors}.
   *
   * @param at in milliseconds since 1970
   * @param waiting have arrived, and have no answer yet
   */
  record RushSample(
      long at, int arrived, int waiting, int served, int tooLate, int gaveUp, int errors) {
    static RushSample of(RushTally.Counts counts) {
      int left = counts.bought() + counts.soldOut() + counts.gaveUp();
      return new RushSample(
          System.currentTimeMillis(),
          counts.arrived(),
          Math.max(0, counts.arrived() - left),
          counts.bought(),
          counts.soldOut(),
          counts.gaveUp(),
          counts.errors());
    }
  }

  /**
   * @param event its name; empty until it is on sale
   * @param problem of the demo's own calls; empty if there was none
   */
  record RushView(
      String event,
      int people,
      int seats,
      boolean done,
      String problem,
      List<RushSample> samples) {}

  private final SaleClusterFixture sale;
  private final List<RushSample> samples = new CopyOnWriteArrayList<>();
  private volatile Event event = Event.getDefaultInstance();
  private volatile String problem = "";
  private volatile boolean done;

  DemoRush(SaleClusterFixture sale) {
    this.sale = sale;
  }

  RushView view() {
    boolean hasAllSamples = done;
    return new RushView(
        event.getName(),
        CROWD.buyers(),
        event.getSeatCount(),
        hasAllSamples,
        problem,
        List.copyOf(samples));
  }

  /** Returns when everybody has left. */
  void run() {
    try {
      event = publish();
      var queue = RoomQueue.announce(sale.operator(), event.getName(), CROWD.buyers(), UNTIL_DRAW);
      follow(Rush.start(CROWD, sale.cluster().layout(), event.getName(), Optional.of(queue)));
      delete(queue.room());
    } catch (CallFailedException | IllegalStateException e) {
      problem = String.valueOf(e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the demo ends
    } finally {
      done = true;
    }
  }

  private Event publish() {
    var id = "gala-" + UUID.randomUUID().toString().substring(0, 8);
    var organizer = new OrganizerClient(sale.operator());
    var venue =
        organizer.importVenue(id, DemoProgramme.resource("/venues/playhouse.json").toByteArray());
    var now = Instant.now();
    var gala =
        organizer.publish(
            id,
            "Gala night",
            venue,
            sale.price(),
            now.truncatedTo(ChronoUnit.DAYS).plus(UNTIL_EVENT));
    new DemoProgramme(sale.operator(), now).setPoster(gala, "opening-night");
    return gala;
  }

  private void follow(Rush rush) throws InterruptedException {
    long endNanos = System.nanoTime() + TIME_LIMIT.toNanos();
    try (rush) {
      do {
        samples.add(RushSample.of(rush.tally().counts()));
      } while (!rush.awaitEnd(SAMPLE_INTERVAL) && System.nanoTime() - endNanos < 0);
    }
    samples.add(RushSample.of(rush.tally().counts()));
  }

  /** A cluster has at most ten rooms. */
  private void delete(String room) {
    sale.operator()
        .call(
            RoomServiceGrpc.getEndRoomMethod(), EndRoomRequest.newBuilder().setName(room).build());
    sale.operator()
        .call(
            RoomServiceGrpc.getDeleteRoomMethod(),
            DeleteRoomRequest.newBuilder().setName(room).build());
  }
}
