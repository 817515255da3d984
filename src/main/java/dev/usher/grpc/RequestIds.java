package dev.usher.grpc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Request ids (AIP-155): the same id has the same outcome, however often it is sent. */
public final class RequestIds {
  public static final int MAX_ID_LENGTH = 128;

  private RequestIds() {}

  /** 32 random hex digits. */
  static String random(RandomGenerator random) {
    var bytes = new byte[16];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** Separates the ids of different users and methods. */
  public static String idempotencyKey(String userId, String method, String requestId) {
    return userId + "/" + method + "/" + requestId;
  }

  /**
   * SHA-256 of several texts. Each is preceded by its length, so the boundaries affect the hash.
   */
  public static byte[] sha256(String... parts) {
    try {
      var sha256 = MessageDigest.getInstance("SHA-256");
      for (var part : parts) {
        byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
        sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).flip());
        sha256.update(bytes);
      }
      return sha256.digest();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
