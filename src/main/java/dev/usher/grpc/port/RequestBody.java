package dev.usher.grpc.port;

import io.netty.channel.EventLoop;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a request that have arrived and were not taken yet. While there are many, no more
 * are read. Runs on the connection's event loop.
 */
public final class RequestBody {

  private static final int MAX_UNREAD_BYTES = 64 << 10;

  private final HttpServerRequest request;
  private final EventLoop loop;
  private Buffer unread = Buffer.buffer(0);
  private boolean isComplete;
  private boolean isDropped;
  private boolean isLate;
  private long keptBytes;
  private volatile long droppedBytes;
  private @Nullable Future<?> timer;
  private @Nullable CompletableFuture<ByteString> wanted;

  RequestBody(HttpServerRequest request, EventLoop loop) {
    this.request = request;
    this.loop = loop;
  }

  void add(Buffer part) {
    if (isDropped) {
      droppedBytes = request.bytesRead() - keptBytes;
    } else {
      keptBytes += part.length();
      unread.appendBuffer(part);
      if (isFull()) {
        request.pause();
      }
      deliver();
    }
  }

  void complete() {
    isComplete = true;
    stopTimer();
    deliver();
  }

  boolean isComplete() {
    return isComplete;
  }

  private boolean isFull() {
    return unread.length() >= MAX_UNREAD_BYTES;
  }

  /** Fails its reader, and reads the rest: a caller who is cut off may not get the response. */
  public void drop() {
    isDropped = true;
    stopTimer();
    var unused = take();
    deliver();
  }

  /** What has arrived after {@link #drop}. From any thread. */
  public long droppedBytes() {
    return droppedBytes;
  }

  /** Fails its reader with a {@link TimeoutException} unless the body is complete in time. */
  public void limitTime(Duration timeout) {
    if (!isComplete) {
      Runnable late =
          () -> {
            isLate = true;
            drop();
          };
      timer = loop.schedule(late, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void stopTimer() {
    if (timer != null) {
      timer.cancel(false);
    }
  }

  public Source<ByteString, NotUsed> parts() {
    return Source.repeat(this).mapAsync(1, RequestBody::next).takeWhile(ByteString::nonEmpty);
  }

  /** From any thread. An empty part is the end. */
  public CompletionStage<ByteString> next() {
    var part = new CompletableFuture<ByteString>();
    Runnable ask =
        () -> {
          wanted = part;
          deliver();
        };
    if (loop.inEventLoop()) {
      ask.run();
    } else {
      loop.execute(ask);
    }
    return part;
  }

  private void deliver() {
    var reader = wanted;
    if (reader == null || !(isDropped || isComplete || unread.length() > 0)) {
      return;
    }
    wanted = null;
    if (isDropped) {
      reader.completeExceptionally(
          isLate ? new TimeoutException() : new CancellationException("the call has ended"));
    } else {
      reader.complete(take());
    }
  }

  private ByteString take() {
    if (unread.length() == 0) {
      return ByteString.emptyByteString();
    }
    boolean isPaused = isFull() && !isComplete;
    var bytes = ByteString.fromArrayUnsafe(unread.getBytes());
    unread = Buffer.buffer(0);
    if (isPaused) {
      request.resume();
    }
    return bytes;
  }
}
