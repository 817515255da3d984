package dev.usher.seats.booking;

import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.ExchangeRecord;
import dev.usher.seats.proto.TicketIssue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads a booking's {@link TicketIssue}s. They are numbered from 1, and a ticket belongs to the
 * last one that names its seat. Issue 0 is the sale, and its holder is the buyer.
 */
public final class TicketHolders {
  /** For each ticket. */
  public static final int MAX_TRANSFERS = 5;

  /** For each ticket, by staff. */
  public static final int MAX_REISSUES = 10;

  /** No transfer is accepted while a booking has this many issues. Bounds its size. */
  public static final int MAX_ISSUES_FOR_TRANSFER = 200;

  /** Leaves room for staff to undo transfers. */
  public static final int MAX_ISSUES = 300;

  private TicketHolders() {}

  public static int limitOfBooking(boolean byStaff) {
    return byStaff ? MAX_ISSUES : MAX_ISSUES_FOR_TRANSFER;
  }

  public static int limitOfTicket(boolean byStaff) {
    return byStaff ? MAX_REISSUES : MAX_TRANSFERS;
  }

  /** The only issue whose code admits. */
  public static int issueOf(BookingRecord booking, String seatId) {
    int number = booking.getIssuesCount();
    while (number > 0 && !booking.getIssues(number - 1).getSeatIdsList().contains(seatId)) {
      number--;
    }
    return number;
  }

  public static String holderOfIssue(BookingRecord booking, int number) {
    return number == 0 ? booking.getUserId() : booking.getIssues(number - 1).getHolderId();
  }

  /** Who had the tickets of a transfer before it. */
  public static String senderOfIssue(BookingRecord booking, int number) {
    var before =
        booking.toBuilder()
            .clearIssues()
            .addAllIssues(booking.getIssuesList().subList(0, number - 1));
    return holderOf(before.build(), booking.getIssues(number - 1).getSeatIds(0));
  }

  /** The last holder if the ticket was returned. */
  public static String holderOf(BookingRecord booking, String seatId) {
    return holderOfIssue(booking, issueOf(booking, seatId));
  }

  /** Whether somebody other than the buyer has the ticket. */
  public static boolean isTransferred(BookingRecord booking, String seatId) {
    return !holderOf(booking, seatId).equals(booking.getUserId());
  }

  /** Those of the booking's seats whose holder is this user, whatever the booking's state. */
  public static List<String> seatsOf(BookingRecord booking, String userId) {
    return booking.getSeatIdsList().stream()
        .filter(seatId -> holderOf(booking, seatId).equals(userId))
        .toList();
  }

  /** Everybody to whom tickets were ever sent. */
  public static List<String> recipients(BookingRecord booking) {
    return booking.getIssuesList().stream()
        .filter(issue -> !issue.getByStaff())
        .map(TicketIssue::getHolderId)
        .toList();
  }

  /** How often a reissue has ended this user's link to the booking, or to a part of the order. */
  public static int endedLinks(BookingRecord booking, String userId) {
    if (booking.hasOrder()) {
      return booking.getExchangesList().stream().mapToInt(ExchangeRecord::getEndedLinks).sum();
    }
    return (int)
        booking.getIssuesList().stream()
            .filter(issue -> issue.getEndsLink() && issue.getHolderId().equals(userId))
            .count();
  }

  /** The number of the issue that sent tickets to this user; 0 if there is none. */
  public static int issueTo(BookingRecord booking, String userId) {
    for (int i = 0; i < booking.getIssuesCount(); i++) {
      var issue = booking.getIssues(i);
      if (!issue.getByStaff() && issue.getHolderId().equals(userId)) {
        return i + 1;
      }
    }
    return 0;
  }

  /** The transfer by which a user gave a ticket away, unless the user has got it back since. */
  public static Optional<TicketIssue> sentBy(BookingRecord booking, String seatId, String userId) {
    Optional<TicketIssue> sent = Optional.empty();
    var holder = booking.getUserId();
    for (var issue : history(booking, seatId)) {
      if (holder.equals(userId) && !issue.getByStaff()) {
        sent = Optional.of(issue);
      }
      holder = issue.getHolderId();
    }
    return holder.equals(userId) ? Optional.empty() : sent;
  }

  /** Whether a ticket has left this seat by a move, and the booking has no line for it now. */
  public static boolean hasMovedFrom(BookingRecord booking, String seatId) {
    return booking.getIssuesList().stream()
            .anyMatch(issue -> issue.getPreviousSeatIdsList().contains(seatId))
        && booking.getLinesList().stream().noneMatch(line -> line.getSeatId().equals(seatId));
  }

  /** The issues of a ticket after its sale, oldest first, also those at its earlier seats. */
  public static List<TicketIssue> history(BookingRecord booking, String seatId) {
    var history = new ArrayList<TicketIssue>();
    var seat = seatId;
    long moveRevision = -1;
    for (var issue : booking.getIssuesList().reversed()) {
      int position = issue.getSeatIdsList().indexOf(seat);
      // Another issue of the same move has the ticket that came to the earlier seat.
      if (position >= 0 && issue.getRevision() != moveRevision) {
        history.addFirst(issue);
        if (issue.getPreviousSeatIdsCount() > 0) {
          seat = issue.getPreviousSeatIds(position);
          moveRevision = issue.getRevision();
        }
      }
    }
    return history;
  }

  /** Whether the limits leave room for one more reissue of a ticket. */
  public static boolean canReissue(BookingRecord booking, String seatId) {
    return booking.getIssuesCount() < MAX_ISSUES && count(booking, seatId, true) < MAX_REISSUES;
  }

  /** A ticket's reissues and seat moves, or its transfers. */
  public static long count(BookingRecord booking, String seatId, boolean byStaff) {
    return history(booking, seatId).stream().filter(issue -> issue.getByStaff() == byStaff).count();
  }
}
