package dev.usher.grpc.customer;

import com.google.protobuf.Message;
import dev.usher.api.customer.v1.CustomerRecord;
import dev.usher.api.customer.v1.CustomerServiceGrpc;
import dev.usher.api.customer.v1.MergeCustomerRequest;
import dev.usher.api.customer.v1.SaveCustomerRequest;
import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.SaveCustomer;
import dev.usher.environment.Environment;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.ledger.ReceiptBuyers;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.grpc.payment.PaymentMethodRpcHandler;
import dev.usher.grpc.report.ReportSources;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.ContentEtag;
import java.util.HexFormat;
import java.util.function.Predicate;

/**
 * Makes, edits and merges customers.
 *
 * @param isUnproved whether anybody could have made this account
 */
public record CustomerRpcHandler(Predicate<User> isUnproved) {
  private static final int MAX_WAITING_LOOK_UPS = 16;

  public void register(
      RpcRegistry rpcs,
      ReportSources sources,
      PaymentMethodRpcHandler cards,
      Environment environment) {
    var lookUps = new ScanPool(environment, "customers", MAX_WAITING_LOOK_UPS);
    var erasure = new CustomerErasure(cards);
    rpcs.unary(
        CustomerServiceGrpc.getSearchCustomersMethod(),
        (in, call) -> lookUps.run(() -> new CustomerSearch(sources).search(in, call)));
    rpcs.unary(
        CustomerServiceGrpc.getGetCustomerMethod(),
        (in, call) -> lookUps.run(() -> new CustomerFiles(sources).get(in, call)));
    rpcs.unary(CustomerServiceGrpc.getSaveCustomerMethod(), this::save);
    rpcs.unary(CustomerServiceGrpc.getMergeCustomerMethod(), this::merge);
    rpcs.unary(CustomerServiceGrpc.getPreviewErasureMethod(), erasure::preview);
    rpcs.unary(CustomerServiceGrpc.getEraseCustomerMethod(), erasure::erase);
  }

  private CustomerRecord save(SaveCustomerRequest in, CallContext call) {
    var given = in.getCustomer();
    var command = parse(given, call);
    var userId =
        given.getName().isEmpty()
            ? ""
            : ResourceNames.parse(given.getName(), "users", "customer.name", call.fields());
    call.checkWithRequestId();
    var user = userId.isEmpty() ? null : KnownUser.withDoubles(userId, call).getFirst().user();
    if (user == null) {
      command.setUserId(newId(call)).setCreate(true);
    } else {
      if (!command.getEmail().isEmpty() && !command.getEmail().equals(user.email())) {
        call.fields().add("customer.email", "is changed with AuthService.UpdateContact");
      }
      aim(command, user, call);
    }
    if (command.getDisplayName().isEmpty() && command.getEmail().isEmpty()) {
      call.fields()
          .add(
              "customer.display_name",
              "is required without an email address",
              ViolationCode.REQUIRED);
    }
    call.propose(
        call.requestKey(),
        fingerprint(in),
        DirectoryCommand.newBuilder().setSaveCustomer(command).build());
    return readBack(command.getUserId(), call);
  }

  private static SaveCustomer.Builder parse(CustomerRecord in, CallContext call) {
    var fields = call.fields();
    return SaveCustomer.newBuilder()
        .setDisplayName(
            fields.optionalName(
                "customer.display_name",
                in.getDisplayName(),
                AccountDirectoryLimits.MAX_BUYER_NAME_LENGTH))
        .setEmail(in.getEmail().isBlank() ? "" : BuyerRpcHandler.email(in.getEmail()))
        .setLanguage(BuyerRpcHandler.language(in.getLanguage(), fields))
        .setPostalAddress(
            ReceiptBuyers.address("customer.postal_address", in.getPostalAddress(), fields))
        .setTelephone(
            fields.optionalName(
                "customer.telephone",
                in.getTelephone(),
                AccountDirectoryLimits.MAX_TELEPHONE_LENGTH))
        .setNote(
            fields.lines("customer.note", in.getNote(), AccountDirectoryLimits.MAX_NOTE_LENGTH))
        .setEtag(fields.limited("customer.etag", in.getEtag(), ContentEtag.LENGTH));
  }

  /** At the user, unless a stranger may have its session: then at a new customer. */
  private void aim(SaveCustomer.Builder command, User user, CallContext call) {
    command.setEmail(user.email()).setLanguage(user.language());
    if (user.isCustomer() || (!user.guest() && !isUnproved.test(user))) {
      command.setUserId(user.userId());
    } else {
      command.setUserId(newId(call)).setCreate(true).setDoubleId(user.userId());
    }
  }

  private CustomerRecord merge(MergeCustomerRequest in, CallContext call) {
    var userId = ResourceNames.parse(in.getName(), "users", "name", call.fields());
    var otherId = ResourceNames.parse(in.getOther(), "users", "other", call.fields());
    if (!userId.isEmpty() && userId.equals(otherId)) {
      call.fields().add("other", "must be another user");
    }
    call.checkWithRequestId();
    var other = KnownUser.withDoubles(otherId, call).getFirst();
    var contact = KnownUser.withDoubles(userId, call).getFirst();
    var customerId = contact.user().mergedInto().isEmpty() ? userId : contact.user().mergedInto();
    if (!contact.user().isCustomer() && customerId.equals(userId) && !in.getUndo()) {
      // It begins with what staff have saved about the other.
      var details = other.user().isCustomer() ? other.toProto() : CustomerRecord.newBuilder();
      var own = contact.toProto();
      if (!details.getPostalAddress().isEmpty()) {
        own.clearPostalAddress();
      }
      var first = parse(details.mergeFrom(own.build()).clearEmail().clearEtag().build(), call);
      aim(first, contact.user(), call);
      call.propose("", Bytes.EMPTY, DirectoryCommand.newBuilder().setSaveCustomer(first).build());
      customerId = first.getUserId();
    }
    if (!customerId.equals(otherId)) {
      var command = DirectoryCommand.newBuilder();
      command
          .getMergeCustomerBuilder()
          .setUserId(customerId)
          .setDoubleId(otherId)
          .setUndo(in.getUndo());
      call.propose(call.requestKey(), fingerprint(in), command.build());
    }
    return readBack(customerId, call);
  }

  private static String newId(CallContext call) {
    return ResourceIds.recipientId(call.userId(), "customers", call.requestId());
  }

  private static Bytes fingerprint(Message request) {
    return Bytes.wrap(RequestIds.sha256(HexFormat.of().formatHex(request.toByteArray())));
  }

  private static CustomerRecord readBack(String userId, CallContext call) {
    return ApiErrors.readBack(() -> KnownUser.withDoubles(userId, call))
        .getFirst()
        .toProto()
        .build();
  }
}
