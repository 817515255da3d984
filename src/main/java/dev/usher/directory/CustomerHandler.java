package dev.usher.directory;

import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.AccountState;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.MergeCustomer;
import dev.usher.directory.proto.SaveCustomer;
import dev.usher.error.ErrorReason;
import dev.usher.replica.statemachine.ContentEtag;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies the commands about customers. A merged user points to a customer that is not merged, and
 * that customer lists it.
 */
final class CustomerHandler {
  private final UserTable users;
  private final GuestTable guests;

  CustomerHandler(UserTable users, GuestTable guests) {
    this.users = users;
    this.guests = guests;
  }

  DirectoryResult save(long timeMs, SaveCustomer command) {
    var user = users.find(command.getUserId()).orElse(null);
    var problem = check(command, user == null ? command.getEmail() : user.email());
    if (problem.isPresent()) {
      return problem.get();
    }
    if (command.getCreate()) {
      return user == null ? create(timeMs, command) : DirectoryResults.done();
    }
    if (user == null || (user.guest() && !user.isCustomer())) {
      return DirectoryResults.notFound("users/" + command.getUserId());
    }
    if (ContentEtag.isStale(command.getEtag(), user.profileEtag())) {
      return changedMeanwhile();
    }
    write(timeMs, user, command);
    return DirectoryResults.done();
  }

  private static Optional<DirectoryResult> check(SaveCustomer command, String email) {
    return ContactHandler.checkGuest(
            command.getUserId(), email, command.getDisplayName(), command.getLanguage())
        .or(
            () ->
                DirectoryResults.checkText(
                    "postal_address",
                    command.getPostalAddress(),
                    AccountDirectoryLimits.MAX_BUYER_ADDRESS_LENGTH))
        .or(
            () ->
                DirectoryResults.checkText(
                    "telephone",
                    command.getTelephone(),
                    AccountDirectoryLimits.MAX_TELEPHONE_LENGTH))
        .or(
            () ->
                DirectoryResults.checkText(
                    "note", command.getNote(), AccountDirectoryLimits.MAX_NOTE_LENGTH));
  }

  private DirectoryResult create(long timeMs, SaveCustomer command) {
    if (guests.customerCount() >= AccountDirectoryLimits.MAX_CUSTOMERS) {
      return DirectoryResults.refused(
          ErrorReason.DIRECTORY_FULL,
          "There are " + AccountDirectoryLimits.MAX_CUSTOMERS + " customers, which is the limit.");
    }
    var userId = command.getUserId();
    guests.create(timeMs, userId, command.getLanguage());
    write(timeMs, get(userId).withEmail(command.getEmail()), command);
    if (command.getDoubleId().isEmpty()) {
      return DirectoryResults.done();
    }
    var merge = MergeCustomer.newBuilder().setUserId(userId).setDoubleId(command.getDoubleId());
    var result = merge(timeMs, merge.build());
    if (result.hasRefusal()) {
      guests.remove(userId);
    }
    return result;
  }

  private void write(long timeMs, User user, SaveCustomer command) {
    var account = edited(timeMs, user);
    account
        .getProfileBuilder()
        .setPostalAddress(command.getPostalAddress())
        .setTelephone(command.getTelephone())
        .setNote(command.getNote());
    users.put(user.withDisplayName(command.getDisplayName()).withAccount(account));
  }

  DirectoryResult merge(long timeMs, MergeCustomer command) {
    var customer = users.find(command.getUserId()).filter(User::isCustomer).orElse(null);
    var other = users.find(command.getDoubleId()).filter(User::mayBeCustomer).orElse(null);
    if (customer == null || other == null) {
      return DirectoryResults.notFound(
          "users/" + (customer == null ? command.getUserId() : command.getDoubleId()));
    }
    if (customer.userId().equals(other.userId())) {
      return DirectoryResults.malformed("double_id: is the customer itself");
    }
    boolean isMerged = other.mergedInto().equals(customer.userId());
    if (isMerged != command.getUndo()) {
      return DirectoryResults.done();
    }
    return isMerged ? separate(timeMs, customer, other) : join(timeMs, customer, other);
  }

  private DirectoryResult join(long timeMs, User customer, User other) {
    if (!customer.mergedInto().isEmpty() || !other.mergedInto().isEmpty()) {
      return changedMeanwhile();
    }
    var joining = Stream.concat(Stream.of(other.userId()), other.mergedIds().stream()).toList();
    if (customer.mergedIds().size() + joining.size() > AccountDirectoryLimits.MAX_DOUBLES) {
      return DirectoryResults.refused(
          ErrorReason.DIRECTORY_FULL,
          "At most " + AccountDirectoryLimits.MAX_DOUBLES + " can be merged into one customer.");
    }
    for (var id : joining) {
      users.put(
          get(id).withAccount(reviewedSoon(timeMs, get(id)).setMergedInto(customer.userId())));
    }
    var account = edited(timeMs, customer);
    account.getProfileBuilder().addAllMergedIds(joining);
    users.put(customer.withAccount(account));
    return DirectoryResults.done();
  }

  private DirectoryResult separate(long timeMs, User customer, User other) {
    var own = other.mergedIds().stream().filter(customer.mergedIds()::contains).toList();
    for (var id : own) {
      users.put(get(id).withAccount(reviewedSoon(timeMs, get(id)).setMergedInto(other.userId())));
    }
    var freed = other.withAccount(reviewedSoon(timeMs, other).clearMergedInto());
    keepDoubles(freed, own::contains);
    keepDoubles(
        customer.withAccount(edited(timeMs, customer)),
        id -> !own.contains(id) && !id.equals(other.userId()));
    return DirectoryResults.done();
  }

  /** Removes the pointers to and from a user that is gone. */
  void erased(long timeMs, User user) {
    if (!user.mergedInto().isEmpty()) {
      keepDoubles(get(user.mergedInto()), id -> !id.equals(user.userId()));
      return;
    }
    for (var id : user.mergedIds()) {
      var other = get(id);
      var account = reviewedSoon(timeMs, other).clearMergedInto();
      account.setReviewMillis(Math.min(account.getReviewMillis(), GuestTable.reviewMs(other)));
      keepDoubles(other.withAccount(account), any -> false);
    }
  }

  private void keepDoubles(User user, Predicate<String> stays) {
    var account = user.account().toBuilder();
    if (user.isCustomer()) {
      var ids = user.mergedIds().stream().filter(stays).toList();
      account.getProfileBuilder().clearMergedIds().addAllMergedIds(ids);
    }
    users.put(user.withAccount(account));
  }

  private static AccountState.Builder edited(long timeMs, User customer) {
    var account = reviewedSoon(timeMs, customer);
    account.getProfileBuilder().setEditTimeMillis(timeMs);
    return account;
  }

  /** How long a guest stays has changed. A review that is under way no longer erases it. */
  private static AccountState.Builder reviewedSoon(long timeMs, User user) {
    var account = user.account().toBuilder();
    return user.guest()
        ? account.setReviewMillis(timeMs + AccountDirectoryLimits.FIRST_GUEST_REVIEW.toMillis())
        : account;
  }

  private User get(String userId) {
    return users.find(userId).orElseThrow(() -> new IllegalStateException("no user " + userId));
  }

  private static DirectoryResult changedMeanwhile() {
    return DirectoryResults.refused(
        ErrorReason.ETAG_MISMATCH, ContentEtag.mismatch("The customer"));
  }
}
