package dev.usher.node;

import dev.usher.payment.PaymentActor;
import dev.usher.payment.RequestBudget;
import dev.usher.payment.stripe.StripeProvider;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.time.InstantSource;
import org.apache.pekko.actor.typed.Behavior;

/** The node's client of the payment provider, with its share of the provider's rate limits. */
record ProviderConnection(
    StripeProvider stripe, PaymentSettings.Rates rates, RequestBudget budget) {
  static ProviderConnection open(NodeSettings node, String secretKey, MeterRegistry registry) {
    var payment = node.payment();
    var ownPage = node.ports().clientUrl(node.own().client() + "/payments/returned");
    var returnUrl = payment.returnUrl().orElseGet(() -> URI.create(ownPage));
    var settings =
        StripeProvider.StripeSettings.of(
                payment.baseUrl(), secretKey, node.clusterName(), returnUrl)
            .withRequestTimeout(payment.requestTimeout());
    var rates = payment.rates(secretKey, node.members().size());
    var budget = new RequestBudget(rates.total());
    return new ProviderConnection(
        new StripeProvider(settings, InstantSource.system(), registry, budget), rates, budget);
  }

  Behavior<PaymentActor.Request> actor() {
    return PaymentActor.create(stripe, PaymentActor.Limits.ofRate(rates.perEndpoint()), budget);
  }
}
