package dev.usher.upload.tickets;

import static dev.usher.upload.table.TableColumn.optional;

import dev.usher.upload.planfile.SeatListColumns;
import dev.usher.upload.table.TableColumn;
import java.util.List;
import java.util.stream.Stream;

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
              + " startdatum, anfangsdatum, veranstaltungsdatum",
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
      optional(
          "row",
          "row, seat row, seating location 2, reihe, sitzreihe, sitzplatz reihe",
          SeatListColumns.ROW_WORDS);
  static final TableColumn SEAT =
      optional(
          "seat",
          "seat number, seating location 3, sitznummer, sitzplatz nummer",
          "seat, place, platz, sitz, sitzplatz",
          "seats, seat numbers, plätze, sitzplätze, " + SeatListColumns.SEAT_WORDS);
  static final TableColumn SEAT_ID =
      optional("seat-id", "seat id, seat guid, sitzplatz id, platz id");

  /** Not "total" or "amount", which may be those of the whole order. */
  static final TableColumn PRICE =
      optional(
              "price",
              "price paid, bezahlter preis",
              "total paid",
              "price, ticket price, paid, preis, kartenpreis, ticketpreis, bezahlt")
          .usual();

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
          "buyer email, customer email, customer email address",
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

  /** These three only for subscribers. The columns of each make one line of text. */
  static final TableColumn STREET =
      optional(
              "street",
              "street, street address, address, address 1, address 2, address line 1, address line"
                  + " 2, postal address, house number, straße, strasse, hausnummer, hausnr,"
                  + " adresse, anschrift")
          .repeatable();

  static final TableColumn TOWN =
      optional(
              "town",
              "postcode, post code, postal code, zip, zip code, city, town, country, plz,"
                  + " postleitzahl, ort, wohnort, stadt, land")
          .repeatable();
  static final TableColumn TELEPHONE =
      optional("telephone", "telephone, phone, tel, mobile, cell phone, telefon*, mobil*, handy")
          .repeatable();

  /** Their values are those of one ticket or buyer, so nobody sorts the lines by them. */
  static final List<TableColumn> NAMING =
      List.of(ROW, SEAT, SEAT_ID, BARCODE, ORDER, EMAIL, NAME, FIRST_NAME, LAST_NAME, ATTENDEE);

  private TicketColumns() {}

  static List<TableColumn> of(boolean subscribers) {
    var own = subscribers ? List.of(STREET, TOWN, TELEPHONE) : List.of(EVENT, DATE, TIME);
    var terms = List.of(SECTION, PRICE, CURRENCY, QUANTITY, STATUS, KIND, LANGUAGE);
    return Stream.of(own, NAMING, terms).flatMap(List::stream).toList();
  }
}
