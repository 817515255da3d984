package dev.usher.grpc.payment;

import dev.usher.payment.PaymentWebhookHandler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpMethods;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** The payment provider's webhook. It is called from outside, so it is on the client port. */
public final class PaymentHttpRoutes {
  static final String WEBHOOK_PATH = "/webhooks/stripe";

  private static final long BODY_TIMEOUT_MS = 10_000;

  private final PaymentWebhookHandler webhook;
  private final ActorSystem<?> system;

  public PaymentHttpRoutes(PaymentWebhookHandler webhook, ActorSystem<?> system) {
    this.webhook = webhook;
    this.system = system;
  }

  /** Empty for all other paths. */
  public Optional<CompletionStage<HttpResponse>> handle(HttpRequest request) {
    return request.getUri().path().equals(WEBHOOK_PATH)
        ? Optional.of(receive(request))
        : Optional.empty();
  }

  private CompletionStage<HttpResponse> receive(HttpRequest request) {
    if (!request.method().equals(HttpMethods.POST)) {
      return reject(request, StatusCodes.METHOD_NOT_ALLOWED, "Use POST.\n");
    }
    var signature = request.getHeader("Stripe-Signature").map(HttpHeader::value).orElse("");
    if (signature.isEmpty()) {
      return reject(request, StatusCodes.BAD_REQUEST, "The Stripe-Signature header is missing.\n");
    }
    return readBody(request.entity())
        .thenApply(strict -> webhook.receive(signature, strict.getData().toArray()))
        .handle(
            (valid, failure) ->
                failure == null && valid
                    ? text(StatusCodes.OK, "")
                    : text(StatusCodes.BAD_REQUEST, "Invalid event or signature.\n"));
  }

  private CompletionStage<HttpEntity.Strict> readBody(HttpEntity entity) {
    // The handler checks the size of a body that arrived in one piece.
    return entity instanceof HttpEntity.Strict whole
        ? CompletableFuture.completedFuture(whole)
        : entity
            .withSizeLimit(PaymentWebhookHandler.MAX_BODY_BYTES)
            // Without the second limit Pekko reads one from its configuration for every request.
            .toStrict(BODY_TIMEOUT_MS, PaymentWebhookHandler.MAX_BODY_BYTES, system);
  }

  private CompletionStage<HttpResponse> reject(
      HttpRequest request, StatusCode status, String message) {
    request.discardEntityBytes(system);
    return CompletableFuture.completedFuture(text(status, message));
  }

  private static HttpResponse text(StatusCode status, String text) {
    return HttpResponse.create().withStatus(status).withEntity(text);
  }
}
