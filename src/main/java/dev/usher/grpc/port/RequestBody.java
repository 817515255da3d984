package dev.usher.grpc.port;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.RequestEntity;
import org.apache.pekko.japi.Pair;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a request that have arrived and were not taken yet. While there are many, no more
 * are read. Runs on the connection's event loop.
 */
final class RequestBody {

  static final int MAX_UNREAD_BYTES = 64 << 10;

  private final HttpServerRequest request;
  private final Executor loop;
  private Buffer unread = Buffer.buffer(0);
  private boolean isComplete;
  private boolean isDropped;
  private @Nullable CompletableFuture<ByteString> wanted;

  RequestBody(HttpServerRequest request, Executor loop) {
    this.request = request;
    this.loop = loop;
  }

  void add(Buffer part) {
    if (!isDropped) {
      unread.appendBuffer(part);
      if (isFull()) {
        request.pause();
      }
      deliver();
    }
  }

  void complete() {
    isComplete = true;
    deliver();
  }

  boolean isComplete() {
    return isComplete;
  }

  boolean isFull() {
    return unread.length() >= MAX_UNREAD_BYTES;
  }

  /** Fails its reader, and reads the rest: a caller who is cut off may not get the response. */
  void drop() {
    isDropped = true;
    var unused = take();
    deliver();
  }

  /** In one piece if it is complete, which spares the call a stream. */
  RequestEntity toEntity(ContentType type) {
    if (isComplete) {
      return HttpEntities.create(type, take());
    }
    return HttpEntities.createChunked(
        type,
        Source.unfoldAsync(
            this,
            body ->
                body.next()
                    .thenApply(
                        part ->
                            part.isEmpty()
                                ? Optional.empty()
                                : Optional.of(Pair.create(body, part)))));
  }

  /** From any thread. An empty part is the end. */
  private CompletionStage<ByteString> next() {
    var part = new CompletableFuture<ByteString>();
    loop.execute(
        () -> {
          wanted = part;
          deliver();
        });
    return part;
  }

  private void deliver() {
    var reader = wanted;
    if (reader == null || !(isDropped || isComplete || unread.length() > 0)) {
      return;
    }
    wanted = null;
    if (isDropped) {
      reader.completeExceptionally(new CancellationException("the call has ended"));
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
