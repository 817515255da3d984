package dev.usher.chat.understanding;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A promo code in a message of any language: "I have a discount code SPRING". The port reads it
 * before the conversation gets the message, so that it can count wrong guesses.
 *
 * @param rest the message with blanks in place of the words about the code
 */
public record PromoCodeMention(String code, String rest) {
  private static final String VERB = "with|use|using|apply|try|mit";
  private static final String NOUN =
      "(?:(?:a|the|my|den|dem|einen|meine?[mn]?) )?(?:(?:discount|promo|voucher|presale) )?"
          + "(?<!(?:qr|dress|booking|post|ticket|error)[ -])"
          + "(?:(?:promo|rabatt|gutschein|aktions|vorverkaufs)?-?code|voucher|coupon|gutschein)";

  /** A code is in capitals, or else ends a clause that is about nothing else. */
  private static final List<Pattern> FORMS =
      List.of(
          Pattern.compile(
              "\\b(?i:(?:(?:"
                  + VERB
                  + "|i have|i've got|ich habe?) )?"
                  + NOUN
                  + ")(?:,? \\p{L}[\\p{Ll}']+){0,5}?["
                  + " :,\"'„“]+([\\p{Lu}\\d][\\p{Lu}\\d-]{2,31})(?![\\p{L}\\d])"),
          Pattern.compile(
              "(?i)(?:^|, |\\b(?:"
                  + VERB
                  + ") )"
                  + NOUN
                  + "(?::| lautet)? \"?(?!please|bitte|ein)([\\p{L}\\d-]{3,32})\"?(?=$|[,.!]|"
                  + " please| bitte)"));

  /** Never a number, which could be that of a card. */
  public static Optional<PromoCodeMention> in(String text) {
    return FORMS.stream()
        .flatMap(form -> form.matcher(text).results())
        .filter(match -> !match.group(1).matches("[\\d-]+|.*[\\d-]{12}.*"))
        .findFirst()
        .map(
            match ->
                new PromoCodeMention(
                    match.group(1),
                    text.replace(match.group(), " ".repeat(match.group().length()))));
  }
}
