package dev.usher.grpc.catalog;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.SetEventPictureRequest;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.web.PictureRoute;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.PictureRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SetEventPicture;
import dev.usher.upload.picture.PictureUse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sets the pictures of events, and finds them for {@link PictureRoute}. */
final class PictureRpcHandler {
  static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  private final EventRpcHandler events;
  private final UploadCalls uploads;

  PictureRpcHandler(EventRpcHandler events, UploadCalls uploads) {
    this.events = events;
    this.uploads = uploads;
  }

  CompletionStage<Event> set(SetEventPictureRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getName(), "events", "name", call.fields());
    UploadCalls.checkPicture("content", in.getContent(), PictureUse.EVENT, call.fields());
    var set =
        SetEventPicture.newBuilder()
            .setEventId(eventId)
            .setRevision(Etags.parse("etag", in.getEtag(), call.fields()))
            .setStaffUserId(call.userId());
    call.checkWithRequestId();
    return uploads
        .picture("content", in.getContent(), PictureUse.EVENT)
        .thenCompose(picture -> withPicture(set, picture, call))
        .thenCompose(command -> CatalogProposer.propose(command, call))
        .thenCompose(done -> ApiErrors.readBack(events.read(eventId, true, call)));
  }

  private CompletionStage<SeatCommand> withPicture(
      SetEventPicture.Builder set, PictureRecord picture, CallContext call) {
    return call.readAsync(
            set.getEventId(), view -> view.picture(picture.getPictureId()).isPresent())
        .thenApply(
            isStored -> {
              // The events of a run share a picture, and the log need not have it for each.
              if (!picture.getPictureId().isEmpty()) {
                set.setPicture(isStored ? picture.toBuilder().clearContent().build() : picture);
              }
              return SeatCommand.newBuilder().setSetEventPicture(set).build();
            });
  }

  /** A picture never changes, so a lagging replica is as good as any, unless the picture is new. */
  static CompletionStage<Optional<ByteString>> find(SeatGroups seats, String pictureId) {
    CompletionStage<Optional<ByteString>> found =
        CompletableFuture.completedStage(Optional.empty());
    for (boolean isStale : List.of(true, false)) {
      for (var group : seats.all()) {
        found =
            found.thenCompose(
                picture -> {
                  if (picture.isPresent()) {
                    return CompletableFuture.completedStage(picture);
                  }
                  return isStale
                      ? group.readStale(view -> view.picture(pictureId))
                      : group.read(view -> view.picture(pictureId), READ_TIMEOUT);
                });
      }
    }
    return found;
  }
}
