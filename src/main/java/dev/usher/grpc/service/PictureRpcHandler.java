package dev.usher.grpc.service;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.SetEventPictureRequest;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.web.PictureRoute;
import dev.usher.picture.PictureFormat;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SetEventPicture;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sets the pictures of events, and finds them for {@link PictureRoute}. */
final class PictureRpcHandler {
  static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

  private final SeatGroups seats;
  private final CatalogProposer proposer;
  private final RequestIds requestIds;
  private final EventRpcHandler events;

  PictureRpcHandler(SeatGroups seats, RequestIds requestIds, EventRpcHandler events) {
    this.seats = seats;
    this.proposer = new CatalogProposer(seats);
    this.requestIds = requestIds;
    this.events = events;
  }

  CompletionStage<Event> set(SetEventPictureRequest in, CallContext call) {
    var violations = new Violations();
    var eventId = ResourceNames.parse(in.getName(), "events", "name", violations);
    var pictureId = in.getContent().isEmpty() ? "" : idOf("content", in.getContent(), violations);
    var set =
        SetEventPicture.newBuilder()
            .setEventId(eventId)
            .setRevision(Etags.parse("etag", in.getEtag(), violations))
            .setStaffUserId(call.userId());
    var requestId = requestIds.orRandom(in.getRequestId(), violations);
    violations.check();
    return seats
        .groupOf(eventId)
        .read(view -> view.picture(pictureId).isPresent(), call.timeout())
        .thenCompose(
            isStored -> {
              // The events of a run share a picture, and the log need not have it for each.
              if (!pictureId.isEmpty()) {
                set.getPictureBuilder()
                    .setPictureId(pictureId)
                    .setContent(isStored ? ByteString.EMPTY : in.getContent());
              }
              var command = SeatCommand.newBuilder().setSetEventPicture(set).build();
              return proposer.propose(call, "SetEventPicture", requestId, eventId, command);
            })
        .thenCompose(done -> ApiErrors.readBack(events.read(eventId, true, call)));
  }

  static String idOf(String field, ByteString content, Violations violations) {
    if (content.size() > SeatLimits.MAX_PICTURE_BYTES) {
      violations.add(field, "is larger than " + (SeatLimits.MAX_PICTURE_BYTES >> 20) + " MiB");
      return "";
    }
    var format = PictureFormat.of(content);
    if (format.isEmpty()) {
      violations.add(field, "is not a complete JPEG, PNG or WebP file");
      return "";
    }
    var digest = RequestIds.sha256(content.toString(StandardCharsets.ISO_8859_1));
    return HexFormat.of().formatHex(digest, 0, 16) + format.get().extension();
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
