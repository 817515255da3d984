package dev.usher.app.site;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Empty;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.site.v1.BookPaidHoldRequest;
import dev.usher.api.site.v1.ConfirmSiteRefundRequest;
import dev.usher.api.site.v1.ListSiteRefundsResponse;
import dev.usher.api.site.v1.SiteRefund;
import dev.usher.api.site.v1.SiteServiceGrpc;
import dev.usher.app.MoneyCodec;
import dev.usher.app.booking.BookingProtoMapper;
import dev.usher.app.booking.BookingRpcHandler;
import dev.usher.app.booking.BuyerRules;
import dev.usher.app.booking.TicketCodeService;
import dev.usher.app.counter.NewInvoice;
import dev.usher.auth.link.LinkSigner;
import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.TicketKeys;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.SiteUser;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.SiteMoney;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.SeatCommand;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Books the holds that a site's buyers have paid at the site, and keeps track of the refunds that
 * the site owes. A sale is the shop's own command in one log entry. It needs no saga, since Usher
 * has no payment to capture or void.
 */
public record SiteSaleRpcHandler(BuyerRules buyers, TicketCodeService ticketCodes) {
  private static final int MAX_LISTED_REFUNDS = 500;

  /** What a sale needs from the directory. One read gets it all, since each changes threads. */
  private record Known(
      Optional<User> buyer, Optional<LinkSigner> links, Optional<TicketKeys> keys) {
    static Known of(AccountDirectoryView view, SiteUser id) {
      return new Known(view.siteBuyer(id), LinkSigner.of(view), view.ticketKeys());
    }
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unary(SiteServiceGrpc.getBookPaidHoldMethod(), this::book);
    rpcs.unary(SiteServiceGrpc.getListSiteRefundsMethod(), (_, call) -> listRefunds(call));
    rpcs.unary(SiteServiceGrpc.getConfirmSiteRefundMethod(), SiteSaleRpcHandler::confirmRefund);
  }

  private Booking book(BookPaidHoldRequest in, CallContext call) {
    var commit = parse(in, call);
    var id = SiteBuyerRpcHandler.siteUser(in.getSiteUserId(), call);
    // The check of the key has brought this replica up to date.
    var known = await(call.directory().replica().readStale(view -> Known.of(view, id)));
    var buyer = known.buyer();
    // No hold belongs to the key. So for an unknown or erased buyer, the log finds the booking of a
    // repeated call, or else refuses for good.
    commit.setUserId(buyer.map(User::userId).orElse(call.userId()));
    var command = SeatCommand.newBuilder().setCommitBooking(commit).build();
    var outcome = await(call.seats().propose("", command, call.timeout()));
    if (outcome instanceof SeatOutcome.Refused refused) {
      throw ApiErrors.refusal(BookingRpcHandler.markedFinal(refused.refusal()));
    }
    var leader = call.seats().groupOf(commit.getEventId()).leader();
    var record = ApiErrors.requireApplied(outcome, leader).done().getBooking();
    var booking = BookingProtoMapper.booking(record).orElseThrow();
    if (buyer.isPresent()) {
      var asBuyer = call.asBuyer(buyer.get());
      booking = buyers.withLink(booking, Optional.of(record), known.links(), asBuyer);
    }
    return ticketCodes.sign(booking, known.keys(), call.timeout());
  }

  private static CommitBooking.Builder parse(BookPaidHoldRequest in, CallContext call) {
    var fields = call.fields();
    var hold = ResourceNames.parseEventResource(in.getHold(), "holds", "hold", fields);
    var reference =
        fields.optionalName(
            "payment_reference", in.getPaymentReference(), SeatLimits.MAX_ID_LENGTH);
    var commit =
        CommitBooking.newBuilder()
            .setEventId(hold.eventId())
            .setHoldId(hold.id())
            .setBookingId(ResourceIds.siteBookingId(call.siteId(), hold.id(), reference));
    commit.getSitePaymentBuilder().setSiteId(call.siteId()).setReference(reference);
    commit
        .getPurchaseBuilder()
        .setBuyerOrderNumber(
            NewInvoice.parseOrderNumber("buyer_order_number", in.getBuyerOrderNumber(), call))
        .setWithoutMail(in.getWithoutMail());
    if (in.hasAmount()) {
      MoneyCodec.parse(in.getAmount(), "amount", fields)
          .ifPresent(amount -> commit.setTotalMinor(amount.minor()).setCurrency(amount.currency()));
    } else {
      fields.add("amount", "is required", ViolationCode.REQUIRED);
    }
    if (commit.getTotalMinor() > 0 && reference.isEmpty()) {
      fields.add("payment_reference", "is required", ViolationCode.REQUIRED);
    }
    if (in.hasExpectedStartTime()) {
      commit.setExpectedStartTimeMillis(
          BookingRpcHandler.parseExpectedStart(
              in.getExpectedStartTime(), "expected_start_time", call));
    }
    return commit;
  }

  private static ListSiteRefundsResponse listRefunds(CallContext call) {
    var siteId = call.siteId();
    var refunds =
        call.readAll(
            view ->
                view.owedBySite(siteId, MAX_LISTED_REFUNDS).stream()
                    .flatMap(SiteSaleRpcHandler::refundsOf)
                    .toList(),
            Comparator.comparing(SiteRefund::getCreateTime, Timestamps.comparator()));
    return ListSiteRefundsResponse.newBuilder()
        .addAllRefunds(refunds.subList(0, Math.min(refunds.size(), MAX_LISTED_REFUNDS)))
        .build();
  }

  private static Stream<SiteRefund> refundsOf(BookingRecord booking) {
    var name = BookingRefs.nameOf(booking);
    return SiteMoney.due(booking).stream()
        .map(refund ->
            SiteRefund.newBuilder()
                .setName(name + "/refunds/" + refund.getNumber())
                .setBooking(name)
                .setAmount(MoneyCodec.toProto(refund.getAmountMinor(), booking.getCurrency()))
                .setPaymentReference(SiteMoney.payment(booking).orElseThrow().getReference())
                .setBuyerOrderNumber(booking.getCounter().getPurchase().getBuyerOrderNumber())
                .setCreateTime(Timestamps.fromMillis(refund.getCreateTimeMillis()))
                .build());
  }

  private static Empty confirmRefund(ConfirmSiteRefundRequest in, CallContext call) {
    var ids =
        ResourceNames.match(in.getName(), "events", "bookings", "refunds")
            .filter(found -> found.getLast().matches("[1-9][0-9]{0,8}"))
            .orElse(List.of());
    if (ids.isEmpty()) {
      call.fields().add("name", "must be events/{event}/bookings/{booking}/refunds/{refund}");
    }
    var reference =
        call.fields()
            .optionalName("refund_reference", in.getRefundReference(), SeatLimits.MAX_ID_LENGTH);
    call.check();
    var command = SeatCommand.newBuilder();
    command
        .getRecordSiteRefundBuilder()
        .setEventId(ids.get(0))
        .setBookingId(ids.get(1))
        .setNumber(Integer.parseInt(ids.get(2)))
        .setSiteId(call.siteId())
        .setReference(reference);
    call.propose("", command.build());
    return Empty.getDefaultInstance();
  }
}
