package dev.usher.document.sheet;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.ledger.v1.EventBooking;
import dev.usher.api.report.v1.DoorList;
import dev.usher.api.report.v1.OwedReport;
import java.time.ZoneId;
import java.util.List;
import java.util.stream.Collectors;

/** The lists that name people: bookings, money owed and the door list. */
public final class BookingRows {
  public static final List<String> COLUMNS =
      Cells.columns(
          "number event created buyer email state tickets seats currency total refunded"
              + " refund_pending booking purchase standing purchase_value purchase_paid"
              + " purchase_paid_back purchase_to_pay purchase_owed buyer_order_number");

  private BookingRows() {}

  /** A row under {@link #COLUMNS}. */
  public static List<?> row(EventBooking each, ZoneId zone) {
    var booking = each.getBooking();
    var balance = booking.getBalance();
    return List.of(
        booking.getNumber(),
        booking.getName().split("/", 3)[1],
        Cells.time(booking.getCreateTime(), zone),
        each.getBuyerDisplayName(),
        each.getBuyerEmail(),
        Cells.label(booking.getState()),
        ticketCount(booking),
        booking.getSeatsList().stream().map(Cells::id).collect(Collectors.joining(" ")),
        booking.getTotal().getCurrencyCode(),
        booking.getTotal(),
        booking.getRefunded(),
        booking.getRefundPending(),
        booking.getName(),
        balance.getPurchase(),
        booking.hasBalance() ? Cells.label(balance.getStanding()) : "",
        balance.getValue(),
        balance.getPaid(),
        balance.getPaidBack(),
        balance.getToPay(),
        balance.getOwed(),
        balance.getBuyerOrderNumber());
  }

  /** A cancelled booking still lists its seats. */
  public static int ticketCount(Booking booking) {
    return booking.getState() == Booking.State.STATE_CONFIRMED
            || booking.getState() == Booking.State.STATE_COMMITTED
            || booking.getState() == Booking.State.STATE_RESERVED
        ? booking.getSeatsCount()
        : 0;
  }

  public static void owed(OwedReport report, SheetWriter sheet) {
    sheet.row(Cells.columns("number buyer email event_name event_start why currency owed booking"));
    for (var item : report.getItemsList()) {
      sheet.row(
          List.of(
              item.getBookingNumber(),
              item.getBuyer().getDisplayName(),
              item.getBuyer().getEmail(),
              item.getEvent().getDisplayName(),
              Cells.start(item.getEvent()),
              Cells.label(item.getKind()),
              item.getAmount().getCurrencyCode(),
              item.getAmount(),
              item.getBooking()));
    }
  }

  /** One row for each ticket. */
  public static void doorList(DoorList list, SheetWriter sheet) {
    var zone = ZoneId.of(list.getEvent().getTimeZone());
    sheet.row(Cells.columns("name email number seat kind note admitted section row seat_number"));
    for (var party : list.getPartiesList()) {
      for (var ticket : party.getTicketsList()) {
        sheet.row(
            List.of(
                party.getHolder().getDisplayName(),
                party.getHolder().getEmail(),
                party.getBookingNumber(),
                ticket.getSeatId(),
                ticket.getKindDisplayName(),
                party.getUnpaid() ? "unpaid" : ticket.getNeedsProof() ? "needs proof" : "",
                ticket.hasRedeemTime() ? Cells.time(ticket.getRedeemTime(), zone) : "",
                ticket.getSection(),
                ticket.getRow(),
                ticket.getNumber()));
      }
    }
  }
}
