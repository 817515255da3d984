package dev.usher.mail.outbox;

import dev.usher.directory.AccountDirectoryView;
import dev.usher.document.Wording;
import dev.usher.mail.letter.Letter;
import dev.usher.mail.transport.Mail;
import dev.usher.room.TurnReminders.Reminder;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.text.EmailAddresses;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Writes the mail that reminds of a turn in a waiting room. Blocks. */
record TurnMailer(SeatGroups seats, JobMailer mailer) {
  private static final int MAX_EVENTS = 10;

  /** Empty if its reader gets no mail, or can buy nothing. */
  Optional<Mail> write(Reminder turn) {
    var directory = mailer.directory().replica();
    // The turn is the account's own, also if the account is merged into a customer.
    var user =
        mailer
            .await(directory.readStale(view -> view.user(turn.userId()).map(view::recordOf)))
            .orElse(null);
    if (user == null || !JobMailer.isMailable(user.email())) {
      return Optional.empty();
    }
    var events = eventsWithSeats(turn);
    if (events.isEmpty()) {
      return Optional.empty();
    }
    var settings = mailer.await(directory.readStale(AccountDirectoryView::house));
    var house = mailer.await(mailer.papers().letterhead(settings));
    var words = house.wordsFor(user.language());
    var first = events.getFirst();
    var letter =
        new Letter(
                house,
                words,
                words.say("turn.subject", Wording.isolated(words.translated(first.displayName()))))
            .heading(words.say("turn.heading"))
            .paragraph(words.say("turn.text", words.time(at(first, turn.endMs()))));
    for (var event : events) {
      letter
          .subheading(words.translated(event.displayName()))
          .paragraph(words.dayAndTime(at(event, event.startTimeMs())))
          .button(words.say("turn.button"), "/events/" + event.eventId());
    }
    var id = "turn." + turn.endMs() + "." + first.eventId() + "." + user.userId();
    var address = EmailAddresses.find(user.email()).orElse(user.email());
    return Optional.of(letter.note(words.say("turn.note")).to(address, id));
  }

  private List<SeatGroupView.Event> eventsWithSeats(Reminder turn) {
    return turn.eventIds().stream()
        .flatMap(id -> mailer.await(seats.groupOf(id).readStale(view -> view.event(id))).stream())
        .filter(event -> event.freeSeatCount() > 0 && !event.row().hasCancellation())
        .sorted(Comparator.comparingLong(SeatGroupView.Event::startTimeMs))
        .limit(MAX_EVENTS)
        .toList();
  }

  private ZonedDateTime at(SeatGroupView.Event event, long timeMs) {
    return Instant.ofEpochMilli(timeMs).atZone(event.zone(mailer.papers().clusterZone()));
  }
}
