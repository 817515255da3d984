package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import com.google.rpc.Code;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.ChangePasswordRequest;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.ListUsersRequest;
import dev.usher.api.auth.v1.ListUsersResponse;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.auth.v1.UpdateUserRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.TestTerminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UserCommandsTest {
  private static final User ADA =
      User.newBuilder()
          .setName("users/u1")
          .setEmail("ada@example.org")
          .addRoles(Role.ROLE_GATE)
          .build();

  @TempDir Path home;

  /** Knows Ada by her address only. */
  private static final Answering<ListUsersRequest, ListUsersResponse> LIST =
      new Answering<>(
          AuthServiceGrpc.getListUsersMethod(),
          request ->
              request.getEmail().equals(ADA.getEmail())
                  ? ListUsersResponse.newBuilder().addUsers(ADA).build()
                  : ListUsersResponse.getDefaultInstance());

  @Test
  void anAccountIsNamedByItsAddress() throws IOException {
    try (var node =
        FakeNode.start(
            LIST, new Answering<>(AuthServiceGrpc.getUpdateUserMethod(), request -> ADA))) {
      var ran = new TestCli(home, node).run("", "user", "roles", "ada@example.org", "gate");

      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(ran.out()).contains("ada@example.org", "gate", "active");
      var request = (UpdateUserRequest) node.received().getLast();
      assertThat(request.getUser().getName()).isEqualTo("users/u1");
      assertThat(request.getUpdateMask().getPathsList()).containsExactly("roles");
    }
  }

  @Test
  void anUnknownAddressIsReported() throws IOException {
    try (var node = FakeNode.start(LIST)) {
      var ran = new TestCli(home, node).run("", "user", "disable", "bob@example.org");

      assertThat(ran.code()).isEqualTo(ExitCode.REFUSED);
      assertThat(ran.err()).contains("bob@example.org").contains("usher user list");
    }
  }

  @Test
  void nothingIsErasedWithoutAYes() throws IOException {
    try (var node =
        FakeNode.start(
            LIST,
            new Answering<>(
                AuthServiceGrpc.getEraseUserMethod(), request -> Empty.getDefaultInstance()))) {
      var cli = new TestCli(home, node);

      assertThat(cli.run("", "user", "erase", "users/u1").code()).isEqualTo(ExitCode.USAGE);
      assertThat(node.received()).isEmpty();
      assertThat(cli.run("", "user", "erase", "users/u1", "--yes").code()).isEqualTo(ExitCode.OK);
    }
  }

  @Test
  void aLoginAsksForTheOneTimeCodeWhenTheServerDoes() throws IOException {
    var password = Files.writeString(home.resolve("password"), "correct horse\n");
    try (var node =
        FakeNode.start(
            new Answering<>(
                AuthServiceGrpc.getCreateSessionMethod(),
                request -> {
                  if (request.getTotpCode().isEmpty()) {
                    throw FakeNode.error(Code.UNAUTHENTICATED, "TOTP_CODE_REQUIRED", "code?");
                  }
                  return Session.newBuilder().setToken("token").build();
                }))) {
      var cli = new TestCli(home, node);
      String[] login = {
        "login", "--email", "ada@example.org", "--password-file", password.toString()
      };
      var terminal = TestTerminal.typed("123456\n");

      assertThat(cli.run(terminal, login)).as(terminal.err()).isEqualTo(ExitCode.OK);
      assertThat(((CreateSessionRequest) node.received().getLast()).getTotpCode())
          .isEqualTo("123456");
      var withoutTerminal = cli.run("", login);
      assertThat(withoutTerminal.code()).isEqualTo(ExitCode.AUTH);
      assertThat(withoutTerminal.err()).contains("--code CODE");
    }
  }

  @Test
  void aSessionThatAResetHasEndedDoesNotStopAChangeOfPassword() throws IOException {
    var calls = new AtomicInteger();
    try (var node =
        FakeNode.start(
            new Answering<>(
                AuthServiceGrpc.getChangePasswordMethod(),
                request -> {
                  if (calls.incrementAndGet() == 1) {
                    throw FakeNode.error(Code.UNAUTHENTICATED, "SESSION_REVOKED", "Log in.");
                  }
                  return Empty.getDefaultInstance();
                }))) {
      var command =
          "user change-password --email ada@example.org --password-file - --new-password-file -";
      var ran = new TestCli(home, node).run("old one\nnew one\n", command.split(" "));

      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      assertThat(calls).hasValue(2);
    }
  }

  @Test
  void aPasswordIsChangedFromFilesToo() throws IOException {
    try (var node =
        FakeNode.start(
            new Answering<>(
                AuthServiceGrpc.getChangePasswordMethod(),
                request -> Empty.getDefaultInstance()))) {
      var ran =
          new TestCli(home, node)
              .run(
                  "old one\nnew one\n",
                  "user",
                  "change-password",
                  "--email",
                  "ada@example.org",
                  "--password-file",
                  "-",
                  "--new-password-file",
                  "-");

      assertThat(ran.code()).as(ran.err()).isEqualTo(ExitCode.OK);
      var id = ((ChangePasswordRequest) node.received().getFirst()).getRequestId();
      assertThat(id).isNotEmpty();
      assertThat(node.received())
          .containsExactly(
              ChangePasswordRequest.newBuilder()
                  .setEmail("ada@example.org")
                  .setPassword("old one")
                  .setNewPassword("new one")
                  .setRequestId(id)
                  .build());
    }
  }
}
