package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.usher.environment.Environment;
import dev.usher.text.Characters;
import dev.usher.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * All that a restore needs: where the copy is, and its key. It is printed, so it must also be
 * readable after somebody has typed it in again.
 *
 * @param target an absolute directory, or {@code https://HOST/BUCKET[/FOLDER]}
 * @param region empty for a directory, like the two credentials
 * @param key 64 hexadecimal digits
 */
public record RecoverySheet(
    String target, String region, String accessKeyId, String secretKey, String key) {
  private static final int KEY_DIGITS = 64;
  private static final int CHECK_DIGITS = 4;
  public static final String DEFAULT_REGION = "us-east-1";
  private static final Pattern BUCKET =
      Pattern.compile("https?://[A-Za-z0-9.-]+(:\\d{1,5})?(/\\w[\\w.-]*)+");
  private static final Pattern LINE =
      Pattern.compile(
          "(?i)(target|region|access\\h+key\\h+id|secret\\h+key|encryption\\h+key)\\h*[:=](.*)");

  /**
   * @throws IllegalArgumentException with a message for the operator
   */
  public RecoverySheet {
    target = target.strip().replaceFirst("(?<=.)/+$", "");
    if (!target.startsWith("/")) {
      if (!BUCKET.matcher(target).matches()) {
        throw new IllegalArgumentException(
            "the target must be an absolute directory, or https://HOST/BUCKET with the bucket's"
                + " name after the host (docs/operating/buckets.md)");
      }
      if (!accessKeyId.matches("[!-~]+") || !secretKey.matches("[!-~]+")) {
        throw new IllegalArgumentException(
            "a bucket needs an access key id and a secret key, without spaces");
      }
      region = region.isEmpty() ? DEFAULT_REGION : region;
    }
  }

  /** Creates a sheet with a new random key. */
  public static RecoverySheet create(
      String target, String region, String accessKeyId, String secretKey) {
    var key = new byte[KEY_DIGITS / 2];
    Environment.system().random().nextBytes(key);
    return new RecoverySheet(target, region, accessKeyId, secretKey, HexFormat.of().formatHex(key));
  }

  public RecoverySheet withTarget(
      String newTarget, String newRegion, String newAccessKeyId, String newSecretKey) {
    return new RecoverySheet(newTarget, newRegion, newAccessKeyId, newSecretKey, key);
  }

  /**
   * @throws IOException that names the file and what is wrong with it, and never a secret
   */
  public static RecoverySheet read(Path file) throws IOException {
    if (!Files.isReadable(file)) {
      throw new IOException("cannot read the recovery sheet " + file);
    }
    try {
      return parse(TextFiles.read(file, TextFiles.MAX_SECRET_BYTES));
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(file + ": " + e.getMessage());
    }
  }

  static RecoverySheet parse(String text) {
    var values = new HashMap<String, String>();
    for (var line :
        text.lines().map(Characters::trim).map(LINE::matcher).filter(Matcher::matches).toList()) {
      var label = line.group(1).toLowerCase(Locale.ROOT).replaceAll("\\h+", " ");
      // The key has two lines, so that no printer cuts it off.
      if (values.containsKey(label) && !label.equals("encryption key")) {
        throw new IllegalArgumentException("the sheet has two lines '" + label + ":'");
      }
      values.merge(label, Characters.trim(line.group(2)), String::concat);
    }
    if (!values.containsKey("target")) {
      throw new IllegalArgumentException("not a recovery sheet: it has no line 'Target:'");
    }
    return new RecoverySheet(
        values.get("target"),
        values.getOrDefault("region", ""),
        values.getOrDefault("access key id", ""),
        values.getOrDefault("secret key", ""),
        parseKey(values.getOrDefault("encryption key", "")));
  }

  private static String parseKey(String typed) {
    var digits =
        typed
            .toLowerCase(Locale.ROOT)
            .replaceAll("[\\h\\p{Pd}]", "")
            .replace('o', '0')
            .replaceAll("[il]", "1");
    if (digits.length() != KEY_DIGITS + CHECK_DIGITS) {
      throw new IllegalArgumentException(
          "the two lines 'Encryption key:' must have "
              + (KEY_DIGITS + CHECK_DIGITS)
              + " characters together, not "
              + digits.length());
    }
    var key = digits.substring(0, KEY_DIGITS);
    if (!withCheck(key).equals(digits)) {
      throw new IllegalArgumentException(
          "the encryption key has a typing error; compare it with the paper");
    }
    return key;
  }

  private static String withCheck(String key) {
    var crc = new CRC32C();
    crc.update(key.getBytes(UTF_8));
    return key + HexFormat.of().toHexDigits(crc.getValue(), CHECK_DIGITS);
  }

  public boolean isDirectory() {
    return target.startsWith("/");
  }

  /**
   * Whether the target is a directory on the file system of {@code data}, as the mount point of a
   * share that is not mounted is. Blocks while a share hangs.
   */
  public boolean isOnDiskOf(Path data) {
    try {
      // A FileStore would differ: systemd shows the node each writable directory as its own mount.
      return isDirectory()
          && Files.getAttribute(Path.of(target), "unix:dev")
              .equals(Files.getAttribute(data, "unix:dev"));
    } catch (IOException missing) {
      return false;
    }
  }

  /**
   * Returns a digest that differs between two places for a copy. It changes with the target and the
   * key, and when a share is mounted on the target's directory. Blocks while a share hangs.
   */
  public String targetId(Path data) {
    return Hashing.sha256().hashString(key + isOnDiskOf(data) + target, UTF_8).toString();
  }

  /** The version and the commit of this program. Only a package knows its commit. */
  private static String release() {
    try {
      return Files.readString(Path.of(System.getProperty("usher.home", ""), "release.txt")).strip();
    } catch (IOException notPackaged) {
      var version = RecoverySheet.class.getPackage().getImplementationVersion();
      return Objects.requireNonNullElse(version, "of unknown version") + " (built in a checkout)";
    }
  }

  /** Returns the sheet as a page to print, which {@link #read} can read again. */
  public String text() {
    var credentials =
        "Region:         %s\nAccess key id:  %s\nSecret key:     %s\n"
            .formatted(region, accessKeyId, secretKey);
    var groups = withCheck(key).toUpperCase(Locale.ROOT).replaceAll("(.{4})(?!$)", "$1 ");
    int middle = groups.indexOf(' ', groups.length() / 2);
    return """
    USHER RECOVERY SHEET

    Print this page and keep it safe, away from the machine. Nobody can read
    the backup without it. Anybody can read or delete the backup with it.

    Target:         %s
    %sEncryption key: %s
    Encryption key: %s

    If the machine is lost, install Usher on another one, type the labelled
    lines above into a file sheet.txt, and run as root:

        usher setup --restore sheet.txt

    If nobody there knows an operator's password:

        usher recover-operator

    To try this page on any computer:

        usher backup check --sheet sheet.txt

    This page is from Usher %s.
    Install that release or a later one. If the house has upgraded since,
    the later release wrote the copy, and you need at least that one.
    Keep the newest package, usher_*.deb, away from the machine too. Without
    it, build one from Usher's source with bin/package-deb, as the source's
    docs/operating/install.md says.
    """
        .formatted(
            target,
            isDirectory() ? "" : credentials,
            groups.substring(0, middle),
            groups.substring(middle + 1),
            release());
  }

  @Override
  public String toString() {
    return "RecoverySheet[" + target + "]";
  }
}
