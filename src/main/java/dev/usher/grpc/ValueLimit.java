package dev.usher.grpc;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.policy.MethodPolicy;
import java.io.IOException;
import java.io.StringReader;
import org.apache.pekko.util.ByteString;

/**
 * Counts the messages and values of a request before anything is built from it, and throws
 * MESSAGE_TOO_LARGE if there are too many. An empty message has two bytes, and takes hundreds once
 * it is parsed. The limits grow with the method's {@code max_request_kib}.
 */
public final class ValueLimit {
  /** For every method. A request with fewer bytes than this needs no scan. */
  private static final int MIN_MESSAGES = 8_192;

  private static final int REQUEST_BYTES_PER_MESSAGE = 64;
  private static final int VALUES_PER_MESSAGE = 6;

  /** As in protobuf's parser. */
  private static final int MAX_DEPTH = 100;

  private final int maxMessages;
  private int messages;
  private long values;

  private ValueLimit(MethodDescriptor method) {
    var name = method.getService().getFullName() + "/" + method.getName();
    this.maxMessages =
        Math.max(MIN_MESSAGES, MethodPolicy.maxRequestBytes(name) / REQUEST_BYTES_PER_MESSAGE);
  }

  public static void checkJson(String json, MethodDescriptor method) {
    if (json.length() < MIN_MESSAGES) {
      return;
    }
    try (var reader = new JsonReader(new StringReader(json))) {
      // As protobuf's parser reads it.
      reader.setStrictness(Strictness.LENIENT);
      new ValueLimit(method).scanJson(reader);
    } catch (IOException malformed) {
      // The parser gets no further, and reports the position.
    }
  }

  /** For the body of a gRPC or gRPC-Web request. Throws FIELD_INVALID if it cannot be scanned. */
  static void checkFrames(ByteString body, boolean isBase64, MethodDescriptor method) {
    if (body.size() < MIN_MESSAGES) {
      return;
    }
    var limit = new ValueLimit(method);
    try {
      var frames = isBase64 ? body.dropRight(body.size() % 4).decodeBase64() : body;
      var in = CodedInputStream.newInstance(frames.toArrayUnsafe());
      while (!in.isAtEnd()) {
        if (in.readRawByte() != 0) {
          throw ApiErrors.compressed();
        }
        limit.scanMessage(in, Integer.reverseBytes(in.readFixed32()), method.getInputType(), 0);
      }
    } catch (IOException | IllegalArgumentException malformed) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID, "", "the request is not a valid message of this method");
    }
  }

  private void scanJson(JsonReader reader) throws IOException {
    while (true) {
      switch (reader.peek()) {
        case BEGIN_OBJECT -> {
          count(1, 1);
          reader.beginObject();
        }
        case BEGIN_ARRAY -> {
          count(0, 1);
          reader.beginArray();
        }
        case STRING, NUMBER, BOOLEAN, NULL -> {
          count(0, 1);
          reader.skipValue();
        }
        case NAME -> reader.skipValue();
        case END_OBJECT -> reader.endObject();
        case END_ARRAY -> reader.endArray();
        case END_DOCUMENT -> {
          return;
        }
      }
    }
  }

  private void scanMessage(CodedInputStream in, int length, Descriptor type, int depth)
      throws IOException {
    count(1, 1);
    int outer = in.pushLimit(length);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      var field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      int wireType = WireFormat.getTagWireType(tag);
      boolean hasLength = wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
      if (depth > MAX_DEPTH || wireType == WireFormat.WIRETYPE_START_GROUP) {
        throw new InvalidProtocolBufferException("too deep, or a group, which proto3 lacks");
      } else if (field != null && hasLength && field.getType() == FieldDescriptor.Type.MESSAGE) {
        scanMessage(in, in.readRawVarint32(), field.getMessageType(), depth + 1);
      } else if (field != null && hasLength && field.isPackable()) {
        int bytes = in.readRawVarint32();
        in.skipRawBytes(bytes);
        count(0, bytes);
      } else {
        // The parser keeps an unknown field, in as much memory as a message.
        count(field == null || field.getLiteType().getWireType() != wireType ? 1 : 0, 1);
        in.skipField(tag);
      }
    }
    in.popLimit(outer);
  }

  private void count(int moreMessages, int moreValues) {
    messages += moreMessages;
    values += moreValues;
    int maxValues = maxMessages * VALUES_PER_MESSAGE;
    if (messages > maxMessages || values > maxValues) {
      throw ApiErrors.of(
          ErrorReason.MESSAGE_TOO_LARGE,
          "The request is too large; at most %s messages and %s values are allowed."
              .formatted(maxMessages, maxValues));
    }
  }
}
