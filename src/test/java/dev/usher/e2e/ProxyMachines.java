package dev.usher.e2e;

import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.usher.cli.local.FreePorts;
import dev.usher.tls.CertificateAuthority;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Machines with nginx and certbot, each a directory and a loopback address, and pebble as their
 * authority. They run the files of {@code dist/nginx}, with only paths and ports replaced. The
 * authority finds every name at 127.0.0.1.
 */
final class ProxyMachines implements AutoCloseable {
  private final List<Integer> ports = FreePorts.take(7);
  final int httpPort = ports.get(0);
  final int httpsPort = ports.get(1);
  final int balancerPort = ports.get(6);
  private final String acme = "127.0.0.1:" + ports.get(2);
  private final Path dir;
  private final int operationsPort;
  private final Map<String, Process> proxies = new HashMap<>();
  private final List<Process> servers = new ArrayList<>();

  /**
   * Skips the test on a machine without the programs.
   *
   * @param operationsPort where each proxy asks whether its own node can sell
   */
  ProxyMachines(Path dir, int operationsPort) throws IOException, InterruptedException {
    this.operationsPort = operationsPort;
    var tools = "test $(id -u) = 0 && which nginx certbot pebble openssl haproxy";
    assumeTrue(
        new ProcessBuilder("sh", "-c", tools).start().waitFor() == 0,
        "needs root, nginx, certbot, pebble and haproxy");
    // The workers of nginx are not root.
    this.dir = Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Returns the file with the root of the certificates that it issues. */
  Path startAuthority() throws IOException, InterruptedException {
    var own = dir.resolve("pebble");
    CertificateAuthority.create(own, Duration.ofDays(2));
    CertificateAuthority.open(own).issueForNode("pebble", List.of(), Duration.ofDays(1), false);
    var management = "127.0.0.1:" + ports.get(3);
    var dns = "127.0.0.1:" + ports.get(4);
    Files.writeString(
        dir.resolve("pebble.json"),
"""
{"pebble": {"listenAddress": "%s", "managementListenAddress": "%s", "httpPort": %s, "tlsPort": %s,
  "certificate": "pebble/pebble.crt", "privateKey": "pebble/pebble.key"}}
"""
            .formatted(acme, management, httpPort, httpsPort));
    serve(
        "pebble-challtestsrv -defaultIPv6= -http01= -https01= -tlsalpn01= -dns01 %s -management 127.0.0.1:%s"
            .formatted(dns, ports.get(5)));
    serve("pebble -config pebble.json -dnsserver " + dns);
    run(
        "curl -fsS --retry 60 --retry-delay 1 --retry-connrefused --cacert pebble/ca.crt -o root.crt https://%s/roots/0"
            .formatted(management));
    return dir.resolve("root.crt");
  }

  /** Leaves a machine as installing the packages does, with an nginx that serves nothing. */
  void install(String host, String nodes, Path clusterAuthority) throws IOException {
    for (var path : List.of("run", "var/log/nginx", "dev/shm", "etc/usher/secrets")) {
      Files.createDirectories(dir.resolve(host).resolve(path));
    }
    write(
        host, "usr/lib/usher/conf/nginx.conf", Files.readString(Path.of("dist/nginx/nginx.conf")));
    write(host, "setup-proxy", Files.readString(Path.of("dist/nginx/setup-proxy")));
    write(host, "etc/default/usher", "USHER_NODES=" + nodes);
    write(host, "etc/usher/certs/ca.crt", Files.readString(clusterAuthority));
    var config = write(host, "etc/nginx/nginx.conf", "pid /run/nginx.pid; events {}");
    serve("nginx -g 'daemon off;' -c " + config);
    proxies.put(host, servers.getLast());
    assertThat(
            Poll.untilTrue(
                TIMEOUT, () -> dir.resolve(host + "/run/nginx.pid").toFile().length() > 0))
        .isTrue();
  }

  void setUp(String host) throws IOException, InterruptedException {
    run(
        "sh %s/setup-proxy localhost --agree-tos --register-unsafely-without-email %s"
            .formatted(host, certbotOptions(host)));
  }

  /** Runs {@code setup-proxy} without certbot, and waits until nginx has taken the result. */
  void configure(String host, String options) throws IOException, InterruptedException {
    var nginx = Objects.requireNonNull(proxies.get(host));
    assertThat(Poll.untilTrue(TIMEOUT, () -> nginx.children().findAny().isPresent())).isTrue();
    var workers = nginx.children().toList();
    run("sh %s/setup-proxy localhost --no-certificate %s".formatted(host, options));
    assertThat(Poll.untilTrue(TIMEOUT, () -> workers.stream().noneMatch(ProcessHandle::isAlive)))
        .isTrue();
  }

  /** Lets the proxy show a certificate that is valid for these days. With 0 it has expired. */
  void giveCertificate(String host, int days) throws IOException, InterruptedException {
    var proxy = host + "/etc/usher/proxy";
    run("cp -aT %1$s/self-signed %1$s/given".formatted(proxy));
    run(
        "openssl x509 -in %1$s/self-signed/fullchain.pem -key %1$s/given/privkey.pem -days %2$d -out %1$s/given/fullchain.pem"
            .formatted(proxy, days));
    run("ln -sfn given %s/certificate".formatted(proxy));
    configure(host, "");
  }

  /** Lets the proxy show a certificate for localhost, and returns its file. */
  Path giveLocalCertificate(String host) throws IOException, InterruptedException {
    var given = host + "/etc/usher/proxy/given";
    giveCertificate(host, 1);
    var request = "openssl req -x509 -subj /CN=localhost -addext subjectAltName=DNS:localhost";
    run(request + " -key %1$s/privkey.pem -out %1$s/fullchain.pem".formatted(given));
    configure(host, "");
    return dir.resolve(given).resolve("fullchain.pem");
  }

  /** Runs keepalived's check on a machine. */
  boolean mayHoldAddress(String host, String others) throws IOException, InterruptedException {
    write(
        host,
        "may-hold-address",
        Files.readString(Path.of("dist/keepalived/may-hold-address"))
            .replace("127.0.0.1", host)
            .replace("$1/80", "$1/" + httpPort)
            .replace("$1:443", "$1:" + httpsPort));
    return start("bash %s/may-hold-address %s".formatted(host, others)).waitFor() == 0;
  }

  /** Starts HAProxy with these lines of a section {@code listen}, which bind the port. */
  void startBalancer(int port, String lines) throws IOException {
    var start =
        """
        global
        maxconn 100
        listen shop
        timeout connect 1m
        timeout client 1m
        timeout server 1m
        """;
    serve("haproxy -f " + Files.writeString(dir.resolve("haproxy-" + port), start + lines));
    assertThat(Poll.untilTrue(TIMEOUT, () -> listens(port))).isTrue();
  }

  private static boolean listens(int port) {
    try (var socket = new Socket("127.0.0.1", port)) {
      return socket.isConnected();
    } catch (IOException notYet) {
      return false;
    }
  }

  /** What certbot's timer runs, with a certificate that is due. */
  void renew(String host) throws IOException, InterruptedException {
    run("certbot renew --no-random-sleep-on-renew --force-renewal " + certbotOptions(host));
  }

  void trustOnly(String host, Path authority) throws IOException, InterruptedException {
    write(host, "etc/usher/certs/ca.crt", Files.readString(authority));
    run("sh %s/setup-proxy localhost --no-certificate".formatted(host));
  }

  private String certbotOptions(String host) {
    return "-n --server https://%s/dir --config-dir %2$s/etc/letsencrypt --work-dir %2$s/work --logs-dir %2$s/logs"
        .formatted(acme, dir.resolve(host));
  }

  private Path write(String host, String path, String text) throws IOException {
    var file = dir.resolve(host).resolve(path);
    Files.createDirectories(file.getParent());
    return Files.writeString(
        file,
        text.replaceAll("(?<=[ =])/(etc|var|run|usr|dev(?=/shm))/", dir.resolve(host) + "$0")
            .replaceAll("listen \\[::][^;]*;", "")
            .replace("balancer_port=7443", "balancer_port=" + balancerPort)
            .replace("listen $", "listen " + host + ":$")
            .replace(":7301/", ":" + operationsPort + "/")
            .replace(":80 ", ":" + httpPort + " ")
            .replace("listen 80", "listen " + host + ":" + httpPort)
            .replace("listen 443", "listen " + host + ":" + httpsPort));
  }

  private void serve(String command) throws IOException {
    servers.add(start(command));
  }

  private void run(String command) throws IOException, InterruptedException {
    assertThat(start(command).waitFor())
        .as("%s%n%s", command, Files.readString(dir.resolve("output")))
        .isZero();
  }

  private Process start(String command) throws IOException {
    var builder =
        new ProcessBuilder("sh", "-c", "exec " + command)
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(dir.resolve("output").toFile()));
    builder.environment().keySet().retainAll(Set.of("PATH"));
    builder
        .environment()
        .putAll(
            Map.of(
                "REQUESTS_CA_BUNDLE",
                dir.resolve("pebble/ca.crt").toString(),
                "PEBBLE_VA_NOSLEEP",
                "1",
                "PEBBLE_WFE_NONCEREJECT",
                "0",
                "PEBBLE_AUTHZREUSE",
                "0"));
    return builder.start();
  }

  @Override
  public void close() {
    servers.forEach(Process::destroy);
    servers.forEach(server -> server.onExit().join());
  }
}
