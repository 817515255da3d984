package dev.usher.grpc.waitlist;

import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.auth.link.WaitlistTokens;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.UserBookingsQuery;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the user who waits for an address that a link has proved. */
record WishOwners(SeatGroups seats, AccountDirectoryClient directory) {
  private static final int MAX_GUESTS_PER_ADDRESS = 8;

  record Address(String email, String language, String eventId) {}

  /** The account that has confirmed the address, or else the address's guest for this event. */
  CompletionStage<User> findOrCreate(Address address, WaitlistTokens tokens, CallContext call) {
    return call.readDirectoryAsync(
            view -> CredentialFormat.account(view, address.email()).filter(User::emailConfirmed))
        .thenCompose(
            account -> {
              if (account.filter(user -> user.account().getDisabled()).isPresent()) {
                throw WaitlistLinks.invalid();
              }
              return account
                  .filter(user -> user.roles().contains(Role.CUSTOMER.name()))
                  .map(CompletableFuture::completedStage)
                  .orElseGet(() -> guest(address, tokens, 0, call));
            });
  }

  private CompletionStage<User> guest(
      Address address, WaitlistTokens tokens, int number, CallContext call) {
    if (number == MAX_GUESTS_PER_ADDRESS) {
      throw ApiErrors.of(
          ErrorReason.ACCOUNT_REQUIRED,
          "This address has joined this list too often. Use an account.");
    }
    var id = tokens.guestId(address.email(), address.eventId(), number);
    return find(id, call)
        .thenCompose(
            known ->
                known.isPresent()
                    ? CompletableFuture.completedStage(known)
                    : create(id, address, call))
        .thenCompose(
            found ->
                found
                    .filter(user -> user.guest() && user.email().equals(address.email()))
                    .map(CompletableFuture::completedStage)
                    .orElseGet(() -> guest(address, tokens, number + 1, call)));
  }

  /** Empty if the id is that of an erased guest, whose bookings must not get an address again. */
  private CompletionStage<Optional<User>> create(String id, Address address, CallContext call) {
    var command = DirectoryCommand.newBuilder();
    command
        .getCreateRecipientBuilder()
        .setUserId(id)
        .setEmail(address.email())
        .setLanguage(address.language());
    return seats
        .readEach(
            (group, view) ->
                view.bookingsOf(UserBookingsQuery.newest(id, 1)).isEmpty()
                    && view.bookingsOf(UserBookingsQuery.newestOrders(id, 1)).isEmpty(),
            call.timeout())
        .thenCompose(
            isUnused ->
                isUnused.contains(false)
                    ? CompletableFuture.completedStage(Optional.<User>empty())
                    : call.proposeAsync("", Bytes.EMPTY, command.build())
                        .thenCompose(done -> find(id, call)));
  }

  private CompletionStage<Optional<User>> find(String id, CallContext call) {
    return call.readDirectoryAsync(view -> view.user(id));
  }
}
