package dev.usher.chat.dialogue;

import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.Tokenizer;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.proto.KindRecord;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Recognizes a wish for reduced tickets, and describes an event's kinds. The assistant itself books
 * only at the full price: kinds are chosen at the checkout.
 */
final class ReductionHandler {
  private final ReplyFormatter formatter;
  private final Lexicon.Cues cues;

  ReductionHandler(ReplyFormatter formatter, Lexicon.Cues cues) {
    this.formatter = formatter;
    this.cues = cues;
  }

  /** The kinds that buyers can choose, besides the full price. */
  static List<KindRecord> kindsOf(Event event) {
    return event.priceList().getKindsList().stream().filter(kind -> !kind.getStaffOnly()).toList();
  }

  /**
   * Whether the message has a usual word for a reduction, or the name of a kind of these events.
   */
  boolean areAskedFor(TurnInput input, List<Event> events) {
    var names =
        events.stream()
            .flatMap(event -> kindsOf(event).stream())
            .map(kind -> String.join(" ", Tokenizer.words(name(kind))))
            .filter(name -> !name.isEmpty())
            .collect(Collectors.toSet());
    var wording = input.wording();
    return !wording.has(cues.noReduction())
        && (wording.has(cues.discounts()) || wording.has(cues.discounted()) || wording.has(names));
  }

  boolean areDeclined(TurnInput input) {
    return input.wording().has(cues.fullPrice()) || input.wording().has(cues.noReduction());
  }

  /** The slots with what the message says about kinds. */
  Form.SlotValues merge(Form.SlotValues slots, TurnInput input) {
    var events = input.catalog().performances(slots.eventIds());
    return slots.withReduction(
        areAskedFor(input, events) || (slots.reduction() && !areDeclined(input)));
  }

  /** A line for each kind, with its prices. */
  String lines(Event event) {
    return kindsOf(event).stream()
        .map(kind -> line(kind, event.currency()))
        .collect(Collectors.joining("\n"));
  }

  private String line(KindRecord kind, String currency) {
    var prices =
        kind.getPricesList().stream()
            .map(
                price ->
                    price.getCategory() + " " + formatter.price(price.getPriceMinor(), currency))
            .collect(Collectors.joining(", "));
    return formatter.text(
        ReplyId.KIND_LINE,
        name(kind),
        kind.getKindId(),
        prices,
        kind.getNeedsProof() ? formatter.text(ReplyId.KIND_PROOF) : "");
  }

  /** Precedes an offer at the full price if there are other kinds, or one was asked for. */
  String fullPriceRemark(Event event, Form.SlotValues slots) {
    var names = kindsOf(event).stream().map(ReductionHandler::name).toList();
    if (!names.isEmpty()) {
      return formatter.text(ReplyId.KINDS_EXIST, formatter.join(names));
    }
    return slots.reduction() ? formatter.text(ReplyId.NO_KINDS, event.displayName()) : "";
  }

  private static String name(KindRecord kind) {
    return kind.getDisplayName().isEmpty() ? kind.getKindId() : kind.getDisplayName();
  }
}
