package dev.usher.grpc;

import com.google.rpc.BadRequest.FieldViolation;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Collects all problems of a request, so that the client gets them in one error. */
public final class Violations {
  /** With the message and in base64, less than {@link ApiErrors.TruncatedError#MAX_BYTES}. */
  private static final int MAX_BYTES = 3000;

  /** Of one limit in the metadata, with its key and tags. */
  private static final int LIMIT_BYTES = 32;

  private final List<FieldViolation> found = new ArrayList<>();
  private final Map<String, String> limitsByKey = new LinkedHashMap<>();
  private int bytes;
  private int omitted;

  /** Adds a fault that has no code of its own. Pages show its description, in any language. */
  public void add(String field, String description) {
    add(field, description, ViolationCode.INVALID);
  }

  public void add(String field, InvalidTextException fault) {
    add(field, String.valueOf(fault.getMessage()), fault.code());
  }

  /**
   * Adds a violation.
   *
   * @param field path in the request, for example {@code event.prices[2].price}
   * @param limits the values of {@link ViolationCode#limits}
   */
  public void add(String field, String description, ViolationCode code, long... limits) {
    if (limits.length != code.limits().size()) {
      throw new IllegalArgumentException(code + " needs " + code.limits());
    }
    bytes +=
        ApiErrors.TruncatedError.utf8Bytes(field + description + code)
            + limits.length * LIMIT_BYTES;
    if (!found.isEmpty() && bytes > MAX_BYTES) {
      omitted++;
      return;
    }
    for (int i = 0; i < limits.length; i++) {
      limitsByKey.put(code.limits().get(i) + "_" + found.size(), Long.toString(limits[i]));
    }
    found.add(
        FieldViolation.newBuilder()
            .setField(field)
            .setDescription(description)
            .setReason(code.name())
            .build());
  }

  public boolean isEmpty() {
    return found.isEmpty();
  }

  /** Throws INVALID_ARGUMENT if there are violations. */
  public void check() {
    if (!found.isEmpty()) {
      throw toError(ErrorReason.FIELD_INVALID);
    }
  }

  ApiErrors.CallException toError(ErrorReason reason) {
    var sent = new ArrayList<>(found);
    if (omitted > 0) {
      sent.add(FieldViolation.newBuilder().setDescription("and " + omitted + " more").build());
    }
    return ApiErrors.badRequest(reason, sent, limitsByKey);
  }

  /** Returns the value; adds a violation if it is blank or too long. */
  public String required(String field, String value, int maxLength) {
    if (value.isBlank()) {
      add(field, "is required", ViolationCode.REQUIRED);
    }
    return limited(field, value, maxLength);
  }

  /** Returns the name as {@link Names#read} cleans it; adds a violation if it cannot. */
  public String name(String field, String value, int maxLength) {
    if (Characters.trim(value).isEmpty()) {
      add(field, "is required", ViolationCode.REQUIRED);
    }
    return optionalName(field, value, maxLength);
  }

  /** As {@link #name}, but it may be empty. */
  public String optionalName(String field, String value, int maxLength) {
    return cleaned(field, value, maxLength, Names::readOptional);
  }

  /** As {@link #optionalName}, but it may have several lines. */
  public String lines(String field, String value, int maxLength) {
    return cleaned(field, value, maxLength, Names::readLines);
  }

  /** As {@link #lines}, but control characters are dropped. */
  public String document(String field, String value, int maxLength) {
    return cleaned(field, value, maxLength, Names::readDocument);
  }

  /** As {@link #lines}, but it must not be empty. */
  public String requiredLines(String field, String value, int maxLength) {
    if (Characters.trim(value).isEmpty()) {
      add(field, "is required", ViolationCode.REQUIRED);
    }
    return lines(field, value, maxLength);
  }

  private String cleaned(String field, String value, int maxLength, UnaryOperator<String> reader) {
    try {
      return limited(field, reader.apply(value), maxLength);
    } catch (InvalidTextException e) {
      add(field, e);
      return value;
    }
  }

  /** Returns the value; adds a violation if it is too long. */
  public String limited(String field, String value, int maxLength) {
    if (value.length() > maxLength) {
      add(
          field,
          "has " + value.length() + " characters; at most " + maxLength + " are allowed",
          ViolationCode.TOO_LONG,
          maxLength);
    }
    return value;
  }
}
