package dev.usher.ticket;

import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * The Ed25519 key pair (RFC 8032) with which a cluster signs its tickets, or a waiting room its
 * stubs. Bouncy Castle signs some 15 times as fast as the JDK, and a booking may have 100 tickets.
 */
public final class TicketSigner {
  /** Length of the private key, and of the public key. */
  public static final int BYTES = Ed25519.SECRET_KEY_SIZE;

  static final int SIGNATURE_BYTES = Ed25519.SIGNATURE_SIZE;

  private final byte[] privateKey;
  private final byte[] publicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];

  private TicketSigner(byte[] privateKey) {
    if (privateKey.length != BYTES) {
      throw new IllegalArgumentException("a ticket key has " + BYTES + " bytes");
    }
    this.privateKey = privateKey;
    Ed25519.generatePublicKey(privateKey, 0, publicKey, 0);
  }

  /**
   * @param random cryptographically strong
   */
  public static TicketSigner generate(RandomGenerator random) {
    byte[] privateKey = new byte[BYTES];
    random.nextBytes(privateKey);
    return new TicketSigner(privateKey);
  }

  public static TicketSigner of(byte[] privateKey) {
    return new TicketSigner(privateKey.clone());
  }

  public byte[] privateKey() {
    return privateKey.clone();
  }

  public byte[] publicKey() {
    return publicKey.clone();
  }

  /** The signature of a text in UTF-8. */
  public byte[] sign(String text) {
    byte[] message = text.getBytes(StandardCharsets.UTF_8);
    byte[] signature = new byte[SIGNATURE_BYTES];
    Ed25519.sign(privateKey, 0, publicKey, 0, message, 0, message.length, signature, 0);
    return signature;
  }

  public static boolean verify(byte[] publicKey, String text, byte[] signature) {
    byte[] message = text.getBytes(StandardCharsets.UTF_8);
    return publicKey.length == Ed25519.PUBLIC_KEY_SIZE
        && signature.length == SIGNATURE_BYTES
        && Ed25519.verify(signature, 0, publicKey, 0, message, 0, message.length);
  }

  /** Writes the signature of the first {@code length} bytes directly after them. */
  void sign(byte[] message, int length) {
    Ed25519.sign(privateKey, 0, publicKey, 0, message, 0, length, message, length);
  }

  /** Whether the signature after the first {@code length} bytes was made with this key. */
  static boolean verify(byte[] publicKey, byte[] message, int length) {
    return publicKey.length == Ed25519.PUBLIC_KEY_SIZE
        && Ed25519.verify(message, length, publicKey, 0, message, 0, length);
  }
}
