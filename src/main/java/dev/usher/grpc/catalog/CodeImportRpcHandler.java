package dev.usher.grpc.catalog;

import com.google.common.collect.Lists;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Gives an event the promo codes of a file. A repeated call adds those that are missing. */
record CodeImportRpcHandler(UploadCalls uploads) {
  private static final int PROPOSALS_AT_ONCE = 50;

  CompletionStage<ImportPromoCodesResponse> importCodes(
      ImportPromoCodesRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    var terms = PromoCodeRpcHandler.parseTerms(eventId, in.getPromoCode(), call).build();
    call.check();
    return uploads
        .codes(in.getFile(), in.getAnswersMap())
        .thenCompose(
            file ->
                call.readAsync(eventId, view -> keys(view, eventId))
                    .thenApply(keys -> keys.orElseThrow(() -> ApiErrors.notFound(in.getParent())))
                    .thenCompose(
                        keys -> add(file.toBuilder(), keys, terms, in.getValidateOnly(), call)));
  }

  private static Optional<Set<String>> keys(SeatGroupView view, String eventId) {
    return view.event(eventId)
        .map(
            event ->
                view.promoCodes(eventId).stream()
                    .map(each -> each.getCode().getTerms().getKey())
                    .collect(Collectors.toSet()));
  }

  private static CompletionStage<ImportPromoCodesResponse> add(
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
      if (!code.getExisted()) {
        var set = terms.toBuilder();
        set.getCodeBuilder()
            .setTicketLimit(code.getTicketLimit())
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
    return proposeAll(validateOnly ? List.of() : commands, call).thenApply(done -> file.build());
  }

  private static CompletionStage<Void> proposeAll(List<SeatCommand> commands, CallContext call) {
    CompletionStage<Void> done = CompletableFuture.completedStage(null);
    for (var some : Lists.partition(commands, PROPOSALS_AT_ONCE)) {
      done =
          done.thenCompose(
              before ->
                  CompletableFuture.allOf(
                      some.stream()
                          .map(command -> call.proposeAsync("", command).toCompletableFuture())
                          .toArray(CompletableFuture[]::new)));
    }
    return done;
  }
}
