package dev.usher.payment.stripe;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.cli.client.TestCard;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.Declined;
import dev.usher.payment.PaymentProvider.Deleted;
import dev.usher.payment.PaymentProvider.EnteredAtProvider;
import dev.usher.payment.PaymentProvider.MethodCreated;
import dev.usher.payment.PaymentProvider.MethodOutcome;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.payment.sandbox.SandboxFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A card can be used until it is deleted. */
class StripePaymentMethodsTest {
  @TempDir Path dir;
  private SandboxFixture fixture;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private MethodOutcome create(String key) {
    return await(
        fixture.provider.createPaymentMethod(
            SandboxFixture.card(SandboxFixture.GOOD_CARD), "ann", key));
  }

  @Test
  void aCardPaysForManyBookings() {
    var method = fixture.method();
    assertThat(fixture.authorize("b1", 1, method)).isInstanceOf(Authorized.class);
    assertThat(fixture.authorize("b2", 1, method)).isInstanceOf(Authorized.class);
  }

  @Test
  void aCardThatWasDeclinedMayBeTriedAgain() {
    var method = fixture.method("4000000000000341");
    assertThat(fixture.authorize("b1", 1, method)).isInstanceOf(Declined.class);
    assertThat(fixture.authorize("b1", 2, method)).isInstanceOf(Declined.class);
  }

  @Test
  void theSameKeyGivesTheSameCard() {
    assertThat(create("k")).isEqualTo(create("k"));
    assertThat(create("other")).isNotEqualTo(create("k"));
  }

  @Test
  void aDeletedCardCannotBeUsed() {
    var method = fixture.method();
    var paid = (Authorized) fixture.authorize("b1", 1, method);
    assertThat(await(fixture.provider.deletePaymentMethod(method))).isEqualTo(new Deleted());
    assertThat(fixture.authorize("b2", 1, method))
        .isInstanceOfSatisfying(
            RequestRejected.class,
            no -> assertThat(no.code()).isEqualTo("payment_method_unexpected_state"));
    assertThat(await(fixture.provider.capture(paid.paymentId(), "b1"))).isInstanceOf(Settled.class);
  }

  @Test
  void deletionIsIdempotent() {
    var method = fixture.method();
    assertThat(await(fixture.provider.deletePaymentMethod(method))).isEqualTo(new Deleted());
    assertThat(await(fixture.provider.deletePaymentMethod(method))).isEqualTo(new Deleted());
    assertThat(await(fixture.provider.deletePaymentMethod("pm_none.cus_none")))
        .isEqualTo(new Deleted());
  }

  @Test
  void aCardThatWasEnteredAtTheProviderPaysForManyBookings() {
    var entered = new EnteredAtProvider(fixture.nobodysMethod());
    var saved =
        (MethodCreated) await(fixture.provider.createPaymentMethod(entered, "ann", "entered"));

    assertThat(saved.brand() + " " + saved.last4() + " " + saved.expYear())
        .isEqualTo("visa 4242 2099");
    assertThat(fixture.authorize("b1", 1, saved.paymentMethodId())).isInstanceOf(Authorized.class);
    assertThat(fixture.authorize("b2", 1, saved.paymentMethodId())).isInstanceOf(Authorized.class);
    assertThat(await(fixture.provider.createPaymentMethod(entered, "ann", "entered")))
        .isEqualTo(saved);
    assertThat(await(fixture.provider.createPaymentMethod(entered, "bob", "stolen")))
        .isInstanceOf(RequestRejected.class);
  }

  @Test
  void aCardWithoutACustomerPaysOnce() {
    var made = fixture.nobodysMethod();
    assertThat(fixture.authorize("b1", 1, made)).isInstanceOf(Authorized.class);
    assertThat(fixture.authorize("b2", 1, made)).isInstanceOf(RequestRejected.class);
  }

  @ParameterizedTest
  @EnumSource
  void theIdOfATestCardActsLikeItsNumber(TestCard card) {
    var number = SandboxFixture.card(card.card().getNumber());
    var byNumber = await(fixture.provider.createPaymentMethod(number, "ann", "number"));
    var byId =
        await(
            fixture.provider.createPaymentMethod(
                new EnteredAtProvider(card.providerId()), "ann", "id"));

    if (byNumber instanceof MethodCreated saved) {
      assertThat(((MethodCreated) byId).last4()).isEqualTo(saved.last4());
    } else {
      assertThat(byId).isInstanceOf(Declined.class).isEqualTo(byNumber);
    }
  }
}
