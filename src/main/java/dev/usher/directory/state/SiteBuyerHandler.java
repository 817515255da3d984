package dev.usher.directory.state;

import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.BookingAddresses;
import dev.usher.directory.DirectoryResults;
import dev.usher.directory.proto.CreateSiteSession;
import dev.usher.directory.proto.DirectoryResult;
import java.util.Optional;

/**
 * Gives the users of a company's own site their sessions. Each is stored as a guest, so it has no
 * password, and its address opens no account. Its id is random and not derived from the site's id,
 * so an erased buyer's purchases do not return with the next session.
 */
record SiteBuyerHandler(
    UserTable users, GuestTable guests, SessionTable sessions, ContactHandler contacts) {

  DirectoryResult createSession(long timeMs, CreateSiteSession command) {
    var known = guests.find(command.getSiteUser());
    var userId = known.map(User::userId).orElse(command.getSession().getUserId());
    var problem = check(command).or(() -> known.isEmpty() ? makeRoom(userId) : Optional.empty());
    if (problem.isPresent()) {
      return problem.get();
    }
    if (known.isEmpty()) {
      guests.create(timeMs, userId, "");
    }
    var result =
        sessions.create(timeMs, command.getSession().toBuilder().setUserId(userId).build());
    if (result.hasDone()) {
      users.put(changed(timeMs, guests.find(userId).orElseThrow(), command));
    } else if (known.isEmpty()) {
      guests.remove(userId);
    }
    return result;
  }

  private static Optional<DirectoryResult> check(CreateSiteSession command) {
    var id = command.getSiteUser();
    return DirectoryResults.checkId("site_id", id.getSiteId())
        .or(() -> DirectoryResults.malformedIf(id.getSiteUserId().isEmpty(), "site_user: missing"))
        .or(() ->
            DirectoryResults.checkText(
                "site_user_id", id.getSiteUserId(), AccountDirectoryLimits.MAX_TEXT_LENGTH))
        .or(() -> DirectoryResults.malformedIf(command.getEmail().isEmpty(), "email: missing"))
        .or(() ->
            ContactHandler.checkGuest(
                command.getSession().getUserId(),
                command.getEmail(),
                command.getDisplayName(),
                command.getLanguage()));
  }

  private Optional<DirectoryResult> makeRoom(String newId) {
    return DirectoryResults.malformedIf(users.find(newId).isPresent(), "user_id: is taken")
        .or(contacts::makeRoomForGuest);
  }

  private static User changed(long timeMs, User before, CreateSiteSession command) {
    var buyer =
        before.hasEmail() && !before.email().equals(command.getEmail())
            ? BookingAddresses.endLinks(before, command.getEmail())
            : before.withEmail(command.getEmail());
    long reviewMs = timeMs + AccountDirectoryLimits.SITE_BUYER_REVIEW.toMillis();
    var account =
        buyer.account().toBuilder()
            .setSiteUser(command.getSiteUser())
            .setReviewMillis(Math.max(reviewMs, GuestTable.reviewMs(buyer)));
    if (!command.getLanguage().isEmpty()) {
      account.setLanguage(command.getLanguage());
    }
    return buyer
        .withDisplayName(
            command.getDisplayName().isEmpty() ? buyer.displayName() : command.getDisplayName())
        .withAccount(account);
  }
}
