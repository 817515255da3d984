package dev.usher.mutant;

/** Small faults in money, limits and access, each with a test that must catch it. */
enum HouseMutant {
  // Money.
  A_LOST_DISPUTE_FREES_ITS_VOUCHERS(
      "seats/booking/Orders",
      "BookingMoney.has(order, ReversalRecord.State.STATE_DISPUTE_LOST)",
      "order.getReversalsCount() < 0",
      "seats.state.MoneyStatesTest"),
  AN_ORDER_DOES_NOT_USE_UP_ITS_CODE(
      "seats/order/HoldLockHandler",
      "hold.getPromo(), hold.getSeatIdsCount());",
      "hold.getPromo(), 0);",
      "grpc.booking.LimitMatrixTest#aFinishedSaleUsesUpItsShareOfTheLimits#ORDER_BY_CARD"),
  VAT_INCLUDES_THE_FEE(
      "grpc/booking/TicketKinds",
      "vat(line.getPriceMinor() - line.getFeeMinor(),",
      "vat(line.getPriceMinor(),",
      "grpc.ledger.LedgerServiceTest#aBookingHasTheVatOfTicketAndFee"),
  VAT_IS_ROUNDED_DOWN(
      "seats/price/TicketPrice",
      "(2 * Math.multiplyExact(grossMinor, rate) + divisor) / (2 * divisor)",
      "Math.multiplyExact(grossMinor, rate) / divisor",
      "seats.price.TicketPriceTest"),
  A_FEE_HAS_THE_TICKETS_VAT_RATE(
      "seats/ledger/TicketLines",
      "change(feeLeft(before), feeLeft(after), feeVatRate)",
      "change(feeLeft(before), feeLeft(after), vatRate)",
      "seats.state.CreditHandlerTest"),
  A_CODE_DISCOUNTS_THE_FEE(
      "seats/price/TicketPrice",
      "long base = priceMinor - feeMinor;",
      "long base = priceMinor;",
      "seats.state.PromoCodeHandlerTest"),
  THE_COUNTER_CHARGES_THE_FEE(
      "seats/counter/CounterSeats",
      "online.lines().stream().map(CounterMoney::withoutFee).toList()",
      "online.lines()",
      "seats.state.CounterHandlerTest"),
  A_LAPSED_RESERVATION_KEEPS_ITS_CODE(
      "seats/promo/PromoCodeTable",
      "BookingStatus.isUnpaid(booking)",
      "!BookingStatus.hasTickets(booking)",
      "seats.state.CounterPromoTest"),
  A_CORRECTION_CHANGES_A_CLOSED_SHIFT(
      "seats/counter/CorrectionHandler",
      "!shifts.isOpen(shift.get())",
      "shift.get().getClosed()",
      "seats.state.CorrectionHandlerTest#afterTheCloseItChangesTheBooksAndNoShift"),
  THE_FEE_IS_KEPT_AFTER_A_MOVE(
      "seats/booking/ReturnRight",
      "usualEndMs), false, false)",
      "usualEndMs), event.getKeepFeeOnReturn(), false)",
      "seats.state.CreditHandlerTest"),
  ANY_BOOKING_IS_PAID_BACK_ELSEWHERE(
      "seats/counter/PayoutHandler",
      "return booking.getCounter().getImported()",
      "return booking.hasCounter()",
      "seats.state.ImportHandlerTest#cashThatTheTillTookCannotBePaidBackElsewhere"),
  MONEY_THAT_WAS_PAID_BACK_IS_CORRECTED_AWAY(
      "seats/counter/InvoiceHandler",
      "minor < 0 && isSpent",
      "minor == 0 && isSpent",
      "seats.state.InvoiceHandlerTest"),
  A_CARD_PAYS_A_RESERVATION_THAT_THE_COUNTER_HAS_SOLD(
      "seats/sale/CommitBookingHandler",
      ".or(() -> Reservations.checkOpen(reservation))",
      "",
      "seats.state.ReservationHandlerTest"),
  A_CHANGED_RESERVATION_HAS_OLD_PRICES_FOR_NEW_TICKETS(
      "seats/counter/ReservationHandler",
      ".poll()",
      ".peek()",
      "seats.state.ReservationHandlerTest"),
  A_CREDIT_FORGETS_EARLIER_ONES(
      "seats/ledger/TicketLines",
      "line.getCreditedMinor() + amountMinor",
      "amountMinor",
      "seats.state.CreditHandlerTest"),
  A_REFUND_FORGETS_A_LOST_DISPUTE(
      "seats/booking/BookingMoney",
      "- Exchanges.carriedOut(booking) - sum(booking, State.STATE_DISPUTE_LOST);",
      "- Exchanges.carriedOut(booking);",
      "seats.state.ReversalHandlerTest"),
  EXCHANGED_TICKETS_ARE_REFUNDED_TOO(
      "seats/booking/BookingMoney",
      "- writtenOff(booking) - Exchanges.carriedOut(booking)",
      "- writtenOff(booking)",
      "seats.state.ExchangeHandlerTest"),
  A_CAPTURE_IS_RECORDED_TWICE(
      "seats/core/BookingTransitions",
      "if (BookingPayments.takenAtProvider(booking) == capturedMinor) {",
      "if (false) {",
      "seats.state.BookingSettlementTest"),
  A_REJECTED_BOOKING_IS_NOT_VOIDED(
      "seats/sale/BookingRejections",
      "PaymentRules.reject(record, order.getPaymentId()); boolean",
      "boolean",
      "seats.state.CommitBookingHandlerTest"),
  ALL_REFUNDS_OF_A_BOOKING_SHARE_A_KEY(
      "payment/stripe/StripeProvider",
      "params, bookingId + \"/refund/\" + sequence",
      "params, bookingId + \"/refund/1\"",
      "grpc.booking.ReturnTicketsTest#aRepeatedRequestGivesMoneyBackOnce"),
  A_HOLD_IS_BOOKED_AT_THE_NEW_PRICE(
      "seats/sale/CommitBookingHandler",
      "event.priceList(hold.getPriceList())",
      "event.priceList()",
      "booking.PriceChangeTest#theLastHoldBeforeARiseIsPaidAtItsOwnPrice"),

  // Orders: one for each of G24 to G28.
  AN_UNPAID_ORDER_GETS_ITS_SEATS(
      "booking/order/OrderSaga",
      ".setPaid(isOwn && order.isPaid())",
      ".setPaid(isOwn)",
      "booking.OrderCrashMatrixTest#row32WithoutACallAPaidOrderIsDeliveredAndAnyOtherBuysNothing"),
  AN_ORDER_DOES_NOT_CHARGE_ITS_DONATION(
      "seats/booking/Orders",
      "return totalMinor(terms) -",
      "return totalMinor(terms) - terms.getDonationMinor() -",
      "grpc.order.OrderServiceTest#aRefundGoesToMoneyLessTheDonationAndThenToTheVoucher"),
  AN_OPEN_ORDER_RESERVES_NO_VOUCHER(
      "seats/order/OrderHandler",
      "vouchers.reserve(id, terms);",
      "",
      "grpc.order.OrderServiceTest#anOpenOrderKeepsItsHoldsAndItsVoucherUntilItIsCancelled"),
  A_SUBSCRIPTION_LOSES_ITS_LAST_CENTS(
      "seats/booking/Subscriptions",
      ".limit(priceMinor - Arrays.stream(shares).sum())",
      ".limit(0)",
      "seats.booking.SubscriptionsTest"),
  LATE_MONEY_IS_KEPT(
      "seats/core/BookingTransitions",
      "balance(captured.setRefundPending(true), timeMs, 0);",
      "",
      "mail.outbox.OrderMailTest#lateMoneyIsAnnounced"),

  // What people are refused, shown and told: one for each kind of check in the house's simulator.
  A_TICKET_WITH_A_FEE_COUNTS_AS_RETURNED(
      "seats/refund/CreditHandler",
      "line -> line.getReturned() && seatIds",
      "line -> (line.getReturned() || line.getFeeMinor() > 0) && seatIds",
      "mutant.FewSeasons"),
  THE_PREVIEW_OF_A_RETURN_HAS_NO_SEATS(
      "seats/refund/CreditHandler",
      "done(plan.after(), plan.summary())",
      "done(plan.after(), plan.summary().toBuilder().clearSeatIds().build())",
      "mutant.FewSeasons"),
  THE_MAIL_OF_A_REFUND_HAS_THE_WHOLE_PRICE(
      "mail/outbox/RefundParagraphs",
      "words.money(share.minor(),",
      "words.money(share.payer().getTotalMinor(),",
      "mutant.FewSeasons"),
  A_REPORT_KEEPS_REFUNDED_FEES(
      "document/receipt/LedgerSums",
      "feesMinor += line.getFee().getGrossMinor();",
      "feesMinor += Math.max(0, line.getFee().getGrossMinor());",
      "mutant.FewSeasons"),
  A_SALE_LASTS_UNTIL_THE_START(
      "seats/event/EventRows",
      "timeMs >= saleEndMs(row)",
      "timeMs >= row.getStartTimeMillis()",
      "mutant.FewSeasons"),

  // Limits.
  A_CODE_ADDED_TO_A_HOLD_COUNTS_ONE_TICKET(
      "seats/hold/HoldHandler",
      "promoKey, timeMs, hold.getSeatIdsCount())",
      "promoKey, timeMs, 1)",
      limits("CODE at CHANGE_OF_HOLD")),
  A_BUYER_GETS_ONE_SEAT_TOO_MANY(
      "seats/hold/HoldHandler",
      "has + wanted <= limit",
      "has + wanted <= limit + 1",
      limits("BUYER at HOLD")),
  A_BOOKING_WITHOUT_A_HOLD_NEEDS_NO_TURN(
      "seats/sale/CommitBookingHandler",
      "command.getHasTurn() || command.getByStaff()",
      "true",
      limits("TURN at BOOKING")),
  AN_OFFER_IGNORES_THE_LIMITS(
      "seats/waitlist/WaitlistOffers",
      "if (checkLimits(event, fit.wish()).isPresent() ||",
      "if (",
      limits("BUYER at OFFER")),
  A_LOGIN_IGNORES_THE_BUYERS_LIMIT(
      "seats/sale/GuestHolds",
      "holds.checkAllSeats(event, userId, hold.getSeatIdsCount()).isEmpty() &&",
      "",
      limits("BUYER at LOGIN")),
  THE_ASSISTANT_HOLDS_AS_STAFF(
      "chat/ActionExecutor",
      ".setTtlMillis(HOLD_TTL.toMillis())",
      ".setTtlMillis(HOLD_TTL.toMillis()).setByStaff(true)",
      limits("at ASSISTANT")),
  A_COMPANION_SEAT_IS_SENT_ON_ALONE(
      "seats/ticket/TransferHandler",
      ".or(() -> companions.checkTransfer(event, booking, sender, seatIds))",
      "",
      limits("COMPANION at TRANSFER")),

  // Access.
  ANSWERS_TO_A_LIMITED_KEY_ARE_NOT_FILTERED(
      "grpc/CallAuthorizer",
      "work.thenApply(response -> countResponse(call, withinScope(call, response)))",
      "work.thenApply(response -> countResponse(call, response))",
      access("$exchanged")),
  A_LIMITED_KEY_NEEDS_ONLY_ONE_OF_ITS_EVENTS(
      "grpc/policy/EventScope",
      "mentionedEvents(request).allMatch(",
      "mentionedEvents(request).anyMatch(",
      access("ExchangeTickets")),
  ANYBODY_RETURNS_A_TICKET(
      "seats/refund/CreditHandler",
      "|| (!command.hasStaff() && !booking.getUserId().equals(command.getUserId()))",
      "",
      access("ReturnTickets")),
  ANYBODY_CHANGES_A_HOLD(
      "seats/hold/HoldHandler",
      "!hold.getUserId().equals(command.getUserId()) || hold.getAtCounter()",
      "hold.getAtCounter()",
      access("UpdateHold")),
  ANY_CUSTOMER_READS_A_PAYMENT(
      "grpc/payment/PaymentGrpcService",
      "p.userId().equals(call.userId()) || call.has(Role.FINANCE)",
      "true",
      access("GetPayment")),
  A_FRIEND_READS_THE_RECEIPT(
      "grpc/ledger/ReceiptRpcHandler",
      "isStaff || booking.getUserId().equals(call.userId())",
      "isStaff || booking.getUserId().equals(call.userId()) || booking.getIssuesCount() > 0",
      access("ListReceipts")),
  A_FRIEND_SENDS_ON_THE_BUYERS_TICKET(
      "seats/ticket/TransferHandler",
      ".or(() -> checkSender(booking, seatIds, sender))",
      "",
      access("TransferTicket")),
  A_LINK_OPENS_ALL_BOOKINGS_OF_ITS_BUYER(
      "auth/link/LinkSigner",
      "ended, user.userId(), version, eventId, bookingId",
      "ended, user.userId(), version, eventId",
      access("GetBooking ")),
  A_FRIENDS_MAIL_GOES_TO_THE_BUYER(
      "mail/outbox/JobMailer",
      "TicketHolders.holderOfIssue(booking, job.getIssue())",
      "booking.getUserId()",
      "mail.outbox.TransferMailTest"),
  AN_ERASURE_LEAVES_THE_CARDS_OF_MERGED_USERS(
      "grpc/customer/CustomerErasure",
      "cards.deleteAllAtProvider(contact.userId(), call);",
      "cards.deleteAllAtProvider(contacts.getFirst().userId(), call);",
      "grpc.customer.MergedCustomerTest#anErasureLeavesNoUserAndNoCardWhereverItBreaksOff"),
  A_MOVE_DISCARDS_A_COLLEAGUES_CHANGE(
      "grpc/counter/ReservationMove",
      "replace(old, change.getRevision(), next);",
      "replace(old, 0, next);",
      "grpc.counter.ReservationStepsTest#eitherAMoveOrItsRivalWinsAndTheLoserLeavesNothing"),
  A_FAILED_REFUND_IS_POSTED_AS_A_PAYMENT(
      "document/statement/PostingRules",
      "return money.getAmountMinor() < 0 || type == Type.TYPE_REFUND_FAILED ? \"refunds\" :"
          + " \"payments\";",
      "return money.getAmountMinor() < 0 ? \"refunds\" : \"payments\";",
      "document.statement.PostingRulesTest"),
  A_SUBSCRIBER_WHO_HAS_CANCELLED_IS_INVITED_AGAIN(
      "grpc/order/Renewals",
      "Subscribers.bookings(series, Renewals::hadSeats, call)",
      "Subscribers.bookings(series, BookingStatus::hasSeats, call)",
      "grpc.order.RenewalStepsTest#aSecondRenewalInvitesNobodyAgainAndExtendsWhatIsOpen"),
  A_BASE_COUNTS_THOUGH_ENTRIES_WERE_DROPPED(
      "backup/copy/EntryQueue",
      "hasBase |= of.equals(generation);",
      "hasBase = true;",
      "backup.copy.EntryQueueTest"),
  A_LOST_REFUND_OF_AN_ORDER_PAUSES_NO_EVENT(
      "grpc/restore/RestoreGap",
      ".forEach(part -> doubtfulEvents.add(part.getBooking().getEventId()));",
      ".forEach(part -> doubtfulEvents.add(booking.getEventId()));",
      "grpc.restore.OpeningTest#openingListsAndKeepsOffSaleWhatIsInDoubt"),
  A_RESERVED_VOUCHER_IS_TAKEN_BACK(
      "seats/order/ImportedVouchers",
      ".filter(each -> each.record().getChanged() || each.reservedMinor() > 0)",
      ".filter(each -> each.record().getChanged())",
      "grpc.imports.TakeBackStepsTest#aVoucherIsEitherUsedOrTakenBack"),
  AN_ORDER_GIVES_BACK_ITS_FREE_SEATS(
      "grpc/account/BuyerLimits",
      ".filter(part -> part.getAmountMinor() > 0 && !part.getReservation())",
      ".filter(part -> !part.getReservation())",
      "grpc.account.BuyerLimitsTest#anOrderGivesBackTheSeatsOfItsPaidParts"),
  A_NODE_IS_READY_AFTER_ONE_LONG_REPLAY(
      "replica/engine/GroupReplica",
      "appliedIndex() - before > RaftActor.MAX_APPLY_LAG",
      "before - appliedIndex() > RaftActor.MAX_APPLY_LAG",
      "replica.engine.GroupReplicaTest");

  final String source;
  final String original;
  final String faulty;
  final String test;

  /**
   * @param source of a class below {@code dev.usher}, without {@code .java}
   * @param original occurs once in the source; spaces and line breaks do not count
   * @param test below {@code dev.usher}: {@code CLASS}, {@code CLASS#METHOD}, or {@code
   *     CLASS#METHOD#TEXT} for those invocations whose display name has the text
   */
  HouseMutant(String source, String original, String faulty, String test) {
    this.source = source;
    this.original = original;
    this.faulty = faulty;
    this.test = test;
  }

  private static String limits(String cell) {
    return "grpc.booking.LimitMatrixTest#aLimitHoldsWhereverItApplies#" + cell;
  }

  private static String access(String method) {
    return "grpc.policy.AccessMatrixTest#onlyThoseWhoMayMakeARequestGetThrough#" + method;
  }
}
