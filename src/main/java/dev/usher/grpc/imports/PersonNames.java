package dev.usher.grpc.imports;

import com.google.common.base.Splitter;
import dev.usher.upload.table.WordList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;

/** Compares the names in imported lines. Case, accents and the order of words do not matter. */
final class PersonNames {
  private PersonNames() {}

  /** Equal for "Ann Lee" and "LEE, Ann". */
  static String key(String name) {
    return String.join(" ", words(name));
  }

  /** Whether both are names, and have no word in common. */
  static boolean areUnrelated(String one, String other) {
    return !one.isEmpty()
        && !other.isEmpty()
        && !one.equals(other)
        && Collections.disjoint(new HashSet<>(words(one)), words(other));
  }

  private static List<String> words(String name) {
    return Splitter.on(' ')
        .omitEmptyStrings()
        .splitToStream(WordList.plain(name))
        .sorted()
        .toList();
  }
}
