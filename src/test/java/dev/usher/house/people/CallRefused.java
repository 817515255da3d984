package dev.usher.house.people;

import com.google.rpc.Code;
import java.util.Set;

/** An error of the API, or of the connection to a node. */
final class CallRefused extends RuntimeException {
  private static final long serialVersionUID = 1;
  private static final Set<Code> TEMPORARY = Set.of(Code.UNAVAILABLE, Code.DEADLINE_EXCEEDED);

  final Code code;
  final String reason;

  /** The amount that the error says is due, in cents. */
  long total = Long.MAX_VALUE;

  /** Whether the error says that no repetition will succeed. */
  boolean isFinal;

  CallRefused(Code code, String reason, String message) {
    super(reason + ": " + message, null, false, false);
    this.code = code;
    this.reason = reason;
  }

  /** As the command line decides. The call may have taken effect. */
  boolean isTemporary() {
    return TEMPORARY.contains(code) || reason.equals("OVERLOADED");
  }

  /** It says nothing about an earlier call with the same request id. */
  boolean isAboutTheCall() {
    return reason.equals("RATE_LIMITED") || reason.endsWith("_THROTTLED");
  }

  boolean deniesAccess() {
    return code == Code.UNAUTHENTICATED || code == Code.PERMISSION_DENIED || code == Code.NOT_FOUND;
  }
}
