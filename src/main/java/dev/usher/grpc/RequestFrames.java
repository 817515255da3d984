package dev.usher.grpc;

import static dev.usher.grpc.RequestRouter.FRAME_HEADER_BYTES;

import com.google.common.io.Closeables;
import dev.usher.error.ErrorReason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.javadsl.Framing;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.stream.scaladsl.Framing.FramingException;
import org.apache.pekko.util.ByteString;

/**
 * Checks and decompresses the messages of one gRPC or gRPC-Web request, with the errors of gRPC's
 * statuscodes.md. Pekko's decoder would ignore a second message, and decompress without a limit.
 */
public final class RequestFrames {
  static final String ENCODING_HEADER = "grpc-encoding";

  private static final List<String> ENCODINGS = List.of("identity", "deflate", "gzip");

  /** The value of {@code grpc-accept-encoding} in responses. */
  public static final String ACCEPTED_ENCODINGS = String.join(",", ENCODINGS);

  private final String encoding;
  private final boolean isBase64;

  /** Throws ENCODING_UNSUPPORTED if the request names an unknown compression. */
  RequestFrames(HttpRequest head) {
    this.encoding = head.getHeader(ENCODING_HEADER).map(HttpHeader::value).orElse("identity");
    this.isBase64 = isBase64(head);
    if (!ENCODINGS.contains(encoding)) {
      throw ApiErrors.of(
          ErrorReason.ENCODING_UNSUPPORTED,
          "The compression '" + encoding + "' is not one of " + ACCEPTED_ENCODINGS + ".");
    }
  }

  /** Whether the request is gRPC or gRPC-Web. */
  public static boolean isGrpc(HttpRequest request) {
    return request.entity().getContentType().mediaType().subType().startsWith("grpc");
  }

  static boolean isBase64(HttpRequest request) {
    return request.entity().getContentType().mediaType().subType().startsWith("grpc-web-text");
  }

  /** Returns the body's frame. Throws unless the body is exactly one whole frame. */
  ByteString onlyFrame(ByteString body, int maxBytes) {
    var frame = isBase64 ? decodeBase64(body) : body;
    if (frame.isEmpty()) {
      throw notOneMessage();
    }
    int arrived = frame.size() - FRAME_HEADER_BYTES;
    if (arrived < 0) {
      throw corrupt("is incomplete");
    }
    long length = Integer.toUnsignedLong(frame.drop(1).iterator().getInt(ByteOrder.BIG_ENDIAN));
    if (length > arrived) {
      throw length > maxBytes ? ApiErrors.messageTooLarge(maxBytes) : corrupt("is incomplete");
    }
    if (length < arrived) {
      throw notOneMessage();
    }
    return frame;
  }

  private static ByteString decodeBase64(ByteString body) {
    try {
      return body.dropRight(body.size() % 4).decodeBase64();
    } catch (IllegalArgumentException malformed) {
      throw corrupt("is not base64");
    }
  }

  boolean isCompressed(ByteString frame) {
    byte flag = frame.apply(0);
    if (flag != 0 && (flag != 1 || encoding.equals("identity"))) {
      throw corrupt("has an invalid Compressed-Flag for the encoding " + encoding);
    }
    return flag == 1;
  }

  /** The body of a request with this message, uncompressed. */
  ByteString body(ByteString message) {
    var header = ByteBuffer.allocate(FRAME_HEADER_BYTES).putInt(1, message.size());
    var frame = ByteString.fromArrayUnsafe(header.array()).concat(message);
    return isBase64 ? frame.encodeBase64() : frame;
  }

  /** Decompresses a stream of requests. A stream in base64 has to be uncompressed. */
  Source<ByteString, NotUsed> uncompressed(Source<ByteString, NotUsed> parts, int maxBytes) {
    if (isBase64) {
      return parts;
    }
    return parts
        .via(
            Framing.lengthField(
                Integer.BYTES, 1, FRAME_HEADER_BYTES + maxBytes, ByteOrder.BIG_ENDIAN))
        .mapError(FramingException.class, e -> corrupt("is incomplete or too long"))
        .map(frame -> isCompressed(frame) ? body(decompress(frame, maxBytes)) : frame);
  }

  private ByteString decompress(ByteString frame, int maxBytes) {
    try (var message = open(frame)) {
      var bytes = message.read(maxBytes + 1);
      if (bytes.size() > maxBytes) {
        throw ApiErrors.messageTooLarge(maxBytes);
      }
      return bytes;
    }
  }

  CompressedMessage open(ByteString frame) {
    var bytes = new ByteArrayInputStream(frame.drop(FRAME_HEADER_BYTES).toArrayUnsafe());
    if (bytes.available() == 0) {
      // Some clients set the flag on an empty message, and compress nothing.
      return new CompressedMessage(bytes);
    }
    try {
      return new CompressedMessage(
          encoding.equals("gzip") ? new GZIPInputStream(bytes) : new InflaterInputStream(bytes));
    } catch (IOException e) {
      throw corrupt("cannot be decompressed");
    }
  }

  /** Decompresses only as much as is read: a few kilobytes can become many megabytes. */
  record CompressedMessage(InputStream in) implements AutoCloseable {
    /** Returns no bytes at the end. */
    ByteString read(int maxBytes) {
      try {
        return ByteString.fromArrayUnsafe(in.readNBytes(maxBytes));
      } catch (IOException e) {
        throw corrupt("cannot be decompressed");
      }
    }

    @Override
    public void close() {
      Closeables.closeQuietly(in);
    }
  }

  private static ApiErrors.CallException notOneMessage() {
    return ApiErrors.of(
        ErrorReason.ENCODING_UNSUPPORTED, "This method takes exactly one request message.");
  }

  private static ApiErrors.CallException corrupt(String problem) {
    return ApiErrors.of(ErrorReason.MESSAGE_CORRUPT, "The request's message " + problem + ".");
  }
}
