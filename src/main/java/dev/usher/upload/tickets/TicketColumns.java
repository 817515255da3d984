package dev.usher.upload.tickets;

import static dev.usher.upload.table.TableColumn.optional;
import static dev.usher.upload.table.TableColumn.required;

import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.WordList;
import java.util.List;

/** The usual headings in English and German, with those of pretix and Eventbrite. */
final class TicketColumns {
  static final TableColumn EVENT =
      optional(
          "event",
          "event, show, performance, production, veranstaltung, vorstellung, name der"
              + " veranstaltung, stück",
          "event slug, kurzform, kurzform der veranstaltung",
          "event id");
  static final TableColumn DATE =
      optional(
          "date",
          "event date, event start, event start date, start date, performance date, date attending,"
              + " startdatum, veranstaltungsdatum",
          "date, datum, termin");
  static final TableColumn TIME =
      optional(
          "time",
          "event time, event start time, start time, startzeit",
          "time, start, uhrzeit, beginn");
  static final TableColumn SECTION =
      optional(
          "section",
          "section, area, zone, seat zone, seating location 1, bereich, block, sitzplatz zone,"
              + " sitzplatz bereich");
  static final TableColumn ROW =
      optional("row", "row, seat row, seating location 2, reihe, sitzreihe, sitzplatz reihe");
  static final TableColumn SEAT =
      optional(
          "seat",
          "seat number, seating location 3, sitznummer, sitzplatz nummer",
          "seat, place, platz, sitz, sitzplatz",
          "seat id, sitzplatz id");

  /** Not "total" or "amount", which may be those of the whole order. */
  static final TableColumn PRICE =
      required(
          "price",
          "price paid, total paid, bezahlter preis",
          "price, ticket price, paid, preis, kartenpreis, ticketpreis, bezahlt");

  static final TableColumn CURRENCY = optional("currency", "currency, währung");
  static final TableColumn QUANTITY =
      optional("quantity", "quantity, ticket quantity, qty, anzahl, menge");
  static final TableColumn BARCODE =
      optional(
          "barcode",
          "barcode, bar code, qr code, ticket code, ticketcode, ticket secret, secret, strichcode");
  static final TableColumn STATUS =
      optional("status", "attendee status, ticket status", "status, order status, bestellstatus");
  static final TableColumn KIND =
      optional("kind", "kind, ticket type, product, kartenart, ticketart, produkt");
  static final TableColumn ORDER =
      optional(
          "order",
          "order, order code, order id, booking, booking id, bestellung, bestellnummer, buchung,"
              + " buchungsnummer");
  static final TableColumn EMAIL =
      optional(
          "email",
          "buyer email, customer email",
          "email, e mail, mail, email address, e mail address, e mail adresse",
          "attendee email");
  static final TableColumn NAME =
      optional(
          "name",
          "buyer, customer, invoice address name, käufer, kunde, rechnungsempfänger",
          "name, full name");
  static final TableColumn FIRST_NAME =
      optional("first-name", "buyer first name", "first name, vorname", "attendee first name");
  static final TableColumn LAST_NAME =
      optional(
          "last-name",
          "buyer last name, buyer surname",
          "last name, surname, nachname",
          "attendee last name, attendee surname");

  /** Stands in where the buyer has no name. */
  static final TableColumn ATTENDEE =
      optional("attendee", "attendee name, name teilnehmer, name teilnehmer in, teilnehmername");

  static final TableColumn LANGUAGE =
      optional("language", "language, locale, order locale, sprache, sprache der bestellung");

  static final List<TableColumn> ALL =
      List.of(
          EVENT,
          DATE,
          TIME,
          SECTION,
          ROW,
          SEAT,
          PRICE,
          CURRENCY,
          QUANTITY,
          BARCODE,
          STATUS,
          KIND,
          ORDER,
          EMAIL,
          NAME,
          FIRST_NAME,
          LAST_NAME,
          ATTENDEE,
          LANGUAGE);

  private static final TableColumn SUBSCRIPTION_PRICE = PRICE.asOptional();

  static final List<TableColumn> OF_SUBSCRIBERS =
      ALL.stream()
          .filter(column -> !List.of(EVENT, DATE, TIME).contains(column))
          .map(column -> column.equals(PRICE) ? SUBSCRIPTION_PRICE : column)
          .toList();

  /** A file with all of these has nothing more to say about who may sit where. */
  private static final List<TableColumn> DECISIVE = List.of(EVENT, SEAT, BARCODE, STATUS, EMAIL);

  private static final WordList HARMLESS =
      new WordList(
          """
          order date, order time, order type, bestelldatum, phone, telefon*, street, straße, zip, plz,
          postcode, city, town, ort, country, county, purchaser state, company, firma, timezone,
          event location, venue, tier, category, kategorie, tax, vat, mwst, fees, processing, guest,
          attendee #\
          """);

  private TicketColumns() {}

  static TableColumn priceIn(ImportTable table) {
    return table.has(PRICE) ? PRICE : SUBSCRIPTION_PRICE;
  }

  /** Asks about columns that may have a field which is missing. */
  static void askAboutUnknown(ImportTable table, List<TableColumn> columns) {
    if (DECISIVE.stream().allMatch(table::has)) {
      return;
    }
    for (int index : table.unused()) {
      var heading = WordList.plain(table.heading(index));
      if (table.header().meaning(index).isEmpty()
          && !HARMLESS.isIn(heading)
          && !TicketStates.isMark(heading)) {
        table.askForUse(index, columns, true);
      }
    }
  }
}
