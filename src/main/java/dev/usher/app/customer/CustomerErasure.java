package dev.usher.app.customer;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.Lists;
import dev.usher.api.customer.v1.EraseCustomerRequest;
import dev.usher.api.customer.v1.Erasure;
import dev.usher.api.customer.v1.PreviewErasureRequest;
import dev.usher.api.customer.v1.RecordChoice;
import dev.usher.app.account.WholePerson;
import dev.usher.app.account.WholePerson.Step;
import dev.usher.app.balance.BalanceMessages;
import dev.usher.app.payment.PaymentMethodRpcHandler;
import dev.usher.auth.Role;
import dev.usher.auth.link.PurchaseAddress;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.EndConsent;
import dev.usher.directory.proto.ReceiptBuyer;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.ledger.ReceiptNumbers;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.VoucherRecord;
import dev.usher.seats.purchase.PurchaseReader;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Erases a {@link WholePerson}, and says what is gone and what stays. */
public record CustomerErasure(PaymentMethodRpcHandler cards) {
  private static final int BOOKINGS_PER_READ = 100;

  /**
   * @param numbers empty for the buyer of a refused sale
   */
  private record Named(ReceiptBuyer buyer, List<String> numbers) {}

  Erasure preview(PreviewErasureRequest in, CallContext call) {
    var given = ResourceNames.parse(in.getName(), "users", "name", call.fields());
    var userId = given.equals("me") ? call.userId() : given;
    boolean isCaller = userId.equals(call.userId());
    if (isCaller && !in.getChoice().equals(RecordChoice.getDefaultInstance())) {
      call.fields().add("choice", "is only for the erasure of another user");
    }
    var user =
        call.readDirectory(view -> view.user(userId))
            .filter(_ -> isCaller || call.has(Role.OPERATOR))
            .orElseThrow(() -> ApiErrors.notFound(in.getName()));
    var person = personOf(user, in.getChoice(), call);
    return toProto(person, named(person, call), call);
  }

  Erasure erase(EraseCustomerRequest in, CallContext call) {
    var user = CustomerRpcHandler.customer(in.getName(), call);
    var person = WholePerson.of(user, in.getChoice(), call).erasable(call);
    requireNoStaff(person.wholeUsers().stream(), call);
    var named = named(person, call);
    var erasure = toProto(person, named, call);
    erase(person, named, person.erasure(), call);
    return erasure;
  }

  /** Erases exactly what the caller, a buyer, lists. */
  public void eraseCaller(CallContext call) {
    var person = WholePerson.ofBuyer(call.user().orElseThrow(), call).erasable(call);
    erase(person, named(person, call), person.erasure(), call);
  }

  /**
   * Erases all of a person but this user, which AuthService.EraseUser erases afterwards. So a
   * repeated call still has its session, and finds what is left.
   */
  public void eraseAllBut(String userId, CallContext call) {
    // The last operator is refused, and must lose nothing before that.
    var user =
        call.readDirectory(view ->
                view.user(userId)
                    .filter(
                        found -> !found.isStandIn() && !view.operators().equals(List.of(found))))
            .orElse(null);
    if (user == null) {
      return;
    }
    var person = personOf(user, RecordChoice.getDefaultInstance(), call);
    if (person.wholeUsers().stream().noneMatch(each -> each.userId().equals(userId))) {
      call.fields()
          .add(
              "name",
              "has bought for several addresses; name the person's address with usher user erase"
                  + " EMAIL, or as choice.email of EraseCustomer");
    }
    requireNoStaff(
        person.wholeUsers().stream().filter(each -> !each.userId().equals(userId)), call);
    var steps = person.erasure().stream().filter(step -> !step.userId().equals(userId)).toList();
    erase(person, named(person, call), steps, call);
  }

  private static WholePerson personOf(User user, RecordChoice choice, CallContext call) {
    var person =
        user.userId().equals(call.userId())
            ? WholePerson.ofBuyer(user, call)
            : WholePerson.of(user, choice, call);
    return person.erasable(call);
  }

  private static void requireNoStaff(Stream<User> users, CallContext call) {
    users
        .filter(User::isStaff)
        .map(user -> ResourceNames.user(user.userId()))
        .forEach(
            name -> call.fields().add("name", name + " has a staff role; remove the role first"));
    call.check();
  }

  private void erase(WholePerson person, List<Named> named, List<Step> steps, CallContext call) {
    for (var row : named) {
      if (row.numbers().isEmpty()) {
        var nobody =
            ReceiptBuyer.newBuilder()
                .setEventId(row.buyer().getEventId())
                .setBookingId(row.buyer().getBookingId());
        propose(DirectoryCommand.newBuilder().setSetReceiptBuyer(nobody).build(), call);
      }
    }
    for (var consent : call.readDirectory(person::consents)) {
      var end = EndConsent.newBuilder().setEmailSha256(consent.getEmailSha256()).setErase(true);
      propose(DirectoryCommand.newBuilder().setEndConsent(end).build(), call);
    }
    for (var step : steps) {
      if (step.command().hasEraseUser()) {
        cards.deleteAllAtProvider(step.userId(), call);
      }
      propose(step.command(), call);
    }
  }

  /**
   * A user that has gone meanwhile must not end the call, since NOT_FOUND means that all is done.
   */
  private static void propose(DirectoryCommand command, CallContext call) {
    try {
      call.propose("", Bytes.EMPTY, command);
    } catch (ApiErrors.CallException e) {
      if (e.reason() != ErrorReason.RESOURCE_NOT_FOUND) {
        throw e;
      }
    }
  }

  private static List<Named> named(WholePerson person, CallContext call) {
    var buyers =
        call.readDirectory(view ->
            person.users().stream()
                .flatMap(user ->
                    view.receiptBuyersOf(user.userId()).stream()
                        .filter(row ->
                            has(
                                person,
                                user,
                                BookingRefs.of(row.getEventId(), row.getBookingId()))))
                .toList());
    var named = new ArrayList<Named>();
    var byEvent =
        buyers.stream()
            .collect(
                Collectors.groupingBy(ReceiptBuyer::getEventId, TreeMap::new, Collectors.toList()));
    byEvent.forEach((eventId, ofEvent) -> {
      for (var step : Lists.partition(ofEvent, BOOKINGS_PER_READ)) {
        named.addAll(
            call.read(eventId, view -> step.stream().map(buyer -> named(buyer, view)).toList()));
      }
    });
    return named;
  }

  private static boolean has(WholePerson person, User user, BookingRef purchase) {
    return person.has(user, PurchaseAddress.emailOf(user, purchase));
  }

  private static Named named(ReceiptBuyer buyer, SeatGroupView view) {
    return new Named(
        buyer,
        view.booking(buyer.getEventId(), buyer.getBookingId()).stream()
            .flatMap(booking -> booking.getReceiptsList().stream())
            .map(receipt -> ReceiptNumbers.format(receipt.getNumber()))
            .toList());
  }

  /** Returns the credit that can still be spent, by currency. */
  private static Map<String, Long> credit(WholePerson person, CallContext call) {
    return call.read(
        BookingName.ORDERS,
        view ->
            person.users().stream()
                .flatMap(user ->
                    view.orders()
                        .vouchersOf(user.userId())
                        .filter(voucher -> has(person, user, voucher.record().getSource())))
                .filter(voucher -> !voucher.isExpired(view.timeMs()))
                .map(VoucherStatus::record)
                .collect(
                    Collectors.groupingBy(
                        VoucherRecord::getCurrency,
                        TreeMap::new,
                        Collectors.summingLong(VoucherRecord::getBalanceMinor))));
  }

  private static boolean hasOpenMoney(WholePerson person, CallContext call) {
    boolean hasUnpaidOrder =
        call.read(
            BookingName.ORDERS,
            view ->
                person.users().stream()
                    .anyMatch(user ->
                        view.orders().openOf(user.userId()).stream()
                            .anyMatch(order -> has(person, user, BookingRefs.of(order.record())))));
    if (hasUnpaidOrder) {
      return true;
    }
    var sold = person.purchases().toList();
    var purchases = await(PurchaseReader.read(sold, call.seats(), call.timeout()));
    return sold.stream()
        .map(each -> purchases.of(each).balance())
        .anyMatch(balance -> balance.toPay() > 0 || balance.owed() > 0);
  }

  private static Erasure toProto(WholePerson person, List<Named> named, CallContext call) {
    var erasure =
        Erasure.newBuilder()
            .addAllRecords(person.records())
            .addAllStaying(person.staying())
            .setIncomplete(person.isIncomplete())
            .setHasOpenMoney(hasOpenMoney(person, call));
    person.wholeUsers().forEach(user -> erasure.addUsers(ResourceNames.user(user.userId())));
    credit(person, call)
        .forEach((currency, minor) -> BalanceMessages.set(erasure::addCredit, minor, currency));
    int years = call.readDirectory(view -> view.house().receiptYears());
    // Before the upgrade a row has no year, and is erased with its user.
    var kept =
        named.stream()
            .filter(row -> !row.numbers().isEmpty() && row.buyer().getYear() != 0)
            .sorted(Comparator.comparingInt(row -> -row.buyer().getYear()))
            .toList();
    for (var row : kept.subList(0, Math.min(kept.size(), CustomerFiles.MAX_ROWS))) {
      var buyer = row.buyer();
      erasure
          .addKeptBuilder()
          .setBooking(ResourceNames.booking(buyer.getEventId(), buyer.getBookingId()))
          .addAllReceiptNumbers(row.numbers())
          .setBuyerDisplayName(buyer.getDisplayName())
          .setBuyerPostalAddress(buyer.getPostalAddress())
          .setLastYear(buyer.getYear() + years);
    }
    if (!kept.isEmpty()) {
      erasure.setReason(
          "Tax law demands that receipts and invoices are kept with their buyer's name and"
              + " address. This house keeps them for "
              + years
              + " years after their year.");
    }
    return erasure.setTotalKept(kept.size()).build();
  }
}
