package dev.usher.e2e;

import com.google.zxing.common.BitMatrix;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import dev.usher.ticket.QrCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** A phone at a gate, in a window of its own. */
final class BrowserGate {
  private static final int WIDTH = 640;
  private static final int HEIGHT = 480;
  private static final int MODULE_PIXELS = 5;

  final BrowserContext window;
  final Page page;
  private final TimedKeys keys;

  /** Exceptions that the page's scripts did not catch. */
  final List<String> scriptErrors = new ArrayList<>();

  /** Returns once the page has its list and its files, and could go on without a network. */
  BrowserGate(Chromium browser, String setupLink) {
    window =
        browser.newWindow(
            new Browser.NewContextOptions()
                .setViewportSize(360, 700)
                .setPermissions(List.of("camera")));
    window.onWebError(error -> scriptErrors.add(error.error()));
    page = window.newPage();
    keys = new TimedKeys(page);
    page.navigate(setupLink);
    button("Settings").click();
    page.getByText("This page opens without a network.").waitFor();
    page.keyboard().press("Escape");
    awaitOnline();
    confirmDate(page);
  }

  /** If the gate asks, because its event is not today. */
  static void confirmDate(Page page) {
    page.locator(".date-question .quiet").all().forEach(Locator::click);
  }

  /**
   * For {@link Chromium#launch}: a camera that shows what {@link #film} has written to the file.
   */
  static String[] cameraFlags(Path film) {
    return new String[] {
      "--use-fake-device-for-media-stream", "--use-file-for-fake-video-capture=" + film
    };
  }

  /** Writes one frame in the format Y4M. Chromium reads it when a page switches its camera on. */
  static void film(Path file, String code) throws IOException {
    film(file, QrCode.modules(code));
  }

  static void film(Path file, BitMatrix modules) throws IOException {
    var frame = new byte[WIDTH * HEIGHT * 3 / 2];
    Arrays.fill(frame, 0, WIDTH * HEIGHT, (byte) 220);
    Arrays.fill(frame, WIDTH * HEIGHT, frame.length, (byte) 128);
    int size = modules.getWidth() * MODULE_PIXELS;
    for (int y = 0; y < size; y++) {
      for (int x = 0; x < size; x++) {
        if (modules.get(x / MODULE_PIXELS, y / MODULE_PIXELS)) {
          frame[(y + (HEIGHT - size) / 2) * WIDTH + x + (WIDTH - size) / 2] = 30;
        }
      }
    }
    try (var out = Files.newOutputStream(file)) {
      var header = "YUV4MPEG2 W%s H%s F5:1 Ip A1:1 C420jpeg\nFRAME\n".formatted(WIDTH, HEIGHT);
      out.write(header.getBytes(StandardCharsets.US_ASCII));
      out.write(frame);
    }
  }

  /** Switches the camera on or off. */
  void toggleCamera() {
    button("Camera").click();
  }

  /** Types without a click into the field, and with Enter at the end. */
  void type(String text) {
    page.keyboard().type(text.substring(0, 1));
    page.keyboard().insertText(text.substring(1));
    page.keyboard().press("Enter");
  }

  /**
   * Presses the keys of a US keyboard on a device with another layout.
   *
   * @param layout what that device makes of the keys 0 to 9 and A to Z
   */
  void type(String code, String layout) {
    keys.scan(code, layout);
  }

  /** Waits for a verdict that has these texts in this order, and returns all of it. */
  String awaitVerdict(String... texts) {
    var verdict = page.locator(".verdict");
    var pattern = Pattern.compile(String.join(".*", texts));
    verdict.filter(new Locator.FilterOptions().setHasText(pattern)).waitFor();
    return verdict.innerText();
  }

  void awaitCount(int inside, int total) {
    page.getByText("%s of %s inside".formatted(inside, total)).waitFor();
  }

  void goOffline() {
    window.setOffline(true);
  }

  /** Returns once all scans are uploaded. */
  void goOnline() {
    window.setOffline(false);
    awaitOnline();
  }

  void awaitOnline() {
    page.locator(".gate-network[data-online=true]:not(:has(b))").waitFor();
  }

  Locator button(String name) {
    return page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name)).last();
  }
}
