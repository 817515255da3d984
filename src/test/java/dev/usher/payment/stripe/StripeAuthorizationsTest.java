package dev.usher.payment.stripe;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static dev.usher.payment.sandbox.SandboxFixture.found;
import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.PaymentIntent;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentCreateParams;
import dev.usher.payment.PaymentProvider.AuthorizationRequest;
import dev.usher.payment.PaymentProvider.AuthorizeOutcome;
import dev.usher.payment.PaymentProvider.Authorized;
import dev.usher.payment.PaymentProvider.CardUse;
import dev.usher.payment.PaymentProvider.EnteredAtProvider;
import dev.usher.payment.PaymentProvider.MethodCreated;
import dev.usher.payment.PaymentProvider.MethodOutcome;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.PaymentLabel;
import dev.usher.payment.PaymentProvider.RequestRejected;
import dev.usher.payment.PaymentProvider.Voided;
import dev.usher.payment.sandbox.SandboxFixture;
import dev.usher.payment.stripe.StripePaymentMethods.StripePaymentMethodId;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Paying with saved and new cards, and finding a payment whose response was lost. */
class StripeAuthorizationsTest {
  @TempDir Path dir;
  private final SimpleMeterRegistry metrics = new SimpleMeterRegistry();
  private SandboxFixture fixture;
  private StripeClient stripe;

  /** Another node than that of the fixture: it has another return address. */
  private StripeProvider otherNode;

  @BeforeEach
  void open() {
    fixture = SandboxFixture.open(dir);
    var url = fixture.sandbox.baseUrl();
    stripe = StripeClient.builder().setApiKey(SandboxFixture.SECRET).setApiBase(url).build();
    otherNode =
        new StripeProvider(
            StripeProvider.StripeSettings.of(
                URI.create(url),
                SandboxFixture.SECRET,
                SandboxFixture.CLUSTER,
                URI.create("http://127.0.0.1/other")),
            InstantSource.system(),
            metrics);
  }

  @AfterEach
  void close() {
    otherNode.close();
    fixture.close();
  }

  private static AuthorizationRequest request(String user, String card, CardUse use) {
    return request(user, card, use, PaymentLabel.NONE);
  }

  private static AuthorizationRequest request(
      String user, String card, CardUse use, PaymentLabel label) {
    return new AuthorizationRequest(
        "events/hamlet/bookings/b1",
        "b1",
        user,
        1,
        4_200,
        "EUR",
        card,
        true,
        System.currentTimeMillis(),
        "digest-of-" + card,
        use,
        label,
        "");
  }

  private AuthorizationRequest request(CardUse use) {
    return request("ann", use == CardUse.SAVED ? fixture.method() : fixture.nobodysMethod(), use);
  }

  private AuthorizeOutcome authorize(AuthorizationRequest request) {
    return await(fixture.provider.authorize(request));
  }

  private PaymentIntent atStripe(AuthorizeOutcome outcome) throws StripeException {
    return stripe.v1().paymentIntents().retrieve(((Authorized) outcome).paymentId());
  }

  private MethodOutcome save(String card, String user, String key) {
    return await(fixture.provider.createPaymentMethod(new EnteredAtProvider(card), user, key));
  }

  private void inject(String form) throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(fixture.sandbox.baseUrl() + "/usher/faults"))
            .header("Authorization", "Bearer " + SandboxFixture.SECRET)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form));
    try (var http = HttpClient.newHttpClient()) {
      assertThat(http.send(request.build(), BodyHandlers.discarding()).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void aNewCardPaysWithOneRequestAndIsNotKept() throws Exception {
    var request = request(CardUse.ONCE);

    assertThat(atStripe(await(otherNode.authorize(request))).getCustomer()).isNull();
    assertThat(metrics.get("usher.provider.requests").timers())
        .extracting(Timer::count)
        .containsExactly(1L);
    assertThat(save(request.paymentMethodId(), "ann", "k")).isInstanceOf(RequestRejected.class);
  }

  @Test
  void aCardThatAPaymentSavedBelongsToItsPayer() throws Exception {
    var request = request(CardUse.SAVE);
    var customer = atStripe(authorize(request)).getCustomer();
    var saved = (MethodCreated) save(request.paymentMethodId(), "ann", "k");

    assertThat(saved.paymentMethodId()).isEqualTo(request.paymentMethodId() + "." + customer);
    assertThat(save(request.paymentMethodId(), "ann", "k")).isEqualTo(saved);
    assertThat(save(request.paymentMethodId(), "bob", "k2")).isInstanceOf(RequestRejected.class);
    assertThat(fixture.authorize("b2", 1, saved.paymentMethodId())).isInstanceOf(Authorized.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"ONCE", "SAVE"})
  void theSavedCardOfAnotherUserDoesNotPayAsANewCard(CardUse use) {
    var annsCard = fixture.method();
    var withoutCustomer = StripePaymentMethodId.parse(annsCard).method();

    assertThat(authorize(request("bob", annsCard, use))).isInstanceOf(RequestRejected.class);
    assertThat(authorize(request("bob", withoutCustomer, use))).isInstanceOf(RequestRejected.class);
    assertThat(found(fixture.provider.list(Optional.empty(), 10, "")).payments()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aRepetitionOnAnyNodeGetsTheSamePayment(CardUse use) {
    var request = request(use);
    var first = (Authorized) authorize(request);

    assertThat(authorize(request)).isEqualTo(first);
    assertThat(await(otherNode.authorize(request))).isEqualTo(first);
  }

  @Test
  void aVoidedPaymentIsNoDeclineForAnotherNode() {
    var request = request(CardUse.ONCE);
    var id = ((Authorized) authorize(request)).paymentId();
    await(fixture.provider.voidAuthorization(id, "b1"));

    assertThat(await(otherNode.authorize(request))).isEqualTo(new Voided(id));
  }

  @ParameterizedTest
  @EnumSource
  void aPaymentIsFoundBeforeTheSearchHasIt(CardUse use) throws Exception {
    var request = request(use);
    inject("name=search-stale");
    assertThat(found(otherNode.findByBooking(request))).isEmpty();
    var id = ((Authorized) authorize(request)).paymentId();

    assertThat(found(otherNode.findByBooking("b1"))).isEmpty();
    assertThat(found(otherNode.findByBooking(request)))
        .extracting(Payment::paymentId)
        .containsExactly(id);
  }

  @ParameterizedTest
  @EnumSource
  void anAttemptWhoseErrorIsReplayedEnds(CardUse use) throws Exception {
    var request = request(use);
    inject("name=error-500-kept&on=authorize");
    authorize(request);

    assertThat(((RequestRejected) authorize(request)).code()).isEqualTo("attempt_failed");
  }

  @ParameterizedTest
  @EnumSource
  void theSameRequestIdWithAnotherCardDoesNotGetTheFirstPayment(CardUse use) {
    authorize(request(use));

    assertThat(((RequestRejected) authorize(request(use))).code()).isEqualTo("request_id_reused");
  }

  @Test
  void savingACardEndsWhenItsErrorIsReplayed() throws Exception {
    var card = SandboxFixture.card(SandboxFixture.GOOD_CARD);
    inject("name=error-500-kept");
    SandboxFixture.await(otherNode.createPaymentMethod(card, "ann", "key"));

    var again = SandboxFixture.await(otherNode.createPaymentMethod(card, "ann", "key"));

    assertThat(((RequestRejected) again).code()).isEqualTo("attempt_failed");
  }

  @Test
  void aPaymentThatAnEarlierReleaseSentWithOtherParametersIsFound() throws Exception {
    var request = request(CardUse.SAVED);
    var card = StripePaymentMethodId.parse(request.paymentMethodId());
    var params =
        PaymentIntentCreateParams.builder()
            .setAmount(4_200L)
            .setCurrency("eur")
            .setPaymentMethod(card.method())
            .setCustomer(card.customer())
            .putExtraParam("payment_method_types[]", "card")
            .setCaptureMethod(PaymentIntentCreateParams.CaptureMethod.MANUAL)
            .setConfirm(true)
            .setReturnUrl(SandboxFixture.RETURN_URL.toString())
            .putMetadata("cluster", SandboxFixture.CLUSTER)
            .putMetadata("user", "ann")
            .putMetadata("booking", request.bookingName())
            .putMetadata("booking_id", "b1")
            .putMetadata("attempt", "1")
            .putMetadata("order_digest", request.orderDigest());
    var key = RequestOptions.builder().setIdempotencyKey("b1/authorize/1").build();
    var first = stripe.v1().paymentIntents().create(params.build(), key);

    assertThat(authorize(request)).isEqualTo(new Authorized(first.getId()));
  }

  /** Otherwise its refunds and disputes would be ignored. */
  @Test
  void aPaymentOfTheFirstReleaseIsOwnAlthoughItNamesNoCluster() throws StripeException {
    var params = PaymentIntentCreateParams.builder().setAmount(4_200L).setCurrency("eur");
    var foreign = stripe.v1().paymentIntents().create(params.build());
    params.putMetadata("booking_id", "b1").putMetadata("attempt", "1");
    var old = stripe.v1().paymentIntents().create(params.build());

    assertThat(fixture.payment(old.getId()).ownCluster()).isTrue();
    assertThat(fixture.payment(foreign.getId()).ownCluster()).isFalse();
  }

  @Test
  void theDescriptionNamesTheEventAndTheBooking() throws Exception {
    assertThat(atStripe(authorize(request(CardUse.ONCE))).getDescription())
        .isEqualTo("Tickets for hamlet, booking b1");
  }

  @Test
  void aRepetitionWithoutTheLabelGetsTheSamePayment() throws Exception {
    var card = fixture.nobodysMethod();
    var first =
        authorize(request("ann", card, CardUse.ONCE, new PaymentLabel("7KQ2-M9XD", "", "")));

    assertThat(authorize(request("ann", card, CardUse.ONCE))).isEqualTo(first);
    assertThat(atStripe(first).getDescription())
        .isEqualTo("7KQ2-M9XD Tickets for hamlet, booking b1");
  }
}
