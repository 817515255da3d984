package dev.usher.chat.conversation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.seats.proto.HoldRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reply of the assistant.
 *
 * @param id of the last sentence
 * @param missing slots that the assistant asks for
 * @param bookingName of the booking made or cancelled, or empty
 * @param rules that applied to the message
 * @param held the hold that the turn has made, if any
 */
public record DialogueReply(
    ReplyId id,
    String text,
    List<SlotId> missing,
    List<SuggestedAction> suggestions,
    String bookingName,
    List<String> rules,
    @Nullable HoldRecord held) {
  /**
   * A possible next step.
   *
   * @param text to send as the next message
   * @param rpc {@code package.Service/Method} that does the same without the assistant, or empty
   * @param arguments the fields of its request, by path
   * @param confirms whether it books or cancels what was read back; its label then has the sum
   * @param page the path of a page to open instead of sending the text; null for none
   */
  public record SuggestedAction(
      String label,
      String text,
      String rpc,
      Map<String, String> arguments,
      boolean confirms,
      @Nullable String page) {
    public SuggestedAction {
      arguments = Map.copyOf(arguments);
    }

    public static SuggestedAction ofText(String text) {
      return ofText(text, text);
    }

    public static SuggestedAction ofText(String label, String text) {
      return new SuggestedAction(label, text, "", Map.of(), false, null);
    }

    public static SuggestedAction button(String label, String text) {
      return new SuggestedAction(label, text, "", Map.of(), true, null);
    }

    /**
     * @param resourceName of a hold or a booking, which is also the path of its page
     */
    public static SuggestedAction link(String label, String resourceName) {
      return new SuggestedAction(label, "", "", Map.of(), false, "/" + resourceName);
    }

    /** Whether the text is a {@link Press}, and so no words to show. */
    @JsonIgnore
    public boolean isPress() {
      return Press.parse(text).isPresent();
    }

    public SuggestedAction withRpc(String method, Map<String, String> fields) {
      return new SuggestedAction(label, text, method, fields, confirms, page);
    }
  }

  /**
   * One fact of an order that is read back.
   *
   * @param name {@code date}, {@code tickets}, {@code seats} or {@code sum}
   * @param label of the press that changes the fact; empty like {@code text} if there is none
   * @param text of that press
   */
  public record OrderLine(String name, String value, String label, String text) {}

  public DialogueReply {
    missing = List.copyOf(missing);
    suggestions = List.copyOf(suggestions);
  }

  public static String holdName(String eventId, String holdId) {
    return "events/" + eventId + "/holds/" + holdId;
  }

  public DialogueReply withText(String other) {
    return new DialogueReply(id, other, missing, suggestions, bookingName, rules, held);
  }

  public DialogueReply withSuffix(String sentence) {
    return sentence.isEmpty() ? this : withText(text + " " + sentence);
  }

  public DialogueReply withFirstSuggestion(SuggestedAction first) {
    var all = new ArrayList<>(suggestions);
    all.addFirst(first);
    return withSuggestions(all);
  }

  public DialogueReply withPrefix(String sentence) {
    return sentence.isEmpty() ? this : withText(sentence + " " + text);
  }

  /**
   * Appends a reply that asks how to continue; its id, slots and suggestions count. Links stay.
   *
   * @param link a sentence between the two, or empty
   */
  public DialogueReply followedBy(String link, DialogueReply next) {
    return new DialogueReply(
        next.id,
        next.text.startsWith(text) ? next.text : text + "\n" + (link + " " + next.text).strip(),
        next.missing,
        withButtons(next.suggestions).suggestions,
        bookingName,
        Stream.concat(rules.stream(), next.rules.stream()).toList(),
        next.held == null ? held : next.held);
  }

  public DialogueReply missing(SlotId slot) {
    return new DialogueReply(id, text, List.of(slot), suggestions, bookingName, rules, held);
  }

  public DialogueReply withSuggestions(List<SuggestedAction> actions) {
    return new DialogueReply(id, text, missing, actions, bookingName, rules, held);
  }

  /** Replaces the suggestions, but keeps the links. */
  public DialogueReply withButtons(List<SuggestedAction> buttons) {
    var links = suggestions.stream().filter(action -> action.page() != null);
    return withSuggestions(Stream.concat(buttons.stream(), links).distinct().toList());
  }

  /** Adds the call that does the same as the first suggestion. */
  public DialogueReply withRpc(String rpc, Map<String, String> arguments) {
    if (suggestions.isEmpty()) {
      return this;
    }
    var all = new ArrayList<>(suggestions);
    all.set(0, all.getFirst().withRpc(rpc, arguments));
    return withSuggestions(all);
  }

  public DialogueReply withHeld(HoldRecord hold) {
    return new DialogueReply(id, text, missing, suggestions, bookingName, rules, hold);
  }

  public DialogueReply withBookingName(String name) {
    return new DialogueReply(id, text, missing, suggestions, name, rules, held);
  }

  /** Puts these rules before those that the reply names already. */
  public DialogueReply withRules(List<String> names) {
    var all = Stream.concat(names.stream(), rules.stream()).toList();
    return new DialogueReply(id, text, missing, suggestions, bookingName, all, held);
  }
}
