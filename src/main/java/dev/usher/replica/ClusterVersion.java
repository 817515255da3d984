package dev.usher.replica;

/**
 * Versions of what a group's log and snapshots may contain. Each group has a version in its log.
 * Its leader raises it when all members support a later one, so that nodes of two releases can work
 * side by side during an upgrade.
 *
 * <p>Anything that an older release would not understand, or would decide differently, takes effect
 * only from a new version on. A release adds at most one version. {@link ClusterFeature} and the
 * protos say what each has.
 */
public final class ClusterVersion {
  /** Nodes that do not report a version support this one, and logs start with it. */
  public static final int V1 = 1;

  public static final int V2 = 2;
  public static final int V3 = 3;
  public static final int V4 = 4;
  public static final int V5 = 5;
  public static final int V6 = 6;
  public static final int V7 = 7;
  public static final int V8 = 8;
  public static final int V9 = 9;
  public static final int V10 = 10;
  public static final int V11 = 11;
  public static final int V12 = 12;

  /** The newest version that this program supports. */
  public static final int NEWEST = V12;

  private ClusterVersion() {}
}
