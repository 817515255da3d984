package dev.usher.replica;

import dev.usher.raft.Bytes;

/**
 * A command for a group's log.
 *
 * @param requestKey identifies the request, at most 256 characters. Requests with the same key are
 *     applied once and get the same outcome for 24 hours. Begins with the account and a slash: the
 *     results kept per account are limited. Empty: not deduplicated
 * @param fingerprint hash of the request's parameters, at most 64 bytes. The same key with another
 *     fingerprint is rejected
 * @param command in the state machine's encoding, at most 4 MiB
 * @param isIdempotent the command may be applied more than once, so it is retried without a request
 *     key. Only the proposing node knows this; it is not in the log
 */
public record Proposal(String requestKey, Bytes fingerprint, Bytes command, boolean isIdempotent) {
  public static final int MAX_REQUEST_KEY_CHARS = 256;
  public static final int MAX_FINGERPRINT_BYTES = 64;
  public static final int MAX_COMMAND_BYTES = 4 << 20;

  public Proposal(String requestKey, Bytes fingerprint, Bytes command) {
    this(requestKey, fingerprint, command, false);
  }

  /** A command whose result is decided by the state it finds, however often it is applied. */
  public static Proposal idempotent(Bytes command) {
    return new Proposal("", Bytes.EMPTY, command, true);
  }

  /** Whether it may be proposed again when its outcome is unknown. */
  public boolean isRepeatable() {
    return isIdempotent || !requestKey.isEmpty();
  }

  public Proposal {
    if (requestKey.length() > MAX_REQUEST_KEY_CHARS) {
      throw new IllegalArgumentException(
          "a request key has at most "
              + MAX_REQUEST_KEY_CHARS
              + " characters, this one has "
              + requestKey.length());
    }
    if (fingerprint.size() > MAX_FINGERPRINT_BYTES) {
      throw new IllegalArgumentException(
          "a fingerprint has at most "
              + MAX_FINGERPRINT_BYTES
              + " bytes, this one has "
              + fingerprint.size());
    }
    if (command.size() > MAX_COMMAND_BYTES) {
      throw new IllegalArgumentException(
          "a command has at most " + MAX_COMMAND_BYTES + " bytes, this one has " + command.size());
    }
  }
}
