package dev.usher.chat.dialogue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.chat.conversation.ConfirmationRequest;
import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.TurnFacts;
import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.model.IntentModel;
import dev.usher.chat.understanding.DialogueContext;
import dev.usher.chat.understanding.EventCatalogFixture;
import dev.usher.chat.understanding.NluPipeline;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What counts as a yes to two tickets for Hamlet on Friday 9 January, and to their cancellation.
 */
class ConsentRuleTest {
  private static final ZoneId LONDON = ZoneId.of("Europe/London");
  private static final LocalDate TODAY = LocalDate.parse("2026-01-05");
  private static final long START_MS = Instant.parse("2026-01-09T19:30:00Z").toEpochMilli();
  private static final List<String> SEATS = List.of("A-3", "A-4");
  private static final ConfirmationRequest BOOKING =
      new ConfirmationRequest.OfBooking(
          "hamlet-fri",
          "Hamlet",
          "Royal Theatre",
          START_MS,
          "Europe/London",
          SEATS,
          List.of(4500L, 4500L),
          9000,
          "GBP",
          new ConfirmationRequest.SavedCard("pm_visa", "visa", "4242"),
          "h1",
          START_MS,
          false);
  private static final ConfirmationRequest CANCELLATION =
      new ConfirmationRequest.OfCancellation(
          "hamlet-fri", "b1", "Hamlet", START_MS, "Europe/London", SEATS, 9000, 0, 0, "GBP", false);

  private static final Assistant ENGLISH = Assistant.speaking("en");
  private static final Assistant GERMAN = Assistant.speaking("de");

  private record Assistant(NluPipeline nlu, DialogueManager dialogue) {
    static Assistant speaking(String language) {
      var loaded = LanguageReader.loadBundled(language);
      return new Assistant(
          new NluPipeline(loaded, IntentModel.loadBundled(language)),
          new DialogueManager(loaded, LONDON, false, TurnFacts.NONE));
    }

    boolean takesForYes(String message, ConfirmationRequest readBack) {
      var conversation = Conversation.start("c1", 0).withConfirmation(null, readBack);
      var context = new DialogueContext(SystemAct.CONFIRMATION_REQUEST, Set.of());
      var parsed = nlu.parse(message, EventCatalogFixture.CATALOG, TODAY, context);
      return dialogue.isConsent(conversation, message, parsed.entities());
    }
  }

  /** A yes with something beside it that takes it back, asks or wants something else. */
  private record Sentences(List<String> yeses, List<String> joints, List<String> doubts) {
    Arbitrary<String> withDoubt() {
      var yes = Arbitraries.of(yeses);
      var joint = Arbitraries.of(joints);
      var doubt = Arbitraries.of(doubts);
      return Arbitraries.oneOf(
          Combinators.combine(yes, joint, doubt).as((a, b, c) -> a + b + c),
          Combinators.combine(doubt, joint, yes).as((a, b, c) -> a + b + c),
          yes.map(text -> text + "?"),
          yes.map(text -> text + "..."),
          doubt);
    }
  }

  private static final Sentences IN_ENGLISH =
      new Sentences(
          List.of("yes", "ok", "Okay", "yeah", "sure", "book it", "sounds good", "yes please"),
          List.of(" ", ", ", " but ", ". ", " and ", "! ", " - "),
          List.of(
              "wait",
              "hold on",
              "not yet",
              "no",
              "only one of them",
              "for three",
              "3 tickets",
              "on Saturday",
              "make it cheaper",
              "where are the seats",
              "do I get everything back",
              "let me ask my wife",
              "that is a rip-off",
              "are you kidding me",
              "if it was cheaper",
              "I need to check my calendar",
              "in the first row",
              "too expensive",
              "you crooks",
              "maybe",
              "I guess",
              "later",
              "what about the balcony",
              "cancel it after all",
              "for The Tempest",
              "never",
              "hmm",
              "how much is that",
              "stop",
              "£50 at most"));

  private static final Sentences IN_GERMAN =
      new Sentences(
          List.of("ja", "ok", "Ja bitte", "klar", "gerne", "buchen Sie das", "klingt gut", "passt"),
          List.of(" ", ", ", " aber ", ". ", " und ", "! ", " - "),
          List.of(
              "warte",
              "Moment mal",
              "noch nicht",
              "nein",
              "nur eine davon",
              "für drei",
              "3 Karten",
              "am Samstag",
              "geht es billiger",
              "wo sind die Plätze",
              "bekomme ich alles zurück",
              "ich frage erst meine Frau",
              "das ist ja Wucher",
              "spinnt ihr",
              "wenn es billiger wäre",
              "ich muss in den Kalender schauen",
              "in der ersten Reihe",
              "zu teuer",
              "ihr Gauner",
              "vielleicht",
              "ich glaube",
              "später",
              "was ist mit dem Balkon",
              "doch lieber nicht",
              "für The Tempest",
              "niemals",
              "hm",
              "was kostet das",
              "halt",
              "höchstens 50 Euro"));

  @Provide
  Arbitrary<String> doubtfulInEnglish() {
    return IN_ENGLISH.withDoubt();
  }

  @Provide
  Arbitrary<String> doubtfulInGerman() {
    return IN_GERMAN.withDoubt();
  }

  @Property(tries = 200)
  void aYesWithAnythingElseInItIsNone(@ForAll("doubtfulInEnglish") String message) {
    assertThat(ENGLISH.takesForYes(message, BOOKING)).isFalse();
    assertThat(ENGLISH.takesForYes(message, CANCELLATION)).isFalse();
  }

  @Property(tries = 200)
  void aGermanYesWithAnythingElseInItIsNone(@ForAll("doubtfulInGerman") String message) {
    assertThat(GERMAN.takesForYes(message, BOOKING)).isFalse();
    assertThat(GERMAN.takesForYes(message, CANCELLATION)).isFalse();
  }

  /** Phrases of the grammar must not make something else of each other, as in "yeah, right". */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "yeah right",
        "fine thanks",
        "great",
        "thanks",
        "that's ok thanks",
        "2 tickets",
        "",
        "ok 2 tickets for Hamlet on Saturday",
        "that will do",
        "please",
        "yes/no",
        "1"
      })
  void courtesyPraiseAndValuesAloneAreNoYes(String message) {
    assertThat(ENGLISH.takesForYes(message, BOOKING)).isFalse();
  }

  @Test
  void whatWasReadBackMayBeSaidAgain() {
    assertThat(ENGLISH.takesForYes("yes, 2 tickets for Hamlet on Friday", BOOKING)).isTrue();
    assertThat(ENGLISH.takesForYes("yes, 3 tickets for Hamlet on Friday", BOOKING)).isFalse();
    assertThat(GERMAN.takesForYes("Ja, zwei Karten für Hamlet am Freitag", BOOKING)).isTrue();
    assertThat(GERMAN.takesForYes("Ja, zwei Karten für Hamlet am Samstag", BOOKING)).isFalse();
  }

  @Test
  void aYesToTheOneActionIsNoneToTheOther() {
    assertThat(ENGLISH.takesForYes("cancel it", CANCELLATION)).isTrue();
    assertThat(ENGLISH.takesForYes("cancel it", BOOKING)).isFalse();
    assertThat(ENGLISH.takesForYes("I want them", BOOKING)).isTrue();
    assertThat(ENGLISH.takesForYes("I want them", CANCELLATION)).isFalse();
  }

  @Test
  void atMostOneOfFivePlainYesesIsAskedAgain() {
    var english =
        List.of(
            "Yes",
            "yes please",
            "Yeah, book it",
            "ok",
            "ok thanks",
            "sure, go ahead",
            "Yep!",
            "yes book them please",
            "do it",
            "sounds good to me",
            "perfect, book it",
            "yes 👍",
            "that's right, thank you",
            "I'll take them",
            "Yes. That works for me.",
            "go for it",
            "yess plz",
            "absolutely",
            "confirm",
            "yes that's fine",
            "great, please book",
            "looks good, buy it",
            "yup perfect",
            "alright then",
            "yes, charge my card",
            "Perfect",
            "yes I'm sure",
            "yes, two tickets please",
            "definitely yes",
            "book now",
            "why not",
            "okey dokey");
    var german =
        List.of(
            "Ja",
            "ja bitte",
            "Ja, buchen",
            "ok",
            "ok danke",
            "klar, machen Sie das",
            "Jep!",
            "ja gerne",
            "passt",
            "passt so, danke",
            "nehme ich",
            "die nehmen wir",
            "einverstanden",
            "Ja, buch das bitte",
            "klingt gut, buchen",
            "perfekt, ja",
            "genau, danke",
            "in Ordnung",
            "bitte buchen",
            "jawohl",
            "ja, zwei Karten",
            "stimmt so",
            "auf jeden Fall",
            "super, ja",
            "machen wir so",
            "ja super",
            "dann buchen Sie das",
            "verbindlich buchen",
            "gebongt");
    assertMostAccepted(ENGLISH, english);
    assertMostAccepted(GERMAN, german);
  }

  private static void assertMostAccepted(Assistant assistant, List<String> yeses) {
    var askedAgain = new ArrayList<>(yeses);
    askedAgain.removeIf(yes -> assistant.takesForYes(yes, BOOKING));
    assertThat(askedAgain).hasSizeLessThanOrEqualTo(yeses.size() / 5);
  }
}
