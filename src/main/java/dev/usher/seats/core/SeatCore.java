package dev.usher.seats.core;

import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.ledger.Ledger;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.plan.PlanTable;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.seats.table.Tables;

/**
 * What every module of a seat group builds on: events with their seats, bookings, and the ledger.
 */
public record SeatCore(
    GroupVersion version,
    Tables tables,
    SeatWatches watches,
    PlanTable plans,
    EventTable events,
    BookingTable bookings,
    Ledger ledger,
    Bookkeeper books) {
  /**
   * @param group its number, which gives the first series of receipts
   * @param files for the archive and the ledger
   */
  public static SeatCore create(int group, ScratchFile.Factory files) {
    var version = new GroupVersion();
    var tables = new Tables();
    var watches = new SeatWatches();
    var plans = new PlanTable();
    var events = new EventTable(plans, watches, tables, version);
    var ledger = new Ledger(files, ReceiptNumbers.firstSeries(group));
    var bookings = new BookingTable(events, files);
    return new SeatCore(
        version,
        tables,
        watches,
        plans,
        events,
        bookings,
        ledger,
        new Bookkeeper(version, events, bookings, ledger));
  }

  public void setVersion(int number) {
    version.set(number);
    if (number > ClusterVersion.V1) {
      events.followFirstRelease(false);
    }
    if (version.has(ClusterFeature.LEDGER)) {
      ledger.enable();
    }
  }
}
