package dev.usher.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The Firefox on the PATH, driven by geckodriver with the WebDriver protocol. Playwright can drive
 * only its own, recent build. A method that takes a CSS selector waits for its element.
 */
final class Firefox implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** It reaches no outside service, and has no dialog element, like Safari before 15.4. */
  private static final String CAPABILITIES =
      """
      {"capabilities": {"alwaysMatch": {
        "timeouts": {"implicit": 60000},
        "moz:firefoxOptions": {"args": ["-headless"], "prefs": {
          "network.dns.disabled": true,
          "dom.dialog_element.enabled": false,
          "intl.accept_languages": "de-DE"}}}}}
      """;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process driver;
  private String session = "";

  /** Skips the test on a machine without Firefox or geckodriver. */
  Firefox(Path profiles) throws IOException {
    assumeTrue(
        Chromium.program("firefox").isPresent() && Chromium.program("geckodriver").isPresent(),
        "Install Firefox and geckodriver to test the pages in Firefox.");
    driver =
        new ProcessBuilder("geckodriver", "--port=0", "--profile-root=" + profiles)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
  }

  void open(String address) throws Exception {
    var output = driver.inputReader(UTF_8);
    session = output.readLine().replaceFirst(".*Listening on ", "http://") + "/session";
    Thread.ofPlatform().daemon().start(() -> output.lines().forEach(System.out::println));
    session += "/" + post("", JSON.readTree(CAPABILITIES)).get("sessionId").asText();
    post("/url", Map.of("url", address));
  }

  void type(String selector, String keys) throws Exception {
    post("/element/" + find(selector).elements().next().asText() + "/value", Map.of("text", keys));
  }

  /** With Enter, since a click misses a button that moves while the page loads. */
  void press(String button) throws Exception {
    type(button + ":enabled", "\uE007");
  }

  /** The value of a JavaScript expression, in which {@code it} is the element. */
  String read(String selector, String expression) throws Exception {
    var script = "const [it] = arguments; return " + expression;
    return post("/execute/sync", Map.of("script", script, "args", List.of(find(selector))))
        .asText();
  }

  void enterFrame(String selector) throws Exception {
    post("/frame", Map.of("id", find(selector)));
  }

  void leaveFrame() throws Exception {
    post("/frame/parent", Map.of());
  }

  private JsonNode find(String selector) throws Exception {
    return post("/element", Map.of("using", "css selector", "value", selector));
  }

  private JsonNode post(String path, Object body) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(session + path))
            .timeout(Duration.ofMinutes(3))
            .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
    var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s", response.body()).isEqualTo(200);
    return JSON.readTree(response.body()).get("value");
  }

  @Override
  public void close() {
    driver.descendants().toList().forEach(ProcessHandle::destroyForcibly);
    driver.destroyForcibly().onExit().join();
    http.close();
  }
}
