package dev.usher.seats;

import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SubscriptionRow;
import java.util.List;
import java.util.Optional;

/**
 * The stored subscriptions, which only the first group has. A row alone does not say whether it
 * still counts, so most readers ask {@code SubscriptionReader}.
 */
public interface SubscriptionView {
  List<SubscriptionRow> ofHolder(String seriesId, String userId);

  List<SubscriptionRow> ofSeries(String seriesId);

  List<SubscriptionRow> ofUser(String userId);

  /**
   * Returns a series whose subscribers another one can renew. A deleted series is found while one
   * renews it, but has only its id and the dates of its subscriptions.
   */
  Optional<SeriesRecord> toRenew(String seriesId);

  /** Returns the refusal if the table cannot take that many new rows. */
  Optional<Refusal> checkRoom(int count);

  /** Whether the series' subscriptions from before cluster version 9 are stored. */
  boolean isGuessed(String seriesId);
}
