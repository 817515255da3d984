package dev.usher.auth;

import com.google.protobuf.ByteString;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.directory.proto.AccountState;
import dev.usher.directory.proto.CheckedCredentials;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.util.encoders.Base32;

/**
 * Time-based one-time codes (RFC 6238), with the parameters that every authenticator app supports:
 * HMAC-SHA-1, six digits, 30 s. Recovery codes replace them when the device is lost.
 */
final class Totp {
  static final long STEP_MS = 30_000;

  private static final String ALGORITHM = "HmacSHA1";
  private static final int MODULUS = 1_000_000;

  /** RFC 4226 §4 recommends 160 bits. */
  private static final int SECRET_BYTES = 20;

  /** Codes this many steps before or after the current step are accepted, for clock skew. */
  private static final int TOLERATED_STEPS = 1;

  private static final Pattern CODE = Pattern.compile("[0-9]{6}");
  private static final Pattern BASE32 = Pattern.compile("[A-Z2-7]{32}");

  private static final int RECOVERY_CODES = 10;

  /** In base32, 16 characters. Too long to guess, so a plain digest is enough. */
  private static final int RECOVERY_CODE_BYTES = 10;

  private Totp() {}

  static Secret newSecret(SecureRandom random) {
    return new Secret(base32(random, SECRET_BYTES));
  }

  /** The bytes of a secret; empty if its format differs from that of {@link #newSecret}. */
  static Optional<ByteString> decode(Secret secret) {
    return BASE32.matcher(secret.value()).matches()
        ? Optional.of(ByteString.copyFrom(Base32.decode(secret.value())))
        : Optional.empty();
  }

  /** For QR codes, as authenticator apps read them. */
  static String uri(Secret secret, String email) {
    var label = URLEncoder.encode(email, StandardCharsets.UTF_8).replace("+", "%20");
    return "otpauth://totp/Usher:" + label + "?secret=" + secret.value() + "&issuer=Usher";
  }

  /** The time step of the code if it is valid at this time. */
  static Optional<Long> stepOf(ByteString secret, String code, long timeMs) {
    if (!CODE.matcher(code).matches()) {
      return Optional.empty();
    }
    long current = timeMs / STEP_MS;
    return LongStream.rangeClosed(current - TOLERATED_STEPS, current + TOLERATED_STEPS)
        .boxed()
        .filter(step -> code(secret, step).equals(code))
        .findFirst();
  }

  static String code(ByteString secret, long step) {
    byte[] hash;
    try {
      var mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.toByteArray(), ALGORITHM));
      hash = mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + ALGORITHM, e);
    }
    // Dynamic truncation, RFC 4226 §5.3.
    int offset = hash[hash.length - 1] & 0xf;
    int number = ByteBuffer.wrap(hash).getInt(offset) & 0x7fff_ffff;
    return String.format(Locale.ROOT, "%06d", number % MODULUS);
  }

  /** Records the verified code in {@code checked}. False if it is not valid for the account. */
  static boolean check(
      AccountState account, Secret code, long timeMs, CheckedCredentials.Builder checked) {
    var typed = normalize(code);
    var step = stepOf(account.getTotpSecret(), typed, timeMs);
    if (step.isPresent()) {
      checked.setTotpStep(step.get());
      return step.get() > account.getTotpStep();
    }
    var digest = digest(new Secret(typed));
    checked.setRecoveryCodeSha256(digest);
    return account.getRecoveryCodeSha256List().contains(digest);
  }

  static List<Secret> newRecoveryCodes(SecureRandom random) {
    return Stream.generate(
            () -> new Secret(base32(random, RECOVERY_CODE_BYTES).replaceAll("(.{4})(?!$)", "$1-")))
        .limit(RECOVERY_CODES)
        .toList();
  }

  static ByteString recoveryDigest(Secret recoveryCode) {
    return digest(new Secret(normalize(recoveryCode)));
  }

  private static ByteString digest(Secret normalized) {
    return ByteString.copyFrom(CredentialFormat.digest(normalized).unsafeArray());
  }

  private static String normalize(Secret code) {
    return code.value().replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
  }

  private static String base32(SecureRandom random, int count) {
    var bytes = new byte[count];
    random.nextBytes(bytes);
    return Base32.toBase32String(bytes);
  }
}
