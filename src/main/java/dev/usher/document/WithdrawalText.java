package dev.usher.document;

import dev.usher.directory.HouseSettings;
import dev.usher.seats.booking.Orders;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the buyer of a gift voucher is told about withdrawing (Directive 2011/83/EU, Art. 6 and 11),
 * in the shop and in the voucher's mail. An empty line separates paragraphs.
 */
public final class WithdrawalText {
  private WithdrawalText() {}

  /** The house's instructions, or else Usher's, and then a form. */
  public static String of(HouseSettings settings, Wording words) {
    var house = settings.current();
    var seller =
        Stream.of(
                house.getLegalName().isEmpty() ? settings.name() : house.getLegalName(),
                house.getPostalAddress(),
                house.getTelephone(),
                house.getContactEmail())
            .flatMap(String::lines)
            .filter(line -> !line.isBlank())
            .collect(Collectors.joining(", "));
    var instructions =
        house.getWithdrawalInstructions().isEmpty()
            ? words.say("withdrawal.instructions", Orders.GIFT_RETURN_PERIOD.toDays(), seller)
            : words.with(settings.translations()).translated(house.getWithdrawalInstructions());
    return instructions + "\n\n" + words.say("withdrawal.form", seller);
  }
}
