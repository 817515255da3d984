package dev.usher.setup;

import dev.usher.backup.copy.RecoverySheet;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.environment.Environment;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Installs nginx and certbot, and starts the node and nginx under systemd. Each step can be
 * repeated.
 */
record Services(Machine machine) {
  private static final Duration START_TIME = Duration.ofMinutes(10);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  void requireInstalled() {
    if (!Files.exists(machine.path("/usr/lib/usher/usher.jar"))
        || !Files.isDirectory(machine.path("/run/systemd/system"))) {
      throw CliException.usage(
          "this command needs the Debian package and systemd (docs/operating/install.md). To try"
              + " Usher out, run `usher nodes start`");
    }
    if (!Files.isWritable(machine.path("/etc/usher"))) {
      throw CliException.usage("run this as root");
    }
  }

  boolean hasCertificate() {
    return Files.exists(machine.path("/etc/letsencrypt/live/usher"));
  }

  void askForConsent(Prompter prompter) throws IOException {
    var config = machine.path("/etc/nginx/nginx.conf");
    var sites =
        Stream.concat(
                Machine.list(machine.path("/etc/nginx/sites-enabled")).stream(),
                Machine.list(machine.path("/etc/nginx/conf.d")).stream())
            .filter(name -> !name.equals("default"))
            .toList();
    var text = Files.exists(config) ? Files.readString(config) : "";
    if (!text.contains("/usr/lib/usher/") && (!sites.isEmpty() || hasOwnServer())) {
      prompter.requireConsent(
          "--replace-nginx",
          "nginx serves other sites on this machine, and will then serve only Usher. Go on?");
    }
    if (!hasCertificate()) {
      prompter.requireConsent(
          "--agree-tos",
          "The certificate comes from Let's Encrypt. Do you accept its subscriber agreement"
              + " (https://letsencrypt.org/repository/)?");
    }
  }

  /** Whether somebody has added a server name or a proxy to Debian's default files for nginx. */
  private boolean hasOwnServer() throws IOException {
    for (var name : new String[] {"nginx.conf", "sites-enabled/default"}) {
      var file = machine.path("/etc/nginx").resolve(name);
      if (Files.exists(file)
          && Files.readAllLines(file).stream()
              .anyMatch(line -> line.matches("\\s*(server_name\\s+[^_\\s]|proxy_pass).*"))) {
        return true;
      }
    }
    return false;
  }

  boolean lacksPrograms() {
    return !Stream.of("/usr/sbin/nginx", "/usr/bin/certbot", "/usr/bin/openssl")
        .allMatch(program -> Files.exists(machine.path(program)));
  }

  void installPrograms() throws IOException {
    Machine.run("apt-get", "update");
    Machine.run(
        "apt-get",
        "-o",
        "DPkg::Lock::Timeout=300",
        "install",
        "--yes",
        "--no-install-recommends",
        "nginx",
        "certbot",
        "openssl");
  }

  void stopNode() throws IOException {
    Machine.run("systemctl", "stop", "usher");
  }

  /** Starts or restarts the node, and waits until it is ready. */
  void startNode(NodeFiles files, boolean restart) throws IOException {
    var directory =
        files.sheet().filter(sheet -> files.hasCopy()).filter(RecoverySheet::isDirectory);
    // The node must not write into the mount point of a share that is not mounted.
    var onOwnDisk = files.targetOnOwnDisk();
    boolean isMountPoint = onOwnDisk.isPresent() && Machine.list(onOwnDisk.get()).isEmpty();
    // The target of a closed machine may belong to a node that still sells, and must keep its
    // owner.
    if (directory.isPresent() && restart && !isMountPoint && !files.isClosed()) {
      Machine.run("chown", "usher:", directory.get().target());
      // Root may have brought a copy here. A share's own folders may refuse, which does no harm.
      Machine.attempt("chown", "-R", "--from=root", "usher:", directory.get().target());
    }
    Machine.run("systemctl", "daemon-reload");
    Machine.run("systemctl", "enable", "usher");
    Machine.run("systemctl", restart ? "restart" : "start", "usher");
    awaitNode();
    Machine.run("systemctl", files.hasCopy() ? "disable" : "enable", "--now", "usher-backup.timer");
  }

  private void awaitNode() throws IOException {
    var environment = Environment.system();
    long endMs = environment.monotonicMillis() + START_TIME.toMillis();
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:7301/ready"))
            .timeout(Duration.ofSeconds(5))
            .build();
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      while (!client
          .sendAsync(request, HttpResponse.BodyHandlers.discarding())
          .handle((response, failure) -> failure == null && response.statusCode() == 200)
          .join()) {
        if (environment.monotonicMillis() > endMs
            || Machine.attempt("systemctl", "is-active", "usher").code() != 0) {
          throw new CliException(
              ExitCode.FAILED,
              "the node does not start. Correct this, and run `usher setup` again:\n"
                  + Machine.attempt("journalctl", "-u", "usher", "-n", "15", "-o", "cat").text());
        }
        environment.sleep(POLL_INTERVAL);
      }
    }
  }

  /**
   * Starts nginx with a certificate. On a closed machine a failure is only returned as a note,
   * since the shop's name may lead to another machine.
   */
  Optional<String> startProxy(NodeFiles files) throws IOException {
    Machine.run("systemctl", "enable", "--now", "nginx");
    var output =
        Machine.attempt(
            "/usr/lib/usher/bin/setup-proxy",
            files.domain(),
            "--non-interactive",
            "--agree-tos",
            "--no-eff-email",
            "--email",
            files.get("doctor.email"));
    if (output.code() == 0) {
      return Optional.empty();
    }
    if (files.isClosed()) {
      return Optional.of(
          "HTTPS was not set up, which a drill does not need. Once %s leads to this machine, run `usher setup`.\n%s"
              .formatted(files.domain(), output.text()));
    }
    throw new CliException(
        ExitCode.FAILED,
        "the node runs, but HTTPS was not set up. Check the DNS record and that ports 80 and 443"
            + " are open, and run `usher setup` again.\n"
            + output.text());
  }
}
