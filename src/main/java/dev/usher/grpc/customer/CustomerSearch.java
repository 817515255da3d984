package dev.usher.grpc.customer;

import static dev.usher.environment.Waiting.await;

import com.google.common.collect.MinMaxPriorityQueue;
import com.google.common.primitives.Booleans;
import dev.usher.api.customer.v1.CustomerRecord;
import dev.usher.api.customer.v1.SearchCustomersRequest;
import dev.usher.api.customer.v1.SearchCustomersResponse;
import dev.usher.api.ledger.v1.RecordedEvent;
import dev.usher.api.table.v1.ContactDetails;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.customer.CustomerQuery.Fit;
import dev.usher.grpc.ledger.ScanPool;
import dev.usher.grpc.report.BookingSearch;
import dev.usher.grpc.report.ReportSources;
import dev.usher.seats.UserBookingsQuery;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds customers by reading all users. The group only copies the references of a step, and the
 * caller's thread compares them, so log entries are applied meanwhile.
 */
record CustomerSearch(ReportSources sources, CustomerRpcHandler records) {
  static final int MAX_RESULTS = 20;
  private static final int USERS_PER_STEP = 1_000;

  /** Bounds the work for a customer with many duplicates or addresses. */
  private static final int MAX_COMPARED = 20;

  /** Enough for one result more than is shown, even if each has all its duplicates among them. */
  private static final int MAX_HITS =
      (MAX_RESULTS + 1) * (AccountDirectoryLimits.MAX_DUPLICATES + 1);

  private record Hit(User user, Fit fit) {
    boolean isKnown() {
      return user.isCustomer() || !user.mergedInto().isEmpty();
    }
  }

  private static final Comparator<Hit> BEST_FIRST =
      Comparator.comparing(Hit::fit)
          .thenComparing(Hit::isKnown)
          .thenComparingLong(hit -> hit.user().createTimeMs())
          .thenComparing(hit -> hit.user().userId())
          .reversed();

  SearchCustomersResponse search(SearchCustomersRequest in, CallContext call) {
    if (Booleans.countTrue(!in.getSimilarTo().isEmpty(), !in.getQuery().isEmpty(), in.hasSameAs())
        > 1) {
      call.fields().add("similar_to", "give only one of query, similar_to and same_as");
    }
    Function<KnownUser, Fit> fit =
        in.hasSameAs()
            ? sameAs(in.getSameAs(), call)
            : in.getSimilarTo().isEmpty()
                ? new CustomerQuery(BookingSearch.readQuery(in.getQuery(), call))::fit
                : similarTo(in.getSimilarTo(), call);
    var ids =
        scan(fit, call).stream()
            .map(Hit::user)
            .map(user -> user.mergedInto().isEmpty() ? user.userId() : user.mergedInto())
            .distinct()
            .toList();
    var found =
        call.readDirectory(
            view ->
                ids.stream()
                    .limit(MAX_RESULTS)
                    .flatMap(id -> view.user(id).stream())
                    .map(user -> Map.entry(records.toProto(user, view), view.withDuplicates(user)))
                    .toList());
    var response = SearchCustomersResponse.newBuilder().setIncomplete(ids.size() > MAX_RESULTS);
    for (var each : found) {
      var record = each.getKey();
      lastEvent(each.getValue(), call).ifPresent(record::setLastEvent);
      response.addCustomers(record);
    }
    return response.build();
  }

  /** Anybody can give any address, so these are only suggestions. */
  private static Function<KnownUser, Fit> similarTo(String name, CallContext call) {
    var own =
        KnownUser.withDuplicates(
            ResourceNames.parse(name, "users", "similar_to", call.fields()), call);
    var ids = own.stream().map(KnownUser::userId).collect(Collectors.toSet());
    var traits = own.stream().flatMap(KnownUser::traits).distinct().limit(MAX_COMPARED).toList();
    return other -> {
      if (ids.contains(other.userId())
          || traits.stream().noneMatch(each -> each.mayResemble(other))) {
        return Fit.NONE;
      }
      var theirs = other.traits().toList();
      return traits.stream().anyMatch(each -> theirs.stream().anyMatch(each::resembles))
          ? Fit.EXACT
          : traits.stream().anyMatch(each -> theirs.stream().anyMatch(each::sharesName))
              ? Fit.WHOLE_WORDS
              : Fit.NONE;
    };
  }

  /** A name alone is no reason to warn, since many people share one. */
  private static Function<KnownUser, Fit> sameAs(CustomerRecord given, CallContext call) {
    var draft = CustomerRpcHandler.parse(given, call);
    call.check();
    var traits =
        Traits.of(
            ContactDetails.newBuilder()
                .setDisplayName(draft.getDisplayName())
                .setEmail(draft.getEmail())
                .setPostalAddress(draft.getPostalAddress())
                .setTelephone(draft.getTelephone())
                .build());
    return other ->
        traits.mayResemble(other) && other.traits().anyMatch(traits::resembles)
            ? Fit.EXACT
            : Fit.NONE;
  }

  /** The best first. */
  private static List<Hit> scan(Function<KnownUser, Fit> fit, CallContext call) {
    MinMaxPriorityQueue<Hit> best =
        MinMaxPriorityQueue.orderedBy(BEST_FIRST).maximumSize(MAX_HITS).create();
    var step = call.readDirectory(view -> stepAfter("", view));
    while (!step.isEmpty()) {
      for (var contact : step) {
        var found = contact.user().mayBeCustomer() ? fit.apply(contact) : Fit.NONE;
        if (found != Fit.NONE) {
          best.add(new Hit(contact.user(), found));
        }
      }
      ScanPool.requireWanted(call);
      var lastId = step.getLast().userId();
      step = await(call.directory().replica().readStale(view -> stepAfter(lastId, view)));
    }
    return best.stream().sorted(BEST_FIRST).toList();
  }

  static List<KnownUser> stepAfter(String userId, AccountDirectoryView view) {
    return view.usersAndGuestsAfter(userId, USERS_PER_STEP).stream()
        .map(user -> KnownUser.of(view, user))
        .toList();
  }

  private Optional<RecordedEvent> lastEvent(List<User> users, CallContext call) {
    record Last(long createTimeMs, RecordedEvent event) {}
    return call
        .readAllStale(
            view ->
                users.stream()
                    .flatMap(
                        user ->
                            view.bookingsOf(UserBookingsQuery.newest(user.userId(), 1)).stream())
                    .map(
                        last ->
                            new Last(
                                last.getCreateTimeMillis(), sources.event(view, last.getEventId())))
                    .toList())
        .stream()
        .max(Comparator.comparingLong(Last::createTimeMs))
        .map(Last::event);
  }
}
