package dev.usher.cli.command;

import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.catalog.v1.ListVenuesRequest;
import dev.usher.api.catalog.v1.ListVenuesResponse;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.text.Characters;
import dev.usher.text.Names;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * For {@link NameResolver}, finds events and venues by id, by an id in another case, or by display
 * name. What has the form of an id is always an id: a script that repeats {@code event delete
 * hamlet} must not reach another event that is called Hamlet.
 */
final class CatalogLookup {
  private static final Pattern ID = Pattern.compile("[a-z0-9-]+");
  private static final Pattern EVENT_OR_VENUE = Pattern.compile("(events|venues)/([^/]+)");
  private static final int MAX_ID_LENGTH = 63;
  private static final int PAGE_SIZE = 200;

  private record Entry(String id, String displayName) {}

  private CatalogLookup() {}

  /** Returns the full name. Makes no call for an id. */
  static String find(UsherClient client, NameKind kind, String typed) {
    var collection = kind.collection();
    var name = kind.withoutCollection(Characters.trim(typed));
    if (name.isEmpty() || ID.matcher(name).matches()) {
      return kind.fullName(name);
    }
    var all = list(client, collection);
    var found = Names.matching(name, all, Entry::id);
    if (found.isEmpty()) {
      found = Names.matching(name, all, Entry::displayName);
    }
    if (found.isEmpty()) {
      var id = Names.id(name, MAX_ID_LENGTH + 1);
      // An id leaves out other scripts, and what remains may be another name.
      boolean isWhole = Names.looseKey(name).chars().allMatch(c -> c < 0x80);
      found = all.stream().filter(entry -> isWhole && entry.id.equals(id)).toList();
    }
    if (found.size() > 1) {
      throw CliException.usage(
          "%s can mean %s; write one of these"
              .formatted(
                  Characters.quote(name), Names.listed(found.stream().map(Entry::id).toList())));
    }
    if (found.isEmpty()) {
      kind.refuseOthers(Characters.trim(typed));
      var message = "None of the " + collection + " is called " + Characters.quote(name) + ".";
      throw CallFailedException.notFound(collection, message + existing(name, all));
    }
    return collection + "/" + found.getFirst().id;
  }

  /** Adds the ids that exist to the error for a missing event or venue. */
  static CallFailedException withExisting(UsherClient client, CallFailedException failure) {
    var missing = EVENT_OR_VENUE.matcher(failure.metadata().getOrDefault("name", ""));
    if (!failure.reason().equals("RESOURCE_NOT_FOUND") || !missing.matches()) {
      return failure;
    }
    try {
      var all = list(client, missing.group(1));
      return all.stream().anyMatch(entry -> entry.id.equals(missing.group(2)))
          ? failure
          : CallFailedException.notFound(
              missing.group(), failure.getMessage() + existing(missing.group(2), all));
    } catch (CallFailedException e) {
      return failure;
    }
  }

  /** Those that contain the typed name come first. */
  private static String existing(String typed, List<Entry> all) {
    var wanted = Names.looseKey(typed);
    var ids =
        all.stream()
            .sorted(
                Comparator.comparing(
                    entry -> !Names.looseKey(entry.id + " " + entry.displayName).contains(wanted)))
            .map(Entry::id)
            .toList();
    return ids.isEmpty() ? "" : " These exist: " + Names.listed(ids) + ".";
  }

  private static List<Entry> list(UsherClient client, String collection) {
    if (collection.equals("venues")) {
      var request = ListVenuesRequest.newBuilder().setPageSize(PAGE_SIZE);
      return PageFetcher.all(
              page ->
                  client.call(
                      CatalogServiceGrpc.getListVenuesMethod(), request.setPageToken(page).build()),
              ListVenuesResponse::getVenuesList,
              ListVenuesResponse::getNextPageToken)
          .stream()
          .map(venue -> new Entry(ShortNames.id(venue.getName()), venue.getDisplayName()))
          .toList();
    }
    return events(client).stream()
        .map(event -> new Entry(ShortNames.id(event.getName()), event.getDisplayName()))
        .toList();
  }

  static List<Event> events(UsherClient client) {
    var request = ListEventsRequest.newBuilder().setPageSize(PAGE_SIZE);
    return PageFetcher.all(
        page ->
            client.call(
                CatalogServiceGrpc.getListEventsMethod(), request.setPageToken(page).build()),
        ListEventsResponse::getEventsList,
        ListEventsResponse::getNextPageToken);
  }
}
