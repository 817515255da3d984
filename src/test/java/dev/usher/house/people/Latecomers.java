package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.told;

import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.house.model.ModelPurchase.Channel;
import dev.usher.house.model.ModelShow;
import dev.usher.house.model.ModelShow.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * People who come just before a deadline, and again just after it. The model fails a late success,
 * and the {@link RefusalJudge} an early refusal.
 */
record Latecomers(SimulatedHouse house, Patrons patrons, TicketOwners owners) {
  static final List<Deadline> DEADLINES =
      List.of(Deadline.SALE_END, Deadline.RETURN_END, Deadline.CODE_END, Deadline.RELEASE);

  private static final long EARLY_MS = 400;

  /** Blocks are released one after the other. */
  private static final long RELEASE_MS = 3_000;

  /** For the deadlines within that time from now. */
  List<Runnable> errands(Duration time) {
    var all = new ArrayList<Runnable>();
    for (var show : house.likelyShows()) {
      for (var deadline : DEADLINES) {
        long leftMs = show.latestMs(deadline) - house.loop.millis();
        if (leftMs > EARLY_MS && leftMs < time.toMillis() && !show.isCancelled()) {
          all.add(() -> come(leftMs - EARLY_MS, show, deadline));
          all.add(
              () -> come(leftMs + (deadline == Deadline.RELEASE ? RELEASE_MS : 0), show, deadline));
        }
      }
    }
    return all;
  }

  private void come(long inMs, ModelShow show, Deadline deadline) {
    house.sleep(Duration.ofMillis(inMs));
    if (deadline == Deadline.RETURN_END) {
      owners.giveBack(booking -> booking.show().equals(show));
    } else {
      patrons.withAccount(buyer -> hold(buyer, show, deadline));
    }
  }

  private void hold(Patron buyer, ModelShow show, Deadline deadline) {
    var request =
        CreateHoldRequest.newBuilder()
            .setParent(show.name())
            .setPromoCode(deadline == Deadline.CODE_END ? ModelShow.ENDING_CODE : "");
    if (deadline == Deadline.RELEASE) {
      request
          .getHoldBuilder()
          .addSeats(show.name() + "/seats/" + house.loop.anyOf(ModelShow.BLOCKED_SEATS));
    } else {
      request.getBestAvailableBuilder().setCount(1);
    }
    var purchase = house.model.begin(show, Channel.ONLINE, buyer.user, buyer.email);
    Hold hold = buyer.caller.call(request);
    purchase.useCode(hold.getPromoCode());
    purchase.checkQuote(told(hold.getTicketPricesList()));
    buyer.caller.call(DeleteHoldRequest.newBuilder().setName(hold.getName()));
  }
}
