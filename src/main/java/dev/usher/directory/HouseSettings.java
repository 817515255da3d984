package dev.usher.directory;

import com.google.common.primitives.Ints;
import dev.usher.directory.proto.HouseLogo;
import dev.usher.directory.proto.HouseRecord;
import dev.usher.directory.proto.HouseState;
import dev.usher.directory.proto.SellerRecord;
import java.time.ZoneId;
import java.util.Optional;
import java.util.Set;

/** The settings of the house, with every earlier version of the seller's details. Immutable. */
public record HouseSettings(HouseState state) {
  /** Before the first update. */
  public static final HouseSettings NONE = new HouseSettings(HouseState.getDefaultInstance());

  /** Characters in a setting, apart from the long texts. */
  public static final int MAX_SETTING_LENGTH = 500;

  /** Characters in each of the long texts. */
  public static final int MAX_TEXT_LENGTH = 50_000;

  private static final int MAX_ACCOUNT_NUMBERS_LENGTH = 2_000;

  public static final int MAX_LOGO_BYTES = 512 << 10;

  /** Changes of the seller's details. None is dropped, since a receipt may need it. */
  public static final int MAX_SELLER_VERSIONS = 1_000;

  /** The settings that nodes and clients from before cluster version 6 do not know. */
  public static final Set<String> SINCE_V6 =
      Set.of(
          "accessibility_statement",
          "tax_exemption",
          "bank_account",
          "newsletter_wording",
          "gift_limit",
          "gift_amounts",
          "donation_purpose",
          "donation_amounts");

  /** The same for cluster version 7. */
  public static final Set<String> SINCE_V7 =
      Set.of("withdrawal_instructions", "receipt_years", "account_numbers");

  public static final int MIN_RECEIPT_YEARS = 3;
  public static final int MAX_RECEIPT_YEARS = 30;
  private static final int DEFAULT_RECEIPT_YEARS = 10;

  private static final Set<String> LONG_TEXTS =
      Set.of(
          "terms",
          "privacy_policy",
          "legal_notice",
          "accessibility_statement",
          "withdrawal_instructions");

  /** A setting that was never made is empty. */
  public HouseRecord current() {
    return state.getSettings();
  }

  /** From 1; grows with every update. */
  public long version() {
    return state.getUpdateCount() + 1;
  }

  /** The name to show: the display name, or else the legal name, or else "Usher". */
  public String name() {
    var name = current().getDisplayName();
    var known = name.isEmpty() ? current().getLegalName() : name;
    return known.isEmpty() ? "Usher" : known;
  }

  /** For buyers whose language is not known. */
  public String languageCode() {
    return current().getLanguageCode().isEmpty() ? "en" : current().getLanguageCode();
  }

  public ZoneId zone(ZoneId clusterZone) {
    return current().getTimeZone().isEmpty() ? clusterZone : ZoneId.of(current().getTimeZone());
  }

  /** For how many years after its own a receipt keeps its buyer. */
  public int receiptYears() {
    var years = Ints.tryParse(current().getReceiptYears());
    return years == null
        ? DEFAULT_RECEIPT_YEARS
        : Math.clamp(years, MIN_RECEIPT_YEARS, MAX_RECEIPT_YEARS);
  }

  public HouseTranslations translations() {
    return new HouseTranslations(state.getTranslationsList());
  }

  /** Whether the shop now shows this text at the newsletter's box to a reader of that language. */
  public boolean isNewsletterWording(String text, String languageTag) {
    var original = current().getNewsletterWording();
    var translated = translations().find(languageTag.split("-", 2)[0], original);
    return !original.isEmpty() && (text.equals(original) || translated.equals(Optional.of(text)));
  }

  public Optional<HouseLogo> logo() {
    return state.hasLogo() ? Optional.of(state.getLogo()) : Optional.empty();
  }

  /**
   * The seller's details at a log time. A time before the first version gets that version, since a
   * cluster can sell before it has settings. All fields are empty while there is none.
   */
  public SellerRecord sellerAt(long timeMs) {
    var versions = state.getSellersList();
    for (int i = versions.size() - 1; i >= 0; i--) {
      if (i == 0 || versions.get(i).getStartTimeMillis() <= timeMs) {
        return versions.get(i).getSeller();
      }
    }
    return SellerRecord.getDefaultInstance();
  }

  /** Whether a field of {@link HouseRecord} is one of the long texts. */
  public static boolean isLongText(String field) {
    return LONG_TEXTS.contains(field);
  }

  /** In characters, of a field of {@link HouseRecord}. */
  public static int maxLength(String field) {
    if (field.equals("account_numbers")) {
      return MAX_ACCOUNT_NUMBERS_LENGTH;
    }
    return isLongText(field) ? MAX_TEXT_LENGTH : MAX_SETTING_LENGTH;
  }

  @Override
  public String toString() {
    return "HouseSettings[version=" + version() + "]";
  }
}
