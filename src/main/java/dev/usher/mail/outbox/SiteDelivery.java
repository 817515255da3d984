package dev.usher.mail.outbox;

import dev.usher.mail.outbox.JobMailer.Addressee;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import java.util.List;
import java.util.Optional;

/**
 * Decides which mails a site has taken over. A site that sells {@code without_mail} tells its buyer
 * of all that happens to the purchase, and hears of it by webhook. Usher still sends what somebody
 * asks for, an organizer's message, and the mail of those to whom tickets are sent on.
 */
record SiteDelivery(JobMailer mailer, SeatGroups seats) {
  boolean replaces(MailJob job, Addressee to) {
    if (!to.user().isSiteBuyer()) {
      return false;
    }
    var booking =
        mailer.await(seats.groupOf(job.getEventId()).readStale(view -> routineSubject(job, view)));
    return booking
        .filter(own -> own.getUserId().equals(to.userId()))
        .flatMap(this::purchaseOf)
        .filter(Purchase::isWithoutMail)
        .isPresent();
  }

  /** An exchange has the terms of its old tickets, even if it was refused and never joined them. */
  private Optional<Purchase> purchaseOf(BookingRecord own) {
    if (!own.getOrder().hasOldTickets()) {
      return Optional.of(mailer.await(PurchaseReader.read(own, seats, JobMailer.TIMEOUT)));
    }
    var old = own.getOrder().getOldTickets().getBooking();
    return mailer.await(PurchaseReader.readNamed(List.of(old), seats, JobMailer.TIMEOUT)).find(old);
  }

  /** Returns the booking or order of a job that nobody has asked for. */
  private static Optional<BookingRecord> routineSubject(MailJob job, SeatGroupView view) {
    boolean isAskedFor =
        switch (job.getKind()) {
          case KIND_MESSAGE, KIND_INVOICE -> true;
          // Tickets that are sent again have no record in the ledger.
          case KIND_TICKETS ->
              view.ledger().ofBooking(job.getEventId(), job.getBookingId()).stream()
                  .noneMatch(record -> record.getRevision() == job.getRevision());
          default -> job.getAgain();
        };
    return isAskedFor ? Optional.empty() : view.booking(job.getEventId(), job.getBookingId());
  }
}
