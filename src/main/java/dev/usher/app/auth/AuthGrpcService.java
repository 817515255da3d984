package dev.usher.app.auth;

import com.google.protobuf.Empty;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.ChangePasswordRequest;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateTotpSecretRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.DeleteSessionRequest;
import dev.usher.api.auth.v1.DisableTotpRequest;
import dev.usher.api.auth.v1.EnableTotpRequest;
import dev.usher.api.auth.v1.EnableTotpResponse;
import dev.usher.api.auth.v1.EraseUserRequest;
import dev.usher.api.auth.v1.GetUserRequest;
import dev.usher.api.auth.v1.ListSessionsRequest;
import dev.usher.api.auth.v1.ListSessionsResponse;
import dev.usher.api.auth.v1.ListUsersRequest;
import dev.usher.api.auth.v1.ListUsersResponse;
import dev.usher.api.auth.v1.RecoverAccountRequest;
import dev.usher.api.auth.v1.ResetPasswordRequest;
import dev.usher.api.auth.v1.ResetPasswordResponse;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.auth.v1.TotpSecret;
import dev.usher.api.auth.v1.UpdateContactRequest;
import dev.usher.api.auth.v1.UpdateUserRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.app.Paginator;
import dev.usher.app.account.AuthClient;
import dev.usher.app.account.BuyerRpcHandler;
import dev.usher.app.account.LinkMailer;
import dev.usher.app.account.MovePreview;
import dev.usher.app.account.UserMapper;
import dev.usher.app.customer.CustomerErasure;
import dev.usher.app.integration.CreatedKeys;
import dev.usher.app.payment.PaymentMethodRpcHandler;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.auth.link.LinkSigner;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.Violations;
import dev.usher.mail.AccountMails.Change;
import dev.usher.ticket.QrCode;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Accounts and sessions. */
public final class AuthGrpcService {
  private static final int MAX_PASSWORD_LENGTH = 128;
  private static final int MAX_EMAIL_LENGTH = 254;
  private static final int MAX_NAME_LENGTH = 200;
  private static final int MAX_CODE_LENGTH = 64;

  /** Fields of a user that UpdateUser can change. */
  private static final Set<String> UPDATABLE = Set.of("roles", "disabled");

  private final AuthClient auth;
  private final BuyerRpcHandler buyers;
  private final LinkMailer links;
  private final PaymentMethodRpcHandler cards;

  public AuthGrpcService(
      AuthClient auth, BuyerRpcHandler buyers, LinkMailer links, PaymentMethodRpcHandler cards) {
    this.buyers = buyers;
    this.links = links;
    this.auth = auth;
    this.cards = cards;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.expensive(AuthServiceGrpc.getCreateUserMethod(), this::createUser);
    rpcs.unary(AuthServiceGrpc.getGetUserMethod(), this::getUser);
    rpcs.unary(AuthServiceGrpc.getListUsersMethod(), this::listUsers);
    rpcs.unary(AuthServiceGrpc.getUpdateUserMethod(), this::updateUser);
    rpcs.unary(AuthServiceGrpc.getEraseUserMethod(), this::eraseUser);
    rpcs.expensive(AuthServiceGrpc.getChangePasswordMethod(), this::changePassword);
    rpcs.unary(AuthServiceGrpc.getResetPasswordMethod(), this::resetPassword);
    rpcs.unary(AuthServiceGrpc.getGiveBackAccountMethod(), buyers::giveBack);
    rpcs.unary(AuthServiceGrpc.getCreateTotpSecretMethod(), this::createTotpSecret);
    rpcs.unary(AuthServiceGrpc.getEnableTotpMethod(), this::enableTotp);
    rpcs.unary(AuthServiceGrpc.getDisableTotpMethod(), this::disableTotp);
    rpcs.expensive(AuthServiceGrpc.getCreateSessionMethod(), this::createSession);
    rpcs.unary(AuthServiceGrpc.getListSessionsMethod(), this::listSessions);
    rpcs.unary(AuthServiceGrpc.getDeleteSessionMethod(), this::deleteSession);
    rpcs.unary(AuthServiceGrpc.getCreateGuestSessionMethod(), buyers::createGuest);
    rpcs.expensive(AuthServiceGrpc.getSignUpMethod(), buyers::signUp);
    rpcs.unary(AuthServiceGrpc.getUpdateContactMethod(), this::updateContact);
    rpcs.expensive(AuthServiceGrpc.getPreviewMailMoveMethod(), MovePreview::run);
    rpcs.unary(
        AuthServiceGrpc.getSendConfirmationLinkMethod(),
        (in, call) -> links.sendConfirmation(call));
    rpcs.unary(AuthServiceGrpc.getConfirmEmailMethod(), buyers::confirmEmail);
    rpcs.unary(AuthServiceGrpc.getSendPasswordLinkMethod(), links::sendPasswordLink);
    rpcs.expensive(AuthServiceGrpc.getRecoverAccountMethod(), this::recoverAccount);
    rpcs.unary(AuthServiceGrpc.getSendBookingLinksMethod(), links::sendBookingLinks);
  }

  private User createUser(CreateUserRequest in, CallContext call) {
    var email = call.fields().required("user.email", in.getUser().getEmail(), MAX_EMAIL_LENGTH);
    var name =
        call.fields()
            .optionalName("user.display_name", in.getUser().getDisplayName(), MAX_NAME_LENGTH);
    call.fields().required("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    var roles = roles(in.getUser().getRolesList(), "user.roles", call.fields());
    var key = RequestIds.idempotencyKey(emailKey(email), "CreateUser", call.requestId());
    call.check();
    if (!roles.equals(Set.of(Role.CUSTOMER)) && !call.has(Role.OPERATOR)) {
      throw ApiErrors.of(
          ErrorReason.ROLE_REQUIRED,
          "Only an operator may create accounts with roles other than CUSTOMER.",
          Map.of("roles", Role.OPERATOR.name()));
    }
    var origin = buyers.countAccount(call);
    var timeout = call.timeout();
    var reply =
        auth.<AuthActorMessages.CreateUserReply>ask(
            replyTo ->
                new AuthActorMessages.CreateUser(
                    email,
                    name,
                    new Secret(in.getPassword()),
                    roles,
                    origin,
                    key,
                    timeout,
                    replyTo),
            timeout);
    return switch (reply) {
      case AuthActorMessages.UserCreated created -> UserMapper.user(created.user());
      case AuthActorMessages.Refused refused -> throw AuthClient.error(refused);
    };
  }

  private User getUser(GetUserRequest in, CallContext call) {
    var userId = BuyerRpcHandler.userOrGuestId(in.getName(), call);
    boolean seesAccount = userId.equals(call.userId()) || call.has(Role.OPERATOR);
    var timeout = call.timeout();
    var reply =
        auth.<AuthActorMessages.GetUserReply>ask(
            replyTo -> new AuthActorMessages.GetUser(userId, timeout, replyTo), timeout);
    return switch (reply) {
      case AuthActorMessages.FoundUser found when seesAccount || found.user().guest() ->
          UserMapper.user(found.user());
      case AuthActorMessages.FoundUser hidden -> throw ApiErrors.notFound(in.getName());
      case AuthActorMessages.Refused refused -> throw AuthClient.error(refused);
    };
  }

  /** The id of the caller, or for operators of any account. */
  private static String userId(String name, String field, CallContext call) {
    var named = ResourceNames.parse(name, "users", field, call.fields());
    call.check();
    var userId = named.equals("me") ? call.userId() : named;
    if (!userId.equals(call.userId()) && !call.has(Role.OPERATOR)) {
      throw ApiErrors.notFound(name);
    }
    return userId;
  }

  private ListUsersResponse listUsers(ListUsersRequest in, CallContext call) {
    call.fields().limited("email", in.getEmail(), MAX_EMAIL_LENGTH);
    if (in.getGuests() && in.getEmail().isBlank()) {
      call.fields().add("email", "is required to list guests", ViolationCode.REQUIRED);
    }
    var role =
        in.getRole() == dev.usher.api.auth.v1.Role.ROLE_UNSPECIFIED
            ? Optional.<Role>empty()
            : roles(List.of(in.getRole()), "role", call.fields()).stream().findFirst();
    var pages =
        new Paginator(
            "ListUsers " + role + (in.getGuests() ? " guests " : " ") + in.getEmail(), 100, 1000);
    var window = pages.window(in.getPageSize(), in.getPageToken(), call.fields());
    call.check();
    var page =
        auth.request(
            AuthActorMessages.UserPage.class,
            replyTo ->
                new AuthActorMessages.ListUsers(
                    in.getEmail(),
                    in.getGuests(),
                    role,
                    window.after(),
                    window.size(),
                    call.timeout(),
                    replyTo),
            call);
    return ListUsersResponse.newBuilder()
        .addAllUsers(page.users().stream().map(UserMapper::user).toList())
        .setNextPageToken(page.next().isEmpty() ? "" : pages.encodeToken(page.next()))
        .build();
  }

  private User updateUser(UpdateUserRequest in, CallContext call) {
    var userId = userId(in.getUser().getName(), "user.name", call);
    var paths = Set.copyOf(in.getUpdateMask().getPathsList());
    if (paths.isEmpty() || !UPDATABLE.containsAll(paths)) {
      call.fields().add("update_mask", "must be 'roles', 'disabled' or both");
    }
    if (paths.contains("roles") && in.getUser().getRolesCount() == 0) {
      call.fields().add("user.roles", "is empty; to refuse logins, disable the account instead");
    }
    var roles = roles(in.getUser().getRolesList(), "user.roles", call.fields());
    var keptKeys = CreatedKeys.parse(in.getKeepApiKeysList(), "keep_api_keys", call);
    call.checkWithRequestId();
    var key = call.requestKey();
    var etag = call.etag(in.getEtag());
    boolean needsProof =
        (!in.hasFoundByEmail() || in.getFoundByEmail())
            && paths.contains("roles")
            && !roles.equals(Set.of(Role.CUSTOMER));
    if (needsProof) {
      requireProved(userId, roles, call);
    }
    boolean wasStaff =
        call.readDirectory(view -> view.user(userId).filter(found -> found.isStaff()).isPresent());
    var changed =
        auth.request(
            AuthActorMessages.FoundUser.class,
            replyTo ->
                new AuthActorMessages.UpdateUser(
                    userId,
                    Optional.of(roles).filter(any -> paths.contains("roles")),
                    Optional.of(in.getUser().getDisabled())
                        .filter(any -> paths.contains("disabled")),
                    etag,
                    key,
                    call.timeout(),
                    replyTo),
            call);
    boolean hasLeft =
        (paths.contains("disabled") && in.getUser().getDisabled())
            || (paths.contains("roles") && roles.equals(Set.of(Role.CUSTOMER)));
    if (hasLeft) {
      CreatedKeys.revoke(userId, keptKeys, call);
    }
    var user = changed.user();
    // Somebody who still has a temporary password is invited when they get a new one.
    if (!wasStaff
        && user.isStaff()
        && !user.account().getDisabled()
        && !LinkMailer.isInvited(user)) {
      links.welcome(user, user.account().getPasswordExpireMillis() != 0, call);
    }
    return UserMapper.user(user);
  }

  /** Roles can always be taken away. */
  private void requireProved(String userId, Set<Role> roles, CallContext call) {
    var reply =
        auth.<AuthActorMessages.GetUserReply>ask(
            replyTo -> new AuthActorMessages.GetUser(userId, call.timeout(), replyTo),
            call.timeout());
    if (reply instanceof AuthActorMessages.Refused refused) {
      throw AuthClient.error(refused);
    }
    if (reply instanceof AuthActorMessages.FoundUser(var user)
        && links.isUnproved(user)
        && roles.stream()
            .anyMatch(role -> role != Role.CUSTOMER && !user.roles().contains(role.name()))) {
      throw ApiErrors.of(
          ErrorReason.EMAIL_UNCONFIRMED,
          "This account has not confirmed its address, so anybody may have created it. Have its"
              + " owner confirm it. If you have the account's id from its owner, vouch for it with"
              + " --vouch, or found_by_email: false.");
    }
  }

  private Empty eraseUser(EraseUserRequest in, CallContext call) {
    var userId = userId(in.getName(), "name", call);
    call.checkWithRequestId();
    var key = call.requestKey();
    if (userId.equals(call.userId())) {
      buyers.proveOwner(Optional.of(in.getPassword()), in.getTotpCode(), call);
    }
    // The keys of somebody who has left before are those that an operator has kept.
    boolean isStaff =
        call.readDirectory(view -> view.user(userId))
            .filter(user -> !user.account().getDisabled())
            .filter(
                user -> user.roles().stream().anyMatch(role -> !role.equals(Role.CUSTOMER.name())))
            .isPresent();
    new CustomerErasure(cards).eraseAllBut(userId, call);
    cards.deleteAllAtProvider(userId, call);
    auth.request(
        AuthActorMessages.Done.class,
        replyTo -> new AuthActorMessages.EraseUser(userId, key, call.timeout(), replyTo),
        call);
    if (isStaff) {
      CreatedKeys.revoke(userId, Set.of(), call);
    }
    return Empty.getDefaultInstance();
  }

  private Empty changePassword(ChangePasswordRequest in, CallContext call) {
    call.fields().required("email", in.getEmail(), MAX_EMAIL_LENGTH);
    call.fields().required("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    call.fields().required("new_password", in.getNewPassword(), MAX_PASSWORD_LENGTH);
    call.fields().limited("totp_code", in.getTotpCode(), MAX_CODE_LENGTH);
    call.checkWithRequestId();
    var before = call.readDirectory(view -> CredentialFormat.account(view, in.getEmail()));
    auth.request(
        AuthActorMessages.Done.class,
        replyTo ->
            new AuthActorMessages.ChangePassword(
                credentials(in.getEmail(), in.getPassword(), in.getTotpCode(), call),
                new Secret(in.getNewPassword()),
                in.getRequestId(),
                call.caller(),
                call.timeout(),
                replyTo),
        call);
    before
        .filter(user -> !LinkMailer.isInvited(user))
        .ifPresent(user -> links.notify(user, Change.PASSWORD, call));
    return Empty.getDefaultInstance();
  }

  private ResetPasswordResponse resetPassword(ResetPasswordRequest in, CallContext call) {
    var userId = userId(in.getName(), "name", call);
    var before = call.readDirectory(view -> view.user(userId));
    var reset =
        auth.request(
            AuthActorMessages.TemporaryPassword.class,
            replyTo -> new AuthActorMessages.ResetPassword(userId, call.timeout(), replyTo),
            call);
    before.ifPresent(user -> links.notifyOfReset(user, call));
    links.offerNewLinks(userId, any -> true, call);
    return ResetPasswordResponse.newBuilder()
        .setTemporaryPassword(reset.password().value())
        .setExpireTime(Timestamps.fromMillis(reset.expireTimeMs()))
        .build();
  }

  private TotpSecret createTotpSecret(CreateTotpSecretRequest in, CallContext call) {
    var created =
        auth.request(
            AuthActorMessages.NewTotpSecret.class,
            replyTo ->
                new AuthActorMessages.CreateTotpSecret(call.userId(), call.timeout(), replyTo),
            call);
    return TotpSecret.newBuilder()
        .setSecret(created.secret().value())
        .setUri(created.uri().value())
        .setQrCodeSvg(QrCode.svg(created.uri().value()))
        .build();
  }

  private EnableTotpResponse enableTotp(EnableTotpRequest in, CallContext call) {
    call.fields().required("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    call.fields().required("secret", in.getSecret(), MAX_CODE_LENGTH);
    call.fields().required("totp_code", in.getTotpCode(), MAX_CODE_LENGTH);
    call.check();
    var user = call.user().orElseThrow();
    if (!user.isStaff() && links.isUnproved(user)) {
      throw ApiErrors.of(
          ErrorReason.EMAIL_UNCONFIRMED,
          "Confirm your email address before you set up a second factor.");
    }
    boolean replaces = user.hasSecondFactor();
    if (replaces) {
      buyers.proveOwner(Optional.empty(), in.getOldTotpCode(), call);
    }
    var enabled =
        auth.request(
            AuthActorMessages.RecoveryCodes.class,
            replyTo ->
                new AuthActorMessages.EnableTotp(
                    call.userId(),
                    call.principal().sessionId(),
                    new Secret(in.getPassword()),
                    call.client().ip(),
                    new Secret(in.getSecret()),
                    new Secret(in.getTotpCode()),
                    call.timeout(),
                    replyTo),
            call);
    if (replaces) {
      links.notify(view -> view.user(call.userId()), Change.SECOND_FACTOR, call);
    }
    return EnableTotpResponse.newBuilder()
        .addAllRecoveryCodes(enabled.codes().stream().map(Secret::value).toList())
        .build();
  }

  private Empty disableTotp(DisableTotpRequest in, CallContext call) {
    var userId = userId(in.getName(), "name", call);
    boolean isOwn = userId.equals(call.userId());
    if (isOwn) {
      call.fields().required("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    }
    call.check();
    var password = Optional.of(new Secret(in.getPassword())).filter(any -> isOwn);
    if (isOwn) {
      buyers.proveOwner(Optional.empty(), in.getTotpCode(), call);
    }
    var before =
        auth.request(
            AuthActorMessages.FoundUser.class,
            replyTo ->
                new AuthActorMessages.DisableTotp(
                    userId,
                    call.principal().sessionId(),
                    password,
                    call.client().ip(),
                    call.timeout(),
                    replyTo),
            call);
    if (!before.user().account().getTotpSecret().isEmpty()) {
      links.notify(before.user(), Change.SECOND_FACTOR, call);
    }
    return Empty.getDefaultInstance();
  }

  private Session createSession(CreateSessionRequest in, CallContext call) {
    var email = call.fields().required("email", in.getEmail(), MAX_EMAIL_LENGTH);
    call.fields().required("password", in.getPassword(), MAX_PASSWORD_LENGTH);
    call.fields().limited("totp_code", in.getTotpCode(), MAX_CODE_LENGTH);
    call.check();
    var timeout = call.timeout();
    var credentials = credentials(email, in.getPassword(), in.getTotpCode(), call);
    var reply =
        auth.<AuthActorMessages.LoginReply>ask(
            replyTo -> new AuthActorMessages.Login(credentials, timeout, replyTo), timeout);
    return switch (reply) {
      case AuthActorMessages.LoggedIn created -> buyers.withHoldsOfGuest(created, call);
      case AuthActorMessages.Refused refused -> throw AuthClient.error(refused);
    };
  }

  private ListSessionsResponse listSessions(ListSessionsRequest in, CallContext call) {
    var userId = userId(in.getParent(), "parent", call);
    var found =
        auth.request(
            AuthActorMessages.UserSessions.class,
            replyTo -> new AuthActorMessages.ListSessions(userId, call.timeout(), replyTo),
            call);
    return ListSessionsResponse.newBuilder()
        .addAllSessions(
            found.sessions().stream().map(session -> UserMapper.session(session).build()).toList())
        .build();
  }

  private Empty deleteSession(DeleteSessionRequest in, CallContext call) {
    var ids = ResourceNames.match(in.getName(), "users", "sessions").orElse(List.of());
    if (ids.isEmpty()) {
      call.fields().add("name", "must be users/{user}/sessions/{session}");
    }
    call.checkWithRequestId();
    var userId = ids.get(0).equals("me") ? call.userId() : ids.get(0);
    var sessionId = ids.get(1).equals("current") ? call.principal().sessionId() : ids.get(1);
    if (!userId.equals(call.userId()) && !call.has(Role.OPERATOR)) {
      throw ApiErrors.notFound(in.getName());
    }
    var timeout = call.timeout();
    var reply =
        auth.<AuthActorMessages.LogoutReply>ask(
            replyTo -> new AuthActorMessages.Logout(userId, sessionId, timeout, replyTo), timeout);
    return switch (reply) {
      case AuthActorMessages.LoggedOut out -> Empty.getDefaultInstance();
      case AuthActorMessages.Refused refused -> throw AuthClient.error(refused);
    };
  }

  private User updateContact(UpdateContactRequest in, CallContext call) {
    return in.getPassword().isEmpty()
        ? buyers.updateContact(in, call)
        : call.inTurn(() -> buyers.updateContact(in, call));
  }

  private Session recoverAccount(RecoverAccountRequest in, CallContext call) {
    return cards.deletingRemoved(
        LinkSigner.claimedUserId(in.getToken().strip()), call, () -> buyers.recover(in, call));
  }

  private static AuthActorMessages.Credentials credentials(
      String email, String password, String totpCode, CallContext call) {
    return new AuthActorMessages.Credentials(
        email, new Secret(password), new Secret(totpCode), call.client().ip());
  }

  /** Takes the place of the user id in the idempotency key: there is none before the account. */
  private static String emailKey(String email) {
    var digest = RequestIds.sha256("CreateUser", email.strip().toLowerCase(Locale.ROOT));
    return "e" + HexFormat.of().formatHex(digest, 0, 16);
  }

  private static Set<Role> roles(
      List<dev.usher.api.auth.v1.Role> requested, String field, Violations violations) {
    if (requested.isEmpty()) {
      return Set.of(Role.CUSTOMER);
    }
    var roles = EnumSet.noneOf(Role.class);
    for (int i = 0; i < requested.size(); i++) {
      switch (requested.get(i)) {
        case ROLE_CUSTOMER -> roles.add(Role.CUSTOMER);
        case ROLE_BOX_OFFICE -> roles.add(Role.BOX_OFFICE);
        case ROLE_GATE -> roles.add(Role.GATE);
        case ROLE_ORGANIZER -> roles.add(Role.ORGANIZER);
        case ROLE_FINANCE -> roles.add(Role.FINANCE);
        case ROLE_OPERATOR -> roles.add(Role.OPERATOR);
        case ROLE_AUDITOR -> roles.add(Role.AUDITOR);
        case ROLE_SITE, ROLE_READER ->
            violations.add(field + "[" + i + "]", "is a role that only an API key can have");
        case ROLE_UNSPECIFIED, UNRECOGNIZED ->
            violations.add(field + "[" + i + "]", "is not a role");
      }
    }
    return roles;
  }
}
