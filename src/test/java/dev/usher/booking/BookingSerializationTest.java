package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.usher.booking.SagaStore.SavedSaga;
import dev.usher.payment.PaymentProvider.CardUse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.serialization.jackson.JacksonObjectMapperProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Messages between nodes can be serialized. */
class BookingSerializationTest {
  private static final ActorTestKit kit =
      ActorTestKit.create(
          "messages",
          ConfigFactory.parseString(
                  "pekko.actor.provider=local, pekko.actor.allow-java-serialization=off")
              .withFallback(ConfigFactory.parseResources("usher-cluster.conf"))
              .withFallback(ConfigFactory.defaultReferenceUnresolved())
              .resolve());

  @AfterAll
  static void shutdown() {
    kit.shutdownTestKit();
  }

  private static SavedSaga saga(long holdExpireMs) {
    var order =
        new BookingTerms(
            "ann", "b1", "show", List.of("a-1", "a-2"), "", "pm_1", OptionalLong.of(5000), "EUR");
    return SavedSaga.pending(
        new BookingTerms.BookingIntent(
            order, new BookingTerms.Price(5000, "EUR"), 7, true, holdExpireMs, CardUse.SAVE));
  }

  /** The journal has sagas of the release before. */
  @Test
  void aSagaWithoutKindsAndTheEndOfItsHoldIsRead() throws JsonProcessingException {
    var mapper =
        JacksonObjectMapperProvider.get(kit.system()).getOrCreate("jackson-cbor", Optional.empty());
    ObjectNode earlier = mapper.valueToTree(saga(9));
    ((ObjectNode) earlier.get("intent")).remove(List.of("holdExpireMs", "holdExtended", "label"));
    ((ObjectNode) earlier.at("/intent/order"))
        .remove(List.of("kindIds", "byStaff", "standing", "promoKey", "site"));

    assertThat(mapper.treeToValue(earlier, SavedSaga.class)).isEqualTo(saga(0));
  }

  @Test
  void aSagaKeepsItsStandingPlacesItsPromoCodeAndTheTermsOfItsSite() {
    var places = List.of(new BookingTerms.Places("yard", 2, "guests"));
    var order =
        new BookingTerms(
            "ann",
            "b1",
            "show",
            List.of(),
            "",
            "pm_1",
            OptionalLong.empty(),
            "",
            List.of(),
            true,
            places,
            "SPRING",
            "",
            0,
            new BookingTerms.SiteTerms("SHOP-1", true, "https://example.org/back"));
    var intent = new BookingTerms.BookingIntent(order, new BookingTerms.Price(5000, "EUR"));
    var stored = new PersistentSaga.Stored(Optional.of(SavedSaga.pending(intent)));

    assertThat(kit.serializationTestKit().verifySerialization(stored, true)).isEqualTo(stored);
  }

  @Test
  void messagesToASavedSagaArriveAsTheyWereSent() {
    var saga = saga(9);
    var probe = kit.createTestProbe(PersistentSaga.Stored.class);

    for (var message :
        List.of(
            new PersistentSaga.Save(saga, probe.ref()),
            new PersistentSaga.Load(probe.ref()),
            new PersistentSaga.Stored(Optional.of(saga)),
            new PersistentSaga.Delete(),
            new PersistentSaga.Stop())) {
      assertThat(kit.serializationTestKit().<Object>verifySerialization(message, true))
          .isEqualTo(message);
    }
  }
}
