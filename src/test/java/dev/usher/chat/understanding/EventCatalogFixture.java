package dev.usher.chat.understanding;

import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.VenueDetails;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Four events at two venues. */
public final class EventCatalogFixture {
  public static final EventCatalog CATALOG =
      new EventCatalog(
          List.of(
              event("hamlet-fri", "Hamlet", "Royal Theatre", "London", "2026-01-09T19:30:00Z"),
              event("hamlet-sat", "Hamlet", "Royal Theatre", "London", "2026-01-10T19:30:00Z"),
              event("jazz", "An Evening of Jazz", "Corn Hall", "Leeds", "2026-01-16T19:30:00Z"),
              event("tempest", "The Tempest", "Corn Hall", "Leeds", "2026-02-01T19:30:00Z")),
          Map.of(
              "hamlet-fri", List.of("Stalls", "Circle"),
              "hamlet-sat", List.of("Stalls", "Circle"),
              "jazz", List.of("Stalls"),
              "tempest", List.of("Stalls")));

  private EventCatalogFixture() {}

  private static SeatGroupView.Event event(
      String id, String name, String venue, String city, String start) {
    return new SeatGroupView.Event(
        EventRecord.newBuilder()
            .setEventId(id)
            .setDisplayName(name)
            .setVenueId(venue.replace(" ", "-"))
            .setVenue(VenueDetails.newBuilder().setDisplayName(venue).setCity(city))
            .setStartTimeMillis(Instant.parse(start).toEpochMilli())
            .setCurrency("GBP")
            .setPublished(true)
            .setSeatLimitPerBooking(6)
            .setRevision(1)
            .build(),
        PriceList.newBuilder()
            .addPrices(PriceRecord.newBuilder().setCategory("Premium").setPriceMinor(4500))
            .addPrices(PriceRecord.newBuilder().setCategory("Standard").setPriceMinor(2500))
            .build(),
        12,
        12);
  }
}
