package dev.usher.replica.peer;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.raft.Bytes;
import dev.usher.raft.Configuration;
import dev.usher.raft.GroupId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import dev.usher.raft.SnapshotMeta;
import dev.usher.replica.NodeStatus;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.proto.peer.ChangeMembershipRequest;
import dev.usher.replica.proto.peer.ExchangeRequest;
import dev.usher.replica.statemachine.EnvelopeCodec;
import dev.usher.replica.statemachine.ListStateMachine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Feeds the codecs of the peer port with random bytes, and with valid messages of which some bytes
 * are changed, cut off or added. Each input must decode to a value that survives a round trip, or
 * fail with one of the two expected exceptions.
 *
 * <p>{@code PeerCodecFuzzer COUNT} runs any number of inputs.
 */
public final class PeerCodecFuzzer {
  private static final GroupId GROUP = new GroupId("seats-0");
  private static final NodeId NODE = new NodeId("node-1");

  private interface RoundTrip {
    void run(byte[] bytes) throws PeerCodec.MalformedFrameException, InvalidProtocolBufferException;
  }

  /** A valid message and how it is decoded. */
  private record Sample(Bytes bytes, RoundTrip check) {}

  private final SplittableRandom random;
  private final List<Sample> samples;
  private long accepted;
  private long rejected;

  PeerCodecFuzzer(long seed) {
    random = new SplittableRandom(seed);
    samples = samples();
  }

  public static void main(String[] args) {
    long count = args.length == 0 ? 1_000_000 : Long.parseLong(args[0]);
    PeerCodecFuzzer fuzzer = new PeerCodecFuzzer(1);
    fuzzer.run(count);
    System.out.println("wire: inputs=" + count + " " + fuzzer);
  }

  void run(long count) {
    for (long i = 0; i < count; i++) {
      Sample sample = samples.get(random.nextInt(samples.size()));
      test(sample.check(), random.nextInt(8) == 0 ? noise() : mutate(sample.bytes().toArray()));
    }
  }

  private void test(RoundTrip check, byte[] bytes) {
    try {
      check.run(bytes);
      accepted++;
    } catch (PeerCodec.MalformedFrameException | InvalidProtocolBufferException e) {
      rejected++;
    }
  }

  private static void frame(byte[] bytes)
      throws PeerCodec.MalformedFrameException, InvalidProtocolBufferException {
    Frame frame = PeerCodec.decode(ExchangeRequest.parseFrom(bytes));
    requireEqual(frame, PeerCodec.decode(PeerCodec.encode(frame)));
  }

  private static void status(byte[] bytes)
      throws PeerCodec.MalformedFrameException, InvalidProtocolBufferException {
    NodeStatus status =
        NodeControlCodec.decode(dev.usher.replica.proto.peer.NodeStatus.parseFrom(bytes));
    requireEqual(status, NodeControlCodec.decode(NodeControlCodec.encode(status)));
  }

  private static void membershipChange(byte[] bytes)
      throws PeerCodec.MalformedFrameException, InvalidProtocolBufferException {
    MembershipChange change = NodeControlCodec.decode(ChangeMembershipRequest.parseFrom(bytes));
    requireEqual(change, NodeControlCodec.decode(NodeControlCodec.encode(GROUP, change)));
  }

  private static void requireEqual(Object decoded, Object again) {
    if (!again.equals(decoded)) {
      throw new AssertionError("changed in a round trip: " + decoded + ", " + again);
    }
  }

  private byte[] noise() {
    byte[] bytes = new byte[random.nextInt(200)];
    random.nextBytes(bytes);
    return bytes;
  }

  private byte[] mutate(byte[] bytes) {
    for (int changes = 1 + random.nextInt(4); changes > 0 && bytes.length > 0; changes--) {
      int at = random.nextInt(bytes.length);
      bytes[at] =
          (byte) (random.nextBoolean() ? random.nextInt(256) : bytes[at] ^ 1 << random.nextInt(8));
    }
    return random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length + 8)) : bytes;
  }

  private static List<Sample> samples() {
    List<Sample> samples = new ArrayList<>();
    for (Frame frame : frames()) {
      samples.add(
          new Sample(Bytes.wrap(PeerCodec.encode(frame).toByteArray()), PeerCodecFuzzer::frame));
    }
    NodeStatus status =
        new NodeStatus(
            NODE, 2, List.of(), true, 1, new NodeStatus.ProcessStatus("address", "Up", 7, 8));
    samples.add(
        new Sample(
            Bytes.wrap(NodeControlCodec.encode(status).toByteArray()), PeerCodecFuzzer::status));
    MembershipChange add = new MembershipChange.AddLearner(NODE, Configuration.Identity.UNKNOWN);
    samples.add(
        new Sample(
            Bytes.wrap(NodeControlCodec.encode(GROUP, add).toByteArray()),
            PeerCodecFuzzer::membershipChange));
    return samples;
  }

  private static List<Frame> frames() {
    Configuration members = Configuration.of(new TreeSet<>(List.of(NODE, new NodeId("node-2"))));
    LogEntry entry = new LogEntry(3, 8, 1000, LogEntry.Kind.COMMAND, Bytes.wrap(new byte[40]));
    LogEntry configuration =
        new LogEntry(3, 9, 1000, LogEntry.Kind.CONFIGURATION, members.encode());
    SnapshotMeta snapshot = new SnapshotMeta(GROUP, 70, 3, 1000, members, 5000, 77);
    return List.of(
        raft(new Message.VoteRequest(4, 9, 3, true)),
        raft(new Message.PreVoteResponse(4, 5, true)),
        raft(new Message.AppendRequest(3, 7, 3, List.of(entry, configuration), 7, 2)),
        raft(new Message.AppendRejected(3, 7, 5, 2, 1)),
        raft(new Message.ReadIndexGranted(3, 12, 9)),
        raft(new Message.LogEndRequest(3, 12)),
        raft(new Message.LogEndResponse(3, 12, 9)),
        raft(new Message.SnapshotChunk(3, snapshot, 100, Bytes.wrap(new byte[64]), 5)),
        raft(new Message.SnapshotChunkResponse(3, 70, 164)),
        new Frame.ForwardedProposal(
            GROUP, 5, EnvelopeCodec.encode(ListStateMachine.proposal("key", "line"))),
        new Frame.ForwardedProposalResult(
            GROUP,
            5,
            new ProposalAttemptResult.Completed(
                new ProposalOutcome.Done(9, Bytes.wrap(new byte[20])))));
  }

  private static Frame raft(Message message) {
    return new Frame.RaftMessage(GROUP, message, Optional.of(new NodeCondition(4, true, true, 5)));
  }

  @Override
  public String toString() {
    return "accepted=" + accepted + " rejected=" + rejected;
  }
}
