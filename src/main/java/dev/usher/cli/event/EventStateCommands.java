package dev.usher.cli.event;

import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.DeleteEventRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Table;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code usher event publish}, {@code pause}, {@code resume} and {@code delete}. */
final class EventStateCommands {
  private EventStateCommands() {}

  @Command(name = "publish", header = "Put a draft event on sale.")
  static final class Publish extends EventChangeCommand {
    @Override
    Event change(CatalogCalls catalog, Event before) {
      return catalog.publish(before.getName());
    }

    @Override
    String done() {
      return "Published";
    }

    @Override
    String text(Event after) {
      return EventText.withSale(after);
    }
  }

  @Command(
      name = "pause",
      header = "Stop the sale of an event for now.",
      description = {"", "Buyers who hold seats can still pay for them."})
  static final class Pause extends EventChangeCommand {
    @Override
    Event change(CatalogCalls catalog, Event before) {
      return setPaused(catalog, before, true);
    }

    @Override
    String done() {
      return "Paused";
    }
  }

  @Command(name = "resume", header = "Continue a sale that is paused.")
  static final class Resume extends EventChangeCommand {
    @Override
    Event change(CatalogCalls catalog, Event before) {
      return setPaused(catalog, before, false);
    }

    @Override
    String done() {
      return "Resumed";
    }

    @Override
    String text(Event after) {
      return EventText.withSale(after);
    }
  }

  @Command(
      name = "delete",
      header = "Delete an event that has never sold a ticket.",
      description = {"", "The event's id can be used again."})
  static final class Delete extends EventChangeCommand {
    @Override
    Event change(CatalogCalls catalog, Event before) {
      var request =
          DeleteEventRequest.newBuilder()
              .setName(before.getName())
              .setEtag(before.getEtag())
              .setRequestId(newRequestId());
      catalog.client().call(CatalogServiceGrpc.getDeleteEventMethod(), request.build());
      return before;
    }

    @Override
    String done() {
      return "Deleted";
    }

    @Override
    String text(Event deleted) {
      return "Deleted %s: %s, %s"
          .formatted(
              ShortNames.id(deleted.getName()),
              Table.oneLine(deleted.getDisplayName()),
              EventClock.text(deleted.getStartTime(), deleted));
    }

    @Override
    String text(List<Event> run) {
      return run.stream().map(this::text).collect(Collectors.joining("\n"));
    }
  }

  private static Event setPaused(CatalogCalls catalog, Event event, boolean paused) {
    return catalog.update(
        Event.newBuilder().setName(event.getName()).setPaused(paused), List.of("paused"), false);
  }
}
