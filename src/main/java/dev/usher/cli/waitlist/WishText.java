package dev.usher.cli.waitlist;

import dev.usher.api.waitlist.v1.Wish;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Wishes as the command line prints them. */
final class WishText {
  private WishText() {}

  /** For example {@code 2 seats, Standard, side by side}. */
  static String terms(Wish wish) {
    int count = wish.getCount();
    if (!wish.getStandingAreaId().isEmpty()) {
      return count + " standing, " + wish.getStandingAreaDisplayName();
    }
    return Stream.of(
            count + (count == 1 ? " seat" : " seats"),
            wish.getCategory(),
            wish.getAccessible() ? "with a wheelchair space" : "",
            count > 1 && !wish.getAllowSplit() ? "side by side" : "")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }

  static String state(Wish wish, EventClock clock) {
    return switch (wish.getState()) {
      case STATE_WAITING -> "waiting, number " + wish.getPlace();
      case STATE_OFFERED ->
          "offered until " + clock.text(wish.getOfferExpireTime(), wish.getName());
      case STATE_BOOKED -> "booked";
      case STATE_LAPSED -> "offer not taken";
      case STATE_OVER_LIMIT -> "above the event's seat limit";
      case STATE_CLOSED -> "sale ended";
      case STATE_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  static String ofOwner(List<Wish> wishes, EventClock clock) {
    if (wishes.isEmpty()) {
      return "You are on no waiting list.";
    }
    var table = Table.of("EVENT", "WISH", "STATE");
    var offers = new StringBuilder();
    for (var wish : wishes) {
      var eventId = wish.getName().split("/", -1)[1];
      table.row(eventId, terms(wish), state(wish, clock));
      if (!wish.getHold().isEmpty()) {
        offers.append(
            "\nTake the offer: usher book %s --hold %s"
                .formatted(eventId, ShortNames.id(wish.getHold())));
      }
    }
    return table.render() + offers;
  }

  static String ofEvent(List<Wish> wishes, EventClock clock) {
    if (wishes.isEmpty()) {
      return "Nobody is on the waiting list.";
    }
    var table = Table.of("ID", "JOINED", "WHO", "WISH", "STATE");
    for (var wish : wishes) {
      table.row(
          ShortNames.id(wish.getName()),
          clock.text(wish.getCreateTime(), wish.getName()),
          wish.getUserEmail().isEmpty() ? "-" : wish.getUserEmail(),
          terms(wish),
          state(wish, clock));
    }
    return table.render();
  }
}
