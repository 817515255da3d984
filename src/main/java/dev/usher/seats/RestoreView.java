package dev.usher.seats;

import dev.usher.seats.proto.LostPaymentRecord;
import dev.usher.seats.proto.OpeningRecord;
import java.util.List;
import java.util.Optional;

/** What a seat group knows of restores. Only the first group has lost payments. */
public interface RestoreView {
  /** The label of the block with the seats of lost payments. */
  String BLOCK_LABEL = "Lost payments";

  int MAX_LOST_PAYMENTS = 50_000;

  /** Returns the default instance if the group was never opened after a restore. */
  OpeningRecord lastOpening();

  default long openedRevision() {
    return lastOpening().getRevision();
  }

  Optional<LostPaymentRecord> lostPayment(String paymentId);

  /** Those that are not resolved, by id. */
  List<LostPaymentRecord> lostPaymentsAfter(String paymentId, int limit);
}
