package dev.usher.chat.facts;

import dev.usher.chat.language.ReplyId;
import java.util.List;

/** The sentences of one language. */
public interface Sentences {
  /** {@code values} are those of the reply's variables. */
  String text(ReplyId reply, String... values);

  /** "1, 2 and 3". */
  String join(List<String> items);
}
