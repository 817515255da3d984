package dev.usher.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A human-readable summary of a certificate file.
 *
 * @param names host names and IP addresses for which it is valid
 * @param problem why it cannot be used; empty if it can
 */
public record CertificateSummary(
    Path file, String subject, List<String> names, Instant expiry, String problem) {

  /**
   * Describes all {@code .crt} files of a directory, ordered by name.
   *
   * @throws TlsException if the directory cannot be read
   */
  public static List<CertificateSummary> list(Path directory, Instant now) {
    try (var files = Files.list(directory)) {
      var certificates = files.filter(file -> file.toString().endsWith(".crt")).sorted().toList();
      Path authorityFile = directory.resolve("ca.crt");
      var authorities =
          Files.exists(authorityFile)
              ? PemFiles.certificates(authorityFile, PemFiles.read(authorityFile))
              : List.<X509Certificate>of();
      return certificates.stream().map(file -> of(file, authorities, now)).toList();
    } catch (IOException e) {
      throw new TlsException(
          "cannot read the directory " + directory + "; name the certificate directory with --dir",
          e);
    }
  }

  static CertificateSummary of(Path file, List<X509Certificate> authorities, Instant now) {
    X509Certificate certificate = PemFiles.certificates(file, PemFiles.read(file)).getFirst();
    Instant expiry = certificate.getNotAfter().toInstant();
    return new CertificateSummary(
        file,
        certificate.getSubjectX500Principal().getName(),
        names(certificate),
        expiry,
        problem(file, certificate, authorities, now));
  }

  private static String problem(
      Path file, X509Certificate certificate, List<X509Certificate> authorities, Instant now) {
    if (now.isAfter(certificate.getNotAfter().toInstant())) {
      return "expired";
    }
    if (authorities.stream().noneMatch(authority -> isIssuedBy(certificate, authority))) {
      return "not issued by ca.crt";
    }
    Path key = file.resolveSibling(String.valueOf(file.getFileName()).replaceFirst("crt$", "key"));
    boolean keyFits =
        !Files.exists(key)
            || CertificateAuthority.isKeyOf(
                PemFiles.privateKey(key, PemFiles.read(key)), certificate);
    return keyFits ? "" : key.getFileName() + " is the key of another certificate";
  }

  static boolean isIssuedBy(X509Certificate certificate, X509Certificate authority) {
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static List<String> names(X509Certificate certificate) {
    var names = new ArrayList<String>();
    try {
      @Nullable Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      if (all != null) {
        all.forEach(name -> names.add(String.valueOf(name.get(1))));
      }
    } catch (CertificateParsingException e) {
      names.add("invalid names");
    }
    return names;
  }
}
