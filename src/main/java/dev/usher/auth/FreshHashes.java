package dev.usher.auth;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Scheduler;
import dev.usher.auth.AuthActorMessages.Secret;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Recognizes the password of a hash that this node has just made, once. A client that creates an
 * account and then logs in costs one hash instead of two. Only the right password is recognized;
 * every other takes the full hash, so guessing is no faster. What is kept is an HMAC under a key
 * that never leaves the memory. Safe for any thread.
 */
final class FreshHashes {
  private static final Duration LIFETIME = Duration.ofMinutes(1);
  private static final int MAX_HASHES = 10_000;
  private static final String ALGORITHM = "HmacSHA256";
  private static final int KEY_BYTES = 32;

  private final SecretKeySpec key;
  private final Cache<String, byte[]> tags =
      Caffeine.newBuilder()
          .maximumSize(MAX_HASHES)
          .expireAfterWrite(LIFETIME)
          .scheduler(Scheduler.systemScheduler())
          .build();

  FreshHashes(SecureRandom random) {
    var bytes = new byte[KEY_BYTES];
    random.nextBytes(bytes);
    this.key = new SecretKeySpec(bytes, ALGORITHM);
  }

  void add(Secret password, String hash) {
    tags.put(hash, tag(password, hash));
  }

  /** Forgets the hash, whatever the answer. */
  boolean take(Secret password, String hash) {
    var tag = tags.asMap().remove(hash);
    return tag != null && MessageDigest.isEqual(tag, tag(password, hash));
  }

  private byte[] tag(Secret password, String hash) {
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(key);
      return mac.doFinal((hash + "\n" + password.value()).getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
  }
}
