package dev.usher.seats.storage;

import dev.usher.raft.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds addresses by the hash of a key. The caller compares the keys of the results.
 *
 * <p>A B+ tree with its leaves in a {@link ScratchFile}. An entry is a {@code long} with the hash
 * in the upper half and the address in the lower, so the entries of a hash are neighbours and a
 * lookup usually reads one page. The heap has one small object for a page of 255 to 511 entries.
 */
public final class HashIndex {
  /** With its header, a page fills one page of the operating system. */
  private static final int PAGE_BYTES = 4096 - ScratchFile.HEADER_BYTES;

  private static final int MAX_PAGE_ENTRIES = PAGE_BYTES / Long.BYTES;
  private static final int PAGE_HEAP_BYTES = 88;
  private static final int[] NO_ADDRESSES = {};
  private static final int MIN_BATCH_ENTRIES = 64;
  static final int MAX_BATCH_ENTRIES = 1 << 20;

  /**
   * A leaf of the tree.
   *
   * @param checksum detects a lost write, which leaves an intact but older page in the file
   */
  private record Page(int address, int count, int checksum) {
    static final Page UNWRITTEN = new Page(-1, 0, 0);
  }

  private final ScratchFile file;

  /** By the smallest entry that belongs in the page. */
  private final TreeMap<Long, Page> pages = new TreeMap<>();

  // Entries are written in sorted batches, so that a restore does not write a page for each one.
  private long[] batch = new long[MIN_BATCH_ENTRIES];
  private int batchCount;

  /**
   * @param file may be shared with other indexes
   */
  public HashIndex(ScratchFile file) {
    this.file = file;
    pages.put(Long.MIN_VALUE, Page.UNWRITTEN);
  }

  /**
   * Adds a pair, unless it is in the index already.
   *
   * @param address not negative
   */
  public void add(int hash, int address) {
    if (batchCount == MAX_BATCH_ENTRIES) {
      flush();
    } else if (batchCount == batch.length) {
      batch = Arrays.copyOf(batch, 2 * batchCount);
    }
    batch[batchCount++] = entry(hash, address);
  }

  private static long entry(int hash, int address) {
    return (long) hash << Integer.SIZE | address;
  }

  /** Writes the added entries. Otherwise the next lookup writes them. */
  public void flush() {
    Arrays.sort(batch, 0, batchCount);
    int from = 0;
    while (from < batchCount) {
      var page = pages.floorEntry(batch[from]);
      Long nextPage = pages.higherKey(page.getKey());
      int to = from + 1;
      while (to < batchCount && (nextPage == null || batch[to] < nextPage)) {
        to++;
      }
      var entries = union(read(page.getValue()), Arrays.copyOfRange(batch, from, to));
      replace(page.getKey(), page.getValue(), entries);
      from = to;
    }
    batchCount = 0;
    if (batch.length > MIN_BATCH_ENTRIES) {
      batch = new long[MIN_BATCH_ENTRIES];
    }
  }

  /** Merges sorted arrays and drops duplicates. */
  private static long[] union(long[] a, long[] b) {
    var union = new long[a.length + b.length];
    int count = 0;
    int i = 0;
    int j = 0;
    while (i < a.length || j < b.length) {
      long next = j == b.length || (i < a.length && a[i] < b[j]) ? a[i++] : b[j++];
      if (count == 0 || union[count - 1] != next) {
        union[count++] = next;
      }
    }
    return count == union.length ? union : Arrays.copyOf(union, count);
  }

  /** Splits the page evenly if the entries do not fit. */
  private void replace(long key, Page page, long[] entries) {
    int perPage = Math.ceilDiv(entries.length, Math.ceilDiv(entries.length, MAX_PAGE_ENTRIES));
    pages.put(key, write(page, entries, 0, perPage));
    for (int from = perPage; from < entries.length; from += perPage) {
      int count = Math.min(perPage, entries.length - from);
      pages.put(entries[from], write(Page.UNWRITTEN, entries, from, count));
    }
  }

  private Page write(Page old, long[] entries, int from, int count) {
    var buffer = ByteBuffer.allocate(PAGE_BYTES);
    buffer.asLongBuffer().put(entries, from, count);
    var record = Bytes.wrap(buffer.array());
    int address = old.address();
    if (old.equals(Page.UNWRITTEN)) {
      address = file.append(record);
    } else {
      file.replace(address, record);
    }
    return new Page(address, count, ScratchFile.checksum(address, record));
  }

  private long[] read(Page page) {
    var entries = new long[page.count()];
    if (entries.length > 0) {
      var record = file.read(page.address());
      if (ScratchFile.checksum(page.address(), record) != page.checksum()) {
        throw file.markDamaged(page.address(), new IOException("lost write"));
      }
      ByteBuffer.wrap(record.unsafeArray()).asLongBuffer().get(entries);
    }
    return entries;
  }

  /** The addresses of a hash, in ascending order. */
  public int[] find(int hash) {
    return findRange(hash, hash).getOrDefault(hash, NO_ADDRESSES);
  }

  /** The addresses of each hash in a closed range, in ascending order. */
  public NavigableMap<Integer, int[]> findRange(int firstHash, int lastHash) {
    flush();
    long first = entry(firstHash, 0);
    long last = entry(lastHash, Integer.MAX_VALUE);
    var found = new TreeMap<Integer, IntStream.Builder>();
    for (var page : pages.subMap(pages.floorKey(first), true, last, true).values()) {
      for (long entry : read(page)) {
        if (entry >= first && entry <= last) {
          int hash = (int) (entry >> Integer.SIZE);
          found.computeIfAbsent(hash, any -> IntStream.builder()).add((int) entry);
        }
      }
    }
    var addresses = new TreeMap<Integer, int[]>();
    found.forEach((hash, ofHash) -> addresses.put(hash, ofHash.build().toArray()));
    return addresses;
  }

  public long heapBytes() {
    return (long) PAGE_HEAP_BYTES * pages.size();
  }
}
