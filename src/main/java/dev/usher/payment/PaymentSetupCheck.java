package dev.usher.payment;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** Tries the node's payment settings at the provider. Never moves or reserves real money. */
@FunctionalInterface
public interface PaymentSetupCheck {
  enum Status {
    OK,
    /** Payments work, but not as well as they could. */
    WARNING,
    FAILED,
    /** The check was not tried, because of another finding. */
    SKIPPED
  }

  /**
   * @param message for people: what was found, and the next step if there is one
   */
  record Finding(String subject, Status status, String message) {}

  /**
   * Makes a test payment and voids it. The stage never fails.
   *
   * @param userId of the caller, kept with the payment
   */
  CompletionStage<List<Finding>> run(String userId, long amountMinor, String currency);
}
