package dev.usher.cli.seat;

import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.cli.command.SeatLookup;
import picocli.CommandLine.Option;

/** The best seats by count, for a hold or booking. */
public final class BestSeatsOptions {
  @Option(
      names = "--best",
      required = true,
      paramLabel = "N",
      description = "The best N free seats next to each other.",
      order = 3)
  public int count;

  @Option(
      names = "--section",
      paramLabel = "NAME",
      description = "With --best: only in this section.",
      order = 4)
  String section = "";

  @Option(
      names = "--row",
      paramLabel = "NAME",
      description = "With --best: only in this row.",
      order = 5)
  String row = "";

  @Option(
      names = "--category",
      paramLabel = "NAME",
      description = "With --best: only in this price category.",
      order = 6)
  String category = "";

  @Option(
      names = "--split",
      description = "With --best: accept separate seats if no N are next to each other.",
      order = 7)
  boolean split;

  public BestAvailable toProto(SeatLookup lookup) {
    var inSection = lookup.section(section);
    return BestAvailable.newBuilder()
        .setCount(count)
        .setSection(inSection)
        .setRow(lookup.row(inSection, row))
        .setCategory(lookup.category(category))
        .setAllowSplit(split)
        .build();
  }
}
