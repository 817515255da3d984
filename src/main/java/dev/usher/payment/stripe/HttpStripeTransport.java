package dev.usher.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** Requests over HTTP/1.1, without redirects, cookies, compression and retries. */
public final class HttpStripeTransport implements StripeTransport {
  /** Matches the number of calls that {@code PaymentActor} has in flight. */
  private static final int MAX_CONNECTIONS = 256;

  /**
   * A longer response is truncated and therefore not valid JSON. A list of 100 payments has 400 KB.
   */
  private static final int MAX_RESPONSE_BYTES = 8 << 20;

  private final URI baseUrl;
  private final CloseableHttpClient client;

  /**
   * @param requestTimeout of connecting, and of waiting for each part of the response
   */
  public HttpStripeTransport(URI baseUrl, Duration requestTimeout) {
    this.baseUrl = baseUrl;
    var timeout = Timeout.of(requestTimeout);
    this.client =
        HttpClients.createMinimal(
            PoolingHttpClientConnectionManagerBuilder.create()
                .setMaxConnTotal(MAX_CONNECTIONS)
                .setMaxConnPerRoute(MAX_CONNECTIONS)
                .setDefaultConnectionConfig(
                    ConnectionConfig.custom()
                        .setConnectTimeout(timeout)
                        .setSocketTimeout(timeout)
                        .build())
                .build());
  }

  @Override
  public Response send(Request request) throws IOException {
    var http = new HttpUriRequestBase(request.method(), URI.create(baseUrl + request.target()));
    request.headers().forEach(http::setHeader);
    if (!request.isGet()) {
      http.setEntity(new StringEntity(request.form(), ContentType.APPLICATION_FORM_URLENCODED));
    }
    return client.execute(http, HttpStripeTransport::read);
  }

  private static Response read(ClassicHttpResponse response) throws IOException {
    var entity = response.getEntity();
    return new Response(
        response.getCode(),
        entity == null ? "" : text(entity),
        header(response, "Request-Id"),
        header(response, "Idempotent-Replayed").equals("true"));
  }

  private static String text(HttpEntity entity) throws IOException {
    long length = entity.getContentLength();
    int limit = length < 0 ? MAX_RESPONSE_BYTES : (int) Math.min(length, MAX_RESPONSE_BYTES);
    return new String(entity.getContent().readNBytes(limit), UTF_8);
  }

  private static String header(ClassicHttpResponse response, String name) {
    return Optional.ofNullable(response.getFirstHeader(name)).map(Header::getValue).orElse("");
  }

  @Override
  public void close() {
    client.close(CloseMode.IMMEDIATE);
  }
}
