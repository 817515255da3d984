package dev.usher.cli.event;

import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CommandGroup;

/** The commands of this package. */
public final class CatalogCommands {
  private CatalogCommands() {}

  public static ApiCommand events() {
    return new EventReadCommands.ListEvents();
  }

  public static ApiCommand venues() {
    return new VenueCommands.ListVenues();
  }

  public static ApiCommand block() {
    return new BlockCommands.AddToBlock();
  }

  public static ApiCommand unblock() {
    return new BlockCommands.Unblock();
  }

  public static CommandGroup codeGroup() {
    return CommandGroup.of(
        "code",
        "Create, change, list and delete discount and presale codes.",
        new PromoCodeCommands.CreateCode(),
        new ImportCodesCommand(),
        new PromoCodeCommands.UpdateCode(),
        new PromoCodeCommands.ListCodes(),
        new PromoCodeCommands.DeleteCode());
  }

  public static CommandGroup eventGroup() {
    return CommandGroup.of(
        "event",
        "Create, publish, change and cancel events.",
        new CreateEventCommand(),
        new AddDatesCommand(),
        new EventReadCommands.Show(),
        new UpdateEventCommand(),
        new EventStateCommands.Publish(),
        new EventStateCommands.Pause(),
        new EventStateCommands.Resume(),
        new CancelEventCommand(),
        new MessageHoldersCommand(),
        new EventStateCommands.Delete());
  }

  public static CommandGroup venueGroup(ApiCommand importVenue) {
    return CommandGroup.of(
        "venue",
        "Import, change and delete venues.",
        importVenue,
        new VenueCommands.Update(),
        new CorrectPlanCommand(),
        new VenueCommands.Delete());
  }
}
