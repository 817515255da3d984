package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;

/** What staff do in {@code /office}, step by step. Each step checks its page with axe. */
record BrowserOffice(Page page) {
  /**
   * @param rows such as {@code A-F}
   * @param seats of each row, such as {@code 4+10+4}
   */
  record RowsOfHall(String section, String rows, String seats, String category) {}

  /**
   * @param page shows any staff page, and has no session
   */
  static BrowserOffice logIn(Page page, String email, String password) {
    var office = new BrowserOffice(page);
    office.field("Email").fill(email);
    office.field("Password").fill(password);
    office.confirm("Log in");
    return office;
  }

  /** Replaces the temporary password. */
  static BrowserOffice logInForTheFirstTime(Page page, String email, String password) {
    var office = new BrowserOffice(page);
    office.field("Email").fill(email);
    office.field("Password").fill(password);
    page.keyboard().press("Enter");
    page.getByLabel("New password").fill("a long phrase of their own");
    office.confirm("Log in");
    return office;
  }

  /**
   * @param role part of the role's description
   * @return the temporary password
   */
  String addPerson(String name, String email, String role) {
    link("Staff").click();
    button("Add a person").click();
    field("Name").fill(name);
    field("Email").fill(email);
    page.getByLabel(role).check();
    confirm("Add a person");
    return page.locator(".shown-once").textContent();
  }

  /** On an event's tab "Gate". Returns the link that the device opens. */
  String setUpDevice(String gate) {
    page.getByText("Set up a device").click();
    page.getByLabel("Name of this gate").fill(gate);
    page.getByText("Show the QR code").click();
    page.getByAltText("QR code that sets up the device").waitFor();
    assertAccessible();
    var link = page.getByLabel("Link").inputValue();
    page.keyboard().press("Escape");
    return link;
  }

  void drawHall(String name, String zone, List<RowsOfHall> parts) {
    link("Venues").click();
    link("New venue").click();
    field("Name").fill(name);
    field("Time zone").selectOption(zone);
    for (int i = 0; i < parts.size(); i++) {
      if (i > 0) {
        button("Add rows").click();
      }
      field("Section").nth(i).fill(parts.get(i).section());
      field("Rows").nth(i).fill(parts.get(i).rows());
      field("Seats per row").nth(i).fill(parts.get(i).seats());
      field("Price category").nth(i).fill(parts.get(i).category());
    }
    page.locator(".preview[aria-busy=false] canvas").waitFor();
    assertAccessible();
    button("Create the venue").click();
    link("New event").waitFor();
  }

  /**
   * Ends on the page of the draft.
   *
   * @param time at the venue, as typed
   * @param prices in euros by category, as typed
   * @return the event's name in the API
   */
  String createEvent(
      String name, String venue, LocalDate day, String time, Map<String, String> prices) {
    link("Venues").click();
    link(venue).click();
    link("New event").click();
    field("Start: Date").fill(day.toString());
    field("Start: Time").fill(time);
    field("Name").fill(name);
    field("Currency").selectOption("EUR");
    prices.forEach((category, price) -> field(category).fill(price));
    assertAccessible();
    button("Create the draft").dblclick();
    page.waitForURL("**/office/events/*");
    return page.url().substring(page.url().indexOf("events/"));
  }

  /** The event whose overview is open. */
  void publish() {
    button("Publish").click();
    page.locator(".badge").getByText("On sale").waitFor();
    assertAccessible();
  }

  /** Presses a button of the open dialog, and waits until that has closed. */
  void confirm(String label) {
    var dialog = page.getByRole(AriaRole.DIALOG);
    var button =
        dialog.getByRole(
            AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(label).setExact(true));
    button.click(new Locator.ClickOptions().setTrial(true));
    assertAccessible();
    button.click();
    page.waitForCondition(() -> button.count() == 0);
  }

  Locator field(String label) {
    return page.getByLabel(label, new Page.GetByLabelOptions().setExact(true));
  }

  /** Chooses from the menu of a booking, an order or a subscription. */
  void more(String item) {
    page.locator(".verb-menu summary").click();
    button(item).click();
  }

  Locator button(String name) {
    return page.getByRole(
        AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
  }

  /** The navigation's, if the page has another of this name. */
  Locator link(String name) {
    return page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(name).setExact(true))
        .first();
  }

  void assertAccessible() {
    assertThat(Chromium.barriers(page)).as(page.url()).isEmpty();
  }
}
