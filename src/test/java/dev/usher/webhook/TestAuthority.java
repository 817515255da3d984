package dev.usher.webhook;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.apache.hc.core5.ssl.SSLContexts;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates that the cluster's own authority does not: expired, or not for loopback. */
final class TestAuthority {
  private static final X500Principal NAME = new X500Principal("CN=Test authority");
  private static final Duration DAY = Duration.ofDays(1);

  private final KeyPair keys = newKeys();

  TestAuthority() throws GeneralSecurityException {}

  /** For a client that trusts only this authority. */
  SSLContext trust() throws Exception {
    var store = emptyStore();
    var own =
        certificate(NAME, keys, Instant.now().plus(DAY))
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    store.setCertificateEntry("authority", sign(own));
    return SSLContexts.custom().loadTrustMaterial(store, null).build();
  }

  SSLContext server(String ipAddress, Instant expiry) throws Exception {
    var own = newKeys();
    var certificate =
        certificate(new X500Principal("CN=Receiver"), own, expiry)
            .addExtension(
                Extension.subjectAlternativeName,
                false,
                new GeneralNames(new GeneralName(GeneralName.iPAddress, ipAddress)));
    var store = emptyStore();
    var password = "test".toCharArray();
    store.setKeyEntry("server", own.getPrivate(), password, new Certificate[] {sign(certificate)});
    return SSLContexts.custom().loadKeyMaterial(store, password).build();
  }

  private static X509v3CertificateBuilder certificate(
      X500Principal subject, KeyPair subjectKeys, Instant expiry) {
    return new JcaX509v3CertificateBuilder(
        NAME,
        BigInteger.valueOf(subject.equals(NAME) ? 1 : 2),
        Date.from(expiry.minus(DAY.multipliedBy(2))),
        Date.from(expiry),
        subject,
        subjectKeys.getPublic());
  }

  private Certificate sign(X509v3CertificateBuilder certificate)
      throws GeneralSecurityException, OperatorCreationException {
    var signer = new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
    return new JcaX509CertificateConverter().getCertificate(certificate.build(signer));
  }

  private static KeyPair newKeys() throws GeneralSecurityException {
    return KeyPairGenerator.getInstance("EC").generateKeyPair();
  }

  private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    var store = KeyStore.getInstance("JKS");
    store.load(null, null);
    return store;
  }
}
