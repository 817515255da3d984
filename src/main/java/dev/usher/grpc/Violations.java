package dev.usher.grpc;

import com.google.rpc.BadRequest.FieldViolation;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Collects all problems of a request, so that the client gets them in one error. */
public final class Violations {
  /** With the message and in base64, less than {@link ApiErrors.TruncatedError#MAX_BYTES}. */
  private static final int MAX_BYTES = 3000;

  private final List<FieldViolation> found = new ArrayList<>();
  private int bytes;
  private int omitted;

  /**
   * Adds a violation.
   *
   * @param field path in the request, for example {@code event.prices[2].price}
   */
  public void add(String field, String description) {
    bytes +=
        ApiErrors.TruncatedError.utf8Bytes(field) + ApiErrors.TruncatedError.utf8Bytes(description);
    if (found.isEmpty() || bytes <= MAX_BYTES) {
      found.add(FieldViolation.newBuilder().setField(field).setDescription(description).build());
    } else {
      omitted++;
    }
  }

  boolean isEmpty() {
    return found.isEmpty();
  }

  /** Throws INVALID_ARGUMENT if there are violations. */
  public void check() {
    if (found.isEmpty()) {
      return;
    }
    var sent = new ArrayList<>(found);
    if (omitted > 0) {
      sent.add(FieldViolation.newBuilder().setDescription("and " + omitted + " more").build());
    }
    throw ApiErrors.violations(sent);
  }

  /** Returns the value; adds a violation if it is blank or too long. */
  public String required(String field, String value, int maxLength) {
    if (value.isBlank()) {
      add(field, "is required");
    }
    return limited(field, value, maxLength);
  }

  /** Returns the name as {@link Names#read} cleans it; adds a violation if it cannot. */
  public String name(String field, String value, int maxLength) {
    if (Characters.trim(value).isEmpty()) {
      add(field, "is required");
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

  /** As {@link #lines}, but it must not be empty. */
  public String requiredLines(String field, String value, int maxLength) {
    if (Characters.trim(value).isEmpty()) {
      add(field, "is required");
    }
    return lines(field, value, maxLength);
  }

  private String cleaned(String field, String value, int maxLength, UnaryOperator<String> reader) {
    try {
      return limited(field, reader.apply(value), maxLength);
    } catch (InvalidTextException e) {
      add(field, String.valueOf(e.getMessage()));
      return value;
    }
  }

  /** Returns the value; adds a violation if it is too long. */
  public String limited(String field, String value, int maxLength) {
    if (value.length() > maxLength) {
      add(field, "has " + value.length() + " characters; at most " + maxLength + " are allowed");
    }
    return value;
  }
}
