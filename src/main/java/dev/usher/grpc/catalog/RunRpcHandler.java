package dev.usher.grpc.catalog;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.catalog.v1.CreateEventRequest;
import dev.usher.api.catalog.v1.CreateRunRequest;
import dev.usher.api.catalog.v1.CreateRunResponse;
import dev.usher.error.ErrorReason;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TimeReader;
import java.time.Clock;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Expands the dates of a run into events, and creates them one after the other. */
final class RunRpcHandler {
  private static final int MAX_EVENTS = 400;
  private static final int MAX_RUN_ID_LENGTH = 49;
  private static final String INCOMPLETE =
      "The draft exists, but lacks blocks, codes or its picture: ";
  private static final DateTimeFormatter ID_SUFFIX = DateTimeFormatter.ofPattern("-uuuuMMdd-HHmm");

  private final Clock clock;
  private final VenueRpcHandler venues;
  private final EventRpcHandler events;

  RunRpcHandler(Clock clock, VenueRpcHandler venues, EventRpcHandler events) {
    this.clock = clock;
    this.venues = venues;
    this.events = events;
  }

  CreateRunResponse create(CreateRunRequest in, CallContext call) {
    if (in.getLike().isEmpty()) {
      return create(in, eventId -> {}, call);
    }
    var like =
        EventTemplate.read(
            ResourceNames.parse(in.getLike(), "events", "like", call.fields()), call);
    var settings = like.settings(clock);
    var event = in.hasEvent() ? in.getEvent() : settings;
    var currencies = event.getPricesList().stream().map(each -> each.getPrice().getCurrencyCode());
    if (!event.getVenue().equals(settings.getVenue())
        || !currencies.allMatch(like.event().currency()::equals)) {
      call.fields()
          .add("like", "must be an event with the same venue and currency as the new dates");
    }
    return create(
        in.toBuilder().setEvent(event).build(),
        eventId -> like.copyTo(eventId, clock.millis(), call),
        call);
  }

  /**
   * @param finish gets the id of each event once it exists
   */
  private CreateRunResponse create(CreateRunRequest in, Consumer<String> finish, CallContext call) {
    ResourceNames.validateId(in.getRunId(), "run_id", call.fields());
    call.fields().limited("run_id", in.getRunId(), MAX_RUN_ID_LENGTH);
    var event = in.getEvent();
    var venueId = ResourceNames.parse(event.getVenue(), "venues", "event.venue", call.fields());
    var paths = new ArrayList<>(EventMapper.allPaths());
    if (!event.hasStartTime()) {
      paths.remove("start_time");
    }
    var ownZone = EventMapper.parse(event, paths, call.fields()).getTimeZone();
    if (in.getLocalStartTimesCount() == 0 || in.getLocalStartTimesCount() > MAX_EVENTS) {
      call.fields()
          .add(
              "local_start_times",
              "must be 1 to " + MAX_EVENTS,
              ViolationCode.OUT_OF_RANGE,
              1,
              MAX_EVENTS);
    }
    call.check();
    var venue = venues.read(venueId, call);
    var zone = ownZone.isEmpty() ? venue.getTimeZone() : ownZone;
    var response = CreateRunResponse.newBuilder();
    for (var request : expand(in, ZoneId.of(zone))) {
      response.addResults(createOne(request, response.getResultsCount() == 0, finish, call));
    }
    return response.build();
  }

  /** Earliest first. Throws INVALID_ARGUMENT if any date is wrong. */
  private static List<CreateEventRequest> expand(CreateRunRequest in, ZoneId zone) {
    var violations = new Violations();
    var starts = new TreeMap<String, Long>();
    for (int i = 0; i < in.getLocalStartTimesCount(); i++) {
      var field = "local_start_times[" + i + "]";
      var start = parse(field, in.getLocalStartTimes(i), zone, violations);
      if (start.isPresent()) {
        var eventId = in.getRunId() + ID_SUFFIX.format(start.get());
        if (starts.put(eventId, start.get().toInstant().toEpochMilli()) != null) {
          violations.add(field, "is a duplicate", ViolationCode.DUPLICATE);
        }
      }
    }
    violations.check();
    var template = in.getEvent();
    long templateMs =
        template.hasStartTime()
            ? Timestamps.toMillis(template.getStartTime())
            : starts.firstEntry().getValue();
    var requests = new ArrayList<CreateEventRequest>();
    starts.forEach(
        (eventId, startMs) -> {
          var event = template.toBuilder().setRun(in.getRunId());
          event.setStartTime(Timestamps.fromMillis(startMs));
          shift(event.getDoorsOpenTime(), startMs - templateMs, event::setDoorsOpenTime);
          shift(event.getSaleEndTime(), startMs - templateMs, event::setSaleEndTime);
          shift(event.getRefundEndTime(), startMs - templateMs, event::setRefundEndTime);
          requests.add(CreateEventRequest.newBuilder().setEventId(eventId).setEvent(event).build());
        });
    return requests;
  }

  private static void shift(Timestamp time, long shiftMs, Consumer<Timestamp> setter) {
    if (!time.equals(Timestamp.getDefaultInstance())) {
      setter.accept(time.toBuilder().setSeconds(time.getSeconds() + shiftMs / 1000).build());
    }
  }

  private static Optional<ZonedDateTime> parse(
      String field, String text, ZoneId zone, Violations violations) {
    try {
      return Optional.of(TimeReader.read(text, zone));
    } catch (InvalidTextException e) {
      violations.add(field, "cannot be read: " + e.getMessage());
      return Optional.empty();
    }
  }

  /** What is wrong with the first event, other than its id, is wrong with the run. */
  private CreateRunResponse.Result createOne(
      CreateEventRequest request, boolean isFirst, Consumer<String> finish, CallContext call) {
    var result =
        CreateRunResponse.Result.newBuilder()
            .setName(ResourceNames.event(request.getEventId()))
            .setStartTime(request.getEvent().getStartTime());
    if (call.isExpired()) {
      throw ApiErrors.outcomeUnknown();
    }
    boolean isCreated = false;
    try {
      events.create(request, call.withRequest(request));
      isCreated = true;
      finish.accept(request.getEventId());
    } catch (ApiErrors.CallException error) {
      if (isFirst && !isCreated && error.reason() != ErrorReason.EVENT_EXISTS) {
        throw error;
      }
      result
          .setErrorReason(error.reason().name())
          .setViolationCode(error.violationCode())
          .setErrorMessage((isCreated ? INCOMPLETE : "") + error.getMessage());
    }
    return result.build();
  }
}
