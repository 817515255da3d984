package dev.usher.replica.statemachine;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.proto.Envelope;
import java.util.Optional;

/** Encodes a proposal as the payload of a COMMAND entry; see {@code envelope.proto}. */
public final class EnvelopeCodec {
  /** Payload of an entry that only advances log time. */
  public static final Bytes TIME_ADVANCE = Bytes.EMPTY;

  private EnvelopeCodec() {}

  public static Bytes encode(Proposal proposal) {
    Envelope envelope =
        Envelope.newBuilder()
            .setRequestKey(proposal.requestKey())
            .setFingerprint(toByteString(proposal.fingerprint()))
            .setCommand(toByteString(proposal.command()))
            .build();
    return Bytes.wrap(envelope.toByteArray());
  }

  /** Payload of an entry that raises the group's version; see {@link ClusterVersion}. */
  public static Bytes encodeVersion(int clusterVersion) {
    return Bytes.wrap(
        Envelope.newBuilder().setClusterVersion(clusterVersion).build().toByteArray());
  }

  /**
   * Empty if the payload is not the envelope of a proposal or exceeds the limits of {@link
   * Proposal}.
   */
  public static Optional<Proposal> decode(Bytes payload) {
    return parse(payload).flatMap(EnvelopeCodec::proposal);
  }

  /** Empty if the payload is not an envelope. */
  static Optional<Envelope> parse(Bytes payload) {
    try {
      return Optional.of(UnknownFieldCheck.parse("an entry", Envelope.parser(), payload));
    } catch (InvalidProtocolBufferException e) {
      return Optional.empty();
    }
  }

  /** Empty if the envelope has no proposal, or one that exceeds the limits. */
  static Optional<Proposal> proposal(Envelope envelope) {
    if (envelope.getClusterVersion() != 0
        || envelope.getRequestKey().length() > Proposal.MAX_REQUEST_KEY_CHARS
        || envelope.getFingerprint().size() > Proposal.MAX_FINGERPRINT_BYTES
        || envelope.getCommand().size() > Proposal.MAX_COMMAND_BYTES) {
      return Optional.empty();
    }
    return Optional.of(
        new Proposal(
            envelope.getRequestKey(),
            toBytes(envelope.getFingerprint()),
            toBytes(envelope.getCommand())));
  }

  public static ByteString toByteString(Bytes bytes) {
    return UnsafeByteOperations.unsafeWrap(bytes.unsafeArray());
  }

  public static Bytes toBytes(ByteString bytes) {
    return Bytes.wrap(bytes.toByteArray());
  }
}
