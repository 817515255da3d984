package dev.usher.cli.event;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import dev.usher.api.catalog.v1.CategoryPrice;
import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import dev.usher.cli.term.Times;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Describes events: times with weekday and zone, and every price. */
public final class EventText {
  private final Event event;
  private final StringBuilder text = new StringBuilder();

  private EventText(Event event) {
    this.event = event;
  }

  /** One line for each fact. */
  public static String details(Event event) {
    var details = new EventText(event);
    details.line("Name", event.getDisplayName());
    details.line("Venue", venue(event));
    details.line("State", state(event));
    details.line("Reason", event.getCancellation().getReason());
    details.line("Run", event.getRun());
    details.times();
    details.line("Age", event.getMinimumAge() == 0 ? "" : event.getMinimumAge() + " and over");
    details.line("Seats", event.getFreeSeatCount() + " free of " + event.getSeatCount());
    details.line("Per booking", "at most " + event.getSeatLimitPerBooking() + " seats");
    details.prices();
    details.line("Picture", event.getPictureUri());
    var label = "Description";
    for (var line : event.getDescription().lines().filter(each -> !each.isBlank()).toList()) {
      details.line(label, line);
      label = "";
    }
    return details.text.toString();
  }

  private void times() {
    time("Start", event.getStartTime());
    time("Moved from", event.getMovedFromTime());
    time("Doors", event.getDoorsOpenTime());
    if (event.hasDuration()) {
      line("Length", Durations.toMinutes(event.getDuration()) + " minutes");
    }
    time("Sale starts", event.getSaleStartTime());
    time("Sale ends", event.getSaleEndTime());
    time("Returns end", event.getRefundEndTime());
    time("After the move", event.getMoveReturnEndTime(), "returns with fees until ");
  }

  private void prices() {
    line("Prices", prices(event.getPricesList()));
    for (var kind : event.getTicketKindsList()) {
      line(
          "Kind " + kind.getKindId(),
          kind.getDisplayName()
              + ": "
              + prices(kind.getPricesList())
              + (kind.getStaffOnly() ? "; box office only" : "")
              + (kind.getNeedsProof() ? "; needs proof" : ""));
    }
    if (event.hasFee()) {
      var kept = event.getKeepFeeOnReturn() ? ", kept when a buyer returns a ticket" : "";
      line("Fee", Amounts.text(event.getFee()) + " inside each price" + kept);
    }
    line("VAT", event.getVatPercent().isEmpty() ? "" : event.getVatPercent() + " %");
    line(
        "VAT of the fee",
        event.getFeeVatPercent().isEmpty() ? "" : event.getFeeVatPercent() + " %");
  }

  private static String prices(List<CategoryPrice> prices) {
    return prices.stream()
        .map(price -> price.getCategory() + " " + Amounts.text(price.getPrice()))
        .collect(Collectors.joining(", "));
  }

  private void time(String label, Timestamp time) {
    time(label, time, "");
  }

  private void time(String label, Timestamp time, String prefix) {
    if (!time.equals(Timestamp.getDefaultInstance())) {
      line(label, prefix + EventClock.text(time, event));
    }
  }

  private void line(String label, String value) {
    if (!value.isEmpty()) {
      text.append(Table.oneLine("  %-15s %s".formatted(label, value))).append('\n');
    }
  }

  /** Earliest first. */
  static String table(List<Event> events) {
    var table = Table.of("EVENT", "NAME", "VENUE", "START", "FREE", "SEATS", "STATE");
    for (var event : byStart(events)) {
      table.row(
          ShortNames.id(event.getName()),
          event.getDisplayName(),
          venue(event),
          EventClock.text(event.getStartTime(), event),
          event.getFreeSeatCount(),
          event.getSeatCount(),
          state(event));
    }
    return table.render();
  }

  static List<Event> byStart(List<Event> events) {
    return events.stream()
        .sorted(Comparator.comparing(event -> Times.instant(event.getStartTime())))
        .toList();
  }

  private static String venue(Event event) {
    String venue =
        event.getVenueDisplayName().isEmpty()
            ? ShortNames.id(event.getVenue())
            : event.getVenueDisplayName();
    return event.getCity().isEmpty() ? venue : venue + ", " + event.getCity();
  }

  private static String state(Event event) {
    var state = ShortNames.label(event.getState());
    if (event.getState() != Event.State.STATE_PUBLISHED) {
      return state
          + (event.getState() == Event.State.STATE_DRAFT && event.getPaused() ? ", paused" : "");
    }
    return switch (event.getSaleState()) {
      case SALE_STATE_NOT_STARTED ->
          state + (event.getPaused() ? ", sale paused and not started" : ", sale not started");
      case SALE_STATE_PAUSED -> state + ", sale paused";
      case SALE_STATE_ENDED -> state + ", sale ended";
      case SALE_STATE_OPEN, SALE_STATE_UNSPECIFIED, UNRECOGNIZED -> state;
    };
  }

  /** Says whether buyers can book, the details, and the next step. */
  static String withSale(Event event) {
    var id = ShortNames.id(event.getName());
    boolean isOpen =
        event.getSaleState() == Event.SaleState.SALE_STATE_OPEN
            || event.getSaleState() == Event.SaleState.SALE_STATE_UNSPECIFIED;
    return isOpen
        ? "%s is on sale with %d seats%n%s→ Show them: usher seats %s"
            .formatted(id, event.getSeatCount(), details(event), id)
        : "%s is not on sale (%s)%n%s".formatted(id, state(event), details(event));
  }
}
