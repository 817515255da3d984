package dev.usher.chat.dialogue;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.SeatPreferences;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The task of a conversation and its slot values.
 *
 * @param requestedSlot what the assistant asked for last
 * @param question the text of that question, to repeat it after an interruption; empty after a
 *     change of the language
 * @param choices the numbered options of the last list: event ids, {@code eventId/bookingId} or
 *     {@code paymentMethods/id}
 */
public record Form(
    IntentId intent,
    SlotValues slots,
    @Nullable SlotId requestedSlot,
    String question,
    List<String> choices) {
  private static final String CARDS = "paymentMethods/";

  public Form {
    choices = List.copyOf(choices);
  }

  static Form of(IntentId intent, SlotValues slots) {
    return new Form(intent, slots, null, "", List.of());
  }

  Form withRequestedSlot(SlotId slot, String words) {
    return new Form(intent, slots, slot, words, List.of());
  }

  Form withoutQuestion() {
    return new Form(intent, slots, requestedSlot, "", choices);
  }

  Form withCardChoices(List<ConfirmationRequest.SavedCard> cards, String words) {
    return withChoices(cards.stream().map(card -> CARDS + card.paymentMethodId()).toList(), words);
  }

  /** Whether the assistant asked which card to pay with. The seats stay held until the answer. */
  boolean asksForCard() {
    return !choices.isEmpty() && choices.getFirst().startsWith(CARDS);
  }

  static SlotValues withChosenCard(SlotValues slots, String choice) {
    return slots.withCard(choice.substring(CARDS.length()));
  }

  /** A list that the user may choose from, although the assistant did not ask for a choice. */
  Form withList(List<String> listed) {
    return new Form(intent, slots, requestedSlot, question, listed);
  }

  /**
   * @param number of an option, or {@code last}
   * @return empty when there is no such option
   */
  String choice(String number) {
    int place = number.equals("last") ? choices.size() : Integer.parseInt(number);
    return place >= 1 && place <= choices.size() ? choices.get(place - 1) : "";
  }

  Form withChoices(List<String> offered, String words) {
    return new Form(intent, slots, SlotId.CHOICE, words, offered);
  }

  /**
   * The slot values so far; empty or 0 where none is known.
   *
   * @param eventIds several when the name is ambiguous
   * @param seats as named by the user, for example {@code A-12}
   * @param section a section, a price category or a row
   * @param date a day, or {@code first/last}
   * @param paymentMethodId the card that the user chose
   * @param wishes about the seats
   * @param reduction whether the user asked for tickets of another kind than the full price
   */
  public record SlotValues(
      List<String> eventIds,
      int quantity,
      List<String> seats,
      String section,
      String date,
      String city,
      String venue,
      String paymentMethodId,
      SeatPreferences wishes,
      boolean reduction) {
    static final SlotValues EMPTY =
        new SlotValues(List.of(), 0, List.of(), "", "", "", "", "", SeatPreferences.NONE, false);

    /** Older nodes store no {@code wishes}. */
    public SlotValues {
      eventIds = List.copyOf(eventIds);
      seats = List.copyOf(seats);
      wishes = Objects.requireNonNullElse(wishes, SeatPreferences.NONE);
    }

    /** A mutable copy. */
    private static final class Draft {
      private List<String> eventIds;
      private int quantity;
      private List<String> seats;
      private String section;
      private String date;
      private String city;
      private String venue;
      private String paymentMethodId;
      private SeatPreferences wishes;
      private boolean reduction;

      Draft(SlotValues values) {
        eventIds = values.eventIds;
        quantity = values.quantity;
        seats = values.seats;
        section = values.section;
        date = values.date;
        city = values.city;
        venue = values.venue;
        paymentMethodId = values.paymentMethodId;
        wishes = values.wishes;
        reduction = values.reduction;
      }
    }

    private SlotValues with(Consumer<Draft> change) {
      var draft = new Draft(this);
      change.accept(draft);
      return new SlotValues(
          draft.eventIds,
          draft.quantity,
          draft.seats,
          draft.section,
          draft.date,
          draft.city,
          draft.venue,
          draft.paymentMethodId,
          draft.wishes,
          draft.reduction);
    }

    /** Newer values replace older ones, and drop those that depended on them. */
    SlotValues merge(NluResult nluResult) {
      var slots = this;
      if (!nluResult.entitiesOf(SlotId.EVENT).isEmpty()) {
        slots = slots.withEvents(nluResult.entitiesOf(SlotId.EVENT).getFirst().values());
      }
      for (var entity : nluResult.entities()) {
        slots = slots.merge(entity);
      }
      var named = nluResult.entitiesOf(SlotId.SEAT).stream().map(Entity::value).distinct().toList();
      if (!named.isEmpty()) {
        return slots.withSeats(named);
      }
      return nluResult.wishes().exist() ? slots.withWishes(nluResult.wishes()) : slots;
    }

    private SlotValues merge(Entity entity) {
      return switch (entity.slot()) {
        case QUANTITY -> withQuantity(Integer.parseInt(entity.value()));
        case SECTION -> with(draft -> draft.section = entity.value());
        case DATE -> with(draft -> draft.date = entity.value());
        case CITY -> with(draft -> draft.city = entity.value());
        case VENUE -> with(draft -> draft.venue = entity.value());
        case EVENT, SEAT, CHOICE, TIME, MONEY -> this;
      };
    }

    SlotValues withEvents(List<String> events) {
      return events.equals(eventIds)
          ? this
          : with(
              draft -> {
                draft.eventIds = events;
                draft.seats = List.of();
                draft.date = "";
                draft.city = "";
                draft.venue = "";
              });
    }

    /** Drops the named seats when their number differs. */
    SlotValues withQuantity(int number) {
      return with(
          draft -> {
            draft.quantity = number;
            draft.seats = number == seats.size() ? seats : List.of();
          });
    }

    SlotValues withSeats(List<String> named) {
      return with(
          draft -> {
            draft.quantity = named.size();
            draft.seats = named;
          });
    }

    /** Seats that were named earlier no longer count. */
    private SlotValues withWishes(SeatPreferences newer) {
      return with(
          draft -> {
            draft.wishes = wishes.merge(newer);
            draft.seats = List.of();
          });
    }

    SlotValues withSection(String name) {
      return with(draft -> draft.section = name);
    }

    SlotValues withReduction(boolean wanted) {
      return with(draft -> draft.reduction = wanted);
    }

    SlotValues withWishesInstead(SeatPreferences others) {
      return with(draft -> draft.wishes = others);
    }

    /** Resolves an ambiguous event; unlike {@link #withEvents} it keeps the other values. */
    SlotValues withEvent(String eventId) {
      return withAnyOf(List.of(eventId));
    }

    SlotValues withAnyOf(List<String> events) {
      return with(draft -> draft.eventIds = events);
    }

    /** Keeps only the seat requirements. */
    SlotValues withoutEvent() {
      return withoutPlaceAndDate()
          .with(
              draft -> {
                draft.eventIds = List.of();
                draft.seats = List.of();
              });
    }

    SlotValues withoutPlaceAndDate() {
      return with(
          draft -> {
            draft.date = "";
            draft.city = "";
            draft.venue = "";
          });
    }

    /** Keeps the event, the quantity, the section and the wishes, but not the seats. */
    SlotValues withAnySeats() {
      return with(
          draft -> {
            draft.seats = List.of();
            draft.city = "";
            draft.venue = "";
          });
    }

    SlotValues withoutSeats() {
      return with(draft -> draft.seats = List.of());
    }

    /** With an empty id, the user is asked again. */
    SlotValues withCard(String id) {
      return with(draft -> draft.paymentMethodId = id);
    }

    /** The known values, in the order of {@link SlotId}. */
    List<SlotValue> known() {
      var all = new ArrayList<SlotValue>();
      if (!eventIds.isEmpty()) {
        all.add(new SlotValue(SlotId.EVENT, eventNames(eventIds)));
      }
      addText(all, SlotId.SECTION, section);
      addText(all, SlotId.VENUE, venue);
      addText(all, SlotId.CITY, city);
      addText(all, SlotId.DATE, date);
      addText(all, SlotId.SEAT, String.join(",", seats));
      addText(all, SlotId.QUANTITY, quantity == 0 ? "" : Integer.toString(quantity));
      return all;
    }

    private static void addText(List<SlotValue> all, SlotId slot, String value) {
      if (!value.isEmpty()) {
        all.add(new SlotValue(slot, value));
      }
    }

    /** Resource names, separated by commas. */
    public static String eventNames(List<String> eventIds) {
      return String.join(",", eventIds.stream().map(id -> "events/" + id).toList());
    }

    public record SlotValue(SlotId slot, String value) {}
  }
}
