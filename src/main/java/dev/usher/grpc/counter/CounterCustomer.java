package dev.usher.grpc.counter;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.counter.v1.Customer;
import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.CreateRecipient;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.raft.Bytes;
import java.util.function.Predicate;

/**
 * For whom the counter sells: a user, an account by its address, a new guest, or nobody. The id of
 * a new guest follows from the request, so making it can be repeated; one whose sale is refused is
 * erased after a day.
 *
 * @param userId empty unless the request names a user
 * @param guest its id is also that of nobody
 */
public record CounterCustomer(String userId, boolean isAccount, CreateRecipient guest) {
  static final int MAX_NAME_LENGTH = 100;

  public static CounterCustomer parse(Customer in, String bookingId, CallContext call) {
    var name =
        call.fields().optionalName("customer.display_name", in.getDisplayName(), MAX_NAME_LENGTH);
    var guest =
        CreateRecipient.newBuilder()
            .setUserId(ResourceIds.recipientId(call.userId(), bookingId, "customer"))
            .setEmail(in.getEmail().isBlank() ? "" : BuyerRpcHandler.email(in.getEmail()))
            .setDisplayName(name)
            .setLanguage(BuyerRpcHandler.language(in.getLanguage(), call.fields()))
            .build();
    if (in.getAccount() && guest.getEmail().isEmpty()) {
      call.fields()
          .add("customer.email", "is required to find the account", ViolationCode.REQUIRED);
    }
    if (in.getUser().isEmpty()) {
      return new CounterCustomer("", in.getAccount(), guest);
    }
    if (!guest.getEmail().isEmpty() || !name.isEmpty()) {
      call.fields().add("customer.user", "give either user, or email and display_name");
    }
    var userId = ResourceNames.parse(in.getUser(), "users", "customer.user", call.fields());
    return new CounterCustomer(userId, false, guest);
  }

  public boolean isNobody() {
    return userId.isEmpty() && guest.getEmail().isEmpty() && guest.getDisplayName().isEmpty();
  }

  /**
   * The booking's user id. Makes the guest, or fails with NOT_FOUND for an unknown account. Instead
   * of an account whose address is unproved it takes a guest with that address: the tickets go to
   * the mailbox, and the account shows them once it is confirmed.
   */
  public String resolve(Predicate<User> isUnproved, CallContext call) {
    if (isNobody()) {
      return guest.getUserId();
    }
    if (isAccount) {
      // A repeated request stays with its guest, also if the account was confirmed since.
      var found =
          call.readDirectory(
              view -> view.user(guest.getUserId()).or(() -> view.userByEmail(guest.getEmail())));
      var user = found.orElseThrow(CounterCustomer::noAccount);
      return user.guest() || isUnproved.test(user) ? createGuest(call) : user.userId();
    }
    if (!userId.isEmpty()) {
      return await(call.directory().user(userId, call.timeout()))
          .map(User::userId)
          .orElseThrow(() -> ApiErrors.notFound(ResourceNames.user(userId)));
    }
    return createGuest(call);
  }

  private String createGuest(CallContext call) {
    var create = DirectoryCommand.newBuilder().setCreateRecipient(guest).build();
    call.propose("", Bytes.EMPTY, create);
    return guest.getUserId();
  }

  private static ApiErrors.CallException noAccount() {
    return ApiErrors.of(
        ErrorReason.RESOURCE_NOT_FOUND,
        "No account has this email address. Check it, or sell to a guest with that address.");
  }
}
