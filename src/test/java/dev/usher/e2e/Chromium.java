package dev.usher.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import dev.usher.TestBudget;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The system's Chromium. Playwright drives it with the system's Node.js. */
final class Chromium implements AutoCloseable {
  private static final List<String> FLAGS =
      List.of(
          "--disable-gpu",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          // The address bar's popups double the cost of a window. This flag replaces Playwright's,
          // so it also names the features that call outside services or change navigation.
          "--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI,"
              + "AimEnabled,DialMediaRouteProvider,LensOverlay,MediaRouter,OptimizationHints,"
              + "NetworkTimeServiceQuerying,Translate,HttpsUpgrades,PaintHolding,"
              + "DestroyProfileOnBrowserClose");

  private static final int TIMEOUT_MS = 60_000;
  private static final AtomicInteger PICTURES = new AtomicInteger();

  private final Playwright playwright;
  private final Browser browser;

  private Chromium(Path chromium, Path node, List<String> moreFlags) {
    playwright =
        Playwright.create(
            new Playwright.CreateOptions()
                .setEnv(
                    Map.of(
                        "PLAYWRIGHT_NODEJS_PATH",
                        node.toString(),
                        "PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD",
                        "1")));
    var flags =
        isRoot() ? Stream.concat(FLAGS.stream(), Stream.of("--no-sandbox")) : FLAGS.stream();
    browser =
        playwright
            .chromium()
            .launch(
                new BrowserType.LaunchOptions()
                    .setExecutablePath(chromium)
                    .setArgs(Stream.concat(flags, moreFlags.stream()).toList()));
  }

  /** Skips the test on a machine without Chromium or Node.js. */
  static Chromium launch(String... moreFlags) {
    return launch(wholeBrowser(), moreFlags);
  }

  /**
   * Launches the headless shell, where it is installed. It has Chromium's engine and opens a window
   * much faster, but has no PDF viewer.
   */
  static Chromium launchShell() {
    return launch(program("chromium-headless-shell").or(Chromium::wholeBrowser));
  }

  private static Optional<Path> wholeBrowser() {
    return program("chromium").or(() -> program("chromium-browser"));
  }

  private static Chromium launch(Optional<Path> chromium, String... moreFlags) {
    var node = program("node");
    assumeTrue(
        chromium.isPresent() && node.isPresent(),
        "Install Chromium and Node.js to test the pages.");
    return new Chromium(chromium.orElseThrow(), node.orElseThrow(), List.of(moreFlags));
  }

  static Optional<Path> program(String name) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Chromium's own sandbox does not run as root. */
  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  /** A browser window of its own, with its own session. */
  Page open(String address) {
    var page = newWindow(new Browser.NewContextOptions().setViewportSize(1280, 800)).newPage();
    page.navigate(address);
    return page;
  }

  /** A window without tabs. Its tabs share cookies and local storage. */
  BrowserContext newWindow(Browser.NewContextOptions options) {
    TestBudget.countBrowserWindow();
    var window = browser.newContext(options.setLocale(Locale.UK.toLanguageTag()));
    window.setDefaultTimeout(TIMEOUT_MS);
    return window;
  }

  /** Closes all windows. An open one goes on drawing whatever other tests buy. */
  void closeWindows() {
    browser.contexts().forEach(BrowserContext::close);
  }

  /**
   * What axe-core finds on the page that keeps people out, one text for each kind of fault. With
   * {@code -Dusher.test.pictures=DIR} it also saves a picture of the page.
   */
  @SuppressWarnings("unchecked")
  static List<String> barriers(Page page) {
    var directory = System.getProperty("usher.test.pictures");
    if (directory != null) {
      var file = Path.of(directory, "%03d.png".formatted(PICTURES.incrementAndGet()));
      page.screenshot(new Page.ScreenshotOptions().setFullPage(true).setPath(file));
    }
    if (!(Boolean) page.evaluate("'axe' in window")) {
      page.evaluate(Axe.SCRIPT);
    }
    return (List<String>)
        page.evaluate(
            """
            async () => {
              // Halfway between two colours, a button can have too little contrast.
              document.getAnimations().filter((it) => it instanceof CSSTransition).forEach((it) => it.finish());
              const { violations } = await axe.run(document, { iframes: false, resultTypes: ['violations'] });
              return violations.filter(({ impact }) => ['serious', 'critical'].includes(impact))
                .map(({ id, help, nodes }) => `${id}: ${help}: ${nodes.map(({ html }) => html).join('\\n')}`);
            }\
            """);
  }

  private static final class Axe {
    static final String SCRIPT = read();

    private static String read() {
      try (var script = Chromium.class.getResourceAsStream("/axe.min.js")) {
        return new String(
            Objects.requireNonNull(script, "axe.min.js").readAllBytes(), StandardCharsets.UTF_8);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void close() {
    browser.close();
    playwright.close();
  }
}
