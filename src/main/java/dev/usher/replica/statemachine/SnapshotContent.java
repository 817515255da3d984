package dev.usher.replica.statemachine;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.proto.RequestResult;
import dev.usher.replica.proto.SnapshotHeader;
import dev.usher.replica.statemachine.StateMachineHost.RequestTable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * The content of a group's snapshot, a sequence of length-prefixed pieces: a header, the request
 * table, then the state machine's pieces. See {@code snapshot.proto}.
 *
 * @param index of the last entry in the snapshot
 * @param timeMs log time of that entry, milliseconds since 1970
 * @param requestCount number of results in the request table
 * @param stateMachinePieces read while iterating; throws as {@link #readPieces}
 */
public record SnapshotContent(
    long index, long timeMs, int requestCount, Iterator<Bytes> stateMachinePieces) {
  static final int FORMAT_VERSION = 1;

  /**
   * Reads up to the state machine's pieces.
   *
   * @throws IllegalArgumentException if the stream is not a snapshot, or of a newer format version
   * @throws UncheckedIOException if the stream fails
   */
  public static SnapshotContent read(InputStream content) {
    Iterator<Bytes> pieces = readPieces(content);
    SnapshotHeader header = readHeader(pieces);
    RequestTable requests = new RequestTable();
    for (int i = 0; i < header.getRequestCount(); i++) {
      readRequest(pieces, requests);
    }
    return new SnapshotContent(
        header.getAppliedIndex(), header.getTimeMillis(), header.getRequestCount(), pieces);
  }

  /**
   * Restores a state machine as a node does at its start, to check that it can.
   *
   * @param empty a new state machine of the snapshot's group
   * @return the digest of the state
   * @throws IllegalArgumentException if a node could not restore the snapshot
   */
  public static Bytes digest(StateMachine<?> empty, InputStream content) {
    var host = new StateMachineHost<>(empty);
    host.restore(readPieces(content));
    return host.digest();
  }

  /**
   * The pieces of a stream, read while iterating. Throws {@link UncheckedIOException} if the stream
   * fails, {@link IllegalArgumentException} if it is not a sequence of pieces.
   */
  public static Iterator<Bytes> readPieces(InputStream content) {
    DataInputStream input = new DataInputStream(content);
    return new Iterator<>() {
      private @Nullable Bytes next = readPiece(input);

      @Override
      public boolean hasNext() {
        return next != null;
      }

      @Override
      public Bytes next() {
        Bytes piece = next;
        if (piece == null) {
          throw new NoSuchElementException();
        }
        next = readPiece(input);
        return piece;
      }
    };
  }

  /** The next piece, or null at the end of the stream. */
  private static @Nullable Bytes readPiece(DataInputStream input) {
    try {
      int first = input.read();
      if (first < 0) {
        return null;
      }
      int length = first << 24 | input.readUnsignedByte() << 16 | input.readUnsignedShort();
      if (length < 0 || length > StateMachine.MAX_PIECE_BYTES) {
        throw new IllegalArgumentException("invalid snapshot: piece of " + length + " bytes");
      }
      byte[] piece = input.readNBytes(length);
      if (piece.length < length) {
        throw new EOFException("piece of " + length + " bytes ends after " + piece.length);
      }
      return Bytes.wrap(piece);
    } catch (EOFException e) {
      throw new IllegalArgumentException("truncated snapshot: ends within a piece", e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The piece with its length before it, as in a snapshot file. */
  public static ByteBuffer lengthPrefixed(Bytes piece) {
    return ByteBuffer.allocate(Integer.BYTES + piece.size())
        .putInt(piece.size())
        .put(piece.unsafeArray())
        .flip();
  }

  /** Reads the first piece. */
  static SnapshotHeader readHeader(Iterator<Bytes> pieces) {
    try {
      SnapshotHeader header =
          UnknownFieldCheck.parse("a snapshot", SnapshotHeader.parser(), nextPiece(pieces));
      UnknownFieldCheck.requireKnownVersion(header.getClusterVersion());
      if (header.getFormatVersion() != FORMAT_VERSION) {
        throw new IllegalArgumentException(
            (header.getFormatVersion() > FORMAT_VERSION ? "written by a newer release: " : "")
                + "unsupported snapshot format version "
                + header.getFormatVersion()
                + ", this program reads version "
                + FORMAT_VERSION);
      }
      return header;
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid snapshot: no header", e);
    }
  }

  /** Reads the next piece into the request table. */
  static void readRequest(Iterator<Bytes> pieces, RequestTable target) {
    try {
      RequestResult result =
          UnknownFieldCheck.parse("a snapshot", RequestResult.parser(), nextPiece(pieces));
      target.put(
          result.getRequestKey(),
          new RequestTable.RequestResult(
              EnvelopeCodec.toBytes(result.getFingerprint()),
              result.getRevision(),
              EnvelopeCodec.toBytes(result.getResult()),
              result.getTimeMillis()));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("invalid snapshot: unreadable request table", e);
    }
  }

  private static Bytes nextPiece(Iterator<Bytes> pieces) {
    if (!pieces.hasNext()) {
      throw new IllegalArgumentException("truncated snapshot: ends before the state machine");
    }
    return pieces.next();
  }

  /** All pieces of a snapshot, encoded while iterating. */
  static Iterator<Bytes> encode(
      long appliedIndex,
      long timeMs,
      int clusterVersion,
      List<Map.Entry<String, RequestTable.RequestResult>> requests,
      Iterator<Bytes> stateMachine) {
    SnapshotHeader header =
        SnapshotHeader.newBuilder()
            .setFormatVersion(FORMAT_VERSION)
            .setAppliedIndex(appliedIndex)
            .setTimeMillis(timeMs)
            .setRequestCount(requests.size())
            // Releases that only know V1 do not know the field.
            .setClusterVersion(clusterVersion == ClusterVersion.V1 ? 0 : clusterVersion)
            .build();
    Iterator<Bytes> headerPiece = List.of(Bytes.wrap(header.toByteArray())).iterator();
    Iterator<Map.Entry<String, RequestTable.RequestResult>> results = requests.iterator();
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        return headerPiece.hasNext() || results.hasNext() || stateMachine.hasNext();
      }

      @Override
      public Bytes next() {
        if (headerPiece.hasNext()) {
          return headerPiece.next();
        }
        return results.hasNext() ? encode(results.next()) : stateMachine.next();
      }
    };
  }

  private static Bytes encode(Map.Entry<String, RequestTable.RequestResult> request) {
    RequestTable.RequestResult result = request.getValue();
    return Bytes.wrap(
        RequestResult.newBuilder()
            .setRequestKey(request.getKey())
            .setFingerprint(EnvelopeCodec.toByteString(result.fingerprint()))
            .setRevision(result.revision())
            .setResult(EnvelopeCodec.toByteString(result.result()))
            .setTimeMillis(result.timeMs())
            .build()
            .toByteArray());
  }
}
