package dev.usher.backup.copy;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.backup.copy.EntryShipper.Shipped;
import dev.usher.error.FailureText;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in the data directory which log object of this node the target was last seen to have.
 * That reveals a loss after the object's generation has ended, as when the target is emptied while
 * the node is off. For one thread.
 */
final class LastCopy {
  private static final Logger log = LoggerFactory.getLogger(LastCopy.class);

  /** The file's content: the id of the target, and the object's name. */
  private static final Pattern NOTE = Pattern.compile("(\\S+) (.+)/log/(\\d{1,9})\n");

  private final ContinuousCopy.Original original;
  private final CopyStore store;

  /** The file's content; empty if there is nothing to remember. */
  private String note = "";

  LastCopy(ContinuousCopy.Original original, CopyStore store) {
    this.original = original;
    this.store = store;
    try {
      note =
          new String(
              original.dataDir().get(ContinuousCopy.LAST_COPY_FILE).orElse(new byte[0]), UTF_8);
    } catch (IOException e) {
      warn("read", e);
    }
  }

  /**
   * Returns the remembered generation if the target has lost it, or its end. A generation that was
   * written to another target, or before a restore, is not expected here.
   *
   * @param watched the generation that the caller compares with the target itself
   */
  Optional<Generation> findLoss(Optional<Generation> watched) throws IOException {
    var parts = NOTE.matcher(note);
    var generation =
        Optional.of(parts)
            .filter(Matcher::matches)
            .flatMap(found -> Generation.parse(found.group(2)))
            .filter(last -> last.history().equals(original.history().get().value()));
    if (generation.isEmpty()
        || generation.equals(watched)
        || !parts.group(1).equals(original.targetId().get())) {
      return Optional.empty();
    }
    return store.hasLost(generation.get(), Integer.parseInt(parts.group(3)))
        ? generation
        : Optional.empty();
  }

  /**
   * @param object the target has this object, and the base of its generation
   */
  void remember(Shipped object) {
    save(original.targetId().get() + " " + object.generation().log(object.number()) + "\n");
  }

  void forget() {
    save("");
  }

  /** A note that cannot be saved, as on a full disk, holds only until the node stops. */
  private void save(String changed) {
    if (!changed.equals(note)) {
      note = changed;
      try {
        original.dataDir().put(ContinuousCopy.LAST_COPY_FILE, note.getBytes(UTF_8));
      } catch (IOException e) {
        warn("write", e);
      }
    }
  }

  private static void warn(String action, IOException failure) {
    log.warn(
        "cannot {} the file {}: cause={}",
        action,
        ContinuousCopy.LAST_COPY_FILE,
        FailureText.describe(failure));
  }
}
