package dev.usher.chat.understanding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.model.IntentModel;
import java.time.LocalDate;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class NluPipelineTest {
  /** A Monday. */
  private static final LocalDate TODAY = LocalDate.parse("2026-01-05");

  private static final NluPipeline PIPELINE =
      new NluPipeline(LanguageReader.loadBundled("en"), IntentModel.loadBundled("en"));

  private NluResult parse(String message) {
    return PIPELINE.parse(message, EventCatalogFixture.CATALOG, TODAY, DialogueContext.UNKNOWN);
  }

  @ParameterizedTest(name = "{1} is {0}")
  @CsvFileSource(resources = "/chat/utterances.csv", delimiter = '|')
  void utterancesAreClassified(String intent, String utterance) {
    var result = parse(utterance.strip());

    assertThat(result.intent().label()).as("%s", result).isEqualTo(intent.strip());
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvFileSource(resources = "/chat/values.csv", delimiter = '|')
  void slotValuesAreFoundWithTheirOffsets(String utterance, String values) {
    var found = new ArrayList<String>();
    String message = utterance.strip();
    for (var entity : parse(message).entities()) {
      found.add(
          entity.slot().label()
              + "="
              + String.join(",", entity.values())
              + "<"
              + message.substring(entity.begin(), entity.end())
              + ">");
    }

    assertThat(String.join("; ", found)).isEqualTo(values == null ? "" : values.strip());
  }

  @ParameterizedTest(name = "{0} is {1}")
  @CsvFileSource(resources = "/chat/times.csv", delimiter = '|')
  void datesAndTimesMeanWhatTheySay(String phrase, String value) {
    var found =
        parse("something " + phrase).entities().stream()
            .filter(entity -> entity.slot() == SlotId.DATE || entity.slot() == SlotId.TIME)
            .map(Entity::value)
            .toList();

    assertThat(String.join(" ", found)).isEqualTo(value == null ? "" : value);
  }

  @Test
  void typosAreCorrected() {
    var expected = parse("I want to cancel my tickets").intent();
    for (var typo :
        new String[] {
          "I wnat to cancel my tickets",
          "I want to cancle my tickets",
          "I want tocancel my tickets",
          "I want to cancel my tickts",
          "I want to cancell my tickets"
        }) {
      assertThat(parse(typo).intent()).as(typo).isEqualTo(expected);
    }
  }

  @Test
  void aResultHasReasonsAndTheModelHash() {
    assertThat(parse("Show my bookings").reasons())
        .singleElement()
        .asString()
        .startsWith("template my_bookings.");
    var classified = parse("goodness, wherever did my booking with you end up");
    assertThat(classified.reasons()).isNotEmpty();
    assertThat(classified.model()).hasSize(64).isEqualTo(IntentModel.loadBundled("en").hash());
  }

  @Test
  void requestedSlotsWin() {
    var free = parse("second");
    var asked =
        PIPELINE.parse(
            "second",
            EventCatalogFixture.CATALOG,
            TODAY,
            DialogueContext.requesting(SlotId.CHOICE));

    assertThat(free.entities()).isEmpty();
    assertThat(asked.intent()).isEqualTo(IntentId.INFORM);
    assertThat(asked.entitiesOf(SlotId.CHOICE)).extracting(Entity::value).containsExactly("2");
  }

  @Test
  void anAnswerInOtherWordsIsStillAnAnswer() {
    var asked =
        PIPELINE.parse(
            "well my grandmother and her sister join so four I guess",
            EventCatalogFixture.CATALOG,
            TODAY,
            DialogueContext.requesting(SlotId.QUANTITY));

    assertThat(asked.intent()).isEqualTo(IntentId.INFORM);
    assertThat(asked.entitiesOf(SlotId.QUANTITY)).extracting(Entity::value).contains("4");
  }

  @Test
  void aMessageThatMatchesATemplateHasFullConfidence() {
    assertThat(parse("Two tickets for the Tempest, please!").confidence()).isGreaterThan(0.8);
    assertThat(parse("Show my bookings!").confidence()).isEqualTo(1.0);
    assertThat(parse("Show my bookings!").templateId()).startsWith("my_bookings.");
  }

  @Test
  void offsetsCountUtf16Units() {
    var result = parse("\uD83C\uDFAD Two tickets for Hamlét");

    assertThat(result.entitiesOf(SlotId.QUANTITY)).extracting(Entity::begin).containsExactly(3);
    assertThat(result.entitiesOf(SlotId.EVENT)).extracting(Entity::end).containsExactly(25);
  }

  @Test
  void emptyAndMeaninglessMessagesAreOutOfScope() {
    for (var message : new String[] {"", "   ", "?!…", "\uD83D\uDE00", "-", "'", "\uD800"}) {
      assertThat(parse(message).intent()).as("<%s>", message).isEqualTo(IntentId.OUT_OF_SCOPE);
    }
  }

  @Test
  void theExamplesOfTheIntentsAreUnderstood() {
    for (var intent : LanguageReader.loadBundled("en").intents()) {
      for (var example : intent.examples()) {
        assertThat(parse(example).intent()).as(example).isEqualTo(intent.id());
      }
    }
  }

  @Test
  void anotherPipelineGivesTheSameResult() {
    var again = new NluPipeline(LanguageReader.loadBundled("en"), IntentModel.loadBundled("en"));
    String message = "no, make it 3 for hamlett on saturday in the circle";

    assertThat(again.parse(message, EventCatalogFixture.CATALOG, TODAY, DialogueContext.UNKNOWN))
        .isEqualTo(parse(message));
  }
}
