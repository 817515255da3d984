package dev.usher.seats.core;

import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ClusterVersion;

/** The cluster version of a seat group at the entry that is being applied. */
public final class GroupVersion {
  private int number = ClusterVersion.V1;

  public boolean has(ClusterFeature feature) {
    return feature.isOn(number);
  }

  public int number() {
    return number;
  }

  void set(int version) {
    number = version;
  }
}
