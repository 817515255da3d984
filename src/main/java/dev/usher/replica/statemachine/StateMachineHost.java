package dev.usher.replica.statemachine;

import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.proto.Envelope;
import dev.usher.replica.proto.SnapshotHeader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries to a {@link StateMachine}: decodes the envelope, advances log time, and
 * answers repeated requests from the {@link RequestTable}. Deterministic like the state machine.
 * Not thread-safe.
 *
 * @param <V> the state machine's view
 */
public final class StateMachineHost<V> {
  /** Sees every change of the state before a read or a proposer does. It must not block. */
  public interface Observer {
    void applied(LogEntry entry);

    /** A snapshot has replaced the state. */
    void restored();
  }

  private final StateMachine<V> stateMachine;
  private final RequestTable requests = new RequestTable();
  private @Nullable Observer observer;
  private int clusterVersion = ClusterVersion.V1;
  private long appliedIndex;
  private long timeMs = Long.MIN_VALUE;

  public StateMachineHost(StateMachine<V> stateMachine) {
    this.stateMachine = stateMachine;
  }

  public void observe(Observer newObserver) {
    observer = newObserver;
  }

  public StateMachine<V> stateMachine() {
    return stateMachine;
  }

  /**
   * Applies the next entry; its index must follow the previous one without a gap.
   *
   * @return Done, with the revision and result of the first time if the request is repeated; or
   *     Rejected with REQUEST_ID_REUSED, or with OVERLOADED if too many results are kept. An entry
   *     that cannot be decoded changes nothing and is Done with an empty result, because it must
   *     not stop the log (sofa-jraft#1246)
   */
  public ProposalOutcome apply(LogEntry entry) {
    if (entry.index() != appliedIndex + 1) {
      throw new IllegalStateException(
          "entry " + entry.index() + " cannot follow applied index " + appliedIndex);
    }
    appliedIndex = entry.index();
    timeMs = Math.max(timeMs, entry.timeMs());
    stateMachine.advance(appliedIndex, timeMs);
    requests.expire(timeMs);
    var outcome =
        switch (entry.kind()) {
          case NO_OP, CONFIGURATION -> emptyOutcome();
          case COMMAND ->
              EnvelopeCodec.parse(entry.payload()).map(this::applyEnvelope).orElse(emptyOutcome());
        };
    if (observer != null) {
      observer.applied(entry);
    }
    return outcome;
  }

  private ProposalOutcome applyEnvelope(Envelope envelope) {
    if (envelope.getClusterVersion() > clusterVersion) {
      setClusterVersion(envelope.getClusterVersion());
    }
    return EnvelopeCodec.proposal(envelope).map(this::applyProposal).orElse(emptyOutcome());
  }

  private void setClusterVersion(int version) {
    UnknownFieldCheck.requireKnownVersion(version);
    clusterVersion = version;
    stateMachine.clusterVersion(version);
  }

  private ProposalOutcome applyProposal(Proposal proposal) {
    if (proposal.command().isEmpty()) {
      return emptyOutcome();
    }
    if (proposal.requestKey().isEmpty()) {
      return new ProposalOutcome.Done(appliedIndex, applyCommand(proposal));
    }
    Optional<RequestTable.RequestResult> earlier = requests.find(proposal.requestKey());
    if (earlier.isPresent()) {
      return earlierOutcome(earlier.get(), proposal);
    }
    if (!requests.hasRoom(proposal.requestKey()) && !stateMachine.keepsAllResults()) {
      return new ProposalOutcome.Rejected(ProposalOutcome.Reason.OVERLOADED);
    }
    Bytes result = applyCommand(proposal);
    if (stateMachine.keepsAllResults() || !stateMachine.isRefusal(result)) {
      requests.put(
          proposal.requestKey(),
          new RequestTable.RequestResult(proposal.fingerprint(), appliedIndex, result, timeMs));
    }
    return new ProposalOutcome.Done(appliedIndex, result);
  }

  private static ProposalOutcome earlierOutcome(
      RequestTable.RequestResult earlier, Proposal proposal) {
    return earlier.fingerprint().equals(proposal.fingerprint())
        ? new ProposalOutcome.Done(earlier.revision(), earlier.result())
        : new ProposalOutcome.Rejected(ProposalOutcome.Reason.REQUEST_ID_REUSED);
  }

  private Bytes applyCommand(Proposal proposal) {
    return stateMachine.apply(appliedIndex, timeMs, proposal.command());
  }

  private ProposalOutcome emptyOutcome() {
    return new ProposalOutcome.Done(appliedIndex, Bytes.EMPTY);
  }

  /** The state with the applied index and the request table; see {@link StateMachine#snapshot}. */
  public Iterator<Bytes> snapshot() {
    return SnapshotContent.encode(
        appliedIndex, timeMs, clusterVersion, requests.copy(), stateMachine.snapshot());
  }

  /**
   * Restores the state from a {@link #snapshot}.
   *
   * @throws IllegalArgumentException if the pieces are not those of a snapshot; the state is
   *     undefined then
   */
  public void restore(Iterator<Bytes> pieces) {
    SnapshotHeader header = SnapshotContent.readHeader(pieces);
    requests.clear();
    for (int i = 0; i < header.getRequestCount(); i++) {
      SnapshotContent.readRequest(pieces, requests);
    }
    stateMachine.restore(pieces);
    setClusterVersion(Math.max(ClusterVersion.V1, header.getClusterVersion()));
    appliedIndex = header.getAppliedIndex();
    timeMs = header.getTimeMillis();
    if (observer != null) {
      observer.restored();
    }
  }

  /**
   * The state machine's digest; from {@link ClusterVersion#V2} on, it covers the group's version
   * too.
   */
  public Bytes digest() {
    return clusterVersion == ClusterVersion.V1
        ? stateMachine.digest()
        : new StateDigest().add(clusterVersion).add(stateMachine.digest()).finish();
  }

  /** See {@link ClusterVersion}. */
  public int clusterVersion() {
    return clusterVersion;
  }

  /** Memory for the results of earlier requests. Safe for any thread. */
  public long requestTableBytes() {
    return requests.bytes();
  }

  /** Index of the last applied entry, 0 before the first. */
  public long appliedIndex() {
    return appliedIndex;
  }

  /** Log time of the last applied entry, milliseconds since 1970. */
  public long timeMs() {
    return timeMs;
  }

  public OptionalLong nextDeadlineMs() {
    return stateMachine.nextDeadlineMs();
  }

  public V view() {
    return stateMachine.view();
  }

  /**
   * Results by request key. Part of the replicated state, so a request that is proposed twice
   * (thesis §6.3) is applied once, whichever node leads.
   *
   * <p>Results are kept for {@link #RETENTION_MS} of log time, so all nodes drop them at the same
   * entry. When the table or the account is full, new requests are refused: dropping results early
   * would break the 24-hour guarantee.
   */
  static final class RequestTable {
    static final long RETENTION_MS = 24L * 60 * 60 * 1000;

    /** Memory for all results, some 250,000 holds. One result may exceed it. */
    static final long MAX_BYTES = 128L << 20;

    /**
     * Memory for the results of one account, some 35,000 scanned tickets. One result may exceed it.
     */
    static final long MAX_ACCOUNT_BYTES = 16L << 20;

    /** Objects around the key, fingerprint and result, in a heap with compressed references. */
    private static final int ROW_BYTES = 208;

    /**
     * Outcome of an applied request.
     *
     * @param revision index of its entry
     * @param timeMs log time of its entry
     */
    record RequestResult(Bytes fingerprint, long revision, Bytes result, long timeMs) {}

    /** In log order. Log time never decreases, so the oldest results come first. */
    private final LinkedHashMap<String, RequestResult> results = new LinkedHashMap<>();

    private final Map<String, Long> accountBytes = new HashMap<>();

    /** Size of all results. Other threads read it, too. */
    private final AtomicLong bytes = new AtomicLong();

    long bytes() {
      return bytes.get();
    }

    /** Whether one more result may be added. */
    boolean hasRoom(String requestKey) {
      return bytes() < MAX_BYTES
          && accountBytes.getOrDefault(accountOf(requestKey), 0L) < MAX_ACCOUNT_BYTES;
    }

    private static String accountOf(String requestKey) {
      int end = requestKey.indexOf('/');
      return end < 0 ? requestKey : requestKey.substring(0, end);
    }

    private void count(String requestKey, RequestResult result, int sign) {
      long size =
          sign
              * (long)
                  (ROW_BYTES
                      + requestKey.length()
                      + result.fingerprint().size()
                      + result.result().size());
      bytes.addAndGet(size);
      accountBytes.merge(
          accountOf(requestKey), size, (a, b) -> a + b == 0 ? null : Long.valueOf(a + b));
    }

    Optional<RequestResult> find(String requestKey) {
      return Optional.ofNullable(results.get(requestKey));
    }

    /** Adds a result; the key must be new. */
    void put(String requestKey, RequestResult result) {
      if (results.putIfAbsent(requestKey, result) != null) {
        throw new IllegalStateException(
            "request applied twice, second revision " + result.revision());
      }
      count(requestKey, result, 1);
    }

    /** Removes results that are older than the retention at log time {@code timeMs}. */
    void expire(long timeMs) {
      Iterator<Map.Entry<String, RequestResult>> oldestFirst = results.entrySet().iterator();
      while (oldestFirst.hasNext()) {
        Map.Entry<String, RequestResult> oldest = oldestFirst.next();
        if (oldest.getValue().timeMs() >= timeMs - RETENTION_MS) {
          return;
        }
        count(oldest.getKey(), oldest.getValue(), -1);
        oldestFirst.remove();
      }
    }

    int size() {
      return results.size();
    }

    /** All results, the oldest first. */
    List<Map.Entry<String, RequestResult>> copy() {
      List<Map.Entry<String, RequestResult>> copy = new ArrayList<>(results.size());
      results.forEach((requestKey, result) -> copy.add(Map.entry(requestKey, result)));
      return copy;
    }

    void clear() {
      results.clear();
      accountBytes.clear();
      bytes.set(0);
    }
  }
}
