package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.cli.local.ClusterLayoutWriter;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessLauncher;
import dev.usher.document.TestPdfs;
import dev.usher.e2e.BrowserOffice.RowsOfHall;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A house's first day, from an empty cluster to the day's report, in a browser alone. The node that
 * served all pages is killed during the first sale, and stays down.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("release-long")
class HouseDayIT {
  private static final String CLERK = "clerk@example.org";

  private final ZoneId zone = zoneFarFromMidnight();
  private final LocalDate today = LocalDate.now(zone);

  @TempDir Path files;

  @Test
  void aHouseOpensSellsAdmitsAndCountsWhileANodeDies() throws IOException {
    var film = files.resolve("camera.y4m");
    BrowserGate.film(film, "no ticket yet");
    var layout = ClusterLayoutWriter.write(files.resolve("cluster"), EndToEndFixture.TIME_SCALE);
    try (var browser = Chromium.launch(BrowserGate.cameraFlags(film));
        var cluster =
            new LocalCluster(layout, ProcessLauncher.ofRunningJar(), EndToEndFixture.START_LIMIT)) {
      cluster.start(progress -> {});
      var node = layout.nodes().getFirst();
      var site = "http://" + node.clientAddress();
      var page = browser.open(site + "/office");
      var scriptErrors = new ArrayList<String>();
      page.onPageError(scriptErrors::add);

      var owner = BrowserOffice.logIn(page, layout.operatorEmail(), layout.operatorPassword());
      var event = openTheHouse(owner);
      var password = owner.addPerson("Clerk", CLERK, "Sells at the counter");
      page.keyboard().press("Escape");
      var clerk =
          BrowserOffice.logInForTheFirstTime(
              browser.open(site + "/office/" + event + "/gate"), CLERK, password);
      var gate = new BrowserGate(browser, clerk.setUpDevice("Main door"));
      var counter = new BrowserCounter(clerk.page());
      counter.openShift("Foyer", "100");
      counter.chooseEvent("woyzeck");
      counter.choose(2);
      counter.begin("Enter", "50");
      clerk.assertAccessible();

      cluster.kill(node);
      assertThat(counter.confirm()).containsPattern("Change\\s+€25");
      clerk.assertAccessible();
      admit(gate, film, TestPdfs.qrCodes(counter.print()));
      counter.choose(1);
      counter.begin("t", "4711");
      assertThat(counter.confirm()).contains("€12.50");
      assertThat(counter.closeShift("124,50")).containsPattern("Difference\\s+-€0.50");
      clerk.assertAccessible();

      readTheReport(owner);
      readTheDoorList(owner);
      assertThat(List.of(scriptErrors, counter.scriptErrors, gate.scriptErrors))
          .allSatisfy(errors -> assertThat(errors).isEmpty());
    }
  }

  /** Returns the name of the event that is on sale. */
  private String openTheHouse(BrowserOffice office) {
    office.link("Set up the house").waitFor();
    office.assertAccessible();
    office.link("Set up the house").click();
    office.field("Name of the house").fill("Kleines Haus");
    office.field("Time zone").selectOption(zone.getId());
    office.field("Legal name").fill("Kleines Haus gGmbH");
    office.assertAccessible();
    office.button("Save").click();
    office.page().locator("[aria-current=step]").getByText("Add a hall").waitFor();

    office.drawHall("Studio", zone.getId(), List.of(new RowsOfHall("Stalls", "A-C", "8", "All")));
    var event =
        office.createEvent(
            "Woyzeck", "Studio", today, "23:30", Map.of("All", "12,50", "VAT in %", "7"));
    office.publish();
    return event;
  }

  private static void admit(BrowserGate gate, Path film, List<String> codes) throws IOException {
    assertThat(codes).hasSize(2);
    gate.awaitCount(0, 2);
    BrowserGate.film(film, codes.getFirst());
    gate.toggleCamera();
    gate.awaitVerdict("Come in");
    assertThat(Chromium.barriers(gate.page)).isEmpty();
    gate.toggleCamera();

    gate.awaitOnline();
    gate.goOffline();
    BrowserGate.film(film, codes.getLast());
    gate.toggleCamera();
    gate.awaitVerdict("Come in", "Decided without a network");
    assertThat(Chromium.barriers(gate.page)).isEmpty();
    gate.toggleCamera();

    gate.goOnline();
    gate.type(codes.getLast());
    gate.awaitVerdict("Already used", "Main door");
    gate.awaitCount(2, 2);
  }

  private void readTheReport(BrowserOffice office) {
    var report = DayReport.open(office, today);

    assertThat(report.totals("Sales: Time of sale")).startsWith("Total", "3").endsWith("€37.50");
    assertThat(report.totals("VAT")).endsWith("€2.46", "€37.50");
    assertThat(report.row("Methods of payment", "Cash")).endsWith("€25.00");
    assertThat(report.row("Methods of payment", "terminal")).endsWith("€12.50");
    assertThat(office.page().locator("tr:has-text('foyer')").innerText())
        .containsSubsequence("€125.00", "€124.50", "-€0.50");

    office.link("Money owed").click();
    office.button("Reconcile").click();
    office.page().getByText("Everything agrees").waitFor();
    office.assertAccessible();
  }

  private static void readTheDoorList(BrowserOffice office) {
    office.link("Events").click();
    office.page().locator("main a:has-text('Woyzeck')").first().click();
    office.link("Bookings").click();
    office.button("Door list").click();
    office.page().getByText("Tickets: 3 · Let in: 2").waitFor();
    office.assertAccessible();
  }

  private static ZoneId zoneFarFromMidnight() {
    var berlin = ZoneId.of("Europe/Berlin");
    return LocalTime.now(berlin).getHour() < 20 ? berlin : ZoneId.of("Asia/Tokyo");
  }
}
