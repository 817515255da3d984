package dev.usher.grpc.room;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.room.v1.CreateRoomRequest;
import dev.usher.api.room.v1.DeleteRoomRequest;
import dev.usher.api.room.v1.EndRoomRequest;
import dev.usher.api.room.v1.GetRoomEntryRequest;
import dev.usher.api.room.v1.GetSealedListRequest;
import dev.usher.api.room.v1.ListRoomsResponse;
import dev.usher.api.room.v1.RecordRoundRequest;
import dev.usher.api.room.v1.Room;
import dev.usher.api.room.v1.RoomEntry;
import dev.usher.api.room.v1.RoomServiceGrpc;
import dev.usher.api.room.v1.SealedList;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.draw.DrawTexts;
import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.DrawLots;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.proto.RoomTerms;
import dev.usher.directory.room.RoomLimits;
import dev.usher.directory.room.RoomStatus;
import dev.usher.directory.room.RoomView;
import dev.usher.directory.room.RoomView.Entrant;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.replica.ClusterFeature;
import dev.usher.room.WaitingRooms;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Announces, enters, reads and ends waiting rooms. */
public final class RoomGrpcService {
  /** Callers that know no pages get every list whole that they could get before. */
  private static final int ENTRIES_PER_PAGE = RoomLimits.EARLIER_MAX_ENTRIES;

  private final WaitingRooms rooms;
  private final InstantSource clock;

  public RoomGrpcService(WaitingRooms rooms, InstantSource clock) {
    this.rooms = rooms;
    this.clock = clock;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unaryAsync(
        RoomServiceGrpc.getCreateRoomMethod(), (in, call) -> create(parseTerms(in, call), call));
    rpcs.unaryAsync(
        RoomServiceGrpc.getGetRoomMethod(),
        (in, call) -> findByName(in.getName(), call).thenApply(this::toProto));
    rpcs.unaryAsync(
        RoomServiceGrpc.getListRoomsMethod(),
        (in, call) -> rooms.read(RoomView::all, call.timeout()).thenApply(this::toProto));
    rpcs.unaryAsync(RoomServiceGrpc.getRecordRoundMethod(), this::recordRound);
    rpcs.unaryAsync(RoomServiceGrpc.getEndRoomMethod(), this::endRoom);
    rpcs.unaryAsync(RoomServiceGrpc.getDeleteRoomMethod(), this::deleteRoom);
    rpcs.unaryAsync(
        RoomServiceGrpc.getEnterRoomMethod(),
        (in, call) -> enter(parseName(in.getName(), call), call));
    rpcs.unaryAsync(RoomServiceGrpc.getGetRoomEntryMethod(), this::getRoomEntry);
    rpcs.unaryAsync(RoomServiceGrpc.getGetSealedListMethod(), this::getSealedList);
  }

  private static RoomTerms parseTerms(CreateRoomRequest in, CallContext call) {
    var terms =
        RoomTerms.newBuilder()
            .setRoomId(ResourceNames.validateId(in.getRoomId(), "room_id", call.fields()));
    var eventIds = new TreeSet<String>();
    for (var event : in.getRoom().getEventsList()) {
      eventIds.add(ResourceNames.parse(event, "events", "room.events", call.fields()));
    }
    if (eventIds.isEmpty() || eventIds.size() > RoomLimits.MAX_EVENTS) {
      call.fields()
          .add(
              "room.events",
              "must be 1 to " + RoomLimits.MAX_EVENTS + " events",
              ViolationCode.OUT_OF_RANGE,
              1,
              RoomLimits.MAX_EVENTS);
    }
    if (in.getRoom().hasCloseTime() && Timestamps.isValid(in.getRoom().getCloseTime())) {
      terms.setCloseTimeMillis(Timestamps.toMillis(in.getRoom().getCloseTime()));
    } else {
      call.fields().add("room.close_time", "is required, and must be before the year 10000");
    }
    call.check();
    return terms.addAllEventIds(eventIds).build();
  }

  private CompletionStage<Room> create(RoomTerms terms, CallContext call) {
    requireVersion();
    return checkEvents(terms, call)
        .thenCompose(checked -> rooms.complete(terms).exceptionally(RoomGrpcService::noBeacon))
        .thenCompose(complete -> propose(RoomCommand.newBuilder().setAnnounce(complete), call))
        .thenCompose(applied -> ApiErrors.readBack(markEvents(terms.getRoomId(), call)));
  }

  private void requireVersion() {
    ApiErrors.requireSupported(
        ClusterFeature.WAITING_ROOMS.isOn(rooms.directory().replica())
            && ClusterFeature.WAITING_ROOMS.isOn(rooms.seats().all()));
  }

  private CompletionStage<Void> checkEvents(RoomTerms terms, CallContext call) {
    var eventIds = terms.getEventIdsList();
    return rooms
        .seats()
        .readAll(
            view -> eventIds.stream().flatMap(id -> view.event(id).stream()).toList(),
            Comparator.comparing(event -> event.eventId()),
            call.timeout())
        .thenAccept(
            events -> {
              for (var eventId : eventIds) {
                var name = ResourceNames.event(eventId);
                var event =
                    events.stream()
                        .filter(found -> found.eventId().equals(eventId))
                        .findFirst()
                        .orElseThrow(() -> ApiErrors.notFound(name));
                if (event.row().hasCancellation()) {
                  throw ApiErrors.of(ErrorReason.EVENT_CLOSED, name + " is cancelled.");
                }
                if (event.saleEndMs() <= terms.getCloseTimeMillis()) {
                  throw ApiErrors.invalidField(
                      ErrorReason.FIELD_INVALID,
                      "room.close_time",
                      "must be before the sale of " + name + " ends",
                      ViolationCode.ROOM_CLOSES_TOO_LATE);
                }
              }
            });
  }

  private static RoomTerms noBeacon(Throwable failure) {
    throw ApiErrors.of(
        ErrorReason.BEACON_UNAVAILABLE,
        "The beacon does not answer, so no round can be announced: "
            + ExceptionMapper.unwrap(failure).getMessage());
  }

  private CompletionStage<AccountDirectoryOutcome.Applied> propose(
      RoomCommand.Builder command, CallContext call) {
    return rooms.propose(command, call.timeout()).thenApply(this::requireApplied);
  }

  private AccountDirectoryOutcome.Applied requireApplied(AccountDirectoryOutcome outcome) {
    return ApiErrors.requireApplied(outcome, rooms.directory().replica().leader());
  }

  private CompletionStage<Room> markEvents(String roomId, CallContext call) {
    return find(roomId, call).thenCompose(room -> markEvents(room, call));
  }

  private CompletionStage<Room> markEvents(RoomStatus room, CallContext call) {
    return rooms
        .markEvents(room, call.timeout())
        .thenApply(
            isDone -> {
              if (!isDone) {
                throw ApiErrors.outcomeUnknown();
              }
              return toProto(room);
            });
  }

  private CompletionStage<RoomStatus> find(String roomId, CallContext call) {
    return rooms
        .read(view -> view.find(roomId), call.timeout())
        .thenApply(room -> room.orElseThrow(() -> ApiErrors.notFound(ResourceNames.room(roomId))));
  }

  private CompletionStage<RoomStatus> findByName(String name, CallContext call) {
    return find(parseName(name, call), call);
  }

  private static String parseName(String name, CallContext call) {
    var roomId = ResourceNames.parse(name, "rooms", "name", call.fields());
    call.check();
    return roomId;
  }

  private Room toProto(RoomStatus room) {
    return RoomMapper.room(room, clock.millis());
  }

  private ListRoomsResponse toProto(List<RoomStatus> all) {
    return ListRoomsResponse.newBuilder()
        .addAllRooms(all.stream().map(this::toProto).toList())
        .build();
  }

  private CompletionStage<Room> recordRound(RecordRoundRequest in, CallContext call) {
    var randomness = in.getRandomness().strip();
    if (in.getRound() <= 0) {
      call.fields().add("round", "is required", ViolationCode.REQUIRED);
    }
    if (!randomness.matches("[0-9a-fA-F]{64}")) {
      call.fields()
          .add("randomness", "must be the round's 64 hexadecimal digits, not its signature");
    }
    call.check();
    var draw =
        DrawLots.newBuilder()
            .setRound(in.getRound())
            .setRandomness(ByteString.fromHex(randomness))
            .setTypedIn(true);
    return findByName(in.getName(), call)
        .thenCompose(
            room -> propose(RoomCommand.newBuilder().setDraw(draw.setRoomId(room.id())), call))
        .thenCompose(applied -> ApiErrors.readBack(findByName(in.getName(), call)))
        .thenApply(this::toProto);
  }

  private CompletionStage<Room> endRoom(EndRoomRequest in, CallContext call) {
    return findByName(in.getName(), call)
        .thenCompose(room -> propose(RoomCommand.newBuilder().setEndRoomId(room.id()), call))
        .thenCompose(
            applied -> ApiErrors.readBack(markEvents(parseName(in.getName(), call), call)));
  }

  /** Afterwards nothing would release the events, so that comes first. */
  private CompletionStage<Empty> deleteRoom(DeleteRoomRequest in, CallContext call) {
    var roomId = parseName(in.getName(), call);
    return markEvents(roomId, call)
        .thenCompose(room -> propose(RoomCommand.newBuilder().setDeleteRoomId(roomId), call))
        .thenApply(applied -> Empty.getDefaultInstance());
  }

  /** Only the first call of an account that may enter reaches the log. */
  private CompletionStage<RoomEntry> enter(String roomId, CallContext call) {
    Supplier<CompletionStage<RoomEntry>> noResult =
        () -> CompletableFuture.failedStage(ApiErrors.outcomeUnknown());
    return entryOrElse(
        roomId,
        call,
        () ->
            rooms
                .enter(roomId, call.userId())
                .exceptionally(queueFull -> overloaded())
                .thenApply(this::requireApplied)
                .thenCompose(applied -> ApiErrors.readBack(entryOrElse(roomId, call, noResult))));
  }

  private static AccountDirectoryOutcome overloaded() {
    throw ApiErrors.overloaded();
  }

  /** The caller's entry, or the error why it cannot have one, or else {@code ifAllowed}. */
  private CompletionStage<RoomEntry> entryOrElse(
      String roomId, CallContext call, Supplier<CompletionStage<RoomEntry>> ifAllowed) {
    record Found(Optional<Entrant> entrant, Optional<DirectoryRefusal> refusal) {}
    return rooms
        .read(
            view ->
                new Found(
                    view.entrant(roomId, call.userId()), view.checkEntry(roomId, call.userId())),
            call.timeout())
        .thenCompose(
            found -> {
              if (found.entrant().isPresent()) {
                return withPlace(found.entrant().get());
              }
              if (found.refusal().isPresent()) {
                var refusal = found.refusal().get();
                throw ApiErrors.ofReasonName(
                    refusal.getReason(), refusal.getMessage(), Duration.ZERO);
              }
              return ifAllowed.get();
            });
  }

  private CompletionStage<RoomEntry> withPlace(Entrant entrant) {
    var room = entrant.room();
    int number = entrant.number();
    var place =
        room.isDrawn()
            ? rooms.order(room).thenApply(order -> order.placeOf(number))
            : CompletableFuture.completedStage(room.isLate(number) ? number : 0);
    return place.thenApply(known -> RoomMapper.entry(entrant, known, clock.millis()));
  }

  private CompletionStage<RoomEntry> getRoomEntry(GetRoomEntryRequest in, CallContext call) {
    var roomId = parseName(in.getName(), call);
    return rooms
        .read(view -> view.entrant(roomId, call.userId()), call.timeout())
        .thenCompose(
            entrant ->
                withPlace(
                    entrant.orElseThrow(
                        () ->
                            ApiErrors.of(
                                ErrorReason.RESOURCE_NOT_FOUND,
                                "You have no entry in " + in.getName() + "."))));
  }

  private CompletionStage<SealedList> getSealedList(GetSealedListRequest in, CallContext call) {
    return findByName(in.getName(), call)
        .thenCompose(room -> call.inTurnAsync(() -> sealedList(room, in.getPageToken(), call)));
  }

  private CompletionStage<SealedList> sealedList(RoomStatus room, String token, CallContext call) {
    if (!room.isSealed()) {
      throw ApiErrors.of(
          ErrorReason.ROOM_STATE,
          ResourceNames.room(room.id()) + " has not closed, so it has no list.");
    }
    int count = room.row().getSealedCount();
    int skip = token.isEmpty() ? 0 : parsePageToken(token, count);
    int end = skip + ENTRIES_PER_PAGE;
    var page = SealedList.newBuilder().setNextPageToken(end < count ? Integer.toString(end) : "");
    return rooms
        .read(view -> view.sealedPseudonyms(room.id(), skip, ENTRIES_PER_PAGE), call.timeout())
        .thenApplyAsync(
            pseudonyms -> page.setText(DrawTexts.lines(skip + 1, pseudonyms)).build(),
            rooms.environment().virtualThreads());
  }

  /** A page has one token, the count of entries before it, so that caches keep it once. */
  private static int parsePageToken(String token, int count) {
    return IntStream.iterate(
            ENTRIES_PER_PAGE, skip -> skip < count, skip -> skip + ENTRIES_PER_PAGE)
        .filter(skip -> token.equals(Integer.toString(skip)))
        .findFirst()
        .orElseThrow(
            () ->
                ApiErrors.invalidField(
                    ErrorReason.FIELD_INVALID,
                    "page_token",
                    "is invalid; start again without one"));
  }
}
