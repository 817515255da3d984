package dev.usher.chat.understanding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.model.IntentModel;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.EventRecord;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.VenueDetails;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Names that are words of the language, parts of names, and names inside other names. */
class NameMatcherTest {
  private static final NluPipeline PIPELINE =
      new NluPipeline(LanguageReader.loadBundled("en"), IntentModel.loadBundled("en"));
  private static final EventCatalog CATALOG =
      new EventCatalog(
          List.of(
              event("Family", "Porter Hall", "Porterville"),
              event("Hotel Savannah", "Opera House", "Berkeley"),
              event("Porterville Thunder Cup", "Arena", "Washington D.C."),
              event("Oklahoma!", "Arena", "Tulsa"),
              event("Colin Whitaker", "Porter Hall", "Tulsa")),
          Map.of());

  private static SeatGroupView.Event event(String name, String venue, String city) {
    return new SeatGroupView.Event(
        EventRecord.newBuilder()
            .setEventId(name)
            .setDisplayName(name)
            .setVenueId(venue)
            .setVenue(VenueDetails.newBuilder().setDisplayName(venue).setCity(city))
            .setCurrency("USD")
            .setPublished(true)
            .setSeatLimitPerBooking(6)
            .setRevision(1)
            .build(),
        PriceList.getDefaultInstance(),
        100,
        100);
  }

  private static List<String> found(SlotId slot, String message, SlotId... requested) {
    var context =
        requested.length == 0 ? DialogueContext.UNKNOWN : DialogueContext.requesting(requested[0]);
    return PIPELINE
        .parse(message, CATALOG, LocalDate.parse("2026-01-05"), context)
        .entitiesOf(slot)
        .stream()
        .map(entity -> message.substring(entity.begin(), entity.end()))
        .toList();
  }

  private static void noEvent(String... messages) {
    assertThat(Arrays.stream(messages))
        .allSatisfy(message -> assertThat(found(SlotId.EVENT, message)).as(message).isEmpty());
  }

  @Test
  void anOrdinaryWordIsANameWhenItIsWrittenLikeOne() {
    assertThat(found(SlotId.EVENT, "Two tickets for Family please")).containsExactly("Family");
    assertThat(found(SlotId.EVENT, "two tickets for \"family\" please")).containsExactly("family");
    assertThat(found(SlotId.EVENT, "family")).containsExactly("family");
    noEvent("I want to take my family to a concert", "Family comes first, two tickets");
  }

  @Test
  void anOrdinaryWordIsANameWhenAnEventWasAskedFor() {
    assertThat(found(SlotId.EVENT, "the family one", SlotId.EVENT)).containsExactly("family");
  }

  @Test
  void anOrdinaryWordOfALongerNameIsNoMatch() {
    noEvent("Are there any hotels near the arena?", "Can I book a hotel too?");
    assertThat(found(SlotId.EVENT, "two for savannah")).containsExactly("savannah");
    assertThat(found(SlotId.EVENT, "two for savanah")).containsExactly("savanah");
  }

  @Test
  void aPartOfANameNextToAnUnknownNameIsNoMatch() {
    noEvent("anything with Jodie Whitaker in it");
    assertThat(found(SlotId.EVENT, "anything with Whitaker in it")).containsExactly("Whitaker");
  }

  @Test
  void wordsOfDifferentEventsMatchNone() {
    noEvent("something like thunder over savannah");
  }

  @Test
  void aCityIsNoPartOfAnEventsName() {
    assertThat(found(SlotId.CITY, "What is on in Porterville?")).containsExactly("Porterville");
    noEvent("What is on in Porterville?");
  }

  @Test
  void aNameKeepsItsFinalPunctuation() {
    assertThat(found(SlotId.EVENT, "One for Oklahoma! please")).containsExactly("Oklahoma!");
    assertThat(found(SlotId.EVENT, "One for Oklahoma please")).containsExactly("Oklahoma");
    assertThat(found(SlotId.CITY, "Shows in Washington D.C.?")).containsExactly("Washington D.C.");
    assertThat(found(SlotId.CITY, "Anything in Tulsa!")).containsExactly("Tulsa");
  }
}
