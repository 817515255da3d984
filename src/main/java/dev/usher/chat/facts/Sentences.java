package dev.usher.chat.facts;

import dev.usher.chat.language.ReplyId;
import java.util.List;

/** The sentences of one language. */
public interface Sentences {
  /** {@code variables} are names, each followed by its value. */
  String text(ReplyId reply, String... variables);

  /** "1, 2 and 3". */
  String join(List<String> items);
}
