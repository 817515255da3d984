package dev.usher.document.sheet;

import dev.usher.api.table.v1.ContactDetails;
import dev.usher.document.sheet.SheetWriter.Verbatim;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The columns that say how to reach a person. The import of customers reads them again. */
public final class ContactColumns {
  /**
   * Each list of people has these columns, somewhere after its own {@code name} and {@code email}.
   */
  private static final List<String> HEADINGS = Cells.columns("postal_address telephone language");

  private ContactColumns() {}

  /**
   * @param own the list's own headings, separated by spaces
   */
  public static List<String> headingsAfter(String own) {
    return Stream.concat(Cells.columns(own).stream(), HEADINGS.stream()).toList();
  }

  /**
   * Appends the columns to a list that is written without them.
   *
   * @param contacts one for each row below the headings
   */
  public static SheetWriter appendedTo(SheetWriter sheet, List<ContactDetails> contacts) {
    var ends =
        Stream.<List<?>>concat(
                Stream.of(HEADINGS),
                contacts.stream().map(contact -> cellsAfter(List.of(), contact)))
            .iterator();
    return own -> sheet.row(Stream.concat(own.stream(), ends.next().stream()).toList());
  }

  /** The row's own cells, and then those of the contact. */
  public static List<Object> cellsAfter(List<?> own, ContactDetails contact) {
    var cells = new ArrayList<Object>(own);
    cells.add(new Verbatim(contact.getPostalAddress()));
    cells.add(new Verbatim(contact.getTelephone()));
    cells.add(contact.getLanguage());
    return cells;
  }
}
