package dev.usher.replica.statemachine;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.WireFormat;
import com.google.protobuf.WireFormat.FieldType;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Finds fields and enum values that a newer version wrote into the log or a snapshot. Ignoring them
 * would apply the same entry differently on different nodes, so the node stops instead. After an
 * upgrade it continues where it stopped.
 */
public final class UnknownFieldCheck {
  /** The fields of a message type by number; null where it has none. */
  private static final Map<Descriptor, FieldDescriptor[]> FIELDS = new ConcurrentHashMap<>();

  private UnknownFieldCheck() {}

  /** Stops the node. */
  public static final class NewerVersionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    NewerVersionException(String cause) {
      super(cause + ". Upgrade this node; it will continue where it stopped.");
    }
  }

  /**
   * @param what names the message in the error, for example "a seat command"
   * @throws NewerVersionException if the message, or one inside it, has an unknown field or enum
   *     value
   */
  public static <M extends Message> M parse(String what, Parser<M> parser, Bytes encoded)
      throws InvalidProtocolBufferException {
    var message = parser.parseFrom(encoded.unsafeArray());
    if (!isKnown(message.getDescriptorForType(), encoded)) {
      throw new NewerVersionException(
          what + " was written by a newer version and has fields that this one does not know");
    }
    return message;
  }

  /**
   * @throws NewerVersionException if this program does not support the cluster version
   */
  static void requireKnownVersion(int clusterVersion) {
    if (clusterVersion > ClusterVersion.NEWEST) {
      throw new NewerVersionException(
          "the data is of a newer release: the group has cluster version "
              + clusterVersion
              + ", this program supports up to "
              + ClusterVersion.NEWEST);
    }
  }

  /** Reads the tags. Asking the parsed message by reflection takes longer than parsing it. */
  private static boolean isKnown(Descriptor type, Bytes encoded) {
    try {
      return isKnown(type, CodedInputStream.newInstance(encoded.unsafeArray()));
    } catch (IOException e) {
      throw new IllegalArgumentException("not a " + type.getName(), e);
    }
  }

  private static boolean isKnown(Descriptor type, CodedInputStream in) throws IOException {
    var fields = FIELDS.computeIfAbsent(type, UnknownFieldCheck::byNumber);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int number = WireFormat.getTagFieldNumber(tag);
      if (number >= fields.length || fields[number] == null || !isKnown(fields[number], tag, in)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isKnown(FieldDescriptor field, int tag, CodedInputStream in)
      throws IOException {
    var type = field.getLiteType();
    boolean hasLength = WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    if (WireFormat.getTagWireType(tag) != type.getWireType()
        && !(hasLength && field.isPackable())) {
      return false;
    }
    if (type != FieldType.MESSAGE && type != FieldType.ENUM) {
      return in.skipField(tag);
    }
    if (!hasLength) {
      return isKnownValue(field, in);
    }
    int outer = in.pushLimit(in.readRawVarint32());
    boolean known = true;
    while (known && !in.isAtEnd()) {
      known =
          type == FieldType.ENUM ? isKnownValue(field, in) : isKnown(field.getMessageType(), in);
    }
    in.popLimit(outer);
    return known;
  }

  private static boolean isKnownValue(FieldDescriptor field, CodedInputStream in)
      throws IOException {
    return field.getEnumType().findValueByNumber(in.readEnum()) != null;
  }

  private static FieldDescriptor[] byNumber(Descriptor type) {
    int last = type.getFields().stream().mapToInt(FieldDescriptor::getNumber).max().orElse(0);
    return IntStream.rangeClosed(0, last)
        .mapToObj(type::findFieldByNumber)
        .toArray(FieldDescriptor[]::new);
  }
}
