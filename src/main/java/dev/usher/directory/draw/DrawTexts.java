package dev.usher.directory.draw;

import java.util.HexFormat;

/**
 * The texts of a room that are hashed or signed. Buyers keep them, so they never change.
 *
 * @param chainHash empty without a beacon
 * @param round 0 without a beacon
 */
public record DrawTexts(String roomId, String chainHash, long round) {
  public String stub(int number, String pseudonym, boolean isLate) {
    return signed("usher-stub", number + "/" + pseudonym + (isLate ? "/late" : "/draw"));
  }

  public String seal(int count, String listHash) {
    return signed("usher-seal", count + "/" + listHash);
  }

  private String signed(String kind, String rest) {
    return kind + "/" + roomId + "/" + chainHash + "/" + round + "/" + rest;
  }

  public static String pseudonym(long value) {
    return HexFormat.of().toHexDigits(value);
  }

  /**
   * @param pseudonyms of the entries from number 1 on
   */
  public static String list(long[] pseudonyms) {
    return lines(1, pseudonyms);
  }

  /** A part of the list. */
  public static String lines(int firstNumber, long[] pseudonyms) {
    var text = new StringBuilder();
    for (int i = 0; i < pseudonyms.length; i++) {
      text.append(line(firstNumber + i, pseudonyms[i]));
    }
    return text.toString();
  }

  public static String line(int number, long pseudonym) {
    return number + " " + pseudonym(pseudonym) + "\n";
  }
}
