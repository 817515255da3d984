package dev.usher.raft;

import java.util.regex.Pattern;

/**
 * The identity of a data directory, generated at its first use. A voter whose disk was wiped has
 * forgotten its votes and entries, so it must not be counted as the old voter, although its node id
 * is the same (KAFKA-20740).
 *
 * <p>The id also shows how the directory was created. A <b>founder</b> is in its group's first
 * configuration, which has no directory ids. A <b>joiner</b> is added later, together with its
 * directory id.
 *
 * @param value 0 to 63 characters of {@code A-Z a-z 0-9 -}; empty if unknown
 */
public record DataDirectoryId(String value) {
  private static final Pattern FORM = Pattern.compile("[A-Za-z0-9-]{0,63}");

  private static final String JOINER_PREFIX = "join-";

  public static final DataDirectoryId UNKNOWN = new DataDirectoryId("");

  public DataDirectoryId {
    if (!FORM.matcher(value).matches()) {
      throw new IllegalArgumentException(
          "invalid directory id '" + value + "': use up to 63 of A-Z, a-z, 0-9 and '-'");
    }
  }

  public static DataDirectoryId ofFounder(String unique) {
    return new DataDirectoryId(unique);
  }

  public static DataDirectoryId ofJoiner(String unique) {
    return new DataDirectoryId(JOINER_PREFIX + unique);
  }

  public boolean isKnown() {
    return !value.isEmpty();
  }

  /**
   * True if a member recorded with this directory can have the other one. If this one is unknown,
   * the member is a founder, so any founder's directory matches and no joiner's does. That rejects
   * a wiped disk even on nodes whose log does not have the old directory id yet.
   */
  public boolean isCompatibleWith(DataDirectoryId other) {
    if (!other.isKnown()) {
      return true;
    }
    return isKnown() ? equals(other) : !other.value.startsWith(JOINER_PREFIX);
  }

  @Override
  public String toString() {
    return isKnown() ? value : "unknown";
  }
}
