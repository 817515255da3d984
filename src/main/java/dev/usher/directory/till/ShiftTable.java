package dev.usher.directory.till;

import dev.usher.directory.proto.AmendShift;
import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.EndShift;
import dev.usher.directory.proto.ShiftRecord;
import dev.usher.directory.proto.StartShift;
import dev.usher.error.ErrorReason;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The shifts of all tills. Only the newest of a till can be open, and a closed one takes only
 * notes.
 */
public final class ShiftTable implements ShiftView {
  public static final int MAX_TILLS = 50;

  /** Above this a till forgets its oldest shift. Its records stay in the ledger. */
  public static final int MAX_SHIFTS_PER_TILL = 4000;

  /** For a float or a count; low enough that no sum overflows. */
  public static final long MAX_CASH_MINOR = 1_000_000_000_000L;

  public static final int MAX_NAME_LENGTH = 100;
  public static final int MAX_NOTE_LENGTH = 500;

  /** Of one shift. */
  static final int MAX_AMENDMENTS = 50;

  /** Above this, an amendment also makes a till forget its oldest shifts. */
  static final int MAX_BYTES_PER_TILL = 2 << 20;

  private static final int MAX_ID_LENGTH = 128;

  private final TreeMap<String, TreeMap<Long, ShiftRecord>> tills = new TreeMap<>();

  public static String name(String tillId, long number) {
    return "tills/" + tillId + "/shifts/" + number;
  }

  public static String name(ShiftRecord shift) {
    return name(shift.getStart().getTillId(), shift.getNumber());
  }

  /** Empty if the shift is open, or was opened by this request before. */
  public Optional<DirectoryRefusal> start(long timeMs, StartShift command) {
    var tillId = command.getTillId();
    if (!areValid(
            command.getFloatMinor(),
            tillId,
            command.getUserId(),
            command.getRequestId(),
            command.getCurrency())
        || !fits(command.getTillDisplayName(), MAX_NAME_LENGTH)) {
      return malformed();
    }
    var repeated = openedBy(tillId, command.getRequestId());
    if (repeated.isPresent()) {
      return repeated.get().getStart().equals(namedAs(repeated.get(), command))
          ? Optional.empty()
          : refusal(
              ErrorReason.REQUEST_ID_REUSED,
              "This request id has opened a shift with another float.");
    }
    var last = ofTill(tillId).stream().findFirst();
    if (last.isPresent() && !last.get().hasEnd()) {
      return refusal(ErrorReason.SHIFT_OPEN, name(last.get()) + " is not closed yet.");
    }
    if (last.isEmpty() && tills.size() >= MAX_TILLS) {
      return refusal(
          ErrorReason.DIRECTORY_FULL, "There are " + MAX_TILLS + " tills; use one of them.");
    }
    put(
        ShiftRecord.newBuilder()
            .setStart(
                last.isPresent() && command.getTillDisplayName().isEmpty()
                    ? namedAs(last.get(), command)
                    : command)
            .setNumber(last.map(ShiftRecord::getNumber).orElse(0L) + 1)
            .setOpenTimeMillis(timeMs)
            .build());
    return Optional.empty();
  }

  private static StartShift namedAs(ShiftRecord shift, StartShift command) {
    return command.toBuilder().setTillDisplayName(shift.getStart().getTillDisplayName()).build();
  }

  /** Empty if the shift has the amendment, now or before. */
  public Optional<DirectoryRefusal> amend(long timeMs, AmendShift command) {
    var added = command.getAmendment();
    if (!areValid(
            Math.abs(added.getToSafeMinor()),
            command.getTillId(),
            added.getUserId(),
            added.getRequestId())
        || !fits(added.getNote(), MAX_NOTE_LENGTH)) {
      return malformed();
    }
    var name = name(command.getTillId(), command.getNumber());
    var shift = find(command.getTillId(), command.getNumber()).orElse(null);
    if (shift == null) {
      return refusal(ErrorReason.RESOURCE_NOT_FOUND, "There is no " + name + ".");
    }
    for (var earlier : shift.getAmendmentsList()) {
      if (earlier.getRequestId().equals(added.getRequestId())) {
        return earlier.toBuilder().clearTimeMillis().build().equals(added)
            ? Optional.empty()
            : refusal(ErrorReason.REQUEST_ID_REUSED, "This request id has made another entry.");
      }
    }
    if (shift.hasEnd() && added.getToSafeMinor() != 0) {
      return refusal(ErrorReason.SHIFT_CLOSED, name + " is closed, and takes only notes.");
    }
    if (shift.getAmendmentsCount() >= MAX_AMENDMENTS) {
      return refusal(
          ErrorReason.DIRECTORY_FULL,
          name + " has " + MAX_AMENDMENTS + " entries, and takes no more.");
    }
    put(shift.toBuilder().addAmendments(added.toBuilder().setTimeMillis(timeMs)).build());
    forgetExcess(Objects.requireNonNull(tills.get(command.getTillId())));
    return Optional.empty();
  }

  private static void forgetExcess(TreeMap<Long, ShiftRecord> shifts) {
    long bytes = shifts.values().stream().mapToLong(ShiftRecord::getSerializedSize).sum();
    while (bytes > MAX_BYTES_PER_TILL) {
      bytes -= shifts.pollFirstEntry().getValue().getSerializedSize();
    }
  }

  private static boolean fits(String text, int maxLength) {
    return text.codePointCount(0, text.length()) <= maxLength;
  }

  /** Empty if the shift is closed with this count, now or before. */
  public Optional<DirectoryRefusal> end(long timeMs, EndShift command) {
    if (!areValid(command.getCountedMinor(), command.getTillId(), command.getUserId())) {
      return malformed();
    }
    var name = name(command.getTillId(), command.getNumber());
    var shift = find(command.getTillId(), command.getNumber()).orElse(null);
    if (shift == null) {
      return refusal(ErrorReason.RESOURCE_NOT_FOUND, "There is no " + name + ".");
    }
    if (shift.hasEnd()) {
      return shift.getEnd().getCountedMinor() == command.getCountedMinor()
          ? Optional.empty()
          : refusal(
              ErrorReason.SHIFT_CLOSED, name + " was closed with another count, which stays.");
    }
    put(shift.toBuilder().setEnd(command).setCloseTimeMillis(timeMs).build());
    return Optional.empty();
  }

  private static boolean areValid(long cashMinor, String... ids) {
    return cashMinor >= 0
        && cashMinor <= MAX_CASH_MINOR
        && Stream.of(ids).allMatch(id -> !id.isEmpty() && id.length() <= MAX_ID_LENGTH);
  }

  private static Optional<DirectoryRefusal> malformed() {
    return refusal(ErrorReason.MALFORMED_COMMAND, "shift: an id or the amount is out of range");
  }

  private static Optional<DirectoryRefusal> refusal(ErrorReason reason, String message) {
    return Optional.of(
        DirectoryRefusal.newBuilder().setReason(reason.name()).setMessage(message).build());
  }

  /** Also restores a shift from a snapshot. */
  public void put(ShiftRecord shift) {
    var shifts = tills.computeIfAbsent(shift.getStart().getTillId(), id -> new TreeMap<>());
    shifts.put(shift.getNumber(), shift);
    if (shifts.size() > MAX_SHIFTS_PER_TILL) {
      shifts.pollFirstEntry();
    }
  }

  public void clear() {
    tills.clear();
  }

  @Override
  public Optional<ShiftRecord> find(String tillId, long number) {
    return Optional.ofNullable(tills.get(tillId)).map(shifts -> shifts.get(number));
  }

  @Override
  public Optional<ShiftRecord> openedBy(String tillId, String requestId) {
    return ofTill(tillId).stream()
        .filter(shift -> shift.getStart().getRequestId().equals(requestId))
        .findFirst();
  }

  @Override
  public List<ShiftRecord> ofTill(String tillId) {
    return List.copyOf(tills.getOrDefault(tillId, new TreeMap<>()).descendingMap().values());
  }

  @Override
  public List<ShiftRecord> newest() {
    return tills.values().stream().map(shifts -> shifts.lastEntry().getValue()).toList();
  }

  @Override
  public List<ShiftRecord> all() {
    return tills.values().stream().flatMap(shifts -> shifts.values().stream()).toList();
  }

  public int count() {
    return tills.values().stream().mapToInt(TreeMap::size).sum();
  }
}
