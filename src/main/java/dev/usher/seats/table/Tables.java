package dev.usher.seats.table;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.TableUsage;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.TableRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The declared tables of a seat group: their snapshots, digest and sizes. An empty table leaves no
 * trace in snapshots and digests, so a new one changes nothing for older nodes until it has a row.
 */
public final class Tables {
  /** A piece ends with the row that takes it past this size. */
  private static final int PIECE_BYTES = 64 << 10;

  /**
   * The most that a table holds.
   *
   * @param bytes of all rows, encoded
   */
  public record Limit(int rows, long bytes) {
    /** For rows whose size is bounded. */
    public static Limit ofRows(int rows) {
      return new Limit(rows, Long.MAX_VALUE);
    }
  }

  /**
   * Snapshots and digests have the tables of cluster version 5 in this order, and then the later
   * ones by name.
   */
  private static final List<String> VERSION_5_ORDER =
      List.of(
"""
venues price_lists attempts blocks holds ended_holds unused_holds promo_codes pictures
scans unlisted_scans cancellation_walks exchange_locks wishes waitlist_openings
mail_cursor mail_notices mail_waiting mail_failures webhook_cursors reservations
payouts_due shift_totals
"""
              .split("\\s+"));

  private final Map<String, RowTable<?, ?>> tables =
      new TreeMap<>(Comparator.comparingInt(Tables::rank).thenComparing(Comparator.naturalOrder()));

  private static int rank(String name) {
    return VERSION_5_ORDER.contains(name) ? VERSION_5_ORDER.indexOf(name) : Integer.MAX_VALUE;
  }

  /**
   * Declares a table.
   *
   * @param name stored in snapshots, and the label of metrics; never change it
   */
  public <K extends Comparable<? super K>, R extends Message> RowTable<K, R> declare(
      String name, Parser<R> parser, Function<R, K> keyOf, Limit limit) {
    var table = new RowTable<>(name, parser, keyOf, limit);
    if (tables.putIfAbsent(name, table) != null) {
      throw new IllegalArgumentException("two tables are called " + name);
    }
    return table;
  }

  /**
   * Copies references now; the pieces are serialized lazily, possibly on another thread.
   *
   * @param except names of tables that the caller writes in an older format
   */
  public Stream<SeatSnapshotPiece> snapshot(Set<String> except) {
    var pieces = new ArrayList<Piece>();
    for (var table : allBut(except)) {
      long bytes = PIECE_BYTES;
      for (Message row : table.all()) {
        if (bytes >= PIECE_BYTES) {
          pieces.add(new Piece(table.name(), new ArrayList<>()));
          bytes = 0;
        }
        pieces.getLast().rows().add(row);
        bytes += row.getSerializedSize();
      }
    }
    return pieces.stream().map(Piece::encode);
  }

  private record Piece(String table, List<Message> rows) {
    SeatSnapshotPiece encode() {
      var piece = TableRows.newBuilder().setTable(table);
      rows.forEach(row -> piece.addRows(row.toByteString()));
      return SeatSnapshotPiece.newBuilder().setTableRows(piece).build();
    }
  }

  public void restore(TableRows piece) {
    var table = tables.get(piece.getTable());
    if (table == null) {
      throw new IllegalArgumentException(
          "the snapshot has the table "
              + piece.getTable()
              + ", so a newer release of Usher wrote it");
    }
    piece.getRowsList().forEach(table::restoreEncoded);
  }

  public void clear() {
    tables.values().forEach(RowTable::clear);
  }

  private List<RowTable<?, ?>> allBut(Set<String> names) {
    return tables.values().stream().filter(table -> !names.contains(table.name())).toList();
  }

  /**
   * @param except see {@link #snapshot}
   */
  public void digest(StateDigest digest, Set<String> except) {
    for (var table : allBut(except)) {
      if (table.size() > 0) {
        digest.add(table.name()).add(table.size());
        table.all().forEach(digest::add);
      }
    }
  }

  /** Number of rows by table. */
  public Map<String, Integer> sizes() {
    return tables.values().stream().collect(Collectors.toMap(RowTable::name, RowTable::size));
  }

  /** How much of its limit each table uses. */
  public Map<String, Integer> percents() {
    return tables.values().stream().collect(Collectors.toMap(RowTable::name, RowTable::percent));
  }

  /** The content and the limit of each table. */
  public Map<String, TableUsage> usage() {
    return tables.values().stream().collect(Collectors.toMap(RowTable::name, RowTable::usage));
  }

  /** Estimated heap by table. */
  public Map<String, Long> heapBytes() {
    return tables.values().stream().collect(Collectors.toMap(RowTable::name, RowTable::heapBytes));
  }
}
