package dev.usher.upgrade;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import dev.usher.directory.proto.CreateUser;
import dev.usher.directory.proto.DirectorySnapshotPiece;
import dev.usher.directory.proto.JournalEmptyState;
import dev.usher.directory.proto.JournalRowState;
import dev.usher.directory.proto.UserState;
import dev.usher.raft.Bytes;
import dev.usher.seats.proto.SeatClock;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.SeatStates;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Converts the pieces of the first release's snapshots. Its snapshots have the same format version
 * as later ones, so they are recognized by their content. All other pieces pass unchanged.
 *
 * <p>The iterators throw {@link IllegalArgumentException} for a piece that cannot be parsed.
 */
public final class FirstReleaseSnapshots {
  private FirstReleaseSnapshots() {}

  /** The pieces of a seat group; see {@code seat_snapshot.proto}. */
  public static Iterator<Bytes> seats(Iterator<Bytes> stored) {
    return new SeatPieces(stored);
  }

  /** The pieces of the system group; see {@code directory_snapshot.proto}. */
  public static Iterator<Bytes> directory(Iterator<Bytes> stored) {
    return new DirectoryPieces(stored);
  }

  /** An event contained its plan, and the seats had a state and a holder beside their revision. */
  private static final class SeatPieces extends ConvertedPieces {
    private static final int CHANGED_AT = 3;

    private SeatClock clock = SeatClock.getDefaultInstance();
    private int plans;

    SeatPieces(Iterator<Bytes> stored) {
      super(stored);
    }

    @Override
    void convert(int kind, Bytes piece) throws IOException {
      if (kind == SeatSnapshotPiece.CLOCK_FIELD_NUMBER) {
        clock = SeatSnapshotPiece.parseFrom(piece.unsafeArray()).getClock();
        emit(piece);
      } else if (kind == SeatSnapshotPiece.EVENT_FIELD_NUMBER) {
        convertEvent(piece);
      } else if (kind == SeatSnapshotPiece.SEATS_FIELD_NUMBER && plans > 0) {
        convertSeats(fields(kind, piece));
      } else {
        emit(piece);
      }
    }

    private void convertEvent(Bytes piece) throws IOException {
      var event = SeatSnapshotPiece.parseFrom(piece.unsafeArray()).getEvent();
      var definition = event.getDefinition();
      if (!definition.hasPlan()) {
        emit(piece);
        return;
      }
      emit(SeatSnapshotPiece.newBuilder().setPlan(definition.getPlan()));
      emit(
          SeatSnapshotPiece.newBuilder()
              .setEvent(
                  event.toBuilder()
                      .setDefinition(definition.toBuilder().clearPlan())
                      .setPlanIndex(plans++)));
    }

    /** States and holders follow from the holds and bookings. */
    private void convertSeats(UnknownFieldSet old) throws IOException {
      var seats = SeatStates.newBuilder();
      for (ByteString packed : old.getField(CHANGED_AT).getLengthDelimitedList()) {
        for (var in = packed.newCodedInput(); !in.isAtEnd(); ) {
          seats.addChangedRevisions(in.readInt64());
        }
      }
      emit(SeatSnapshotPiece.newBuilder().setSeats(seats));
    }

    @Override
    void finish() {
      if (plans > 0) {
        emit(SeatSnapshotPiece.newBuilder().setClock(clock.toBuilder().setFirstReleaseRules(true)));
      }
    }
  }

  /**
   * A user was one flat message, a payment method had its two ids in the other order, and an actor
   * without events and snapshots kept its row.
   */
  private static final class DirectoryPieces extends ConvertedPieces {
    private static final int USER_ID = 1;
    private static final int EMAIL = 2;
    private static final int DISPLAY_NAME = 3;
    private static final int PASSWORD_HASH = 4;
    private static final int ROLES = 5;
    private static final int CREATE_TIME = 6;
    private static final int LOGIN_FAILURES = 7;
    private static final int LOCKED_UNTIL = 8;

    /** An empty row was due this long after it became empty. */
    private static final Duration EMPTY_ROW_RETENTION = Duration.ofHours(1);

    private final List<JournalEmptyState> emptyActors = new ArrayList<>();

    /** A row of which no event or snapshot has followed yet. */
    private @Nullable JournalRowState row;

    /** Users come before the rest, and a cluster has at least its operator. */
    private boolean isFirstRelease;

    DirectoryPieces(Iterator<Bytes> stored) {
      super(stored);
    }

    @Override
    void convert(int kind, Bytes piece) throws IOException {
      endRow(
          kind == DirectorySnapshotPiece.JOURNAL_EVENT_FIELD_NUMBER
              || kind == DirectorySnapshotPiece.JOURNAL_SNAPSHOT_FIELD_NUMBER);
      if (kind == DirectorySnapshotPiece.USER_FIELD_NUMBER) {
        convertUser(fields(kind, piece), piece);
      } else if (kind == DirectorySnapshotPiece.PAYMENT_METHOD_FIELD_NUMBER && isFirstRelease) {
        var old = DirectorySnapshotPiece.parseFrom(piece.unsafeArray()).getPaymentMethod();
        emit(
            DirectorySnapshotPiece.newBuilder()
                .setPaymentMethod(
                    old.toBuilder()
                        .setUserId(old.getPaymentMethodId())
                        .setPaymentMethodId(old.getUserId())));
      } else if (kind == DirectorySnapshotPiece.JOURNAL_ROW_FIELD_NUMBER && isFirstRelease) {
        row = DirectorySnapshotPiece.parseFrom(piece.unsafeArray()).getJournalRow();
      } else {
        emit(piece);
      }
    }

    private void convertUser(UnknownFieldSet old, Bytes piece) {
      // In later releases this field is a number.
      isFirstRelease = !text(old, EMAIL).isEmpty();
      if (!isFirstRelease) {
        emit(piece);
        return;
      }
      var user =
          CreateUser.newBuilder()
              .setUserId(text(old, USER_ID))
              .setEmail(text(old, EMAIL))
              .setDisplayName(text(old, DISPLAY_NAME))
              .setPasswordHash(text(old, PASSWORD_HASH));
      old.getField(ROLES).getLengthDelimitedList().forEach(user::addRolesBytes);
      emit(
          DirectorySnapshotPiece.newBuilder()
              .setUser(
                  UserState.newBuilder()
                      .setUser(user)
                      .setCreateTimeMillis(number(old, CREATE_TIME))
                      .setLoginFailures((int) number(old, LOGIN_FAILURES))
                      .setLockedUntilMillis(number(old, LOCKED_UNTIL))));
    }

    private void endRow(boolean hasContent) {
      if (row == null) {
        return;
      }
      if (hasContent) {
        emit(DirectorySnapshotPiece.newBuilder().setJournalRow(row));
      } else {
        emptyActors.add(
            JournalEmptyState.newBuilder()
                .setPersistenceId(row.getPersistenceId())
                .setHighestSequenceNumber(row.getHighestSequenceNumber())
                .setEmptySinceMillis(row.getDueMillis() - EMPTY_ROW_RETENTION.toMillis())
                .build());
      }
      row = null;
    }

    @Override
    void finish() {
      endRow(false);
      emptyActors.sort(Comparator.comparingLong(JournalEmptyState::getEmptySinceMillis));
      emptyActors.forEach(
          actor -> emit(DirectorySnapshotPiece.newBuilder().setJournalEmpty(actor)));
    }

    private static String text(UnknownFieldSet message, int field) {
      var values = message.getField(field).getLengthDelimitedList();
      return values.isEmpty() ? "" : values.getLast().toStringUtf8();
    }

    private static long number(UnknownFieldSet message, int field) {
      var values = message.getField(field).getVarintList();
      return values.isEmpty() ? 0 : values.getLast();
    }
  }

  /** Makes any number of pieces of each stored one, while iterating. */
  private abstract static class ConvertedPieces implements Iterator<Bytes> {
    private static final int WIRE_TYPE_BITS = 3;

    private final Iterator<Bytes> stored;
    private final Queue<Bytes> converted = new ArrayDeque<>();
    private boolean isFinished;

    ConvertedPieces(Iterator<Bytes> stored) {
      this.stored = stored;
    }

    /**
     * @param kind the number of the piece's only field
     */
    abstract void convert(int kind, Bytes piece) throws IOException;

    /** Called after the last piece. */
    abstract void finish();

    final void emit(Bytes piece) {
      converted.add(piece);
    }

    final void emit(MessageLite.Builder piece) {
      emit(Bytes.wrap(piece.build().toByteArray()));
    }

    /** The fields of the message in a piece, without their types. */
    static UnknownFieldSet fields(int kind, Bytes piece) throws IOException {
      var values = UnknownFieldSet.parseFrom(piece.unsafeArray()).getField(kind);
      if (values.getLengthDelimitedList().isEmpty()) {
        throw new IOException("field " + kind + " is not a message");
      }
      return UnknownFieldSet.parseFrom(values.getLengthDelimitedList().getLast());
    }

    @Override
    public final boolean hasNext() {
      while (converted.isEmpty() && !isFinished) {
        if (stored.hasNext()) {
          convertNext(stored.next());
        } else {
          isFinished = true;
          finish();
        }
      }
      return !converted.isEmpty();
    }

    private void convertNext(Bytes piece) {
      try {
        int tag = CodedInputStream.newInstance(piece.unsafeArray()).readTag();
        convert(tag >>> WIRE_TYPE_BITS, piece);
      } catch (IOException e) {
        throw new IllegalArgumentException("not a piece of this group's snapshot", e);
      }
    }

    @Override
    public final Bytes next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return converted.remove();
    }
  }
}
