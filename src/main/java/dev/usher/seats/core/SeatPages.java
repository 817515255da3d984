package dev.usher.seats.core;

import dev.usher.seats.plan.PositionMap;
import dev.usher.seats.proto.SeatStates;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The holder and the last revision of each seat of an event, by position in the plan. A page of
 * seats gets an array only when one of its seats differs from the others. So an event's memory
 * follows its sales, and not the size of its hall.
 */
final class SeatPages {
  static final String NO_HOLDER = "";

  private static final int PAGE_SEATS = 256;

  private final int count;

  /** A page is null while none of its seats has had a holder. */
  private final String[] @Nullable [] holders;

  /** A page is null while all its seats have the page's common revision. */
  private final long[] @Nullable [] revisions;

  private final long[] commonRevisions;

  /** Makes seats without holders that last changed at one revision. */
  SeatPages(int count, long revision) {
    this.count = count;
    int pages = Math.ceilDiv(count, PAGE_SEATS);
    holders = new String[pages][];
    revisions = new long[pages][];
    commonRevisions = new long[pages];
    Arrays.fill(commonRevisions, revision);
  }

  int count() {
    return count;
  }

  String holder(int position) {
    var page = holders[Objects.checkIndex(position, count) / PAGE_SEATS];
    return page == null ? NO_HOLDER : page[position % PAGE_SEATS];
  }

  void setHolder(int position, String holder) {
    if (holder(position).equals(holder)) {
      return;
    }
    int number = position / PAGE_SEATS;
    var page = holders[number];
    if (page == null) {
      page = new String[sizeOf(number)];
      Arrays.fill(page, NO_HOLDER);
      holders[number] = page;
    }
    page[position % PAGE_SEATS] = holder;
  }

  /** The positions of the seats that have a holder, in order. */
  IntStream withHolder() {
    return IntStream.range(0, holders.length)
        .filter(number -> holders[number] != null)
        .flatMap(this::positionsOf)
        .filter(position -> !holder(position).equals(NO_HOLDER));
  }

  long revision(int position) {
    int number = Objects.checkIndex(position, count) / PAGE_SEATS;
    var page = revisions[number];
    return page == null ? commonRevisions[number] : page[position % PAGE_SEATS];
  }

  void setRevision(int position, long revision) {
    setRevisions(position, position + 1, revision);
  }

  /** Sets the revision of the seats from one position to before another. */
  void setRevisions(int from, int to, long revision) {
    Objects.checkFromToIndex(from, to, count);
    for (int position = from; position < to; ) {
      int number = position / PAGE_SEATS;
      int offset = position % PAGE_SEATS;
      int length = Math.min(to - position, sizeOf(number) - offset);
      if (length == sizeOf(number)) {
        revisions[number] = null;
        commonRevisions[number] = revision;
      } else if (revisions[number] != null || commonRevisions[number] != revision) {
        Arrays.fill(ownRevisions(number), offset, offset + length, revision);
      }
      position += length;
    }
  }

  private long[] ownRevisions(int number) {
    var page = revisions[number];
    if (page == null) {
      page = new long[sizeOf(number)];
      Arrays.fill(page, commonRevisions[number]);
      revisions[number] = page;
    }
    return page;
  }

  /** Frees the arrays of pages whose seats have one revision, as after a change to many seats. */
  void trim() {
    for (int number = 0; number < revisions.length; number++) {
      var page = revisions[number];
      if (page != null && Arrays.equals(page, 1, page.length, page, 0, page.length - 1)) {
        commonRevisions[number] = page[0];
        revisions[number] = null;
      }
    }
  }

  /** The revisions of all seats. Each run is as long as possible, whatever the pages are like. */
  SeatStates runs() {
    var runs = SeatStates.newBuilder();
    for (int from = 0, to; from < count; from = to) {
      to = endOfRun(from, count);
      runs.addChangedRevisions(revision(from)).addRunLengths(to - from);
    }
    return runs.build();
  }

  /** Returns the first position after {@code from} with another revision, or else the limit. */
  private int endOfRun(int from, int limit) {
    long revision = revision(from);
    int position = from;
    while (position < limit && revision(position) == revision) {
      int number = position / PAGE_SEATS;
      position = revisions[number] == null ? (number + 1) * PAGE_SEATS : position + 1;
    }
    return Math.min(position, limit);
  }

  /** Gives a stretch of seats the revisions that they have in the pages of their old plan. */
  void takeRevisions(SeatPages old, PositionMap.Stretch stretch) {
    int shift = stretch.to() - stretch.from();
    int limit = stretch.from() + stretch.length();
    for (int from = stretch.from(), to; from < limit; from = to) {
      to = old.endOfRun(from, limit);
      setRevisions(from + shift, to + shift, old.revision(from));
    }
  }

  /** Returns a copy of the revisions alone, which another thread may read. */
  SeatPages copyRevisions() {
    var copy = new SeatPages(count, 0);
    for (int number = 0; number < revisions.length; number++) {
      var page = revisions[number];
      copy.revisions[number] = page == null ? null : page.clone();
      copy.commonRevisions[number] = commonRevisions[number];
    }
    return copy;
  }

  /** The estimated heap. */
  long bytes() {
    long bytes = 16L * commonRevisions.length;
    for (int number = 0; number < revisions.length; number++) {
      bytes +=
          sizeOf(number)
              * ((holders[number] == null ? 0L : 8) + (revisions[number] == null ? 0 : 8));
    }
    return bytes;
  }

  private IntStream positionsOf(int number) {
    return IntStream.range(number * PAGE_SEATS, number * PAGE_SEATS + sizeOf(number));
  }

  private int sizeOf(int number) {
    return Math.min(PAGE_SEATS, count - number * PAGE_SEATS);
  }
}
