package dev.usher.grpc.port;

import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;

/**
 * Replaces the {@code :authority} of each gRPC call before Vert.x sees it. Clients send their whole
 * target there, such as a list of addresses, and Vert.x resets a stream whose authority is not one
 * host. No gRPC call depends on its host.
 */
final class GrpcAuthority extends Http2FrameListenerDecorator {

  private static final AsciiString ANY_HOST = AsciiString.cached("grpc.invalid");
  private static final String GRPC = "application/grpc";

  GrpcAuthority(Http2FrameListener next) {
    super(next);
  }

  /** Netty's decoder calls this overload for all headers, with or without a priority. */
  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int streamId,
      Http2Headers headers,
      int streamDependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean endStream)
      throws Http2Exception {
    var type = headers.get(HttpHeaderNames.CONTENT_TYPE);
    if (type != null && isGrpc(type.toString())) {
      headers.authority(ANY_HOST).remove(HttpHeaderNames.HOST);
    }
    super.onHeadersRead(
        context, streamId, headers, streamDependency, weight, exclusive, padding, endStream);
  }

  /** Whether a content type is that of gRPC itself, and not of gRPC-Web. */
  static boolean isGrpc(String contentType) {
    return contentType.startsWith(GRPC) && !contentType.startsWith("-", GRPC.length());
  }
}
