package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;
import static dev.usher.house.people.SimulatedHouse.euros;

import com.google.protobuf.ByteString;
import dev.usher.api.booking.v1.Hold;
import dev.usher.api.counter.v1.Customer;
import dev.usher.api.counter.v1.HoldSeatsRequest;
import dev.usher.api.counter.v1.ListPayoutsDueRequest;
import dev.usher.api.counter.v1.ListPayoutsDueResponse;
import dev.usher.api.imports.v1.ListImportsRequest;
import dev.usher.api.imports.v1.ListImportsResponse;
import dev.usher.api.imports.v1.TakeBackImportRequest;
import dev.usher.api.order.v1.CancelOrderRequest;
import dev.usher.api.order.v1.CheckVoucherRequest;
import dev.usher.api.order.v1.ExtendVoucherRequest;
import dev.usher.api.order.v1.GetVoucherHistoryRequest;
import dev.usher.api.order.v1.ImportVouchersRequest;
import dev.usher.api.order.v1.ImportVouchersResponse;
import dev.usher.api.order.v1.IssueVoucherRequest;
import dev.usher.api.order.v1.ListVouchersRequest;
import dev.usher.api.order.v1.ListVouchersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.PayOrderRequest;
import dev.usher.api.order.v1.PayOutVoucherRequest;
import dev.usher.api.order.v1.QuoteCounterOrderRequest;
import dev.usher.api.order.v1.ReplaceVoucherCodeRequest;
import dev.usher.api.order.v1.SellOrderRequest;
import dev.usher.api.order.v1.ShowVoucherCodeRequest;
import dev.usher.api.order.v1.TakeCreditRequest;
import dev.usher.api.order.v1.VoidVoucherRequest;
import dev.usher.api.order.v1.Voucher;
import dev.usher.api.order.v1.VoucherHistory;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelOrder;
import dev.usher.house.model.ModelPurchase.Channel;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Staff who sell orders at the counter, and look after vouchers. */
record OrderClerks(
    SimulatedHouse house,
    Patrons patrons,
    OrderBook book,
    Till till,
    ApiCaller clerk,
    ApiCaller finance) {
  private static final String REASON = "as agreed";
  private static final Duration VOUCHER_LIFE = Duration.ofDays(2);

  void sell() {
    var address = house.chance(70) ? patrons.newAddress() : "";
    sell(fill(address), address);
  }

  /** Holds a seat for some of the shows. */
  Cart fill(String address) {
    var cart = new Cart();
    for (var show : house.someOf(house.model.shows())) {
      var purchase = house.model.begin(show, Channel.COUNTER, "", address);
      var request = HoldSeatsRequest.newBuilder().setParent(show.name());
      request.getChoiceBuilder().getBestAvailableBuilder().setCount(1);
      clerk.<Hold>attempt(request).ifPresent(hold -> cart.add(purchase, hold.getName()));
    }
    cart.addExtras(house);
    return cart;
  }

  /** One that is to be paid later lapses in the evening, or in the night. */
  void sell(Cart cart, String address) {
    book.maybeSpendVouchers(cart);
    Order quote = clerk.call(QuoteCounterOrderRequest.newBuilder().setItems(cart.items()));
    var sale =
        SellOrderRequest.newBuilder()
            .setItems(cart.items())
            .setExpectedMoney(quote.getMoney())
            .setCustomer(Customer.newBuilder().setEmail(address));
    if (address.isEmpty() || house.chance(40)) {
      sale.setTender(till.anyTender());
    } else {
      sale.setPayByTime(house.in(Duration.ofHours(house.chance(50) ? 1 : 11)));
    }
    Order told = clerk.call(sale);
    var order = house.model.add(new ModelOrder(told.getName(), "", address, cart.choice(), ""));
    OrderBook.compareQuote(quote, told);
    order.reserved(cents(quote.getTotal()), cents(quote.getMoney()));
    if (sale.hasTender()) {
      order.paidLater(till.take(sale.getTender(), cents(quote.getMoney())));
      book.await(order, told, clerk);
    } else if (house.chance(75)) {
      house.sleep(Duration.ofSeconds(house.upTo(10)));
      Runnable pay = () -> pay(order, cents(quote.getMoney()));
      Runnable cancel = () -> clerk.call(CancelOrderRequest.newBuilder().setName(order.name()));
      house.together(
          house.loop.anyOf(List.of(List.of(pay), List.of(pay, pay), List.of(pay, cancel))));
    }
  }

  private void pay(ModelOrder order, long amount) {
    var request = PayOrderRequest.newBuilder().setName(order.name());
    Order told =
        house.chance(50)
            ? clerk.call(request.setTender(till.anyTender()))
            : finance.call(
                request.setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance()));
    house.model.took("bank_transfer", request.hasTender() ? 0 : amount);
    order.paidLater(request.hasTender() ? till.take(request.getTender(), amount) : amount);
    book.await(order, told, clerk);
  }

  void issueVoucher() {
    long amount = house.upTo(8_000);
    Voucher voucher =
        clerk.call(
            IssueVoucherRequest.newBuilder()
                .setAmount(euros(amount))
                .setExpireTime(house.in(VOUCHER_LIFE))
                .setReason(REASON));
    house.model.vouchers().changedByStaff(voucher.getName(), amount);
    house
        .model
        .vouchers()
        .expiresAt(voucher.getName(), house.loop.millis() + VOUCHER_LIFE.toMillis());
    book.keep(voucher);
    if (house.chance(70)) {
      clerk.call(ExtendVoucherRequest.newBuilder().setName(voucher.getName()).setReason(REASON));
      house.model.vouchers().expiresAt(voucher.getName(), Long.MAX_VALUE);
    }
    if (house.chance(30)) {
      house.sleep(Duration.ofSeconds(house.upTo(15)));
      voidVoucher(voucher.getName());
    }
  }

  /** The old code stays in circulation, and must pay for nothing. */
  void replaceCode() {
    book.anyVoucher()
        .ifPresent(
            stolen -> {
              book.keep(
                  clerk.call(
                      ReplaceVoucherCodeRequest.newBuilder()
                          .setName(stolen.getName())
                          .setReason(REASON)));
              var found = clerk.attempt(CheckVoucherRequest.newBuilder().setCode(stolen.getCode()));
              Expect.that(found.isEmpty(), "the replaced code of %s works", stolen.getName());
            });
  }

  /** Orders may overlap it, so only its history has the amount. */
  private void voidVoucher(String name) {
    finance.call(VoidVoucherRequest.newBuilder().setName(name).setReason(REASON));
    VoucherHistory history = finance.call(GetVoucherHistoryRequest.newBuilder().setName(name));
    history.getEntriesList().stream()
        .filter(entry -> entry.getType().equals("voided"))
        .forEach(entry -> house.model.vouchers().changedByStaff(name, cents(entry.getChange())));
  }

  /** Its owner may be spending it, and a colleague paying it out too. */
  void payOutCredit() {
    ListVouchersResponse listed = clerk.call(ListVouchersRequest.newBuilder().setPageSize(500));
    house
        .any(
            listed.getVouchersList().stream()
                .filter(each -> each.getOrigin().equals("credit") && cents(each.getBalance()) > 0))
        .ifPresent(
            credit -> house.together(Collections.nCopies(house.upTo(2), () -> payOut(credit))));
  }

  private void payOut(Voucher credit) {
    long amount = cents(credit.getBalance());
    var request =
        PayOutVoucherRequest.newBuilder()
            .setName(credit.getName())
            .setExpectedTotal(credit.getBalance());
    if (house.chance(50)) {
      clerk.call(request.setTender(till.anyTender()));
      till.take(request.getTender(), -amount);
    } else {
      finance.call(request.setBankTransfer(PayOrderRequest.BankTransfer.getDefaultInstance()));
      house.model.took("bank_transfer", -amount);
    }
    house.model.vouchers().paidOut(credit.getName(), amount);
  }

  /** Nobody learns its code. A copy of a slow call could import it again afterwards. */
  private void importAndTakeBack(String code) {
    long begunMs = house.loop.millis();
    var file = ByteString.copyFromUtf8("code,balance\n" + code + ",5");
    ImportVouchersResponse wrong =
        finance.call(ImportVouchersRequest.newBuilder().setCurrencyCode("EUR").setFile(file));
    var voucher =
        finance
            .<ListVouchersResponse>call(ListVouchersRequest.newBuilder().setQuery(code))
            .getVouchers(0);
    house.model.vouchers().changedByStaff(voucher.getName(), 500);
    if (house.loop.millis() - begunMs < OldSystem.QUICK_MS) {
      ListImportsResponse listed = finance.call(ListImportsRequest.newBuilder());
      Expect.that(
          listed.getImportsList().stream()
              .anyMatch(each -> each.getName().equals(wrong.getImportName())),
          "the import of %s is not listed",
          code);
      finance.call(TakeBackImportRequest.newBuilder().setName(wrong.getImportName()));
      house.model.vouchers().changedByStaff(voucher.getName(), -500);
    }
  }

  /** Its old code and its new one spend the same balance. */
  void importVoucher() {
    var code = "OLD-CODE-" + house.nextNumber();
    long amount = house.upTo(90);
    importAndTakeBack("WRONG-CODE-" + house.nextNumber());
    var preview =
        Preview.<ImportVouchersResponse>of(
            finance,
            ImportVouchersRequest.newBuilder()
                .setCurrencyCode("EUR")
                .setFile(ByteString.copyFromUtf8("code,balance\n" + code + "," + amount)));
    preview
        .shown()
        .ifPresent(
            shown ->
                Expect.equal(
                    List.of(shown.getImported(), shown.getNewCount(), cents(shown.getTotal())),
                    List.of(false, 1, 100 * amount),
                    "the preview of the import of %s",
                    code));
    // A repetition finds it known.
    preview.act(
        answer -> List.of(answer.getNewCount() + answer.getKnownCount(), answer.getProblemsList()));
    var voucher =
        finance
            .<ListVouchersResponse>call(ListVouchersRequest.newBuilder().setQuery(code))
            .getVouchers(0);
    house.model.vouchers().changedByStaff(voucher.getName(), 100 * amount);
    book.keep(voucher.toBuilder().setCode(code).build());
    book.keep(clerk.call(ShowVoucherCodeRequest.newBuilder().setName(voucher.getName())));
  }

  /** Another clerk may be paying it out. */
  void giveCredit() {
    ListPayoutsDueResponse due =
        clerk.call(ListPayoutsDueRequest.newBuilder().setParent("events/-"));
    house
        .any(due.getBookingsList().stream())
        .flatMap(owed -> house.model.payer(owed.getBooking().getName()))
        .ifPresent(
            payer -> {
              payer.askForCredit();
              book.keep(clerk.call(TakeCreditRequest.newBuilder().setName(payer.name())));
            });
  }
}
