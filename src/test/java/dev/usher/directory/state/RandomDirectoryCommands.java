package dev.usher.directory.state;

import static dev.usher.directory.state.AccountDirectoryStateFixture.card;
import static dev.usher.directory.state.AccountDirectoryStateFixture.delete;
import static dev.usher.directory.state.AccountDirectoryStateFixture.disabled;
import static dev.usher.directory.state.AccountDirectoryStateFixture.erase;
import static dev.usher.directory.state.AccountDirectoryStateFixture.password;
import static dev.usher.directory.state.AccountDirectoryStateFixture.remove;
import static dev.usher.directory.state.AccountDirectoryStateFixture.renew;
import static dev.usher.directory.state.AccountDirectoryStateFixture.roles;
import static dev.usher.directory.state.AccountDirectoryStateFixture.rotatedKey;
import static dev.usher.directory.state.AccountDirectoryStateFixture.session;
import static dev.usher.directory.state.AccountDirectoryStateFixture.ticketKey;
import static dev.usher.directory.state.AccountDirectoryStateFixture.token;
import static dev.usher.directory.state.AccountDirectoryStateFixture.totp;
import static dev.usher.directory.state.AccountDirectoryStateFixture.user;

import com.google.protobuf.ByteString;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.Session;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.ConsentView;
import dev.usher.directory.proto.ApiKeyCommand;
import dev.usher.directory.proto.CreateSession;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.DirectoryCommand.CommandCase;
import dev.usher.directory.proto.OldCodes;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.proto.TranslationRecord;
import dev.usher.directory.proto.WebhookCommand;
import dev.usher.directory.proto.WebhookTarget;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Makes random commands that suit the directory's state. One in six names a user or session that
 * may not exist.
 */
public final class RandomDirectoryCommands {
  /** Commands with commands of their own come more often. */
  private static final List<CommandCase> KINDS =
      Stream.of(CommandCase.values())
          .flatMap(kind ->
              Collections.nCopies(
                  switch (kind) {
                    case ROOM -> 8;
                    case WEBHOOK,
                        API_KEY,
                        CREATE_USER,
                        CREATE_SESSION,
                        CONFIRM_EMAIL,
                        MERGE_CUSTOMER ->
                        3;
                    default -> 1;
                  },
                  kind)
                  .stream())
          .toList();

  private static final Set<CommandCase> MOVING =
      Set.of(
          CommandCase.SET_CONTACT,
          CommandCase.SET_BOOKING_ADDRESS,
          CommandCase.CONFIRM_EMAIL,
          CommandCase.GIVE_BACK_ACCOUNT,
          CommandCase.END_ALL_LINKS,
          CommandCase.NAME_BUYER);

  private final AccountDirectoryView view;
  private final Random random;

  public RandomDirectoryCommands(AccountDirectoryView view, Random random) {
    this.view = view;
    this.random = random;
  }

  /** Returns the next command. One in three of those that change an address moves mail too. */
  public DirectoryCommand.Builder next() {
    var command = nextKind();
    if (MOVING.contains(command.getCommandCase()) && random.nextInt(3) == 0) {
      var move = command.getMoveBuilder().setReplacesCodes(random.nextBoolean());
      move.addReplacedBookings(booking()).setStaffUserId(random.nextBoolean() ? "clerk" : "");
      view.usersAndGuestsAfter("", 100).stream()
          .filter(any -> random.nextInt(3) == 0)
          .forEach(
              user -> move.addFollowersBuilder().setUserId(user.userId()).setEmail(user.email()));
    }
    return command;
  }

  private DirectoryCommand.Builder nextKind() {
    var known = view.usersAndGuestsAfter("", 100).stream().map(User::userId).toList();
    var userId = existing(known, "u");
    var account = view.user(userId);
    var sessionId =
        existing(view.sessionsOf(userId).stream().map(Session::sessionId).toList(), "s");
    long version = account.map(user -> user.account().getCredentialsVersion()).orElse(0L);
    var newId = "u" + random.nextInt(12);
    var actor = "actor-" + random.nextInt(2);
    int number = (int) view.revision();
    return switch (KINDS.get(random.nextInt(KINDS.size()))) {
      case CREATE_USER -> {
        var create = user(newId, newId + "@example.org");
        create
            .getCreateUserBuilder()
            .setFromGuest(view.user(newId).isPresent() && random.nextBoolean())
            .addKeptBookings(booking())
            .setByOperator(random.nextInt(4) == 0)
            .setExpires(random.nextBoolean());
        yield create;
      }
      case UPDATE_USER ->
          random.nextBoolean()
              ? disabled(userId, random.nextInt(3) == 0)
              : roles(userId, "CUSTOMER", random.nextBoolean() ? "GATE" : "OPERATOR");
      case ERASE_USER -> erase(userId);
      case ERASE_ADDRESSES ->
          command(c ->
              c.getEraseAddressesBuilder()
                  .setUserId(userId)
                  .addEmails(newId + "@example.com")
                  .addParts(booking())
                  .setOwn(number % 2 == 0));
      case SET_PASSWORD -> {
        var set = password(userId, "hash" + number, sessionId);
        set.getSetPasswordBuilder()
            .setConfirmsEmail(random.nextBoolean())
            .setTakesOver(random.nextBoolean());
        yield set;
      }
      case SET_TOTP -> totp(userId, version, number);
      case RECORD_LOGIN_FAILURE -> command(c -> c.getRecordLoginFailureBuilder().setUserId(userId));
      case CREATE_SESSION -> {
        var session = newSession(userId);
        if (random.nextBoolean()) {
          session.getCheckoutBuilder().addHolds("events/e/holds/h").setBuyerOrderNumber("SHOP-1");
        }
        yield command(c -> c.setCreateSession(session));
      }
      case OPEN_CHECKOUT_LINK -> openCheckoutLink(known);
      case RENEW_SESSIONS -> renew(sessionId);
      case DELETE_SESSION -> delete(sessionId, userId);
      case ADD_PAYMENT_METHOD -> card("c" + userId + random.nextInt(2), userId, "4242");
      case REMOVE_PAYMENT_METHOD -> remove("c" + userId + random.nextInt(2), userId);
      case CREATE_GUEST -> command(c -> c.getCreateGuestBuilder().setSession(newSession(newId)));
      case CREATE_SITE_SESSION ->
          command(c ->
              c.getCreateSiteSessionBuilder()
                  .setSession(newSession(newId))
                  .setEmail("u" + random.nextInt(12) + "@example.org")
                  .getSiteUserBuilder()
                  .setSiteId("site")
                  .setSiteUserId("user-" + random.nextInt(3)));
      case FORGET_ERASED_BUYERS ->
          command(c -> c.getForgetErasedBuyersBuilder().addAllUserIds(view.erasedBuyers(2)));
      case CREATE_RECIPIENT ->
          command(
              c -> c.getCreateRecipientBuilder().setUserId(newId).setEmail("friend@example.org"));
      case CREATE_RECIPIENTS ->
          command(c ->
              List.of(newId, newId + "b")
                  .forEach(id ->
                      c.getCreateRecipientsBuilder()
                          .addRecipientsBuilder()
                          .setUserId(id)
                          .setDisplayName("Ann")));
      case SET_CONTACT ->
          command(c ->
              c.getSetContactBuilder()
                  .setUserId(userId)
                  .setEmail(number % 3 == 0 ? "" : newId + "@example.com")
                  .setRemoveEmail(number % 3 == 0)
                  .setByStaff(random.nextInt(4) == 0)
                  .setAwaitsConfirmation(number % 4 == 1)
                  .addKeptBookings(booking())
                  .setCredentialsVersion(version));
      case GIVE_BACK_ACCOUNT ->
          command(c ->
              c.getGiveBackAccountBuilder()
                  .setUserId(userId)
                  .setEmail(newId + "@example.com")
                  .setRemoveSecondFactor(number % 2 == 0));
      case SET_BOOKING_ADDRESS ->
          command(c ->
              c.getSetBookingAddressBuilder()
                  .setUserId(userId)
                  .setBooking(booking())
                  .addParts(booking())
                  .setEmail(newId + "@example.com"));
      case SET_RESERVATION_CONTACT ->
          command(c ->
              c.getSetReservationContactBuilder()
                  .setEventId("e")
                  .setBookingId("b" + random.nextInt(3))
                  .setUserId(userId)
                  .setDisplayName(random.nextBoolean() ? "" : "Caller " + number)
                  .setCorrectsCustomer(number % 2 == 0)
                  .setTelephone(random.nextInt(4) == 0 ? "" : "030 " + number));
      case SET_RECEIPT_BUYER ->
          command(c ->
              c.getSetReceiptBuyerBuilder()
                  .setEventId("e")
                  .setBookingId("b" + random.nextInt(3))
                  .setUserId(userId)
                  .setDisplayName(random.nextInt(4) == 0 ? "" : "School " + number));
      case SAVE_CUSTOMER ->
          command(c -> {
            boolean isNew = random.nextBoolean();
            c.getSaveCustomerBuilder()
                .setUserId(isNew ? newId + "c" : userId)
                .setCreate(isNew)
                .setDoubleId(random.nextBoolean() ? userId : "")
                .setDisplayName("Customer " + number)
                .setTelephone("030 " + number);
          });
      case SAVE_IMPORTED_PEOPLE ->
          command(c -> {
            var imported = view.userByImportKey("k" + random.nextInt(3));
            var person =
                c.getSaveImportedPeopleBuilder()
                    .addPeopleBuilder()
                    .setCustomer(random.nextBoolean())
                    .addDuplicateIds(userId);
            person
                .setFormerEmail(imported.map(User::email).orElse(""))
                .getMarksBuilder()
                .addKeys("k" + random.nextInt(3))
                .addTextHashes(random.nextInt());
            person
                .getTextsBuilder()
                .setUserId(imported.map(User::userId).orElse(newId + "i"))
                .setCreate(imported.isEmpty())
                .setEtag(imported.map(User::profileEtag).orElse(""))
                .setDisplayName("Imported " + number)
                .setEmail("imported" + random.nextInt(3) + "@example.org");
          });
      case MERGE_CUSTOMER -> {
        var customers =
            view.usersAndGuestsAfter("", 100).stream().filter(User::isCustomer).map(User::userId);
        var customerId = existing(customers.toList(), "u");
        yield command(c ->
            c.getMergeCustomerBuilder()
                .setKeepsApart(number % 2 == 0)
                .setUserId(customerId)
                .setDoubleId(userId)
                .setUndo(account.filter(user -> !user.mergedInto().isEmpty()).isPresent()));
      }
      case NAME_BUYER -> {
        var customers =
            view.usersAndGuestsAfter("", 100).stream().filter(User::isCustomer).map(User::userId);
        var customerId = existing(customers.toList(), "u");
        yield command(c ->
            c.getNameBuyerBuilder()
                .setUserId(number % 2 == 0 ? userId : "nobody" + random.nextInt(3))
                .setCustomerId(customerId)
                .setStartsAnew(number % 3 == 0));
      }
      case END_ALL_LINKS -> command(c -> c.getEndAllLinksBuilder().setUserId(userId));
      case CODES_REPLACED -> {
        var row = view.oldCodes().findFirst().orElse(OldCodes.getDefaultInstance());
        yield command(c ->
            c.getCodesReplacedBuilder().setUserId(row.getUserId()).setRevision(row.getRevision()));
      }
      case END_PURCHASE_LINKS ->
          command(c ->
              c.getEndPurchaseLinksBuilder()
                  .setEndsGuestSessions(random.nextBoolean())
                  .addUsersBuilder()
                  .setUserId(userId)
                  .addBookings("e/b" + random.nextInt(3)));
      case RECORD_CONSENT ->
          command(c ->
              c.getRecordConsentBuilder()
                  .setWording(view.house().current().getNewsletterWording())
                  .getTickBuilder()
                  .setUserId(userId)
                  .setEmail(account.map(User::email).orElse("")));
      case REPORT_FAULTS ->
          command(c -> {
            var report = c.getReportFaultsBuilder().setNode("node-" + random.nextInt(3));
            if (random.nextBoolean()) {
              report.addFaultsBuilder().setCode("HEAP_HIGH").setDetail(userId);
            }
          });
      case END_CONSENT ->
          command(c ->
              c.getEndConsentBuilder()
                  .setEmailSha256(ConsentView.hash(account.map(User::email).orElse("")))
                  .setErase(random.nextBoolean()));
      case CONFIRM_EMAIL ->
          command(c ->
              c.getConfirmEmailBuilder()
                  .setUserId(userId)
                  .setEmail(account.map(User::emailToConfirm).orElse("")));
      case REVIEW_GUESTS ->
          command(c ->
              Stream.concat(
                      view.guestsToReview(view.timeMs(), 3).stream(),
                      view.accountsToReview(view.timeMs(), 3).stream())
                  .forEach(guest ->
                      c.getReviewGuestsBuilder()
                          .addReviewsBuilder()
                          .setUserId(guest.userId())
                          .setKeepUntilMillis(random.nextBoolean() ? 0 : soon())));
      case CREATE_LINK_SECRET -> command(c -> c.getCreateLinkSecretBuilder().setSecret(secret()));
      case CREATE_TICKET_KEY -> ticketKey(number);
      case ROTATE_TICKET_KEY -> rotatedKey(number, random.nextInt(4) == 0 ? 0 : soon());
      case EXTEND_TICKET_KEYS ->
          command(c -> c.getExtendTicketKeysBuilder().setExpireTimeMillis(soon()));
      case APPEND_EVENTS ->
          command(c ->
              c.getAppendEventsBuilder()
                  .setPersistenceId(actor)
                  .setExpireAfterMillis(random.nextInt(2) * 1000L * random.nextInt(1000))
                  .addEventsBuilder()
                  .setSequenceNumber(number)
                  .addTags("t"));
      case DELETE_EVENTS ->
          command(c ->
              c.getDeleteEventsBuilder()
                  .addRangesBuilder()
                  .setPersistenceId(actor)
                  .setToSequenceNumber(random.nextInt(number + 1))
                  .setShortLived(random.nextBoolean()));
      case SAVE_SNAPSHOT ->
          command(c ->
              c.getSaveSnapshotBuilder()
                  .setPersistenceId(actor)
                  .getSnapshotBuilder()
                  .setSequenceNumber(number));
      case DELETE_SNAPSHOTS ->
          command(c ->
              c.getDeleteSnapshotsBuilder()
                  .setPersistenceId(actor)
                  .setMaxSequenceNumber(random.nextInt(number + 1)));
      case UPDATE_HOUSE ->
          command(c ->
              c.getUpdateHouseBuilder()
                  .addTranslations(
                      TranslationRecord.newBuilder()
                          .setLanguage("de")
                          .setOriginal("Row " + number % 3)
                          .setText("Reihe".repeat(number % 2)))
                  .addFields("legal_name")
                  .addFields(number % 2 == 0 ? "newsletter_wording" : "telephone")
                  .getValuesBuilder()
                  .setNewsletterWording("Write to me " + number % 3)
                  .setLegalName("House " + number));
      case START_SHIFT ->
          command(c ->
              c.getStartShiftBuilder()
                  .setTillId("main")
                  .setUserId(userId)
                  .setRequestId("r" + number)
                  .setCurrency("EUR"));
      case AMEND_SHIFT ->
          command(c ->
              c.getAmendShiftBuilder()
                  .setTillId("main")
                  .setNumber(view.shifts().ofTill("main").size())
                  .getAmendmentBuilder()
                  .setUserId(userId)
                  .setRequestId("r" + number)
                  .setToSafeMinor(random.nextInt(-1, 2))
                  .setNote("Bag"));
      case END_SHIFT ->
          command(c ->
              c.getEndShiftBuilder()
                  .setTillId("main")
                  .setNumber(view.shifts().ofTill("main").size())
                  .setUserId(userId)
                  .setCountedMinor(random.nextInt(3)));
      case ROOM -> command(c -> room(c.getRoomBuilder(), known));
      case API_KEY -> command(c -> apiKey(c.getApiKeyBuilder(), userId));
      case WEBHOOK -> command(c -> webhook(c.getWebhookBuilder()));
      case COMMAND_NOT_SET -> DirectoryCommand.newBuilder();
    };
  }

  private static DirectoryCommand.Builder command(Consumer<DirectoryCommand.Builder> fill) {
    var command = DirectoryCommand.newBuilder();
    fill.accept(command);
    return command;
  }

  private String existing(List<String> ids, String prefix) {
    return ids.isEmpty() || random.nextInt(6) == 0
        ? prefix + random.nextInt(12)
        : ids.get(random.nextInt(ids.size()));
  }

  private String booking() {
    return "e/b" + random.nextInt(3);
  }

  /** Within a day. */
  private long soon() {
    return view.timeMs() + 1 + random.nextInt(86_400_000);
  }

  private ByteString secret() {
    return ByteString.copyFrom(token(random.nextInt(256)).toArray());
  }

  private CreateSession.Builder newSession(String userId) {
    return session("s" + view.revision(), userId, (int) view.revision())
        .getCreateSessionBuilder()
        .setIdleLifetimeMillis(random.nextInt(3) * 4_000_000L);
  }

  /** Opens the newest link, or tries a session as one. An id has the number of its token. */
  private DirectoryCommand.Builder openCheckoutLink(List<String> userIds) {
    var command = DirectoryCommand.newBuilder();
    var open = command.getOpenCheckoutLinkBuilder();
    userIds.stream()
        .flatMap(id -> view.sessionsOf(id).stream())
        .filter(session -> session.checkout().isPresent())
        .max(Comparator.comparingLong(Session::createTimeMs))
        .ifPresent(link -> {
          var secret = token(Integer.parseInt(link.sessionId().substring(1)));
          open.setLinkSha256(ByteString.copyFrom(secret.toArray()))
              .setSession(newSession(link.userId()));
        });
    return command;
  }

  /** Mostly the next step of the room "gala". */
  private void room(RoomCommand.Builder command, List<String> userIds) {
    var room = view.rooms().find("gala").orElse(null);
    if (room == null || random.nextInt(12) == 0) {
      command
          .getAnnounceBuilder()
          .setRoomId("gala")
          .addEventIds("e")
          .setCloseTimeMillis(view.timeMs() + 3_600_000)
          .setPrivateKey(secret());
    } else if (room.hasEnded() || random.nextInt(12) == 0) {
      command.setDeleteRoomId("gala");
    } else if (random.nextInt(12) == 0) {
      command.setEndRoomId("gala");
    } else if (random.nextInt(12) == 0) {
      command.getReportBusyPaymentsBuilder();
    } else if (!room.isSealed() || random.nextInt(3) == 0) {
      userIds.forEach(
          id -> command.getEnterBuilder().addEntrantsBuilder().setRoomId("gala").setUserId(id));
    } else if (!room.isDrawn()) {
      command.getDrawBuilder().setRoomId("gala").setRandomness(secret());
    } else {
      var last = room.admitted();
      boolean byLot = last.getCount() < room.row().getSealedCount();
      command
          .getAdmitBuilder()
          .setRoomId("gala")
          .setPreviousCount(last.getCount())
          .setCount(room.entryCount())
          .setLot(byLot ? ByteString.fromHex("ff".repeat(32)) : last.getLot());
    }
  }

  private void apiKey(ApiKeyCommand.Builder command, String creatorId) {
    command.setKeyId("k" + random.nextInt(2)).setSecretSha256(secret());
    switch (random.nextInt(4)) {
      case 0 -> command.setRevoke(true);
      case 1 -> command.getRotateBuilder().setOverlapMillis(random.nextInt(2) * 3_600_000L);
      default ->
          command
              .getCreateBuilder()
              .setDisplayName("Key")
              .addRoles("GATE")
              .setCreatorId(creatorId)
              .setExpireTimeMillis(random.nextBoolean() ? 0 : soon());
    }
  }

  private void webhook(WebhookCommand.Builder command) {
    var target = WebhookTarget.newBuilder().setUri("https://example.org/" + random.nextInt(9));
    var endpoint = view.webhookEndpoint("e");
    command.setEndpointId("e").setSecret(secret()).addStartNumbers(random.nextInt(9));
    switch (endpoint.isEmpty() && random.nextInt(6) > 0 ? 0 : random.nextInt(6)) {
      case 0 -> command.setCreate(target);
      case 1 -> command.setUpdate(target);
      case 2 -> command.setRotate(true);
      case 3 -> command.setResume(true);
      case 4 -> command.setSwitchOffRun(endpoint.map(state -> state.getRun()).orElse(0L));
      default -> command.setDelete(true);
    }
  }
}
