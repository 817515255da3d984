package dev.usher.e2e;

import com.google.gson.Gson;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import java.util.Map;

/**
 * Presses keys as a person or as a hand scanner. Staff pages tell them apart by the keys' time
 * stamps, so these come from a clock of its own, whatever the machine's load.
 */
final class TimedKeys {
  /** What a device makes of the keys 0 to 9 and, with Shift, A to Z of a US keyboard. */
  static final String US = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ";

  static final String GERMAN = US.replace("YZ", "ZY");
  static final String FRENCH = "à&é\"'(-è_çQBCDEFGHIJKL?NOPARSTUVZXYW";

  private static final int SHIFT = 8;

  private final CDPSession browser;

  /** An hour ahead, so that no key of Playwright's seems to belong to these. */
  private long nowMs = System.currentTimeMillis() + 3_600_000;

  TimedKeys(Page page) {
    browser = page.context().newCDPSession(page);
  }

  /** Does not wait for the page between the keys. {@code \n} is Enter. */
  void type(String text) {
    text.chars().forEach(key -> press((char) key, "", 0, 200));
  }

  /** A code of digits and capitals, and Enter. */
  void scan(String code, String layout) {
    nowMs += 1_000;
    for (char sign : code.toCharArray()) {
      boolean isDigit = Character.isDigit(sign);
      press(
          layout.charAt(US.indexOf(sign)),
          (isDigit ? "Digit" : "Key") + sign,
          isDigit ? 0 : SHIFT,
          8);
    }
    press('\n', "Enter", 0, 8);
  }

  private void press(char key, String code, int modifiers, int afterMs) {
    nowMs += afterMs;
    char sent = key == '\n' ? '\r' : key;
    var event =
        Map.of(
            "type",
            "keyDown",
            "key",
            Map.of('\n', "Enter", '\t', "Tab").getOrDefault(key, String.valueOf(key)),
            "code",
            code,
            "text",
            String.valueOf(sent),
            "windowsVirtualKeyCode",
            Character.isISOControl(sent) ? (int) sent : 0,
            "modifiers",
            modifiers,
            "timestamp",
            nowMs / 1000.0);
    browser.send("Input.dispatchKeyEvent", new Gson().toJsonTree(event).getAsJsonObject());
  }
}
