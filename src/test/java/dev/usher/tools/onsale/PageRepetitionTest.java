package dev.usher.tools.onsale;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.tools.onsale.BrowserConnection.Received;
import dev.usher.tools.onsale.PageRepetition.RequestKind;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Time is simulated. PageCallsTest runs the same table with the pages' scripts. */
class PageRepetitionTest implements PageRepetition.Device {
  private final List<String> made = new ArrayList<>();
  private long nowMs;
  private int route = 1;

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "/repetitions.csv", delimiter = '|')
  void theBenchmarksBrowserRepeatsAsThePageDoes(
      String name, RequestKind kind, String load, String answers, String attempts, String outcome)
      throws InterruptedException {
    var page = new PageRepetition(this, new RushTally());
    page.noteLoad(response(200, Map.of("usher-load", load), ""), true);
    var script = List.of(answers.split(" ", -1));

    var ended = "ok";
    try {
      page.repeat(
          kind,
          (limitMs, hangUpMs) -> {
            var answer = script.get(Math.min(made.size(), script.size() - 1));
            var mark = !kind.isCall() || limitMs == 8_000 ? "" : limitMs == 20_000 ? "L" : "P";
            made.add(nowMs + "/" + route + mark);
            return answer(answer, limitMs, hangUpMs);
          });
    } catch (ShownError e) {
      ended = e.isTemporary() ? "unavailable" : e.reason();
    }

    assertThat(String.join(" ", made)).isEqualTo(attempts);
    assertThat(ended).isEqualTo(outcome);
  }

  private Received answer(String answer, long limitMs, long hangUpMs) throws IOException {
    var number = answer.replaceAll("\\D", "");
    return switch (answer.replaceAll("(?<=\\D)\\d+", "")) {
      case "ok" -> response(200, Map.of(), "{}");
      case "no" -> response(404, Map.of(), "{'code':'not_found'}");
      case "502" -> response(502, Map.of(), "<h1>Bad Gateway</h1>");
      case "wait" ->
          response(
              429,
              Map.of("usher-load", "rush", "retry-after", number),
              "{'code':'resource_exhausted'}");
      case "place" -> {
        nowMs += limitMs / 2;
        var details = "[{'debug':{'metadata':{'place':" + number + "}}}]";
        yield response(
            429,
            Map.of("usher-load", "rush"),
            "{'code':'resource_exhausted','details':" + details + "}");
      }
      case "late" -> {
        nowMs += hangUpMs;
        throw new SocketTimeoutException();
      }
      default -> throw new IOException(answer);
    };
  }

  private static Received response(int status, Map<String, String> headers, String body) {
    return new Received(
        status,
        MultiMap.caseInsensitiveMultiMap().addAll(headers),
        Buffer.buffer(body.replace('\'', '"')));
  }

  @Override
  public long nowMs() {
    return nowMs;
  }

  @Override
  public void sleep(long ms) {
    nowMs += ms;
  }

  @Override
  public double random() {
    return 1;
  }

  @Override
  public void leaveNode(RequestKind kind) {
    route += kind.isCall() ? 1 : 0;
  }
}
