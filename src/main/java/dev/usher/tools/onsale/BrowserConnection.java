package dev.usher.tools.onsale;

import dev.usher.cli.client.NodeAddress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.zip.GZIPInputStream;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.http.io.support.ClassicRequestBuilder;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/** One HTTP/1.1 connection. Visitors share none, so that a node pays for each as in a real sale. */
final class BrowserConnection implements AutoCloseable {
  /** With the default buffers, ten thousand visitors fill a gigabyte. */
  private static final Http1Config SMALL = Http1Config.custom().setBufferSize(1_024).build();

  private final NodeAddress server;
  private final DefaultBHttpClientConnection http = new DefaultBHttpClientConnection(SMALL);

  BrowserConnection(NodeAddress server) {
    this.server = server;
  }

  /** Connects if necessary. The response's body has to be read before the next request. */
  ClassicHttpResponse send(ClassicRequestBuilder builder, long timeoutMs) throws IOException {
    if (!http.isOpen()) {
      connect(timeoutMs);
    }
    http.setSocketTimeout(Timeout.ofMilliseconds(timeoutMs));
    var request = builder.build();
    request.setHeader("Host", server);
    if (request.getEntity() != null) {
      request.setHeader("Content-Type", request.getEntity().getContentType());
      request.setHeader("Content-Length", request.getEntity().getContentLength());
    }
    try {
      http.sendRequestHeader(request);
      http.sendRequestEntity(request);
      http.flush();
      var response = http.receiveResponseHeader();
      if (response == null) {
        throw new IOException(server + " closed the connection");
      }
      http.receiveResponseEntity(response);
      return response;
    } catch (HttpException e) {
      throw new IOException(e);
    }
  }

  private void connect(long timeoutMs) throws IOException {
    var socket = new Socket();
    http.bind(socket);
    socket.setTcpNoDelay(true);
    socket.connect(new InetSocketAddress(server.host(), server.port()), (int) timeoutMs);
  }

  static byte[] body(ClassicHttpResponse response) throws IOException {
    var bytes = EntityUtils.toByteArray(response.getEntity());
    if (!response.containsHeader("Content-Encoding")) {
      return bytes;
    }
    try (var plain = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      return plain.readAllBytes();
    }
  }

  @Override
  public void close() {
    http.close(CloseMode.IMMEDIATE);
  }
}
