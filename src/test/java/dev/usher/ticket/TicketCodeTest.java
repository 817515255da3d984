package dev.usher.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.ticket.TicketCode.Forged;
import dev.usher.ticket.TicketCode.Genuine;
import dev.usher.ticket.TicketCode.Unreadable;
import java.math.BigInteger;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TicketCodeTest {
  private static final TicketSigner SIGNER = TicketSigner.generate(new Random(1));
  private static final TicketCode TICKET =
      new TicketCode("hamlet", "b00112233445566778899aabbccddeeff", "stalls-a-1");

  @Test
  void aCodeNamesItsTicketAndFitsIntoASmallQrCode() {
    var code = TICKET.sign(SIGNER);

    assertThat(verify(code)).isEqualTo(new Genuine(TICKET));
    // Alphanumeric mode, version 6-M: 41 × 41 modules.
    assertThat(code).matches("[0-9A-Z]{1,154}");
    assertThat(TICKET.sign(SIGNER)).isEqualTo(code);
  }

  @Test
  void issue0HasFormat1AndLaterOnesFormat2() {
    var later = new TicketCode("hamlet", TICKET.bookingId(), "stalls-a-1", 300);
    var booking = TICKET.bookingId().substring(1);
    var seat = "68616d6c65742f7374616c6c732d612d31";

    assertThat(signedBytes(TICKET)).isEqualTo("01" + booking + seat);
    assertThat(signedBytes(later)).isEqualTo("02" + booking + "012c" + seat);
    assertThat(verify(later.sign(SIGNER))).isEqualTo(new Genuine(later));
  }

  private static String signedBytes(TicketCode ticket) {
    byte[] code = new BigInteger(ticket.sign(SIGNER), 36).toByteArray();
    return HexFormat.of().formatHex(code, 0, code.length - TicketSigner.SIGNATURE_BYTES);
  }

  @Test
  void everySeatIdSurvivesTheCode() {
    for (var seatId : List.of("A-1", "Parkett/links/7", "Süd ~ 12", "é".repeat(128))) {
      var ticket = new TicketCode("e".repeat(63), TICKET.bookingId(), seatId);
      assertThat(verify(ticket.sign(SIGNER))).isEqualTo(new Genuine(ticket));
    }
  }

  @Test
  void typedCodesMayHaveSpacesAndLowerCaseLetters() {
    var typed = TICKET.sign(SIGNER).toLowerCase(Locale.ROOT).replaceAll("(.{5})", "$1 ");

    assertThat(verify(typed)).isEqualTo(new Genuine(TICKET));
  }

  @Test
  void aChangedCharacterMakesItInvalid() {
    var code = TICKET.sign(SIGNER);
    for (int i = 1; i < code.length(); i++) {
      char other = code.charAt(i) == 'A' ? 'B' : 'A';
      assertThat(verify(code.substring(0, i) + other + code.substring(i + 1)))
          .as("character %s", i)
          .isInstanceOfAny(Forged.class, Unreadable.class);
    }
  }

  @Test
  void theKeyOfAnotherClusterDoesNotCount() {
    var other = TicketSigner.generate(new Random(2));

    assertThat(verify(TICKET.sign(other))).isEqualTo(new Forged());
    assertThat(
            TicketCode.verify(TICKET.sign(other), List.of(SIGNER.publicKey(), other.publicKey())))
        .isEqualTo(new Genuine(TICKET));
    assertThat(TicketCode.verify(TICKET.sign(SIGNER), List.of())).isEqualTo(new Forged());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "-1", "https://example.org/", "HELLO", "ABC١"})
  void otherTextIsUnreadable(String text) {
    assertThat(verify(text)).isEqualTo(new Unreadable());
    assertThat(verify("Z".repeat(5_000))).isEqualTo(new Unreadable());
  }

  /** So that others can verify tickets with what their platform has. */
  @Test
  void theSignatureIsStandardEd25519() throws Exception {
    byte[] code = new BigInteger(TICKET.sign(SIGNER), 36).toByteArray();
    var x509 = HexFormat.of().parseHex("302a300506032b6570032100" + hex(SIGNER.publicKey()));
    var signature = Signature.getInstance("Ed25519");

    signature.initVerify(
        KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(x509)));
    signature.update(code, 0, code.length - 64);

    assertThat(signature.verify(Arrays.copyOfRange(code, code.length - 64, code.length))).isTrue();
    assertThat(TicketSigner.of(SIGNER.privateKey()).publicKey()).isEqualTo(SIGNER.publicKey());
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  private static TicketCode.Verification verify(String text) {
    return TicketCode.verify(text, List.of(SIGNER.publicKey()));
  }
}
