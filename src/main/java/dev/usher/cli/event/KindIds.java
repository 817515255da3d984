package dev.usher.cli.event;

import dev.usher.text.Names;
import java.util.List;

/** The ids of kinds of ticket as people type them: Ermäßigt is {@code ermassigt}. */
public final class KindIds {
  private static final int MAX_LENGTH = 63;

  private KindIds() {}

  /** An id stays as it is, and so does a name that has no id: the node says what is wrong. */
  public static String of(String typed) {
    var id = Names.id(typed, MAX_LENGTH);
    return id.isEmpty() || typed.matches("[a-z0-9-]+") ? typed : id;
  }

  public static List<String> of(List<String> typed) {
    return typed.stream().map(KindIds::of).toList();
  }
}
