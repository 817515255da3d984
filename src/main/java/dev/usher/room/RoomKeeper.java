package dev.usher.room;

import static dev.usher.room.TurnPacer.await;
import static dev.usher.room.WaitingRooms.TIMEOUT;

import dev.usher.directory.proto.DrawLots;
import dev.usher.directory.proto.ReportBusyPayments;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.room.RoomStatus;
import dev.usher.directory.room.RoomView;
import dev.usher.environment.BackgroundLoop;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the rooms on, each second. The leader of the system group draws the lots, gives turns and
 * repairs the marks of events; every node reports when its buyers wait. The log refuses what a
 * former leader proposes too late.
 */
public final class RoomKeeper implements AutoCloseable {
  /**
   * At the full rate, chance alone gives one node a queue of some seconds, and a pause then leaves
   * the shares of the others unused.
   */
  static final Duration MAX_BUYERS_WAIT = Duration.ofSeconds(6);

  private static final Logger log = LoggerFactory.getLogger(RoomKeeper.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final long WARNING_INTERVAL_MS = 60_000;

  private final WaitingRooms rooms;
  private final TurnPacer pacer;
  private final TurnReminders reminders = new TurnReminders();
  private final Supplier<Duration> buyersWait;
  private final InstantSource clock;

  /** Two threads, so that a silent beacon does not stop the turns of other rooms. */
  private final BackgroundLoop draws;

  private final BackgroundLoop turns;

  private volatile long warnedMs;

  /**
   * @param turnsPerSecond of all rooms together
   * @param buyersWait how long a hold and its payment wait at this node, in line and for the
   *     provider
   */
  public RoomKeeper(
      WaitingRooms rooms,
      double turnsPerSecond,
      Supplier<Duration> buyersWait,
      InstantSource clock) {
    this.rooms = rooms;
    this.pacer = new TurnPacer(rooms, turnsPerSecond, clock);
    this.buyersWait = buyersWait;
    this.clock = clock;
    this.draws = new BackgroundLoop(rooms.environment(), "room-draws");
    this.turns = new BackgroundLoop(rooms.environment(), "room-turns");
  }

  public TurnReminders reminders() {
    return reminders;
  }

  public void start() {
    draws.start(() -> run(this::draw));
    turns.start(() -> run(this::admit));
  }

  /** Returns what is left of the interval. */
  private Duration run(Runnable step) {
    long startNanos = rooms.environment().nanoTime();
    try {
      step.run();
    } catch (RuntimeException e) {
      warn("rooms=stalled cause=" + e);
    }
    return INTERVAL.minusNanos(rooms.environment().nanoTime() - startNanos);
  }

  private void warn(String message) {
    if (clock.millis() - warnedMs >= WARNING_INTERVAL_MS && !turns.isClosed()) {
      warnedMs = clock.millis();
      log.warn("{}", message);
    }
  }

  private boolean isLeader() {
    return rooms.directory().replica().isLeader();
  }

  private List<RoomStatus> all() {
    return await(rooms.readStale(RoomView::all));
  }

  /** One round of draws. Blocks. */
  public void draw() {
    for (var room : isLeader() ? all() : List.<RoomStatus>of()) {
      if (room.isSealed()
          && !room.isDrawn()
          && !room.hasEnded()
          && clock.millis() >= room.terms().getRoundTimeMillis()) {
        draw(room);
      }
    }
  }

  private void draw(RoomStatus room) {
    long round = room.terms().getRound();
    try {
      var randomness =
          room.hasBeacon()
              ? rooms
                  .beacon()
                  .orElseThrow(() -> new IOException("usher.rooms.beacon-url is not set"))
                  .randomness(room.terms())
              : rooms.randomBytes();
      var draw = DrawLots.newBuilder().setRoomId(room.id()).setRound(round);
      await(
          rooms.propose(RoomCommand.newBuilder().setDraw(draw.setRandomness(randomness)), TIMEOUT));
    } catch (IOException e) {
      warn(
          "room=%s waits for round %d of the beacon; to type it in: usher room round. cause=%s"
              .formatted(room.id(), round, e));
    }
  }

  /** One round of turns. Blocks. */
  public void admit() {
    if (buyersWait.get().compareTo(MAX_BUYERS_WAIT) > 0
        && all().stream().anyMatch(RoomKeeper::givesTurns)) {
      var report = ReportBusyPayments.getDefaultInstance();
      await(rooms.propose(RoomCommand.newBuilder().setReportBusyPayments(report), TIMEOUT));
    }
    if (isLeader()) {
      var all = all();
      all.forEach(room -> await(rooms.markEvents(room, TIMEOUT)));
      var unused = pacer.admit(all.stream().filter(RoomKeeper::givesTurns).toList());
      reminders.replace(unused, clock.millis());
    } else {
      reminders.replace(List.of(), clock.millis());
    }
  }

  private static boolean givesTurns(RoomStatus room) {
    return room.isDrawn() && !room.hasEnded();
  }

  @Override
  public void close() {
    turns.close();
    draws.close();
  }
}
