package dev.usher.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.CertIOException;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * Issues the certificates of a cluster's nodes and clients. Its own files are {@code ca.crt} and
 * {@code ca.key}, in the same directory as the certificates it issues. Only {@code ca.crt} is
 * needed to accept certificates; anyone with {@code ca.key} can join the cluster.
 */
public final class CertificateAuthority {
  /** Usual lifetime of an authority. */
  public static final Duration LIFETIME = Duration.ofDays(3650);

  /** Usual lifetime of the certificates that it issues. */
  public static final Duration CERTIFICATE_LIFETIME = Duration.ofDays(5 * 365);

  /** The usual name of an authority. */
  public static final String NAME = "Usher CA";

  private static final String CA = "ca";

  /** Tolerates clocks that are behind. */
  static final Duration BACKDATED = Duration.ofHours(1);

  private static final int SERIAL_BITS = 127;
  private static final Pattern DNS_NAME =
      Pattern.compile("[a-zA-Z0-9]([a-zA-Z0-9-]{0,61}[a-zA-Z0-9])?");
  private static final Pattern CLIENT = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._@-]{0,62}");
  private static final SecureRandom RANDOM = new SecureRandom();

  /** The files of a new certificate. */
  public record Issued(CertificateSummary certificate, Path keyFile) {}

  private final Path directory;
  private final X509Certificate certificate;
  private final PrivateKey key;

  private CertificateAuthority(Path directory, X509Certificate certificate, PrivateKey key) {
    this.directory = directory;
    this.certificate = certificate;
    this.key = key;
  }

  /**
   * Creates an authority, and the directory if it is missing.
   *
   * @throws TlsException if the directory already has one, or cannot be written
   */
  public static Issued create(Path directory, Duration lifetime) {
    return create(directory, NAME, lifetime);
  }

  /** As {@link #create(Path, Duration)}, with another name. */
  public static Issued create(Path directory, String commonName, Duration lifetime) {
    try {
      Files.createDirectories(
          directory,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException e) {
      throw new TlsException("cannot create " + directory + " (" + e + ")", e);
    }
    KeyPair keys = newKeys();
    X500Principal name = subject(commonName);
    var builder = builder(name, name, keys, Instant.now().plus(lifetime));
    try {
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
      builder.addExtension(
          Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    } catch (CertIOException e) {
      throw new TlsException("cannot create a certificate", e);
    }
    return write(directory, CA, sign(builder, keys.getPrivate()), keys.getPrivate(), false);
  }

  /**
   * Opens the authority of a directory.
   *
   * @throws TlsException if its files are missing or invalid
   */
  public static CertificateAuthority open(Path directory) {
    Path certificateFile = directory.resolve("ca.crt");
    Path keyFile = directory.resolve("ca.key");
    for (Path file : List.of(certificateFile, keyFile)) {
      if (!Files.exists(file)) {
        throw new TlsException(
            "missing "
                + file
                + "; create the authority with `usher cert create-ca`, or name the directory that"
                + " contains it");
      }
    }
    var key = PemFiles.privateKey(keyFile, PemFiles.read(keyFile));
    // While an authority is being replaced, the file has the old certificate, too.
    return PemFiles.certificates(certificateFile, PemFiles.read(certificateFile)).stream()
        .filter(candidate -> isKeyOf(key, candidate))
        .findFirst()
        .map(own -> new CertificateAuthority(directory, own, key))
        .orElseThrow(() -> new TlsException(keyFile + " is not the key of " + certificateFile));
  }

  /**
   * Issues a certificate with which a node identifies itself to other nodes and to clients. It is
   * also valid for localhost.
   *
   * @param node the node's id, {@code usher.node.id}
   * @param hosts host names and IP addresses at which nodes and clients reach it
   * @throws TlsException if a name is invalid, or the files exist and {@code overwrite} is false
   */
  public Issued issueForNode(
      String node, List<String> hosts, Duration lifetime, boolean overwrite) {
    if (!DNS_NAME.matcher(node).matches() || node.equals(CA)) {
      throw new TlsException("'" + node + "' cannot be the id of a node with a certificate");
    }
    Set<GeneralName> names = new LinkedHashSet<>();
    names.add(new GeneralName(GeneralName.dNSName, node));
    hosts.forEach(host -> names.add(hostName(host)));
    names.add(hostName("localhost"));
    names.add(hostName("127.0.0.1"));
    return issue(
        node,
        node,
        lifetime,
        overwrite,
        new ExtendedKeyUsage(
            new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}),
        names);
  }

  /**
   * Issues a certificate for ports that accept only clients with one. It names no node, so nodes
   * refuse it on the ports between them.
   */
  public Issued issueForClient(String client, Duration lifetime, boolean overwrite) {
    if (!CLIENT.matcher(client).matches()) {
      throw new TlsException(
          "invalid client name '" + client + "'; use up to 63 letters, digits and . _ @ -");
    }
    return issue(
        "client." + client,
        client,
        lifetime,
        overwrite,
        new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth),
        Set.of());
  }

  private Issued issue(
      String file,
      String name,
      Duration lifetime,
      boolean overwrite,
      ExtendedKeyUsage usage,
      Set<GeneralName> names) {
    KeyPair keys = newKeys();
    Instant authorityExpiry = certificate.getNotAfter().toInstant();
    Instant expiry = Instant.now().plus(lifetime);
    var builder =
        builder(
            certificate.getSubjectX500Principal(),
            subject(name),
            keys,
            expiry.isAfter(authorityExpiry) ? authorityExpiry : expiry);
    try {
      builder
          .addExtension(
              Extension.authorityKeyIdentifier,
              false,
              new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()))
          .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
          .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
          .addExtension(Extension.extendedKeyUsage, false, usage);
      if (!names.isEmpty()) {
        builder.addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(names.toArray(GeneralName[]::new)));
      }
    } catch (CertIOException | GeneralSecurityException e) {
      throw new TlsException("cannot create a certificate", e);
    }
    return write(directory, file, sign(builder, key), keys.getPrivate(), overwrite);
  }

  static X500Principal subject(String name) {
    return new X500Principal("CN=" + name + ",O=Usher");
  }

  private static GeneralName hostName(String host) {
    if (IPAddress.isValid(host)) {
      return new GeneralName(GeneralName.iPAddress, host);
    }
    String labels = host.startsWith("*.") ? host.substring(2) : host;
    for (String label : labels.split("\\.", -1)) {
      if (!DNS_NAME.matcher(label).matches()) {
        throw new TlsException(
            "invalid host '" + host + "'; expected a host name or an IP address without port");
      }
    }
    return new GeneralName(GeneralName.dNSName, host);
  }

  private static KeyPair newKeys() {
    try {
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new TlsException("this Java runtime has no elliptic curves", e);
    }
  }

  private static JcaX509v3CertificateBuilder builder(
      X500Principal issuer, X500Principal subject, KeyPair keys, Instant expiry) {
    var builder =
        new JcaX509v3CertificateBuilder(
            issuer,
            new BigInteger(SERIAL_BITS, RANDOM),
            Date.from(Instant.now().minus(BACKDATED)),
            Date.from(expiry),
            subject,
            keys.getPublic());
    try {
      builder.addExtension(
          Extension.subjectKeyIdentifier,
          false,
          new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    } catch (CertIOException | GeneralSecurityException e) {
      throw new TlsException("cannot create a certificate", e);
    }
    return builder;
  }

  private static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key) {
    try {
      var signer = new JcaContentSignerBuilder(signatureAlgorithm(key)).build(key);
      return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
    } catch (OperatorCreationException | GeneralSecurityException e) {
      throw new TlsException("cannot sign a certificate with the key of the authority", e);
    }
  }

  private static Issued write(
      Path directory, String name, X509Certificate certificate, PrivateKey key, boolean overwrite) {
    Path certificateFile = directory.resolve(name + ".crt");
    Path keyFile = directory.resolve(name + ".key");
    for (Path file : List.of(certificateFile, keyFile)) {
      if (!overwrite && Files.exists(file)) {
        throw new TlsException(
            file
                + " already exists"
                + (name.equals(CA)
                    ? "; certificates of a new authority would not be accepted"
                    : "; replace it with --overwrite"));
      }
    }
    PemFiles.write(keyFile, key);
    PemFiles.write(certificateFile, certificate);
    return new Issued(
        CertificateSummary.of(certificateFile, List.of(certificate), Instant.now()), keyFile);
  }

  /** Whether a certificate was issued for this private key. */
  static boolean isKeyOf(PrivateKey key, X509Certificate certificate) {
    try {
      var signature = Signature.getInstance(signatureAlgorithm(key));
      signature.initSign(key);
      signature.update((byte) 1);
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update((byte) 1);
      return signature.verify(signed);
    } catch (GeneralSecurityException otherAlgorithm) {
      return false;
    }
  }

  private static String signatureAlgorithm(PrivateKey key) {
    return switch (key.getAlgorithm()) {
      case "EC" -> "SHA256withECDSA";
      case "RSA" -> "SHA256withRSA";
      default -> key.getAlgorithm();
    };
  }
}
