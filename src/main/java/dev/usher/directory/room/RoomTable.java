package dev.usher.directory.room;

import dev.usher.directory.proto.AdmitEntries;
import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.DrawLots;
import dev.usher.directory.proto.EnterRooms;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.proto.RoomPiece;
import dev.usher.directory.proto.RoomRecord;
import dev.usher.directory.proto.RoomTerms;
import dev.usher.error.ErrorReason;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The waiting rooms. A sealed list and a recorded round never change, and admissions only go
 * forward (G22). Leaves no trace in snapshots and digests while there is no room.
 */
public final class RoomTable implements RoomView {
  private static final Optional<DirectoryRefusal> DONE = Optional.empty();

  private final TreeMap<String, LiveRoom> rooms = new TreeMap<>();
  private final Function<String, Optional<String>> confirmedAccounts;
  private Function<String, Optional<String>> addresses = userId -> Optional.empty();
  private int maxEntries = RoomLimits.EARLIER_MAX_ENTRIES;

  /**
   * @param confirmedAccounts gives the stored instance of a user id, to save memory; empty unless
   *     the user is an account with a confirmed address, or the buyer of a site
   */
  public RoomTable(Function<String, Optional<String>> confirmedAccounts) {
    this.confirmedAccounts = confirmedAccounts;
  }

  /**
   * From cluster version 6 on a room takes an address once, whichever account has it.
   *
   * @param addresses gives the address of a user
   */
  public void countAddresses(Function<String, Optional<String>> addresses) {
    this.addresses = addresses;
  }

  public void raiseLimit() {
    maxEntries = RoomLimits.MAX_ENTRIES;
  }

  /** Returns the refusal, if there is one. */
  public Optional<DirectoryRefusal> apply(long timeMs, RoomCommand command) {
    return switch (command.getCommandCase()) {
      case ANNOUNCE -> announce(timeMs, command.getAnnounce());
      case ENTER -> enter(command.getEnter());
      case DRAW ->
          inRoom(command.getDraw().getRoomId(), room -> draw(timeMs, room, command.getDraw()));
      case ADMIT ->
          inRoom(command.getAdmit().getRoomId(), room -> admit(timeMs, room, command.getAdmit()));
      case REPORT_BUSY_PAYMENTS -> pause(timeMs);
      case END_ROOM_ID -> inRoom(command.getEndRoomId(), RoomTable::end);
      case DELETE_ROOM_ID -> delete(command.getDeleteRoomId());
      case COMMAND_NOT_SET -> malformed("room: missing");
    };
  }

  private Optional<DirectoryRefusal> inRoom(
      String roomId, Function<LiveRoom, Optional<DirectoryRefusal>> action) {
    var room = rooms.get(roomId);
    return room == null
        ? refused(ErrorReason.RESOURCE_NOT_FOUND, "There is no rooms/" + roomId + ".")
        : action.apply(room);
  }

  private Optional<DirectoryRefusal> announce(long timeMs, RoomTerms terms) {
    if (!isWellFormed(terms)) {
      return malformed("announce: not the terms of a room");
    }
    var existing = find(terms.getRoomId());
    if (existing.isPresent()) {
      return isRepeat(existing.get(), terms)
          ? DONE
          : refused(
              ErrorReason.ROOM_EXISTS,
              "rooms/" + terms.getRoomId() + " already exists; use another id.");
    }
    if (terms.getCloseTimeMillis() <= timeMs) {
      return malformed("close_time: must be in the future");
    }
    if (rooms.size() >= RoomLimits.MAX_ROOMS) {
      return refused(
          ErrorReason.DIRECTORY_FULL,
          "There are " + RoomLimits.MAX_ROOMS + " rooms; end and delete one first.");
    }
    for (var eventId : terms.getEventIdsList()) {
      var other = ofEvent(eventId);
      if (other.isPresent()) {
        return refused(
            ErrorReason.RESOURCE_IN_USE,
            "events/" + eventId + " is in rooms/" + other.get().id() + "; end that room first.");
      }
    }
    rooms.put(terms.getRoomId(), new LiveRoom(RoomRecord.newBuilder().setTerms(terms).build()));
    return DONE;
  }

  private static boolean isWellFormed(RoomTerms terms) {
    return isId(terms.getRoomId())
        && terms.getEventIdsCount() > 0
        && terms.getEventIdsCount() <= RoomLimits.MAX_EVENTS
        && terms.getEventIdsList().stream().allMatch(RoomTable::isId)
        && terms.getPrivateKey().size() == RoomLimits.HASH_BYTES
        && (terms.getRound() == 0
            ? terms.getChainHash().isEmpty()
            : terms.getRound() > 0
                && isId(terms.getChainHash())
                && terms.getRoundTimeMillis() > terms.getCloseTimeMillis());
  }

  private static boolean isId(String id) {
    return !id.isEmpty() && id.length() <= RoomLimits.MAX_ID_LENGTH;
  }

  /** Each request has a new key. */
  private static boolean isRepeat(RoomStatus room, RoomTerms terms) {
    return !room.hasEnded()
        && room.terms().getEventIdsList().equals(terms.getEventIdsList())
        && room.terms().getCloseTimeMillis() == terms.getCloseTimeMillis();
  }

  private Optional<DirectoryRefusal> enter(EnterRooms command) {
    if (command.getEntrantsCount() > RoomLimits.MAX_ENTRANTS) {
      return malformed("entrants: at most " + RoomLimits.MAX_ENTRANTS);
    }
    for (var entrant : command.getEntrantsList()) {
      var room = rooms.get(entrant.getRoomId());
      var userId = entrant.getUserId();
      if (room != null && !room.has(userId) && checkEntry(room, userId).isEmpty()) {
        room.enter(shared(userId), addresses.apply(userId).orElse(userId));
      }
    }
    return DONE;
  }

  private String shared(String userId) {
    return confirmedAccounts.apply(userId).orElse(userId);
  }

  @Override
  public Optional<DirectoryRefusal> checkEntry(String roomId, String userId) {
    return inRoom(roomId, room -> checkEntry(room, userId));
  }

  private Optional<DirectoryRefusal> checkEntry(LiveRoom live, String userId) {
    var room = live.status();
    if (room.hasEnded()) {
      return wrongState(room, "has ended; its events need no turn");
    }
    if (confirmedAccounts.apply(userId).isEmpty()) {
      return refused(
          ErrorReason.EMAIL_UNCONFIRMED,
          "Confirm your email address first: open the link that was mailed to it.");
    }
    if (!live.has(userId) && addresses.apply(userId).filter(live::hasEntered).isPresent()) {
      return refused(
          ErrorReason.USER_EXISTS,
          "Another account has entered rooms/" + room.id() + " with this email address.");
    }
    return room.entryCount() < maxEntries
        ? DONE
        : refused(
            ErrorReason.ROOM_FULL,
            "rooms/" + room.id() + " is full: it has " + maxEntries + " entries.");
  }

  private static Optional<DirectoryRefusal> draw(long timeMs, LiveRoom live, DrawLots command) {
    var room = live.status();
    long round = room.terms().getRound();
    if (command.getRandomness().size() != RoomLimits.HASH_BYTES) {
      return malformed("randomness: " + RoomLimits.HASH_BYTES + " bytes are needed");
    }
    if (command.getRound() != round) {
      return wrongState(
          room, room.hasBeacon() ? "was announced with round " + round : "has no beacon");
    }
    if (room.isDrawn()) {
      return room.row().getRandomness().equals(command.getRandomness())
          ? DONE
          : wrongState(room, "is drawn already, with other randomness");
    }
    if (room.hasEnded()) {
      return wrongState(room, "has ended");
    }
    if (!room.isSealed() || timeMs < room.terms().getRoundTimeMillis()) {
      return wrongState(room, "cannot be drawn before its round is due");
    }
    live.change(row -> row.setRandomness(command.getRandomness()).setTypedIn(command.getTypedIn()));
    return DONE;
  }

  private static Optional<DirectoryRefusal> admit(
      long timeMs, LiveRoom live, AdmitEntries command) {
    var room = live.status();
    int admitted = room.admitted().getCount();
    if (!room.isDrawn() || room.hasEnded() || command.getPreviousCount() != admitted) {
      return wrongState(room, "has changed since it was read");
    }
    if (command.getCount() != admitted) {
      if (!goesForward(room, command)) {
        return malformed("admit: count and lot must go forward, within the list");
      }
      if (room.row().getPaymentsBusyUntilMillis() > 0
          || room.row().getAdmissionsCount() >= RoomLimits.MAX_ADMISSIONS) {
        return wrongState(room, "admits nobody at the moment");
      }
      live.admit(timeMs, command);
    }
    live.change(row -> row.setPaceValue(command.getPaceValue()));
    return DONE;
  }

  private static boolean goesForward(RoomStatus room, AdmitEntries command) {
    var last = room.admitted();
    boolean isLotRight =
        last.getCount() < room.row().getSealedCount()
            ? command.getLot().size() == RoomLimits.HASH_BYTES
                && LiveRoom.compare(command.getLot(), last.getLot()) > 0
            : command.getLot().equals(last.getLot());
    return isLotRight
        && command.getCount() > last.getCount()
        && command.getCount() <= room.entryCount();
  }

  private Optional<DirectoryRefusal> pause(long timeMs) {
    long untilMs = timeMs + RoomLimits.BUSY_PAUSE.toMillis();
    rooms.values().stream()
        .filter(room -> !room.status().hasEnded())
        .forEach(room -> room.change(row -> row.setPaymentsBusyUntilMillis(untilMs)));
    return DONE;
  }

  private static Optional<DirectoryRefusal> end(LiveRoom room) {
    room.change(row -> row.setEnded(true).clearPace());
    return DONE;
  }

  private Optional<DirectoryRefusal> delete(String roomId) {
    var running = find(roomId).filter(room -> !room.hasEnded());
    if (running.isPresent()) {
      return wrongState(running.get(), "has not ended; end it first");
    }
    rooms.remove(roomId);
    return DONE;
  }

  public void erase(String userId) {
    rooms.values().forEach(room -> room.erase(userId));
  }

  public void advance(long timeMs) {
    rooms.values().forEach(room -> room.advance(timeMs));
  }

  public OptionalLong nextDeadlineMs() {
    return rooms.values().stream()
        .mapToLong(LiveRoom::nextDeadlineMs)
        .filter(timeMs -> timeMs < Long.MAX_VALUE)
        .min();
  }

  @Override
  public List<RoomStatus> all() {
    return rooms.values().stream().map(LiveRoom::status).toList();
  }

  private Optional<LiveRoom> live(String roomId) {
    return Optional.ofNullable(rooms.get(roomId));
  }

  @Override
  public Optional<RoomStatus> find(String roomId) {
    return live(roomId).map(LiveRoom::status);
  }

  @Override
  public Optional<RoomStatus> ofEvent(String eventId) {
    return all().stream()
        .filter(room -> !room.hasEnded() && room.terms().getEventIdsList().contains(eventId))
        .findFirst();
  }

  @Override
  public Optional<Entrant> entrant(String roomId, String userId) {
    return live(roomId).flatMap(room -> room.entrant(userId));
  }

  @Override
  public Optional<String> userId(String roomId, int number) {
    return live(roomId).flatMap(room -> room.userId(number));
  }

  @Override
  public long[] sealedPseudonyms(String roomId, int skip, int limit) {
    return live(roomId)
        .map(room -> room.sealedPseudonyms(skip, limit))
        .orElseGet(() -> new long[0]);
  }

  /** By id, each room followed by its entries. */
  public Stream<RoomPiece> snapshot() {
    return rooms.values().stream().map(LiveRoom::snapshot).reduce(Stream.empty(), Stream::concat);
  }

  public void restore(RoomPiece piece) {
    if (piece.hasRoom()) {
      rooms.put(piece.getRoom().getTerms().getRoomId(), new LiveRoom(piece.getRoom()));
    }
    var room = rooms.lastEntry().getValue();
    for (int i = 0; i < piece.getUserIdsCount(); i++) {
      room.add(shared(piece.getUserIds(i)), piece.getPseudonyms(i));
    }
  }

  public void clear() {
    rooms.clear();
  }

  private static Optional<DirectoryRefusal> wrongState(RoomStatus room, String problem) {
    return refused(ErrorReason.ROOM_STATE, "rooms/" + room.id() + " " + problem + ".");
  }

  private static Optional<DirectoryRefusal> malformed(String problem) {
    return refused(ErrorReason.MALFORMED_COMMAND, problem);
  }

  private static Optional<DirectoryRefusal> refused(ErrorReason reason, String message) {
    return Optional.of(
        DirectoryRefusal.newBuilder().setReason(reason.name()).setMessage(message).build());
  }

  public int count() {
    return rooms.size();
  }

  public int entryCount() {
    return rooms.values().stream().mapToInt(LiveRoom::entryCount).sum();
  }
}
