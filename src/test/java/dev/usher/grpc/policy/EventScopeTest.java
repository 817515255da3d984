package dev.usher.grpc.policy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.chatbot.v1.SendMessageRequest;
import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.api.policy.v1.Policy;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventScopeTest {
  private final EventScope scope = new EventScope(Set.of("hamlet"));

  @Test
  void aResponseNamesNoOtherEventNotEvenTheOtherSideOfAnExchange() {
    var own = ListLedgerRecordsResponse.newBuilder();
    own.addRecordsBuilder().setNumber(7).getEventBuilder().setName("events/hamlet");
    var all = own.build().toBuilder();
    all.getRecordsBuilder(0).setExchangeBooking("events/lear/bookings/b1");
    all.addRecordsBuilder().getEventBuilder().setName("events/lear");

    assertThat(scope.filter(all.build())).isEqualTo(own.build());
  }

  @ParameterizedTest
  @CsvSource({
    "/tickets/hamlet/b1#u1.sale.MAC, true",
    "/pay/hamlet/b1#u1.sale.MAC, true",
    "/pay/hamlet/b1#u1.MAC, false",
    "/tickets/lear/b1#u1.sale.MAC, false",
    "/orders/o1#u1.sale.MAC, false"
  })
  void aResponseKeepsOnlyTheSaleLinksOfTheKeysEvents(String link, boolean isKept) {
    var booking = Booking.newBuilder().setLink(link).build();

    assertThat(scope.filter(booking)).isEqualTo(isKept ? booking : Booking.getDefaultInstance());
  }

  /** The assistant books whichever event the text names. */
  @Test
  void aFieldThatThePolicyDoesNotNameOpensNoMethod() {
    var request =
        SendMessageRequest.newBuilder().setEvent("events/hamlet").setText("two for Lear").build();

    assertThat(scope.allows(MethodPolicy.ofRequest(request, false), request)).isFalse();
  }

  @Test
  void everyFieldThatAPolicyNamesOpensItsMethodForTheKeysEventsOnly() {
    for (var policy : MethodPolicy.all()) {
      for (var path : policy.eventFields()) {
        var type = policy.method().getInputType();

        assertThat(scope.allows(policy, with(type, path, "events/hamlet"))).as(path).isTrue();
        assertThat(scope.allows(policy, with(type, path, "events/lear"))).isFalse();
        assertThat(scope.allows(policy, with(type, path, "events/-"))).isFalse();
        assertThat(scope.allows(policy, with(type, path, ""))).isFalse();
      }
    }
    assertThat(MethodPolicy.all())
        .filteredOn(policy -> !policy.eventFields().isEmpty())
        .hasSizeGreaterThan(55);
  }

  private static Message with(Descriptor type, String path, String value) {
    var steps = path.split("\\.", 2);
    var field = type.findFieldByName(steps[0]);
    return DynamicMessage.newBuilder(type)
        .setField(field, steps.length == 1 ? value : with(field.getMessageType(), steps[1], value))
        .build();
  }

  /** A scope cannot read tokens, so each of these has to use {@code CallContext.eventsInScope}. */
  @Test
  void onlyTheListsOfEventsAndSeriesHavePagesForALimitedKeyThatNamesNoEvent() {
    assertThat(MethodPolicy.all())
        .filteredOn(policy -> policy.method().getInputType().findFieldByName("page_token") != null)
        .filteredOn(policy -> policy.declared().getSession() != Policy.Session.SESSION_IGNORED)
        .filteredOn(policy -> policy.roles().isEmpty() || policy.declared().getTouchesNoEvent())
        .filteredOn(policy -> policy.method().getInputType().findFieldByName("parent") == null)
        .extracting(policy -> policy.method().getName())
        .as("Filter a new list of this kind by CallContext.eventsInScope, and then name it here")
        .containsExactlyInAnyOrder("ListEvents", "ListSeries");
  }
}
