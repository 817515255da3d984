package dev.usher.mail.letter;

import dev.usher.auth.link.BookingLink;
import dev.usher.document.BillPapers;

/**
 * Writes the one mail about several reservations, which for a renewal is the invitation, and the
 * reminder of a bill.
 */
public final class BillLetter {
  private BillLetter() {}

  public static Letter write(BillPapers papers, BookingLink link, boolean isReminder) {
    var words = papers.words();
    var title = isReminder ? words.say("bill.reminder", papers.title()) : papers.title();
    var letter =
        new Letter(papers.house(), words, title)
            .heading(title)
            .paragraph(isReminder ? words.say("bill.reminder.text") : "")
            .paragraph(papers.introduction())
            .paragraph(papers.ownWords())
            .paragraph(papers.request())
            .button(words.say("reservation.button"), link.pathAndFragment());
    for (var entry : papers.entries()) {
      letter.subheading(entry.title()).paragraph(String.join("\n", entry.lines()));
    }
    return letter
        .facts(
            papers.sums().stream().map(sum -> new Letter.Fact(sum.label(), sum.amount())).toList())
        .paragraph(papers.transfer())
        .note(words.say("bill.note"))
        .note(words.say("bill.private"));
  }
}
