package dev.usher.grpc.catalog;

import com.google.common.collect.Lists;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.ImportPromoCodesRequest;
import dev.usher.api.booking.v1.ImportPromoCodesResponse;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.booking.PromoCodeRpcHandler;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.promo.PromoCodeTable;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SetPromoCode;
import dev.usher.text.PromoCodeKeys;
import dev.usher.upload.proto.UploadJob;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives an event the promo codes of a file. A repeated call adds those that are missing. */
record CodeImportRpcHandler(UploadCalls uploads, Clock clock) {
  private static final int PROPOSALS_AT_ONCE = 50;

  ImportPromoCodesResponse importCodes(ImportPromoCodesRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    var terms = PromoCodeRpcHandler.parseTerms(eventId, in.getPromoCode(), call).build();
    call.check();
    var event =
        call.read(eventId, view -> view.event(eventId))
            .orElseThrow(() -> ApiErrors.notFound(in.getParent()));
    var job = UploadJob.newBuilder().setFile(in.getFile()).putAllAnswers(in.getAnswersMap());
    job.getCodesBuilder().setTimeZone(event.zone(clock.getZone()).getId());
    var read = uploads.table(job.setAttended(in.getAttended()));
    var keys =
        call.read(eventId, view -> keys(view, eventId))
            .orElseThrow(() -> ApiErrors.notFound(in.getParent()));
    var file = read.getCodes().toBuilder().clearCodes().addAllQuestions(read.getQuestionsList());
    read.getCodes().getCodesList().stream()
        .filter(
            code -> !code.hasEndTime() || Timestamps.toMillis(code.getEndTime()) > clock.millis())
        .forEach(file::addCodes);
    file.setEndedCount(read.getCodes().getCodesCount() - file.getCodesCount());
    return add(file, keys, terms, in.getValidateOnly(), call);
  }

  private static Optional<Set<String>> keys(SeatGroupView view, String eventId) {
    return view.event(eventId)
        .map(
            event ->
                view.promoCodes(eventId).stream()
                    .map(each -> each.getCode().getTerms().getKey())
                    .collect(Collectors.toSet()));
  }

  private static ImportPromoCodesResponse add(
      ImportPromoCodesResponse.Builder file,
      Set<String> keys,
      SetPromoCode terms,
      boolean validateOnly,
      CallContext call) {
    var commands = new ArrayList<SeatCommand>();
    for (var code : file.getCodesBuilderList()) {
      var key = PromoCodeKeys.of(code.getCode());
      code.setExisted(keys.contains(key));
      if (code.getTicketLimit() == 0) {
        code.setTicketLimit(terms.getCode().getTicketLimit());
      }
      long endMs = terms.getCode().getEndTimeMillis();
      if (endMs != 0 && (!code.hasEndTime() || endMs < Timestamps.toMillis(code.getEndTime()))) {
        code.setEndTime(Timestamps.fromMillis(endMs));
      }
      if (!code.getExisted()) {
        var set = terms.toBuilder();
        set.getCodeBuilder()
            .setTicketLimit(code.getTicketLimit())
            .setEndTimeMillis(Timestamps.toMillis(code.getEndTime()))
            .getTermsBuilder()
            .setKey(key)
            .setSpelling(code.getCode());
        commands.add(SeatCommand.newBuilder().setSetPromoCode(set).build());
      }
    }
    int room = PromoCodeTable.MAX_CODES_PER_EVENT - keys.size();
    if (commands.size() > room) {
      call.fields()
          .add(
              "file",
              "has %d new codes, and the event has room for %d; delete some"
                  .formatted(commands.size(), room));
    }
    call.check();
    if (!validateOnly) {
      Lists.partition(commands, PROPOSALS_AT_ONCE).forEach(call::proposeAll);
    }
    return file.build();
  }
}
