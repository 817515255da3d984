package dev.usher.app.report;

import dev.usher.api.report.v1.DoorList;
import dev.usher.api.report.v1.DoorParty;
import dev.usher.api.report.v1.DoorTicket;
import dev.usher.api.report.v1.GetDoorListRequest;
import dev.usher.api.report.v1.SearchVisitorsRequest;
import dev.usher.api.report.v1.SearchVisitorsResponse;
import dev.usher.api.report.v1.Visitor;
import dev.usher.app.booking.Nights;
import dev.usher.app.search.NameQuery;
import dev.usher.app.search.NameQuery.Fit;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.ticket.BookingName;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the holders of one event's tickets for a gate, which may not read the door list. */
final class VisitorSearch {
  static final int MAX_RESULTS = 10;

  private static final Pattern THREE_LETTERS = Pattern.compile("\\p{L}{3}");

  private record Hit(DoorParty party, Fit fit) {}

  private VisitorSearch() {}

  static SearchVisitorsResponse search(
      ReportSources sources, SearchVisitorsRequest in, CallContext call) {
    ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    var query = BookingSearch.readQuery(in.getQuery(), call);
    call.check();
    var names = new NameQuery(query);
    var least = THREE_LETTERS.matcher(query).find() ? Fit.PARTS : Fit.WHOLE_WORDS;
    var list =
        new DoorLists(sources)
            .list(GetDoorListRequest.newBuilder().setName(in.getParent()).build(), call);
    var hits =
        list.getPartiesList().stream()
            .map(party -> new Hit(party, fit(party, query, names)))
            .filter(hit -> hit.fit().compareTo(least) >= 0)
            .sorted(Comparator.comparing(Hit::fit).reversed())
            .toList();
    var response = SearchVisitorsResponse.newBuilder();
    var shown = new HashSet<DoorParty>();
    for (var hit : hits) {
      if (shown.contains(hit.party())) {
        continue;
      }
      if (response.getVisitorsCount() == MAX_RESULTS) {
        return response.setIncomplete(true).build();
      }
      var night = ofNight(hit.party(), list, call);
      var parties = in.getWholeNight() ? night : List.of(hit.party());
      shown.addAll(parties);
      response.addVisitors(visitor(parties.getFirst(), night));
    }
    return response.build();
  }

  /** Returns what a party's holder has in each booking of its night, oldest first. */
  private static List<DoorParty> ofNight(DoorParty party, DoorList list, CallContext call) {
    var ids = BookingName.parse(party.getBooking()).orElseThrow();
    var booking = call.readBooking(BookingRefs.of(ids.eventId(), ids.bookingId()));
    var night = Nights.among(booking.stream().toList(), call).get(ids.bookingId());
    if (night == null) {
      return List.of(party);
    }
    return night.withNamed().stream()
        .map(BookingRefs::nameOf)
        .flatMap(
            name -> list.getPartiesList().stream().filter(each -> each.getBooking().equals(name)))
        .filter(each -> each.getHolder().getUser().equals(party.getHolder().getUser()))
        .toList();
  }

  /** If parts of an address matched, it could be found out letter by letter. */
  private static Fit fit(DoorParty party, String query, NameQuery names) {
    var holder = party.getHolder();
    return holder.getEmail().equalsIgnoreCase(query)
        ? Fit.WHOLE_WORDS
        : names.fit(holder.getDisplayName(), "");
  }

  private static Visitor visitor(DoorParty party, List<DoorParty> night) {
    var tickets =
        night.stream()
            .flatMap(each ->
                each.getTicketsList().stream()
                    .map(ticket -> each.getBooking() + "/tickets/" + ticket.getSeatId()));
    return Visitor.newBuilder()
        .setBooking(party.getBooking())
        .setDisplayName(party.getHolder().getDisplayName())
        .addAllTickets(tickets.toList())
        .addAllSeatIds(party.getTicketsList().stream().map(DoorTicket::getSeatId).toList())
        .build();
  }
}
