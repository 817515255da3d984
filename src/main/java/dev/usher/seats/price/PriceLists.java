package dev.usher.seats.price;

import dev.usher.seats.proto.PriceRecord;
import java.util.List;
import dev.usher.seats.proto.PriceList;

/** The rules for whole price lists. */
public final class PriceLists {
  private PriceLists() {}

  /** Whether a customer can get some seat for nothing. */
  public static boolean hasFreeTicket(PriceList list) {
    return hasFree(list.getPricesList())
        || list.getKindsList().stream()
            .anyMatch(kind -> !kind.getStaffOnly() && hasFree(kind.getPricesList()));
  }

  private static boolean hasFree(List<PriceRecord> prices) {
    return prices.stream().anyMatch(price -> price.getPriceMinor() == 0);
  }
}
