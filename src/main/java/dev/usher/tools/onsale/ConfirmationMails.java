package dev.usher.tools.onsale;

import dev.usher.mail.transport.MailDirectory;
import dev.usher.mail.transport.MimeReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the confirmation links in the mail directory of a local cluster. Thread-safe. */
final class ConfirmationMails {
  private static final Pattern LINK = Pattern.compile("/account/confirm#(\\S+)");

  private final MailDirectory directory;
  private final Set<Path> read = new HashSet<>();
  private final Map<String, String> tokens = new HashMap<>();

  ConfirmationMails(Path directory) {
    this.directory = new MailDirectory(directory);
  }

  /** Empty until the mail has come. */
  synchronized Optional<String> confirmationToken(String email) {
    directory.files().stream().filter(read::add).forEach(this::open);
    return Optional.ofNullable(tokens.get(email));
  }

  private void open(Path file) {
    try (var eml = Files.newInputStream(file)) {
      var mail = MimeReader.read(eml);
      LINK.matcher(mail.text()).results().forEach(link -> tokens.put(mail.to(), link.group(1)));
    } catch (IOException deleted) {
      // The directory keeps only the newest mails.
    }
  }
}
