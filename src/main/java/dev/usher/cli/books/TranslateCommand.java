package dev.usher.cli.books;

import dev.usher.api.house.v1.HouseServiceGrpc;
import dev.usher.api.house.v1.ListHouseTextsRequest;
import dev.usher.api.house.v1.SetTranslationsRequest;
import dev.usher.api.house.v1.Translation;
import dev.usher.api.house.v1.Translations;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.AnswerOption;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.term.Table;
import dev.usher.text.Characters;
import dev.usher.text.Names;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "translate",
    header = "List or translate the texts that the house has written.",
    description = {
      "",
      "Without ORIGINAL, lists the texts. A translation is shown wherever its original stands: in"
          + " the shop, in mails and on tickets. Requires the role organizer."
    },
    footer = {
      "",
      "Examples:",
      "  usher house translate de",
      "  usher house translate de Stalls Parkett",
      "  usher house translate de 'These terms apply' --file agb.txt"
    })
final class TranslateCommand extends ApiCommand {
  /** A name must be typed whole, since it may be the beginning of another. */
  private static final int LONG_TEXT = 40;

  @Parameters(index = "0", paramLabel = "en|de", description = "The language to translate into.")
  String language = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "ORIGINAL",
      description = "A text of the house, or the beginning of a long one.")
  Optional<String> original = Optional.empty();

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "TEXT",
      description = "The translation; none removes it.")
  Optional<String> text = Optional.empty();

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "Read TEXT from this plain text file.")
  Optional<String> file = Optional.empty();

  @Mixin final AnswerOption answers = new AnswerOption();

  @Mixin final RequestIdOption requestId = new RequestIdOption();

  @Override
  protected int run(UsherClient client) {
    if (Stream.of(text, file).filter(Optional::isPresent).count() != original.stream().count()) {
      throw CliException.usage("give ORIGINAL with either TEXT or --file");
    }
    var all = list(client);
    if (original.isEmpty()) {
      return show(all);
    }
    var found = find(original.get(), all.stream().map(Translation::getOriginal).toList());
    var request =
        SetTranslationsRequest.newBuilder().setLanguageCode(language).setRequestId(requestId.id());
    request
        .addTranslationsBuilder()
        .setOriginal(found)
        .setText(
            file.map(name -> LegalTextFile.read(name, answers, cli))
                .or(() -> text.filter(typed -> !typed.equals("none")))
                .orElse(""));
    requestId.call(cli, client, HouseServiceGrpc.getSetTranslationsMethod(), request.build());
    return show(list(client).stream().filter(each -> each.getOriginal().equals(found)).toList());
  }

  private List<Translation> list(UsherClient client) {
    return client
        .call(
            HouseServiceGrpc.getListHouseTextsMethod(),
            ListHouseTextsRequest.newBuilder().setLanguageCode(language).build())
        .getTranslationsList();
  }

  static String find(String typed, List<String> originals) {
    var found = Names.matching(typed, originals, each -> each);
    if (found.isEmpty()) {
      found =
          originals.stream()
              .filter(
                  each -> each.length() > LONG_TEXT && Names.key(each).startsWith(Names.key(typed)))
              .toList();
    }
    if (found.size() != 1) {
      throw CliException.usage(
          found.isEmpty()
              ? "the house has no text "
                  + Characters.quote(typed)
                  + "; leave it out to list the texts"
              : found.size()
                  + " texts match "
                  + Characters.quote(typed)
                  + "; type more of the one that you mean");
    }
    return found.getFirst();
  }

  private int show(List<Translation> some) {
    var table = Table.of("USED FOR", "ORIGINAL", "TRANSLATION");
    for (var each : some) {
      var subject =
          each.getSubject().name().substring("SUBJECT_".length()).toLowerCase(Locale.ROOT);
      table.row(
          each.getSubject() == Translation.Subject.SUBJECT_UNSPECIFIED ? "nothing" : subject,
          Characters.quote(each.getOriginal()),
          each.getText().isEmpty() ? "-" : Characters.quote(each.getText()));
    }
    return print(Translations.newBuilder().addAllTranslations(some).build(), table::render);
  }
}
