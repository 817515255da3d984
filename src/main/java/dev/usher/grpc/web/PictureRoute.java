package dev.usher.grpc.web;

import com.google.protobuf.ByteString;
import dev.usher.upload.picture.PictureFormat;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;

/**
 * Serves the pictures of events. The id of a picture is derived from its content, so it can be
 * cached for ever.
 */
public final class PictureRoute {

  /** The picture's id follows. */
  public static final String PATH = "/pictures/";

  private static final int MAX_SHARED = 32;

  private final Function<String, CompletionStage<Optional<ByteString>>> pictures;
  private final CrowdCache<String, HttpResponse> responses =
      new CrowdCache<>(MAX_SHARED, System::nanoTime);

  /**
   * @param pictures finds a picture by its id
   */
  public PictureRoute(Function<String, CompletionStage<Optional<ByteString>>> pictures) {
    this.pictures = pictures;
  }

  CompletionStage<HttpResponse> get(String path) {
    return responses.get(path, () -> read(path));
  }

  private CompletionStage<HttpResponse> read(String path) {
    var pictureId = path.substring(PATH.length());
    var format = PictureFormat.ofName(pictureId);
    if (format.isEmpty()) {
      return CompletableFuture.completedStage(notFound());
    }
    return pictures
        .apply(pictureId)
        .thenApply(
            found -> found.map(content -> picture(format.get(), content)).orElseGet(this::notFound))
        .exceptionally(noLeader -> error(StatusCodes.SERVICE_UNAVAILABLE, "Try again later.\n"));
  }

  private static HttpResponse picture(PictureFormat format, ByteString content) {
    return HttpResponse.create()
        .withEntity(ContentTypes.parse(format.mediaType()), content.toByteArray())
        .addHeader(RawHeader.create("Cache-Control", "public, max-age=31536000, immutable"))
        .addHeader(RawHeader.create("X-Content-Type-Options", "nosniff"))
        .addHeader(RawHeader.create("Content-Security-Policy", "default-src 'none'; sandbox"));
  }

  private HttpResponse notFound() {
    return error(StatusCodes.NOT_FOUND, "There is no such picture.\n");
  }

  private static HttpResponse error(StatusCode status, String text) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.TEXT_PLAIN_UTF8, text)
        .addHeader(RawHeader.create("Cache-Control", "no-store"));
  }
}
