package dev.usher.chat;

import dev.usher.chat.conversation.Conversation.LanguageChoice;
import dev.usher.chat.conversation.Conversation.LanguageChoice.Source;
import dev.usher.chat.conversation.Press;
import dev.usher.chat.conversation.TurnFacts;
import dev.usher.chat.dialogue.DialogueManager;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.LanguageReader;
import dev.usher.chat.model.IntentModel;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.LanguageDetector;
import dev.usher.chat.understanding.NluPipeline;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The languages of the assistant. A conversation begins in the first one, until another one is
 * detected, chosen by the client or requested. Safe for any thread.
 */
public final class Languages {
  private static final List<String> BUNDLED = List.of("en", "de");

  record LanguagePipeline(Language language, NluPipeline nlu, DialogueManager dialogue) {}

  private record LoadedLanguages(List<LanguagePipeline> pipelines, LanguageDetector detector) {
    static LoadedLanguages load(ZoneId zone) {
      var pipelines = BUNDLED.stream().map(id -> Languages.load(id, zone)).toList();
      return new LoadedLanguages(
          pipelines,
          new LanguageDetector(pipelines.stream().map(LanguagePipeline::language).toList()));
    }
  }

  private final CompletableFuture<Boolean> needed = new CompletableFuture<>();
  private final CompletableFuture<LoadedLanguages> loading;

  /**
   * The languages of the jar. They are loaded on the first message, which delays it by a second,
   * unless {@link #preload} was called.
   *
   * @param zone for events that have no time zone of their own
   */
  public Languages(ZoneId zone) {
    loading =
        needed.thenApplyAsync(
            ignored -> LoadedLanguages.load(zone),
            task -> Thread.ofPlatform().name("chat-languages").daemon().start(task));
  }

  /** Starts loading in the background, once. */
  public void preload() {
    needed.complete(true);
  }

  /** Blocks until they are loaded. */
  public void load() {
    loaded();
  }

  private LoadedLanguages loaded() {
    preload();
    return loading.join();
  }

  private List<LanguagePipeline> all() {
    return loaded().pipelines();
  }

  private LanguageDetector detector() {
    return loaded().detector();
  }

  private static LanguagePipeline load(String id, ZoneId zone) {
    var language = LanguageReader.loadBundled(id);
    return new LanguagePipeline(
        language,
        new NluPipeline(language, IntentModel.loadBundled(id)),
        new DialogueManager(language, zone, false, TurnFacts.NONE));
  }

  /** The first language when the code is not supported. */
  Language languageFor(String languageCode) {
    return findByCode(languageCode).orElse(all().getFirst()).language();
  }

  LanguagePipeline pipelineFor(LanguageChoice choice) {
    return findById(choice.language()).orElse(all().getFirst());
  }

  private Optional<LanguagePipeline> findById(String id) {
    return all().stream().filter(pipeline -> pipeline.language().id().equals(id)).findFirst();
  }

  /** By BCP 47 code; "de-AT" finds "de". */
  private Optional<LanguagePipeline> findByCode(String languageCode) {
    return findById(Locale.forLanguageTag(languageCode).getLanguage());
  }

  /** Whether a message only asks for another language. */
  boolean requestsLanguage(String message) {
    return detector().requestedLanguage(message).isPresent();
  }

  /** The language of a turn: requested in a message, else chosen by the client, else detected. */
  LanguageChoice chooseLanguage(LanguageChoice before, ChatClient.Turn turn, EventCatalog catalog) {
    var requested = detector().requestedLanguage(turn.text());
    if (requested.isPresent()) {
      return new LanguageChoice(requested.get(), Source.REQUESTED);
    }
    var chosen = findByCode(turn.languageCode());
    if (chosen.isPresent() && before.source() != Source.REQUESTED) {
      return new LanguageChoice(chosen.get().language().id(), Source.CLIENT_CODE);
    }
    return detector()
        .detect(turn.text(), catalog, before.language())
        .filter(id -> before.source() == Source.DETECTED && Press.parse(turn.text()).isEmpty())
        .map(id -> new LanguageChoice(id, Source.DETECTED))
        .orElse(before);
  }

  /** For a reply to a message that is not parsed. */
  LanguagePipeline pipelineForImmediateReply(ChatState state, ChatClient.Turn turn) {
    var conversation = state.conversation();
    return conversation == null || conversation.languageChoice().language().isEmpty()
        ? findByCode(turn.languageCode()).orElse(all().getFirst())
        : pipelineFor(conversation.languageChoice());
  }
}
