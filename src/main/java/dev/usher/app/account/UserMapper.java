package dev.usher.app.account;

import com.google.protobuf.util.Durations;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.auth.v1.User;
import dev.usher.auth.AuthActorMessages;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.BookingAddresses;
import dev.usher.grpc.ResourceNames;

/** Users and sessions as the API shows them. */
public final class UserMapper {
  private UserMapper() {}

  /** With its token and user. */
  public static Session newSession(AuthActorMessages.LoggedIn created) {
    return session(created.session())
        .setToken(created.token().value())
        .setUser(user(created.user()))
        .build();
  }

  public static Session.Builder session(AccountDirectoryView.Session session) {
    var message =
        Session.newBuilder()
            .setName(ResourceNames.session(session.userId(), session.sessionId()))
            .setCreateTime(Timestamps.fromMillis(session.createTimeMs()))
            .setExpireTime(Timestamps.fromMillis(session.expireTimeMs()))
            .setLastUseTime(Timestamps.fromMillis(session.lastUseMs()));
    if (session.idleLifetimeMs() != 0) {
      message.setIdleLifetime(Durations.fromMillis(session.idleLifetimeMs()));
    }
    session
        .checkout()
        .ifPresent(terms ->
            message
                .getCheckoutBuilder()
                .addAllHolds(terms.getHoldsList())
                .setReturnUri(terms.getReturnUri())
                .setWithoutMail(terms.getWithoutMail()));
    return message;
  }

  public static User user(AccountDirectoryView.User user) {
    var message =
        User.newBuilder()
            .setName(ResourceNames.user(user.userId()))
            .setEmail(BookingAddresses.shown(user.email()))
            .setDisplayName(user.displayName())
            .setCreateTime(Timestamps.fromMillis(user.createTimeMs()))
            .setDisabled(user.account().getDisabled())
            .setEtag(user.etag())
            .setGuest(user.guest())
            .setSite(ResourceNames.site(user.account().getSiteUser().getSiteId()))
            .setSiteUserId(user.account().getSiteUser().getSiteUserId())
            .setLanguage(user.language())
            .setEmailConfirmed(user.emailConfirmed())
            .setPendingEmail(user.pendingEmail())
            .setTotpEnabled(user.hasSecondFactor());
    if (user.account().getPasswordExpireMillis() != 0) {
      message.setPasswordExpireTime(
          Timestamps.fromMillis(user.account().getPasswordExpireMillis()));
    }
    user.roles().stream()
        .map(name -> dev.usher.api.auth.v1.Role.valueOf("ROLE_" + name))
        .sorted()
        .forEach(message::addRoles);
    return message.build();
  }
}
