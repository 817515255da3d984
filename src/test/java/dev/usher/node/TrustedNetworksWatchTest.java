package dev.usher.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.grpc.limit.CallLimiter;
import dev.usher.node.settings.NodeSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustedNetworksWatchTest {
  private static final String VISITOR = "203.0.113.7";

  @TempDir private Path directory;
  private int saves;

  private Path save(String proxy) throws IOException {
    var secret = Files.writeString(directory.resolve("secret"), "sk_test_a-long-enough-secret");
    var file =
        Files.writeString(
            directory.resolve("node.conf"),
            """
            usher {
              node { id = node-1, data-dir = data }
              cluster.nodes = [{ id = node-1, host = "127.0.0.1", client-port = 1, peer-port = 2, operations-port = 3, cluster-port = 4 }]
              auth.operator-password-file = "%s"
              payment.secret-key-file = "%1$s"
              limits.trusted-networks = ["%s"]
            }
            """
                .formatted(secret, proxy));
    return Files.setLastModifiedTime(file, FileTime.fromMillis(++saves * 1000L));
  }

  private static String callerThrough(CallLimiter limits, String proxy) throws IOException {
    return limits
        .clientOf(
            HttpRequest.create()
                .addAttribute(
                    AttributeKeys.remoteAddress, RemoteAddress.create(InetAddress.getByName(proxy)))
                .addHeader(HttpHeader.parse("X-Forwarded-For", VISITOR)))
        .ip();
  }

  @Test
  void aRunningNodeTrustsTheProxiesOfItsLastValidFile() throws IOException {
    var file = save("10.0.0.1");
    var watch = new TrustedNetworksWatch(file);
    var limits = new CallLimiter(NodeSettings.load(file).limits(), () -> 0);

    save("10.0.0.4");
    watch.check(limits::trust);
    save("10.0.0.300");
    watch.check(limits::trust);

    assertThat(callerThrough(limits, "10.0.0.4")).isEqualTo(VISITOR);
    assertThat(callerThrough(limits, "10.0.0.1")).isEqualTo("10.0.0.1");
  }
}
