package dev.usher.cli.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.ClusterStatus;
import dev.usher.api.cluster.v1.GroupStatus;
import dev.usher.api.cluster.v1.Node;
import dev.usher.cli.TestCli;
import dev.usher.cli.client.FakeNode;
import dev.usher.cli.client.FakeNode.Answering;
import dev.usher.cli.command.ExitCode;
import dev.usher.tls.TlsCredentials;
import dev.usher.tls.TlsCredentials.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code usher cert}, and calls with the certificates that it makes. */
class CertificateCommandsTest {
  @TempDir Path home;

  private TestCli.Result run(String... args) {
    return new TestCli(home).run("", args);
  }

  private void createCertificates() {
    assertThat(run("cert", "create-ca", "--dir=" + certs()).code()).isZero();
    assertThat(run("cert", "create-node", "nodes/node-1", "--dir=" + certs()).code()).isZero();
  }

  private Path certs() {
    return home.resolve("certs");
  }

  @Test
  void eachStepNamesTheNext() {
    var authority = run("cert", "create-ca", "--dir=" + certs());
    assertThat(authority.out())
        .contains("Created " + certs().resolve("ca.crt") + " and ca.key, valid until 20")
        .contains("→ Create a certificate for each node: usher cert create-node");

    var node = run("cert", "create-node", "node-1", "10.0.0.1", "--dir=" + certs());
    assertThat(node.out())
        .contains("for node-1, 10.0.0.1, localhost, 127.0.0.1")
        .contains("→ Copy ca.crt, node-1.crt and node-1.key to the node");
  }

  @Test
  void anExistingCertificateIsReplacedOnlyWhenAsked() {
    createCertificates();

    var again = run("cert", "create-node", "node-1", "--dir=" + certs());
    assertThat(again.code()).isEqualTo(ExitCode.FAILED);
    assertThat(again.err()).contains("node-1.crt already exists").contains("--overwrite");

    assertThat(run("cert", "create-node", "node-1", "--overwrite", "--dir=" + certs()).code())
        .isZero();
  }

  @Test
  void withoutAnAuthorityTheNextStepIsToCreateIt() {
    var ran = run("cert", "create-node", "node-1", "--dir=" + certs());

    assertThat(ran.code()).isEqualTo(ExitCode.FAILED);
    assertThat(ran.err()).contains("ca.crt").contains("usher cert create-ca");
  }

  @Test
  void showListsCertificatesAndTheirProblems() throws IOException {
    createCertificates();
    run("cert", "create-ca", "--dir=" + home.resolve("other"));
    Files.copy(certs().resolve("node-1.crt"), home.resolve("other/node-1.crt"));

    assertThat(run("cert", "show", "--dir=" + certs()).out())
        .contains("node-1.crt")
        .contains("node-1, localhost, 127.0.0.1");
    var foreign = run("cert", "show", "-o", "json", "--dir=" + home.resolve("other"));
    assertThat(foreign.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(new ObjectMapper().readTree(foreign.out()).at("/1/problem").asText())
        .isEqualTo("not issued by ca.crt");
  }

  @Test
  void commandsCallNodesThroughTls() throws IOException {
    createCertificates();
    try (var credentials = TlsCredentials.load(TlsFiles.ofNode(certs(), "node-1"));
        var node = FakeNode.startSecure(credentials, status())) {
      var cli = new TestCli(home, node);
      String authority = certs().resolve("ca.crt").toString();

      assertThat(cli.run("", "cluster", "status", "--ca=" + authority).out()).contains("node-1");
      assertThat(
              new TestCli(home, node)
                  .withEnvironment("USHER_CA", authority)
                  .run("", "cluster", "status")
                  .code())
          .isZero();

      var plain = cli.run("", "cluster", "status");
      assertThat(plain.code()).isEqualTo(ExitCode.UNAVAILABLE);
      assertThat(plain.err()).contains("--ca");

      var untrusted = cli.run("", "cluster", "status", "--tls=on");
      assertThat(untrusted.code()).isEqualTo(ExitCode.UNAVAILABLE);
      assertThat(untrusted.err()).contains("--ca");
    }
  }

  @Test
  void tlsToAPortWithoutItSaysSo() throws IOException {
    try (var node = FakeNode.start(status())) {
      var ran = new TestCli(home, node).run("", "cluster", "status", "--tls=on");

      assertThat(ran.code()).isEqualTo(ExitCode.UNAVAILABLE);
      assertThat(ran.err()).contains("--tls=off");
    }
  }

  private static Answering<?, ?> status() {
    var answer =
        ClusterStatus.newBuilder()
            .addNodes(
                Node.newBuilder()
                    .setName("nodes/node-1")
                    .setReachable(true)
                    .addGroups(GroupStatus.newBuilder().setGroup("groups/system")))
            .build();
    return new Answering<>(ClusterServiceGrpc.getGetClusterStatusMethod(), request -> answer);
  }
}
