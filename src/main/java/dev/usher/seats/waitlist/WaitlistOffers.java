package dev.usher.seats.waitlist;

import dev.usher.seats.SeatLimits;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.EventTable.LiveEvent;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.hold.BlockHandler;
import dev.usher.seats.hold.HoldHandler;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.plan.WishChooser;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.WaitlistOpening;
import dev.usher.seats.proto.WishRecord;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Offers seats to the waiting lists. After every entry, no waiting wish of an event on sale fits
 * its free seats, and no offer has gone past an earlier wish that fitted (G18).
 *
 * <p>One entry offers at most {@link SeatLimits#MAX_RELEASED_PER_ENTRY} seats. If wishes that fit
 * are left, it withholds their seats in a block that is due at once. The seats of due blocks are
 * offered before any goes on sale, so the next entries go on and nobody can buy in between.
 */
public final class WaitlistOffers {
  private final EventTable events;
  private final HoldHandler holds;
  private final BlockHandler blocks;
  private final Bookkeeper books;
  private final MailTables mail;
  private final WishTable wishes;
  private final RowTable<String, WaitlistOpening> openings;
  private final RowTable<String, WaitlistOpening>.Deadlines openingTimes;

  // These three matter only within an entry, so no snapshot has them.
  private final TreeSet<String> changedEvents = new TreeSet<>();
  private long currentIndex;
  private int offeredSeats;

  WaitlistOffers(
      Tables tables,
      EventTable events,
      HoldHandler holds,
      BlockHandler blocks,
      Bookkeeper books,
      MailTables mail) {
    this.events = events;
    this.holds = holds;
    this.blocks = blocks;
    this.books = books;
    this.mail = mail;
    this.wishes = new WishTable(tables, this::watch);
    this.openings =
        tables.declare(
            "waitlist_openings",
            WaitlistOpening.parser(),
            WaitlistOpening::getEventId,
            Tables.Limit.ofRows(SeatLimits.MAX_EVENTS_PER_GROUP));
    this.openingTimes = openings.deadlines(WaitlistOpening::getSaleStartTimeMillis);
  }

  public WishTable wishes() {
    return wishes;
  }

  /** Call it when an event gets a wish. */
  void watch(String eventId) {
    events.get(eventId).seats().onFreed(() -> changedEvents.add(eventId));
  }

  /** Call it when all else that time does in an entry is done. */
  void advance(long index, long timeMs) {
    wishes.purge(timeMs);
    for (var due = openingTimes.firstDue(timeMs);
        due.isPresent();
        due = openingTimes.firstDue(timeMs)) {
      openings.remove(due.get().getEventId());
      changedEvents.add(due.get().getEventId());
    }
    serveChanged(index, timeMs);
  }

  /** Call it after every command. */
  void follow(long index, long timeMs, SeatCommand command) {
    if (command.hasUpdateEvent()) {
      changedEvents.add(command.getUpdateEvent().getEventId());
    }
    if (command.hasCorrectEventPlan()) {
      changedEvents.add(command.getCorrectEventPlan().getId());
    }
    var deletedId = command.getDeleteEvent().getEventId();
    if (command.hasDeleteEvent() && events.find(deletedId).isEmpty()) {
      removeAll(deletedId);
    }
    serveChanged(index, timeMs);
  }

  /** For an event that is deleted or archived. */
  public void removeAll(String eventId) {
    wishes.removeAll(eventId);
    openings.remove(eventId);
  }

  OptionalLong nextOpeningMs() {
    return openingTimes.nextMs();
  }

  private void serveChanged(long index, long timeMs) {
    while (!changedEvents.isEmpty()) {
      var eventId = changedEvents.first();
      events.find(eventId).ifPresent(event -> serve(index, timeMs, event));
      changedEvents.remove(eventId);
    }
  }

  /** Offers the free seats and those of due blocks. False if wishes that they fit are left. */
  boolean serve(long index, long timeMs, LiveEvent event) {
    if (wishes.waitingCount(event.id()) == 0 || !isOnSale(event, timeMs)) {
      return true;
    }
    if (index != currentIndex) {
      currentIndex = index;
      offeredSeats = 0;
    }
    var rows = event.plan().rows();
    var available = event.seats().freeRanks();
    blocks.dueSeats(event, timeMs).stream().forEach(position -> available.set(rows.rank(position)));
    // Seats only become fewer, so a head that did not fit need not be tried again.
    var next = firstFit(event, available, 0);
    while (next.isPresent()) {
      var fit = next.get();
      if (offeredSeats + fit.positions().size() > SeatLimits.MAX_RELEASED_PER_ENTRY) {
        withhold(index, timeMs, event);
        break;
      }
      offeredSeats += fit.positions().size();
      if (offer(index, timeMs, event, fit)) {
        fit.positions().forEach(position -> available.clear(rows.rank(position)));
      }
      next = firstFit(event, available, fit.wish().getNumber());
    }
    changedEvents.remove(event.id());
    return next.isEmpty();
  }

  /** If the sale starts later, the event is served then. */
  private boolean isOnSale(LiveEvent event, long timeMs) {
    long startMs = event.row().getSaleStartTimeMillis();
    if (startMs > timeMs) {
      var opening = WaitlistOpening.newBuilder().setEventId(event.id());
      openings.put(opening.setSaleStartTimeMillis(startMs).build());
    }
    return EventRows.saleState(event.row(), timeMs) == EventRows.SaleState.OPEN;
  }

  private record Fit(WishRecord wish, List<Integer> positions) {}

  private Optional<Fit> firstFit(LiveEvent event, BitSet ranks, long afterNumber) {
    var head = wishes.headAfter(event.id(), afterNumber);
    while (head.isPresent() && !ranks.isEmpty()) {
      var best = event.row().getVenue().getBestSeatId();
      var positions = WishChooser.choose(event.plan(), best, ranks, head.get().getTerms());
      if (!positions.isEmpty()) {
        return Optional.of(new Fit(head.get(), positions));
      }
      head = wishes.headAfter(event.id(), head.get().getNumber());
    }
    return Optional.empty();
  }

  /** Seats that were on sale before this entry stay so, unless a wish fits them. */
  private void withhold(long index, long timeMs, LiveEvent event) {
    var seats = event.seats();
    var freedNow = new BitSet();
    seats.positionsChangedAfter(index - 1).filter(seats::isFree).forEach(freedNow::set);
    blocks.withhold(index, timeMs, event, freedNow);
    if (firstFit(event, seats.freeRanks(), 0).isPresent()) {
      blocks.withhold(index, timeMs, event, seats.freeSeats());
    }
  }

  /** Ends the wait. False if the user may not have the seats, which would stop the whole queue. */
  private boolean offer(long index, long timeMs, LiveEvent event, Fit fit) {
    var wish = fit.wish().toBuilder().setTurnTimeMillis(timeMs);
    if (checkLimits(event, fit.wish()).isPresent()
        || holds.table().find(new ResourceKey(event.id(), wish.getWishId())).isPresent()) {
      wishes.put(wish.setState(WishRecord.State.STATE_OVER_LIMIT).build());
      return false;
    }
    var seats = new BitSet();
    fit.positions().forEach(seats::set);
    blocks.takeOut(index, event, seats);
    holds.offer(
        index,
        timeMs,
        fit.wish(),
        fit.positions().stream().map(position -> event.plan().seat(position).getSeatId()).toList(),
        offerEndMs(event, timeMs));
    var record = Bookkeeper.record(LedgerRecord.Type.TYPE_OFFER).setHoldId(wish.getWishId());
    long number = books.append(index, timeMs, event, record);
    wish.setState(WishRecord.State.STATE_OFFERED).setOfferNumber(mail.takesJobs() ? number : 0);
    wishes.put(wish.build());
    return true;
  }

  private static long offerEndMs(LiveEvent event, long timeMs) {
    long halfMs = Math.ceilDiv(EventRows.saleEndMs(event.row()) - timeMs, 2);
    return timeMs + Math.min(halfMs, SeatLimits.MAX_OFFER_TTL.toMillis());
  }

  /**
   * Starts the time of an offer anew if it is due and its mail has not gone out. A mailbox that
   * takes no mail gets that once, so that it cannot keep seats for days.
   *
   * @return false if the hold ends
   */
  boolean renew(long index, long timeMs, HoldRecord hold) {
    if (hold.getOfferEndTimeMillis() == 0) {
      return false;
    }
    var wish = wishes.find(hold.getEventId(), hold.getHoldId()).orElse(null);
    long endMs = offerEndMs(events.get(hold.getEventId()), timeMs);
    if (wish == null
        || endMs <= timeMs
        || !mail.isOfferUnsent(wish, wish.getTurnTimeMillis() == hold.getCreateTimeMillis())) {
      return false;
    }
    wishes.put(wish.toBuilder().setTurnTimeMillis(timeMs).build());
    var renewed = hold.toBuilder().setExpireTimeMillis(endMs).setOfferEndTimeMillis(endMs);
    holds.table().put(renewed.setRevision(index).build());
    return true;
  }

  /** The event's limits per booking and per user. */
  Optional<Refusal> checkLimits(LiveEvent event, WishRecord wish) {
    int count = wish.getTerms().getCount();
    return count > event.seatLimit()
        ? Optional.of(SeatResults.seatLimit(event.seatLimit()))
        : holds.checkAllSeats(event, wish.getUserId(), count);
  }
}
