package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.chatbot.v1.ChatbotServiceGrpc;
import dev.usher.api.chatbot.v1.ResetConversationRequest;
import dev.usher.api.chatbot.v1.SendMessageRequest;
import dev.usher.api.chatbot.v1.SendMessageResponse;
import dev.usher.api.chatbot.v1.Slot;
import dev.usher.api.chatbot.v1.SuggestedAction;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.TestTerminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChatCommandTest {
  @TempDir Path home;
  private FakeNode node;

  @BeforeEach
  void start() throws IOException {
    node =
        FakeNode.start(
            new Answering<>(ChatbotServiceGrpc.getSendMessageMethod(), ChatCommandTest::answer),
            new Answering<>(
                ChatbotServiceGrpc.getResetConversationMethod(),
                request -> Empty.getDefaultInstance()),
            new Answering<>(
                BookingServiceGrpc.getListSeatsMethod(),
                request ->
                    ListSeatsResponse.newBuilder()
                        .addSeats(
                            Seat.newBuilder()
                                .setName(request.getParent() + "/seats/A-1")
                                .setState(Seat.State.STATE_FREE)
                                .setRow("A")
                                .setNumber("1"))
                        .build()));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private static SendMessageResponse answer(SendMessageRequest request) {
    return SendMessageResponse.newBuilder()
        .setConversation("conversations/c1")
        .setText("You said " + request.getText())
        .setIntent("echo")
        .setConfidence(0.5)
        .addReasons("template echo.1")
        .setConfirmationToken("token of " + request.getText())
        .addSlots(Slot.newBuilder().setName("event").setValue("events/hamlet"))
        .addSuggestedActions(SuggestedAction.newBuilder().setLabel("Yes").setText("Yes"))
        .addSuggestedActions(
            SuggestedAction.newBuilder()
                .setLabel("Another date")
                .setText("press:date")
                .setCoded(true))
        .build();
  }

  private String chat(TestTerminal terminals, String... options) {
    return chat("en_US.UTF-8", terminals, options);
  }

  private String chat(String lang, TestTerminal terminals, String... options) {
    var command = new ArrayList<>(List.of("chat"));
    command.addAll(List.of(options));
    int code =
        new TestCli(home, node)
            .withEnvironment("LANG", lang)
            .run(terminals, command.toArray(String[]::new));
    assertThat(code).as(terminals.err()).isEqualTo(ExitCode.OK);
    return terminals.out();
  }

  private List<SendMessageRequest> messages() {
    return node.received().stream()
        .filter(SendMessageRequest.class::isInstance)
        .map(SendMessageRequest.class::cast)
        .toList();
  }

  @Test
  void pipedLinesAreMessagesOfOneConversation() {
    assertThat(chat(TestTerminal.piped("what is on?\n\nbook it\n")))
        .isEqualTo("You said what is on?\nYou said book it\n");
    assertThat(messages())
        .extracting(SendMessageRequest::getConversation)
        .containsExactly("", "conversations/c1");
  }

  @Test
  void sendsTheTokenOfTheLastResponse() {
    chat(TestTerminal.piped("two for hamlet\nyes\n"));

    assertThat(messages())
        .extracting(SendMessageRequest::getConfirmationToken)
        .containsExactly("", "token of two for hamlet");
  }

  @Test
  void aTypedNumberTakesAChoiceAndNeverTheYes() {
    assertThat(chat(TestTerminal.typed("two for hamlet\n1\n2\n")))
        .contains("  Yes", "  1. Another date\n");
    assertThat(messages())
        .extracting(SendMessageRequest::getText)
        .containsExactly("two for hamlet", "press:date", "2");
  }

  @Test
  void aScriptTakesAChoiceOnlyWithASlash() {
    var terminals = TestTerminal.piped("two for hamlet\n1\n/1\n");

    assertThat(chat(terminals)).doesNotContain("Another date");
    assertThat(terminals.err()).contains("/1 Another date");
    assertThat(messages())
        .extracting(SendMessageRequest::getText)
        .containsExactly("two for hamlet", "1", "press:date");
  }

  @Test
  void continuesAConversation() {
    chat(TestTerminal.piped("yes\n"), "--conversation", "c7");

    assertThat(messages().getFirst().getConversation()).isEqualTo("conversations/c7");
  }

  @Test
  void takesTheLanguageFromTheOptionOrElseFromLangUnlessEnglish() {
    chat("fr_FR.UTF-8", TestTerminal.piped("Hallo\n"), "--language", "de-AT");
    chat("de_DE.UTF-8", TestTerminal.piped("Hallo\n"));
    chat("en_GB.UTF-8", TestTerminal.piped("Hallo\n"));
    chat("C.UTF-8", TestTerminal.piped("Hallo\n"));

    assertThat(messages())
        .extracting(SendMessageRequest::getLanguageCode)
        .containsExactly("de-AT", "de", "", "");
  }

  @Test
  void resetDropsTheConfirmationToken() {
    chat(TestTerminal.piped("two for hamlet\n/reset\nyes\n"));

    assertThat(node.received())
        .contains(
            ResetConversationRequest.newBuilder().setConversation("conversations/c1").build());
    assertThat(messages().getLast().getConfirmationToken()).isEmpty();
  }

  @Test
  void showsTheSeatsOfTheCurrentEvent() {
    assertThat(chat(TestTerminal.piped("/seats\nhamlet?\n/seats\n")))
        .startsWith("You said hamlet?\n")
        .contains("1 of 1 free");
  }

  @Test
  void showsTheInterpretationWithWhy() {
    assertThat(chat(TestTerminal.piped("hello\n"), "--why"))
        .isEqualTo("You said hello\n  [echo 0.50; template echo.1]\n");
  }

  @Test
  void controlCharactersOfAReplyDoNotReachTheTerminal() {
    var shown = chat(TestTerminal.piped("a\u001b[2Jb\u009b1mc\u0007d\n"));

    assertThat(messages().getFirst().getText()).contains("\u001b[2J");
    assertThat(shown).isEqualTo("You said a [2Jb 1mc d\n");
  }

  @Test
  void showsSuggestionsAndHowToContinueOnATerminal() {
    var terminals = TestTerminal.typed("hello\n/help\n");

    assertThat(chat(terminals)).contains("You said hello").contains("  Yes");
    assertThat(terminals.err())
        .contains("> ")
        .contains("/reset starts over")
        .contains("usher chat --conversation c1");
  }
}
