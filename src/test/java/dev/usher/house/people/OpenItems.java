package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;

import com.google.type.Money;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.counter.v1.CounterBooking;
import dev.usher.api.counter.v1.ListOpenInvoicesRequest;
import dev.usher.api.counter.v1.ListOpenInvoicesResponse;
import dev.usher.api.counter.v1.ListPayoutsDueRequest;
import dev.usher.api.counter.v1.ListPayoutsDueResponse;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The lists of open amounts, by the name of the booking or order. Staff who are refused an amount
 * look at them again, since a refund or a set-off may have arrived in the background.
 */
record OpenItems(ApiCaller staff) {
  Map<String, Long> invoices() {
    ListOpenInvoicesResponse listed =
        staff.call(ListOpenInvoicesRequest.newBuilder().setParent("events/-").setPageSize(100));
    return amounts(listed.getBookingsList(), each -> each.getCounter().getPaymentDue());
  }

  Map<String, Long> payouts() {
    ListPayoutsDueResponse listed =
        staff.call(ListPayoutsDueRequest.newBuilder().setParent("events/-").setPageSize(100));
    return amounts(listed.getBookingsList(), each -> each.getCounter().getPayoutDue());
  }

  private static Map<String, Long> amounts(
      List<CounterBooking> listed, Function<Booking, Money> amount) {
    var all = new LinkedHashMap<String, Long>();
    listed.forEach(
        each -> all.put(each.getBooking().getName(), cents(amount.apply(each.getBooking()))));
    return all;
  }

  /** Whether a payment was refused because the invoice now has another amount open. */
  boolean hasOtherInvoice(CallRefused refused, String name, long seen) {
    return refused.reason.matches("PRICE_CHANGED|NOT_RESERVED")
        && invoices().getOrDefault(name, 0L) != seen;
  }

  /** Whether a payout was refused because another amount is due now. */
  boolean hasOtherPayout(CallRefused refused, String name, long seen) {
    return refused.reason.matches("PRICE_CHANGED|NO_PAYOUT_DUE")
        && payouts().getOrDefault(name, 0L) != seen;
  }
}
