package dev.usher.grpc.port;

import java.util.concurrent.CompletionStage;

/** A request whose head has arrived. Use it on the connection's event loop. */
public interface OpenRequest {

  RequestBody body();

  /** Completes when both request and response are complete, or the caller has hung up. */
  CompletionStage<?> ended();

  /**
   * Gives the response a moment to leave, and then ends the request whatever its caller does. For a
   * request that no limit counts.
   */
  void endSoon();

  /**
   * Counts the connection as a watcher's until this request ends.
   *
   * @return false if watchers have {@linkplain ClientPort.PortOptions#maxWatcherConnections their
   *     share} of the connections
   */
  boolean startWatching();
}
