package dev.usher.cli.waitlist;

import dev.usher.api.waitlist.v1.JoinWaitlistRequest;
import dev.usher.api.waitlist.v1.LeaveWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWaitlistResponse;
import dev.usher.api.waitlist.v1.ListWishesRequest;
import dev.usher.api.waitlist.v1.ListWishesResponse;
import dev.usher.api.waitlist.v1.RemoveWishRequest;
import dev.usher.api.waitlist.v1.WaitlistServiceGrpc;
import dev.usher.api.waitlist.v1.Wish;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.ApiCommand;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.command.NameKind;
import dev.usher.cli.command.NameResolver;
import dev.usher.cli.command.RequestIdOption;
import dev.usher.cli.command.SeatLookup;
import dev.usher.cli.event.EventClock;
import dev.usher.text.EmailAddresses;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code usher waitlist join}, {@code list}, {@code leave}, {@code show} and {@code remove}. */
public final class WaitlistCommands {
  private static final int PAGE_SIZE = 500;

  private WaitlistCommands() {}

  public static CommandGroup group() {
    return CommandGroup.of(
        "waitlist",
        "Wait for seats that are sold out; staff see the list.",
        new Join(),
        new ListOwn(),
        new Leave(),
        new Show(),
        new Remove());
  }

  abstract static class ListCommand extends ApiCommand {
    @Parameters(index = "0", paramLabel = "EVENT", description = "Event, for example hamlet.")
    String event = "";

    @Override
    protected final int run(UsherClient client) {
      return run(client, NameResolver.event(client, event));
    }

    /**
     * @param parent the event's full name
     */
    abstract int run(UsherClient client, String parent);
  }

  @Command(
      name = "join",
      header = "Join the waiting list of an event.",
      description = {
        "",
        "Needs an account with a confirmed address. When seats that fit become free, they are"
            + " reserved for you, and you get a mail."
      },
      footer = {"", "Example:", "  usher waitlist join hamlet --count 2 --category Standard"})
  static final class Join extends ListCommand {
    @Option(names = "--count", paramLabel = "N", description = "Number of seats.", order = 1)
    Optional<Integer> count = Optional.empty();

    @Option(
        names = "--category",
        paramLabel = "NAME",
        description = "Only in this price category.",
        order = 2)
    String category = "";

    @Option(names = "--split", description = "Accept separate seats.", order = 3)
    boolean split;

    @Option(
        names = "--accessible",
        description = "Wait for a wheelchair space, with companion seats beside it.",
        order = 4)
    boolean accessible;

    @Option(
        names = "--standing",
        paramLabel = "AREA=N",
        description = "Instead of seats: N places of a standing area, such as Yard=2.",
        order = 5)
    Optional<String> standing = Optional.empty();

    @Mixin final RequestIdOption requestId = new RequestIdOption();

    @Override
    int run(UsherClient client, String parent) {
      if (count.isPresent() == standing.isPresent()) {
        throw CliException.usage("give either --count N or --standing AREA=N");
      }
      var lookup = new SeatLookup(client, parent);
      var wish =
          Wish.newBuilder()
              .setCount(count.orElse(0))
              .setCategory(lookup.category(category))
              .setAllowSplit(split)
              .setAccessible(accessible);
      standing
          .map(lookup::standing)
          .ifPresent(
              places -> wish.setStandingAreaId(places.getAreaId()).setCount(places.getCount()));
      var request =
          JoinWaitlistRequest.newBuilder()
              .setParent(parent)
              .setWish(wish)
              .setRequestId(requestId.id());
      var joined =
          requestId.call(cli, client, WaitlistServiceGrpc.getJoinWaitlistMethod(), request.build());
      return print(
          joined,
          () ->
              joined.getPlace() == 0
                  ? WishText.ofOwner(List.of(joined), new EventClock(client))
                  : "You are number %s on the waiting list, for %s. An offer comes by mail."
                      .formatted(joined.getPlace(), WishText.terms(joined)));
    }
  }

  @Command(
      name = "list",
      header = "List your wishes, with your place or your offer.",
      footer = {"", "Example:", "  usher waitlist list"})
  static final class ListOwn extends ApiCommand {
    @Override
    protected int run(UsherClient client) {
      var wishes = own(client, "events/-");
      return print(wishes, () -> WishText.ofOwner(wishes, new EventClock(client)));
    }
  }

  @Command(
      name = "leave",
      header = "Leave a waiting list, or decline its offer.",
      footer = {"", "Example:", "  usher waitlist leave hamlet"})
  static final class Leave extends ListCommand {
    @Override
    int run(UsherClient client, String parent) {
      var wish =
          own(client, parent).stream()
              .findFirst()
              .orElseThrow(
                  () -> refused("you are not on this waiting list; see usher waitlist list"));
      var request = LeaveWaitlistRequest.newBuilder().setName(wish.getName());
      return print(
          client.call(
              WaitlistServiceGrpc.getLeaveWaitlistMethod(),
              request.setRequestId(newRequestId()).build()),
          () -> wish.getHold().isEmpty() ? "You have left the list." : "The offer is declined.");
    }
  }

  @Command(
      name = "show",
      header = "Show the waiting list of an event.",
      description = {"", "Requires the role box-office or organizer. Organizers see no addresses."},
      footer = {"", "Example:", "  usher waitlist show hamlet"})
  static final class Show extends ListCommand {
    @Override
    int run(UsherClient client, String parent) {
      var wishes = all(client, parent);
      return print(wishes, () -> WishText.ofEvent(wishes, new EventClock(client)));
    }
  }

  @Command(
      name = "remove",
      header = "Remove somebody's wish, and end its offer.",
      description = {"", "Requires the role box-office. The person gets no mail."},
      footer = {"", "Example:", "  usher waitlist remove hamlet ann@example.org"})
  static final class Remove extends ListCommand {
    @Parameters(
        index = "1",
        paramLabel = "WHO",
        description = "The buyer's email address or id, or the wish's id.")
    String who = "";

    @Override
    int run(UsherClient client, String parent) {
      var address = EmailAddresses.find(who);
      Predicate<Wish> isOfBuyer =
          wish ->
              address.isPresent()
                  ? wish.getUserEmail().equalsIgnoreCase(address.get())
                  : wish.getUser().equals(NameKind.USER.fullName(who));
      var name =
          address.isEmpty() && !NameResolver.is(NameKind.USER, who)
              ? NameKind.WISH.fullName(parent, who)
              : all(client, parent).stream()
                  .filter(isOfBuyer)
                  .map(Wish::getName)
                  .findFirst()
                  .orElseThrow(
                      () -> refused(who + " is not on this list; see usher waitlist show"));
      var request = RemoveWishRequest.newBuilder().setName(name).setRequestId(newRequestId());
      return print(
          client.call(WaitlistServiceGrpc.getRemoveWishMethod(), request.build()),
          () -> "Removed.");
    }
  }

  private static CliException refused(String message) {
    return new CliException(ExitCode.REFUSED, message);
  }

  private static List<Wish> own(UsherClient client, String parent) {
    var request = ListWishesRequest.newBuilder().setParent(parent).setPageSize(PAGE_SIZE);
    return PageFetcher.all(
        token ->
            client.call(
                WaitlistServiceGrpc.getListWishesMethod(), request.setPageToken(token).build()),
        ListWishesResponse::getWishesList,
        ListWishesResponse::getNextPageToken);
  }

  private static List<Wish> all(UsherClient client, String parent) {
    var request = ListWaitlistRequest.newBuilder().setParent(parent).setPageSize(PAGE_SIZE);
    return PageFetcher.all(
        token ->
            client.call(
                WaitlistServiceGrpc.getListWaitlistMethod(), request.setPageToken(token).build()),
        ListWaitlistResponse::getWishesList,
        ListWaitlistResponse::getNextPageToken);
  }
}
