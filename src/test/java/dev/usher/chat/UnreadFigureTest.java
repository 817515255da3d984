package dev.usher.chat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.TestPrincipal;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.statistics.Statistics;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;

/** Inserts a figure into plain orders. The orders and figures are model-written. */
@Tag("slow")
class UnreadFigureTest {
  private static final ChatDirectoryFixture DIRECTORY = new ChatDirectoryFixture();
  private static final ActorTestKit KIT = DIRECTORY.startNode("figures");

  record Order(String language, String text) {}

  @AfterContainer
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Provide
  Arbitrary<Order> orders() {
    return Arbitraries.of(
        new Order("en", "two tickets for Hamlet on Saturday"),
        new Order("en", "hamlet sat x2 circle"),
        new Order("en", "I would like 3 seats for the Tempest"),
        new Order("en", "book 2 adults and a child for Hamlet on 9 January"),
        new Order("en", "how long is Hamlet and book two for the Tempest"),
        new Order("de", "Zwei Karten für Hamlet am Samstag"),
        new Order("de", "Ich möchte 3 Plätze für The Tempest"),
        new Order("de", "Hamlet Freitag 2x bitte"));
  }

  @Provide
  Arbitrary<String> figures() {
    return Arbitraries.of("23rd", "17th", "x9", "1930", "24ten", "4711", "7ish", "31/31", "2nite");
  }

  @Property(tries = 300)
  void aFigureIsReadOrNothingIsHeld(
      @ForAll("orders") Order order,
      @ForAll("figures") String figure,
      @ForAll @IntRange(max = 1000) int place) {
    var words = new ArrayList<>(List.of(order.text().split(" ", -1)));
    words.add(place % (words.size() + 1), figure);
    String text = String.join(" ", words);
    int begin = text.indexOf(figure);
    var house = new ChatFixture(DIRECTORY);

    var reply = say(house, order.language(), text);

    boolean isRead =
        reply.slots().stream().anyMatch(slot -> slot.begin() <= begin && begin < slot.end());
    Statistics.collect(isRead);
    Statistics.coverage(reached -> reached.check(false).percentage(share -> share > 50));
    if (!isRead) {
      assertThat(heldSeats(house)).as("%s: %s", text, reply.text()).isZero();
    }
  }

  @Property
  void anOrderWithoutTheFigureHoldsSeats(@ForAll("orders") Order order) {
    var house = new ChatFixture(DIRECTORY);

    var reply = say(house, order.language(), order.text());

    assertThat(heldSeats(house)).as(reply.text()).isPositive();
  }

  private static ChatClient.Reply say(ChatFixture house, String language, String text) {
    return ChatFixture.talk(KIT, house.deps, TestPrincipal.customer("anna"), language, text);
  }

  private static int heldSeats(ChatFixture house) {
    return List.of("hamlet-fri", "hamlet-sat", "jazz", "tempest").stream()
        .mapToInt(id -> 16 - house.freeSeats(id))
        .sum();
  }
}
