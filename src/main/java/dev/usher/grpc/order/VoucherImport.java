package dev.usher.grpc.order;

import com.google.common.collect.Lists;
import dev.usher.api.order.v1.ImportVouchersRequest;
import dev.usher.api.order.v1.ImportVouchersResponse;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.MoneyCodec;
import dev.usher.grpc.catalog.UploadCalls;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.VoucherRecord;
import dev.usher.text.AmountReader;
import dev.usher.text.InvalidTextException;
import dev.usher.ticket.BookingName;
import dev.usher.upload.codes.VoucherFile;
import dev.usher.upload.proto.OldVouchers;
import dev.usher.upload.proto.VouchersJob;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

/** Checks a whole file of vouchers, and then makes the new ones, some in each log entry. */
record VoucherImport(VoucherLookup vouchers, UploadCalls uploads, ScanPool pool, Clock clock) {

  ImportVouchersResponse run(ImportVouchersRequest in, CallContext call) {
    var job = VouchersJob.newBuilder().putAllAnswers(in.getAnswersMap());
    try {
      job.setCurrency(AmountReader.currency(in.getCurrencyCode()));
    } catch (InvalidTextException e) {
      call.fields().add("currency_code", e);
    }
    var zone = call.readDirectory(view -> view.house().zone(clock.getZone()));
    var file = uploads.vouchers(in.getFile(), job.setTimeZone(zone.getId()).build());
    return file.getReport().getQuestionsCount() > 0
        ? file.getReport()
        : pool.run(() -> add(file, job.getCurrency(), in.getValidateOnly(), call));
  }

  private ImportVouchersResponse add(
      OldVouchers file, String currency, boolean validateOnly, CallContext call) {
    var report = file.getReport().toBuilder();
    int room =
        Math.max(
            0,
            SeatLimits.MAX_VOUCHERS
                - call.read(BookingName.ORDERS, view -> view.orders().voucherCount()));
    var added = findNew(file.getLinesList(), currency, report, call);
    if (added.size() > room) {
      call.fields()
          .add(
              "file",
              "has %d new vouchers, and there is room for %d".formatted(added.size(), room));
    }
    long expired =
        added.stream()
            .filter(each -> new VoucherStatus(each, 0, false).isExpired(clock.millis()))
            .count();
    report
        .setNewCount(added.size())
        .setExpiredCount((int) expired)
        .setTotal(
            MoneyCodec.toProto(
                added.stream().mapToLong(VoucherRecord::getInitialMinor).sum(), currency));
    if (validateOnly || report.getFaultyCount() > 0) {
      return report.build();
    }
    for (var some : Lists.partition(added, SeatLimits.MAX_VOUCHERS_PER_ENTRY)) {
      var command = SeatCommand.newBuilder();
      command.getIssueVouchersBuilder().setStaffUserId(call.userId()).addAllVouchers(some);
      call.propose(call.seats().groupOf(BookingName.ORDERS), "", command.build());
    }
    return report.setImported(true).build();
  }

  /** After a linearizable read. A code that Usher has made is known too. */
  private List<VoucherRecord> findNew(
      List<OldVouchers.Line> lines,
      String currency,
      ImportVouchersResponse.Builder report,
      CallContext call) {
    var codes = vouchers.codes(call);
    var added = new ArrayList<VoucherRecord>();
    for (var some : Lists.partition(lines, SeatLimits.MAX_VOUCHERS_PER_ENTRY)) {
      ScanPool.requireWanted(call);
      var found =
          call.readStale(
              BookingName.ORDERS,
              view ->
                  some.stream().map(line -> codes.find(line.getCode(), view.orders())).toList());
      for (int i = 0; i < some.size(); i++) {
        var line = some.get(i);
        var known = found.get(i).map(VoucherStatus::record).orElse(null);
        if (known == null && line.getBalanceMinor() == 0) {
          report.setSkippedCount(report.getSkippedCount() + 1);
        } else if (known == null) {
          added.add(
              VoucherRecord.newBuilder()
                  .setVoucherId(codes.idOfImported(line.getCode()))
                  .setOrigin(VoucherRecord.Origin.ORIGIN_IMPORTED)
                  .setCurrency(currency)
                  .setInitialMinor(line.getBalanceMinor())
                  .setExpireTimeMillis(line.getExpireTimeMillis())
                  .build());
        } else {
          report.setKnownCount(report.getKnownCount() + 1);
          if (known.getInitialMinor() != line.getBalanceMinor()
              || !known.getCurrency().equals(currency)) {
            VoucherFile.Fault.BALANCE_CHANGED.addTo(report, line.getNumber(), line.getCode());
          }
        }
      }
    }
    return added;
  }
}
