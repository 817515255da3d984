package dev.usher.chat;

import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.model.IntentModel;
import dev.usher.chat.understanding.DialogueContext;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluPipeline;
import dev.usher.chat.understanding.NluResult;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.VenueDetails;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Latency and allocation of parsing one message, with fifty events on sale. Run it with {@code
 * bin/bench-parse}.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 3)
@Measurement(iterations = 3, time = 3)
public class ParseBenchmark {
  private static final LocalDate TODAY = LocalDate.parse("2026-01-05");

  @Param({
    "yes",
    "two tickets for the Tempest",
    "I'd like to book tree seats for hamlt next Friday evening, somewhere in the stalls please",
    "what's the weather like in Amsterdam tomorrow?"
  })
  private String message = "";

  private final NluPipeline pipeline =
      new NluPipeline(LanguageReader.loadBundled("en"), IntentModel.loadBundled("en"));
  private final EventCatalog catalog = catalog();

  private static EventCatalog catalog() {
    var names = List.of("Hamlet", "The Tempest", "An Evening of Jazz", "Swan Lake", "Macbeth");
    var events =
        IntStream.range(0, 50).mapToObj(i -> event("e" + i, names.get(i % names.size()))).toList();
    return new EventCatalog(events, Map.of());
  }

  private static Event event(String id, String name) {
    return new Event(
        EventRecord.newBuilder()
            .setEventId(id)
            .setDisplayName(name)
            .setVenueId("v")
            .setVenue(VenueDetails.newBuilder().setDisplayName("Royal Theatre").setCity("London"))
            .setStartTimeMillis(1_767_960_000_000L)
            .setCurrency("GBP")
            .setPublished(true)
            .setSeatLimitPerBooking(6)
            .setRevision(1)
            .build(),
        PriceList.getDefaultInstance(),
        16,
        16);
  }

  @Benchmark
  public NluResult parse() {
    return pipeline.parse(message, catalog, TODAY, DialogueContext.UNKNOWN);
  }
}
