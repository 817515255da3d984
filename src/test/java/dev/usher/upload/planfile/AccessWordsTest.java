package dev.usher.upload.planfile;

import static dev.usher.upload.planfile.PlanFiles.answers;
import static dev.usher.upload.planfile.PlanFiles.imported;
import static dev.usher.upload.planfile.PlanFiles.options;
import static dev.usher.upload.planfile.PlanFiles.questions;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.upload.proto.UploadResult;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AccessWordsTest {
  private static final String LIST =
      "Section,Row,Seat,Category\nStalls,A,1-4,Standard\nStalls,B,1,Wheelchair\nStalls,B,2,Carer";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Wheelchair",
        "Wheelchair and companion",
        "Wheelchair + carer",
        "Wheelchair, companion",
        "Wheelchair (with companion)",
        "Wheelchair (no companion)",
        "Wheelchair without companion",
        "Wheelchair no. 2",
        "Wheelchair space, no seat",
        "Accessible seating",
        "Rollstuhlplatz",
        "Rollstuhl inkl. Begleitung",
        "PMR",
        "ADA",
        "♿",
        "♿️ Box",
        "Silla de ruedas",
        "Fauteuil roulant",
        "Posti disabili",
        "Rolstoelplaats",
        "Rullstolsplats",
        "Kørestol",
        "Miejsce dla wózka",
        "Места для инвалидов",
        "ΑΜΕΑ"
      })
  void theseAreWheelchairPlaces(String name) {
    assertThat(marksOf(name)).isEqualTo("W");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Wheelchair companion",
        "Wheelchair (companion)",
        "Companion of a wheelchair user",
        "Begleitperson",
        "Rollstuhlbegleitung",
        "Accompagnateur PMR",
        "Acompañante",
        "Ledsagare"
      })
  void theseAreCompanionSeats(String name) {
    assertThat(marksOf(name)).isEqualTo("C");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Stalls",
        "Balcony (not wheelchair accessible)",
        "No wheelchair access",
        "Non-accessible",
        "Inaccessible",
        "Wheelchairs not allowed",
        "Wheelchair: no",
        "Rang (nicht barrierefrei)",
        "Für Rollstuhl nicht geeignet",
        "Keine Rollstuhlplätze",
        "Non accessible PMR",
        "No apto para silla de ruedas",
        "Niet rolstoeltoegankelijk",
        "Ada Lovelace Hall",
        "Career fair",
        "Sichtbehindert",
        "Fauteuils d'orchestre"
      })
  void theseAreOrdinarySeats(String name) {
    assertThat(marksOf(name)).isEqualTo("-");
  }

  @Test
  void aWholeSectionWithoutStepsHasNoWheelchairPlaces() {
    var plan = imported("Section,Row,Seat\nStalls (wheelchair accessible),A,1-30");

    assertThat(marks(plan)).isEqualTo("-".repeat(30));
    assertThat(plan.getFindingsList())
        .anyMatch(line -> line.contains("not taken as wheelchair places"));
  }

  @Test
  void columnsMarkSeats() {
    assertThat(marks(imported("Row,Seat,Access\nA,1,wheelchair\nA,2,Companion\nA,3,\nA,4,none")))
        .isEqualTo("WC--");
    assertThat(marks(imported("Reihe;Platz;Rollstuhl;Begleitung\nA;1;x;\nA;2;nein;WAHR\nA;3;0;")))
        .isEqualTo("WC-");
    assertThat(
            marks(
                imported(
                    "Row,Seat,Type,Notes\n"
                        + "A,1,Seat,Wheelchair space\n"
                        + "A,2,Carer,\n"
                        + "A,3,,Behind a pillar")))
        .isEqualTo("WC-");
  }

  @ParameterizedTest
  @CsvSource({
    "Wheelchair, maybe, wheelchair.maybe",
    "Access, WC, access.wc",
    "Notes, Near the disabled toilet, notes.near_the_disabled_toilet",
    "Bemerkung, hinter Rollstuhlplatz, bemerkung.hinter_rollstuhlplatz"
  })
  void anUnknownValueOrARemarkMarksNothingWithoutAnAnswer(
      String heading, String value, String key) {
    var file = "Row,Seat,%s\nA,1,%s\nA,2,".formatted(heading, value);

    assertThat(questions(file)).containsExactly(key + "=ordinary|wheelchair|companion|skip");
    assertThat(marks(imported(file, answers(key + "=ordinary")))).isEqualTo("--");
    assertThat(marks(imported(file, answers(key + "=wheelchair")))).isEqualTo("W-");
  }

  @Test
  void aColumnThatMarksMuchOfTheHallIsAQuestion() {
    var file = "Row,Seat,Accessible\nA,1-10,yes\nB,1-10,no";

    assertThat(questions(file)).containsExactly("wheelchairs=yes|no");
    assertThat(marks(imported(file, answers("wheelchairs=no")))).isEqualTo("-".repeat(20));
    assertThat(marks(imported(file, options().setNoWheelchair(true)))).isEqualTo("-".repeat(20));
    assertThat(marks(imported(file, answers("wheelchairs=yes")))).startsWith("W".repeat(10) + "-");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Wheelchair users cannot sit here", "Wheelchairs cannot reach this row"})
  void whatWheelchairUsersCannotUseIsNoPlaceForThem(String name) {
    assertThat(AccessWords.of(name)).isEqualTo(AccessWords.Meaning.DENIED);
  }

  @Test
  void optionsOverruleTheGuess() {
    assertThat(marks(imported(LIST))).isEqualTo("----WC");
    assertThat(marks(imported(LIST, options().setNoWheelchair(true)))).isEqualTo("-----C");
    var options =
        options().addWheelchair("stalls/a/1-2").addCompanion("stalls-a-3").addOrdinary("carer");
    var plan = imported(LIST, options);

    assertThat(marks(plan)).isEqualTo("WWC-W-");
    assertThat(plan.getFindingsList())
        .anyMatch(line -> line.startsWith("Wheelchair places: 3 (Stalls/A/1,2, Stalls/B/1)"));
    assertThat(PlanFiles.faults(LIST.getBytes(UTF_8), options().addWheelchair("Box/A")))
        .contains("'Box/A' names no seat", "'Stalls'");
  }

  private static String marksOf(String section) {
    return marks(imported("Section;Row;Seat\n" + section + ";A;1"));
  }

  private static String marks(UploadResult imported) {
    return imported.getPlan().getSeatsList().stream()
        .map(seat -> String.valueOf("-WC".charAt(seat.getAccessValue())))
        .collect(Collectors.joining());
  }
}
