package dev.usher.e2e;

import static dev.usher.e2e.BrowserBuyer.click;
import static dev.usher.e2e.PageText.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.FieldMaskUtil;
import com.google.protobuf.util.Timestamps;
import com.google.type.Money;
import com.microsoft.playwright.Page;
import dev.usher.api.catalog.v1.CancelEventRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.TicketKind;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A buyer in a real browser, while the organizer changes the event. */
@OnOneNode
class ChangingEventIT {
  @Test
  void thePagesStayRightFromTheAnnouncementToTheEnd(EndToEndFixture fixture) throws IOException {
    try (var buyer = new BrowserBuyer(fixture)) {
      var event = DemoPageIT.saleOfTheatre(fixture, "changing").event();

      var tab = waitForTheSale(fixture, event, buyer);
      buyOneReduced(tab);
      assertThat(buyer.charges())
          .singleElement()
          .satisfies(charge -> assertThat(charge.path("amount").asLong()).isEqualTo(6500));
      returnOne(tab);
      move(fixture, event, tab);
      pause(fixture, event, buyer);
      cancel(fixture, event, tab);

      assertThat(buyer.scriptErrors).isEmpty();
    }
  }

  private static Page waitForTheSale(EndToEndFixture fixture, Event event, BrowserBuyer buyer) {
    var reduced =
        TicketKind.newBuilder()
            .setKindId("reduced")
            .setDisplayName("Student <b>")
            .setNeedsProof(true);
    event
        .getPricesList()
        .forEach(price -> reduced.addPrices(price.toBuilder().setPrice(euros(20))));
    update(
        fixture,
        event.toBuilder()
            .setTimeZone("Asia/Tokyo")
            .setStartTime(time(Instant.parse("2040-03-01T11:00:00Z")))
            .setDescription("An opera in two acts.\n<i>Sung in German.</i>")
            .addTicketKinds(reduced)
            .setFee(euros(2))
            .setKeepFeeOnReturn(true)
            .setSaleStartTime(time(Instant.now().plus(Duration.ofDays(1)))),
        "time_zone",
        "start_time",
        "description",
        "ticket_kinds",
        "fee",
        "keep_fee_on_return",
        "sale_start_time");

    var tab = buyer.openTab(event.getName());
    tab.getByText("The sale has not started yet").waitFor();
    tab.getByText("1 March 2040, 20:00").waitFor();
    assertShows(tab.locator("main"), "<i>Sung in German.</i>").doesNotContain("Find the best");
    assertThat(Chromium.barriers(tab)).isEmpty();

    update(fixture, event.toBuilder(), "sale_start_time");
    return tab;
  }

  private static void buyOneReduced(Page tab) {
    click(tab, "Find the best seats");
    click(tab, "Reserve 2 seats");
    tab.locator(".kinds select").first().selectOption("reduced");
    tab.locator(".total").getByText("€65").waitFor();
    assertShows(tab.locator(".checkout"), "fees of €4", "bring your proof");
    assertThat(Chromium.barriers(tab)).isEmpty();
    BrowserBuyer.pay(tab, BrowserBuyer.GOOD_CARD);
    tab.locator(".ticket").getByText("Student <b> · €20").waitFor();
  }

  private static void returnOne(Page tab) {
    click(tab, "Return this ticket");
    tab.getByText("You get €18 back. Fees of €2 are not refunded.").waitFor();
    click(tab, "Return the ticket");
    tab.getByText("We have refunded €18").waitFor();
    assertThat(tab.locator(".ticket").count()).isOne();
  }

  private static void move(EndToEndFixture fixture, Event event, Page tab) {
    update(
        fixture,
        event.toBuilder().setStartTime(time(Instant.parse("2040-03-08T11:00:00Z"))),
        "start_time");

    tab.reload();
    tab.getByText("This event has moved").waitFor();
    assertShows(tab.getByText("It now takes place on"), "8 March 2040");
    assertShows(tab.locator(".ticket"), "8 March 2040, 20:00");
    click(tab, "Cancel this booking");
    tab.getByText("You get €45 back.").waitFor();
    click(tab, "Keep the tickets");
  }

  private static void pause(EndToEndFixture fixture, Event event, BrowserBuyer buyer) {
    update(fixture, event.toBuilder().setPaused(true), "paused");

    var tab = buyer.openTab("?view=calendar&q=Magic+Flute");
    tab.getByText("Sale paused").click();
    tab.getByText("The sale is paused").waitFor();
  }

  private static void cancel(EndToEndFixture fixture, Event event, Page tab) {
    var request =
        CancelEventRequest.newBuilder().setName(event.getName()).setReason("The hall is flooded.");
    fixture.sale().operator().call(CatalogServiceGrpc.getCancelEventMethod(), request.build());

    tab.reload();
    tab.getByText("The hall is flooded.").waitFor();
    tab.getByText("We have refunded €6").waitFor();
    assertThat(tab.locator(".ticket").count()).isZero();
  }

  private static void update(EndToEndFixture fixture, Event.Builder event, String... fields) {
    var request =
        UpdateEventRequest.newBuilder()
            .setEvent(event.clearEtag())
            .setUpdateMask(FieldMaskUtil.fromStringList(List.of(fields)));
    fixture.sale().operator().call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
  }

  private static Money euros(int units) {
    return Money.newBuilder().setCurrencyCode("EUR").setUnits(units).build();
  }

  private static Timestamp time(Instant instant) {
    return Timestamps.fromMillis(instant.toEpochMilli());
  }
}
