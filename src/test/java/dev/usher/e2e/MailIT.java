package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.Ticket;
import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.cli.client.TestCard;
import dev.usher.document.TestPdfs;
import dev.usher.mail.TestInbox;
import dev.usher.tools.scenario.Buyer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Mail with real processes and a real SMTP server (G19). */
@ExtendWith(EndToEndFixture.FixtureResolver.class)
class MailIT {
  @Test
  void ticketsArriveAfterAnOutageOfTheMailServerAndTheLeadersDeath(EndToEndFixture fixture)
      throws Exception {
    var buyer =
        Buyer.create(
            fixture.sale().anonymous(), "outage@example.org", "A buyer", TestCard.OK.card());
    fixture.mail().stop();
    Booking booking = fixture.confirmed(buyer, buyer.book(fixture.event(), fixture.freshSeat()));
    var leader = fixture.leaderExcept(Set.of());
    var operator = fixture.sale().operator();
    var status = MailServiceGrpc.getGetMailStatusMethod();
    assertThat(
            operator
                .call(status, GetMailStatusRequest.getDefaultInstance())
                .getGroups(0)
                .getBacklogCount())
        .isPositive();

    fixture.cluster().kill(fixture.node(leader.id()));
    fixture.leaderExcept(Set.of(leader.id()));
    fixture.mail().start();

    var mail = fixture.mail().await(buyer.email(), "tickets");
    var pdf = TestPdfs.attachment(mail, ".pdf");
    assertThat(TestPdfs.qrCodes(pdf))
        .isEqualTo(booking.getTicketsList().stream().map(Ticket::getCode).toList());
    assertThat(TestPdfs.text(pdf))
        .contains(booking.getNumber(), booking.getReceipts(0).getNumber());
    var link = URI.create(TestInbox.links(mail.text()).getFirst());
    var survivor = fixture.node(fixture.leaderExcept(Set.of(leader.id())).id());
    assertThat(downloadPdf(survivor.clientAddress().toString(), booking, link.getFragment()))
        .contains("tickets-" + booking.getNumber() + ".pdf");
    fixture.assertSeatsAndMoneyAgree();
  }

  /** As a page does that was opened by the mail's link. */
  private static String downloadPdf(String node, Booking booking, String token) throws Exception {
    var request =
        HttpRequest.newBuilder(
                URI.create("http://" + node + "/usher.booking.v1.BookingService/GetBookingPdf"))
            .header("Content-Type", "application/json")
            .header("usher-link", token)
            .POST(HttpRequest.BodyPublishers.ofString("{\"name\": \"" + booking.getName() + "\"}"));
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
