package dev.usher.chat.understanding;

import dev.usher.chat.language.Tokenizer;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Other words for a part of a hall or a city. The house and the user may speak different languages.
 */
public final class PlaceAliases {
  /** Stands for the standing areas of a plan, whatever their names. */
  public static final String STANDING = "Standing";

  private static final List<Set<String>> SECTIONS =
      List.of(
          Set.of(
              "balcony",
              "circle",
              "gallery",
              "mezzanine",
              "balkon",
              "rang",
              "galerie",
              "empore",
              "upstairs",
              "oben"),
          Set.of("stalls", "orchestra", "parterre", "parkett", "parquet", "downstairs", "unten"),
          Set.of("box", "boxes", "loge", "logen"),
          Set.of("standing", "stehplatz", "stehplaetze", "stehplatzkarte", "stehplatzkarten"));

  private static final List<Set<String>> CITIES =
      List.of(
          Set.of("vienna", "wien"),
          Set.of("munich", "muenchen"),
          Set.of("cologne", "koeln"),
          Set.of("nuremberg", "nuernberg"),
          Set.of("hanover", "hannover"),
          Set.of("brunswick", "braunschweig"),
          Set.of("zurich", "zuerich"),
          Set.of("geneva", "genf"),
          Set.of("lucerne", "luzern"),
          Set.of("prague", "prag"),
          Set.of("warsaw", "warschau"),
          Set.of("brussels", "bruessel"),
          Set.of("copenhagen", "kopenhagen"),
          Set.of("rome", "rom"),
          Set.of("milan", "mailand"),
          Set.of("venice", "venedig"),
          Set.of("lisbon", "lissabon"),
          Set.of("athens", "athen"));

  private PlaceAliases() {}

  public static Set<String> ofSection(String name) {
    var words = Tokenizer.words(name);
    return SECTIONS.stream()
        .filter(kind -> !Collections.disjoint(kind, words))
        .flatMap(Set::stream)
        .collect(Collectors.toSet());
  }

  static Set<String> ofCity(String name) {
    String spelled = String.join(" ", Tokenizer.words(name));
    return CITIES.stream().filter(names -> names.contains(spelled)).findFirst().orElse(Set.of());
  }
}
