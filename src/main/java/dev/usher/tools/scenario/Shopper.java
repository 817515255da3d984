package dev.usher.tools.scenario;

import dev.usher.api.booking.v1.Booking;

/** Somebody who buys one seat after another, in one of the ways to sell. */
public interface Shopper {
  /** Buys a seat, or throws if the sale is refused or no node answers. */
  Booking book(String event, String seat);

  /** Returns the same shopper, who starts its calls at another node. */
  Shopper startingAt(int node);
}
