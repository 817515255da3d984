package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.booking.SagaStore.SavedSaga;
import dev.usher.payment.PaymentProvider.CardUse;
import java.util.List;
import java.util.OptionalLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Persisted events can be read again. */
class SavedSagaTest {
  private static final ActorTestKit kit =
      ActorTestKit.create(
          "events",
          ConfigFactory.parseString("pekko.actor.provider=local")
              .withFallback(ConfigFactory.parseResources("usher-cluster.conf"))
              .withFallback(ConfigFactory.defaultReferenceUnresolved())
              .resolve());

  private static final BookingTerms ORDER =
      new BookingTerms(
          "ann", "b1", "show", List.of("a-1", "a-2"), "", "pm_1", OptionalLong.of(5000), "EUR");

  @AfterAll
  static void shutdown() {
    kit.shutdownTestKit();
  }

  @Test
  void aSavedSagaComesBackAsItWasWritten() {
    var intent =
        new BookingTerms.BookingIntent(
                ORDER, new BookingTerms.Price(5000, "EUR"), 7, true, 9, CardUse.SAVED)
            .withPayment("pi_1", "https://issuer.example/3ds");
    for (var saga :
        List.of(SavedSaga.pending(intent), new SavedSaga(intent, "insufficient_funds", "No."))) {
      assertThat(kit.serializationTestKit().<Object>verifySerialization(saga, true))
          .isEqualTo(saga);
    }
  }

  @Test
  void onlyAPaymentOrADeclineAddsToASavedSaga() {
    var intent =
        new BookingTerms.BookingIntent(
            ORDER, new BookingTerms.Price(5000, "EUR"), 7, true, 9, CardUse.SAVED);
    var unpaid = SavedSaga.pending(intent);
    var paid = SavedSaga.pending(intent.withPayment("pi_1", ""));
    var declined = new SavedSaga(intent, "insufficient_funds", "No.");

    assertThat(paid.addsTo(unpaid)).isTrue();
    assertThat(declined.addsTo(paid)).isTrue();
    assertThat(unpaid.addsTo(unpaid)).isFalse();
    assertThat(unpaid.addsTo(paid)).isFalse();
    assertThat(paid.addsTo(declined)).isFalse();
  }
}
