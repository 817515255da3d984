package dev.usher.seats.table;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.TimedQueue;
import dev.usher.replica.statemachine.UnknownFieldCheck;
import dev.usher.seats.TableUsage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Protobuf rows in the order of their keys, with indexes that follow every change. Made by {@link
 * Tables#declare}. Every order is the same on all replicas. For the state machine's thread only.
 */
public final class RowTable<K extends Comparable<? super K>, R extends Message> {
  /** Estimated heap of a parsed row: this much, and three times its encoded size. */
  private static final int ROW_OVERHEAD_BYTES = 200;

  /** Something that is derived from the rows. */
  private interface Derived<K, R> {
    void add(K key, R row);

    void remove(K key, R row);

    void clear();
  }

  private final String name;
  private final Parser<R> parser;
  private final Function<R, K> keyOf;
  private final Tables.Limit limit;
  private final TreeMap<K, R> rows = new TreeMap<>();
  private final List<Derived<K, R>> derived = new ArrayList<>();
  private Consumer<R> onRestore = row -> {};
  private long encodedBytes;

  RowTable(String name, Parser<R> parser, Function<R, K> keyOf, Tables.Limit limit) {
    this.name = name;
    this.parser = parser;
    this.keyOf = keyOf;
    this.limit = limit;
  }

  /** Declares an index. Call it before the table has rows. */
  public <I> Index<I> index(Function<R, I> valueOf) {
    var index = new Index<>(valueOf);
    derived.add(index);
    return index;
  }

  /**
   * Declares queues in the order of the keys. Call it before the table has rows.
   *
   * @param groupOf the value that a row's queue shares with others, such as its event
   */
  public <G, Q> Queues<G, Q> queues(Function<R, G> groupOf, Function<R, Q> queueOf) {
    var queues = new Queues<>(groupOf, queueOf);
    derived.add(queues);
    return queues;
  }

  /** Declares sums over the rows that share a value. Call it before the table has rows. */
  public <I> Sums<I> sums(Function<R, I> valueOf, ToIntFunction<R> amountOf) {
    var sums = new Sums<>(valueOf, amountOf);
    derived.add(sums);
    return sums;
  }

  /**
   * Declares that rows fall due, at a log time in milliseconds. Call it before the table has rows.
   */
  public Deadlines deadlines(ToLongFunction<R> timeOf) {
    var deadlines = new Deadlines(timeOf);
    derived.add(deadlines);
    return deadlines;
  }

  /**
   * Declares what else changes when a row comes from a snapshot, such as the state of its seats.
   */
  public void onRestore(Consumer<R> action) {
    onRestore = action;
  }

  public Optional<R> find(K key) {
    return Optional.ofNullable(rows.get(key));
  }

  /** For a row that must exist. */
  public R get(K key) {
    return find(key).orElseThrow(() -> new IllegalStateException(name + " has no " + key));
  }

  /** A live view. */
  public Collection<R> all() {
    return Collections.unmodifiableCollection(rows.values());
  }

  /** At most {@code size} rows after a key, which need not exist. */
  public List<R> pageAfter(K key, int size) {
    var page = new ArrayList<R>();
    // A loop, because a stream of a tail map counts its elements first.
    for (var row : rows.tailMap(key, false).values()) {
      if (page.size() == size) {
        break;
      }
      page.add(row);
    }
    return page;
  }

  /**
   * Whether the table stays within its limit with this row. Ask before a command changes anything.
   */
  public boolean hasRoomFor(R row) {
    @Nullable R replaced = rows.get(keyOf.apply(row));
    return replaced == null
        ? rows.size() < limit.rows() && encodedBytes + row.getSerializedSize() <= limit.bytes()
        : encodedBytes + row.getSerializedSize() - replaced.getSerializedSize() <= limit.bytes();
  }

  /** Returns what is left of the limit, for a command that adds several rows or none. */
  public Room room() {
    return new Room(limit.rows() - rows.size(), limit.bytes() - encodedBytes);
  }

  /** Counts down what is left of a table's limit. The table itself does not change. */
  public static final class Room {
    private int rows;
    private long bytes;

    private Room(int rows, long bytes) {
      this.rows = rows;
      this.bytes = bytes;
    }

    /** Takes the room for a new row, or returns false if it does not fit. */
    public boolean take(Message row) {
      if (rows <= 0 || bytes < row.getSerializedSize()) {
        return false;
      }
      rows--;
      bytes -= row.getSerializedSize();
      return true;
    }
  }

  /** Whether the table has reached its limit, in rows or in bytes. */
  public boolean isFull() {
    return percent() >= 100;
  }

  /** Adds a row, or replaces the one with its key. */
  public void put(R row) {
    var key = keyOf.apply(row);
    remove(key);
    rows.put(key, row);
    encodedBytes += row.getSerializedSize();
    derived.forEach(each -> each.add(key, row));
  }

  public Optional<R> remove(K key) {
    var row = rows.remove(key);
    if (row != null) {
      encodedBytes -= row.getSerializedSize();
      derived.forEach(each -> each.remove(key, row));
    }
    return Optional.ofNullable(row);
  }

  public int size() {
    return rows.size();
  }

  String name() {
    return name;
  }

  /** How much of its limit is used, in rows or in bytes. */
  int percent() {
    return (int) Math.max(100L * rows.size() / limit.rows(), 100 * encodedBytes / limit.bytes());
  }

  TableUsage usage() {
    return new TableUsage(rows.size(), encodedBytes, limit.rows(), limit.bytes());
  }

  long heapBytes() {
    return (long) ROW_OVERHEAD_BYTES * rows.size() + 3 * encodedBytes;
  }

  void clear() {
    rows.clear();
    encodedBytes = 0;
    derived.forEach(Derived::clear);
  }

  /** Adds a row of a snapshot. */
  public void restore(R row) {
    put(row);
    onRestore.accept(row);
  }

  void restoreEncoded(ByteString encoded) {
    try {
      restore(
          UnknownFieldCheck.parse("a row of " + name, parser, Bytes.wrap(encoded.toByteArray())));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("not a row of " + name, e);
    }
  }

  /** The rows by a value that several may share. */
  public final class Index<I> implements Derived<K, R> {
    private final Function<R, I> valueOf;
    private final Map<I, TreeSet<K>> keys = new HashMap<>();

    private Index(Function<R, I> valueOf) {
      this.valueOf = valueOf;
    }

    /** In the order of their keys. Collect them before the table changes. */
    public Stream<R> find(I value) {
      var found = keys.get(value);
      return found == null ? Stream.empty() : found.stream().map(RowTable.this::get);
    }

    public int count(I value) {
      var found = keys.get(value);
      return found == null ? 0 : found.size();
    }

    /** The number of rows with this value and a lower key. */
    public int countBefore(I value, K key) {
      var found = keys.get(value);
      return found == null ? 0 : found.headSet(key).size();
    }

    @Override
    public void add(K key, R row) {
      keys.computeIfAbsent(valueOf.apply(row), value -> new TreeSet<>()).add(key);
    }

    @Override
    public void remove(K key, R row) {
      var value = valueOf.apply(row);
      var found = Objects.requireNonNull(keys.get(value));
      found.remove(key);
      if (found.isEmpty()) {
        keys.remove(value);
      }
    }

    @Override
    public void clear() {
      keys.clear();
    }
  }

  /** The first row of each queue of a group. */
  public final class Queues<G, Q> implements Derived<K, R> {
    private final Function<R, G> groupOf;
    private final Function<R, Q> queueOf;
    private final Index<List<?>> queues;
    private final Map<G, TreeSet<K>> heads = new HashMap<>();

    private Queues(Function<R, G> groupOf, Function<R, Q> queueOf) {
      this.groupOf = groupOf;
      this.queueOf = queueOf;
      this.queues = new Index<>(this::nameOf);
    }

    private List<?> nameOf(R row) {
      return List.of(groupOf.apply(row), queueOf.apply(row));
    }

    /** The head with the lowest key above this one, which need not exist. */
    public Optional<R> headAfter(G group, K key) {
      return Optional.ofNullable(heads.get(group))
          .map(found -> found.higher(key))
          .map(RowTable.this::get);
    }

    @Override
    public void add(K key, R row) {
      change(row, () -> queues.add(key, row));
    }

    @Override
    public void remove(K key, R row) {
      change(row, () -> queues.remove(key, row));
    }

    private void change(R row, Runnable change) {
      var group = groupOf.apply(row);
      var ofGroup = heads.computeIfAbsent(group, any -> new TreeSet<>());
      headOf(row).ifPresent(ofGroup::remove);
      change.run();
      headOf(row).ifPresent(ofGroup::add);
      if (ofGroup.isEmpty()) {
        heads.remove(group);
      }
    }

    private Optional<K> headOf(R row) {
      return Optional.ofNullable(queues.keys.get(nameOf(row))).map(TreeSet::first);
    }

    @Override
    public void clear() {
      queues.clear();
      heads.clear();
    }
  }

  /** An amount of each row, added up by a value that several may share. */
  public final class Sums<I> implements Derived<K, R> {
    private final Function<R, I> valueOf;
    private final ToIntFunction<R> amountOf;
    private final Map<I, Integer> sums = new HashMap<>();

    private Sums(Function<R, I> valueOf, ToIntFunction<R> amountOf) {
      this.valueOf = valueOf;
      this.amountOf = amountOf;
    }

    public int of(I value) {
      return sums.getOrDefault(value, 0);
    }

    @Override
    public void add(K key, R row) {
      change(valueOf.apply(row), amountOf.applyAsInt(row));
    }

    @Override
    public void remove(K key, R row) {
      change(valueOf.apply(row), -amountOf.applyAsInt(row));
    }

    private void change(I value, int amount) {
      if (amount != 0 && sums.merge(value, amount, Integer::sum) == 0) {
        sums.remove(value);
      }
    }

    @Override
    public void clear() {
      sums.clear();
    }
  }

  /** The rows by the time at which they fall due, then by key. */
  public final class Deadlines implements Derived<K, R> {
    private final ToLongFunction<R> timeOf;
    private final TimedQueue<K> queue = new TimedQueue<>();

    private Deadlines(ToLongFunction<R> timeOf) {
      this.timeOf = timeOf;
    }

    /** The first row that is due at or before {@code timeMs}. It stays until it is changed. */
    public Optional<R> firstDue(long timeMs) {
      return queue.firstDue(timeMs).map(RowTable.this::get);
    }

    /** Removes the rows that are due at or before {@code timeMs}. */
    public void removeDue(long timeMs) {
      for (var key = queue.firstDue(timeMs); key.isPresent(); key = queue.firstDue(timeMs)) {
        RowTable.this.remove(key.get());
      }
    }

    /** Removes the rows that fall due first, until the table is within its limit. */
    public void removeExcess() {
      while (rows.size() > limit.rows() || encodedBytes > limit.bytes()) {
        RowTable.this.remove(queue.firstDue(Long.MAX_VALUE).orElseThrow());
      }
    }

    public OptionalLong nextMs() {
      return queue.firstTimeMs();
    }

    /** A copy. */
    public List<R> inOrder() {
      var all = new ArrayList<R>(queue.size());
      queue.forEach(due -> all.add(get(due.key())));
      return all;
    }

    @Override
    public void add(K key, R row) {
      queue.add(timeOf.applyAsLong(row), key);
    }

    @Override
    public void remove(K key, R row) {
      queue.remove(timeOf.applyAsLong(row), key);
    }

    @Override
    public void clear() {
      queue.clear();
    }
  }
}
