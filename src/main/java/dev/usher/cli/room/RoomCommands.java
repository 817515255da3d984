package dev.usher.cli.room;

import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.api.room.v1.CreateRoomRequest;
import dev.usher.api.room.v1.DeleteRoomRequest;
import dev.usher.api.room.v1.EndRoomRequest;
import dev.usher.api.room.v1.EnterRoomRequest;
import dev.usher.api.room.v1.GetRoomRequest;
import dev.usher.api.room.v1.ListRoomsRequest;
import dev.usher.api.room.v1.RecordRoundRequest;
import dev.usher.api.room.v1.Room;
import dev.usher.api.room.v1.RoomServiceGrpc;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.event.EventClock;
import dev.usher.cli.term.ShortNames;
import dev.usher.cli.term.Times;
import dev.usher.text.Characters;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher room}. */
public final class RoomCommands {
  private RoomCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "room",
        "Announce, enter and watch waiting rooms.",
        new Announce(),
        new ListRooms(),
        new ShowRoom(),
        new Enter(),
        new TypeRound(),
        new End(),
        new DeleteRoom());
  }

  public static CommandGroup drawGroup() {
    return CommandGroup.of("draw", "Check the draw of a waiting room.", new VerifyDrawCommand());
  }

  static String name(String typed) {
    return NameKind.ROOM.fullName(Characters.trim(typed).toLowerCase(Locale.ROOT));
  }

  static Room get(UsherClient client, String name) {
    return client.call(
        RoomServiceGrpc.getGetRoomMethod(), GetRoomRequest.newBuilder().setName(name).build());
  }

  private abstract static class OneRoom extends ApiCommand {
    @Parameters(index = "0", paramLabel = "ROOM", description = "Room, for example gala.")
    String room = "";

    int show(UsherClient client, Room shown) {
      return print(shown, () -> RoomText.details(shown, new EventClock(client)));
    }
  }

  @Command(
      name = "announce",
      header = "Sell events through a waiting room, in an order that is drawn.",
      description = {
        "",
        "From now on buyers need a turn for these events. Everybody who enters before the close"
            + " takes part in the draw. Turns begin after the draw, once the sale is open. Requires"
            + " the role organizer."
      },
      footer = {
        "",
        "Example:",
        "  usher room announce gala gala-1 gala-2 --close '2041-03-01 10:00'"
      })
  static final class Announce extends OneRoom {
    @Parameters(
        index = "1..*",
        arity = "1..*",
        split = ",",
        paramLabel = "EVENT",
        description = "Events to sell through the room.")
    List<String> events = List.of();

    @Option(
        names = "--close",
        required = true,
        paramLabel = "TIME",
        description = "Deadline for entering the draw, in the first event's time zone.")
    String close = "";

    @Override
    protected int run(UsherClient client) {
      var names = events.stream().map(typed -> NameResolver.event(client, typed)).toList();
      var first =
          client.call(
              CatalogServiceGrpc.getGetEventMethod(),
              GetEventRequest.newBuilder().setName(names.getFirst()).build());
      var request = CreateRoomRequest.newBuilder().setRoomId(ShortNames.id(name(room)));
      request
          .getRoomBuilder()
          .addAllEvents(names)
          .setCloseTime(Times.parse(close, EventClock.zone(first.getTimeZone())));
      return show(client, client.call(RoomServiceGrpc.getCreateRoomMethod(), request.build()));
    }
  }

  @Command(name = "list", header = "List the waiting rooms. For staff.")
  static final class ListRooms extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var rooms =
          client
              .call(RoomServiceGrpc.getListRoomsMethod(), ListRoomsRequest.getDefaultInstance())
              .getRoomsList();
      return print(rooms, () -> RoomText.table(rooms, new EventClock(client)));
    }
  }

  @Command(name = "show", header = "Show a waiting room. Needs no login.")
  static final class ShowRoom extends OneRoom {
    @Override
    protected int run(UsherClient client) {
      return show(client, get(client, name(room)));
    }
  }

  @Command(
      name = "enter",
      header = "Enter a waiting room, or show your place in it.",
      description = {
        "",
        "Needs an account with a confirmed address. With --output json it prints your signed stub,"
            + " for `usher draw verify --stub`."
      })
  static final class Enter extends OneRoom {
    @Override
    protected int run(UsherClient client) {
      var request = EnterRoomRequest.newBuilder().setName(name(room)).build();
      var entry = client.call(RoomServiceGrpc.getEnterRoomMethod(), request);
      return print(
          entry, () -> RoomText.entry(entry, get(client, name(room)), new EventClock(client)));
    }
  }

  @Command(
      name = "round",
      header = "Type in the beacon's round when the nodes cannot reach it.",
      description = {
        "",
        "Only the announced round is accepted, and it cannot be corrected: copy it from a drand"
            + " relay. Requires the role operator."
      })
  static final class TypeRound extends OneRoom {
    @Option(
        names = "--round",
        required = true,
        paramLabel = "N",
        description = "Number of the beacon's round.")
    long round;

    @Option(
        names = "--randomness",
        required = true,
        paramLabel = "HEX",
        description = "The round's random value, as 64 hexadecimal digits.")
    String randomness = "";

    @Override
    protected int run(UsherClient client) {
      var request =
          RecordRoundRequest.newBuilder()
              .setName(name(room))
              .setRound(round)
              .setRandomness(Characters.trim(randomness));
      return show(client, client.call(RoomServiceGrpc.getRecordRoundMethod(), request.build()));
    }
  }

  @Command(
      name = "end",
      header = "Sell a room's events to everybody again.",
      description = {
        "",
        "Buyers who still wait lose their places. This cannot be undone. Requires the role"
            + " organizer."
      })
  static final class End extends OneRoom {
    @Override
    protected int run(UsherClient client) {
      var request = EndRoomRequest.newBuilder().setName(name(room)).build();
      return show(client, client.call(RoomServiceGrpc.getEndRoomMethod(), request));
    }
  }

  @Command(
      name = "delete",
      header = "Delete a room that has ended.",
      description = {
        "",
        "Afterwards the room's draw can be checked only with files saved before: usher draw verify"
            + " ROOM --save DIR. Requires the role organizer."
      })
  static final class DeleteRoom extends OneRoom {
    @Override
    protected int run(UsherClient client) {
      var request = DeleteRoomRequest.newBuilder().setName(name(room)).build();
      var deleted = client.call(RoomServiceGrpc.getDeleteRoomMethod(), request);
      return print(deleted, () -> "Deleted " + name(room) + ".");
    }
  }
}
