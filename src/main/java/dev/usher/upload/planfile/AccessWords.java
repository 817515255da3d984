package dev.usher.upload.planfile;

import dev.usher.upload.table.WordList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads from a name whether its seats are for wheelchair users or their companions. */
final class AccessWords {
  enum Meaning {
    NOTHING,
    /** "Not wheelchair accessible". */
    DENIED,
    /** "Accessible", which may also describe the way to a whole section. */
    ACCESSIBLE,
    WHEELCHAIR,
    COMPANION
  }

  private static final WordList WHEELCHAIR =
      new WordList(
          """
          *♿*, wheelchair*, wheel chair*, disabled, handicap*, *rollstuhl*, rolli, rollis, \
          rollipl*, rollifahrer*, *behindertenpl*, fauteuil roulant, fauteuils roulants, pmr, ufr, \
          mobilité réduite, silla de ruedas, sillas de ruedas, movilidad reducida, minusválid*, \
          discapacitad*, cadira de rodes, cadeira de rodas, cadeiras de rodas, cadeirante*, \
          mobilidade reduzida, sedia a rotelle, sedie a rotelle, carrozzin*, disabil*, *rolstoel*, \
          mindervalide*, rullstol*, rullestol*, kørestol*, pyörätuoli*, ratastool*, hjólastól*, \
          wózek, wózk*, niepełnospraw*, vozíčk*, vozík*, kerekesszék*, scaun rulant, \
          scaun cu rotile, invalidsk*, tekerlekli sandalye*, αμεα, αναπηρικ*, αμαξίδι*, инвалид*, \
          колясочн*, коляск*, візк*, інвалід*\
          """);

  private static final WordList ACCESSIBLE =
      new WordList(
          """
          accessible, accessibles, accessibility, accessibile, accessibili, accesible*, \
          acessível, barrierefrei*, behindertengerecht*, rollstuhlgerecht*, rollstuhlzug*, \
          wheelchair access, rolstoeltoegankelijk*\
          """);

  private static final WordList COMPANION =
      new WordList(
          """
          companion*, carer, carers, *begleit*, accompagnat*, accompagnant*, acompañante*, \
          acompanhante*, acompanyant*, *begeleid*, *ledsag*, avustaja*, saattaja*, opiekun*, \
          doprovod*, sprievod*, kísérő*, însoțitor*, refakat*, συνοδ*, сопровожд*, супров*\
          """);

  private static final WordList NEGATION =
      new WordList(
          """
          no, not, cannot, non, without, except, unsuitable, inaccessible*, nicht, kein*, ohne, nein, \
          ungeeignet, pas, sans, sauf, sin, senza, sem, não, niet, geen, zonder, ej, inte, ingen, \
          utan, ikke, uden, uten, ei, nie, brak, bez, niedostępn*, není, nevhodn*, nem, fără, \
          değil, όχι, χωρίς, μη, не, нет, без, недоступ*\
          """);

  /** What may follow a negation that comes after its word: "wheelchairs not allowed". */
  private static final WordList SUITABLE =
      new WordList(
          """
          suitable, allowed, possible, permitted, access*, acces*, geeignet, möglich, zugänglich, \
          erreichbar, sit, reach, enter, adapté*, geschikt, mogelijk\
          """);

  private static final WordList AND =
      new WordList("and, with, plus, incl*, und, mit, inkl*, et, avec, y, con, e, en, met");

  private static final WordList PLACE =
      new WordList(
          "seat*, space*, place*, bay, position, spot, user*, only, reserved, for, a, of, no,"
              + " platz, plätze, sitz, nur, für, emplacement, plaza, posto, posti");

  /** The American abbreviation. In other letter case it is a first name. */
  private static final Pattern ADA = Pattern.compile("\\bADA\\b");

  private static final Pattern NUMBER_SIGN = Pattern.compile("(?i)\\bno\\.? ?(?=\\d)");
  private static final Pattern CLAUSES = Pattern.compile("[,;()\\[\\]|]| [-–—] ");

  private AccessWords() {}

  static Meaning of(String name) {
    var text = NUMBER_SIGN.matcher(ADA.matcher(name).replaceAll("wheelchair")).replaceAll("");
    boolean wheelchair = false;
    boolean accessible = false;
    boolean companion = false;
    boolean denied = false;
    for (var part : CLAUSES.split(text, -1)) {
      var clause = WordList.plain(part.replaceAll("[&+/]", " and "));
      int negation = NEGATION.indexIn(clause);
      var said = negation < 0 ? clause : clause.substring(0, negation);
      if (negation >= 0) {
        var rest = NEGATION.removeFrom(clause.substring(negation));
        if (rest.isEmpty() || SUITABLE.isIn(rest)) {
          said = "";
        }
        denied |= namesAccess(clause) && !namesAccess(said);
      }
      int escort = COMPANION.indexIn(said);
      // "Wheelchair and companion" has both kinds of seat, "Wheelchair companion" only the second.
      boolean isBoth = escort > 0 && AND.isIn(said) && namesAccess(said.substring(0, escort));
      boolean isListed = escort == 0 && wheelchair && text.contains(",");
      companion |= escort >= 0 && !isBoth && !isListed && !(wheelchair && AND.isIn(said));
      accessible |= ACCESSIBLE.isIn(said);
      wheelchair |= WHEELCHAIR.isIn(said) && !ACCESSIBLE.isIn(said);
    }
    if (companion) {
      return Meaning.COMPANION;
    } else if (wheelchair) {
      return Meaning.WHEELCHAIR;
    }
    return denied ? Meaning.DENIED : accessible ? Meaning.ACCESSIBLE : Meaning.NOTHING;
  }

  /** True for "Wheelchair space", and false for "Behind the wheelchair space". */
  static boolean saysNothingElse(String remark) {
    var rest = WordList.plain(ADA.matcher(remark).replaceAll(""));
    for (var words : List.of(ACCESSIBLE, WHEELCHAIR, COMPANION, AND, PLACE)) {
      rest = words.removeFrom(rest);
    }
    return rest.matches("[\\d ]*");
  }

  private static boolean namesAccess(String text) {
    return WHEELCHAIR.isIn(text) || ACCESSIBLE.isIn(text);
  }
}
