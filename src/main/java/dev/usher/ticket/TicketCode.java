package dev.usher.ticket;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The content of a ticket's code. Its text is a number in base 36, because a QR code holds digits
 * and upper-case letters in two thirds of the space of other text. The bytes of the number:
 *
 * <pre>
 *    1  format, always 1
 *   16  booking: its id without the letter b
 *    n  EVENT/SEAT in UTF-8
 *   64  Ed25519 signature of the bytes before
 * </pre>
 */
public record TicketCode(String eventId, String bookingId, String seatId) {
  private static final int FORMAT = 1;
  private static final int BOOKING_BYTES = 16;
  private static final int HEADER_BYTES = 1 + BOOKING_BYTES;
  private static final Pattern BOOKING_ID = Pattern.compile("b[0-9a-f]{32}");
  private static final int RADIX = 36;

  /** Allows for the longest possible ids. */
  private static final int MAX_CHARACTERS = 1_500;

  private static final Pattern TEXT = Pattern.compile("[0-9A-Z]{1," + MAX_CHARACTERS + "}");

  /** The result of {@link #verify}. */
  public sealed interface Verification {}

  /** Issued by the cluster. Only the cluster knows whether it was cancelled or redeemed since. */
  public record Genuine(TicketCode ticket) implements Verification {}

  /** Signed with none of the keys: fabricated, altered, or from another cluster. */
  public record Forged() implements Verification {}

  /** Not the text of a ticket, or only a part of it. */
  public record Unreadable() implements Verification {}

  /** The text for the QR code. The same ticket always yields the same text. */
  public String sign(TicketSigner signer) {
    if (!BOOKING_ID.matcher(bookingId).matches()) {
      throw new IllegalArgumentException("not the id of a booking: " + bookingId);
    }
    byte[] seat = (eventId + "/" + seatId).getBytes(StandardCharsets.UTF_8);
    int length = HEADER_BYTES + seat.length;
    byte[] code =
        ByteBuffer.allocate(length + TicketSigner.SIGNATURE_BYTES)
            .put((byte) FORMAT)
            .put(HexFormat.of().parseHex(bookingId, 1, bookingId.length()))
            .put(seat)
            .array();
    signer.sign(code, length);
    return new BigInteger(code).toString(RADIX).toUpperCase(Locale.ROOT);
  }

  /**
   * Verifies a scanned or typed code; case and spaces do not matter.
   *
   * @param publicKeys of the cluster
   */
  public static Verification verify(String text, List<byte[]> publicKeys) {
    var characters = text.replaceAll("\\s", "").toUpperCase(Locale.ROOT);
    if (!TEXT.matcher(characters).matches()) {
      return new Unreadable();
    }
    byte[] code = new BigInteger(characters, RADIX).toByteArray();
    int length = code.length - TicketSigner.SIGNATURE_BYTES;
    if (length <= HEADER_BYTES || code[0] != FORMAT) {
      return new Unreadable();
    }
    return publicKeys.stream().anyMatch(key -> TicketSigner.verify(key, code, length))
        ? read(code, length).<Verification>map(Genuine::new).orElseGet(Unreadable::new)
        : new Forged();
  }

  private static Optional<TicketCode> read(byte[] code, int length) {
    var seat = new String(code, HEADER_BYTES, length - HEADER_BYTES, StandardCharsets.UTF_8);
    int slash = seat.indexOf('/');
    return slash < 0
        ? Optional.empty()
        : Optional.of(
            new TicketCode(
                seat.substring(0, slash),
                "b" + HexFormat.of().formatHex(code, 1, HEADER_BYTES),
                seat.substring(slash + 1)));
  }
}
