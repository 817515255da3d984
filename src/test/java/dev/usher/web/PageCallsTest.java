package dev.usher.web;

import static dev.usher.web.Browser.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.rpc.ErrorInfo;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.grpc.EdgeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the pages' rpc.js in Node.js against a node whose errors arrive without {@code debug}. */
@Tag("slow")
class PageCallsTest {
  private static final List<String> MODULES =
      List.of(
          "rpc.js",
          "error-details.js",
          "idle.js",
          "load.js",
          "repetition.js",
          "route.js",
          "silence.js");

  private static final String SET_UP =
      """
      const node = process.argv[2];
      globalThis.location = { origin: node };
      const { call, callNode, setNodes } = await import('./rpc.js');
      const send = fetch;
      let change = (url, body) => [url, body];
      // A slow call causes questions, which most tests must not see.
      let question = async () => Response.json({ status: 'SERVING' });
      globalThis.fetch = (url, options) => (url.endsWith('Health/Check') ? question : toNode)(url, options);
      let toNode = async (url, options) => {
        const [to, body] = change(url, options.body);
        const response = await send(to, { ...options, body });
        const answer = await response.json();
        answer.details?.forEach((detail) => delete detail.debug);
        return Response.json(answer, { status: response.status });
      };
      const print = (promise) => promise.catch((error) => error).then((it) => console.log(JSON.stringify(it)));
      """;

  /** Time passes only in {@code runUntil}, and each random number is the highest. */
  private static final String SIMULATED_TIME =
      """
      const agenda = [];
      let now = Date.now();
      Date.now = () => now;
      Math.random = () => 1;
      globalThis.setTimeout = (task, ms) => agenda[agenda.push({ task, at: now + Math.max(0, ms) }) - 1];
      globalThis.clearTimeout = (timer) => agenda.includes(timer) && agenda.splice(agenda.indexOf(timer), 1);
      const after = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
      const hang = (signal) => new Promise((_, fail) => signal.addEventListener('abort', fail));
      async function runUntil(end = Infinity) {
        for (;;) {
          for (let i = 0; i < 5; i++) await new Promise(setImmediate);
          if (!(agenda.sort((a, b) => a.at - b.at)[0]?.at <= end)) return;
          now = agenda[0].at;
          agenda.shift().task();
        }
      }
      """;

  /** The function {@code play} returns the last two columns of silence.csv. */
  private static final String SILENCE =
      SIMULATED_TIME
          + """
          const { SilenceWatch } = await import('./silence.js');
          const { load } = await import('./load.js');
          async function play(answers, begin) {
            let [outcome, questions] = ['stays', 0];
            const ask = (places) => {
              questions += 1;
              const ms = Number(answers.split(' ')[places] ?? answers.split(' ').at(-1));
              return ms ? after(Math.abs(ms)).then(() => ms > 0) : new Promise(() => {});
            };
            now = 0;
            begin(new SilenceWatch(ask, (places) => (outcome = `${places} at ${now}`)));
            await runUntil();
            return [outcome, `${questions}`];
          }
          """;

  /** The function {@code play} returns the last two columns of repetitions.csv. */
  private static final String REPETITIONS =
      SIMULATED_TIME
          + """
          const { readCached } = await import('./rpc.js');
          const { load } = await import('./load.js');
          const { notePress } = await import('./idle.js');
          const { currentRoute } = await import('./route.js');
          const rush = { 'usher-load': 'rush' };
          const field = (number, bytes) => [number * 8 + 2, bytes.length, ...bytes];
          const text = (number, value) => field(number, [...Buffer.from(value)]);
          async function answer(kind, number, { headers, signal }) {
            const code = 'resource_exhausted';
            if (kind === 'ok') return Response.json({});
            if (kind === 'no') return Response.json({ code: 'not_found' }, { status: 404 });
            if (kind === 'wait') return Response.json({ code }, { status: 429, headers: { ...rush, 'retry-after': number } });
            if (kind === 'late') return hang(signal);
            if (kind === 'cut') throw new TypeError();
            if (kind !== 'place') return new Response('<h1>Bad Gateway</h1>', { status: 502 });
            await after(headers['connect-timeout-ms'] / 2);
            const value = Buffer.from(field(3, [...text(1, 'place'), ...text(2, number)])).toString('base64');
            return Response.json({ code, details: [{ type: 'google.rpc.ErrorInfo', value }] }, { status: 429, headers: rush });
          }
          async function play(kind, heard, answers) {
            now += 600_000;
            const [start, firstRoute, script, made] = [now, currentRoute().number, answers.split(' '), []];
            const isCall = kind.endsWith('CALL');
            if (['CALL', 'READ'].includes(kind)) notePress();
            load.state = heard === 'calm' ? 'calm' : 'busy';
            question = () => new Promise(() => {});
            toNode = (url, options) => {
              const [, name, number] = /(\\D*)(\\d*)/.exec(script[made.length] ?? script.at(-1));
              const mark = options.method === 'POST' ? ({ 8000: '', 20000: 'L' }[options.headers['connect-timeout-ms']] ?? 'P') : '';
              made.push(`${now - start}/${currentRoute().number - firstRoute + 1}${mark}${isCall === (options.method === 'POST') ? '' : '!'}`);
              return answer(name, number, options);
            };
            const sent = isCall ? call('a.B', 'C') : readCached('/', 'default', { isOnce: kind === 'POLL' });
            const outcome = sent.then(() => 'ok', ({ code }) => code);
            await runUntil();
            return [made.join(' '), await outcome];
          }
          """;

  @AutoClose private static final EdgeFixture edge = new EdgeFixture();

  @TempDir Path directory;

  @BeforeAll
  static void publish() {
    edge.publish("hamlet");
  }

  @Test
  void anErrorHasItsReasonAndMetadata() throws Exception {
    var name = "events/" + "m".repeat(60);
    var error =
        run("print(call('booking.BookingService', 'ListSeats', { parent: '" + name + "' }))");

    assertThat(error.get("code").asText()).isEqualTo("not_found");
    assertThat(error.get("reason").asText()).isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(error.at("/metadata/name").asText()).isEqualTo(name);
    assertThat(error.get("retryMs").asInt()).isZero();
  }

  @Test
  void anInvalidRequestNamesItsFields() throws Exception {
    var error = run("print(call('booking.BookingService', 'ListSeats', { parent: 'hamlet' }))");

    assertThat(error.get("code").asText()).isEqualTo("invalid_argument");
    assertThat(error.at("/fields/0/field").asText()).isEqualTo("parent");
    assertThat(error.at("/fields/0/description").asText()).isNotEmpty();
    assertThat(error.at("/fields/0/code").asText()).isEqualTo("INVALID");
  }

  @Test
  void aTemporaryErrorSaysHowLongToWait() throws Exception {
    var drained = edge.bind();
    drained.setDraining(true);

    var error = run(drained, "print(callNode(node, 'booking.BookingService', 'ListSeats'))");

    assertThat(error.get("reason").asText()).isEqualTo("DRAINING");
    assertThat(error.get("retryMs").asInt()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[url + 'Anew', body]", "[url, '{\"newField\": 1}']"})
  void aCallThatAnOlderNodeDoesNotKnowGoesToAnother(String unknownCall) throws Exception {
    var answer =
        run(
            """
            setNodes(['newer']);
            change = (url, body) => url.startsWith('newer') ? [url.replace('newer', node), body] : %s;
            print(call('booking.BookingService', 'ListSeats', { parent: 'events/hamlet' }));
            """
                .formatted(unknownCall));

    assertThat(answer.get("seats")).hasSize(4);
  }

  @Test
  void aPageStaysAtTheNextNodeUntilItReturnsToItsFirst() throws Exception {
    var wasFirst =
        run(
            """
            const seen = [];
            setNodes(['next']);
            change = (url, body) => [seen.push(url.startsWith(node)) === 1 ? 'dead' : url.replace('next', node), body];
            const list = () => call('booking.BookingService', 'ListSeats', { parent: 'events/hamlet' });
            const { returnToFirstNode } = await import('./rpc.js');
            print(list().then(list).then(returnToFirstNode).then(list).then(() => seen.join()));
            """);

    assertThat(wasFirst.asText()).isEqualTo("true,false,false,true");
  }

  @Test
  void aPageAsksItsProxyForAnotherNodeOnlyAfterAFailure() throws Exception {
    var routes =
        run(
            """
            const routes = [];
            const before = toNode;
            toNode = async (url, options) =>
              routes.push(options.headers['usher-page']) === 2
                ? new Response('<h1>Bad Gateway</h1>', { status: 502 })
                : before(url, options);
            const list = () => call('booking.BookingService', 'ListSeats', { parent: 'events/hamlet' });
            print(list().then(list).then(list).then(() => routes.join()));
            """);

    assertThat(routes.asText()).isEqualTo("1,1,2,2");
  }

  @Test
  void aCallThatGetsAPlaceInLineShowsItAndAsksAgainWithMoreTime() throws Exception {
    var place = ErrorInfo.newBuilder().setReason("OVERLOADED").putMetadata("place", "100").build();
    var seen =
        run(
            """
            const seen = [];
            (await import('./repetition.js')).onPlace((place) => seen.push(place));
            const before = toNode;
            const details = [{ type: 'google.rpc.ErrorInfo', value: '%s' }];
            toNode = async (url, options) =>
              seen.push(Number(options.headers['connect-timeout-ms'])) === 1
                ? Response.json({ code: 'resource_exhausted', details }, { status: 429 })
                : before(url, options);
            const { seats } = await call('booking.BookingService', 'ListSeats', { parent: 'events/hamlet' });
            console.log(JSON.stringify([...seen, seats.length]));
            """
                .formatted(Base64.getEncoder().encodeToString(place.toByteArray())));

    assertThat(seen).hasToString("[8000,100,10000,0,4]");
  }

  @Test
  void repetitionsAreFewAndGrowApartAndHeedAPause() throws Exception {
    var rows = table("repetitions.csv");

    var played =
        run(
            REPETITIONS
                + """
                const rows = [];
                for (const row of %s) rows.push([...row.slice(0, 4), ...(await play(...row.slice(1)))]);
                console.log(JSON.stringify(rows));
                """
                    .formatted(JSON.writeValueAsString(rows)));

    assertThat(played).containsExactlyElementsOf(JSON.<JsonNode>valueToTree(rows));
  }

  /** The stream has been open for 30 s, with a keep-alive each 15 s, when the fault begins. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          calm | silent   | 16700 18400 21600 68100 114600
          rush | silent   | 45200 120200
          calm | cut      | 200 1000 5000 25000 55000 85000 115000
          calm | flapping | 200 1000 5000 25000 55000 85000 115000
          calm | refused  | 200 20200 50200 80200 110200
          """)
  void anIdleStreamAsksNoQuestionsAndIsOpenedAgainLessAndLessOften(
      String load, String fault, String openings) throws Exception {
    var seen =
        run(
            SIMULATED_TIME
                + """
                const { stream } = await import('./rpc.js');
                const [headers, fault, seen, faultAt] = [{ 'usher-load': '%s' }, '%s', [], now + 30_000];
                const frame = Uint8Array.of(0, 0, 0, 0, 2, ...Buffer.from('{}'));
                const open = (signal, begin) => new Response(new ReadableStream({ start(body) {
                  signal.addEventListener('abort', () => body.error(new TypeError()));
                  begin(body);
                } }), { headers });
                question = () => new Promise(() => seen.push('question'));
                toNode = async (url, { signal }) => {
                  if (now < faultAt) {
                    return open(signal, (body) => {
                      [0, 15_000, 30_000].forEach((ms) => setTimeout(() => body.enqueue(frame), ms));
                      if (fault !== 'silent') setTimeout(() => body.close(), 30_000);
                    });
                  }
                  seen.push(now - faultAt);
                  if (fault === 'silent') return hang(signal);
                  if (fault === 'cut') throw new TypeError();
                  if (fault === 'flapping') return open(signal, (body) => [body.enqueue(frame), body.close()]);
                  return new Response('', { status: 503, headers: { 'usher-load': 'rush', 'retry-after': '10' } });
                };
                stream('a.B', 'WatchSeats', () => ({}), { onMessage() {} });
                await runUntil(faultAt + 125_000);
                console.log(JSON.stringify(seen.join(' ')));
                """
                    .formatted(load, fault));

    assertThat(seen.asText()).isEqualTo(openings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "call(service, 'ListSeats', { parent: 1n })",
        "new Promise((_, onError) => stream(service, 'WatchSeats', () => ({ parent: 'events/hamlet'"
            + " }), { onMessage: (it) => it.no.such, onError }))"
      })
  void aFaultOfAScriptIsNeitherRetriedNorALostConnection(String faulty) throws Exception {
    var seen =
        run(
            """
            const { onConnection, stream } = await import('./rpc.js');
            const service = 'booking.BookingService';
            const seen = [];
            toNode = send;
            process.on('unhandledRejection', () => {});
            onConnection(({ lost }) => lost && seen.push('lost'));
            await %s.catch((error) => seen.push(error.name));
            console.log(JSON.stringify(seen));
            """
                .formatted(faulty));

    assertThat(seen).hasToString("[\"TypeError\"]");
  }

  @Test
  void anAnswerAboutTheProviderIsNeitherRetriedNorALostConnection() throws Exception {
    var seen =
        run(
            """
            const { onConnection } = await import('./rpc.js');
            const { currentRoute } = await import('./route.js');
            const reason = 'PROVIDER_UNAVAILABLE';
            const value = Buffer.from([10, reason.length, ...Buffer.from(reason)]).toString('base64');
            const seen = [];
            toNode = async () => {
              seen.push('asked');
              return Response.json({ code: 'unavailable', details: [{ type: 'google.rpc.ErrorInfo', value }] }, { status: 503 });
            };
            onConnection(() => seen.push('connection'));
            await call('payment.PaymentService', 'ReconcilePayments', {}, { answers: [reason] }).catch((error) => seen.push(error.reason));
            console.log(JSON.stringify([...seen, currentRoute().number]));
            """);

    assertThat(seen).hasToString("[\"asked\",\"PROVIDER_UNAVAILABLE\",1]");
  }

  @Test
  void aLongCallHasOneAttemptAtANodeThatWorksAndLeavesASilentOne() throws Exception {
    var seen =
        run(
            SIMULATED_TIME
                + """
                const routes = [];
                const isSilent = ({ headers }) => headers['usher-page'] === '1';
                question = async (url, options) => isSilent(options) ? new Promise(() => {}) : Response.json({ status: 'SERVING' });
                toNode = (url, options) => {
                  routes.push(options.headers['usher-page']);
                  const work = after(100_000).then(() => Response.json({ complete: true }));
                  return isSilent(options) ? hang(options.signal) : Promise.race([work, hang(options.signal)]);
                };
                const large = { name: 'v'.repeat(20_000) };
                const answer = call('catalog.CatalogService', 'CorrectVenuePlan', large, { isLong: true });
                print(answer.then(({ complete }) => [complete, routes]));
                await runUntil();
                """);

    assertThat(seen).hasToString("[true,[\"1\",\"2\"]]");
  }

  @Test
  void aCallAndAStreamLeaveASilentNodeForTheOneThatAnswers() throws Exception {
    var seen =
        run(
            """
            const { stream } = await import('./rpc.js');
            const service = 'booking.BookingService';
            const request = { parent: 'events/hamlet' };
            const routes = [];
            // As a proxy that sends the first two routes to a silent node.
            const hang = (signal) => new Promise((_, fail) => signal.addEventListener('abort', fail));
            question = (url, options) => options.headers['usher-page'] < 3 ? new Promise(() => {}) : send(url, options);
            toNode = (url, options) =>
              routes.push(options.headers['usher-page']) && routes.at(-1) < 3 ? hang(options.signal) : send(url, options);
            const map = new Promise((onMessage) => stream(service, 'WatchSeats', () => request, { onMessage }));
            const patient = { attemptMs: 600_000, timeoutMs: 600_000 };
            const payment = call(service, 'ListSeats', request, { ...patient, isOnce: true }).catch((error) => error);
            const [{ seats }, { snapshot }, { isSilence }] =
              await Promise.all([call(service, 'ListSeats', request, patient), map, payment]);
            console.log(JSON.stringify([seats.length, snapshot, isSilence, routes.filter((route) => route < 3)]));
            process.exit();
            """);

    assertThat(seen).hasToString("[4,true,true,[\"1\",\"1\",\"1\"]]");
  }

  /**
   * No node answers, and the page waits for many times as long as its first question would take.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          opens a stream        | false | stream(service, "WatchSeats", () => ({}), {})
          is idle               | false | now += 11_000; once(600_000)
          has hung up on a call | false | once(1); await runUntil(now + 1); once(600_000)
          has heard of a crowd  | false | answer = { "usher-load": "crowd" }; await once(600_000); once(600_000)
          has read of a crowd   | false | answer = { "usher-load": "crowd" }; await poll(); once(600_000)
          has read of a rush    | false | answer = { "usher-load": "rush" }; await poll(); once(600_000)
          has heard of calm     | true  | answer = { "usher-load": "calm" }; await once(600_000); once(600_000)
          has read of calm      | true  | answer = { "usher-load": "calm" }; await poll(); once(600_000)
          """)
  void aPageThatMayBeOneOfACrowdAsksNoQuestions(String who, boolean asks, String does)
      throws Exception {
    var questions =
        run(
            SIMULATED_TIME
                + """
                const { readCached, stream } = await import('./rpc.js');
                const service = 'booking.BookingService';
                const once = (attemptMs) =>
                  call(service, 'ListSeats', {}, { attemptMs, timeoutMs: attemptMs, graceMs: 0, isOnce: true }).catch(() => {});
                const poll = () => readCached('/', 'default', { isOnce: true }).catch(() => {});
                let [answer, questions] = [undefined, 0];
                toNode = async (url, { signal }) => {
                  const headers = answer;
                  answer = undefined;
                  return headers ? Response.json({ code: 'unavailable' }, { status: 503, headers }) : hang(signal);
                };
                question = () => new Promise(() => (questions += 1));
                %s;
                await runUntil(now + 10_000);
                console.log(questions);
                """
                    .formatted(does));

    assertThat(questions.asInt() > 0).as("a page that %s asks", who).isEqualTo(asks);
  }

  @Test
  void onlyASilentNodeIsLeft() throws Exception {
    var rows = table("silence.csv");

    var played =
        run(
            SILENCE
                + """
                const rows = [];
                for (const [name, callMs, answers] of %s) {
                  rows.push([name, callMs, answers, ...(await play(answers, (watch) => watch.during('call', after(+callMs))))]);
                }
                console.log(JSON.stringify(rows));
                """
                    .formatted(JSON.writeValueAsString(rows)));

    assertThat(played).isEqualTo(JSON.valueToTree(rows));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          call   |                                       | 1 at 1100 | 2
          call   | load.state = "busy"                   | stays     | 0
          call   | load.state = "late"                   | stays     | 0
          call   | watch.during("transfer", after(9050)) | stays     | 0
          """)
  void aSilentNodeIsNotAskedIfThatWouldCostOrMislead(
      String wait, @Nullable String before, String outcome, String questions) throws Exception {
    var played =
        run(
            SILENCE
                + "print(play('- 10', (watch) => { %s; watch.during('%s', after(9050)); }));"
                    .formatted(Objects.toString(before, ""), wait));

    assertThat(played).isEqualTo(JSON.valueToTree(List.of(outcome, questions)));
  }

  private static List<List<String>> table(String file) throws IOException {
    return Files.readAllLines(Path.of("src/test/resources", file)).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> List.of(line.split(" *\\| *", -1)))
        .toList();
  }

  private JsonNode run(String script) throws Exception {
    return run(edge.server, script);
  }

  private JsonNode run(EdgeServer server, String script) throws Exception {
    for (var module : MODULES) {
      Files.copy(Path.of("src/main/resources/web/shared", module), directory.resolve(module));
    }
    Files.writeString(directory.resolve("package.json"), "{\"type\": \"module\"}");
    var test = Files.writeString(directory.resolve("test.js"), SET_UP + script);
    var node = startNode(test, "http://127.0.0.1:" + server.address().getPort());
    var output = new String(node.getInputStream().readAllBytes(), UTF_8);
    assertThat(node.waitFor()).as(output).isZero();
    return JSON.readTree(output);
  }

  private static Process startNode(Path script, String address) {
    try {
      return new ProcessBuilder("node", "--no-warnings", script.toString(), address)
          .redirectErrorStream(true)
          .start();
    } catch (IOException e) {
      return abort("Node.js is not installed");
    }
  }
}
