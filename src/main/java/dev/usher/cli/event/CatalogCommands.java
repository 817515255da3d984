package dev.usher.cli.event;

import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CommandGroup;

/** The commands of this package. */
public final class CatalogCommands {
  private CatalogCommands() {}

  public static ApiCommand events(CliContext cli) {
    return new EventReadCommands.ListEvents(cli);
  }

  public static ApiCommand venues(CliContext cli) {
    return new VenueCommands.ListVenues(cli);
  }

  public static ApiCommand block(CliContext cli) {
    return new BlockCommands.AddToBlock(cli);
  }

  public static ApiCommand unblock(CliContext cli) {
    return new BlockCommands.Unblock(cli);
  }

  public static CommandGroup codeGroup(CliContext cli) {
    return CommandGroup.of(
        "code",
        "Create, list and delete discount and presale codes.",
        new PromoCodeCommands.CreateCode(cli),
        new PromoCodeCommands.ListCodes(cli),
        new PromoCodeCommands.DeleteCode(cli));
  }

  public static CommandGroup eventGroup(CliContext cli) {
    return CommandGroup.of(
        "event",
        "Create, publish, change and cancel events.",
        new CreateEventCommand(cli),
        new EventReadCommands.Show(cli),
        new UpdateEventCommand(cli),
        new EventStateCommands.Publish(cli),
        new EventStateCommands.Pause(cli),
        new EventStateCommands.Resume(cli),
        new CancelEventCommand(cli),
        new MessageHoldersCommand(cli),
        new EventStateCommands.Delete(cli));
  }

  public static CommandGroup venueGroup(CliContext cli, ApiCommand importVenue) {
    return CommandGroup.of(
        "venue",
        "Import, change and delete venues.",
        importVenue,
        new VenueCommands.Update(cli),
        new VenueCommands.Delete(cli));
  }
}
