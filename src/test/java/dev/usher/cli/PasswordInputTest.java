package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.rpc.Code;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.Session;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordInputTest {
  private static final String SAVED = "\ufeffschöne Grüße \r\n";

  @TempDir Path home;

  private int logIn(String stored, byte[] content) throws IOException {
    var file = Files.write(home.resolve("password"), content).toString();
    try (var node =
        FakeNode.start(
            new Answering<>(
                AuthServiceGrpc.getCreateSessionMethod(),
                request -> {
                  if (!request.getPassword().equals(stored)) {
                    throw FakeNode.error(Code.UNAUTHENTICATED, "CREDENTIALS_INVALID", "Wrong.");
                  }
                  return Session.newBuilder().setToken("token").build();
                }))) {
      return new TestCli(home, node)
          .run("", "login", "--email", "a@example.org", "--password-file", file)
          .code();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "windows-1252"})
  void aFileGivesThePasswordAsItIsTyped(String charset) throws IOException {
    var saved = charset.startsWith("UTF") ? SAVED : SAVED.substring(1);
    assertThat(logIn("schöne Grüße", saved.getBytes(charset))).isEqualTo(ExitCode.OK);
  }

  @Test
  void aFileStillGivesWhatAReleaseStoredFromIt() throws IOException {
    var content = SAVED.getBytes(StandardCharsets.UTF_8);
    assertThat(logIn("\ufeffschöne Grüße ", content)).isEqualTo(ExitCode.OK);
    assertThat(logIn("\ufeffschöne Grüße", content)).isEqualTo(ExitCode.OK);
    assertThat(logIn("another", content)).isEqualTo(ExitCode.AUTH);
  }
}
