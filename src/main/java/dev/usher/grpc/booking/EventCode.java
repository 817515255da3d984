package dev.usher.grpc.booking;

import dev.usher.grpc.CallContext;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.event.EventRows;
import dev.usher.seats.promo.PromoCodeRules;
import dev.usher.seats.proto.PromoCodeStatus;
import java.util.List;

/** A promo code with its event. Many events can have a code that is spelled the same. */
record EventCode(SeatGroupView.Event event, PromoCodeStatus code) {
  /** At all events that the caller may see, from this node's replicas. */
  static List<EventCode> findAll(String key, CallContext call) {
    return call.readAllStale(view -> find(view, key)).stream()
        .filter(each -> each.event.published() || call.canSeeDrafts())
        .filter(each -> call.eventsInScope().test(each.event.eventId()))
        .toList();
  }

  private static List<EventCode> find(SeatGroupView view, String key) {
    return view.promoCodesWithKey(key).stream()
        .map(code -> new EventCode(view.event(code.getCode().getEventId()).orElseThrow(), code))
        .toList();
  }

  boolean isUsable(long nowMs) {
    return event.saleState(nowMs) != EventRows.SaleState.ENDED
        && PromoCodeRules.checkUse(code, nowMs, 1).isEmpty();
  }
}
