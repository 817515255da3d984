package dev.usher.directory.state;

import static dev.usher.directory.BookingAddresses.ERASED;

import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.BookingAddresses;
import dev.usher.directory.DirectoryResults;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.EraseAddresses;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Erases what a user has at some of its addresses. A guest who has bought for two addresses is one
 * user, but may be two people, and one of them asks to be forgotten. The user stays for the other,
 * whose purchases keep their address and their links.
 */
record AddressErasure(
    UserTable users,
    CustomerHandler customers,
    ContactHandler contacts,
    SessionTable sessions,
    ReceiptBuyerTable receiptBuyers,
    ReservationContactTable reservationContacts) {

  DirectoryResult apply(long timeMs, EraseAddresses command) {
    var before = users.find(command.getUserId()).orElse(null);
    if (before == null) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    var emails = new HashSet<>(command.getEmailsList());
    if (command.getOwn()) {
      emails.add(before.email());
    }
    if (command.getOwn() && !before.guest()) {
      return DirectoryResults.malformed("own: an account is erased whole");
    }
    if (command.getPartsList().stream()
        .anyMatch(name -> name.length() > 2 * AccountDirectoryLimits.MAX_ID_LENGTH + 1)) {
      return DirectoryResults.malformed("parts: too long");
    }
    var user = withoutPurchasesAt(emails, endLinksOfParts(before, command.getPartsList()));
    // Storing the user as it is keeps it from remembering the erased addresses as former ones.
    users.store(command.getOwn() ? withoutOwnData(timeMs, user) : user);
    eraseTextsOfPurchases(users.find(user.userId()).orElseThrow());
    return DirectoryResults.done();
  }

  /** The user's other links stay, unless it has no room to store a version for each part. */
  private static User endLinksOfParts(User user, List<String> parts) {
    if (parts.isEmpty() || user.hasEmail()) {
      return user;
    }
    return user.account().getBookingAddressesCount() + parts.size()
            <= AccountDirectoryLimits.MAX_BOOKING_ADDRESSES_PER_USER
        ? BookingAddresses.redirect(user, parts, "")
        : BookingAddresses.endLinks(user, "");
  }

  private static User withoutPurchasesAt(Set<String> emails, User user) {
    var purchases =
        user.account().getBookingAddressesList().stream()
            .filter(address -> emails.contains(address.getEmail()))
            .map(address -> address.getBooking())
            .toList();
    var former =
        user.account().getFormerEmailsList().stream()
            .filter(email -> !emails.contains(email))
            .toList();
    var account = BookingAddresses.redirect(user, purchases, ERASED).account().toBuilder();
    return user.withAccount(account.clearFormerEmails().addAllFormerEmails(former));
  }

  /** Takes the guest out of its merges, logs it out, and returns what stays of it. */
  private User withoutOwnData(long timeMs, User guest) {
    customers.erased(timeMs, guest);
    guest.mergedIds().stream()
        .flatMap(id -> users.find(id).stream())
        .filter(other -> other.standsFor().equals(guest.userId()))
        .toList()
        .forEach(standIn -> contacts.erase(standIn, true));
    sessions.endAll(guest.userId(), "");
    var account =
        guest.account().toBuilder()
            .setLinkVersion(guest.account().getLinkVersion() + 1)
            .clearProfile()
            .clearMergedInto()
            .clearKeptApart()
            .clearStandsFor()
            .clearImportMarks()
            .clearSiteUser()
            .clearFormerEmails();
    return guest.withEmail(ERASED).withDisplayName("").withAccount(account);
  }

  private void eraseTextsOfPurchases(User user) {
    receiptBuyers.of(user.userId()).stream()
        .filter(row -> user.isErasedFor(row.getEventId(), row.getBookingId()))
        .forEach(row -> receiptBuyers.erase(row, true));
    reservationContacts.of(user.userId()).stream()
        .filter(row -> user.isErasedFor(row.getEventId(), row.getBookingId()))
        .forEach(reservationContacts::remove);
  }
}
