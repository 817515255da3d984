package dev.usher.directory.room;

import com.google.protobuf.ByteString;
import dev.usher.directory.draw.DrawTexts;
import dev.usher.directory.draw.Lots;
import dev.usher.directory.proto.AdmitEntries;
import dev.usher.directory.proto.RoomAdmission;
import dev.usher.directory.proto.RoomPiece;
import dev.usher.directory.proto.RoomRecord;
import dev.usher.directory.room.RoomView.Entrant;
import dev.usher.directory.room.RoomView.Turn;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One room with its entries. It does not know their order: an entry's turn follows from comparing
 * its lot with those of the admissions. {@link RoomTable} checks the commands.
 */
final class LiveRoom {
  private static final int ENTRIES_PER_PIECE = 1_000;
  private static final long NEVER = Long.MAX_VALUE;

  private RoomRecord row;

  /** By number, less one. Empty for an erased user. */
  private final List<String> userIds = new ArrayList<>();

  private long[] pseudonyms = new long[16];

  // A hash map: never iterate over it, its order may differ between replicas.
  private final Map<String, Integer> numbers = new HashMap<>();
  private final Set<Long> usedPseudonyms = new HashSet<>();

  /** Grows with the list, so that sealing a long one does not stall the group. */
  private final MessageDigest listHash = Lots.newSha256();

  LiveRoom(RoomRecord row) {
    this.row = row;
  }

  RoomStatus status() {
    return new RoomStatus(row, userIds.size());
  }

  void change(Consumer<RoomRecord.Builder> change) {
    var changed = row.toBuilder();
    change.accept(changed);
    row = changed.build();
  }

  boolean has(String userId) {
    return numbers.containsKey(userId);
  }

  /**
   * @param identity what the room counts once, and makes the pseudonym of
   */
  void enter(String userId, String identity) {
    add(userId, pseudonymOf(identity));
  }

  boolean hasEntered(String identity) {
    return usedPseudonyms.contains(pseudonymOf(identity));
  }

  private long pseudonymOf(String identity) {
    var keyed = row.getTerms().getPrivateKey().concat(ByteString.copyFromUtf8(identity));
    return ByteBuffer.wrap(Lots.sha256(keyed.toByteArray())).getLong();
  }

  void add(String userId, long pseudonym) {
    if (userIds.size() == pseudonyms.length) {
      pseudonyms = Arrays.copyOf(pseudonyms, 2 * pseudonyms.length);
    }
    pseudonyms[userIds.size()] = pseudonym;
    userIds.add(userId);
    usedPseudonyms.add(pseudonym);
    if (closeMs() != NEVER) {
      listHash.update(DrawTexts.line(userIds.size(), pseudonym).getBytes(StandardCharsets.UTF_8));
    }
    if (!userId.isEmpty()) {
      numbers.put(userId, userIds.size());
    }
  }

  /** Number and pseudonym stay, so the list does not change. */
  void erase(String userId) {
    var number = numbers.remove(userId);
    if (number != null) {
      userIds.set(number - 1, "");
    }
  }

  Optional<String> userId(int number) {
    return number < 1 || number > userIds.size()
        ? Optional.empty()
        : Optional.of(userIds.get(number - 1)).filter(id -> !id.isEmpty());
  }

  long[] sealedPseudonyms(int skip, int limit) {
    int end = Math.min(skip + limit, row.getSealedCount());
    return Arrays.copyOfRange(pseudonyms, Math.min(skip, end), end);
  }

  void admit(long timeMs, AdmitEntries command) {
    var admission =
        RoomAdmission.newBuilder()
            .setCount(command.getCount())
            .setLot(command.getLot())
            .setTimeMillis(timeMs);
    change(next -> next.addAdmissions(admission));
  }

  Optional<Entrant> entrant(String userId) {
    return Optional.ofNullable(numbers.get(userId)).map(this::entrant);
  }

  private Entrant entrant(int number) {
    var room = status();
    long pseudonym = pseudonyms[number - 1];
    var includes = includes(room, number);
    if (includes.test(row.getOver())) {
      return new Entrant(room, number, pseudonym, Turn.OVER, 0);
    }
    return row.getAdmissionsList().stream()
        .filter(includes)
        .findFirst()
        .map(first -> new Entrant(room, number, pseudonym, Turn.RUNNING, turnEndMs(first)))
        .orElseGet(() -> new Entrant(room, number, pseudonym, Turn.WAITING, 0));
  }

  /** Whether the entry's turn began with an admission, or before it. */
  private static Predicate<RoomAdmission> includes(RoomStatus room, int number) {
    if (!room.isDrawn() || room.isLate(number)) {
      return admission -> number <= admission.getCount();
    }
    var lot = ByteString.copyFrom(room.lots().of(number));
    return admission -> compare(lot, admission.getLot()) <= 0;
  }

  static int compare(ByteString lot, ByteString other) {
    return ByteString.unsignedLexicographicalComparator().compare(lot, other);
  }

  private static long turnEndMs(RoomAdmission admission) {
    return admission.getTimeMillis() + RoomLimits.TURN.toMillis();
  }

  /** Seals the list, and ends turns and the pause for busy payments. */
  void advance(long timeMs) {
    if (closeMs() <= timeMs) {
      var hash = ByteString.copyFrom(listHash.digest());
      change(next -> next.setSealedCount(userIds.size()).setListHash(hash));
    }
    while (firstTurnEndMs() <= timeMs) {
      change(next -> next.setOver(next.getAdmissions(0)).removeAdmissions(0));
    }
    if (busyEndMs() <= timeMs) {
      change(RoomRecord.Builder::clearPaymentsBusyUntilMillis);
    }
  }

  /** {@link Long#MAX_VALUE} for none. */
  long nextDeadlineMs() {
    return Math.min(closeMs(), Math.min(firstTurnEndMs(), busyEndMs()));
  }

  private long closeMs() {
    return row.getListHash().isEmpty() && !row.getEnded()
        ? row.getTerms().getCloseTimeMillis()
        : NEVER;
  }

  private long firstTurnEndMs() {
    return row.getAdmissionsCount() == 0 ? NEVER : turnEndMs(row.getAdmissions(0));
  }

  private long busyEndMs() {
    return row.getPaymentsBusyUntilMillis() == 0 ? NEVER : row.getPaymentsBusyUntilMillis();
  }

  /** Copies the entries now; the pieces are built lazily. */
  Stream<RoomPiece> snapshot() {
    var ids = List.copyOf(userIds);
    var values = Arrays.copyOf(pseudonyms, ids.size());
    return Stream.concat(
        Stream.of(RoomPiece.newBuilder().setRoom(row).build()),
        IntStream.range(0, Math.ceilDiv(ids.size(), ENTRIES_PER_PIECE))
            .mapToObj(piece -> entries(ids, values, piece * ENTRIES_PER_PIECE)));
  }

  private static RoomPiece entries(List<String> ids, long[] values, int from) {
    int to = Math.min(ids.size(), from + ENTRIES_PER_PIECE);
    var piece = RoomPiece.newBuilder().addAllUserIds(ids.subList(from, to));
    Arrays.stream(values, from, to).forEach(piece::addPseudonyms);
    return piece.build();
  }

  int entryCount() {
    return userIds.size();
  }
}
