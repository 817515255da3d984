package dev.usher.cli.customer;

import static dev.usher.upload.people.LanguageNames.tagOf;
import static dev.usher.upload.table.TableColumn.optional;

import dev.usher.api.customer.v1.CustomerDetails;
import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.Names;
import dev.usher.upload.table.ImportTable;
import dev.usher.upload.table.Questions;
import dev.usher.upload.table.TableColumn;
import dev.usher.upload.table.TableLine;
import dev.usher.upload.table.WordList;
import dev.usher.upload.table.YesNo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a customer's name, language and state, and asks about columns that may have them. */
final class CustomerColumns {
  static final TableColumn EMAIL =
      optional(
          "email",
          "email, e mail, email address, e mail address, e mail adresse, mailadresse, courriel,"
              + " adresse e mail, correo electrónico",
          "mail");
  private static final TableColumn NAME =
      optional(
          "name",
          "full name, display name, customer name, vollständiger name, kundenname",
          "name, nom, nombre, nome, naam, namn, navn");
  private static final TableColumn FIRST_NAME =
      optional(
          "first-name",
          "first name, firstname, fname, given name, forename, vorname, prénom, voornaam, förnamn");
  private static final TableColumn LAST_NAME =
      optional(
          "last-name",
          "last name, lastname, lname, family name, surname, nachname, familienname, apellido*,"
              + " cognome, achternaam, efternamn");
  private static final TableColumn LANGUAGE =
      optional(
          "language",
          "language, preferred language, sprache, langue, idioma, lingua, taal, språk",
          "locale, lang");
  private static final TableColumn ACTIVE =
      optional(
              "active",
              "active, account active, is active, enabled, aktiv, konto aktiv, actif, activo")
          .repeatable();
  private static final TableColumn BLOCKED =
      optional(
              "blocked",
              "blocked, banned, barred, inactive, deactivated, gesperrt, deaktiviert, bloqué")
          .repeatable();
  private static final TableColumn CONFIRMED =
      optional(
              "confirmed",
              "confirmed, verified, verified email address, email verified, email confirmed,"
                  + " bestätigt, verifiziert, e mail bestätigt")
          .repeatable();
  private static final TableColumn STATUS =
      optional("status", "status, account status, kontostatus, statut").repeatable();

  static final List<TableColumn> ALL =
      List.of(EMAIL, NAME, FIRST_NAME, LAST_NAME, LANGUAGE, ACTIVE, BLOCKED, CONFIRMED, STATUS);

  static final List<TableColumn> NAMES = List.of(NAME, FIRST_NAME, LAST_NAME);
  static final List<TableColumn> DETAILS = List.of(NAME, FIRST_NAME, LAST_NAME, LANGUAGE);

  private static final String ENABLED = "enabled";
  private static final String DISABLED = "disabled";
  private static final String UNCONFIRMED = "unconfirmed";

  /** A newsletter's states say nothing about the account. */
  private static final WordList ENABLED_WORDS =
      new WordList(
          "active, enabled, ok, confirmed, verified, subscribed, unsubscribed, aktiv, bestätigt,"
              + " actif");

  private static final WordList DISABLED_WORDS =
      new WordList(
          "inactive, disabled, blocked, banned, barred, suspended, inaktiv, gesperrt, deaktiviert,"
              + " bloqué");

  private static final WordList GONE_WORDS =
      new WordList("removed, deleted, erased, deceased, gelöscht, entfernt, verstorben");

  /** What an account does not store. */
  private static final WordList IRRELEVANT =
      new WordList(
          """
          newsletter*, marketing, opt in, optin, consent, subscri*, abo*, werbung, member*, mitglied*, vip, donor, \
          gender, sex, geschlecht, title, titel, salutation, anrede, address, street, city, town, county, region, \
          country, cc, straße, ort, stadt, land, pays, ville, company, firma, tags, source, note*, notiz*, comment*, \
          orders, tickets, visits, bestellungen, karten\
          """);

  private static final int MAX_NAME_LENGTH = 200;
  private static final int SAMPLE_VALUES = 50;

  private final ImportTable table;
  private final Questions questions;
  private final List<Integer> filled;

  CustomerColumns(ImportTable table, Questions questions) {
    this.table = table;
    this.questions = questions;
    filled = table.filledColumns();
    var lines =
        table.lines().stream().filter(line -> table.text(line, EMAIL).contains("@")).toList();
    table.unused().stream()
        .filter(index -> couldMatter(index, lines))
        .forEach(index -> table.askForUse(index, ALL, marksAccounts(index, lines)));
  }

  private boolean marksAccounts(int index, List<TableLine> lines) {
    return stopsScripts(table.heading(index))
        || lines.stream()
            .map(line -> line.text(index))
            .distinct()
            .limit(SAMPLE_VALUES)
            .anyMatch(CustomerColumns::stopsScripts);
  }

  private static boolean stopsScripts(String text) {
    return DISABLED_WORDS.isIn(WordList.plain(text)) || GONE_WORDS.isIn(WordList.plain(text));
  }

  /** Judges by the values, since the heading may be in any language. */
  private boolean couldMatter(int index, List<TableLine> lines) {
    var all = lines.stream().map(line -> line.text(index)).distinct().limit(SAMPLE_VALUES).toList();
    var values = all.stream().filter(text -> !text.isEmpty()).toList();
    if (values.isEmpty()
        || table.header().meaning(index).isPresent()
        || IRRELEVANT.isIn(WordList.plain(table.heading(index)))) {
      return false;
    }
    boolean areWords =
        values.stream().filter(text -> text.matches("[\\p{L}\\p{M} .,'’-]+")).count() * 5
            >= values.size() * 4L;
    boolean knowsName =
        filled.stream()
            .flatMap(each -> table.header().meaning(each).stream())
            .anyMatch(NAMES::contains);
    boolean mayBeState =
        values.stream().allMatch(text -> YesNo.isYes(text) || YesNo.isNo(text))
            || values.stream().anyMatch(text -> DISABLED_WORDS.is(WordList.plain(text)));
    return (all.size() > 1 && (mayBeState || (areWords && !knowsName)))
        || (!table.has(LANGUAGE)
            && !mayBeState
            && values.stream().allMatch(text -> tagOf(text).isPresent()));
  }

  /** Empty if an answer leaves the line out. */
  Optional<CustomerDetails> read(TableLine line, String email) {
    var states = new ArrayList<String>();
    for (var column : List.of(ACTIVE, BLOCKED, CONFIRMED, STATUS)) {
      table.indexes(column).stream()
          .filter(filled::contains)
          .forEach(index -> states.add(state(line, column, index)));
    }
    return states.contains(Questions.SKIP)
        ? Optional.empty()
        : Optional.of(
            CustomerDetails.newBuilder()
                .setEmail(email)
                .setDisplayName(name(line))
                .setLanguage(language(line))
                .setDisabled(states.contains(DISABLED))
                .setUnconfirmed(states.contains(UNCONFIRMED))
                .build());
  }

  private String state(TableLine line, TableColumn column, int index) {
    // All dates are one value, such as the day of a confirmation.
    var text = line.text(index).replaceFirst("^\\d{1,4}[-./]\\d{1,2}[-./]\\d.*", "date");
    if (!column.equals(STATUS) && (YesNo.isYes(text) || YesNo.isNo(text))) {
      boolean isWell = YesNo.isYes(text) != column.equals(BLOCKED);
      return isWell ? ENABLED : column.equals(CONFIRMED) ? UNCONFIRMED : DISABLED;
    } else if (DISABLED_WORDS.is(WordList.plain(text))) {
      return DISABLED;
    } else if (column.equals(BLOCKED) ? text.isEmpty() : ENABLED_WORDS.is(WordList.plain(text))) {
      return ENABLED;
    }
    var question =
        Questions.of(
            "ACCOUNT_STATE",
            table.valueKey(index, text),
            "What is an account with "
                + (text.isEmpty() ? "an empty cell" : Characters.quote(line.text(index)))
                + "?",
            ENABLED,
            DISABLED,
            UNCONFIRMED,
            Questions.SKIP);
    var assumed = column.equals(BLOCKED) || stopsScripts(text) ? "" : ENABLED;
    return questions.ask(table.at(line, index, question), assumed).orElse(ENABLED);
  }

  /** Beside "Vorname", "Name" is the last name; beside "Apellido", "Nombre" is the first. */
  private String name(TableLine line) {
    var whole = namePart(line, NAME);
    var first = namePart(line, FIRST_NAME);
    var last = namePart(line, LAST_NAME);
    boolean isWhole =
        !whole.isEmpty()
            && ((table.has(FIRST_NAME) && table.has(LAST_NAME))
                || (" " + whole + " ").contains(" " + first + last + " "));
    var name = Characters.singleSpaced(isWhole ? whole : first + " " + whole + " " + last);
    try {
      if (name.length() <= MAX_NAME_LENGTH) {
        return Names.readOptional(name);
      }
    } catch (InvalidTextException garbled) {
      // The same question as for a name that is too long.
    }
    var question =
        Questions.of(
            "UNUSABLE_NAMES",
            "unusable-names",
            "The name is garbled or too long. Correct it, or import the account without one.",
            "none");
    questions.ask(table.at(line, -1, question), "none");
    return "";
  }

  private String namePart(TableLine line, TableColumn column) {
    var text = table.text(line, column);
    return text.matches("NULL|null|NaN|[Nn]/[Aa]|-|#.*|.*@.*") ? "" : Characters.printable(text);
  }

  private String language(TableLine line) {
    var text = table.text(line, LANGUAGE);
    return text.isEmpty() ? "" : tagOf(text).orElseGet(() -> askForLanguage(line, text));
  }

  private String askForLanguage(TableLine line, String text) {
    var key = Questions.key("language", text);
    var answer =
        questions
            .given(key)
            .flatMap(given -> given.equals("none") ? Optional.of("") : tagOf(given));
    if (answer.isEmpty()) {
      var question =
          Questions.of(
              "LANGUAGE",
              key,
              "Which language is " + Characters.quote(text) + "?",
              "en",
              "de",
              "none");
      if (!questions.assumes(table.at(line, LANGUAGE, question.setTakesText(true)), "none")) {
        questions.leaveOpen(question);
      }
    }
    return answer.orElse("");
  }
}
