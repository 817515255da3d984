package dev.usher.document;

import com.google.protobuf.ByteString;
import dev.usher.directory.HouseSettings;
import dev.usher.directory.proto.HouseLogo;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.Uploads;
import dev.usher.upload.picture.PictureUse;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the small logo of mails and PDFs, once for each stored logo. Releases have stored logos as
 * they were uploaded, so a stored one is read like an upload.
 */
public final class LetterheadLogo {
  /** After the reader was unavailable. */
  static final Duration RETRY_PAUSE = Duration.ofMinutes(5);

  private static final Logger log = LoggerFactory.getLogger(LetterheadLogo.class);

  private final Uploads uploads;
  private final InstantSource clock;
  private String pictureId = "";
  private CompletionStage<ByteString> converted =
      CompletableFuture.completedStage(ByteString.EMPTY);
  private volatile Instant retryTime = Instant.MAX;

  public LetterheadLogo(Uploads uploads, InstantSource clock) {
    this.uploads = uploads;
    this.clock = clock;
  }

  /** Empty if the house has no logo, or if it cannot be read. Never fails. */
  CompletionStage<ByteString> of(HouseSettings house) {
    return house.logo().map(this::of).orElse(CompletableFuture.completedStage(ByteString.EMPTY));
  }

  private synchronized CompletionStage<ByteString> of(HouseLogo logo) {
    if (!logo.getPictureId().equals(pictureId) || clock.instant().isAfter(retryTime)) {
      pictureId = logo.getPictureId();
      retryTime = Instant.MAX;
      converted =
          uploads.picture(logo.getContent(), PictureUse.LETTERHEAD).exceptionally(this::leftOut);
    }
    return converted;
  }

  private ByteString leftOut(Throwable failure) {
    if (failure.getCause() instanceof InvalidTextException refusal) {
      log.warn("mails and PDFs have no logo until another is set: it {}", refusal.getMessage());
    } else {
      log.warn("mails and PDFs have no logo for now: cause={}", failure.getMessage());
      retryTime = clock.instant().plus(RETRY_PAUSE);
    }
    return ByteString.EMPTY;
  }
}
