package dev.usher.seats.subscription;

import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.Subscriptions;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SetSeries;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.List;
import java.util.Optional;

/**
 * Stores the series. Their events may be in any seat group, so the API checks those before it
 * proposes a series.
 */
public final class SeriesTable {
  private final RowTable<String, SeriesRecord> rows;

  public SeriesTable(Tables tables) {
    rows =
        tables.declare(
            "series",
            SeriesRecord.parser(),
            SeriesRecord::getSeriesId,
            Tables.Limit.ofRows(Subscriptions.MAX_SERIES));
  }

  public Optional<SeriesRecord> find(String id) {
    return rows.find(id);
  }

  public List<SeriesRecord> all() {
    return List.copyOf(rows.all());
  }

  SeatResult set(long index, SetSeries command) {
    var series = command.getSeries();
    var refusal = SeatCommandChecks.ids("series_id", series.getSeriesId()).or(() -> check(series));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    if (command.getDeletes()) {
      rows.remove(series.getSeriesId());
    } else {
      rows.put(series.toBuilder().setRevision(index).build());
    }
    return SeatResults.done();
  }

  private Optional<Refusal> check(SeriesRecord series) {
    var name = Subscriptions.name(series.getSeriesId());
    var known = find(series.getSeriesId());
    if (series.getSerializedSize() > Subscriptions.MAX_SERIES_BYTES) {
      return SeatCommandChecks.malformed("series", "too large");
    }
    if (series.getRevision() != 0) {
      return known.isEmpty()
          ? Optional.of(SeatResults.notFound(name))
          : SeatCommandChecks.revision(name, series.getRevision(), known.get().getRevision());
    }
    if (known.isPresent()) {
      return Optional.of(
          SeatResults.refusal(ErrorReason.SERIES_EXISTS, name + " exists already.", "name", name));
    }
    return rows.hasRoomFor(series)
        ? Optional.empty()
        : Optional.of(SeatResults.groupFull("series", Subscriptions.MAX_SERIES));
  }
}
