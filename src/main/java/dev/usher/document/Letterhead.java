package dev.usher.document;

import com.google.protobuf.ByteString;
import dev.usher.directory.HouseSettings;
import dev.usher.directory.HouseTranslations;
import java.util.List;
import java.util.stream.Stream;

/**
 * The house as mails and documents show it.
 *
 * @param logo from {@link LetterheadLogo}, never an uploaded file; empty if there is none
 * @param color the accent, as 0xRRGGBB
 * @param seller legal name and postal address, line by line
 * @param contact how buyers reach the house, line by line
 * @param sender the address that mails come from
 * @param replyTo empty: replies go to the sender
 * @param shopUrl without a slash at the end
 * @param language for buyers whose own is not known
 */
public record Letterhead(
    String name,
    ByteString logo,
    int color,
    List<String> seller,
    List<String> contact,
    String sender,
    String replyTo,
    String shopUrl,
    String language,
    HouseTranslations translations) {

  public static final int DEFAULT_COLOR = 0x9c1c4a;

  /** For a house without settings. */
  public static Letterhead plain(String sender, String shopUrl) {
    return new Letterhead(
        "Usher",
        ByteString.EMPTY,
        DEFAULT_COLOR,
        List.of(),
        List.of(),
        sender,
        "",
        shopUrl,
        "en",
        HouseTranslations.NONE);
  }

  /**
   * @param defaults for the sender and the shop's address while the settings name none
   */
  static Letterhead of(HouseSettings settings, ByteString logo, Letterhead defaults) {
    var house = settings.current();
    return new Letterhead(
        settings.name(),
        logo,
        house.getAccentColor().matches("#\\p{XDigit}{6}")
            ? Integer.decode(house.getAccentColor())
            : DEFAULT_COLOR,
        lines(house.getLegalName(), house.getPostalAddress()),
        lines(house.getContactEmail(), house.getTelephone(), house.getWebsiteUri()),
        house.getMailSender().isEmpty() ? defaults.sender() : house.getMailSender(),
        house.getContactEmail(),
        house.getShopUri().isEmpty() ? defaults.shopUrl() : house.getShopUri(),
        settings.languageCode(),
        settings.translations());
  }

  private static List<String> lines(String... texts) {
    return Stream.of(texts).flatMap(String::lines).filter(line -> !line.isBlank()).toList();
  }

  /**
   * For a mail whose link opens an account. An organizer sets the contact address, and an automatic
   * reply may quote the link.
   */
  public Letterhead withoutReplyTo() {
    return new Letterhead(
        name, logo, color, seller, contact, sender, "", shopUrl, language, translations);
  }

  /** In the buyer's language if there are words for it, and else in the house's. */
  public Wording wordsFor(String buyersLanguage) {
    return Wording.find(buyersLanguage)
        .or(() -> Wording.find(language))
        .orElse(Wording.ENGLISH)
        .with(translations);
  }

  /** Black or white, whichever has more contrast with the accent (WCAG 2). */
  public int colorOnAccent() {
    double luminance =
        0.2126 * linear(color >> 16) + 0.7152 * linear(color >> 8) + 0.0722 * linear(color);
    return luminance > 0.179 ? 0x000000 : 0xffffff;
  }

  private static double linear(int channel) {
    double value = (channel & 0xff) / 255.0;
    return value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4);
  }
}
