package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.backup.proto.CopyBatch;
import dev.usher.backup.proto.CopyEntry;
import dev.usher.backup.proto.CopyMove;
import dev.usher.backup.proto.CopySuccession;
import dev.usher.environment.Environment;
import dev.usher.error.FailureText;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The generations at a target. Each object is encrypted with AES-GCM, with its name as associated
 * data, so one that was changed or renamed does not open. Its calls block. Safe for any thread.
 */
public final class CopyStore {
  /** The target has answered, but the object is missing or not the one that was written. */
  static class DamagedCopyException extends IOException {
    private static final long serialVersionUID = 1;

    DamagedCopyException(String message) {
      super(message);
    }
  }

  private static final byte FORMAT = 1;
  private static final int NONCE_BYTES = 12;
  private static final int HEADER_BYTES = 1 + NONCE_BYTES;
  private static final int TAG_BYTES = 16;
  private static final Pattern HISTORY = Pattern.compile("[0-9a-f-]{36}");
  private static final String SUCCESSION = ".replaces";
  private static final String MOVE = ".moved";

  /**
   * Pruning always keeps the generations of the newest days that have any, however old they are.
   * This is the number of those days.
   */
  private static final int MIN_KEPT_DAYS = 7;

  /**
   * One pruning deletes the generations of at most this many days. It runs daily, so with two it
   * catches up after a gap.
   */
  private static final int MAX_PRUNED_DAYS = 2;

  private final ObjectStore objects;
  private final SecretKeySpec key;
  private final SecureRandom random;

  public CopyStore(RecoverySheet sheet) {
    this(
        sheet.isDirectory()
            ? new DirectoryStore(Path.of(sheet.target()))
            : new BucketStore(sheet, Environment.system()),
        sheet.key(),
        Environment.system().random());
  }

  /**
   * @param key as in {@link RecoverySheet}
   */
  public CopyStore(ObjectStore objects, String key, SecureRandom random) {
    this.objects = objects;
    this.key = new SecretKeySpec(HexFormat.of().parseHex(key), "AES");
    this.random = random;
  }

  /**
   * Lists, writes, reads and deletes an object, and fails within seconds.
   *
   * @return a note for the operator, if the bucket's lock has kept the object
   */
  public Optional<String> probe() throws IOException {
    var target = hurried();
    var name = "probe-" + HexFormat.of().toHexDigits(random.nextLong());
    var content = name.getBytes(UTF_8);
    try {
      // The list comes first. If the bucket's name is wrongly in the host, only the list fails, and
      // a write would leave its object behind.
      target.list("");
      target.put(name, content);
      if (!Arrays.equals(target.get(name).orElse(null), content)) {
        throw new IOException("the target does not return what was written to it");
      }
      return deleteProbe(target, name);
    } catch (AccessDeniedException e) {
      throw new IOException(FailureText.describe(e), e);
    }
  }

  private ObjectStore hurried() {
    return objects instanceof BucketStore bucket ? bucket.hurried() : objects;
  }

  private static Optional<String> deleteProbe(ObjectStore target, String name) throws IOException {
    try {
      target.delete(name);
      return Optional.empty();
    } catch (BucketStore.LockedException locked) {
      return Optional.of(
          "The bucket's lock keeps the test object "
              + name
              + ". The lock must end within 30 days, or old copies cannot be deleted"
              + " (docs/operating/buckets.md).");
    }
  }

  void put(String name, byte[] content) throws IOException {
    objects.put(name, seal(name, content));
  }

  private byte[] seal(String name, byte[] content) {
    var header = new byte[HEADER_BYTES];
    random.nextBytes(header);
    header[0] = FORMAT;
    var sealed = Arrays.copyOf(header, HEADER_BYTES + content.length + TAG_BYTES);
    try {
      cipher(Cipher.ENCRYPT_MODE, name, header)
          .doFinal(content, 0, content.length, sealed, HEADER_BYTES);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
    return sealed;
  }

  byte[] get(String name) throws IOException {
    return find(name).orElseThrow(() -> new DamagedCopyException(name + " is missing"));
  }

  Optional<byte[]> find(String name) throws IOException {
    var sealed = objects.get(name).orElse(null);
    if (sealed == null) {
      return Optional.empty();
    }
    if (sealed.length < HEADER_BYTES + TAG_BYTES || sealed[0] != FORMAT) {
      throw new DamagedCopyException(name + " is damaged, or a newer release wrote it");
    }
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, name, sealed)
              .doFinal(sealed, HEADER_BYTES, sealed.length - HEADER_BYTES));
    } catch (AEADBadTagException e) {
      throw new DamagedCopyException(
          name + " is damaged, or was encrypted with the key of another sheet");
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has AES-GCM", e);
    }
  }

  private Cipher cipher(int mode, String name, byte[] header) throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, header, 1, NONCE_BYTES));
    cipher.updateAAD(name.getBytes(UTF_8));
    return cipher;
  }

  /** Returns the generations of all histories and nodes, oldest first. It works without the key. */
  public List<Generation> generations() throws IOException {
    var found = new ArrayList<Generation>();
    for (var history : objects.list("")) {
      found.addAll(generationsOf(history));
    }
    found.sort(Comparator.comparing(Generation::id));
    return found;
  }

  /** Returns the generations of all nodes of a history, oldest first. */
  List<Generation> generationsOf(String history) throws IOException {
    var found = new ArrayList<Generation>();
    if (HISTORY.matcher(history).matches()) {
      for (var node : objects.list(history + "/")) {
        var folder = history + "/" + node + "/";
        objects.list(folder).forEach(id -> Generation.parse(folder + id).ifPresent(found::add));
      }
    }
    found.sort(Comparator.comparing(Generation::id));
    return found;
  }

  /**
   * Returns, for each history that was opened after a restore, the histories that it has replaced.
   */
  Map<String, List<String>> successions() throws IOException {
    var found = new TreeMap<String, List<String>>();
    for (var name : objects.list("")) {
      var content = name.endsWith(SUCCESSION) ? findReadable(name) : Optional.<byte[]>empty();
      if (content.isPresent()) {
        found.put(
            name.substring(0, name.length() - SUCCESSION.length()),
            CopySuccession.parseFrom(content.get()).getReplacedList());
      }
    }
    return found;
  }

  void putSuccession(String history, List<String> replaced) throws IOException {
    put(
        history + SUCCESSION,
        CopySuccession.newBuilder().addAllReplaced(replaced).build().toByteArray());
  }

  /**
   * Notes at this target that the cluster copies to another one, so that a node which starts on an
   * older disk, and still uses this target, closes its sales. The write fails within seconds if
   * this target is down.
   *
   * @param successor the store at the new target
   * @return the name of the note; empty if the new target has no entries yet
   */
  public Optional<String> noteMove(String target, CopyStore successor) throws IOException {
    var generations = successor.generations();
    if (generations.isEmpty()) {
      return Optional.empty();
    }
    var newest = generations.getLast();
    var last = new TreeMap<String, CopyEntry>();
    successor
        .readableBatch(newest, successor.lastLogNumber(newest))
        .orElse(CopyBatch.getDefaultInstance())
        .getEntriesList()
        .forEach(entry -> last.put(entry.getGroup(), entry.toBuilder().clearContent().build()));
    if (last.isEmpty()) {
      return Optional.empty();
    }
    var name = newest.history() + MOVE;
    var move = CopyMove.newBuilder().setTarget(target).addAllEntries(last.values()).build();
    hurried().put(name, seal(name, move.toByteArray()));
    return Optional.of(name);
  }

  /** Returns the note of a move, which has no entries if the copy has never left this target. */
  CopyMove moveOf(String history) throws IOException {
    return CopyMove.parseFrom(findReadable(history + MOVE).orElse(new byte[0]));
  }

  /** Returns a sentence for the operator if the copy has moved away after this time. */
  public Optional<String> moveAfter(String history, Instant time) throws IOException {
    var move = moveOf(history);
    return move.getEntriesList().stream()
        .map(CopyEntry::getTimeMillis)
        .filter(timeMs -> timeMs > time.toEpochMilli())
        .findAny()
        .map(
            any ->
                "this sheet is out of date, because the copy has moved to "
                    + move.getTarget()
                    + ". Use the newer sheet, or give this one that target and its credentials; the"
                    + " key is the same");
  }

  /** Returns every other history that has written anything with this key. */
  List<String> otherHistories(String own) throws IOException {
    var others = new TreeSet<>(successions().keySet());
    for (var each : generations()) {
      if (!others.contains(each.history()) && hasOurKey(each)) {
        others.add(each.history());
      }
    }
    others.remove(own);
    return List.copyOf(others);
  }

  /**
   * Returns the histories that no other has replaced. There are several after a restore that no
   * opening has recorded: one that was not closed, or one by an earlier release.
   */
  public List<String> latestHistories() throws IOException {
    var successions = successions();
    var latest = new LinkedHashSet<>(histories());
    latest.addAll(successions.keySet());
    successions.values().forEach(replaced -> replaced.forEach(latest::remove));
    return List.copyOf(latest);
  }

  /** Returns this history and then those that it has replaced, the latest first. */
  List<String> lineage(String history) throws IOException {
    var successions = successions();
    var written = histories();
    // Each history names all before it, so a later one has the longer list.
    var earlier =
        successions.getOrDefault(history, List.of()).stream()
            .sorted(
                Comparator.<String>comparingInt(
                        each -> successions.getOrDefault(each, List.of()).size())
                    .thenComparingInt(written::indexOf)
                    .reversed());
    return Stream.concat(Stream.of(history), earlier).toList();
  }

  /** Whether the target still has the generation's head, base and log. */
  boolean hasWhole(Generation generation) throws IOException {
    return objects.list(generation + "/").containsAll(List.of("head", "base", "log"));
  }

  /**
   * Returns the histories at the target, oldest first. Each cluster that has written here has one,
   * and each restore begins a new one.
   */
  public List<String> histories() throws IOException {
    return generations().stream().map(Generation::history).distinct().toList();
  }

  /** Returns the number of the generation's last log object; 0 if it has none. */
  int lastLogNumber(Generation generation) throws IOException {
    return objects.list(generation + "/log/").stream()
        .filter(name -> name.matches("\\d{1,9}"))
        .mapToInt(Integer::parseInt)
        .max()
        .orElse(0);
  }

  CopyBatch batch(Generation generation, int number) throws IOException {
    return CopyBatch.parseFrom(get(generation.log(number)));
  }

  /** Returns empty if the object is missing, is damaged or has another key. */
  Optional<CopyBatch> readableBatch(Generation generation, int number) throws IOException {
    var content = findReadable(generation.log(number));
    return content.isEmpty() ? Optional.empty() : Optional.of(CopyBatch.parseFrom(content.get()));
  }

  /**
   * Returns when a node of another history last wrote entries with this key, by its clock; 0 if
   * none did. Writes that are dated after the limit are left out.
   */
  long lastWriteMsOfOthers(String ownHistory, long limitMs) throws IOException {
    var seen = new HashSet<List<String>>();
    long lastMs = 0;
    for (var each : generations().reversed()) {
      if (!each.history().equals(ownHistory)
          && each.began().toEpochMilli() <= limitMs
          && seen.add(List.of(each.history(), each.node()))
          && hasOurKey(each)) {
        long writtenMs = batch(each, lastLogNumber(each)).getTimeMillis();
        lastMs = Math.max(lastMs, writtenMs <= limitMs ? writtenMs : 0);
      }
    }
    return lastMs;
  }

  /**
   * Deletes generations that began before the time, but few at once, so that one wrong clock cannot
   * empty the target. That includes the generations of earlier histories, since they have personal
   * data. Those with another key stay.
   */
  void prune(Instant time, Generation current) throws IOException {
    var byDay = new TreeMap<Instant, List<Generation>>();
    for (var each : generations()) {
      if (each.history().equals(current.history()) || hasOurKey(each)) {
        byDay
            .computeIfAbsent(each.began().truncatedTo(ChronoUnit.DAYS), any -> new ArrayList<>())
            .add(each);
      }
    }
    int days = Math.clamp(byDay.size() - MIN_KEPT_DAYS, 0, MAX_PRUNED_DAYS);
    for (var each : byDay.values().stream().limit(days).flatMap(List::stream).toList()) {
      if (each.began().isBefore(time) && !each.equals(current)) {
        deleteBase(each);
        // The first log object is deleted last. If pruning is interrupted, it still shows which key
        // the rest belongs to.
        for (var name :
            objects.list(each + "/log/").stream().sorted(Comparator.reverseOrder()).toList()) {
          objects.delete(each + "/log/" + name);
        }
      }
    }
  }

  void deleteBase(Generation generation) throws IOException {
    objects.delete(generation.head());
    for (var name : objects.list(generation + "/base/")) {
      objects.delete(generation + "/base/" + name);
    }
  }

  private boolean hasOurKey(Generation generation) throws IOException {
    return findReadable(generation.log(1)).isPresent();
  }

  private Optional<byte[]> findReadable(String name) throws IOException {
    try {
      return find(name);
    } catch (DamagedCopyException damagedOrOfAnotherKey) {
      return Optional.empty();
    }
  }
}
