package dev.usher.tls;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate with its private key, and the authorities whose certificates are accepted. Changed
 * files apply to new connections within {@link #CHECK_INTERVAL}; while they do not match each
 * other, the old ones stay in use. Thread-safe.
 */
public final class TlsCredentials implements AutoCloseable {
  /**
   * The PEM files.
   *
   * @param authorities certificates of the accepted authorities, one or more
   * @param certificate certificate, followed by intermediate ones if there are any
   * @param key private key of the certificate, not encrypted
   */
  public record TlsFiles(Path authorities, Path certificate, Path key) {
    /** The names that {@code usher cert} gives to the files of a node. */
    public static TlsFiles ofNode(Path directory, String node) {
      return new TlsFiles(
          directory.resolve("ca.crt"),
          directory.resolve(node + ".crt"),
          directory.resolve(node + ".key"));
    }
  }

  static final Duration CHECK_INTERVAL = Duration.ofSeconds(10);
  private static final Duration EXPIRES_SOON = Duration.ofDays(30);
  private static final Duration WARNING_INTERVAL = Duration.ofDays(1);
  private static final int DNS_NAME = 2;
  private static final Logger log = LoggerFactory.getLogger(TlsCredentials.class);

  /** One version of the files. */
  private record Loaded(
      ByteBuffer content,
      List<X509Certificate> chain,
      PrivateKey key,
      X509ExtendedTrustManager trust) {
    static Loaded read(TlsFiles files) {
      byte[] authorities = PemFiles.read(files.authorities());
      byte[] certificate = PemFiles.read(files.certificate());
      byte[] key = PemFiles.read(files.key());
      var chain = PemFiles.certificates(files.certificate(), certificate);
      var privateKey = PemFiles.privateKey(files.key(), key);
      if (!CertificateAuthority.isKeyOf(privateKey, chain.getFirst())) {
        throw new TlsException(files.key() + " is not the key of " + files.certificate());
      }
      var trust = trustManager(PemFiles.certificates(files.authorities(), authorities));
      return new Loaded(
          ByteBuffer.wrap(join(authorities, certificate, key)), chain, privateKey, trust);
    }

    private static byte[] join(byte[]... parts) {
      var all = new ByteArrayOutputStream();
      for (byte[] part : parts) {
        all.writeBytes(part);
      }
      return all.toByteArray();
    }

    Instant expiry() {
      return chain.getFirst().getNotAfter().toInstant();
    }
  }

  private final TlsFiles files;
  private final ScheduledExecutorService checks =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("usher-certificates").factory());
  private final AtomicInteger version = new AtomicInteger();
  private volatile Loaded current;
  private String lastProblem = "";
  private Instant nextWarning = Instant.MIN;

  private TlsCredentials(TlsFiles files) {
    this.files = files;
    this.current = Loaded.read(files);
  }

  /**
   * Reads the files, and reads them again when they change.
   *
   * @throws TlsException if a file is missing or invalid, or the key belongs to another certificate
   */
  public static TlsCredentials load(TlsFiles files) {
    var credentials = new TlsCredentials(files);
    credentials.warnBeforeExpiry(Instant.now());
    long interval = CHECK_INTERVAL.toSeconds();
    var unused =
        credentials.checks.scheduleWithFixedDelay(
            credentials::check, interval, interval, TimeUnit.SECONDS);
    return credentials;
  }

  private void check() {
    reload();
    warnBeforeExpiry(Instant.now());
  }

  /** Reads the files now. Returns whether they are in use: new, or the same as before. */
  synchronized boolean reload() {
    try {
      Loaded read = Loaded.read(files);
      if (!read.content().equals(current.content())) {
        current = read;
        version.incrementAndGet();
        nextWarning = Instant.MIN;
        log.info("certificate reloaded: file={} expires={}", files.certificate(), read.expiry());
      }
      lastProblem = "";
      return true;
    } catch (RuntimeException e) {
      String problem = String.valueOf(e.getMessage());
      if (!problem.equals(lastProblem)) {
        lastProblem = problem;
        log.warn("changed certificate not used: {}; the old one stays in use", problem);
      }
      return false;
    }
  }

  private synchronized void warnBeforeExpiry(Instant now) {
    Instant expiry = current.expiry();
    if (now.plus(EXPIRES_SOON).isAfter(expiry) && now.isAfter(nextWarning)) {
      nextWarning = now.plus(WARNING_INTERVAL);
      log.warn(
          "certificate expires soon: file={} expires={}; replace it with 'usher cert create-node"
              + " --overwrite', without a restart",
          files.certificate(),
          expiry);
    }
  }

  /** When the certificate in use expires. */
  public Instant expiry() {
    return current.expiry();
  }

  /** By their files: the certificate in use, and the accepted authority that has issued it. */
  public Map<Path, X509Certificate> inUse() {
    var loaded = current;
    var all = new TreeMap<Path, X509Certificate>();
    Stream.of(loaded.trust().getAcceptedIssuers())
        .filter(authority -> hasIssued(authority, loaded.chain().getLast()))
        .max(Comparator.comparing(X509Certificate::getNotAfter))
        .ifPresent(authority -> all.put(files.authorities(), authority));
    all.put(files.certificate(), loaded.chain().getFirst());
    return all;
  }

  private static boolean hasIssued(X509Certificate authority, X509Certificate certificate) {
    try {
      certificate.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  public String keyAlgorithm() {
    return current.key().getAlgorithm();
  }

  /** For connections in both directions. Always uses the current files. */
  public SSLContext sslContext() {
    return sslContext(trustManager(), keyManager());
  }

  /** For a caller without a certificate. */
  public static SSLContext trusting(Path authorities) {
    return sslContext(trustManager(PemFiles.certificates(authorities, PemFiles.read(authorities))));
  }

  private static SSLContext sslContext(TrustManager trust, KeyManager... keys) {
    try {
      var context = SSLContext.getInstance("TLS");
      context.init(keys, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new TlsException("this Java runtime has no TLS", e);
    }
  }

  public X509ExtendedKeyManager keyManager() {
    return new CurrentKey();
  }

  public X509ExtendedTrustManager trustManager() {
    return new CurrentAuthorities();
  }

  @Override
  public void close() {
    checks.shutdownNow();
  }

  /**
   * The names of the nodes for which the other side's certificate was issued: its DNS names. Empty
   * for certificates of clients.
   */
  public static Set<String> peerNames(SSLSession session) {
    try {
      Certificate[] chain = session.getPeerCertificates();
      return chain[0] instanceof X509Certificate certificate ? dnsNames(certificate) : Set.of();
    } catch (SSLPeerUnverifiedException e) {
      return Set.of();
    }
  }

  static Set<String> dnsNames(X509Certificate certificate) {
    var names = new TreeSet<String>();
    try {
      @Nullable Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      if (all != null) {
        for (List<?> name : all) {
          if (name.get(0).equals(DNS_NAME)) {
            names.add(String.valueOf(name.get(1)));
          }
        }
      }
    } catch (CertificateParsingException e) {
      log.warn("invalid names in the certificate of {}", certificate.getSubjectX500Principal());
    }
    return names;
  }

  static X509ExtendedTrustManager trustManager(List<X509Certificate> authorities) {
    try {
      var store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate authority : authorities) {
        store.setCertificateEntry("ca-" + store.size(), authority);
      }
      var factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new TlsException("cannot use the certificates of the authorities", e);
    }
  }

  /**
   * Offers the same key to every peer. Each version has its own alias, under which Netty caches it.
   */
  private final class CurrentKey extends X509ExtendedKeyManager {

    private @Nullable String alias(String... keyTypes) {
      return Arrays.asList(keyTypes).contains(current.key().getAlgorithm())
          ? "usher-" + version.get()
          : null;
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
        String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
      return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
        String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
      return alias(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
        String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return alias(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(
        String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
      return alias(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
      var alias = alias(keyType);
      return alias == null ? null : new String[] {alias};
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
      return getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return current.chain().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return current.key();
    }
  }

  private final class CurrentAuthorities extends X509ExtendedTrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      current.trust().checkClientTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      current.trust().checkClientTrusted(chain, authType, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      current.trust().checkClientTrusted(chain, authType, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType)
        throws CertificateException {
      current.trust().checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
        throws CertificateException {
      current.trust().checkServerTrusted(chain, authType, socket);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
        throws CertificateException {
      current.trust().checkServerTrusted(chain, authType, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return current.trust().getAcceptedIssuers();
    }
  }
}
