package dev.usher.app.account;

import static dev.usher.app.account.ShopFixture.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.app.account.ShopFixture.Visitor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An account's owner hears of changes, and the worst ones need more than a session. */
class AccountChangesNoticeTest {
  @AutoClose private final ShopFixture shop = new ShopFixture();

  private final String email = shop.newEmail();
  private final Visitor owner = shop.visitor().confirmed(email);

  private String nextSubject() {
    return shop.edge.inbox.take(email).subject();
  }

  @Test
  void eachChangeIsMailedAlsoIfTheCallersNetworkHasUsedUpItsMails() {
    for (int i = 0; i < 11; i++) {
      owner.reason("auth/SendPasswordLink", Map.of("email", shop.newEmail()));
    }
    owner.enableTotp();
    owner.enableTotp();
    assertThat(nextSubject()).isEqualTo("Your second factor was removed");

    owner.ok("auth/DisableTotp", Map.of("name", "users/me", "password", PASSWORD));
    assertThat(nextSubject()).isEqualTo("Your second factor was removed");

    owner.ok(
        "auth/ChangePassword",
        Map.of("email", email, "password", PASSWORD, "newPassword", PASSWORD + "!"));
    assertThat(nextSubject()).isEqualTo("Your password was changed");

    var next = shop.newEmail();
    owner.ok(
        "auth/UpdateContact",
        Map.of("name", "users/me", "email", next, "password", PASSWORD + "!"));
    // A link to an address that may be a stranger's does count for the caller's network.
    var elsewhere = shop.visitor();
    elsewhere.cookie = owner.cookie;
    elsewhere.ok("auth/SendConfirmationLink", Map.of());
    owner.confirm(next);
    assertThat(nextSubject()).isEqualTo("Your email address was changed");
  }

  @Test
  void aNewColleagueIsInvitedAndHearsOnlyOfLaterPasswords() {
    var operator = shop.staff("OPERATOR");
    var ada = shop.newEmail();
    var user = Map.of("email", ada, "roles", List.of("ROLE_GATE"));
    var made = operator.ok("auth/CreateUser", Map.of("user", user, "password", PASSWORD));
    var name = Map.of("name", made.get("name"));

    var temporary = operator.ok("auth/ResetPassword", name).get("temporaryPassword").asText();
    var invitation = shop.edge.inbox.take(ada);
    shop.visitor()
        .ok(
            "auth/ChangePassword",
            Map.of("email", ada, "password", temporary, "newPassword", PASSWORD));
    // Mails leave in order, so a warning would come before this one.
    operator.ok("auth/UpdateUser", withRole(made.get("name"), "ROLE_CUSTOMER"));
    operator.ok("auth/UpdateUser", withRole(made.get("name"), "ROLE_FINANCE"));
    var secondInvitation = shop.edge.inbox.take(ada);
    operator.ok("auth/ResetPassword", name);

    assertThat(invitation.subject()).startsWith("Welcome to the staff");
    assertThat(invitation.text())
        .contains("temporary password", "/office")
        .doesNotContain(temporary, "contact us");
    assertThat(secondInvitation.text()).contains("the one that your account has already");
    assertThat(shop.edge.inbox.take(ada).subject()).isEqualTo("Your password was changed");
  }

  private static Map<String, Object> withRole(Object name, String role) {
    return Map.of("user", Map.of("name", name, "roles", List.of(role)), "updateMask", "roles");
  }

  @Test
  void anOldLoginNeedsACodeToRemoveOrReplaceTheSecondFactor() {
    var code = owner.enableTotp().getFirst();
    shop.later = Duration.ofMinutes(11);
    var secret = owner.ok("auth/CreateTotpSecret", Map.of()).get("secret").asText();

    assertThat(
            owner.reason(
                "auth/EnableTotp",
                Map.of("password", PASSWORD, "secret", secret, "totpCode", "123456")))
        .isEqualTo("TOTP_CODE_REQUIRED");
    assertThat(owner.reason("auth/DisableTotp", Map.of("name", "users/me", "password", PASSWORD)))
        .isEqualTo("TOTP_CODE_REQUIRED");
    assertThat(
            owner.reason(
                "auth/DisableTotp",
                Map.of("name", "users/me", "password", PASSWORD, "totpCode", "wrong")))
        .isEqualTo("TOTP_CODE_INVALID");
    owner.ok(
        "auth/DisableTotp", Map.of("name", "users/me", "password", PASSWORD, "totpCode", code));

    assertThat(owner.me().path("totpEnabled").asBoolean()).isFalse();
  }

  @Test
  void anOldLoginNeedsAllFactorsToEraseItsAccountAndAGuestHasNone() {
    var code = owner.enableTotp().getFirst();
    var guest = shop.visitor().asGuest();
    shop.later = Duration.ofMinutes(11);

    assertThat(owner.reason("auth/EraseUser", Map.of("name", "users/me")))
        .isEqualTo("FIELD_INVALID");
    assertThat(
            owner.reason(
                "auth/EraseUser",
                Map.of("name", "users/me", "password", "a wrong guess", "totpCode", code)))
        .isEqualTo("CREDENTIALS_INVALID");
    assertThat(owner.reason("auth/EraseUser", Map.of("name", "users/me", "password", PASSWORD)))
        .isEqualTo("TOTP_CODE_REQUIRED");
    assertThat(
            owner.reason(
                "auth/EraseUser",
                Map.of("name", "users/me", "password", PASSWORD, "totpCode", code)))
        .isEmpty();
    assertThat(guest.reason("auth/EraseUser", Map.of("name", "users/me"))).isEmpty();
  }

  @Test
  void aScriptThatHasJustLoggedInNeedsNothingMore() {
    assertThat(owner.reason("auth/EraseUser", Map.of("name", "users/me"))).isEmpty();
  }

  @Test
  void theCommandLineAsksForTheFactorsAfterAnOldLogin(@TempDir Path home) throws IOException {
    var codes = owner.enableTotp();
    var cli = owner.cli(home);
    shop.later = Duration.ofMinutes(11);

    var disabled =
        cli.run(
            PASSWORD, "user", "disable-totp", "--password-file", "-", "--code", codes.getFirst());
    var erased = cli.run(PASSWORD, "user", "erase", "me", "--yes", "--password-file", "-");

    assertThat(disabled.out()).as(disabled.err()).contains("Second factor removed");
    assertThat(erased.out()).as(erased.err()).contains("Erased");
  }
}
