package dev.usher.cli.room;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import com.google.protobuf.util.Values;
import dev.usher.api.room.v1.GetRoomEntryRequest;
import dev.usher.api.room.v1.GetSealedListRequest;
import dev.usher.api.room.v1.Room;
import dev.usher.api.room.v1.RoomEntry;
import dev.usher.api.room.v1.RoomServiceGrpc;
import dev.usher.api.room.v1.SealedList;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.ProtoJson;
import dev.usher.cli.term.Table;
import dev.usher.text.Characters;
import dev.usher.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "verify",
    header = "Recompute the order of a waiting room, and check its signatures.",
    description = {
      "",
      "Reads the room from a node, with your own entry if you are logged in, or else from saved"
          + " files. It names the beacon's round for you to compare at any relay of drand, and"
          + " calls none itself. Exits with 3 if a check fails."
    },
    footer = {
      "",
      "Examples:",
      "  usher draw verify gala --save gala-draw",
      "  usher draw verify --from gala-draw --stub stub.json --randomness HEX"
    })
final class VerifyDrawCommand extends ApiCommand {
  private static final String ROOM_FILE = "room.json";
  private static final String LIST_FILE = "list.json";
  private static final String STUB_FILE = "stub.json";
  private static final int MAX_FILE_BYTES = 64 << 20;

  private record Published(Room room, SealedList list, Optional<RoomEntry> stub) {}

  @Parameters(arity = "0..1", paramLabel = "ROOM", description = "Room, for example gala.")
  Optional<String> room = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "Read room.json, list.json and, if present, stub.json from this directory. Calls no"
              + " node.")
  Optional<Path> from = Optional.empty();

  @Option(
      names = "--save",
      paramLabel = "DIR",
      description = "Save the files for --from to this directory.")
  Optional<Path> save = Optional.empty();

  @Option(names = "--stub", paramLabel = "FILE", description = "A saved stub to check.")
  Optional<Path> stubFile = Optional.empty();

  @Option(
      names = "--randomness",
      paramLabel = "HEX",
      description = "The round's random value, as you have read it at a drand relay.")
  Optional<String> randomness = Optional.empty();

  @Option(names = "--order", description = "Also print place, entry number and lot of every entry.")
  boolean showsOrder;

  @Override
  protected int run(UsherClient client) {
    if (room.isPresent() == from.isPresent()) {
      throw CliException.usage("give either a room or --from DIR");
    }
    var published = from.map(this::load).orElseGet(() -> fetch(client));
    if (!published.room().hasSeal()) {
      throw CliException.usage(ROOM_FILE + " was saved before the close; save the room again");
    }
    save.ifPresent(directory -> save(directory, published));
    var check = new DrawCheck(published.room(), published.list().getText());
    randomness.map(Characters::trim).ifPresent(check::checkRandomness);
    published.stub().ifPresent(check::checkStub);
    print(json(check, published.room()), () -> text(check, published.room()));
    return check.holds() ? ExitCode.OK : ExitCode.REFUSED;
  }

  private Published fetch(UsherClient client) {
    var name = RoomCommands.name(room.orElseThrow());
    var list = wholeList(client, name);
    var stub = stubFile.map(VerifyDrawCommand::readStub).or(() -> ownEntry(client, name));
    return new Published(RoomCommands.get(client, name), list, stub);
  }

  private static SealedList wholeList(UsherClient client, String name) {
    var request = GetSealedListRequest.newBuilder().setName(name);
    var text = new StringBuilder();
    do {
      var page = client.call(RoomServiceGrpc.getGetSealedListMethod(), request.build());
      text.append(page.getText());
      request.setPageToken(page.getNextPageToken());
    } while (!request.getPageToken().isEmpty() && text.length() < MAX_FILE_BYTES);
    return SealedList.newBuilder().setText(text.toString()).build();
  }

  private static Optional<RoomEntry> ownEntry(UsherClient client, String name) {
    try {
      var request = GetRoomEntryRequest.newBuilder().setName(name).build();
      return Optional.of(client.call(RoomServiceGrpc.getGetRoomEntryMethod(), request));
    } catch (CallFailedException noEntryOrLogin) {
      return Optional.empty();
    }
  }

  private Published load(Path directory) {
    return new Published(
        read(directory.resolve(ROOM_FILE), Room.newBuilder()).build(),
        read(directory.resolve(LIST_FILE), SealedList.newBuilder()).build(),
        stubFile
            .or(() -> Optional.of(directory.resolve(STUB_FILE)).filter(Files::exists))
            .map(VerifyDrawCommand::readStub));
  }

  private static RoomEntry readStub(Path file) {
    return read(file, RoomEntry.newBuilder()).build();
  }

  private static <B extends Message.Builder> B read(Path file, B message) {
    try {
      JsonFormat.parser()
          .ignoringUnknownFields()
          .merge(TextFiles.read(file, MAX_FILE_BYTES), message);
      return message;
    } catch (InvalidProtocolBufferException e) {
      throw CliException.usage(file + " is not the JSON that was saved: " + e.getMessage());
    } catch (IOException e) {
      throw CliException.usage("cannot read " + file + ": " + e.getMessage());
    }
  }

  private static void save(Path directory, Published published) {
    try {
      Files.createDirectories(directory);
      Files.writeString(directory.resolve(ROOM_FILE), ProtoJson.of(published.room()));
      Files.writeString(directory.resolve(LIST_FILE), ProtoJson.of(published.list()));
      if (published.stub().isPresent()) {
        Files.writeString(directory.resolve(STUB_FILE), ProtoJson.of(published.stub().get()));
      }
    } catch (IOException e) {
      throw CliException.usage("cannot write to " + directory + ": " + e);
    }
  }

  private String text(DrawCheck check, Room drawn) {
    var lines = new ArrayList<>(showsOrder ? check.order() : List.of());
    for (var finding : check.findings()) {
      lines.add((finding.holds() ? "ok     " : "WRONG  ") + Table.oneLine(finding.claim()));
    }
    lines.add(Table.oneLine(conclusion(check, drawn)));
    return String.join("\n", lines);
  }

  private static String conclusion(DrawCheck check, Room drawn) {
    if (!check.holds()) {
      return "The draw does not verify.";
    }
    if (drawn.getRandomness().isEmpty()) {
      return "The lots are not drawn yet. Keep the seal, and check again afterwards.";
    }
    if (!drawn.hasBeacon()) {
      return "The order follows from the randomness, but the house chose that itself: without a"
          + " beacon nobody can check it.";
    }
    var beacon = drawn.getBeacon();
    return "The order follows from %s%s. Any relay must give the randomness %s at /%s/public/%d"
        .formatted(
            RoomText.round(beacon),
            drawn.getTypedIn() ? ", which an operator typed in" : "",
            drawn.getRandomness(),
            beacon.getChainHash(),
            beacon.getRound());
  }

  private Struct json(DrawCheck check, Room drawn) {
    var failed = check.findings().stream().filter(finding -> !finding.holds());
    var result =
        Struct.newBuilder()
            .putFields("verified", Values.of(check.holds() && !drawn.getRandomness().isEmpty()))
            .putFields("failed", Values.of(failed.map(one -> Values.of(one.claim())).toList()))
            .putFields("chainHash", Values.of(drawn.getBeacon().getChainHash()))
            .putFields("round", Values.of(Long.toString(drawn.getBeacon().getRound())))
            .putFields("randomness", Values.of(drawn.getRandomness()));
    if (showsOrder) {
      result.putFields("order", Values.of(check.order().stream().map(Values::of).toList()));
    }
    return result.build();
  }
}
