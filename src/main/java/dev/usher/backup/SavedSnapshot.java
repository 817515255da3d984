package dev.usher.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.cluster.v1.SnapshotHeader;
import dev.usher.directory.proto.DirectorySnapshotPiece;
import dev.usher.directory.state.AccountDirectoryState;
import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.raft.SnapshotMeta;
import dev.usher.raft.log.ReadOnlyDisk;
import dev.usher.raft.log.SnapshotReader;
import dev.usher.raft.log.SnapshotStore;
import dev.usher.raft.log.UnsupportedFormatException;
import dev.usher.replica.statemachine.SnapshotContent;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.SeatStates;
import dev.usher.upgrade.FirstReleaseBackup;
import dev.usher.upgrade.FirstReleaseSnapshots;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * One group's snapshot in a backup. A backup is a directory with snapshot files, in the format that
 * the nodes use themselves, and a manifest: one line for each snapshot with its header as JSON. A
 * backup that is one file is a {@link FirstReleaseBackup}.
 */
public record SavedSnapshot(
    Path backup, SnapshotHeader header, SnapshotMeta meta, ContentSource source) {
  /** Where the content is stored. */
  public interface ContentSource {
    InputStream open() throws IOException;
  }

  static final String MANIFEST = "manifest.jsonl";

  /** Version of the header and the snapshot files; see SnapshotHeader.format_version. */
  static final int FORMAT_VERSION = 1;

  private static final String COLLECTION = "groups/";
  private static final int MAX_MANIFEST_BYTES = 1 << 20;

  /**
   * Reads a whole backup and verifies all checksums.
   *
   * @throws IOException that names the damaged file
   * @throws UnsupportedFormatException if a newer version wrote the backup
   */
  public static List<SavedSnapshot> readAll(Path backup) throws IOException {
    if (Files.isRegularFile(backup)) {
      return readFile(backup);
    }
    Path manifest = backup.resolve(MANIFEST);
    if (Files.size(manifest) > MAX_MANIFEST_BYTES) {
      throw new IOException(manifest + " is not the manifest of a backup");
    }
    List<SavedSnapshot> snapshots = new ArrayList<>();
    for (String line : Files.readAllLines(manifest)) {
      SnapshotHeader header = parse(manifest, line);
      if (header.getFormatVersion() != FORMAT_VERSION) {
        throw new UnsupportedFormatException(manifest, header.getFormatVersion(), FORMAT_VERSION);
      }
      try (SnapshotReader reader = open(backup, meta(header))) {
        reader.verify();
        if (!reader.meta().withContent(0, 0).equals(meta(header))) {
          throw new IOException(manifest + " does not match the snapshot of " + header.getGroup());
        }
        snapshots.add(
            new SavedSnapshot(
                backup, header, reader.meta(), () -> content(open(backup, meta(header)))));
      }
    }
    return List.copyOf(snapshots);
  }

  private static List<SavedSnapshot> readFile(Path backup) throws IOException {
    List<SavedSnapshot> snapshots = new ArrayList<>();
    for (FirstReleaseBackup.Group group : FirstReleaseBackup.readAll(backup)) {
      SnapshotHeader header = group.header();
      if (header.getFormatVersion() != FORMAT_VERSION) {
        throw new UnsupportedFormatException(backup, header.getFormatVersion(), FORMAT_VERSION);
      }
      SnapshotMeta meta = meta(header).withContent(group.bytes(), group.checksum());
      snapshots.add(new SavedSnapshot(backup, header, meta, group::content));
    }
    return List.copyOf(snapshots);
  }

  /** A stream that closes its reader. */
  private static InputStream content(SnapshotReader reader) {
    return new FilterInputStream(reader.content()) {
      @Override
      public void close() throws IOException {
        reader.close();
      }
    };
  }

  private static SnapshotHeader parse(Path manifest, String line) throws IOException {
    try {
      SnapshotHeader.Builder header = SnapshotHeader.newBuilder();
      JsonFormat.parser().ignoringUnknownFields().merge(line, header);
      return header.build();
    } catch (InvalidProtocolBufferException e) {
      throw new IOException(manifest + " is damaged: " + e.getMessage(), e);
    }
  }

  /**
   * The metadata of a snapshot whose content is not known yet.
   *
   * @throws IOException if the header is invalid
   */
  static SnapshotMeta meta(SnapshotHeader header) throws IOException {
    try {
      if (!header.getGroup().startsWith(COLLECTION)) {
        throw new IllegalArgumentException("not a group name");
      }
      return new SnapshotMeta(
          new GroupId(header.getGroup().substring(COLLECTION.length())),
          header.getIndex(),
          header.getTerm(),
          Timestamps.toMillis(header.getLogTime()),
          Configuration.of(
              header.getVotersList().stream()
                  .map(name -> new NodeId(name.substring(name.indexOf('/') + 1)))
                  .collect(Collectors.toCollection(TreeSet::new))),
          0,
          0);
    } catch (IllegalArgumentException e) {
      throw new IOException(
          "invalid header of snapshot '" + header.getGroup() + "': " + e.getMessage(), e);
    }
  }

  private static SnapshotReader open(Path backup, SnapshotMeta meta) throws IOException {
    return SnapshotStore.open(new ReadOnlyDisk(), backup).read(SnapshotStore.SnapshotName.of(meta));
  }

  public GroupId group() {
    return meta.group();
  }

  /** Size of the content. */
  public long bytes() {
    return meta.bytes();
  }

  /** Opens the content. Checksums are verified again while it is read. */
  public InputStream open() throws IOException {
    return source.open();
  }

  /**
   * Counts what the snapshot contains, by kind.
   *
   * @throws IllegalArgumentException when the content does not match the group
   */
  public SequencedMap<String, Long> countContents() throws IOException {
    SequencedMap<String, Long> counts = new LinkedHashMap<>();
    try (InputStream content = open()) {
      SnapshotContent read = SnapshotContent.read(content);
      counts.put("request results", (long) read.requestCount());
      if (group().equals(AccountDirectoryState.group().id())) {
        for (var pieces = FirstReleaseSnapshots.directory(read.stateMachinePieces());
            pieces.hasNext(); ) {
          count(DirectorySnapshotPiece.parseFrom(pieces.next().unsafeArray()), counts);
        }
      } else if (group().value().startsWith("seats-")) {
        for (var pieces = FirstReleaseSnapshots.seats(read.stateMachinePieces());
            pieces.hasNext(); ) {
          count(SeatSnapshotPiece.parseFrom(pieces.next().unsafeArray()), counts);
        }
      }
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not the content of group " + group(), e);
    }
    return counts;
  }

  private static int seatCount(SeatStates seats) {
    return seats.getRunLengthsCount() == 0
        ? seats.getChangedRevisionsCount()
        : seats.getRunLengthsList().stream().mapToInt(Integer::intValue).sum();
  }

  private static void count(SeatSnapshotPiece piece, Map<String, Long> counts) {
    switch (piece.getPieceCase()) {
      case CLOCK, PLAN, UNUSED_HOLDS, LEDGER_BLOCK, LEDGER_END -> {}
      case VENUE -> add("venues", 1, counts);
      case EVENT -> add("events", 1, counts);
      case SEATS -> add("seats", seatCount(piece.getSeats()), counts);
      case HOLD -> add(piece.getHold().getExpired() ? "expired holds" : "holds", 1, counts);
      case TABLE_ROWS -> {
        var table = piece.getTableRows().getTable();
        var kind = table.equals("ended_holds") ? "expired holds" : table.replace('_', ' ');
        add(kind, piece.getTableRows().getRowsCount(), counts);
      }
      case BOOKING -> add("bookings", 1, counts);
      case ARCHIVED_BOOKINGS ->
          add("archived bookings", piece.getArchivedBookings().getBookingsCount(), counts);
      case PIECE_NOT_SET -> add("unknown", 1, counts);
    }
  }

  private static void count(DirectorySnapshotPiece piece, Map<String, Long> counts) {
    switch (piece.getPieceCase()) {
      case CLOCK, JOURNAL_PENDING, LINK_SECRET, CONSENT_WORDING, DOCTOR_REPORT, OLD_CODES -> {}
      case ERASED_STAND_IN -> add("erased stand-ins", 1, counts);
      case ERASED_BUYER_ID -> add("erased buyers", 1, counts);
      case CONSENT -> add("newsletter consents", 1, counts);
      case HOUSE -> add("house settings", 1, counts);
      case SHIFT -> add("shifts", 1, counts);
      case RECEIPT_BUYER -> add("buyers on receipts", 1, counts);
      case RESERVATION_CONTACT -> add("contacts of reservations", 1, counts);
      case SELLER -> add("seller versions", 1, counts);
      case API_KEY -> add("API keys", 1, counts);
      case WEBHOOK -> add("webhook endpoints", 1, counts);
      case ROOM -> {
        add("rooms", piece.getRoom().hasRoom() ? 1 : 0, counts);
        add("room entries", piece.getRoom().getUserIdsCount(), counts);
      }
      case USER -> add("users", 1, counts);
      case SESSION -> add("sessions", 1, counts);
      case PAYMENT_METHOD -> add("payment methods", 1, counts);
      case JOURNAL_ROW, JOURNAL_EMPTY -> add("journals", 1, counts);
      case JOURNAL_EVENT -> add("journal events", 1, counts);
      case JOURNAL_SNAPSHOT -> add("journal snapshots", 1, counts);
      case TICKET_KEY, OLD_TICKET_KEY -> add("ticket keys", 1, counts);
      case PIECE_NOT_SET -> add("unknown", 1, counts);
    }
  }

  private static void add(String kind, long count, Map<String, Long> counts) {
    counts.merge(kind, count, Long::sum);
  }
}
