package dev.usher.app.account;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.auth.v1.MailMove;
import dev.usher.api.auth.v1.MailRecordKey;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.BookingAddress;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.MoveMail;
import dev.usher.directory.proto.UserAtAddress;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.raft.Bytes;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One move of a person's mail from one address to another. Every call that changes an address makes
 * one, in three steps:
 *
 * <ol>
 *   <li>A factory decides which records follow, from the caller's rights and choices.
 *   <li>The call's own command carries {@link #command}, so all addresses change and all their
 *       links end in one entry of the log.
 *   <li>{@link #finish} replaces the codes and mails the new links. If the node dies first, {@link
 *       CodeReplacement} replaces the codes.
 * </ol>
 */
public final class AddressMove {
  /** Each one is a reissue of the tickets, and leaves the other half of those to staff. */
  public static final int MAX_CORRECTIONS_BY_BUYER = 5;

  private static final int MAX_ALSO = 200;
  private static final int MAX_NAMED = 10;

  private final String userId;
  private final MailMove choice;
  private final MoveMail.Builder move = MoveMail.newBuilder();
  private final CallContext call;

  /** The bookings with a ticket that can get no further code. */
  private final List<BookingRef> withOldCodes = new ArrayList<>();

  private AddressMove(String userId, MailMove choice, boolean byStaff, CallContext call) {
    this(userId, choice, byStaff, false, call);
  }

  private AddressMove(
      String userId, MailMove choice, boolean byStaff, boolean isInPlace, CallContext call) {
    if (choice.getEverybody() && !isInPlace) {
      call.fields().add("move.everybody", "is only for EndCustomerLinks");
    }
    if (choice.getAlsoCount() > MAX_ALSO) {
      call.fields().add("move.also", "must name at most " + MAX_ALSO + " records");
    } else if (choice.getAlsoCount() > 0 && (!byStaff || call.eventScope().isPresent())) {
      call.fields()
          .add("move.also", "is only for staff, and not for a key that is limited to events");
    }
    var also = keys("move.also", choice.getAlsoList(), call);
    call.check();
    this.userId = userId;
    this.choice = choice;
    this.call = call;
    move.setReplacesCodes(choice.getReplaceCodes())
        .setStaffUserId(byStaff ? call.userId() : "")
        .addAllFollowers(also);
  }

  /**
   * Plans the correction of a guest's address, or of one of its purchases. What moves gets new
   * codes, unless the caller has chosen otherwise.
   */
  public static AddressMove ofGuest(
      String userId, MailMove choice, boolean byStaff, CallContext call) {
    var planned = new AddressMove(userId, choice, byStaff, call).replacingByDefault(true);
    keys("move.except", choice.getExceptList(), call).stream()
        .limit(AccountDirectoryLimits.MAX_FOLLOWERS)
        .forEach(key -> planned.move.addStayingIds(key.getUserId()));
    return planned;
  }

  /** Plans the move of the calling account to the address that it confirms. */
  static AddressMove ofAccount(User account, MailMove choice, CallContext call) {
    var planned = new AddressMove(account.userId(), choice, false, call);
    var moving = planned.takeAlong(MailRecords.ofAccount(account, call));
    moving.stream()
        .filter(any -> choice.getReplaceCodes())
        .flatMap(each -> each.purchases().stream())
        .forEach(held -> requireRoomForStaff(held.booking()));
    return planned;
  }

  /** Plans giving an account back to its owner, who may keep the address that it has. */
  static AddressMove ofStolenAccount(
      User account, String email, MailMove choice, CallContext call) {
    var planned = new AddressMove(account.userId(), choice, true, call).replacingByDefault(true);
    if (!account.guest()) {
      planned.takeAlong(MailRecords.ofStolenAccount(account, call));
      if (planned.move.getReplacesCodes() && account.email().equals(email)) {
        planned.move.addFollowersBuilder().setUserId(account.userId()).setEmail(email);
      }
    }
    return planned;
  }

  /** Plans new codes for all that a customer has, at the addresses where it is. */
  static AddressMove inPlace(String userId, MailMove choice, CallContext call) {
    var contact = call.readDirectory(view -> view.contactOf(userId).orElseThrow());
    // New codes cannot reach a customer unless it or one of its duplicates has an address.
    var planned =
        new AddressMove(userId, choice, true, true, call)
            .replacingByDefault(contact.users().stream().anyMatch(User::hasEmail));
    var users = planned.move.getReplacesCodes() ? contact.users() : List.<User>of();
    boolean isEverybody = !choice.hasEverybody() || choice.getEverybody();
    for (var user : users) {
      Stream.concat(
              Stream.of(user.email()),
              user.account().getBookingAddressesList().stream().map(BookingAddress::getEmail))
          .forEach(email -> planned.move.addFollowersBuilder().setUserId(userId).setEmail(email));
      if (!user.guest() && !isEverybody) {
        planned.takeAlong(MailRecords.ofStolenAccount(user, call));
      }
    }
    if (!users.isEmpty() && isEverybody) {
      planned.takeAlong(
          MailRecords.ofEverybody(users.getFirst(), call).only(each -> !each.email().isEmpty()));
    }
    if (isEverybody) {
      // The log ends links only at today's addresses, so these follow also if the codes stay.
      planned.takeAlong(MailRecords.ofLeftAddresses(contact.users().getFirst(), call));
    }
    return planned;
  }

  /**
   * Plans giving a stand-in another customer.
   *
   * @param mayHaveCodes whether the former customer had a way to the codes, which are then replaced
   *     by default
   */
  static AddressMove ofStandIn(
      String userId, MailMove choice, boolean mayHaveCodes, CallContext call) {
    return new AddressMove(userId, choice, true, call).replacingByDefault(mayHaveCodes);
  }

  boolean replacesCodes() {
    return move.getReplacesCodes();
  }

  /** Says whether codes are replaced if the caller has not chosen. */
  public AddressMove replacingByDefault(boolean byDefault) {
    move.setReplacesCodes(choice.hasReplaceCodes() ? choice.getReplaceCodes() : byDefault);
    return this;
  }

  private static List<UserAtAddress> keys(
      String field, List<MailRecordKey> given, CallContext call) {
    var keys = new ArrayList<UserAtAddress>();
    for (var key : given) {
      var id = ResourceNames.parse(key.getUser(), "users", field + ".user", call.fields());
      var email =
          call.fields()
              .required(field + ".email", key.getEmail(), AccountDirectoryLimits.MAX_EMAIL_LENGTH);
      keys.add(
          UserAtAddress.newBuilder()
              .setUserId(id)
              .setEmail(email.strip().toLowerCase(Locale.ROOT))
              .build());
    }
    call.check();
    return keys;
  }

  /** Adds the records that follow, unless the caller has excepted them. Returns all that move. */
  private List<PersonRecord> takeAlong(RecordList list) {
    var except = new HashSet<>(keys("move.except", choice.getExceptList(), call));
    var moving = new ArrayList<PersonRecord>();
    for (var each : list.records()) {
      boolean stays =
          each.users().stream()
              .anyMatch(
                  user -> except.contains(each.key().toBuilder().setUserId(user.userId()).build()));
      if (each.kind() == PersonRecord.Kind.OWN) {
        moving.add(each);
      } else if (each.follows() && !stays) {
        moving.add(each);
        move.addFollowers(each.key());
      }
    }
    return moving;
  }

  private static void requireRoomForStaff(BookingRecord booking) {
    if (booking.getIssuesList().stream().filter(issue -> issue.getAddressVersion() > 0).count()
        >= MAX_CORRECTIONS_BY_BUYER) {
      throw changedTooOften(booking);
    }
  }

  /** Returns the refusal of a buyer's correction beyond {@link #MAX_CORRECTIONS_BY_BUYER}. */
  public static ApiErrors.CallException changedTooOften(BookingRecord booking) {
    return ApiErrors.of(
        ErrorReason.TRANSFER_LIMIT,
        "This booking's address has been changed too often; ask the box office.",
        Map.of(
            "name",
            BookingName.of(booking.getEventId(), booking.getBookingId()),
            "limit",
            Integer.toString(MAX_CORRECTIONS_BY_BUYER)));
  }

  /** Has the codes of these purchases replaced, whatever the caller has chosen. */
  public void replaceCodesOf(List<BookingRef> purchases) {
    purchases.forEach(
        each -> move.addReplacedBookings(User.bookingKey(each.getEventId(), each.getBookingId())));
  }

  /** Returns the move for the call's command. */
  MoveMail command() {
    var followers =
        move.getFollowersList().stream()
            .distinct()
            .limit(AccountDirectoryLimits.MAX_FOLLOWERS)
            .toList();
    return move.clone()
        .clearFollowers()
        .addAllFollowers(followers)
        .addAllPaidBills(PaidBills.of(followers, call))
        .build();
  }

  /**
   * Proposes the command that changes the address, together with this move.
   *
   * @param request what tells this request from another with the same key
   */
  public void propose(String key, DirectoryCommand.Builder change, String... request) {
    var parts = new ArrayList<>(List.of(request));
    if (!choice.equals(MailMove.getDefaultInstance())) {
      parts.add(HexFormat.of().formatHex(choice.toByteArray()));
    }
    change.setMove(command());
    var digest =
        key.isEmpty() ? Bytes.EMPTY : Bytes.wrap(RequestIds.sha256(parts.toArray(String[]::new)));
    call.propose(key, digest, change.build());
  }

  /**
   * Replaces the codes that the move has left to replace. Call it last, since it fails if a ticket
   * can get no further code.
   *
   * @param done the purchases that the caller has renewed and mailed itself
   */
  public void replaceCodes(Set<BookingRef> done) {
    replace(done);
    requireNewCodes();
  }

  /** Returns the purchases that need no further mail. */
  private Set<BookingRef> replace(Set<BookingRef> done) {
    var mailed = new HashSet<>(done);
    if (!(move.getReplacesCodes() || move.getReplacedBookingsCount() > 0)) {
      return mailed;
    }
    var codes = new CodeReplacement(call.directory(), call.seats(), call.timeout());
    ApiErrors.followUp(() -> {
      var ids =
          call.readDirectory(view ->
              userIds()
                  .flatMap(id -> view.idsOfCustomer(id).stream())
                  .distinct()
                  .filter(id -> view.oldCodesOf(id).isPresent())
                  .toList());
      for (var id : ids) {
        var result = await(codes.replace(id, done));
        if (!result.isComplete()) {
          throw ApiErrors.outcomeUnknown();
        }
        mailed.addAll(result.mailed());
        withOldCodes.addAll(result.withOldCodes());
      }
    });
    return mailed;
  }

  /**
   * Replaces the codes, and mails the new links of all else that has moved.
   *
   * @param email the new address; empty if there is none
   * @param needsLink which of the person's own purchases have lost their link and get no other mail
   */
  public void finish(
      String email, Set<BookingRef> done, Predicate<BookingRecord> needsLink, LinkMailer links) {
    var mailed = replace(done);
    var followers = followerIds().toList();
    links.offerNewLinksAt(
        email,
        userIds().toList(),
        each ->
            !mailed.contains(BookingRefs.of(each))
                && (followers.contains(each.getUserId()) || needsLink.test(each)),
        call);
    requireNewCodes();
  }

  private void requireNewCodes() {
    if (withOldCodes.isEmpty()) {
      return;
    }
    var names = withOldCodes.stream().map(BookingRefs::name).limit(MAX_NAMED).toList();
    throw ApiErrors.of(
        ErrorReason.TRANSFER_LIMIT,
        "All else is done, but tickets of %s have had %d new codes, and keep the last one. Exchange them for new tickets."
            .formatted(String.join(", ", names), TicketHolders.MAX_REISSUES),
        Map.of("name", names.getFirst(), "limit", Integer.toString(TicketHolders.MAX_REISSUES)));
  }

  /** Whether records follow that the call's own command does not move. */
  public boolean hasFollowers() {
    return move.getFollowersCount() > 0;
  }

  private Stream<String> followerIds() {
    return move.getFollowersList().stream().map(UserAtAddress::getUserId);
  }

  private Stream<String> userIds() {
    return Stream.concat(Stream.of(userId), followerIds()).distinct();
  }
}
