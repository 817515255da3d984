package dev.usher.grpc.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.ledger.v1.ListLedgerRecordsResponse;
import dev.usher.api.policy.v1.Policy;
import java.util.Set;
import org.junit.jupiter.api.Test;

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

  /** A scope cannot read tokens, so each of these has to use {@code CallContext.eventsInScope}. */
  @Test
  void onlyTheListOfEventsHasPagesForALimitedKeyThatNamesNoEvent() {
    assertThat(MethodPolicy.all())
        .filteredOn(policy -> policy.method().getInputType().findFieldByName("page_token") != null)
        .filteredOn(policy -> policy.declared().getSession() != Policy.Session.SESSION_IGNORED)
        .filteredOn(policy -> policy.roles().isEmpty() || policy.declared().getTouchesNoEvent())
        .filteredOn(policy -> policy.method().getInputType().findFieldByName("parent") == null)
        .extracting(policy -> policy.method().getName())
        .containsExactly("ListEvents");
  }
}
