package dev.usher.tools.onsale;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Limits the sockets of one visitor, so that the open files of a crowd are known before it arrives.
 * A socket counts until it is really closed: a connection that was given up during its handshake
 * stays open until a slow server has answered. Thread-safe.
 */
final class BrowserSockets {
  private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
  private int free;

  BrowserSockets(int limit) {
    this.free = limit;
  }

  /**
   * HTTP/2 needs one socket, and with several nodes another one to ask a second node. HTTP/1.1
   * needs one each for calls, for the stream, and for the questions to the own and to a second
   * node.
   */
  static int limitFor(boolean usesTls, int servers) {
    return usesTls ? Math.min(servers, 2) : 4;
  }

  synchronized boolean hasFree() {
    return free > 0;
  }

  /** Completes when the caller may open a socket. */
  synchronized CompletionStage<Void> take() {
    var turn = new CompletableFuture<Void>();
    if (free > 0) {
      free--;
      turn.complete(null);
    } else {
      waiting.add(turn);
    }
    return turn;
  }

  void giveBack() {
    CompletableFuture<Void> next;
    synchronized (this) {
      next = waiting.poll();
      if (next == null) {
        free++;
        return;
      }
    }
    next.complete(null);
  }
}
