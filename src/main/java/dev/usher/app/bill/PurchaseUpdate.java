package dev.usher.app.bill;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.MailMove;
import dev.usher.api.booking.v1.NotTaken;
import dev.usher.api.booking.v1.PurchaseBalance;
import dev.usher.api.order.v1.UpdatePurchaseRequest;
import dev.usher.app.account.NamedBuyer;
import dev.usher.app.account.PurchaseHandover;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.counter.NewInvoice;
import dev.usher.app.counter.TillPayment;
import dev.usher.auth.Role;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.raft.Bytes;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.EditPurchase;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.purchase.Purchase;
import dev.usher.seats.purchase.PurchaseReader;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Edits the due date and the order number of a purchase, and names its customer. */
record PurchaseUpdate(InstantSource clock, Predicate<User> isUnproved) {
  private static final String NOT_REPLACEABLE =
      "is only for a purchase whose buyer staff have named, and not for one that is paid online,"
          + " imported, archived or a subscription";

  PurchaseBalance run(UpdatePurchaseRequest in, CallContext call) {
    var ids = ResourceNames.parseBookingOrOrder(in.getName(), "name", call.fields());
    var edit = parseTerms(in, call);
    var customerId =
        in.getCustomer().isEmpty()
            ? ""
            : ResourceNames.parse(in.getCustomer(), "users", "customer", call.fields());
    if (in.getReplaceCustomer() && customerId.isEmpty() && !in.getValidateOnly()) {
      call.fields().add("customer", "is required with replace_customer", ViolationCode.REQUIRED);
    }
    if (in.getReplaceCodes() && !in.getReplaceCustomer()) {
      call.fields().add("replace_codes", "is allowed only with replace_customer");
    }
    if (in.getValidateOnly() && !in.getReplaceCustomer()) {
      call.fields().add("validate_only", "is allowed only with replace_customer");
    }
    call.checkWithRequestId();
    var named = BookingRefs.of(ids.eventId(), ids.id());
    var purchase = read(named, call);
    boolean hasTerms = in.hasPayByTime() || in.hasBuyerOrderNumber();
    if (hasTerms && !purchase.isInvoiced()) {
      call.fields()
          .add("name", "must be a purchase with an invoice, to get a due date or an order number");
    }
    call.check();
    if (in.getValidateOnly()) {
      return answer(purchase, preview(purchase, customerId, call));
    }
    var notTaken =
        customerId.isEmpty()
            ? NotTaken.getDefaultInstance()
            : nameCustomer(purchase, customerId, in, call);
    if (hasTerms) {
      edit.setBooking(BookingRefs.of(purchase.first()));
      call.propose(SeatCommand.newBuilder().setEditPurchase(edit).build());
    }
    return ApiErrors.readBack(() -> answer(read(named, call), notTaken));
  }

  private static PurchaseBalance answer(Purchase purchase, NotTaken notTaken) {
    var balance = BalanceMessages.of(purchase);
    if (!notTaken.equals(NotTaken.getDefaultInstance())) {
      balance.setNotTaken(notTaken);
    }
    return balance.build();
  }

  private EditPurchase.Builder parseTerms(UpdatePurchaseRequest in, CallContext call) {
    var edit = EditPurchase.newBuilder();
    if (in.hasPayByTime()) {
      var time = in.getPayByTime();
      if (Timestamps.isValid(time)
          && Duration.ofMillis(Timestamps.toMillis(time) - clock.millis()).abs().toDays()
              <= Invoices.MAX_DAYS) {
        edit.setDueMillis(Timestamps.toMillis(time));
      } else {
        call.fields().add("pay_by_time", "must be at most " + Invoices.MAX_DAYS + " days from now");
      }
    }
    if (in.hasBuyerOrderNumber()) {
      edit.setBuyerOrderNumber(
          NewInvoice.parseOrderNumber("buyer_order_number", in.getBuyerOrderNumber(), call));
    }
    return edit;
  }

  private static Purchase read(BookingRef member, CallContext call) {
    return await(PurchaseReader.readNamed(List.of(member), call.seats(), call.timeout()))
        .find(member)
        .filter(purchase -> !NamedBuyer.REFUSED.contains(purchase.first().getState()))
        .orElseThrow(() -> ApiErrors.notFound(BookingRefs.name(member)));
  }

  /**
   * All members of a sale to nobody have one user id, which no user has. The customer's stand-in
   * gets that id. So one entry decides the payer of all members, and the entries after it only tell
   * each member that its user exists. A repeated call makes those that are left.
   */
  private NotTaken nameCustomer(
      Purchase purchase, String customerId, UpdatePurchaseRequest in, CallContext call) {
    TillPayment.requireRole(Role.BOX_OFFICE, call);
    var customer = findCustomer(customerId, call);
    var buyerId = purchase.first().getUserId();
    var buyer = call.readDirectory(view -> view.customerOf(buyerId));
    boolean isReplaceable = NamedBuyer.isReplaceable(purchase.first(), call);
    boolean isNamed = buyer.map(User::userId).equals(Optional.of(customer.userId()));
    var notTaken = NotTaken.getDefaultInstance();
    if (in.getReplaceCustomer()
        ? isReplaceable
        : buyer.isEmpty() && NamedBuyer.isPlaceholder(buyerId, call)) {
      var choice = MailMove.newBuilder();
      if (in.hasReplaceCodes()) {
        choice.setReplaceCodes(in.getReplaceCodes());
      }
      notTaken = handover(purchase, customer.userId(), call).run(choice.build());
    } else if (!isNamed) {
      if (!purchase.first().getCounter().getNoCustomer()
          || (buyer.isEmpty() ? wasErased(buyerId, call) : buyer.get().isCustomer())) {
        call.fields()
            .add(
                "customer",
                isReplaceable
                    ? "replaces the present customer only with replace_customer"
                    : NOT_REPLACEABLE);
      }
      call.check();
      var command = DirectoryCommand.newBuilder();
      command.getNameBuyerBuilder().setUserId(buyerId).setCustomerId(customer.userId());
      call.propose("", Bytes.EMPTY, command.build());
    }
    // The first member is last, so that it says "nobody" as long as any other does.
    for (var member : purchase.members().reversed()) {
      if (member.getCounter().getNoCustomer()) {
        var edit =
            EditPurchase.newBuilder().setBooking(BookingRefs.of(member)).setHasCustomer(true);
        call.propose("", SeatCommand.newBuilder().setEditPurchase(edit).build());
      }
    }
    return notTaken;
  }

  private User findCustomer(String customerId, CallContext call) {
    var customer =
        call.readDirectory(view -> view.customerOf(customerId))
            .orElseThrow(() -> ApiErrors.notFound(ResourceNames.user(customerId)));
    if (!customer.isCustomer() || (!customer.guest() && isUnproved.test(customer))) {
      call.fields().add("customer", "must be a customer that SaveCustomer has returned");
    }
    return customer;
  }

  private NotTaken preview(Purchase purchase, String customerId, CallContext call) {
    TillPayment.requireRole(Role.BOX_OFFICE, call);
    if (!NamedBuyer.isReplaceable(purchase.first(), call)) {
      call.fields().add("replace_customer", NOT_REPLACEABLE);
    }
    var nextId = customerId.isEmpty() ? "" : findCustomer(customerId, call).userId();
    return handover(purchase, nextId, call).preview();
  }

  private static PurchaseHandover handover(Purchase purchase, String customerId, CallContext call) {
    var standInId = NamedBuyer.standInOf(purchase, call);
    if (standInId.isEmpty()) {
      call.fields()
          .add("replace_customer", "is not for a buyer who has other purchases; merge that buyer");
    }
    call.check();
    return new PurchaseHandover(purchase, standInId.orElseThrow(), customerId, call);
  }

  /**
   * The late sale of an erased buyer's reservation is one to nobody too. A user with that id would
   * tie the erased buyer's other purchases to a name again.
   */
  private static boolean wasErased(String userId, CallContext call) {
    return NamedBuyer.newestBookings(userId, call).stream()
        .anyMatch(booking -> !booking.getCounter().getNoCustomer());
  }
}
