package dev.usher.chat;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.usher.TestSeeds;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.TestPrincipal;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.language.ReplyId;
import dev.usher.seats.proto.SeatCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Asks the first questions in {@code chat/questions}: language, topic and question, model-written
 * and model-labelled. Each goes to two houses. A visitor asks a house with a whole season, and a
 * customer with a saved card asks a house with one event on sale.
 */
@Tag("slow")
class PlainQuestionsTest {
  private static final ChatDirectoryFixture DIRECTORY = new ChatDirectoryFixture();
  private static final ActorTestKit KIT = DIRECTORY.startNode("questions");
  private static final Map<String, Language> LANGUAGES =
      Map.of("en", LanguageReader.loadBundled("en"), "de", LanguageReader.loadBundled("de"));

  /** The replies that answer each topic. Among several events, a list with prices asks which. */
  private static final Map<String, List<ReplyId>> ANSWERS =
      Map.of(
          "programme", List.of(ReplyId.EVENTS_FOUND, ReplyId.NOTHING_THAT_DAY),
          "how_to_book", List.of(ReplyId.HOW_TO_BOOK, ReplyId.SEAT_MAP),
          "prices", List.of(ReplyId.KIND_PRICES, ReplyId.KINDS_VARY, ReplyId.WHICH_EVENT),
          "free_seats", List.of(ReplyId.MANY_FREE, ReplyId.WHICH_EVENT),
          "login",
              List.of(
                  ReplyId.LOG_IN,
                  ReplyId.LOG_OUT,
                  ReplyId.ACCOUNT_OPTIONAL,
                  ReplyId.PASSWORD_FORGOTTEN),
          "paying",
              List.of(
                  ReplyId.PAYMENT_METHODS,
                  ReplyId.WAYS_TAKEN,
                  ReplyId.PAY,
                  ReplyId.PAY_LATER,
                  ReplyId.CARD_CHARGE),
          "failed_payment", List.of(ReplyId.IF_PAYMENT_FAILS),
          "sold_twice", List.of(ReplyId.SEAT_GUARANTEE),
          "cancelling", List.of(ReplyId.CANCELLATION_POLICY, ReplyId.REFUND_TIME));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @ParameterizedTest
  @CsvSource({"seen.tsv, 200, 200", "unseen.tsv, 100, 95"})
  void theQuestionsAreAnsweredAndNoneHoldsASeat(String file, int count, int leastAnswered)
      throws IOException {
    var season = new ChatFixture(DIRECTORY, true);
    var single = new ChatFixture(DIRECTORY);
    List.of("hamlet-sat", "jazz", "tempest").forEach(id -> cancel(single, id));
    var rows = rows(file);
    var missed = new ArrayList<String>();

    for (var row : rows) {
      var cells = row.split("\t", -1);
      var ofSeason = ask(season.deps, ChatClient.Turn.VISITOR, cells[0], cells[2]);
      var ofSingle = ask(single.deps, TestPrincipal.customer("anna"), cells[0], cells[2]);
      assertThat(ofSingle.orderLines()).as(row).isEmpty();
      if (!(answers(ofSeason, cells[1]) && answers(ofSingle, cells[1]))) {
        missed.add(
            String.join(
                "\n  ", row, ofSeason.reasons().toString(), ofSeason.text(), ofSingle.text()));
      }
    }

    assertThat(rows).hasSize(count);
    assertThat(missed).hasSizeLessThanOrEqualTo(count - leastAnswered);
    assertThat(single.freeSeats("hamlet-fri")).isEqualTo(16);
  }

  /** Each question follows three others in its language. The seed chooses them. */
  @Test
  void aQuestionThatIsAnsweredAloneIsAnsweredAfterAnyOther() throws IOException {
    var season = new ChatFixture(DIRECTORY, true).deps;
    var rows = new ArrayList<String[]>();
    for (var file : List.of("seen.tsv", "unseen.tsv")) {
      rows(file).forEach(row -> rows.add(row.split("\t", -1)));
    }
    var answered =
        rows.stream()
            .filter(row -> answers(ask(season, ChatClient.Turn.VISITOR, row[0], row[2]), row[1]))
            .toList();
    var topics = ANSWERS.keySet().stream().sorted().toList();
    var missed = new ArrayList<String>();

    for (var row : answered) {
      int offset = answered.indexOf(row) + Math.floorMod(TestSeeds.current(), rows.size());
      for (int turn = offset % 3; turn < topics.size(); turn += 3) {
        String topic = topics.get(turn);
        var others =
            rows.stream()
                .filter(other -> other[0].equals(row[0]) && other[1].equals(topic))
                .toList();
        String first = others.get(offset % others.size())[2];
        var reply = ChatFixture.talk(KIT, season, ChatClient.Turn.VISITOR, row[0], first, row[2]);
        // "Any concerts?" also answers the question which event's free seats are meant.
        boolean chooses =
            topic.equals("free_seats") && row[1].equals("programme") && answers(reply, topic);
        if (!answers(reply, row[1]) && !chooses) {
          missed.add(String.join("\n  ", first, row[2], reply.reasons().toString(), reply.text()));
        }
      }
    }

    assertThat(answered).hasSizeGreaterThan(290);
    assertThat(missed).isEmpty();
  }

  /** Every fifth question gets a title, and follows the talk of another production. */
  @Test
  void aNamedProductionBecomesTheSubjectWhateverTheReply() throws IOException {
    var season = new ChatFixture(DIRECTORY, true).deps;
    var rows = rows("seen.tsv");
    var missed = new ArrayList<String>();

    for (int at = 0; at < rows.size(); at += 5) {
      var cells = rows.get(at).split("\t", -1);
      String named = "Swan Lake: " + cells[2];
      String length = cells[0].equals("de") ? "Wie lange dauert es?" : "How long is it?";
      var reply =
          ChatFixture.talk(KIT, season, ChatClient.Turn.VISITOR, cells[0], "Hamlet", named, length);
      if (!reply.text().contains(" 160 ") || reply.text().contains("Hamlet")) {
        missed.add(named + "\n  " + reply.text());
      }
    }

    assertThat(missed).isEmpty();
  }

  private static List<String> rows(String file) throws IOException {
    return Resources.readLines(
        Resources.getResource("chat/questions/" + file), StandardCharsets.UTF_8);
  }

  @Test
  void aHouseWithoutMailPromisesNoGuestCheckoutAndNoLinkForAPassword() {
    var house = new ChatFixture(DIRECTORY);
    var deps =
        ChatbotActor.ChatDependencies.of(
            ChatFixture.LANGUAGES,
            house.deps.zone(),
            house.deps.clock(),
            new ActionExecutor(house.seats, DIRECTORY.directory, house.bookings, false, List.of()));

    assertThat(ask(deps, ChatClient.Turn.VISITOR, "en", "How do I log in?").text())
        .contains("You need an account", "box office can give you a new one")
        .doesNotContain("guest", "link");
    assertThat(ask(deps, ChatClient.Turn.VISITOR, "en", "Do I need an account?").text())
        .startsWith("You need an account");
    assertThat(ask(deps, ChatClient.Turn.VISITOR, "de", "Passwort vergessen").text())
        .contains("Theaterkasse ein neues geben");
  }

  private static void cancel(ChatFixture house, String eventId) {
    var command = SeatCommand.newBuilder();
    command.getCancelEventBuilder().setEventId(eventId).setStaffUserId("olga").setReason("storm");
    house.propose(command.build());
  }

  private static boolean answers(ChatClient.Reply reply, String topic) {
    var language = requireNonNull(LANGUAGES.get(reply.language()));
    if (reply.reasons().contains("rule shows_production")
        && List.of("programme", "prices").contains(topic)) {
      // Only a price list names the dearest category.
      return topic.equals("programme")
          || Stream.of("Premium", "Stalls").anyMatch(reply.text()::contains);
    }
    return requireNonNull(ANSWERS.get(topic)).stream()
        .map(id -> language.pageReplies().getOrDefault(id, language.replies().getOrDefault(id, "")))
        .map(sentence -> sentence.split("\\{\\w+}", -1))
        .anyMatch(words -> Stream.of(words).allMatch(reply.text()::contains));
  }

  private static ChatClient.Reply ask(
      ChatbotActor.ChatDependencies deps, Principal user, String language, String question) {
    return ChatFixture.talk(KIT, deps, user, language, question);
  }
}
