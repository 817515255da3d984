package dev.usher.grpc.catalog;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.Event;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.BlockSeats;
import dev.usher.seats.proto.PromoCodeRecord;
import dev.usher.seats.proto.PromoCodeStatus;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SeatSelection;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a date that is added to a run takes from an existing one. Translations need no copy, since
 * they go by the text.
 */
record EventTemplate(
    SeatGroupView.Event event,
    Optional<ByteString> picture,
    List<Block> blocks,
    List<PromoCodeRecord> codes) {
  record Block(String label, long releaseMs, List<String> seatIds) {}

  /** Fails with NOT_FOUND. */
  static EventTemplate read(String eventId, CallContext call) {
    return call.read(eventId, view -> view.event(eventId).map(event -> of(view, event)))
        .orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId)));
  }

  private static EventTemplate of(SeatGroupView view, SeatGroupView.Event event) {
    var eventId = event.eventId();
    var plan = view.planOfEvent(eventId).orElseThrow();
    var blocks = new ArrayList<Block>();
    for (var block : view.blocks(eventId)) {
      if (isAhead(block.releaseMs(), view.timeMs())) {
        var seatIds =
            view.seatsOfBlock(eventId, block.label()).stream()
                .mapToObj(i -> plan.seat(i).getSeatId());
        blocks.add(new Block(block.label(), block.releaseMs(), seatIds.toList()));
      }
    }
    var codes = view.promoCodes(eventId).stream().map(PromoCodeStatus::getCode).toList();
    return new EventTemplate(event, view.picture(event.row().getPictureId()), blocks, codes);
  }

  /**
   * @param endMs 0 for never
   */
  private static boolean isAhead(long endMs, long nowMs) {
    return endMs == 0 || endMs > nowMs;
  }

  /** Its texts, prices and times, as CreateEvent takes them. */
  Event settings(Clock clock) {
    var settings = EventMapper.toProto(event, clock.getZone(), clock.millis()).toBuilder();
    if (event.row().getSaleStartTimeMillis() <= clock.millis()) {
      settings.clearSaleStartTime();
    }
    return settings.setTimeZone(event.row().getTimeZone()).clearPaused().build();
  }

  /**
   * A repeated call completes a draft, and keeps its codes and picture. A published event stays as
   * it is.
   */
  void copyTo(String eventId, long nowMs, CallContext call) {
    var commands =
        call.read(
            eventId,
            view ->
                view.event(eventId)
                    .filter(date -> !date.published())
                    .map(draft -> commands(view, draft, nowMs)));
    for (var command : commands.orElse(List.of())) {
      CatalogProposer.propose("", command, call);
    }
  }

  private List<SeatCommand> commands(SeatGroupView view, SeatGroupView.Event draft, long nowMs) {
    var eventId = draft.eventId();
    var commands = new ArrayList<SeatCommand>();
    var labels = new ArrayList<String>();
    var plan = view.planOfEvent(eventId).orElseThrow();
    for (var block : blocks) {
      long releaseMs =
          block.releaseMs() == 0
              ? 0
              : block.releaseMs() + draft.startTimeMs() - event.startTimeMs();
      var seatIds = block.seatIds().stream().filter(id -> plan.position(id) != null).toList();
      if (isAhead(releaseMs, nowMs) && !seatIds.isEmpty()) {
        labels.add(block.label());
        commands.addAll(blockCommands(eventId, new Block(block.label(), releaseMs, seatIds)));
      }
    }
    codes.stream()
        .filter(code -> isAhead(code.getEndTimeMillis(), nowMs))
        .filter(code -> view.promoCode(eventId, code.getTerms().getKey()).isEmpty())
        .forEach(code -> codeCommand(eventId, code, labels).ifPresent(commands::add));
    if (draft.row().getPictureId().isEmpty()) {
      picture.ifPresent(content -> commands.add(pictureCommand(eventId, content, view)));
    }
    return commands;
  }

  private static List<SeatCommand> blockCommands(String eventId, Block block) {
    var command =
        BlockSeats.newBuilder()
            .setEventId(eventId)
            .setLabel(block.label())
            .setReleaseTimeMillis(block.releaseMs());
    return Lists.partition(block.seatIds(), SeatLimits.MAX_SEATS_PER_BOOKING).stream()
        .map(some -> SeatSelection.newBuilder().addAllSeatIds(some))
        .map(seats -> SeatCommand.newBuilder().setBlockSeats(command.setSelection(seats)).build())
        .toList();
  }

  /** Empty for a code that only opens a block which the draft does not get. */
  private Optional<SeatCommand> codeCommand(
      String eventId, PromoCodeRecord code, List<String> labels) {
    var command = SeatCommand.newBuilder();
    var set = command.getSetPromoCodeBuilder().setCurrency(event.currency()).setCode(code);
    var terms = set.getCodeBuilder().setEventId(eventId).getTermsBuilder();
    if (!labels.contains(terms.getBlock())) {
      terms.clearBlock();
    }
    boolean hasDiscount = terms.getDiscountRate() > 0 || terms.getDiscountMinor() > 0;
    return hasDiscount || terms.getOpensPresale() || !terms.getBlock().isEmpty()
        ? Optional.of(command.build())
        : Optional.empty();
  }

  private SeatCommand pictureCommand(String eventId, ByteString content, SeatGroupView view) {
    var pictureId = event.row().getPictureId();
    var command = SeatCommand.newBuilder();
    command
        .getSetEventPictureBuilder()
        .setEventId(eventId)
        .getPictureBuilder()
        .setPictureId(pictureId)
        .setContent(view.picture(pictureId).isPresent() ? ByteString.EMPTY : content);
    return command.build();
  }
}
