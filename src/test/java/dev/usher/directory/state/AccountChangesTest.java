package dev.usher.directory.state;

import static dev.usher.directory.state.AccountDirectoryStateFixture.card;
import static dev.usher.directory.state.AccountDirectoryStateFixture.disabled;
import static dev.usher.directory.state.AccountDirectoryStateFixture.erase;
import static dev.usher.directory.state.AccountDirectoryStateFixture.operator;
import static dev.usher.directory.state.AccountDirectoryStateFixture.password;
import static dev.usher.directory.state.AccountDirectoryStateFixture.renew;
import static dev.usher.directory.state.AccountDirectoryStateFixture.roles;
import static dev.usher.directory.state.AccountDirectoryStateFixture.session;
import static dev.usher.directory.state.AccountDirectoryStateFixture.token;
import static dev.usher.directory.state.AccountDirectoryStateFixture.totp;
import static dev.usher.directory.state.AccountDirectoryStateFixture.user;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.directory.proto.CheckedCredentials;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.DirectorySnapshotPiece;
import dev.usher.error.ErrorReason;
import dev.usher.raft.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The commands that change an account after its creation. */
class AccountChangesTest {
  private final AccountDirectoryStateFixture directory = new AccountDirectoryStateFixture();

  @Test
  void aNewPasswordEndsAllSessionsButTheOneThatSetIt() {
    directory.done(session("s1", "ann", 1));
    directory.done(session("s2", "ann", 2));

    directory.done(password("ann", "new hash", "s2"));

    assertThat(directory.ann().passwordHash()).isEqualTo("new hash");
    assertThat(directory.view().session(token(1))).isEmpty();
    assertThat(directory.view().session(token(2))).isPresent();
  }

  @Test
  void aTemporaryPasswordHasAnEndAndTheNextOneHasNone() {
    var temporary = password("ann", "temporary", "");
    temporary.getSetPasswordBuilder().setTemporaryForMillis(1000);

    directory.done(temporary);
    assertThat(directory.ann().account().getPasswordExpireMillis())
        .isEqualTo(directory.timeMs() + 1000);
    directory.done(password("ann", "own", ""));
    assertThat(directory.ann().account().getPasswordExpireMillis()).isZero();
  }

  /** The login was checked before the password was changed, and committed after it. */
  @Test
  void aLoginWithAnOutdatedPasswordOpensNoSession() {
    var login = login("s1", 1, CheckedCredentials.newBuilder().setVersion(0));
    directory.done(password("ann", "new hash", ""));

    directory.refused(ErrorReason.CREDENTIALS_INVALID, login);
    directory.done(login("s1", 1, CheckedCredentials.newBuilder().setVersion(1)));
  }

  private static DirectoryCommand.Builder login(
      String id, int token, CheckedCredentials.Builder credentials) {
    var command = session(id, "ann", token);
    command.getCreateSessionBuilder().setCredentials(credentials);
    return command;
  }

  @Test
  void aOneTimeCodeIsGoodForOneLogin() {
    directory.done(totp("ann", 0, 7));
    var credentials = CheckedCredentials.newBuilder().setVersion(1).setTotpStep(100);

    directory.done(login("s1", 1, credentials));
    directory.refused(ErrorReason.TOTP_CODE_INVALID, login("s2", 2, credentials));
    directory.refused(
        ErrorReason.TOTP_CODE_INVALID, login("s2", 2, credentials.clone().setTotpStep(99)));
    directory.refused(
        ErrorReason.TOTP_CODE_INVALID, login("s2", 2, credentials.clone().clearTotpStep()));
    directory.done(login("s2", 2, credentials.setTotpStep(101)));
  }

  @Test
  void aRecoveryCodeIsGoodForOneLogin() {
    directory.done(totp("ann", 0, 7));
    var credentials =
        CheckedCredentials.newBuilder()
            .setVersion(1)
            .setRecoveryCodeSha256(ByteString.copyFrom(token(7).toArray()));

    directory.done(login("s1", 1, credentials));
    directory.refused(ErrorReason.TOTP_CODE_INVALID, login("s2", 2, credentials));
  }

  @Test
  void aDisabledAccountHasNoSessions() {
    directory.done(session("s1", "ann", 1));

    directory.done(disabled("ann", true));

    assertThat(directory.ann().account().getDisabled()).isTrue();
    assertThat(directory.view().session(token(1))).isEmpty();
    directory.done(disabled("ann", false));
    assertThat(directory.ann().account().getDisabled()).isFalse();
  }

  @Test
  void aNewRoleNeedsANewLoginAndLosingOneDoesNot() {
    directory.done(session("s1", "ann", 1));
    directory.done(roles("ann", "CUSTOMER", "GATE"));
    assertThat(directory.view().session(token(1))).isEmpty();

    directory.done(session("s2", "ann", 2));
    directory.done(roles("ann", "GATE"));
    assertThat(directory.ann().roles()).containsExactly("GATE");
    assertThat(directory.view().session(token(2))).isPresent();
  }

  @Test
  void theLastOperatorStaysOne() {
    directory.done(operator("op", "op@example.org"));
    assertThat(directory.view().hasOperator()).isTrue();

    directory.refused(ErrorReason.LAST_OPERATOR, roles("op", "CUSTOMER"));
    directory.refused(ErrorReason.LAST_OPERATOR, disabled("op", true));
    directory.refused(ErrorReason.LAST_OPERATOR, erase("op"));

    directory.done(roles("ann", "OPERATOR"));
    directory.done(erase("op"));
    directory.refused(ErrorReason.LAST_OPERATOR, disabled("ann", true));
  }

  @Test
  void anErasedAccountLeavesNothingInTheState() {
    directory.done(session("s1", "ann", 1));
    directory.fail(5);
    directory.done(card("pm_1", "ann", "4242"));

    directory.done(erase("ann"));
    // The id waits until the ledger has recorded the erasure.
    assertThat(directory.view().erasedBuyers(2)).containsExactly("ann");
    var recorded = DirectoryCommand.newBuilder();
    recorded.getForgetErasedBuyersBuilder().addUserIds("ann");
    directory.done(recorded);

    assertThat(directory.view().userCount()).isZero();
    assertThat(directory.view().session(token(1))).isEmpty();
    assertThat(directory.view().paymentMethod("pm_1")).isEmpty();
    assertThat(directory.model.nextDeadlineMs()).isEmpty();
    directory
        .model
        .snapshot()
        .forEachRemaining(piece ->
            assertThat(new String(piece.toArray(), StandardCharsets.ISO_8859_1))
                .doesNotContain("ann"));
    directory.done(user("somebody-else", "ann@example.org"));
  }

  @Test
  void anIdleSessionEndsAndAUsedOneGoesOn() {
    var idle = session("s1", "ann", 1);
    idle.getCreateSessionBuilder().setIdleLifetimeMillis(Duration.ofHours(2).toMillis());
    var used = session("s2", "ann", 2);
    used.getCreateSessionBuilder().setIdleLifetimeMillis(Duration.ofHours(2).toMillis());
    directory.done(idle);
    directory.done(used);

    directory.advanceTime(Duration.ofHours(1));
    directory.done(renew("s2", "one-that-has-ended"));
    directory.advanceTime(Duration.ofHours(1));

    assertThat(directory.view().session(token(1))).isEmpty();
    assertThat(directory.view().session(token(2))).isPresent();
    assertThat(directory.view().sessionsOf("ann")).hasSize(1);
  }

  /** A node of an older release can read it, until the cluster version is raised. */
  @Test
  void anAccountWithoutNewFeaturesHasTheOldFormat() throws InvalidProtocolBufferException {
    directory.done(session("s1", "ann", 1));
    var pieces = directory.model.snapshot();
    while (pieces.hasNext()) {
      Bytes piece = pieces.next();
      var parsed = DirectorySnapshotPiece.parseFrom(piece.toArray());
      assertThat(parsed.getUser().hasAccount()).isFalse();
      assertThat(parsed.getSession().getLastUseMillis()).isZero();
    }
  }
}
