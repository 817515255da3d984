package dev.usher.mail.outbox;

import com.google.protobuf.ByteString;
import dev.usher.environment.Environment;
import dev.usher.upload.Uploads;
import dev.usher.upload.picture.PictureUse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Makes the small pictures of events for mails, and keeps the last used. Blocks; for one thread.
 */
public final class MailPictures {
  private static final int MAX_PICTURES = 64;

  /** For the first mail with a picture, whose reading may be in line behind uploads. */
  private static final Duration MAX_WAIT = Duration.ofSeconds(10);

  private static final Duration RETRY_PAUSE = Duration.ofHours(1);

  private record Conversion(CompletableFuture<ByteString> result, long retryMs) {}

  private final Uploads uploads;
  private final Environment environment;
  private final SequencedMap<String, Conversion> byId = new LinkedHashMap<>();

  public MailPictures(Uploads uploads, Environment environment) {
    this.uploads = uploads;
    this.environment = environment;
  }

  /** Empty while it cannot be read: tickets matter more than their picture. */
  ByteString of(String pictureId, ByteString stored) {
    var known = byId.get(pictureId);
    if (known == null
        || (known.result().isCompletedExceptionally() && environment.millis() >= known.retryMs())) {
      var result = uploads.picture(stored, PictureUse.MAIL).toCompletableFuture();
      known = new Conversion(result, environment.millis() + RETRY_PAUSE.toMillis());
      environment.orElseAfter(result.handle((picture, failure) -> true), MAX_WAIT, false).join();
    }
    byId.putLast(pictureId, known);
    if (byId.size() > MAX_PICTURES) {
      byId.pollFirstEntry();
    }
    return known.result().state() == Future.State.SUCCESS
        ? known.result().join()
        : ByteString.EMPTY;
  }
}
