package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Dialog;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.Cookie;
import com.microsoft.playwright.options.ReducedMotion;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Opens each path of the two {@code pages.json} with each thing of a {@link FullHouse} that fits
 * it, and presses each switch there. It opens each page of the staff again while its calls fail.
 * Then it counts the requests of each page of the shop while the house fails.
 */
@OnOneNode
class EveryPageIT {
  /** The area, the name of a thing with its {@code :parts}, and the rest. */
  private static final Pattern PATH = Pattern.compile("(/office/|/counter/|/)(.*:\\w+)(.*)");

  private static final Path WATCH = Path.of("src/test/resources/dev/usher/e2e/watch-page.js");

  private static final Path FAILING_HOUSE = WATCH.resolveSibling("failing-house.js");

  private static final Path FAILING_CALLS = WATCH.resolveSibling("failing-calls.js");

  /** The first repetitions follow soon, since the next node may answer. */
  private static final int MAX_MORE_REQUESTS_AT_FIRST = 10;

  /** A stream that costs no request in a calm house must be opened again. */
  private static final int MAX_MORE_REQUESTS_LATER = 5;

  private final Set<String> faults = new LinkedHashSet<>();

  @Test
  void noPageOfAHouseWithOneOfEverythingHasAnError(EndToEndFixture fixture) throws Exception {
    try (var house = new FullHouse(fixture)) {
      house.fill();

      var office = open(fixture, house.staffToken, "/office");
      addresses("staff", house.names, house.onlyAddresses)
          .forEach(address -> visit(office, address));
      readTheReportsOfEachPeriod(office);
      search(office);
      failTheCalls(office, fixture, house);
      office.close();

      var shop = open(fixture, house.customerToken, "/");
      var published = house.names.stream().filter(name -> !name.endsWith("-draft")).toList();
      var addresses = addresses("shop", published, house.onlyAddresses);
      // A call would wait in the crowd's queue, also on the page of tickets that are paid.
      shop.onRequest(request -> {
        if (request.method().equals("POST") && request.url().endsWith("/GetEvent")) {
          fault(shop, "reads an event past the proxy's cache");
        }
      });
      addresses.forEach(address -> visit(shop, address));
      shop.context().addInitScript(FAILING_HOUSE);
      addresses.forEach(address -> countRequests(shop, fixture.site() + address));
      shop.close();
    }
    assertThat(String.join("\n", faults)).isEmpty();
    fixture.assertSeatsAndMoneyAgree();
  }

  private static List<String> addresses(
      String folder, List<String> names, Map<String, String> onlyAddresses) throws IOException {
    var table = Path.of("src/main/resources/web", folder, "pages.json");
    var addresses = new ArrayList<String>();
    for (var path : new ObjectMapper().readTree(table.toFile()).findValuesAsText("path")) {
      var parts = PATH.matcher(path);
      if (onlyAddresses.containsKey(path)) {
        addresses.add(onlyAddresses.get(path));
      } else if (parts.matches()) {
        var kind = parts.group(2).replaceAll(":\\w+", "[^/]+");
        var fitting = names.stream().filter(name -> name.matches(kind)).toList();
        assertThat(fitting).as("things of FullHouse for %s", path).isNotEmpty();
        fitting.forEach(name -> addresses.add(parts.group(1) + name + parts.group(3)));
      } else {
        addresses.add(path);
      }
    }
    assertThat(addresses).isNotEmpty();
    return addresses;
  }

  private Page open(EndToEndFixture fixture, String token, String path) {
    var window =
        fixture
            .browser()
            .newWindow(new Browser.NewContextOptions().setReducedMotion(ReducedMotion.REDUCE));
    window.addCookies(List.of(new Cookie("usher_session", token).setUrl(fixture.site())));
    window.addInitScript(
        "if (location.host) Object.assign(localStorage, { 'usher.logged-in': 1, 'usher-till': '%s' })"
            .formatted(FullHouse.ID));
    window.addInitScript(WATCH);
    var page = window.newPage();
    page.onPageError(error -> fault(page, error));
    page.onConsoleMessage(message -> {
      if (message.type().equals("error")) {
        fault(page, message.text() + " " + message.location());
      }
    });
    page.onDialog(Dialog::accept); // A switch in a form makes it ask before it is left.
    page.navigate(fixture.site() + path);
    check(page);
    return page;
  }

  /** Without a reload, as a link does. */
  private void visit(Page page, String address) {
    page.evaluate("(address) => watched.go(address)", address);
    check(page);
    pressTheSwitches(page);
  }

  /** Opens each page of the staff with one thing, and fails its calls in each way. */
  private void failTheCalls(Page page, EndToEndFixture fixture, FullHouse house)
      throws IOException {
    page.context().addInitScript(FAILING_CALLS);
    page.navigate(fixture.site() + "/office/profile");
    var oneOfEachKind = new LinkedHashMap<String, String>();
    house.names.forEach(
        name -> oneOfEachKind.putIfAbsent(name.replaceAll("([^/]+)/[^/]+", "$1"), name));
    var addresses = addresses("staff", List.copyOf(oneOfEachKind.values()), house.onlyAddresses);
    addresses.add("/office/events/%s-cancelled".formatted(FullHouse.ID));
    for (var address : addresses) {
      addFaults(page.evaluate("(address) => failing.faultsOf(address)", address));
    }
    for (var query : List.of(FullHouse.CUSTOMER, "Nobody Atall")) {
      addFaults(page.evaluate("(query) => failing.faultsOfSearch(query)", query));
    }
    assertThat((int) page.evaluate("failing.failedCount")).isGreaterThan(3 * addresses.size());
    for (var address : List.of("/operator.html", "/office")) {
      for (var way : List.of("fails", "refused", "unanswered")) {
        page.navigate(fixture.site() + address + "?calls=" + way);
        addFaults(page.evaluate("failing.faultsOfStart()"));
      }
    }
  }

  private void addFaults(Object found) {
    ((List<?>) found).forEach(fault -> faults.add(fault.toString()));
  }

  /** On a simulated clock, each page has two calm minutes, and then two minutes of each failure. */
  private void countRequests(Page page, String address) {
    page.navigate("about:blank");
    page.navigate(address);
    check(page);
    page.evaluate("house.become('calm')");
    // The stream that was real gets no keep-alive, and is opened again.
    requestsOfAMinute(page);
    var calm = requestsOfAMinute(page);
    for (var failure : List.of("cut", "late", "refuses")) {
      page.evaluate("(failure) => house.become(failure)", failure);
      for (int more : List.of(MAX_MORE_REQUESTS_AT_FIRST, MAX_MORE_REQUESTS_LATER)) {
        var requests = requestsOfAMinute(page);
        boolean hasNewCall =
            requests.stream()
                .anyMatch(request -> !calm.contains(request) && !request.equals("POST WatchSeats"));
        if (hasNewCall || requests.size() > calm.size() + more) {
          fault(
              page,
              "%s in a minute of '%s', and %s in a calm one".formatted(requests, failure, calm));
        }
      }
    }
    if (calm.contains("POST Check")) {
      fault(page, "asks for a node's health while it is idle");
    }
  }

  private static List<?> requestsOfAMinute(Page page) {
    return (List<?>) page.evaluate("house.requestsWithin(60_000)");
  }

  private void pressTheSwitches(Page page) {
    while ((boolean) page.evaluate("watched.pressNextSwitch()")) {
      check(page);
    }
  }

  private void readTheReportsOfEachPeriod(Page page) {
    visit(page, "/office/reports");
    var office = new BrowserOffice(page);
    office.button("Time of sale").click();
    for (var period : office.field("Period").locator("option").allTextContents()) {
      office.field("Period").selectOption(period);
      check(page);
    }
    office.field("Period").selectOption("All time");
    office.button("Day of performance").click();
    check(page);
  }

  private void search(Page page) {
    var field = new BrowserOffice(page).field("Find a booking");
    field.fill(FullHouse.CUSTOMER);
    field.press("Enter");
    page.locator("tbody").getByText(FullHouse.CUSTOMER).first().waitFor();
    check(page);
  }

  private void check(Page page) {
    var seen =
        (List<?>)
            page.evaluate(
                "(limit) => watched.faultsOnceLoaded(limit)",
                (int) EndToEndFixture.TIMEOUT.toMillis());
    seen.forEach(fault -> fault(page, fault));
  }

  private void fault(Page page, Object what) {
    faults.add(page.url() + ": " + what);
  }
}
