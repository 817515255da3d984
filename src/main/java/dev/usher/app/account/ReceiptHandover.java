package dev.usher.app.account;

import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.Contact;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.grpc.CallContext;
import dev.usher.raft.Bytes;
import dev.usher.seats.proto.BookingRecord;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts the new customer of a {@link PurchaseHandover} on the receipts that name the former one. The
 * counter fills an invoice with its customer's name and postal address, and those must not be
 * mailed to somebody else. A buyer who was typed stays.
 */
final class ReceiptHandover {
  private record Change(ReceiptBuyer before, ReceiptBuyer after) {}

  /**
   * The texts of the former customer and their duplicates, as {@link #plain} writes them.
   *
   * @param isErased nothing tells then what was typed, so every receipt counts as theirs
   */
  private record Former(Set<String> names, Set<String> addresses, boolean isErased) {
    /** An address that stands under the former customer's name is theirs, even if it was typed. */
    ReceiptBuyer replace(ReceiptBuyer buyer, Contact next) {
      var name = plain(buyer.getDisplayName());
      boolean hasAddress = addresses.contains(plain(buyer.getPostalAddress()));
      boolean hasName =
          isErased
              || names.contains(name)
              || (hasAddress && names.stream().anyMatch(name::contains));
      return buyer.toBuilder()
          .setDisplayName(hasName ? next.name() : buyer.getDisplayName())
          .setPostalAddress(hasName || hasAddress ? next.postalAddress() : buyer.getPostalAddress())
          .build();
    }
  }

  private final List<Change> changes;
  private final CallContext call;

  /**
   * Reads what would change. Call it while the first member still has its former customer.
   *
   * @param members those that the new customer gets
   */
  ReceiptHandover(
      BookingRecord first,
      List<BookingRecord> members,
      String standInId,
      String customerId,
      CallContext call) {
    this.call = call;
    this.changes =
        call.readDirectory(view -> {
          var former = former(first, standInId, customerId, view);
          return view.contactOf(customerId).stream()
              .flatMap(next ->
                  members.stream()
                      .flatMap(each ->
                          view.receiptBuyer(each.getEventId(), each.getBookingId()).stream())
                      .map(buyer -> new Change(buyer, former.replace(buyer, next))))
              .filter(change -> !change.after().equals(change.before()))
              .toList();
        });
  }

  /** After a call that broke off, the stand-in can have another customer than the first member. */
  private static Former former(
      BookingRecord first, String standInId, String customerId, AccountDirectoryView view) {
    var ofNext = view.idsOfCustomer(customerId);
    var records =
        Stream.of(first.getUserId(), standInId)
            .filter(id -> !ofNext.contains(id))
            .flatMap(id -> view.contactOf(id).stream())
            .flatMap(contact ->
                Stream.concat(
                    Stream.of(contact),
                    contact.users().stream().map(user -> view.recordOf(List.of(user)))))
            .toList();
    return new Former(
        plain(records.stream().map(Contact::name)),
        // Only a customer has a postal address. That of anybody else is read from their receipts.
        plain(
            records.stream()
                .filter(each -> view.user(each.userId()).filter(User::isCustomer).isPresent())
                .map(Contact::postalAddress)),
        view.user(first.getUserId()).isEmpty() && !first.getCounter().getNoCustomer());
  }

  private static Set<String> plain(Stream<String> texts) {
    return texts
        .filter(text -> !text.isBlank())
        .map(ReceiptHandover::plain)
        .collect(Collectors.toSet());
  }

  /** Puts one space around each word, so that one text contains another only in whole words. */
  private static String plain(String text) {
    return (" " + text + " ").toLowerCase(Locale.ROOT).replaceAll("[\\s,.;:()/]+", " ");
  }

  void run() {
    changes.forEach(change -> store(change.after()));
  }

  /** Names the former customer again, for a purchase that has stayed theirs. */
  void undo() {
    changes.forEach(change -> store(change.before()));
  }

  private void store(ReceiptBuyer buyer) {
    var command = DirectoryCommand.newBuilder().setSetReceiptBuyer(buyer.toBuilder().clearYear());
    call.propose("", Bytes.EMPTY, command.build());
  }
}
