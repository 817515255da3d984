package dev.usher.mail.transport;

import jakarta.mail.MessagingException;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Writes each mail as {@code ID.eml} instead of sending it, and keeps only the newest. The nodes of
 * a local cluster share one directory.
 */
public final class MailDirectory implements MailTransport {
  public static final int MAX_MAILS = 200;
  public static final long MAX_BYTES = 64 << 20;

  private final Path directory;

  public MailDirectory(Path directory) {
    this.directory = directory;
  }

  @Override
  public Connection open() {
    return new Connection() {
      @Override
      public Delivery send(Mail mail) throws RelayException {
        return write(mail);
      }

      @Override
      public void close() {
        deleteOldest();
      }
    };
  }

  private Delivery write(Mail mail) throws RelayException {
    try {
      var message = MimeWriter.write(mail);
      if (message.isEmpty()) {
        return new Delivery(Verdict.REFUSED, "553 5.1.3");
      }
      Files.createDirectories(directory);
      // A temporary file is private to its owner, and the mail has tickets and links.
      var part = Files.createTempFile(directory, "mail", ".part");
      try {
        try (var out = new BufferedOutputStream(Files.newOutputStream(part))) {
          message.get().writeTo(out);
        }
        Files.move(part, directory.resolve(mail.id() + ".eml"), StandardCopyOption.ATOMIC_MOVE);
      } finally {
        Files.deleteIfExists(part);
      }
      return Delivery.ACCEPTED;
    } catch (IOException | MessagingException e) {
      throw new RelayException("cannot write mail to " + directory + " (" + e + ")");
    }
  }

  /** Newest first. */
  public List<Path> files() {
    record Dated(File file, long timeMs) {}
    var files = directory.toFile().listFiles((parent, name) -> name.endsWith(".eml"));
    return files == null
        ? List.of()
        : Arrays.stream(files)
            .map(file -> new Dated(file, file.lastModified()))
            .sorted(Comparator.comparingLong(Dated::timeMs).thenComparing(Dated::file).reversed())
            .map(dated -> dated.file().toPath())
            .toList();
  }

  private void deleteOldest() {
    int count = 0;
    long bytes = 0;
    for (var file : files()) {
      count++;
      bytes += file.toFile().length();
      if (count > MAX_MAILS || bytes > MAX_BYTES) {
        // Another node may have deleted it.
        var unused = file.toFile().delete();
      }
    }
  }
}
