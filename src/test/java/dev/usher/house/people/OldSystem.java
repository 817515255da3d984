package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.cents;

import com.google.protobuf.ByteString;
import dev.usher.api.imports.v1.ImportTicketsRequest;
import dev.usher.api.imports.v1.ImportTicketsResponse;
import dev.usher.api.imports.v1.ListImportsRequest;
import dev.usher.api.imports.v1.ListImportsResponse;
import dev.usher.api.imports.v1.ReadSoldTicketsRequest;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.api.imports.v1.TakeBackImportRequest;
import dev.usher.api.report.v1.SearchBookingsRequest;
import dev.usher.api.report.v1.SearchBookingsResponse;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelBooking;
import dev.usher.house.model.ModelPurchase;
import dev.usher.house.model.ModelPurchase.Channel;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The system that the house had before, whose exports the operator imports while Usher sells. */
record OldSystem(SimulatedHouse house, Patrons patrons, ApiCaller operator, ApiCaller clerk) {
  static final long QUICK_MS = 1000;

  void handOver() {
    var show = house.anyShow();
    var address = patrons.newAddress();
    var order = "OLD" + house.nextNumber();
    var tickets =
        house.freeSeats(operator, show, house.upTo(3), house.chance(30)).stream()
            .map(
                seat ->
                    new ModelPurchase.Told(
                        SimulatedHouse.idOf(seat.getName()),
                        "full",
                        700L * house.upTo(4),
                        0,
                        0,
                        0,
                        0))
            .toList();
    var file = new StringBuilder("Event,Seat,Buyer,Price paid,Barcode\n");
    tickets.forEach(
        ticket ->
            file.append(
                "%s,%s,%s,%d,%s\n"
                    .formatted(
                        show.name(),
                        ticket.seat(),
                        address,
                        ticket.price() / 100,
                        order + ticket.seat())));
    var purchase = house.model.begin(show, Channel.IMPORT, "", address);
    boolean sendsMail = house.chance(30);
    ReadSoldTicketsResponse read =
        operator.call(
            ReadSoldTicketsRequest.newBuilder().setFile(ByteString.copyFromUtf8(file.toString())));
    if (read.getEventsCount() == 0) {
      // The show is cancelled.
      return;
    }
    var request =
        ImportTicketsRequest.newBuilder()
            .setParent(show.name())
            .addAllTickets(read.getEvents(0).getTicketsList())
            .setImportName(read.getImportName())
            .setSendMail(sendsMail);
    long begunMs = house.loop.millis();
    var preview = Preview.<ImportTicketsResponse>of(operator, request);
    var answers =
        Stream.generate(() -> operator.<ImportTicketsResponse>attempt(request, "ETAG_MISMATCH"))
            .limit(house.upTo(2))
            .flatMap(Optional::stream)
            .toList();
    // Otherwise somebody has taken a seat, or a repetition has found the tickets.
    Predicate<ImportTicketsResponse> takesAll =
        answer -> answer.getFaultyCount() + answer.getKnownCount() == 0;
    preview
        .shown()
        .filter(takesAll)
        .ifPresent(
            shown -> {
              Expect.equal(
                  List.of(shown.getImported(), shown.getNewCount(), cents(shown.getPaid())),
                  List.of(
                      false,
                      tickets.size(),
                      tickets.stream().mapToLong(ModelPurchase.Told::price).sum()),
                  "the preview of the import of %s",
                  order);
              answers.stream()
                  .filter(takesAll)
                  .forEach(
                      done ->
                          preview.compare(
                              answer -> answer.toBuilder().clearImported().clearProblems().build(),
                              done));
            });
    SearchBookingsResponse found =
        clerk.call(SearchBookingsRequest.newBuilder().setQuery(order + tickets.getFirst().seat()));
    if (found.getBookingsCount() == 0) {
      Expect.that(
          answers.stream().noneMatch(ImportTicketsResponse::getImported),
          "the import of %s is lost",
          order);
      return;
    }
    var booking = house.model.sold(purchase, found.getBookings(0).getBooking().getName(), tickets);
    booking.paidElsewhere();
    // A copy of a slow call could import the tickets again afterwards.
    if (!sendsMail && house.loop.millis() - begunMs < QUICK_MS && house.chance(40)) {
      takeBack(read.getImportName(), booking);
      return;
    }
    booking.tickets().forEach(ticket -> ticket.showsCode(order + ticket.seat()));
    if (sendsMail) {
      booking.mail().expect("tickets", address);
    }
    house.count(Reached.TICKETS_ARE_IMPORTED);
  }

  private void takeBack(String name, ModelBooking booking) {
    try (var errand = booking.take()) {
      ListImportsResponse listed = operator.call(ListImportsRequest.newBuilder());
      Expect.that(
          listed.getImportsList().stream().anyMatch(each -> each.getName().equals(name)),
          "%s is not listed",
          name);
      if (operator.attempt(TakeBackImportRequest.newBuilder().setName(name)).isPresent()) {
        booking.takenBack();
        house.count(Reached.IMPORT_IS_TAKEN_BACK);
      } else {
        Expect.that(!errand.wasAlone(), "the unused %s was not taken back", name);
      }
    }
  }
}
