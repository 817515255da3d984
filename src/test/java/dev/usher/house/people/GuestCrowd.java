package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.untilRefused;

import dev.usher.api.auth.v1.CreateGuestSessionRequest;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelShow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;

/** Many guests who want one show at the same moment, and a script among them. */
record GuestCrowd(SimulatedHouse house, Patrons patrons, Shoppers shoppers) {
  private static final int GUESTS = 30;

  /** The day's faults, the wait in the lines and a purchase take less together. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  /** The shipped limit of new guests from one address. */
  private static final int SESSION_BURST = 60;

  private static final Duration SESSION_INTERVAL = Duration.ofSeconds(6);

  void come() {
    var show = shoppers.showForGuests();
    house.story.tell("FAULT", "a crowd comes for " + show.name());
    var errands = new ArrayList<Runnable>(Collections.nCopies(GUESTS, () -> buy(show)));
    errands.add(this::runAScript);
    house.together(errands);
    house.count(Reached.CROWD_IS_SERVED);
  }

  private void buy(ModelShow show) {
    house.sleep(house.loop.between(Duration.ZERO, Duration.ofMillis(200)));
    long startMs = house.loop.millis();
    untilRefused(() -> patrons.occupy(patrons.newGuest(), guest -> shoppers.shop(guest, show)));
    Expect.that(
        house.loop.millis() - startMs < MAX_WAIT.toMillis(),
        "a guest of the crowd for %s has waited since %s",
        show.name(),
        Instant.ofEpochMilli(startMs));
  }

  /** Makes guests at one node until it is limited. A node that restarts forgets its counts. */
  private void runAScript() {
    var script = new ApiCaller(house, "script" + house.nextNumber());
    int node = house.upTo(house.cluster.nodes().size()) - 1;
    var process = house.cluster.nodes().get(node).process();
    long startMs = house.loop.millis();
    for (int made = 0; process.isAlive(); ) {
      long allowed = SESSION_BURST + (house.loop.millis() - startMs) / SESSION_INTERVAL.toMillis();
      Expect.that(made <= allowed, "%s has made %d guests at one node", script.name, made);
      script.sendNextTo(node);
      try {
        script.callOnce(CreateGuestSessionRequest.newBuilder());
        made++;
      } catch (CallRefused refused) {
        if (refused.isAboutTheCall()) {
          house.count(Reached.SCRIPT_IS_LIMITED);
          return;
        }
        house.hesitate();
      }
    }
  }
}
