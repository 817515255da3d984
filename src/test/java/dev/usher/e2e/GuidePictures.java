package dev.usher.e2e;

import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The pictures of the guides, taken with the demo's logins.
 *
 * @param site the address of a node
 */
record GuidePictures(Chromium browser, String site, String password, Path directory) {
  /** For maps and charts to draw themselves. */
  private static final int SETTLE_MS = 1_500;

  void ofOrganizer(String event) throws IOException, InterruptedException {
    var page = logIn("organizer", "/office");
    save(page, "tbody tr", "office-events");
    page.navigate(site + "/office/" + event);
    save(page, "text=Manage", "office-event");
    page.navigate(site + "/office/venues/_new");
    save(page, ".preview[aria-busy=false] canvas", "office-hall");
    page.navigate(site + "/office/sales");
    save(page, "text=Best selling", "office-sales");
    page.context().close();
  }

  void ofBoxOffice(String event, String soldOut) throws IOException, InterruptedException {
    var page = logIn("box-office", "/counter");
    BrowserBuyer.click(page, "Work at this till");
    page.locator("[name=event]").waitFor();
    page.navigate(site + "/counter/" + event);
    page.locator("[name=count]").fill("2");
    save(page, ".choice-total b", "counter-sale");
    page.navigate(site + "/counter/shift");
    save(page, "[name=counted]", "counter-shift");
    page.navigate(site + "/office/" + soldOut + "/waitlist");
    save(page, "tbody tr", "office-waiting-list");
    new BrowserOffice(page).field("Find a booking").fill("nora@demo");
    page.keyboard().press("Enter");
    page.locator("a[href*='%s/bookings/']".formatted(event)).first().click();
    save(page, ".history", "office-booking");
    page.context().close();
  }

  void ofGate(String title, String ticket) throws IOException, InterruptedException {
    var page = browser.open(site + "/gate");
    page.setViewportSize(360, 640);
    BrowserBuyer.click(page, "Log in");
    BrowserOffice.logIn(page, "gate@demo.example", password);
    BrowserBuyer.click(page, title);
    page.locator(".gate-network[data-online=true]").waitFor();
    BrowserGate.confirmDate(page);
    page.locator("input").first().fill(ticket);
    page.keyboard().press("Enter");
    save(page, ".verdict[data-tone]", "gate");
    page.context().close();
  }

  private Page logIn(String name, String path) {
    return BrowserOffice.logIn(browser.open(site + path), name + "@demo.example", password).page();
  }

  /** Needs cwebp of the package webp. */
  private void save(Page page, String awaited, String name)
      throws IOException, InterruptedException {
    page.locator(awaited).first().waitFor();
    page.mouse().move(0, 0);
    page.waitForTimeout(SETTLE_MS);
    var png = directory.resolve(name + ".png");
    page.screenshot(new Page.ScreenshotOptions().setPath(png));
    var webp = directory.resolve(name + ".webp").toString();
    int exit =
        new ProcessBuilder("cwebp", "-quiet", "-q", "85", png.toString(), "-o", webp)
            .inheritIO()
            .start()
            .waitFor();
    Files.delete(png);
    if (exit != 0) {
      throw new IOException("cwebp failed");
    }
  }
}
