package dev.usher.auth;

import static dev.usher.auth.AuthFixture.CLIENT;
import static dev.usher.auth.AuthFixture.EMAIL;
import static dev.usher.auth.AuthFixture.PASSWORD;
import static dev.usher.auth.AuthFixture.TIMEOUT;
import static dev.usher.auth.AuthFixture.credentials;
import static dev.usher.auth.AuthFixture.reason;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.auth.AuthActorMessages.ChangePassword;
import dev.usher.auth.AuthActorMessages.CreateTotpSecret;
import dev.usher.auth.AuthActorMessages.DisableTotp;
import dev.usher.auth.AuthActorMessages.Done;
import dev.usher.auth.AuthActorMessages.EnableTotp;
import dev.usher.auth.AuthActorMessages.EraseUser;
import dev.usher.auth.AuthActorMessages.ListSessions;
import dev.usher.auth.AuthActorMessages.ListUsers;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.NewTotpSecret;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.AuthActorMessages.RecoveryCodes;
import dev.usher.auth.AuthActorMessages.ResetPassword;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.auth.AuthActorMessages.TemporaryPassword;
import dev.usher.auth.AuthActorMessages.UserCreated;
import dev.usher.auth.AuthActorMessages.UserPage;
import dev.usher.auth.AuthActorMessages.UserSessions;
import dev.usher.directory.AccountDirectoryView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** What users and operators do with an account after its creation. */
class AccountLifeTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final Secret NEW_PASSWORD = new Secret("staple battery horse");

  private final AuthFixture fixture = new AuthFixture(KIT);
  private final String ann = ((UserCreated) fixture.create()).user().userId();

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
  }

  @Test
  void aRepeatedChangeOfPasswordSucceedsAndChangesNothing() {
    assertThat(change(PASSWORD, NEW_PASSWORD, "r1")).isEqualTo(new Done());
    var session = (AuthActorMessages.LoggedIn) fixture.login(EMAIL, NEW_PASSWORD);

    assertThat(change(PASSWORD, NEW_PASSWORD, "r1")).isEqualTo(new Done());

    assertThat(reason(fixture.authenticate(session.token(), true))).isEmpty();
  }

  @Test
  void onlyTheLastChangeOfPasswordWithItsIdAndItsNewPasswordIsARepetition() {
    var third = new Secret("a third long password");
    change(PASSWORD, NEW_PASSWORD, "r1");

    assertThat(reason(change(PASSWORD, NEW_PASSWORD, ""))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(reason(change(PASSWORD, NEW_PASSWORD, "r2"))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(reason(change(PASSWORD, third, "r1"))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(change(NEW_PASSWORD, third, "")).isEqualTo(new Done());
    assertThat(reason(change(PASSWORD, NEW_PASSWORD, "r1"))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(reason(change(PASSWORD, third, "r1"))).isEqualTo("CREDENTIALS_INVALID");
  }

  private AuthActorMessages.AccountReply change(Secret old, Secret next, String requestId) {
    var credentials = credentials(EMAIL, old, "");
    return fixture.request(
        to -> new ChangePassword(credentials, next, requestId, Optional.empty(), TIMEOUT, to));
  }

  @Test
  void aChangedPasswordReplacesTheOldOneAndKeepsTheCallersSession() {
    var mine = fixture.loggedIn();
    var other = fixture.loggedIn();
    var caller = new Principal(ann, mine.session().sessionId(), Set.of(Role.CUSTOMER));

    assertThat(
            fixture.request(to ->
                new ChangePassword(
                    credentials(EMAIL, PASSWORD, ""),
                    NEW_PASSWORD,
                    "",
                    Optional.of(caller),
                    TIMEOUT,
                    to)))
        .isEqualTo(new Done());

    assertThat(reason(fixture.authenticate(mine.token(), true))).isEmpty();
    assertThat(reason(fixture.authenticate(other.token(), true))).isEqualTo("SESSION_EXPIRED");
    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(fixture.login(EMAIL, NEW_PASSWORD)).isInstanceOf(LoggedIn.class);
  }

  @Test
  void aPasswordIsChangedOnlyByWhoeverKnowsItAndToAGoodOne() {
    assertThat(reason(fixture.changePassword(credentials(EMAIL, NEW_PASSWORD, ""), PASSWORD)))
        .isEqualTo("CREDENTIALS_INVALID");
    assertThat(
            reason(
                fixture.changePassword(credentials(EMAIL, PASSWORD, ""), new Secret("12345678"))))
        .isEqualTo("PASSWORD_WEAK");
    assertThat(reason(fixture.changePassword(credentials(EMAIL, PASSWORD, ""), PASSWORD)))
        .isEqualTo("PASSWORD_WEAK");
  }

  @Test
  void aTemporaryPasswordOnlyServesToChooseAnother() {
    var session = fixture.loggedIn();
    var temporary = resetPassword();

    assertThat(reason(fixture.authenticate(session.token(), true))).isEqualTo("SESSION_EXPIRED");
    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(reason(fixture.login(EMAIL, temporary.password()))).isEqualTo("PASSWORD_EXPIRED");
    assertThat(fixture.changePassword(credentials(EMAIL, temporary.password(), ""), NEW_PASSWORD))
        .isEqualTo(new Done());
    assertThat(fixture.login(EMAIL, NEW_PASSWORD)).isInstanceOf(LoggedIn.class);
  }

  @Test
  void aTemporaryPasswordExpires() {
    var temporary = resetPassword();
    fixture.replica.setTime(temporary.expireTimeMs());

    assertThat(
            reason(
                fixture.changePassword(credentials(EMAIL, temporary.password(), ""), NEW_PASSWORD)))
        .isEqualTo("PASSWORD_EXPIRED");
  }

  private TemporaryPassword resetPassword() {
    return (TemporaryPassword) fixture.request(to -> new ResetPassword(ann, TIMEOUT, to));
  }

  @Test
  void aDisabledAccountSaysSoOnlyToItsOwner() {
    fixture.setDisabled(ann, true);

    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("USER_DISABLED");
    assertThat(reason(fixture.login(EMAIL, NEW_PASSWORD))).isEqualTo("CREDENTIALS_INVALID");
    fixture.setDisabled(ann, false);
    assertThat(fixture.login(EMAIL, PASSWORD)).isInstanceOf(LoggedIn.class);
  }

  @Test
  void aPasswordThatIsTooShortForNewRolesMustBeReplaced() {
    var shortPassword = new Secret("tj4x9qfm");
    var bob = (UserCreated) fixture.create("bob@example.org", "Bob", shortPassword, "");
    assertThat(fixture.login("bob@example.org", shortPassword)).isInstanceOf(LoggedIn.class);

    fixture.setRoles(bob.user().userId(), Role.GATE);

    assertThat(reason(fixture.login("bob@example.org", shortPassword)))
        .isEqualTo("PASSWORD_EXPIRED");
    fixture.changePassword(credentials("bob@example.org", shortPassword, ""), NEW_PASSWORD);
    assertThat(fixture.login("bob@example.org", NEW_PASSWORD)).isInstanceOf(LoggedIn.class);
  }

  @Test
  void accountsAreListedByPageRoleAndAddress() {
    var ids = new ArrayList<>(List.of(ann));
    for (int i = 0; i < 4; i++) {
      var email = "user" + i + "@example.org";
      ids.add(((UserCreated) fixture.create(email, "", PASSWORD, "")).user().userId());
    }
    fixture.setRoles(ids.get(2), Role.GATE);
    ids.sort(null);
    var first = list("", Optional.empty(), "", 3);
    var second = list("", Optional.empty(), first.next(), 3);

    assertThat(first.next()).isEqualTo(ids.get(2));
    assertThat(second.next()).isEmpty();
    assertThat(first.users())
        .extracting(AccountDirectoryView.User::userId)
        .isEqualTo(ids.subList(0, 3));
    assertThat(second.users())
        .extracting(AccountDirectoryView.User::userId)
        .isEqualTo(ids.subList(3, 5));
    assertThat(list("", Optional.of(Role.GATE), "", 3).users()).hasSize(1);
    assertThat(list("USER1@example.org", Optional.empty(), "", 3).users()).hasSize(1);
  }

  private UserPage list(String email, Optional<Role> role, String after, int limit) {
    return (UserPage)
        fixture.request(to -> new ListUsers(email, false, role, after, limit, TIMEOUT, to));
  }

  @Test
  void sessionsAreListedWithTheNewestFirst() {
    var first = fixture.loggedIn().session();
    var second = fixture.loggedIn().session();

    assertThat(fixture.request(to -> new ListSessions(ann, TIMEOUT, to)))
        .isEqualTo(new UserSessions(List.of(second, first)));
  }

  @Test
  void anErasedAccountIsGoneAndItsAddressIsFree() {
    var session = fixture.loggedIn();

    assertThat(fixture.request(to -> new EraseUser(ann, "k", TIMEOUT, to))).isEqualTo(new Done());

    assertThat(reason(fixture.get(ann))).isEqualTo("RESOURCE_NOT_FOUND");
    assertThat(reason(fixture.authenticate(session.token(), true))).isEqualTo("SESSION_EXPIRED");
    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(fixture.create()).isInstanceOf(UserCreated.class);
  }

  @Test
  void withASecondFactorALoginNeedsACodeThatWasNotUsedBefore() {
    var secret = secret();
    var recoveryCodes = enable(secret);

    assertThat(reason(fixture.login(EMAIL, PASSWORD))).isEqualTo("TOTP_CODE_REQUIRED");
    assertThat(reason(login(PASSWORD, code(secret))))
        .as("the code that has turned the factor on")
        .isEqualTo("TOTP_CODE_INVALID");
    fixture.replica.advanceTime(Duration.ofSeconds(30));
    assertThat(reason(login(PASSWORD, "000000"))).isEqualTo("TOTP_CODE_INVALID");
    assertThat(reason(login(NEW_PASSWORD, code(secret)))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(login(PASSWORD, code(secret))).isInstanceOf(LoggedIn.class);
    assertThat(reason(login(PASSWORD, code(secret)))).isEqualTo("TOTP_CODE_INVALID");
    fixture.replica.advanceTime(Duration.ofSeconds(30));
    assertThat(login(PASSWORD, code(secret))).isInstanceOf(LoggedIn.class);

    var recovery = recoveryCodes.codes().getFirst().value();
    assertThat(login(PASSWORD, recovery)).isInstanceOf(LoggedIn.class);
    assertThat(reason(login(PASSWORD, recovery))).isEqualTo("TOTP_CODE_INVALID");
  }

  @Test
  void whoeverHasThePasswordCannotTryAllCodes() {
    enable(secret());
    for (int i = 0; i < CredentialCheck.FREE_CODES; i++) {
      assertThat(reason(login(PASSWORD, "wrong"))).isEqualTo("TOTP_CODE_INVALID");
    }

    assertThat(reason(login(PASSWORD, "wrong"))).isEqualTo("LOGIN_THROTTLED");
  }

  @Test
  void aSecondFactorIsRemovedWithThePasswordOrByAnOperator() {
    enable(secret());
    assertThat(reason(disable(Optional.of(NEW_PASSWORD)))).isEqualTo("CREDENTIALS_INVALID");
    assertThat(disable(Optional.of(PASSWORD))).isInstanceOf(AuthActorMessages.FoundUser.class);
    assertThat(fixture.login(EMAIL, PASSWORD)).isInstanceOf(LoggedIn.class);

    enable(secret());
    assertThat(disable(Optional.empty())).isInstanceOf(AuthActorMessages.FoundUser.class);
    assertThat(fixture.login(EMAIL, PASSWORD)).isInstanceOf(LoggedIn.class);
  }

  private Object login(Secret password, String code) {
    return fixture.login(credentials(EMAIL, password, code));
  }

  private Secret secret() {
    return ((NewTotpSecret) fixture.request(to -> new CreateTotpSecret(ann, TIMEOUT, to))).secret();
  }

  private String code(Secret secret) {
    return Totp.code(Totp.decode(secret).orElseThrow(), fixture.replica.time() / Totp.STEP_MS);
  }

  private RecoveryCodes enable(Secret secret) {
    return (RecoveryCodes)
        fixture.request(to ->
            new EnableTotp(
                ann, "", PASSWORD, CLIENT, secret, new Secret(code(secret)), TIMEOUT, to));
  }

  private Object disable(Optional<Secret> password) {
    return fixture.request(to -> new DisableTotp(ann, "", password, CLIENT, TIMEOUT, to));
  }
}
