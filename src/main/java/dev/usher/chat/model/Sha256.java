package dev.usher.chat.model;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import java.nio.charset.StandardCharsets;

/** SHA-256 as 64 hexadecimal digits. */
public final class Sha256 {
  private Sha256() {}

  static String ofBytes(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes).toString();
  }

  /** The hash of several texts. Their lengths count, so ("a", "bc") and ("ab", "c") differ. */
  public static String ofTexts(String... texts) {
    var sha256 = Hashing.sha256().newHasher();
    for (var text : texts) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      sha256.putBytes(Ints.toByteArray(bytes.length)).putBytes(bytes);
    }
    return sha256.hash().toString();
  }
}
