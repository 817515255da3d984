package dev.usher.seats.price;

import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.usher.seats.proto.CreateEvent;
import dev.usher.seats.proto.PriceList;
import dev.usher.seats.proto.PriceRecord;
import dev.usher.seats.proto.PriceUpdate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** How the price lists of an event follow from its commands. */
public final class PriceLists {
  /** The fields of the public Event that a price list holds, by path. */
  private static final Map<String, FieldDescriptor> FIELDS =
      Map.of(
          "prices", field(PriceList.PRICES_FIELD_NUMBER),
          "ticket_kinds", field(PriceList.KINDS_FIELD_NUMBER),
          "fee", field(PriceList.FEE_MINOR_FIELD_NUMBER),
          "vat_percent", field(PriceList.VAT_RATE_FIELD_NUMBER),
          "fee_vat_percent", field(PriceList.FEE_VAT_RATE_FIELD_NUMBER));

  private PriceLists() {}

  private static FieldDescriptor field(int number) {
    return PriceList.getDescriptor().findFieldByNumber(number);
  }

  /** Whether a price list holds this field of the public Event. */
  public static boolean isPath(String path) {
    return FIELDS.containsKey(path);
  }

  /** List 0. */
  public static PriceList first(CreateEvent definition) {
    return definition.getPriceTerms().toBuilder()
        .clearNumber()
        .clearPrices()
        .addAllPrices(definition.getPricesList())
        .build();
  }

  /** The list with the next number, or {@code current} if the update changes nothing. */
  public static PriceList next(PriceList current, PriceUpdate update) {
    var next = current.toBuilder().setNumber(current.getNumber() + 1);
    for (var path : update.getFieldsList()) {
      var field = FIELDS.get(path);
      if (field != null) {
        next.clearField(field);
        if (field.isRepeated() || update.getValues().hasField(field)) {
          next.setField(field, update.getValues().getField(field));
        }
      }
    }
    var list = next.build();
    return changedPaths(current, list).isEmpty() ? current : list;
  }

  /**
   * The next list, for other categories. A kind of ticket goes with its last price.
   *
   * @param offered used for categories without a price
   */
  public static PriceList forCategories(
      PriceList current, List<String> categories, List<PriceRecord> offered) {
    var next = current.toBuilder().setNumber(current.getNumber() + 1).clearPrices().clearKinds();
    var all = new ArrayList<>(current.getPricesList());
    all.addAll(offered);
    next.addAllPrices(firstOfEach(categories, all));
    for (var kind : current.getKindsList()) {
      var prices = firstOfEach(categories, kind.getPricesList());
      if (!prices.isEmpty()) {
        next.addKinds(kind.toBuilder().clearPrices().addAllPrices(prices));
      }
    }
    return next.build();
  }

  private static List<PriceRecord> firstOfEach(List<String> categories, List<PriceRecord> prices) {
    var left = new HashSet<>(categories);
    return prices.stream().filter(price -> left.remove(price.getCategory())).toList();
  }

  /** The fields of the public Event that differ, sorted. The order of categories does not count. */
  public static List<String> changedPaths(PriceList before, PriceList after) {
    var left = byCategory(before).getAllFields();
    var right = byCategory(after).getAllFields();
    return FIELDS.entrySet().stream()
        .filter(path -> !Objects.equals(left.get(path.getValue()), right.get(path.getValue())))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  private static PriceList byCategory(PriceList list) {
    var sorted = list.toBuilder().clearPrices().addAllPrices(byCategory(list.getPricesList()));
    for (var kind : sorted.getKindsBuilderList()) {
      var prices = byCategory(kind.getPricesList());
      kind.clearPrices().addAllPrices(prices);
    }
    return sorted.build();
  }

  private static List<PriceRecord> byCategory(List<PriceRecord> prices) {
    return prices.stream().sorted(Comparator.comparing(PriceRecord::getCategory)).toList();
  }

  /** Whether a customer can get some seat for nothing. */
  public static boolean hasFreeTicket(PriceList list) {
    return hasFreeTicket(list, category -> true);
  }

  /** Whether a customer can get a seat of one of these categories for nothing. */
  public static boolean hasFreeTicket(PriceList list, Predicate<String> categories) {
    return hasFree(list.getPricesList(), categories)
        || list.getKindsList().stream()
            .anyMatch(kind -> !kind.getStaffOnly() && hasFree(kind.getPricesList(), categories));
  }

  private static boolean hasFree(List<PriceRecord> prices, Predicate<String> categories) {
    return prices.stream()
        .anyMatch(price -> price.getPriceMinor() == 0 && categories.test(price.getCategory()));
  }
}
