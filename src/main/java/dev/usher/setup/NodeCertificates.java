package dev.usher.setup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.environment.Directories;
import dev.usher.tls.CertificateAuthority;
import dev.usher.tls.CertificateSummary;
import dev.usher.tls.TlsCredentials.TlsFiles;
import dev.usher.tls.TlsException;
import dev.usher.tls.TrustedAuthorities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The certificates in a node's directory. Each authority of the set-up issues its certificates at
 * once, and its key is then deleted. So no machine has a key that could be lost or stolen with it,
 * and a house trusts one more authority with each invitation.
 */
record NodeCertificates(Path directory) {
  /** The name of the authorities that invitations create. */
  static final String OF_INVITATION = "Usher invitation";

  /** A node's certificate and private key, in PEM format. */
  record NodeKey(String certificate, String key) {
    @Override
    public String toString() {
      return "a private key";
    }
  }

  /** A new authority, and what it has issued by the nodes' names. */
  record IssuedKeys(TrustedAuthorities authority, Map<String, NodeKey> keys) {
    NodeKey of(String node) {
      return Objects.requireNonNull(keys.get(node));
    }
  }

  /** Issues a certificate for each node's name and host. */
  static IssuedKeys issue(String authorityName, Map<String, String> hosts) throws IOException {
    var scratch = Files.createTempDirectory("usher-certs");
    try {
      CertificateAuthority.create(scratch, authorityName, CertificateAuthority.LIFETIME);
      var authority = CertificateAuthority.open(scratch);
      var keys = new TreeMap<String, NodeKey>();
      for (var node : hosts.entrySet()) {
        authority.issueForNode(
            node.getKey(), List.of(node.getValue()), CertificateAuthority.LIFETIME, false);
        var files = TlsFiles.ofNode(scratch, node.getKey());
        keys.put(
            node.getKey(),
            new NodeKey(Files.readString(files.certificate()), Files.readString(files.key())));
      }
      return new IssuedKeys(new NodeCertificates(scratch).authorities(), keys);
    } finally {
      Directories.delete(scratch);
    }
  }

  Path authorityFile() {
    return directory.resolve("ca.crt");
  }

  TrustedAuthorities authorities() {
    return TrustedAuthorities.read(authorityFile());
  }

  /** A running node follows within ten seconds. */
  void trust(TrustedAuthorities authorities) throws IOException {
    Machine.write(authorityFile(), authorities.pem().getBytes(UTF_8), Machine.PUBLIC);
  }

  void install(String node, NodeKey own) throws IOException {
    var files = TlsFiles.ofNode(directory, node);
    Machine.write(files.key(), own.key().getBytes(UTF_8), Machine.SECRET);
    Machine.write(files.certificate(), own.certificate().getBytes(UTF_8), Machine.PUBLIC);
  }

  /** Gives a single node a new authority and certificate, and ends the trust in all others. */
  void replace(String node, String host) throws IOException {
    var issued = issue(CertificateAuthority.NAME, Map.of(node, host));
    trust(issued.authority());
    install(node, issued.of(node));
  }

  boolean isValid(String node, Instant time) {
    try {
      return Files.exists(TlsFiles.ofNode(directory, node).key())
          && CertificateSummary.list(directory, time).stream()
              .anyMatch(each -> each.file().endsWith(node + ".crt") && each.problem().isEmpty());
    } catch (TlsException damaged) {
      return false;
    }
  }
}
