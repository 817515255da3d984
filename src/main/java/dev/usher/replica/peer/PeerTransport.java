package dev.usher.replica.peer;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.NodeId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Connections to all other nodes. Safe for any thread; never blocks. */
public interface PeerTransport {
  /** Sends a frame. It may be lost, delayed or reordered, but not altered. */
  void send(NodeId to, Frame frame);

  /** False if a frame sent now would certainly be lost. */
  boolean isConnected(NodeId to);

  /** True if the node is connected, and each of the two knows the other's data directory. */
  default boolean hasMet(NodeId node) {
    return isConnected(node);
  }

  /** How often a link to another node has ended; 0 for a transport without links. */
  default long lostLinks() {
    return 0;
  }

  /** How many messages with frames were sent to other nodes; 0 for a transport without links. */
  default long sentMessages() {
    return 0;
  }

  /**
   * Newest {@link dev.usher.replica.ClusterVersion} that a node supports, this one included; 0
   * while it is not connected.
   */
  int clusterVersion(NodeId node);

  /**
   * Sends a request to another node, for example {@code call(node, timeout,
   * NodeControl::getStatus)}. Fails with a {@link io.grpc.StatusRuntimeException}: {@code
   * UNAVAILABLE} without a connection, {@code DEADLINE_EXCEEDED} after the timeout.
   */
  <T> CompletableFuture<T> call(
      NodeId node, Duration timeout, Function<NodeControl, CompletableFuture<T>> request);

  /** The thread on which frames arrive; the actors that handle them run on it too. */
  PeerEventLoop eventLoop();

  /** Receives what a transport delivers. Safe for any thread; must not block. */
  interface Receiver {
    /**
     * A frame has arrived.
     *
     * @param directory the sender's, from its {@code Hello}
     */
    void received(NodeId from, DataDirectoryId directory, Frame frame);

    /**
     * The connection to a peer is lost, and perhaps frames in either direction.
     *
     * @param closedByPeer its process has probably ended; otherwise it did not answer
     */
    void disconnected(NodeId peer, boolean closedByPeer);
  }
}
