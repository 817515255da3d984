package dev.usher.seats.core;

import com.google.common.base.CharMatcher;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.usher.raft.Bytes;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.SeatGroupView.SoldBooking;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.proto.ArchivedBooking;
import dev.usher.seats.proto.ArchivedBookings;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.SeatSnapshotPiece;
import dev.usher.seats.proto.TicketIssue;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.proto.TicketRedemption;
import dev.usher.seats.storage.HashIndex;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Settled bookings on disk, in blocks of up to {@link #MAX_BLOCK_BOOKINGS} of one event. A block is
 * kept as the bytes that it has in snapshots, so it is encoded once. The indexes point to blocks
 * and are on disk too; a booking takes about one byte of heap.
 *
 * <p>Blocks never change. A booking that changes is kept in {@link BookingTable} again, which then
 * takes precedence. If it is archived again, the later block takes precedence.
 */
public final class BookingArchive {
  /** Limits the work for one log entry. */
  public static final int MAX_BLOCK_BOOKINGS = 32;

  /** Multiplier of Fibonacci hashing, which moves similar hashes far apart. */
  private static final int HASH_SPREAD = 0x9E3779B9;

  /**
   * A booking whose seats were sold.
   *
   * @param soldRevision revision at which the seats were booked
   */
  public record Sold(BookingRecord booking, long soldRevision) {
    public ResourceKey key() {
      return BookingTable.keyOf(booking);
    }

    /**
     * Drops the fields that a past event does not need: a repeated commit finds the booking by its
     * id, and a ticket that was redeemed stays redeemed.
     */
    Sold trimmed() {
      var trimmed = booking.toBuilder().clearOrderDigest().clearHoldId().clearRefundFailed();
      trimmed.getRedemptionsBuilderList().forEach(each -> each.clearRedemptionId().clearOrigin());
      return new Sold(trimmed.build(), soldRevision);
    }
  }

  private final EventTable events;
  private final ScratchFile blocks;
  private final ScratchFile indexPages;
  private final HashIndex byId;

  /** By {@link #userHash} plus the day of creation, so a buyer's days are adjacent and sorted. */
  private final HashIndex byUser;

  /** By the users to whom tickets were sent. */
  private final HashIndex byRecipient;

  private final HashIndex byEvent;
  private final HashIndex bySeat;
  private final HashIndex byNumber;
  private final HashIndex byBuyerOrderNumber;
  private final TreeSet<String> eventIds = new TreeSet<>();
  private Bytes digest = Bytes.EMPTY;
  private int count;

  // Of the creation times of all bookings, in days since 1970.
  private int firstDay = Integer.MAX_VALUE;
  private int lastDay;

  BookingArchive(EventTable events, ScratchFile.Factory files) {
    this.events = events;
    this.blocks = new ScratchFile(files);
    this.indexPages = new ScratchFile(files);
    this.byId = new HashIndex(indexPages);
    this.byUser = new HashIndex(indexPages);
    this.byRecipient = new HashIndex(indexPages);
    this.byEvent = new HashIndex(indexPages);
    this.bySeat = new HashIndex(indexPages);
    this.byNumber = new HashIndex(indexPages);
    this.byBuyerOrderNumber = new HashIndex(indexPages);
  }

  /** Adds a block of settled bookings of one event. */
  void add(String eventId, List<Sold> settled) {
    var block = ArchivedBookings.newBuilder().setEventId(eventId);
    settled.forEach(sold ->
        block.addBookings(
            Orders.isOrder(eventId)
                ? Codec.encodeOrder(sold)
                : Codec.encode(events.get(eventId), sold)));
    var piece = SeatSnapshotPiece.newBuilder().setArchivedBookings(block).build();
    addPiece(Bytes.wrap(piece.toByteArray()), piece.getArchivedBookings());
    flush();
  }

  /** Adds the snapshot piece that contains this block. Call {@link #flush} after the last one. */
  public void addPiece(Bytes piece, ArchivedBookings block) {
    if (block.getBookingsCount() > MAX_BLOCK_BOOKINGS) {
      throw new IllegalArgumentException(block.getBookingsCount() + " bookings in a block");
    }
    var eventId = events.sharedId(block.getEventId());
    boolean hasSeats = !Orders.isOrder(eventId) && !events.get(eventId).isArchived();
    int address = blocks.append(piece);
    byEvent.add(eventId.hashCode(), address);
    for (var booking : block.getBookingsList()) {
      byId.add(booking.getBookingId().hashCode(), address);
      byNumber.add(BookingNumber.hashOf(eventId, Codec.decodeId(booking.getBookingId())), address);
      var orderNumber = buyerOrderNumber(booking);
      if (!orderNumber.isEmpty()) {
        byBuyerOrderNumber.add(orderNumber.hashCode(), address);
      }
      int day = dayOf(booking.getCreateTimeMillis());
      byUser.add(userHash(booking.getUserId()) + day, address);
      recipients(booking).forEach(id -> byRecipient.add(id.hashCode(), address));
      firstDay = Math.min(firstDay, day);
      lastDay = Math.max(lastDay, day);
      if (hasSeats) {
        booking.getSeatsList().forEach(seat -> bySeat.add(seatHash(eventId, seat), address));
      }
    }
    eventIds.add(eventId);
    digest = new StateDigest().add(digest).add(piece).finish();
    count += block.getBookingsCount();
  }

  private static Stream<String> recipients(ArchivedBooking booking) {
    return booking.getIssuesList().stream()
        .filter(issue -> !issue.getByStaff())
        .map(TicketIssue::getHolderId);
  }

  private static String buyerOrderNumber(ArchivedBooking booking) {
    return OrderNumberIndex.numberOf(
        booking.hasWholeOrder() ? booking.getWholeOrder().getCounter() : booking.getCounter());
  }

  /** Reads only the newest blocks, since many buyers may have given the same number. */
  Stream<Sold> withBuyerOrderNumber(String number, int maxBlocks) {
    int[] all =
        Arrays.stream(byBuyerOrderNumber.find(number.hashCode())).sorted().distinct().toArray();
    return read(
        Arrays.copyOfRange(all, Math.max(0, all.length - maxBlocks), all.length),
        booking -> buyerOrderNumber(booking).equals(number));
  }

  Stream<Sold> sentTo(String userId) {
    return read(
        byRecipient.find(userId.hashCode()),
        booking -> recipients(booking).anyMatch(userId::equals));
  }

  public Stream<BookingRecord> withReversals(ArchivedBookings block) {
    return block.getBookingsList().stream()
        .filter(booking ->
            booking.getReversalsCount() > 0
                || booking.hasPayerStanding()
                || booking.hasEndedLinksToPassOn()
                || SettlementIndex.isIndexed(booking.getWholeOrder()))
        .map(booking -> decode(block.getEventId(), booking).booking());
  }

  /** Similar event ids are far apart, and the seats of one event share few pages of the index. */
  private static int seatHash(String eventId, int position) {
    return eventId.hashCode() * HASH_SPREAD + position;
  }

  /** Halved, so that adding a day does not overflow. */
  private static int userHash(ByteString userId) {
    return userId.hashCode() * HASH_SPREAD / 2;
  }

  private static int dayOf(long timeMs) {
    return Math.clamp(TimeUnit.MILLISECONDS.toDays(timeMs), 0, Integer.MAX_VALUE / 2);
  }

  void flush() {
    indexes().forEach(HashIndex::flush);
  }

  private Stream<HashIndex> indexes() {
    return Stream.of(byId, byUser, byRecipient, byEvent, bySeat, byNumber, byBuyerOrderNumber);
  }

  public Optional<Sold> find(ResourceKey key) {
    return eventIds.contains(key.eventId())
        ? withId(key.id()).filter(sold -> sold.key().equals(key)).findFirst()
        : Optional.empty();
  }

  /** The bookings with this id, at any event. */
  Stream<Sold> withId(String id) {
    var encoded = Codec.encodeId(id);
    return read(byId.find(encoded.hashCode()), booking -> booking.getBookingId().equals(encoded));
  }

  /**
   * Includes every archived booking of the query's page. Reads the user's blocks of one event, or
   * day by day until the page is full. Of the user's other days, only the index entries are read.
   */
  Stream<Sold> candidates(UserBookingsQuery query) {
    if (!query.eventId().isEmpty()) {
      return ofUser(query.userId(), query.eventId());
    }
    var user = Codec.encodeId(query.userId());
    var days = blocksOf(user, dayOf(query.afterTimeMs()));
    var found = new ArrayList<Sold>();
    for (var blocksOfDay :
        (query.order() == UserBookingsQuery.Order.OLDEST_FIRST ? days : days.reversed())
            .entrySet()) {
      int day = blocksOfDay.getKey() - userHash(user);
      read(
              blocksOfDay.getValue(),
              booking ->
                  booking.getUserId().equals(user) && dayOf(booking.getCreateTimeMillis()) == day)
          .filter(sold -> query.matches(sold.booking()))
          .forEach(found::add);
      if (found.size() >= query.limit()) {
        break;
      }
    }
    return found.stream();
  }

  /** Addresses of the blocks that may have bookings of a user, by their hash in the index. */
  private NavigableMap<Integer, int[]> blocksOf(ByteString userId, int fromDay) {
    int from = Math.max(fromDay, firstDay);
    return from > lastDay
        ? Collections.emptyNavigableMap()
        : byUser.findRange(userHash(userId) + from, userHash(userId) + lastDay);
  }

  Stream<Sold> ofUser(String userId, String eventId) {
    var encoded = Codec.encodeId(userId);
    int[] ofEvent = byEvent.find(eventId.hashCode());
    int[] ofBoth =
        blocksOf(encoded, firstDay).values().stream()
            .flatMapToInt(Arrays::stream)
            .filter(address -> Arrays.binarySearch(ofEvent, address) >= 0)
            .sorted()
            .distinct()
            .toArray();
    return read(ofBoth, booking -> booking.getUserId().equals(encoded))
        .filter(sold -> sold.booking().getEventId().equals(eventId));
  }

  /** The archived booking to which a seat was sold last. It misses a ticket moved there since. */
  public Optional<Sold> holderOf(EventTable.LiveEvent event, String seatId) {
    int serial = event.plan().history().serial(seatId);
    return read(
            bySeat.find(seatHash(event.id(), serial)),
            booking -> booking.getSeatsList().contains(serial))
        .filter(sold -> sold.booking().getEventId().equals(event.id()))
        .max(Comparator.comparingLong(Sold::soldRevision));
  }

  /** The last archived state of each matching booking in these blocks. */
  private Stream<Sold> read(int[] addresses, Predicate<ArchivedBooking> matches) {
    var found = new LinkedHashMap<ResourceKey, Sold>();
    for (int address : addresses) {
      var block = readBlock(address);
      block.getBookingsList().stream()
          .filter(matches)
          .map(booking -> decode(block.getEventId(), booking))
          .forEach(sold -> found.put(sold.key(), sold));
    }
    return found.values().stream();
  }

  /** The next bookings of the same event, by id. Reads all blocks of the event. */
  Stream<Sold> pageAfter(ResourceKey key, int limit) {
    var page = new TreeMap<String, ArchivedBooking>();
    Arrays.stream(byEvent.find(key.eventId().hashCode()))
        .mapToObj(this::readBlock)
        .filter(block -> block.getEventId().equals(key.eventId()))
        .flatMap(block -> block.getBookingsList().stream())
        .forEachOrdered(booking -> {
          var id = Codec.decodeId(booking.getBookingId());
          if (id.compareTo(key.id()) > 0) {
            page.put(id, booking);
          }
          if (page.size() > limit) {
            page.pollLastEntry();
          }
        });
    return page.values().stream().map(booking -> decode(key.eventId(), booking));
  }

  /** Reads the blocks lazily and uses no other state, so another thread may use the stream. */
  Stream<SoldBooking> soldBookings(String eventId) {
    return Arrays.stream(byEvent.find(eventId.hashCode()))
        .mapToObj(this::readBlock)
        .filter(block -> block.getEventId().equals(eventId))
        .flatMap(block -> block.getBookingsList().stream())
        .map(each -> new SoldBooking(each.getSoldRevision(), Codec.decodeId(each.getBookingId())));
  }

  /** Returns the keys in the blocks that may have a booking with this number. */
  Stream<ResourceKey> candidatesForNumber(String number) {
    return Arrays.stream(byNumber.find(BookingNumber.hashOf(number)))
        .mapToObj(this::readBlock)
        .flatMap(block ->
            block.getBookingsList().stream()
                .map(each ->
                    new ResourceKey(block.getEventId(), Codec.decodeId(each.getBookingId()))));
  }

  /** Each archived state of each order, the last first. As lazy as {@link #soldBookings}. */
  Stream<Sold> orders() {
    return Arrays.stream(byEvent.find(BookingName.ORDERS.hashCode()))
        .boxed()
        .sorted(Comparator.reverseOrder())
        .flatMap(address -> readBlock(address).getBookingsList().stream())
        .filter(ArchivedBooking::hasWholeOrder)
        .map(order -> decode(BookingName.ORDERS, order));
  }

  /** Includes the blocks of events whose ids have the same hash. */
  public int blockCount(String eventId) {
    return byEvent.find(eventId.hashCode()).length;
  }

  /**
   * The event's bookings in one of its blocks.
   *
   * @param number below {@link #blockCount}, in the order of archiving
   */
  public List<ResourceKey> keysInBlock(String eventId, int number) {
    var block = readBlock(byEvent.find(eventId.hashCode())[number]);
    return block.getEventId().equals(eventId)
        ? block.getBookingsList().stream()
            .map(booking -> new ResourceKey(eventId, Codec.decodeId(booking.getBookingId())))
            .toList()
        : List.of();
  }

  /** The first event from this one on that has archived bookings. */
  Optional<String> nextEvent(String eventId) {
    return Optional.ofNullable(eventIds.ceiling(eventId));
  }

  private Sold decode(String eventId, ArchivedBooking archived) {
    return archived.hasWholeOrder()
        ? new Sold(archived.getWholeOrder(), archived.getSoldRevision())
        : Codec.decode(events.get(eventId), archived);
  }

  private ArchivedBookings readBlock(int address) {
    try {
      return SeatSnapshotPiece.parseFrom(blocks.read(address).unsafeArray()).getArchivedBookings();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("unreadable block of archived bookings", e);
    }
  }

  /** A booking that was archived repeatedly is counted each time. */
  public int size() {
    return count;
  }

  public long heapBytes() {
    return blocks.heapBytes()
        + indexPages.heapBytes()
        + indexes().mapToLong(HashIndex::heapBytes).sum();
  }

  public long diskBytes() {
    return blocks.diskBytes() + indexPages.diskBytes();
  }

  /** Throws if a read or a snapshot has encountered a damaged file. */
  public void requireIntact() {
    blocks.requireIntact();
    indexPages.requireIntact();
  }

  /** The blocks so far, read lazily. Fails after {@link #close}. */
  public Stream<Bytes> snapshot() {
    return StreamSupport.stream(
        Spliterators.spliteratorUnknownSize(blocks.records(), Spliterator.ORDERED), false);
  }

  /** A running hash of all blocks, so nothing is read from disk. */
  public Bytes digest() {
    return digest;
  }

  void close() {
    blocks.close();
    indexPages.close();
  }

  /** See {@code ArchivedBooking} in seat_snapshot.proto. */
  private static final class Codec {
    private static final int HEX_ID_LENGTH = 33;
    private static final CharMatcher LETTER = CharMatcher.inRange('a', 'z');
    private static final CharMatcher HEX_DIGIT =
        CharMatcher.anyOf("0123456789abcdef").precomputed();
    private static final int HEX_ID_BYTES = 17;
    private static final HexFormat HEX = HexFormat.of();

    /**
     * The fields of a booking that have another form in a block, or that no settled booking has.
     */
    private static final Set<String> NOT_COPIED =
        Set.of(
            ("event_id booking_id user_id hold_id state seat_ids lines redemptions currency order"
                    + " captured_minor capture_pending void_pending refund_pending attempt_end lock"
                    + " paid_at_site")
                .split(" "));

    private record SameField(FieldDescriptor ofBooking, FieldDescriptor archived) {}

    /** All others. One that a block has no room for stops the archiving, rather than being lost. */
    private static final List<SameField> COPIED =
        BookingRecord.getDescriptor().getFields().stream()
            .filter(field -> !NOT_COPIED.contains(field.getName()))
            .map(Codec::sameField)
            .toList();

    private Codec() {}

    private static SameField sameField(FieldDescriptor field) {
      var archived = ArchivedBooking.getDescriptor().findFieldByName(field.getName());
      return new SameField(field, Objects.requireNonNull(archived, "not archived: " + field));
    }

    private static void copy(
        Message from, FieldDescriptor source, Message.Builder to, FieldDescriptor target) {
      if (source.isRepeated() ? from.getRepeatedFieldCount(source) > 0 : from.hasField(source)) {
        to.setField(target, from.getField(source));
      }
    }

    static ArchivedBooking encodeOrder(Sold sold) {
      var order = sold.booking();
      return ArchivedBooking.newBuilder()
          .setWholeOrder(order)
          .setBookingId(encodeId(order.getBookingId()))
          .setUserId(encodeId(order.getUserId()))
          .setCreateTimeMillis(order.getCreateTimeMillis())
          .setSoldRevision(sold.soldRevision())
          .addAllReversals(order.getReversalsList())
          .build();
    }

    static ArchivedBooking encode(EventTable.LiveEvent event, Sold sold) {
      var booking = sold.booking();
      var archived =
          ArchivedBooking.newBuilder()
              .setBookingId(encodeId(booking.getBookingId()))
              .setUserId(encodeId(booking.getUserId()))
              .setUncapturedMinor(booking.getTotalMinor() - booking.getCapturedMinor())
              .setSoldRevision(sold.soldRevision());
      COPIED.forEach(field -> copy(booking, field.ofBooking(), archived, field.archived()));
      switch (booking.getState()) {
        case STATE_CONFIRMED -> {}
        case STATE_CANCELLED -> archived.setCancelled(true);
        case STATE_RELEASED -> archived.setReleased(true);
        case STATE_COMMITTED,
            STATE_RESERVED,
            STATE_FENCED,
            STATE_REJECTED,
            STATE_UNSPECIFIED,
            UNRECOGNIZED ->
            throw new IllegalStateException(
                SeatResourceName.booking(sold.key()) + " cannot be archived: " + booking);
      }
      booking.getSeatIdsList().forEach(id -> archived.addSeats(event.plan().history().serial(id)));
      if (!hasLinesAsSold(event, booking)) {
        archived.addAllLines(booking.getLinesList());
      }
      if (!booking.getHoldId().isEmpty()) {
        archived.setHoldId(encodeId(booking.getHoldId()));
      }

      if (booking.getRedemptionsCount() > 0) {
        encodeRedemptions(booking, archived);
      }
      return archived.build();
    }

    /** One that is indexed keeps its lines: a restore reads it before the price lists. */
    private static boolean hasLinesAsSold(EventTable.LiveEvent event, BookingRecord booking) {
      return booking.getInLedger()
          && !SettlementIndex.isIndexed(booking)
          && booking.getIssuesList().stream().allMatch(each -> each.getPreviousSeatIdsCount() == 0)
          && booking.getLinesCount() == booking.getSeatIdsCount()
          && Bookkeeper.listedLines(event, booking).equals(Optional.of(booking.getLinesList()));
    }

    /** With the seats of returned tickets. */
    private static List<String> soldSeats(BookingRecordOrBuilder booking) {
      return booking.getLinesCount() == 0
          ? booking.getSeatIdsList()
          : booking.getLinesList().stream().map(TicketLine::getSeatId).toList();
    }

    private static void encodeRedemptions(BookingRecord booking, ArchivedBooking.Builder archived) {
      boolean hasIds =
          booking.getRedemptionsList().stream().anyMatch(each -> !each.getRedemptionId().isEmpty());
      boolean hasOrigins =
          booking.getRedemptionsList().stream().anyMatch(TicketRedemption::hasOrigin);
      for (var seatId : soldSeats(booking)) {
        var redemption =
            booking.getRedemptionsList().stream()
                .filter(each -> each.getSeatId().equals(seatId))
                .findFirst()
                .orElse(TicketRedemption.getDefaultInstance());
        archived.addRedeemTimesMillis(redemption.getTimeMillis());
        archived.addRedeemRevisions(redemption.getRevision());
        if (hasIds) {
          archived.addRedemptionIds(encodeId(redemption.getRedemptionId()));
        }
        if (hasOrigins) {
          archived.addRedeemOrigins(redemption.getOrigin());
        }
      }
    }

    static Sold decode(EventTable.LiveEvent event, ArchivedBooking archived) {
      var booking =
          BookingRecord.newBuilder()
              .setEventId(event.id())
              .setBookingId(decodeId(archived.getBookingId()))
              .setUserId(decodeId(archived.getUserId()))
              .setState(
                  archived.getCancelled()
                      ? State.STATE_CANCELLED
                      : archived.getReleased() ? State.STATE_RELEASED : State.STATE_CONFIRMED)
              .setCurrency(event.currency())
              .setCapturedMinor(archived.getTotalMinor() - archived.getUncapturedMinor())
              .addAllLines(archived.getLinesList());
      COPIED.forEach(field -> copy(archived, field.archived(), booking, field.ofBooking()));
      if (!archived.getHoldId().isEmpty()) {
        booking.setHoldId(decodeId(archived.getHoldId()));
      }

      for (int serial : archived.getSeatsList()) {
        booking.addSeatIds(event.plan().history().seatId(serial));
      }
      if (archived.getInLedger() && archived.getLinesCount() == 0) {
        booking.addAllLines(Bookkeeper.linesAsSold(event, booking));
      }
      var soldSeats = soldSeats(booking);
      IntStream.range(0, archived.getRedeemTimesMillisCount())
          .filter(i -> archived.getRedeemRevisions(i) > 0)
          .mapToObj(i -> decodeRedemption(archived, i, soldSeats.get(i)))
          .sorted(Comparator.comparingLong(TicketRedemption::getRevision))
          .forEach(booking::addRedemptions);
      return new Sold(booking.build(), archived.getSoldRevision());
    }

    private static TicketRedemption decodeRedemption(
        ArchivedBooking archived, int i, String seatId) {
      var redemption =
          TicketRedemption.newBuilder()
              .setSeatId(seatId)
              .setTimeMillis(archived.getRedeemTimesMillis(i))
              .setRevision(archived.getRedeemRevisions(i));
      if (archived.getRedemptionIdsCount() > 0) {
        redemption.setRedemptionId(decodeId(archived.getRedemptionIds(i)));
      }
      if (archived.getRedeemOriginsCount() > 0
          && archived.getRedeemOrigins(i).getSerializedSize() > 0) {
        redemption.setOrigin(archived.getRedeemOrigins(i));
      }
      return redemption.build();
    }

    static ByteString encodeId(String id) {
      if (id.length() == HEX_ID_LENGTH
          && LETTER.matches(id.charAt(0))
          && HEX_DIGIT.matchesAllOf(id.substring(1))) {
        return ByteString.copyFromUtf8(id.substring(0, 1))
            .concat(ByteString.copyFrom(HEX.parseHex(id, 1, id.length())));
      }
      return ByteString.copyFrom(new byte[1]).concat(ByteString.copyFromUtf8(id));
    }

    static String decodeId(ByteString id) {
      return id.byteAt(0) == 0
          ? id.substring(1).toStringUtf8()
          : (char) id.byteAt(0) + HEX.formatHex(id.toByteArray(), 1, HEX_ID_BYTES);
    }
  }
}
