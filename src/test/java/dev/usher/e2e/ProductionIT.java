package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import dev.usher.api.booking.v1.BlockSeatsRequest;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListPromoCodesRequest;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.PromoCode;
import dev.usher.api.booking.v1.UpdatePromoCodeRequest;
import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.UpdateEventRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.e2e.BrowserOffice.RowsOfHall;
import dev.usher.seats.SeatLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** An organizer looks after a run of ten dates as one thing, in a real browser. */
@OnOneNode
class ProductionIT {
  private BrowserOffice office;
  private UsherClient colleague;

  @Test
  void blocksPricesAndCodesApplyToChosenDates(EndToEndFixture fixture) {
    var layout = fixture.cluster().layout();
    var page = fixture.browser().open(fixture.site() + "/office");
    var scriptErrors = new ArrayList<String>();
    page.onPageError(scriptErrors::add);
    office = BrowserOffice.logIn(page, layout.operatorEmail(), layout.operatorPassword());
    colleague = fixture.sale().operator();

    createTenDates();
    blockTheSameSeatsInADozenClicks();
    changeACodeWhileAColleagueDoes();
    changeOnePriceOfOneKind();
    addADateThatOverlaps();
    removeTheCodeAndTheBlock();
    blockASeatWhileOneDateHasNoRoom();

    assertThat(scriptErrors).isEmpty();
  }

  private void createTenDates() {
    office.drawHall(
        "Repertory stage", "Europe/Berlin", List.of(new RowsOfHall("Stalls", "A-C", "8", "Seat")));
    office.link("New event").click();
    office.field("Start: Date").fill("2043-03-01");
    office.field("Start: Time").fill("20");
    office.field("Name").fill("Danton");
    office.field("Repeat").check();
    office.field("Last day").fill("2043-05-03");
    office.field("Seat").fill("40");
    for (var kind : List.of("Reduced", "School")) {
      office.button("Add a kind of ticket").click();
      office.page().locator("[name^=ticketKinds]").last().fill(kind);
      office.field("Seat").last().fill("20");
    }
    office.button("Create 10 drafts").click();
    office.link("Add dates").waitFor();
  }

  private void openTheRun() {
    office.link("Events").click();
    office.page().locator(".event-name").getByText("Danton").click();
  }

  private void blockTheSameSeatsInADozenClicks() {
    var page = office.page();
    page.evaluate(
        "window.steps = 0; for (const type of ['pointerdown', 'keydown'])"
            + " addEventListener(type, () => window.steps++, true)");

    openTheRun();
    office.link("Seats").click();
    for (int seat = 0; seat < 2; seat++) {
      page.locator(".plan-view canvas").press("ArrowRight");
      page.keyboard().press("Enter");
    }
    office.button("Block 2 seats…").click();
    office.field("Label").fill("press");
    office.button("All 10 dates").click();
    office.confirm("Block");

    assertThat((int) page.evaluate("window.steps")).isBetween(1, 12);
    assertThat(dates()).hasSize(10).allMatch(date -> date.getFreeSeatCount() == 22);
  }

  private void changeACodeWhileAColleagueDoes() {
    office.link("Promo codes").click();
    office.button("New code").click();
    office.field("Code").fill("SPRING");
    office.field("Percent off").fill("10");
    chooseAllDatesButTheLast(10);
    office.confirm("Save");
    assertThat(codes(dates().getLast())).isEmpty();

    office.button("Edit").click();
    office.field("Percent off").fill("50");
    office.button("All 10 dates").click();
    var theirs = codes(dates().getFirst()).getFirst().toBuilder().setTicketLimit(10);
    colleague.call(
        BookingServiceGrpc.getUpdatePromoCodeMethod(),
        UpdatePromoCodeRequest.newBuilder()
            .setParent(theirs.getEvent())
            .setPromoCode(theirs)
            .build());
    office.button("Save for 10 dates").click();
    office.page().getByText("Not saved yet").waitFor();
    office.confirm("Save for 10 dates");

    assertThat(dates())
        .flatMap(this::codes)
        .allMatch(code -> code.getDiscount().getPercent().equals("50"))
        .map(PromoCode::getTicketLimit)
        .containsExactly(10, 0, 0, 0, 0, 0, 0, 0, 0, 10);
  }

  private void chooseAllDatesButTheLast(int count) {
    office.button("All " + count + " dates").click();
    office.button("Chosen dates").click();
    office.page().locator(".choice-list input").last().uncheck();
  }

  private void changeOnePriceOfOneKind() {
    var page = office.page();
    change(
        1,
        date -> {
          date.addTicketKinds(
              date.getTicketKinds(0).toBuilder().setKindId("child").setDisplayName("Child"));
          date.getTicketKindsBuilder(0).getPricesBuilder(0).getPriceBuilder().setUnits(49);
        });
    openTheRun();
    office.link("Edit").click();
    assertThat(page.getByText("Reduced, Seat").textContent()).contains("8 Mar", "49.00");
    change(
        2, date -> date.getTicketKindsBuilder(1).getPricesBuilder(0).getPriceBuilder().setUnits(7));

    office.field("Seat").last().fill("9");
    office.button("Save for 10 dates").click();
    assertThat(page.getByRole(AriaRole.ALERT).textContent())
        .contains("15 Mar", "School, Seat", "7.00");
    assertThat(pricesOfKinds(dates().get(1))).containsExactly(49L, 20L, 20L);
    office.assertAccessible();
    office.button("Save for 10 dates").click();
    office.link("Add dates").waitFor();

    assertThat(pricesOfKinds(dates().get(1))).containsExactly(49L, 9L, 20L);
    assertThat(dates())
        .map(ProductionIT::pricesOfKinds)
        .filteredOn(List.of(20L, 9L)::equals)
        .hasSize(9);
  }

  private void addADateThatOverlaps() {
    office.link("Add dates").click();
    office.field("Start: Date").fill("2043-05-03");
    office.field("Start: Time").fill("20:30");
    office.button("Create the draft").click();
    assertThat(office.field("This is intended")).isFocused();
    office.field("This is intended").check();
    office.button("Create the draft").click();
    office.link("Add dates").waitFor();

    assertThat(dates())
        .hasSize(11)
        .allMatch(date -> date.getFreeSeatCount() == 22 && codes(date).size() == 1);
  }

  private void removeTheCodeAndTheBlock() {
    office.link("Codes").click();
    office.button("Delete…").click();
    chooseAllDatesButTheLast(11);
    office.confirm("Delete");
    office.link("Seats").click();
    office.button("Release…").click();
    office.button("All 11 dates").click();
    office.confirm("Release");

    assertThat(dates())
        .allMatch(date -> date.getFreeSeatCount() == 24)
        .flatMap(this::codes)
        .hasSize(1);
  }

  private void blockASeatWhileOneDateHasNoRoom() {
    var full = dates().getLast().getName();
    var request = ListSeatsRequest.newBuilder().setParent(full).build();
    var seats = colleague.call(BookingServiceGrpc.getListSeatsMethod(), request).getSeatsList();
    for (int i = 0; i < SeatLimits.MAX_BLOCKS_PER_EVENT; i++) {
      var block = BlockSeatsRequest.newBuilder().setParent(full).setLabel("guest " + i);
      block.getSelectorBuilder().addSeats(seats.get(i).getName());
      colleague.call(BookingServiceGrpc.getBlockSeatsMethod(), block.build());
    }

    office.page().locator(".plan-view canvas").press("ArrowRight");
    office.page().keyboard().press("Enter");
    office.button("Block 1 seat…").click();
    office.field("Label").fill("house");
    office.button("All 11 dates").click();
    office.button("Block").click();

    assertThat(office.page().getByRole(AriaRole.ALERT).textContent())
        .contains("3 May", "at most 20 blocks", "No date was changed.");
    assertThat(dates().getFirst().getFreeSeatCount()).isEqualTo(24);
  }

  private List<Event> dates() {
    var request = ListEventsRequest.newBuilder().setRun("danton").build();
    return colleague.call(CatalogServiceGrpc.getListEventsMethod(), request).getEventsList();
  }

  private void change(int index, Consumer<Event.Builder> edit) {
    var request = UpdateEventRequest.newBuilder().setEvent(dates().get(index));
    edit.accept(request.getEventBuilder());
    colleague.call(CatalogServiceGrpc.getUpdateEventMethod(), request.build());
  }

  private List<PromoCode> codes(Event date) {
    var request = ListPromoCodesRequest.newBuilder().setParent(date.getName()).build();
    return colleague
        .call(BookingServiceGrpc.getListPromoCodesMethod(), request)
        .getPromoCodesList();
  }

  private static List<Long> pricesOfKinds(Event date) {
    return date.getTicketKindsList().stream()
        .map(kind -> kind.getPrices(0).getPrice().getUnits())
        .toList();
  }
}
