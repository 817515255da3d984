package dev.usher.web;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.ErrorInfo;
import dev.usher.api.auth.v1.AuthService;
import dev.usher.api.auth.v1.Session;
import dev.usher.grpc.RequestRouter;
import dev.usher.grpc.policy.MethodPolicy;
import io.grpc.Status;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Keeps the session of a page in a cookie that its scripts cannot read. Applies to calls with the
 * header {@code usher-page}, which browsers do not let foreign pages send: a call that returns a
 * session sets the cookie, and every other call is authorized by it.
 *
 * <p>The checkout of a site's buyer has a cookie of its own, so it ends no login in that browser.
 */
final class SessionCookie {
  static final String PAGE_HEADER = "usher-page";
  static final String NAME = "usher_session";
  private static final String CHECKOUT_NAME = "usher_checkout";

  /** The page of a checkout link begins its header like this. */
  private static final String CHECKOUT_PAGE = "shop-checkout-";

  private static final Set<String> LOGINS =
      MethodPolicy.all().stream()
          .filter(policy -> policy.method().getOutputType().equals(Session.getDescriptor()))
          .map(policy -> "/" + policy.name())
          .collect(Collectors.toUnmodifiableSet());
  private static final String LOGOUT = "/" + AuthService.name + "/DeleteSession";

  private final RequestRouter router;

  SessionCookie(RequestRouter router) {
    this.router = router;
  }

  /** Serves a gRPC request. */
  CompletionStage<HttpResponse> handle(HttpRequest request) throws Exception {
    if (request.getHeader(PAGE_HEADER).isEmpty()) {
      return router.handle(request);
    }
    return router.handle(authorize(request)).thenApply(response -> updateCookie(request, response));
  }

  static HttpRequest authorize(HttpRequest request) {
    return request
        .getHeader(PAGE_HEADER)
        .flatMap(page -> token(request))
        .map(token ->
            request
                .removeHeader("authorization")
                .addHeader(RawHeader.create("authorization", "Bearer " + token)))
        .orElse(request);
  }

  private static String nameFor(HttpRequest request) {
    var page = request.getHeader(PAGE_HEADER).map(header -> header.value()).orElse("");
    return page.startsWith(CHECKOUT_PAGE) ? CHECKOUT_NAME : NAME;
  }

  private static Optional<String> token(HttpRequest request) {
    var prefix = nameFor(request) + "=";
    return StreamSupport.stream(request.getHeaders().spliterator(), false)
        .filter(header -> header.is("cookie"))
        .flatMap(header -> Arrays.stream(header.value().split(";")))
        .map(String::strip)
        .filter(cookie -> cookie.startsWith(prefix))
        .map(cookie -> cookie.substring(prefix.length()))
        .filter(token -> !token.isEmpty())
        .findFirst();
  }

  private static HttpResponse updateCookie(HttpRequest request, HttpResponse response) {
    var path = request.getUri().path();
    var status = response.getHeader("grpc-status").map(header -> header.value()).orElse("0");
    boolean succeeded = status.equals("0");
    if (LOGINS.contains(path) && succeeded) {
      return moveTokenToCookie(request, response);
    }
    boolean sessionEnded =
        (status.equals(Integer.toString(Status.Code.UNAUTHENTICATED.value()))
                && isAboutSession(response))
            || (path.equals(LOGOUT) && succeeded);
    return sessionEnded ? response.addHeader(cookie(request, "", 0)) : response;
  }

  /** A wrong password or code is UNAUTHENTICATED too, but must not cost a guest its seats. */
  private static boolean isAboutSession(HttpResponse response) {
    try {
      for (var detail :
          ConnectProtocol.error(response.getHeaders()).orElseThrow().getDetailsList()) {
        if (detail.is(ErrorInfo.class)) {
          return detail.unpack(ErrorInfo.class).getReason().startsWith("SESSION_");
        }
      }
      return true;
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("malformed error details", e);
    }
  }

  private static HttpResponse moveTokenToCookie(HttpRequest request, HttpResponse response) {
    try {
      var frame = GrpcFrame.decode(((HttpEntity.Strict) response.entity()).getData());
      var session = Session.parseFrom(frame.message().toArrayUnsafe());
      long seconds = session.getExpireTime().getSeconds() - session.getCreateTime().getSeconds();
      return response
          .withEntity(
              response.entity().getContentType(),
              GrpcFrame.encode(0, session.toBuilder().clearToken().build().toByteArray()))
          .addHeader(cookie(request, session.getToken(), seconds));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a login returned no session", e);
    }
  }

  private static RawHeader cookie(HttpRequest request, String token, long maxAgeSeconds) {
    return RawHeader.create(
        "Set-Cookie",
        nameFor(request)
            + "="
            + token
            + "; Path=/; HttpOnly; SameSite=Strict; Max-Age="
            + maxAgeSeconds
            + (Https.isUsedBy(request) ? "; Secure" : ""));
  }
}
