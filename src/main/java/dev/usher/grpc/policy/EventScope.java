package dev.usher.grpc.policy;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import dev.usher.api.policy.v1.Policy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps an API key to its events. It reads requests and responses by their descriptors, so a new
 * method is covered without code of its own: one that names no event is refused.
 *
 * @param eventIds not empty
 */
public record EventScope(Set<String> eventIds) {
  private static final String PREFIX = "events/";

  /** The fields that say what a request is about, unless its policy names another. */
  private static final List<String> SUBJECT_FIELDS =
      List.of("name", "parent", "event", "filter.event");

  /** Whether the request names one of the events, if it has to, and no other anywhere. */
  public boolean allows(MethodPolicy policy, Message request) {
    var declared = policy.declared();
    boolean isPublicRead =
        policy.roles().isEmpty() && declared.getEffect() == Policy.Effect.EFFECT_READ;
    var fields =
        declared.getEventField().isEmpty() ? SUBJECT_FIELDS : List.of(declared.getEventField());
    boolean namesEvent =
        fields.stream().anyMatch(path -> eventOf(textAt(request, path)).isPresent());
    return (namesEvent || isPublicRead || declared.getTouchesNoEvent())
        && mentionedEvents(request).allMatch(eventIds::contains);
  }

  /** The response without those items of its lists that belong to other events. */
  public Message filter(Message response) {
    var filtered = response.toBuilder();
    response
        .getAllFields()
        .forEach(
            (field, value) -> {
              if (field.isRepeated() && field.getJavaType() == JavaType.MESSAGE) {
                filtered.setField(
                    field, items(field, value).filter(item -> isOwn((Message) item)).toList());
              }
            });
    return filtered.build();
  }

  private boolean isOwn(Message item) {
    return SUBJECT_FIELDS.stream()
        .flatMap(path -> eventOf(textAt(item, path)).stream())
        .allMatch(eventIds::contains);
  }

  private static Stream<String> mentionedEvents(Message message) {
    return message.getAllFields().entrySet().stream()
        .flatMap(
            entry ->
                items(entry.getKey(), entry.getValue())
                    .flatMap(item -> mentionedEvents(entry.getKey(), item)));
  }

  private static Stream<String> mentionedEvents(FieldDescriptor field, Object value) {
    return switch (value) {
      case Message nested -> mentionedEvents(nested);
      case String id when field.getName().matches("(.*_)?event_ids?") -> Stream.of(id);
      case String text -> eventOf(text).stream();
      default -> Stream.empty();
    };
  }

  private static Stream<?> items(FieldDescriptor field, Object value) {
    return field.isRepeated() ? ((List<?>) value).stream() : Stream.of(value);
  }

  private static Optional<String> eventOf(String name) {
    return name.startsWith(PREFIX) ? Optional.of(name.split("/", 3)[1]) : Optional.empty();
  }

  /** Empty if the path leads to no single string. */
  private static String textAt(Message message, String path) {
    var steps = path.split("\\.", 2);
    var field = message.getDescriptorForType().findFieldByName(steps[0]);
    if (field == null) {
      return "";
    }
    return switch (message.getField(field)) {
      case String text when steps.length == 1 -> text;
      case Message nested when steps.length == 2 -> textAt(nested, steps[1]);
      default -> "";
    };
  }
}
