package dev.usher.seats.state;

import dev.usher.seats.gate.ScanTable;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.mail.MailTables;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.seats.table.Tables;
import dev.usher.seats.webhook.WebhookCursors;

/** The tables of one seat group and the handlers of its commands, each given those that it uses. */
final class SeatGroupParts {
  final SeatStateMachine.SeatWatches watches = new SeatStateMachine.SeatWatches();
  final Tables tables = new Tables();
  final SeatPlan.Plans plans = new SeatPlan.Plans();
  final VenueTable venues = new VenueTable(plans, tables);
  final EventTable events = new EventTable(plans, watches, tables);
  final Ledger ledger;
  final EventUpdateHandler updates;
  final PictureTable pictures;
  final CatalogDeleteHandler deletions;
  final BookingTable bookings;
  final BlockHandler blocks;
  final HoldHandler holds;
  final AttemptTable attempts = new AttemptTable(tables);
  final BookingRejections rejections;
  final CommitBookingHandler commit;
  final AttemptHandler unfinished;
  final GuestHolds guests;
  final PromoCodeHandler promos;
  final BookingTransitions transitions;
  final ScanHandler scans;
  final Bookkeeper books;
  final CreditHandler credits;
  final TransferHandler transfers;
  final MailTables mail;
  final WebhookCursors webhooks;
  final CounterHandler counter;
  final EventCancellationHandler cancellations;
  final WaitlistOffers offers;
  final WaitlistHandler waitlist;
  final ExchangeHandler exchanges;

  SeatGroupParts(int group, ScratchFile.Factory files) {
    this.ledger = new Ledger(files, ReceiptNumbers.firstSeries(group));
    this.updates = new EventUpdateHandler(events, ledger);
    this.bookings = new BookingTable(events, files);
    this.books = new Bookkeeper(events, bookings, ledger, this::mail);
    this.blocks = new BlockHandler(events, tables);
    this.holds = new HoldHandler(events, bookings, blocks, tables);
    this.credits = new CreditHandler(events, books, holds.companions());
    this.pictures = new PictureTable(tables, events, updates);
    this.deletions =
        new CatalogDeleteHandler(
            venues, events, plans, pictures, bookings, attempts, holds.codes());
    this.rejections = new BookingRejections(holds, bookings, attempts);
    this.commit = new CommitBookingHandler(events, holds, bookings, attempts, rejections, books);
    this.unfinished = new AttemptHandler(holds, bookings, attempts, commit, rejections);
    this.guests = new GuestHolds(events, holds, attempts);
    this.promos = new PromoCodeHandler(events, holds.codes());
    this.transitions = new BookingTransitions(events, bookings, books);
    this.scans =
        new ScanHandler(new ScanTable(tables), events, bookings, books, transitions, ledger);
    this.cancellations =
        new EventCancellationHandler(tables, events, updates, unfinished, bookings, books, credits);
    this.offers = new WaitlistOffers(tables, events, holds, blocks, books, this::mail);
    this.mail = new MailTables(tables, ledger);
    this.waitlist = new WaitlistHandler(events, holds.table(), unfinished, books, offers, mail);
    this.transfers = new TransferHandler(events, books, holds.companions(), mail);
    this.exchanges =
        new ExchangeHandler(cancellations.locks(), books, credits, transfers, cancellations);
    this.webhooks = new WebhookCursors(tables, ledger);
    this.counter = new CounterHandler(tables, events, holds, bookings, rejections, books);
    updates.afterMove(counter::followStart);
  }

  /** For the parts that are made before it: the digest depends on the order of the tables. */
  private MailTables mail() {
    return mail;
  }
}
