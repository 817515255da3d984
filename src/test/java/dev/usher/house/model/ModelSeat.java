package dev.usher.house.model;

import java.util.HashMap;
import java.util.Map;

/** One person's part of a subscription. It stays the same object when its seat or kind changes. */
final class ModelSeat {
  /**
   * What a ticket is for.
   *
   * @param share the part of the series' price with which the ticket was issued
   */
  record Claim(ModelSeat holder, ModelShow date, long share) {}

  /** Empty if the subscriber has another seat at each date. */
  String seat;

  String category;
  String kind;
  Map<ModelShow, Long> shares = new HashMap<>();

  /** Another system has set this seat's price, so no other seat gets its shares. */
  boolean isImported;

  ModelSeat(String seat, String category, String kind) {
    this.seat = seat;
    this.category = category;
    this.kind = kind;
  }

  /** Whether a seat of the same category and kind has another share at one of this seat's dates. */
  boolean contradicts(ModelSeat other) {
    return category.equals(other.category)
        && kind.equals(other.kind)
        && shares.entrySet().stream()
            .anyMatch(own ->
                !other.shares.getOrDefault(own.getKey(), own.getValue()).equals(own.getValue()));
  }
}
