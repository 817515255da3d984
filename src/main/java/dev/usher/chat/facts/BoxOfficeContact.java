package dev.usher.chat.facts;

import dev.usher.chat.language.ReplyId;
import dev.usher.chat.understanding.PhraseMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How buyers reach the box office. What the house has not set is empty. */
public record BoxOfficeContact(String telephone, String email, String hours) {
  public static final BoxOfficeContact NONE = new BoxOfficeContact("", "", "");

  /**
   * Adds the contact, once, after the first line that sends the user to the box office.
   *
   * @param referrals the phrases by which replies do that
   */
  public String addTo(String reply, Set<String> referrals, Sentences sentences) {
    String contact = describe(sentences);
    if (contact.isEmpty() || reply.contains(contact)) {
      return reply;
    }
    var lines = new ArrayList<>(reply.lines().toList());
    for (int i = 0; i < lines.size(); i++) {
      if (new PhraseMatcher(lines.get(i), List.of()).has(referrals)) {
        lines.add(i + 1, contact);
        return String.join("\n", lines);
      }
    }
    return reply;
  }

  private String describe(Sentences sentences) {
    String ways =
        Stream.concat(Stream.of(telephone, email), hours.lines())
            .map(String::strip)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" · "));
    return ways.isEmpty() ? "" : sentences.text(ReplyId.BOX_OFFICE_CONTACT, ways);
  }
}
