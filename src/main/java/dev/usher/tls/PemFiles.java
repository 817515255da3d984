package dev.usher.tls;

import dev.usher.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;

/** Certificates and private keys in PEM files. */
final class PemFiles {
  private PemFiles() {}

  static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      throw new TlsException(
          "missing certificate file " + file + "; 'usher cert --help' says how to create it", e);
    } catch (IOException e) {
      throw new TlsException("cannot read " + file + " (" + e + ")", e);
    }
  }

  /**
   * The certificates of a file, at least one.
   *
   * @param file for messages
   */
  static List<X509Certificate> certificates(Path file, byte[] content) {
    try {
      var certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(asAscii(content)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (!certificates.isEmpty()) {
        return certificates;
      }
    } catch (CertificateException e) {
      throw new TlsException(file + " is not a certificate in PEM format: " + e.getMessage(), e);
    }
    throw new TlsException(file + " has no certificate in PEM format");
  }

  /** PEM as an editor may have saved it, without a byte order mark. DER stays as it is. */
  private static byte[] asAscii(byte[] content) {
    var text = TextFiles.decode(content);
    return text.contains("-----BEGIN ") ? text.getBytes(StandardCharsets.US_ASCII) : content;
  }

  /** An unencrypted private key, as OpenSSL, cert-manager and {@code usher cert} write it. */
  static PrivateKey privateKey(Path file, byte[] content) {
    try (var parser = new PEMParser(new StringReader(TextFiles.decode(content)))) {
      for (Object part = parser.readObject(); part != null; part = parser.readObject()) {
        if (part instanceof PEMKeyPair pair) {
          return privateKey(pair.getPrivateKeyInfo());
        }
        if (part instanceof PrivateKeyInfo key) {
          return privateKey(key);
        }
      }
    } catch (IOException | GeneralSecurityException e) {
      throw new TlsException(file + " is not a private key: " + e.getMessage(), e);
    }
    throw new TlsException(file + " has no unencrypted private key in PEM format");
  }

  private static PrivateKey privateKey(PrivateKeyInfo info)
      throws IOException, GeneralSecurityException {
    return KeyFactory.getInstance(info.getPrivateKeyAlgorithm().getAlgorithm().getId())
        .generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
  }

  /** Replaces the file; a reader sees the old content or the new. */
  static void write(Path file, X509Certificate certificate) {
    write(file, certificate, "rw-r--r--");
  }

  /** As for a certificate, but readable by its owner only. */
  static void write(Path file, PrivateKey key) {
    try {
      write(file, new JcaPKCS8Generator(key, null), "rw-------");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A certificate or a key in PEM format. */
  static String text(Object content) {
    var text = new StringWriter();
    try (var pem = new JcaPEMWriter(text)) {
      pem.writeObject(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private static void write(Path file, Object content, String mode) {
    var attributes = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    try {
      // Created with its mode, then renamed, so that others can never read a key.
      Path parent = file.toAbsolutePath().getParent();
      Path temporary = Files.createTempFile(parent, "." + file.getFileName(), ".new", attributes);
      Files.writeString(temporary, text(content));
      Files.setPosixFilePermissions(temporary, attributes.value());
      Files.move(
          temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new TlsException("cannot write " + file + " (" + e + ")", e);
    }
  }
}
