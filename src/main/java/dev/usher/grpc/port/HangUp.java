package dev.usher.grpc.port;

import java.util.concurrent.CompletableFuture;
import org.apache.pekko.http.javadsl.model.AttributeKey;
import org.apache.pekko.http.javadsl.model.HttpRequest;

/**
 * An attribute of a request.
 *
 * @param noticed completes if the caller cancels, or its connection closes, before the response
 */
public record HangUp(CompletableFuture<Void> noticed) {

  public static final AttributeKey<HangUp> KEY = AttributeKey.create("hang-up", HangUp.class);

  /** Never completes for a request without this attribute. */
  public static CompletableFuture<Void> of(HttpRequest request) {
    return request.getAttribute(KEY).map(HangUp::noticed).orElseGet(CompletableFuture::new);
  }
}
