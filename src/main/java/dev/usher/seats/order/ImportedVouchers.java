package dev.usher.seats.order;

import dev.usher.seats.booking.ImportPart;
import dev.usher.seats.booking.VoucherStatus;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.TakeBackImport;
import dev.usher.seats.proto.VoucherRecord;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the imports of vouchers, and takes one back. Both read all vouchers. */
record ImportedVouchers(VoucherTable vouchers) {
  private Stream<VoucherRecord> all() {
    return vouchers.all().filter(each -> !each.getImportId().isEmpty() && !each.getTakenBack());
  }

  List<ImportPart> parts() {
    return all()
        .collect(
            Collectors.groupingBy(
                each -> List.of(each.getImportId(), each.getCurrency()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(ImportedVouchers::part)
        .toList();
  }

  private static ImportPart part(List<VoucherRecord> some) {
    var first = some.getFirst();
    long minor = some.stream().mapToLong(VoucherRecord::getInitialMinor).sum();
    return new ImportPart(
        first.getImportId(),
        "",
        first.getCreateTimeMillis(),
        some.size(),
        minor,
        first.getCurrency());
  }

  SeatResult takeBack(long index, long timeMs, TakeBackImport command) {
    var found =
        all()
            .filter(each -> each.getImportId().equals(command.getImportId()))
            .filter(each -> ImportPart.covers(command, each.getVoucherId()))
            .filter(each -> each.getCreateTimeMillis() <= command.getUntilMillis())
            .sorted(Comparator.comparingInt(VoucherRecord::getNumber))
            .map(vouchers::status)
            .toList();
    var uses =
        found.stream()
            .filter(each -> each.record().getChanged() || each.reservedMinor() > 0)
            .map(ImportedVouchers::useOf)
            .toList();
    var refusal =
        SeatCommandChecks.ids(
                "import_id", command.getImportId(), "staff_user_id", command.getStaffUserId())
            .or(() -> ImportPart.inUse("voucher", uses));
    if (refusal.isPresent()) {
      return SeatResults.refused(refusal.get());
    }
    found.forEach(
        each -> vouchers.takeBack(index, timeMs, each.record(), command.getStaffUserId()));
    return SeatResults.done();
  }

  private static ImportPart.Use useOf(VoucherStatus status) {
    var voucher = status.record();
    var use = voucher.getVoided() ? "voided" : status.isUnused() ? "changed" : "spent";
    return new ImportPart.Use(
        VoucherStatus.name(voucher.getVoucherId()), Integer.toString(voucher.getNumber()), use);
  }
}
