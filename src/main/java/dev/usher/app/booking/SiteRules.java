package dev.usher.app.booking;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.booking.v1.CreateBookingRequest;
import dev.usher.app.payment.ReturnAddresses;
import dev.usher.booking.BookingTerms.SiteTerms;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.seats.booking.Invoices;
import java.util.List;
import java.util.Optional;

/**
 * Decides which terms of a site a booking or an order gets. A site's own token names them in the
 * request. The session of a checkout link is in the buyer's hands, so it has them from its link.
 */
public record SiteRules(ReturnAddresses returnAddresses) {
  /**
   * @param in has the fields that CreateBooking and CreateOrder share
   * @param holdsField the request's field that has {@code holds}
   */
  public SiteTerms parse(
      CreateBookingRequest in, String holdsField, List<String> holds, CallContext call) {
    boolean isOfSite = call.isSiteBuyer() && !call.isByLink();
    var checkout = isOfSite ? checkoutOf(call) : Optional.<CheckoutTerms>empty();
    if (!isOfSite || checkout.isPresent()) {
      var problem = "is only for a token of CreateSiteSession";
      if (!in.getBuyerOrderNumber().isEmpty()) {
        call.fields().add("buyer_order_number", problem);
      }
      if (in.getWithoutMail()) {
        call.fields().add("without_mail", problem);
      }
    }
    if (checkout.isEmpty()) {
      return new SiteTerms(
          call.fields()
              .optionalName(
                  "buyer_order_number", in.getBuyerOrderNumber(), Invoices.MAX_ORDER_NUMBER_LENGTH),
          in.getWithoutMail(),
          returnAddresses.parse(in.getReturnUri(), call));
    }
    var bound = checkout.get();
    if (!in.getReturnUri().isEmpty()) {
      call.fields().add("return_uri", "must be empty, since the checkout link has its own");
    }
    if (holds.isEmpty() || !bound.getHoldsList().containsAll(holds)) {
      call.fields().add(holdsField, "must name only holds of the checkout link");
    }
    // The bank returns to the shop, where a failed payment can be tried again. The shop leads on.
    return new SiteTerms(bound.getBuyerOrderNumber(), bound.getWithoutMail(), "");
  }

  /** The check of the caller's session has brought this replica up to date. */
  private static Optional<CheckoutTerms> checkoutOf(CallContext call) {
    var caller = call.principal();
    return await(call.directory().replica().readStale(view -> view.sessionsOf(caller.userId())))
        .stream()
        .filter(session -> session.sessionId().equals(caller.sessionId()))
        .findAny()
        .orElseThrow(() -> ApiErrors.of(ErrorReason.SESSION_EXPIRED, "The session has ended."))
        .checkout();
  }
}
