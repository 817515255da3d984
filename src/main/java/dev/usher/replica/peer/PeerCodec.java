package dev.usher.replica.peer;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.proto.peer.ExchangeRequest;
import dev.usher.replica.proto.peer.ForwardedProposal;
import dev.usher.replica.proto.peer.ForwardedProposalResult;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.UnknownFieldCheck;

/** Converts frames to protobuf and back. Rejects a frame if any part of it is invalid. */
final class PeerCodec {
  /** Limit for a forwarded proposal. */
  private static final int MAX_PROPOSAL_BYTES = 8 << 20;

  private PeerCodec() {}

  static ExchangeRequest encode(Frame frame) {
    ExchangeRequest.Builder wire = ExchangeRequest.newBuilder();
    switch (frame) {
      case Frame.RaftMessage f -> wire.setRaft(RaftMessageCodec.encode(f));
      case Frame.ForwardedProposal f ->
          wire.setProposal(
              ForwardedProposal.newBuilder()
                  .setGroup(f.group().value())
                  .setId(f.id())
                  .setEnvelope(EnvelopeCodec.toByteString(f.envelope())));
      case Frame.ForwardedProposalResult f -> wire.setProposalResult(encodeResult(f));
    }
    return wire.build();
  }

  /** Decodes all frames except keep-alives, which the stream handles itself. */
  static Frame decode(ExchangeRequest wire) throws MalformedFrameException {
    return switch (wire.getFrameCase()) {
      case RAFT ->
          new Frame.RaftMessage(
              group(wire.getRaft().getGroup()),
              RaftMessageCodec.decode(wire.getRaft()),
              RaftMessageCodec.condition(wire.getRaft()));
      case PROPOSAL -> decodeProposal(wire.getProposal());
      case PROPOSAL_RESULT -> decodeResult(wire.getProposalResult());
      case KEEP_ALIVE, FRAME_NOT_SET -> throw new MalformedFrameException("unknown frame");
    };
  }

  private static ForwardedProposalResult encodeResult(Frame.ForwardedProposalResult frame) {
    ForwardedProposalResult.Builder wire =
        ForwardedProposalResult.newBuilder().setGroup(frame.group().value()).setId(frame.id());
    switch (frame.result()) {
      case ProposalAttemptResult.Completed completed -> {
        switch (completed.outcome()) {
          case ProposalOutcome.Done done ->
              wire.setOutcome(ForwardedProposalResult.Outcome.OUTCOME_DONE)
                  .setRevision(done.revision())
                  .setResult(EnvelopeCodec.toByteString(done.result()));
          case ProposalOutcome.Rejected rejected -> wire.setOutcome(outcome(rejected.reason()));
          case ProposalOutcome.Unknown unknown ->
              wire.setOutcome(ForwardedProposalResult.Outcome.OUTCOME_UNKNOWN);
        }
      }
      case ProposalAttemptResult.NotLeader notLeader ->
          wire.setOutcome(ForwardedProposalResult.Outcome.OUTCOME_NOT_LEADER);
      case ProposalAttemptResult.Overloaded overloaded ->
          wire.setOutcome(ForwardedProposalResult.Outcome.OUTCOME_OVERLOADED);
      case ProposalAttemptResult.DiskFull diskFull ->
          wire.setOutcome(ForwardedProposalResult.Outcome.OUTCOME_DISK_FULL);
      case ProposalAttemptResult.Unknown unknown ->
          wire.setOutcome(ForwardedProposalResult.Outcome.OUTCOME_UNKNOWN);
    }
    return wire.build();
  }

  private static ForwardedProposalResult.Outcome outcome(ProposalOutcome.Reason reason) {
    return switch (reason) {
      case NO_LEADER -> ForwardedProposalResult.Outcome.OUTCOME_NOT_LEADER;
      case NOT_READY -> throw new IllegalArgumentException("a leader does not read commands");
      case OVERLOADED -> ForwardedProposalResult.Outcome.OUTCOME_OVERLOADED;
      case DISK_FULL -> ForwardedProposalResult.Outcome.OUTCOME_DISK_FULL;
      case REQUEST_ID_REUSED -> ForwardedProposalResult.Outcome.OUTCOME_REQUEST_ID_REUSED;
    };
  }

  private static Frame decodeResult(ForwardedProposalResult wire) throws MalformedFrameException {
    ProposalAttemptResult result =
        switch (wire.getOutcome()) {
          case OUTCOME_DONE ->
              new ProposalAttemptResult.Completed(
                  new ProposalOutcome.Done(
                      RaftMessageCodec.requireNonNegative("revision", wire.getRevision()),
                      EnvelopeCodec.toBytes(wire.getResult())));
          case OUTCOME_NOT_LEADER -> new ProposalAttemptResult.NotLeader();
          case OUTCOME_OVERLOADED -> new ProposalAttemptResult.Overloaded();
          case OUTCOME_DISK_FULL -> new ProposalAttemptResult.DiskFull();
          case OUTCOME_UNKNOWN -> new ProposalAttemptResult.Unknown();
          case OUTCOME_REQUEST_ID_REUSED ->
              new ProposalAttemptResult.Completed(
                  new ProposalOutcome.Rejected(ProposalOutcome.Reason.REQUEST_ID_REUSED));
          case OUTCOME_UNSPECIFIED, UNRECOGNIZED ->
              throw new MalformedFrameException("unknown outcome of a forwarded proposal");
        };
    return new Frame.ForwardedProposalResult(group(wire.getGroup()), wire.getId(), result);
  }

  /** Checks that the payload is an envelope: anything else must not get into a log. */
  private static Frame decodeProposal(ForwardedProposal wire) throws MalformedFrameException {
    if (wire.getEnvelope().size() > MAX_PROPOSAL_BYTES) {
      throw new MalformedFrameException(
          "forwarded proposal of " + wire.getEnvelope().size() + " bytes");
    }
    Bytes envelope = EnvelopeCodec.toBytes(wire.getEnvelope());
    try {
      if (EnvelopeCodec.decode(envelope).isEmpty()) {
        throw new MalformedFrameException("forwarded proposal is not an envelope");
      }
    } catch (UnknownFieldCheck.NewerVersionException e) {
      throw new MalformedFrameException("forwarded proposal has a newer format");
    }
    return new Frame.ForwardedProposal(group(wire.getGroup()), wire.getId(), envelope);
  }

  static GroupId group(String name) throws MalformedFrameException {
    try {
      return new GroupId(name);
    } catch (IllegalArgumentException e) {
      throw new MalformedFrameException("invalid group name");
    }
  }

  static NodeId node(String name) throws MalformedFrameException {
    try {
      return new NodeId(name);
    } catch (IllegalArgumentException e) {
      throw new MalformedFrameException("invalid node name");
    }
  }

  /** The peer sent something that no node of this version sends. */
  static final class MalformedFrameException extends Exception {
    private static final long serialVersionUID = 1;

    MalformedFrameException(String message) {
      super(message);
    }
  }
}
