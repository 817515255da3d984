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
 *    1  format: 1 for issue 0, otherwise 2
 *   16  booking: its id without the letter b
 *    2  issue, big-endian; only in format 2
 *    n  EVENT/SEAT in UTF-8
 *   64  Ed25519 signature of the bytes before
 * </pre>
 *
 * @param issue 0 as sold; a transfer or reissue gives the ticket a higher one
 */
public record TicketCode(String eventId, String bookingId, String seatId, int issue) {
  private static final int FORMAT = 1;
  private static final int FORMAT_WITH_ISSUE = 2;
  private static final int BOOKING_BYTES = 16;
  private static final int HEADER_BYTES = 1 + BOOKING_BYTES;
  private static final Pattern BOOKING_ID = Pattern.compile("b[0-9a-f]{32}");
  private static final int RADIX = 36;

  /** Allows for the longest possible ids. */
  private static final int MAX_CHARACTERS = 1_500;

  private static final Pattern TEXT = Pattern.compile("[0-9A-Z]{1," + MAX_CHARACTERS + "}");

  public TicketCode {
    if (issue < 0 || issue > Character.MAX_VALUE) {
      throw new IllegalArgumentException("not the number of an issue: " + issue);
    }
  }

  /** As it was sold. */
  public TicketCode(String eventId, String bookingId, String seatId) {
    this(eventId, bookingId, seatId, 0);
  }

  /** The result of {@link #verify}. */
  public sealed interface Verification {}

  /**
   * Issued by the cluster. Only the cluster knows whether it was cancelled, replaced or redeemed
   * since.
   */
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
    int format = issue == 0 ? FORMAT : FORMAT_WITH_ISSUE;
    int length = seatOffset(format) + seat.length;
    var buffer =
        ByteBuffer.allocate(length + TicketSigner.SIGNATURE_BYTES)
            .put((byte) format)
            .put(HexFormat.of().parseHex(bookingId, 1, bookingId.length()));
    if (issue > 0) {
      buffer.putChar((char) issue);
    }
    byte[] code = buffer.put(seat).array();
    signer.sign(code, length);
    return new BigInteger(code).toString(RADIX).toUpperCase(Locale.ROOT);
  }

  /**
   * Verifies a scanned or typed code; case and spaces do not matter. Nor does it matter if Y and Z
   * are swapped, as when a hand scanner types for a US keyboard into a German one.
   *
   * @param publicKeys of the cluster
   */
  public static Verification verify(String text, List<byte[]> publicKeys) {
    var characters = text.replaceAll("\\s", "").toUpperCase(Locale.ROOT);
    if (!TEXT.matcher(characters).matches()) {
      return new Unreadable();
    }
    var asTyped = verifyExactly(characters, publicKeys);
    if (asTyped instanceof Genuine) {
      return asTyped;
    }
    var swapped = characters.replace('Y', 'y').replace('Z', 'Y').replace('y', 'Z');
    return verifyExactly(swapped, publicKeys) instanceof Genuine genuine ? genuine : asTyped;
  }

  private static Verification verifyExactly(String characters, List<byte[]> publicKeys) {
    byte[] code = new BigInteger(characters, RADIX).toByteArray();
    int length = code.length - TicketSigner.SIGNATURE_BYTES;
    if ((code[0] != FORMAT && code[0] != FORMAT_WITH_ISSUE) || length <= seatOffset(code[0])) {
      return new Unreadable();
    }
    return publicKeys.stream().anyMatch(key -> TicketSigner.verify(key, code, length))
        ? read(code, length).<Verification>map(Genuine::new).orElseGet(Unreadable::new)
        : new Forged();
  }

  private static int seatOffset(int format) {
    return format == FORMAT ? HEADER_BYTES : HEADER_BYTES + Character.BYTES;
  }

  private static Optional<TicketCode> read(byte[] code, int length) {
    int offset = seatOffset(code[0]);
    var seat = new String(code, offset, length - offset, StandardCharsets.UTF_8);
    int slash = seat.indexOf('/');
    return slash < 0
        ? Optional.empty()
        : Optional.of(
            new TicketCode(
                seat.substring(0, slash),
                "b" + HexFormat.of().formatHex(code, 1, HEADER_BYTES),
                seat.substring(slash + 1),
                code[0] == FORMAT ? 0 : ByteBuffer.wrap(code).getChar(HEADER_BYTES)));
  }
}
