package dev.usher.chat.dialogue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.usher.chat.conversation.ConfirmationRequest;
import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.DialogueAction;
import dev.usher.chat.conversation.Form;
import dev.usher.chat.conversation.Purchases;
import dev.usher.chat.conversation.TurnFacts;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.model.IntentModel;
import dev.usher.chat.understanding.EventCatalogFixture;
import dev.usher.chat.understanding.NluPipeline;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.UnknownNames;
import dev.usher.seats.SeatGroupView.HoldStatus;
import dev.usher.seats.proto.HoldRecord;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Runs the sentences in {@code chat/consent} against a read-back. */
class ConsentTableTest {
  private static final LocalDate TODAY = LocalDate.parse("2026-01-08");
  private static final long START_MS = Instant.parse("2026-01-09T19:30:00Z").toEpochMilli();
  private static final List<String> SEATS = List.of("A-3", "A-4");
  private static final Conversation BOOKING =
      Conversation.start("c1", 0)
          .withHold(new Conversation.HeldSeats("hamlet-fri", "h1", false))
          .withConfirmation(
              Form.of(
                  IntentId.BOOK_TICKETS,
                  Form.SlotValues.EMPTY.withEvent("hamlet-fri").withQuantity(2)),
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
                  false))
          .afterReply(ReplyId.CONFIRM_BOOKING);
  private static final Conversation CANCELLATION =
      Conversation.start("c1", 0)
          .withConfirmation(
              null,
              new ConfirmationRequest.OfCancellation(
                  "hamlet-fri",
                  "b1",
                  "Hamlet",
                  START_MS,
                  "Europe/London",
                  SEATS,
                  9000,
                  0,
                  0,
                  "GBP",
                  false))
          .afterReply(ReplyId.CONFIRM_CANCELLATION);

  static final List<Table> TABLES = List.of(Table.of("en"), Table.of("de"));

  private record Table(
      String language,
      Map<String, List<String>> sentences,
      NluPipeline nlu,
      DialogueManager dialogue) {
    static Table of(String id) {
      var language = LanguageReader.loadBundled(id);
      try (var yaml = ConsentTableTest.class.getResourceAsStream("/chat/consent/" + id + ".yaml")) {
        return new Table(
            id,
            new YAMLMapper().readValue(yaml, new TypeReference<Map<String, List<String>>>() {}),
            new NluPipeline(language, IntentModel.loadBundled(id)),
            new DialogueManager(language, ZoneId.of("Europe/London"), false, TurnFacts.NONE));
      } catch (IOException e) {
        throw new AssertionError(e);
      }
    }

    List<String> all(String... lists) {
      return List.of(lists).stream()
          .flatMap(name -> sentences.getOrDefault(name, List.of()).stream())
          .toList();
    }

    NluResult parse(String message, Conversation conversation) {
      return nlu.parse(message, EventCatalogFixture.CATALOG, TODAY, conversation.context());
    }

    boolean isYes(String message, Conversation conversation) {
      return dialogue.isConsent(conversation, message, parse(message, conversation).entities());
    }

    boolean pauses(String message, Conversation conversation) {
      var hold = HoldRecord.newBuilder().setExpireTimeMillis(START_MS).build();
      var purchases =
          new Purchases(List.of(), List.of(), new HoldStatus.Live(hold, Optional.empty()), null);
      var input =
          new TurnInput(
              message,
              parse(message, conversation),
              UnknownNames.NONE,
              EventCatalogFixture.CATALOG,
              purchases,
              List.of(),
              "",
              "",
              "hold",
              0);
      return dialogue.handle(conversation, input) instanceof DialogueAction.Respond respond
          && respond.conversation().isPaused()
          && !respond.reply().text().endsWith("?");
    }

    @Override
    public String toString() {
      return language;
    }
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void laterReserveAndSecondMeaningsBookNothing(Table table) {
    assertThat(table.all("later", "reserve", "second_meanings"))
        .isNotEmpty()
        .filteredOn(text -> table.isYes(text, BOOKING))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void aRequestForTimeIsAnsweredWithoutAQuestion(Table table) {
    assertThat(table.all("later", "reserve"))
        .isNotEmpty()
        .filteredOn(text -> !table.pauses(text, BOOKING))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void afterARequestForTimeAnAcknowledgementIsNoYes(Table table) {
    assertThat(table.all("acknowledgements"))
        .isNotEmpty()
        .filteredOn(
            text -> table.isYes(text, BOOKING.pause()) || table.isYes(text, CANCELLATION.pause()))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void afterARequestForTimeAnExplicitYesBooks(Table table) {
    assertThat(table.all("after_a_pause"))
        .isNotEmpty()
        .filteredOn(text -> !table.isYes(text, BOOKING.pause()))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void praiseAndHesitationCancelNothing(Table table) {
    assertThat(table.all("praise", "later", "reserve", "second_meanings"))
        .isNotEmpty()
        .filteredOn(text -> table.isYes(text, CANCELLATION))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void plainYesesBook(Table table) {
    assertThat(table.all("purchases"))
        .isNotEmpty()
        .filteredOn(text -> !table.isYes(text, BOOKING))
        .isEmpty();
  }

  @ParameterizedTest
  @FieldSource("TABLES")
  void plainYesesCancel(Table table) {
    assertThat(table.all("cancellations"))
        .isNotEmpty()
        .filteredOn(text -> !table.isYes(text, CANCELLATION))
        .isEmpty();
  }
}
