package dev.usher.grpc.service;

import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.Event;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.payment.stripe.StripeCurrency;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.PriceRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The prices in a request for an event.
 *
 * @param prices minor units by category, in the order of the request
 */
record EventPrices(String currency, Map<String, Long> prices) {
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_PRICES = 200;

  static EventPrices parse(Event event, Violations violations) {
    var prices = new LinkedHashMap<String, Long>();
    if (event.getPricesCount() == 0 || event.getPricesCount() > MAX_PRICES) {
      violations.add("event.prices", "must be 1 to " + MAX_PRICES);
      return new EventPrices("", prices);
    }
    var currency = event.getPrices(0).getPrice().getCurrencyCode();
    for (int i = 0; i < event.getPricesCount(); i++) {
      var price = event.getPrices(i);
      var field = "event.prices[" + i + "]";
      violations.required(field + ".category", price.getCategory(), MAX_NAME_LENGTH);
      long minor =
          MoneyCodec.parse(price.getPrice(), field + ".price", violations)
              .map(MoneyCodec.Amount::minor)
              .orElse(0L);
      if (!price.getPrice().getCurrencyCode().equals(currency)) {
        violations.add(field + ".price", "must have the currency of the first price");
      } else {
        StripeCurrency.whyNotChargeable(minor, currency)
            .ifPresent(
                cause ->
                    violations.add(
                        field + ".price", "cannot be charged in " + currency + ": " + cause));
      }
      if (prices.put(price.getCategory(), minor) != null) {
        violations.add(field + ".category", "is a duplicate");
      }
    }
    return new EventPrices(currency, prices);
  }

  /** Adds violations unless the prices match the categories of the venue. */
  void checkCategories(SeatGroupView.Venue venue, Violations violations) {
    var unpriced = new ArrayList<>(venue.categories());
    unpriced.removeAll(prices.keySet());
    if (!unpriced.isEmpty()) {
      violations.add(
          "event.prices", "must have a price for the categories " + String.join(", ", unpriced));
    }
    var unknown = new ArrayList<>(prices.keySet());
    unknown.removeAll(new HashSet<>(venue.categories()));
    if (!unknown.isEmpty()) {
      violations.add(
          "event.prices",
          "have categories that "
              + ResourceNames.venue(venue.venueId())
              + " does not have: "
              + String.join(", ", unknown));
    }
  }

  void addTo(CreateEvent.Builder command) {
    command.setCurrency(currency);
    prices.forEach(
        (category, minor) ->
            command.addPrices(PriceRecord.newBuilder().setCategory(category).setPriceMinor(minor)));
  }

  static void toProto(SeatGroupView.Event event, Event.Builder out) {
    for (var price : event.prices()) {
      out.addPrices(
          CategoryPrice.newBuilder()
              .setCategory(price.category())
              .setPrice(MoneyCodec.toProto(price.priceMinor(), event.currency())));
    }
  }
}
