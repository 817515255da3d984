package dev.usher.directory;

import dev.usher.directory.AccountDirectoryView.User;
import java.util.Optional;
import java.util.TreeSet;

/** Finds guests and accounts by the keys in their {@code ImportMarks}. */
final class ImportKeys {
  /** Each entry is a key, a line break and a user's id. */
  private final TreeSet<String> entries = new TreeSet<>();

  void add(User user) {
    user.account()
        .getImportMarks()
        .getKeysList()
        .forEach(key -> entries.add(entry(key, user.userId())));
  }

  void remove(User user) {
    user.account()
        .getImportMarks()
        .getKeysList()
        .forEach(key -> entries.remove(entry(key, user.userId())));
  }

  /** Returns the lowest id among the users with this key. */
  Optional<String> find(String key) {
    var prefix = entry(key, "");
    return Optional.ofNullable(entries.ceiling(prefix))
        .filter(entry -> entry.startsWith(prefix))
        .map(entry -> entry.substring(prefix.length()));
  }

  void clear() {
    entries.clear();
  }

  private static String entry(String key, String userId) {
    return key + "\n" + userId;
  }
}
