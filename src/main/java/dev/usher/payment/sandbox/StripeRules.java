package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.Request.CUSTOMERS;
import static dev.usher.payment.sandbox.Request.DISPUTES;
import static dev.usher.payment.sandbox.Request.INTENTS;
import static dev.usher.payment.sandbox.Request.METHODS;
import static dev.usher.payment.sandbox.Request.REFUNDS;

import dev.usher.payment.stripe.StripeCurrency;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What Stripe checks before it executes a request: the API version, the names of the parameters,
 * currencies and amounts. A request that fails here leaves its idempotency key unused.
 */
final class StripeRules {
  /** The only version that the sandbox implements. */
  static final String API_VERSION = "2026-07-29.dahlia";

  private static final String CREATED =
      " created created[gt] created[gte] created[lt] created[lte]";
  private static final String LIST = " limit starting_after" + CREATED;

  private static final String PAYMENT =
      """
       allowed_payment_method_types[* amount_details[* capture_method confirmation_token
      error_on_requires_action excluded_payment_method_types[* hooks[* mandate mandate_data[*
      off_session payment_details[* payment_method payment_method_data[* payment_method_options[*
      payment_method_types[* radar_options[* receipt_email return_url setup_future_usage shipping[*
      use_stripe_sdk
      """;

  /**
   * The parameters that each endpoint knows, besides {@code expand}. {@code name[*} stands for a
   * list or a hash.
   */
  private static final Map<String, Set<String>> PARAMETERS =
      Map.ofEntries(
          endpoint(
              "POST " + METHODS,
              """
              allow_redisplay billing_details[* card[cvc] card[exp_month] card[exp_year]
              card[number] card[token] metadata[* radar_options[* type
              """),
          endpoint("POST " + METHODS + "/ID/attach", "customer"),
          endpoint(
              "POST " + CUSTOMERS,
              """
              address[* balance business_name cash_balance[* description email individual_name
              invoice_prefix invoice_settings[* metadata[* name next_invoice_sequence
              payment_method phone preferred_locales[* shipping[* source tax[* tax_exempt
              tax_id_data[* test_clock validate
              """),
          endpoint(
              "POST " + INTENTS,
              """
              amount application_fee_amount automatic_payment_methods[allow_redirects]
              automatic_payment_methods[enabled] confirm confirmation_method currency customer
              customer_account description metadata[* on_behalf_of payment_method_configuration
              statement_descriptor statement_descriptor_suffix transfer_data[* transfer_group
              """
                  + PAYMENT),
          endpoint("POST " + INTENTS + "/ID/confirm", "amount_to_confirm" + PAYMENT),
          endpoint(
              "POST " + INTENTS + "/ID/capture",
              """
              amount_details[* amount_to_capture application_fee_amount final_capture hooks[*
              metadata[* payment_details[* statement_descriptor statement_descriptor_suffix
              transfer_data[*
              """),
          endpoint("POST " + INTENTS + "/ID/cancel", "cancellation_reason"),
          endpoint(
              "POST " + REFUNDS,
              """
              amount charge currency customer instructions_email metadata[* origin payment_intent
              reason refund_application_fee reverse_transfer
              """),
          endpoint("POST " + DISPUTES + "/ID", "evidence[* metadata[* submit"),
          endpoint(
              "POST " + WebhookEndpointApi.PATH,
              "api_version connect description enabled_events[* metadata[* url"),
          endpoint(
              "POST " + WebhookEndpointApi.PATH + "/ID",
              "description disabled enabled_events[* metadata[* url"),
          endpoint("GET " + INTENTS, "customer" + LIST),
          endpoint("GET " + INTENTS + "/search", "limit page query"),
          endpoint("GET " + REFUNDS, "charge payment_intent" + LIST),
          endpoint("GET " + DISPUTES, "charge payment_intent" + LIST));

  /** The currencies in which Stripe takes payments (docs.stripe.com/currencies). */
  private static final Set<String> CURRENCIES =
      words(
          """
          aed afn all amd ang aoa ars aud awg azn bam bbd bdt bgn bhd bif bmd bnd bob brl bsd bwp
          byn bzd cad cdf chf clp cny cop crc cve czk djf dkk dop dzd egp etb eur fjd fkp gbp gel
          gip gmd gnf gtq gyd hkd hnl htg huf idr ils inr isk jmd jod jpy kes kgs khr kmf krw kwd
          kyd kzt lak lbp lkr lrd lsl mad mdl mga mkd mmk mnt mop mur mvr mwk mxn myr mzn nad ngn
          nio nok npr nzd omr pab pen pgk php pkr pln pyg qar ron rsd rub rwf sar sbd scr sek sgd
          shp sle sos srd std szl thb tjs tnd top try ttd twd tzs uah ugx usd uyu uzs vnd vuv wst
          xaf xcd xcg xof xpf yer zar zmw
          """);

  private static final long USUAL_MINIMUM = 50;

  private static final Map<String, Long> MINIMUMS =
      Map.ofEntries(
          Map.entry("aed", 200L),
          Map.entry("czk", 1_500L),
          Map.entry("dkk", 250L),
          Map.entry("gbp", 30L),
          Map.entry("hkd", 400L),
          Map.entry("huf", 17_500L),
          Map.entry("mxn", 1_000L),
          Map.entry("myr", 200L),
          Map.entry("nok", 300L),
          Map.entry("pln", 200L),
          Map.entry("ron", 200L),
          Map.entry("sek", 300L),
          Map.entry("thb", 1_000L));

  private static final Pattern DIGITS = Pattern.compile("[0-9][0-9 -]{5,}");

  /**
   * A type of payment method with a page of its own. These rules are kept apart from {@code
   * WayToPay}, so that the sandbox refuses a mistake that is made there.
   *
   * @param reserves whether it allows a manual capture
   */
  record Redirect(
      String name, boolean reserves, boolean hasDisputes, int refundDays, String currencies) {}

  private static final Map<String, Redirect> REDIRECTS =
      Map.of(
          "paypal",
              new Redirect(
                  "PayPal",
                  true,
                  true,
                  180,
                  "aud cad chf czk dkk eur gbp hkd nok nzd pln sek sgd usd"),
          "klarna",
              new Redirect(
                  "Klarna", true, true, 180, "aud cad chf czk dkk eur gbp nok nzd pln ron sek usd"),
          "ideal", new Redirect("iDEAL | Wero", false, false, 180, "eur"),
          "bancontact", new Redirect("Bancontact", false, false, 730, "eur"),
          "twint", new Redirect("TWINT", false, true, 180, "chf"));

  private static final long MAX_TWINT_AMOUNT = 500_000;

  private StripeRules() {}

  /** Returns the rules of a type of payment method; empty for a card. */
  static Optional<Redirect> redirect(@Nullable String type) {
    return Optional.ofNullable(type).map(REDIRECTS::get);
  }

  /** Checks a new payment with {@code payment_method_data[type]}. */
  static void requireRedirect(String type, FormParams params, long amount, String currency) {
    require(REDIRECTS.containsKey(type), "payment_method_data[type]", "Not in the sandbox.");
    var rules = redirect(type).orElseThrow();
    require(params.isTrue("confirm"), "confirm", "The sandbox needs it with this type.");
    require(params.find("return_url").isPresent(), "return_url", "Required with this type.");
    for (var name : List.of("payment_method", "error_on_requires_action", "setup_future_usage")) {
      require(params.find(name).isEmpty(), name, "Not allowed with this type.");
    }
    require(rules.currencies().contains(currency), "currency", "Not supported by this type.");
    require(!type.equals("twint") || amount <= MAX_TWINT_AMOUNT, "amount", "At most 5,000 CHF.");
    require(
        rules.reserves() || !params.find("capture_method").orElse("").equals("manual"),
        "capture_method",
        "This type cannot be captured manually.");
  }

  private static void require(boolean holds, String parameter, String message) {
    if (!holds) {
      throw StripeApiError.parameter(parameter, message).toException();
    }
  }

  private static Map.Entry<String, Set<String>> endpoint(String name, String parameters) {
    return Map.entry(name, words(parameters));
  }

  private static Set<String> words(String text) {
    return Arrays.stream(text.strip().split("\\s+")).collect(Collectors.toUnmodifiableSet());
  }

  static void requireVersion(String version) {
    if (!version.equals(API_VERSION)) {
      throw StripeApiError.invalidRequest(
              400,
              "api_version_invalid",
              "Invalid Stripe API version. The sandbox implements only " + API_VERSION + ".",
              null)
          .toException();
    }
  }

  /**
   * @param endpoint such as {@code POST /v1/payment_intents/ID/cancel}
   */
  static void requireKnownParameters(String endpoint, FormParams params) {
    var known = PARAMETERS.getOrDefault(endpoint, Set.of());
    for (var name : params.names()) {
      var nested = name.substring(0, name.indexOf('[') + 1) + "*";
      if (!known.contains(name) && !known.contains(nested) && !nested.equals("expand[*")) {
        // A client's mistake may have put a card number into the name.
        var shown = DIGITS.matcher(name).replaceAll("…");
        throw StripeApiError.invalidRequest(
                400, "parameter_unknown", "Received unknown parameter: " + shown, shown)
            .toException();
      }
    }
  }

  /** The amount of a new payment. */
  static long requireChargeable(FormParams params, String currency) {
    long amount = requireAmount(params, "amount", currency);
    long minimum = MINIMUMS.getOrDefault(currency, USUAL_MINIMUM);
    long maximum = StripeCurrency.MAX_AMOUNT;
    if (amount < minimum || amount > maximum) {
      throw StripeApiError.invalidRequest(
              400,
              amount < minimum ? "amount_too_small" : "amount_too_large",
              "The amount must be from %d to %d in the smallest unit of %s."
                  .formatted(minimum, maximum, currency),
              "amount")
          .toException();
    }
    return amount;
  }

  /** An amount in Stripe's units, which are not always those of ISO 4217. */
  static long requireAmount(FormParams params, String name, String currency) {
    var rules =
        StripeCurrency.of(currency)
            .filter(known -> CURRENCIES.contains(currency))
            .orElseThrow(
                () -> StripeApiError.parameter("currency", "Invalid currency.").toException());
    long amount = params.requireNumber(name, 1, Long.MAX_VALUE);
    if (amount % rules.step() != 0) {
      throw StripeApiError.parameter(
              name, "Must be a multiple of " + rules.step() + " in this currency.")
          .toException();
    }
    return amount;
  }
}
