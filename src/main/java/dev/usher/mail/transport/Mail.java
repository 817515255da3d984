package dev.usher.mail.transport;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * A finished mail to one recipient. Its texts may contain anything; {@link MimeWriter} encodes
 * them.
 *
 * @param id the part of {@code Message-ID} before the {@code @}; the same when a mail is repeated
 */
public record Mail(
    String id,
    Sender from,
    String to,
    String subject,
    String text,
    String html,
    List<Attachment> attachments) {

  /**
   * @param replyTo empty: replies go to the address
   */
  public record Sender(String name, String address, String replyTo) {}

  /**
   * @param isInline a picture that the HTML shows as {@code cid:FILE_NAME}
   */
  public record Attachment(String fileName, String type, ByteString content, boolean isInline) {}

  /** Without the address, which must not reach a log. */
  @Override
  public String toString() {
    return "Mail[" + id + "]";
  }
}
