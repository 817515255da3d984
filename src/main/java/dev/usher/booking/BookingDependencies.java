package dev.usher.booking;

import dev.usher.booking.tender.CardTender;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Environment;
import dev.usher.payment.HouseWays;
import dev.usher.payment.PaymentProvider;
import dev.usher.seats.SeatGroups;
import java.time.Duration;

/**
 * The services a booking uses: seats, payment methods, the journal and payments.
 *
 * @param timeout of a proposal or a read; payments have their own
 */
public record BookingDependencies(
    SeatGroups seats,
    AccountDirectoryClient directory,
    PaymentProvider payments,
    Duration timeout,
    Environment environment,
    HouseWays ways,
    CardTender.CopyWait copy) {
  public BookingDependencies(
      SeatGroups seats,
      AccountDirectoryClient directory,
      PaymentProvider payments,
      Duration timeout) {
    this(
        seats,
        directory,
        payments,
        timeout,
        Environment.system(),
        HouseWays.CARD_ONLY,
        CardTender.CopyWait.NONE);
  }

  public CardTender card() {
    return new CardTender(payments, steps(), ways, copy, environment);
  }

  public SeatSteps steps() {
    return new SeatSteps(seats, timeout);
  }
}
