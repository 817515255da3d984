package dev.usher.replica.statemachine;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import dev.usher.replica.ClusterVersion;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds fields and enum values that a newer version wrote into the log or a snapshot. Ignoring them
 * would apply the same entry differently on different nodes, so the node stops instead. After an
 * upgrade it continues where it stopped.
 */
public final class UnknownFieldCheck {
  /**
   * The fields of a message type that can contain unknown fields or values. Reading all its fields
   * by reflection would take half the time of a restore.
   *
   * @param fields of message or enum type, outside of the oneofs
   */
  private record NestedFields(List<FieldDescriptor> fields, List<OneofDescriptor> oneofs) {
    static NestedFields of(Descriptor type) {
      return new NestedFields(
          type.getFields().stream()
              .filter(field -> field.getRealContainingOneof() == null)
              .filter(
                  field ->
                      field.getJavaType() == JavaType.MESSAGE
                          || field.getJavaType() == JavaType.ENUM)
              .toList(),
          type.getRealOneofs());
    }
  }

  private static final Map<Descriptor, NestedFields> NESTED_FIELDS = new ConcurrentHashMap<>();

  private UnknownFieldCheck() {}

  /** Stops the node. */
  public static final class NewerVersionException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    NewerVersionException(String cause) {
      super(cause + ". Upgrade this node; it will continue where it stopped.");
    }
  }

  /**
   * Returns the message.
   *
   * @param what names the message in the error, for example "a seat command"
   * @throws NewerVersionException if the message, or one inside it, has an unknown field or enum
   *     value
   */
  public static <M extends Message> M requireKnown(String what, M message) {
    if (hasUnknownFields(message)) {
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

  private static boolean hasUnknownFields(Message message) {
    if (!message.getUnknownFields().isEmpty()) {
      return true;
    }
    var nested = NESTED_FIELDS.computeIfAbsent(message.getDescriptorForType(), NestedFields::of);
    for (var field : nested.fields()) {
      boolean isSet =
          field.isRepeated() ? message.getRepeatedFieldCount(field) > 0 : message.hasField(field);
      if (isSet && hasUnknownFields(field, message.getField(field))) {
        return true;
      }
    }
    for (var oneof : nested.oneofs()) {
      var field = message.getOneofFieldDescriptor(oneof);
      if (field != null && hasUnknownFields(field, message.getField(field))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasUnknownFields(FieldDescriptor field, Object value) {
    return switch (field.getJavaType()) {
      case MESSAGE ->
          field.isRepeated()
              ? ((List<?>) value).stream().anyMatch(each -> hasUnknownFields((Message) each))
              : hasUnknownFields((Message) value);
      case ENUM ->
          field.isRepeated()
              ? ((List<?>) value).stream().anyMatch(UnknownFieldCheck::isUnknown)
              : isUnknown(value);
      case INT, LONG, FLOAT, DOUBLE, BOOLEAN, STRING, BYTE_STRING -> false;
    };
  }

  /** Proto3 enums keep the number of an unknown value, with a descriptor of index -1. */
  private static boolean isUnknown(Object value) {
    return ((EnumValueDescriptor) value).getIndex() < 0;
  }
}
