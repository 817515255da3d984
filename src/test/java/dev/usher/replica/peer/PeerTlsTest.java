package dev.usher.replica.peer;

import static dev.usher.replica.cluster.ReplicaTestCluster.ONE;
import static dev.usher.replica.cluster.ReplicaTestCluster.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.NodeId;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.TimeSource;
import dev.usher.tls.TestCertificates;
import dev.usher.tls.TlsCredentials;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The peer port of node-1, and callers with and without certificates. */
class PeerTlsTest {
  private static final NodeId THREE = new NodeId("node-3");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path directory;
  private TestCertificates certificates;
  private TlsCredentials ofNodeOne;
  private PeerEventLoop loop;
  private PeerServer server;

  @BeforeEach
  void listen() throws IOException {
    certificates = new TestCertificates(directory.resolve("certs"));
    ofNodeOne = certificates.node("node-1");
    loop = new PeerEventLoop(Optional.of(ofNodeOne));
    server =
        PeerServer.listen(
            loop,
            PeerServerTest.member("1").identity,
            new PeerServerTest.Receiver(new ConcurrentLinkedQueue<>()),
            new PeerServerTest.Control(),
            TimeSource.system(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  @AfterEach
  void close() {
    server.close();
    loop.close();
    ofNodeOne.close();
  }

  @Test
  void nodesWithCertificatesOfTheSameAuthorityReachEachOther() throws Exception {
    NodeHandshake answer = call(Optional.of(certificates.node("node-2")), TWO, ONE);

    assertThat(answer.directory().value()).isEqualTo("id-1");
  }

  @Test
  void aCallerWithoutTlsGetsNothing() {
    assertThatThrownBy(() -> call(Optional.empty(), TWO, ONE))
        .hasMessageContaining("UNAVAILABLE")
        .hasMessageNotContaining("node-1");
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefused() {
    var others = new TestCertificates(directory.resolve("others"));

    assertThatThrownBy(() -> call(Optional.of(others.node("node-2")), TWO, ONE))
        .hasMessageContaining("UNAVAILABLE");
  }

  @Test
  void aNodeCannotCallInTheNameOfAnother() {
    assertThatThrownBy(() -> call(Optional.of(certificates.node("node-3")), TWO, ONE))
        .hasMessageContaining("PERMISSION_DENIED")
        .hasMessageContaining("certificate is for [localhost, node-3], not for the node 'node-2'");
  }

  @Test
  void theCertificateOfAClientIsNotEnough() {
    assertThatThrownBy(() -> call(Optional.of(certificates.client("anna")), TWO, ONE))
        .hasMessageContaining("PERMISSION_DENIED")
        .hasMessageContaining("certificate is for []");
  }

  @Test
  void aCallerRefusesANodeWithAnotherName() {
    assertThatThrownBy(() -> call(Optional.of(certificates.node("node-2")), TWO, THREE))
        .hasMessageContaining("UNAVAILABLE")
        .hasStackTraceContaining("node-3");
  }

  @Test
  void aReplacedCertificateIsUsedWithoutARestart() throws Exception {
    var caller = certificates.node("node-2");
    X509Certificate before = certificateOfServer(caller);

    certificates.issueForNode("node-1");
    assertThat(TestCertificates.reload(ofNodeOne)).isTrue();

    assertThat(certificateOfServer(caller).getSerialNumber())
        .isNotEqualTo(before.getSerialNumber());
    assertThat(call(Optional.of(caller), TWO, ONE).node()).isEqualTo(ONE);
  }

  private X509Certificate certificateOfServer(TlsCredentials caller) throws IOException {
    var sockets = caller.sslContext().getSocketFactory();
    try (var socket = (SSLSocket) sockets.createSocket("127.0.0.1", server.port())) {
      socket.startHandshake();
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }

  private NodeHandshake call(Optional<TlsCredentials> credentials, NodeId from, NodeId to)
      throws Exception {
    try (var callersLoop = new PeerEventLoop(credentials)) {
      return NodeHandshake.overGrpc(
              callersLoop, PeerServerTest.member(from.value().replace("node-", "")).identity)
          .handshake(to, new PeerAddress("127.0.0.1", server.port()), TIMEOUT)
          .toCompletableFuture()
          .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } finally {
      credentials.ifPresent(TlsCredentials::close);
    }
  }
}
