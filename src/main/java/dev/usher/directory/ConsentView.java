package dev.usher.directory;

import com.google.common.hash.Hashing;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.ConsentRecord;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** The consents to the newsletter. Live, as {@link AccountDirectoryView} is. */
public interface ConsentView {
  /** The key of an address in lower case. Unlike the address, it is not erased. */
  static String hash(String email) {
    return Hashing.sha256().hashString(email, StandardCharsets.UTF_8).toString();
  }

  Optional<ConsentRecord> find(String email);

  /**
   * That of the user's address. Anybody can type an address, so the user must have confirmed it, or
   * have asked for this consent.
   */
  default Optional<ConsentRecord> of(User user) {
    return find(user.email())
        .filter(row -> user.emailConfirmed() || row.getUserId().equals(user.userId()));
  }

  /** The next ones by hash; the first for an empty one. */
  List<ConsentRecord> after(String hash, int limit);

  /** Empty for an erased one. */
  String wording(ConsentRecord row);
}
