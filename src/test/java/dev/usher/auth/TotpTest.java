package dev.usher.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.TestRandom;
import dev.usher.auth.AuthActorMessages.Secret;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotpTest {
  private static final ByteString SECRET = ByteString.copyFromUtf8("12345678901234567890");

  /** RFC 6238, appendix B: the last six of eight digits. */
  @ParameterizedTest
  @CsvSource({
    "59, 287082",
    "1111111109, 081804",
    "1111111111, 050471",
    "1234567890, 005924",
    "2000000000, 279037",
    "20000000000, 353130"
  })
  void theCodesAreThoseOfTheStandard(long seconds, String code) {
    assertThat(Totp.code(SECRET, seconds * 1000 / Totp.STEP_MS)).isEqualTo(code);
  }

  @Test
  void aCodeIsValidOneStepEarlierAndLater() {
    long now = 1_767_225_600_000L;
    long step = now / Totp.STEP_MS;
    var code = Totp.code(SECRET, step);

    assertThat(Totp.stepOf(SECRET, code, now)).contains(step);
    assertThat(Totp.stepOf(SECRET, code, now - Totp.STEP_MS)).contains(step);
    assertThat(Totp.stepOf(SECRET, code, now + Totp.STEP_MS)).contains(step);
    assertThat(Totp.stepOf(SECRET, code, now + 2 * Totp.STEP_MS)).isEmpty();
    assertThat(Totp.stepOf(SECRET, "12345", now)).isEmpty();
  }

  @Test
  void aSecretIsReadAsItIsShown() {
    var secret = Totp.newSecret(TestRandom.of("secrets"));

    assertThat(Totp.decode(secret)).map(ByteString::size).contains(20);
    assertThat(Totp.decode(new Secret("not base32"))).isEmpty();
    assertThat(Totp.uri(secret, "ann@example.org"))
        .isEqualTo(
            "otpauth://totp/Usher:ann%40example.org?secret=" + secret.value() + "&issuer=Usher");
  }

  @Test
  void aRecoveryCodeMayBeTypedWithoutHyphensAndInLowerCase() {
    var code = Totp.newRecoveryCodes(TestRandom.of("secrets")).getFirst();

    assertThat(code.value()).matches("([A-Z2-7]{4}-){3}[A-Z2-7]{4}");
    assertThat(
            Totp.recoveryDigest(
                new Secret(code.value().replace("-", " ").toLowerCase(Locale.ROOT))))
        .isEqualTo(Totp.recoveryDigest(code));
  }
}
