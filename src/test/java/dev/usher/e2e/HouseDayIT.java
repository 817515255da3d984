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
 * A house's first day, from an empty cluster to the first sale at the counter, in a browser alone.
 * The node that served the pages is killed during that sale, and stays down.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("release-long")
class HouseDayIT {
  private static final String CLERK = "clerk@example.org";

  private final ZoneId zone = zoneFarFromMidnight();
  private final LocalDate today = LocalDate.now(zone);

  @TempDir Path files;

  @Test
  void aHouseOpensAndSellsWhileANodeDies() throws IOException {
    var layout = ClusterLayoutWriter.write(files.resolve("cluster"), EndToEndFixture.TIME_SCALE);
    try (var browser = Chromium.launch();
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
      var counter = new BrowserCounter(clerk.page());
      counter.openShift("Foyer", "100");
      counter.chooseEvent("woyzeck");
      counter.choose(2);
      counter.begin("Enter", "50");
      clerk.assertAccessible();

      cluster.kill(node);
      assertThat(counter.confirm()).containsPattern("Change\\s+€25");
      clerk.assertAccessible();
      assertThat(TestPdfs.qrCodes(counter.print())).hasSize(2);
      assertThat(counter.closeShift("124,50")).containsPattern("Difference\\s+-€0.50");
      clerk.assertAccessible();

      assertThat(List.of(scriptErrors, counter.scriptErrors))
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

  private static ZoneId zoneFarFromMidnight() {
    var berlin = ZoneId.of("Europe/Berlin");
    return LocalTime.now(berlin).getHour() < 20 ? berlin : ZoneId.of("Asia/Tokyo");
  }
}
