package dev.usher.directory.draw;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.IntStream;

/**
 * The lots of one draw. The list of entrants is not an input, so changing it moves nobody's lot.
 *
 * @param randomness 64 hexadecimal digits in lower case
 */
public record Lots(String randomness, String roomId) {
  /** SHA-256 of {@code RANDOMNESS/ROOM/NUMBER}. */
  public byte[] of(int number) {
    return sha256(randomness + "/" + roomId + "/" + number);
  }

  public String hexOf(int number) {
    return HexFormat.of().formatHex(of(number));
  }

  /** The numbers 1 to {@code count}, lowest lot first. */
  public int[] order(int count) {
    var lots = IntStream.rangeClosed(1, count).mapToObj(this::of).toList();
    return IntStream.rangeClosed(1, count)
        .boxed()
        .sorted((a, b) -> Arrays.compareUnsigned(lots.get(a - 1), lots.get(b - 1)))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  public static byte[] sha256(String text) {
    return sha256(text.getBytes(StandardCharsets.UTF_8));
  }

  public static byte[] sha256(byte[] bytes) {
    return newSha256().digest(bytes);
  }

  public static MessageDigest newSha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
