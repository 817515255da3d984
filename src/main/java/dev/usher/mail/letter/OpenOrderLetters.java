package dev.usher.mail.letter;

import dev.usher.document.BookingPapers;
import dev.usher.document.OrderPapers;
import dev.usher.document.Wording;
import dev.usher.seats.proto.MailJob;
import dev.usher.seats.proto.MailNotice;
import java.util.Optional;

/**
 * Writes the notices about an event to a customer whose order of the counter waits for its payment.
 */
public record OpenOrderLetters(OrderPapers papers, String link) {
  /**
   * @param notice that of the job, while it exists
   */
  public Optional<Letter> write(MailJob job, Optional<MailNotice> notice) {
    if (job.getKind() == MailJob.Kind.KIND_CANCELLED) {
      return papers.parts().stream()
          .filter(part -> part.event().hasCancellation())
          .findFirst()
          .map(this::cancelled);
    }
    var part =
        papers.parts().stream()
            .filter(each -> each.booking().getEventId().equals(job.getEventId()))
            .findFirst();
    return job.getKind() == MailJob.Kind.KIND_MOVED
        ? part.filter(each -> each.event().getStartTimeMillis() != job.getPreviousStartTimeMillis())
            .map(each -> moved(each, job.getPreviousStartTimeMillis()))
        : part.flatMap(each -> notice.map(text -> message(each, text)));
  }

  private Letter cancelled(BookingPapers part) {
    var words = papers.words();
    var letter =
        begin("cancelled", part)
            .paragraph(
                words.say("cancelled.order", words.dayAndTime(part.start()), papers.number()))
            .quote(part.event().getCancellation().getReason());
    var others =
        papers.parts().stream()
            .filter(each -> !each.equals(part))
            .map(each -> each.event().getDisplayName() + " · " + words.dayAndTime(each.start()))
            .toList();
    return others.isEmpty()
        ? letter
        : letter
            .paragraph(words.say("cancelled.order.others"))
            .paragraph(String.join("\n", others));
  }

  private Letter moved(BookingPapers part, long previousStartMs) {
    var words = papers.words();
    return begin("moved", part)
        .paragraph(
            words.say(
                "moved.text",
                words.dayAndTime(part.start()),
                words.dayAndTime(part.at(previousStartMs))))
        .paragraph(words.say("moved.order", papers.number()))
        .paragraph(papers.paymentRequest())
        .button(words.say("order.button"), link);
  }

  private Letter message(BookingPapers part, MailNotice notice) {
    var words = papers.words();
    return new Letter(papers.house(), words, notice.getSubject())
        .heading(notice.getSubject())
        .paragraph(notice.getText())
        .button(words.say("order.button"), link)
        .note(
            words.say(
                "message.about", part.event().getDisplayName(), words.dayAndTime(part.start())));
  }

  private Letter begin(String kind, BookingPapers part) {
    var words = papers.words();
    var name = part.event().getDisplayName();
    return new Letter(
            papers.house(),
            words,
            words.say(kind + ".subject", Wording.isolated(name), words.date(part.start())))
        .heading(words.say(kind + ".heading", name));
  }
}
