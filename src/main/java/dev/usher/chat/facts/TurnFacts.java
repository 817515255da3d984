package dev.usher.chat.facts;

import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Price;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.SeatAccess;
import java.util.List;
import java.util.Map;

/**
 * What one turn knows besides the conversation and the catalog.
 *
 * @param plans by event id
 */
public record TurnFacts(
    Caller caller,
    ShownPage page,
    Map<String, SeatPlan> plans,
    BoxOfficeContact contact,
    boolean hasWaitlists) {
  public static final TurnFacts NONE =
      new TurnFacts(Caller.ACCOUNT, ShownPage.NONE, Map.of(), BoxOfficeContact.NONE, false);

  /** Who sends a message. */
  public enum Caller {
    /** Has no session: can ask, but neither hold seats nor see bookings. */
    VISITOR,
    /** Can hold seats, and pays for them at the checkout. */
    GUEST,
    ACCOUNT
  }

  /** What the caller is looking at. An id is empty if the page shows no such thing. */
  public record ShownPage(String eventId, String bookingId) {
    public static final ShownPage NONE = new ShownPage("", "");

    public boolean shows(String event, String booking) {
      return eventId.equals(event) && bookingId.equals(booking);
    }
  }

  /** Empty if the event no longer exists. */
  public SeatPlan plan(String eventId) {
    return plans.getOrDefault(eventId, SeatPlan.EMPTY);
  }

  /** The prices that anybody can get, so not those of categories with companion seats only. */
  public List<Long> openPricesMinor(Event event) {
    var seats = plan(event.eventId()).definition().getSeatsList();
    var open =
        event.prices().stream()
            .filter(
                price ->
                    seats.stream()
                        .anyMatch(
                            seat ->
                                seat.getCategory().equals(price.category())
                                    && seat.getAccess() != SeatAccess.SEAT_ACCESS_COMPANION))
            .toList();
    return (open.isEmpty() ? event.prices() : open).stream().map(Price::priceMinor).toList();
  }
}
