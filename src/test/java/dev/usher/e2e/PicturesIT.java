package dev.usher.e2e;

import com.google.gson.JsonObject;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.LoadState;
import dev.usher.Tool;
import dev.usher.tools.demo.DemoProgramme;
import dev.usher.tools.demo.WebDemo;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Makes the pictures of the README and the guides. Run it with {@code bin/screenshots}. */
@Tool("usher.pictures")
@OnThreeNodes
class PicturesIT {
  private static final Path DIRECTORY = Path.of(System.getProperty("usher.pictures", "."));
  private static final int SOLD_BEFORE_FILM = 100;

  @Test
  void makesAFilmOfTheDemoAndPicturesOfShopAndStaffPages(EndToEndFixture fixture) throws Exception {
    var programme = new DemoProgramme(fixture.sale().operator(), Instant.now());
    var dates = programme.firstDates(programme.fill());
    programme.describeOpeningNight(fixture.sale().event());
    var preview = programme.addPreview();
    var opera = DemoPageIT.saleOfTheatre(fixture, "opera");
    programme.setPoster(opera.event(), "magic-flute");
    try (var browser = Chromium.launch();
        var demo = WebDemo.start(opera, 0)) {
      demo.addSeason(preview, dates);
      var page = browser.open(demo.address());
      var password = page.locator("#password").textContent();
      var ticket = page.locator("#ticket").textContent();
      browser.closeWindows();

      var guides = new GuidePictures(browser, address(fixture), password, DIRECTORY);
      var hamlet = dates.getFirst().getName();
      guides.ofOrganizer(hamlet);
      guides.ofBoxOffice(hamlet, preview.getName());
      guides.ofGate(preview.getDisplayName(), ticket);
      shop(browser.open(address(fixture)), hamlet);
      browser.closeWindows();
      film(browser.open(demo.address()));
    }
  }

  private static void shop(Page page, String event) {
    page.setViewportSize(1280, 1120);
    page.locator(".feature").waitFor();
    page.waitForLoadState(LoadState.NETWORKIDLE);
    page.screenshot(new Page.ScreenshotOptions().setPath(DIRECTORY.resolve("programme.png")));

    page.setViewportSize(1280, 900);
    page.navigate(URI.create(page.url()).resolve("/" + event).toString());
    BrowserBuyer.click(page, "Find the best seats");
    page.locator(".choice").waitFor();
    page.getByLabel("Whole hall").click();
    page.mouse().move(0, 0);
    page.waitForTimeout(1_000);
    page.screenshot(new Page.ScreenshotOptions().setPath(DIRECTORY.resolve("seat-map.png")));
  }

  private static void film(Page page) throws IOException, InterruptedException {
    DemoPageIT.awaitSold(page, SOLD_BEFORE_FILM);
    page.waitForTimeout(2_000); // until the map has its final size
    var film = Film.start(page);
    page.waitForTimeout(1_500);
    press(page, page.locator(".node.leads").getByRole(AriaRole.BUTTON, name("Kill")));
    page.waitForTimeout(5_000);
    press(page, page.getByText("buyers, one seat").first());
    page.getByText("were refused and not charged").waitFor();
    page.waitForTimeout(3_500);
    film.save(DIRECTORY.resolve("demo.webp"));
  }

  /** Of a node that is up. */
  private static String address(EndToEndFixture fixture) {
    var node =
        fixture.cluster().layout().nodes().stream()
            .filter(each -> fixture.cluster().running(each).isPresent())
            .findFirst()
            .orElseThrow();
    return "http://" + node.clientAddress();
  }

  private static Locator.GetByRoleOptions name(String name) {
    return new Locator.GetByRoleOptions().setName(name);
  }

  /** Clicks, with a pointer that can be seen. */
  private static void press(Page page, Locator button) {
    var box = button.boundingBox();
    page.evaluate(
        """
        async ([x, y]) => {
          const pointer = document.querySelector('#pointer') ?? document.body.appendChild(document.createElement('div'));
          pointer.id = 'pointer';
          Object.assign(pointer.style, {
            position: 'fixed', left: 0, top: 0, width: '28px', height: '28px', zIndex: 9, borderRadius: '50%',
            background: 'rgb(20 18 23 / 35%)', border: '2px solid white', pointerEvents: 'none',
            translate: pointer.style.translate || '700px 500px',
          });
          pointer.getBoundingClientRect();
          pointer.style.transition = 'translate 600ms ease, scale 150ms';
          pointer.style.translate = `${x - 14}px ${y - 14}px`;
          await new Promise((resolve) => setTimeout(resolve, 700));
          pointer.style.scale = '0.7';
          setTimeout(() => { pointer.style.scale = '1'; }, 200);
        }\
        """,
        List.of(box.x + box.width / 2, box.y + box.height / 2));
    button.click();
  }

  /** The frames that the browser shows, and how long each was seen. */
  private static final class Film {
    private static final double FRAMES_PER_SECOND = 10;

    private record Frame(ByteBuffer png, double seconds) {}

    private final List<Frame> frames = new ArrayList<>();

    static Film start(Page page) {
      var film = new Film();
      var session = page.context().newCDPSession(page);
      session.on(
          "Page.screencastFrame",
          event -> {
            film.add(
                Base64.getDecoder().decode(event.get("data").getAsString()),
                event.getAsJsonObject("metadata").get("timestamp").getAsDouble());
            var seen = new JsonObject();
            seen.add("sessionId", event.get("sessionId"));
            session.send("Page.screencastFrameAck", seen);
          });
      var options = new JsonObject();
      options.addProperty("format", "png");
      session.send("Page.startScreencast", options);
      return film;
    }

    private void add(byte[] png, double seconds) {
      if (frames.isEmpty() || seconds - frames.getLast().seconds() >= 1 / FRAMES_PER_SECOND) {
        frames.add(new Frame(ByteBuffer.wrap(png), seconds));
      }
    }

    /** Needs img2webp of the package webp. */
    void save(Path file) throws IOException, InterruptedException {
      var directory = Files.createTempDirectory("usher-film-");
      var command =
          new ArrayList<>(List.of("img2webp", "-loop", "0", "-lossy", "-q", "60", "-m", "4"));
      for (int i = 0; i + 1 < frames.size(); i++) {
        var frame = directory.resolve("%04d.png".formatted(i));
        Files.write(frame, frames.get(i).png().array());
        long millis = Math.round(1_000 * (frames.get(i + 1).seconds() - frames.get(i).seconds()));
        command.addAll(List.of("-d", Long.toString(millis), frame.toString()));
      }
      command.addAll(List.of("-o", file.toString()));
      int exit = new ProcessBuilder(command).inheritIO().start().waitFor();
      try (var files = Files.list(directory)) {
        for (var frame : files.toList()) {
          Files.delete(frame);
        }
      }
      Files.delete(directory);
      if (exit != 0) {
        throw new IOException("img2webp failed");
      }
    }
  }
}
