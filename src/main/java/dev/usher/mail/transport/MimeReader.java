package dev.usher.mail.transport;

import com.google.protobuf.ByteString;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** Reads what {@link MimeWriter} wrote. */
public final class MimeReader {
  private static final Session SESSION = MimeWriter.session(true);

  private final List<Mail.Attachment> attachments = new ArrayList<>();
  private String text = "";
  private String html = "";

  private MimeReader() {}

  /**
   * @throws IOException also if it is no such mail
   */
  public static Mail read(InputStream eml) throws IOException {
    try {
      var message = new MimeMessage(SESSION, eml);
      var parts = new MimeReader();
      parts.collect(message);
      var from = (InternetAddress) message.getFrom()[0];
      var replyTo = message.getHeader("Reply-To", ",");
      return new Mail(
          message.getMessageID().replaceAll("^<|@.*", ""),
          new Mail.Sender(from.getPersonal(), from.getAddress(), replyTo == null ? "" : replyTo),
          message.getRecipients(Message.RecipientType.TO)[0].toString(),
          message.getSubject(),
          parts.text,
          parts.html,
          List.copyOf(parts.attachments));
    } catch (MessagingException | RuntimeException e) {
      throw new IOException("not a mail of Usher", e);
    }
  }

  private void collect(Part part) throws MessagingException, IOException {
    if (part.isMimeType("multipart/*")) {
      var children = (Multipart) part.getContent();
      for (int i = 0; i < children.getCount(); i++) {
        collect(children.getBodyPart(i));
      }
      return;
    }
    var content = ByteString.readFrom(part.getInputStream());
    if (part.getFileName() != null) {
      attachments.add(
          new Mail.Attachment(
              part.getFileName(),
              new ContentType(part.getContentType()).getBaseType(),
              content,
              Part.INLINE.equals(part.getDisposition())));
    } else if (part.isMimeType("text/html")) {
      html = content.toStringUtf8().replace("\r\n", "\n");
    } else {
      text = content.toStringUtf8().replace("\r\n", "\n");
    }
  }
}
