package dev.usher.seats.catalog;

import com.google.protobuf.ByteString;
import dev.usher.seats.SeatLimits;
import dev.usher.seats.core.EventTable;
import dev.usher.seats.core.EventTable.LiveEvent;
import dev.usher.seats.core.SeatCommandChecks;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.PictureRecord;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import dev.usher.seats.proto.SetEventPicture;
import dev.usher.seats.table.RowTable;
import dev.usher.seats.table.Tables;
import java.util.List;
import java.util.Optional;

/** The pictures of the group's events. Each is kept once, for as long as an event has it. */
public final class PictureTable {
  private final RowTable<String, PictureRecord> rows;
  private final EventTable events;
  private final EventUpdateHandler updates;

  PictureTable(Tables tables, EventTable events, EventUpdateHandler updates) {
    this.rows =
        tables.declare(
            "pictures",
            PictureRecord.parser(),
            PictureRecord::getPictureId,
            new Tables.Limit(SeatLimits.MAX_PICTURES_PER_GROUP, SeatLimits.MAX_PICTURES_BYTES));
    this.events = events;
    this.updates = updates;
  }

  public Optional<ByteString> find(String pictureId) {
    return rows.find(pictureId).map(PictureRecord::getContent);
  }

  SeatResult set(long index, long timeMs, SetEventPicture command) {
    var picture = command.getPicture();
    var pictureId = picture.getPictureId();
    boolean isNew = !pictureId.isEmpty() && rows.find(pictureId).isEmpty();
    var problem =
        updates
            .checkChangeable(command.getEventId(), command.getRevision(), timeMs)
            .or(() -> SeatCommandChecks.text("staff_user_id", command.getStaffUserId()))
            .or(() -> isNew ? checkNew(picture) : Optional.empty());
    if (problem.isPresent()) {
      return SeatResults.refused(problem.get());
    }
    var event = events.get(command.getEventId());
    var replacedId = event.row().getPictureId();
    if (!replacedId.equals(pictureId)) {
      if (isNew) {
        rows.put(picture);
      }
      var row = event.row().toBuilder().setPictureId(pictureId).build();
      updates.change(index, timeMs, event, row, List.of("picture_uri"), command.getStaffUserId());
      removeIfUnused(replacedId);
    }
    return SeatResults.done();
  }

  private Optional<Refusal> checkNew(PictureRecord picture) {
    var malformed = SeatCommandChecks.ids("picture_id", picture.getPictureId());
    if (malformed.isPresent()) {
      return malformed;
    }
    if (picture.getContent().isEmpty()) {
      return Optional.of(SeatResults.notFound("pictures/" + picture.getPictureId()));
    }
    if (picture.getContent().size() > SeatLimits.MAX_PICTURE_BYTES) {
      return SeatCommandChecks.malformed(
          "picture", "at most " + SeatLimits.MAX_PICTURE_BYTES + " bytes");
    }
    if (rows.hasRoomFor(picture)) {
      return Optional.empty();
    }
    return Optional.of(
        rows.size() >= SeatLimits.MAX_PICTURES_PER_GROUP
            ? SeatResults.groupFull("pictures", SeatLimits.MAX_PICTURES_PER_GROUP)
            : SeatResults.groupFull(
                "MiB of pictures", (int) (SeatLimits.MAX_PICTURES_BYTES >> 20)));
  }

  /** Nobody can change an archived event, so its picture would take up room for ever. */
  public void removeIfArchived(long index, LiveEvent event) {
    var pictureId = event.row().getPictureId();
    if (event.isArchived() && !pictureId.isEmpty()) {
      events.put(index, event.row().toBuilder().clearPictureId().build());
      removeIfUnused(pictureId);
    }
  }

  void removeIfUnused(String pictureId) {
    if (events.all().stream().noneMatch(event -> event.row().getPictureId().equals(pictureId))) {
      rows.remove(pictureId);
    }
  }
}
