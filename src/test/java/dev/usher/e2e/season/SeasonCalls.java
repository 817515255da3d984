package dev.usher.e2e.season;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Timestamps;
import com.google.type.Money;
import dev.usher.api.auth.v1.AuthServiceGrpc;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.User;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.Amounts;
import dev.usher.cli.term.ShortNames;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.tools.scenario.Poll;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/** What the calls of all roles have in common. */
final class SeasonCalls {
  static final int CONCURRENT_CALLS = 4;

  private SeasonCalls() {}

  /** Creates a member of staff, and returns the token of a session. */
  static String hire(EndToEndFixture fixture, Role role) {
    var email = ShortNames.label(role).replace(' ', '-') + "@example.org";
    var password = newId();
    var user = User.newBuilder().setEmail(email).setDisplayName("Staff").addRoles(role);
    var create =
        CreateUserRequest.newBuilder().setUser(user).setPassword(password).setRequestId(newId());
    fixture.sale().operator().call(AuthServiceGrpc.getCreateUserMethod(), create.build());
    var login = CreateSessionRequest.newBuilder().setEmail(email).setPassword(password).build();
    var anonymous = fixture.sale().anonymous();
    return anonymous.call(AuthServiceGrpc.getCreateSessionMethod(), login).getToken();
  }

  static UsherClient withToken(EndToEndFixture fixture, String token) {
    return fixture.sale().anonymous().withToken(token);
  }

  static void await(String what, BooleanSupplier condition) {
    assertThat(Poll.untilTrue(EndToEndFixture.LONG_TIMEOUT, condition)).as(what).isTrue();
  }

  /** Of a seat, a hold or a booking. */
  static String eventOf(String name) {
    return name.substring(0, name.indexOf('/', "events/".length()));
  }

  static Timestamp after(Duration time) {
    return Timestamps.fromMillis(Instant.now().plus(time).toEpochMilli());
  }

  static Money eur(String amount) {
    return Amounts.parse(amount, "EUR");
  }

  static String newId() {
    return UUID.randomUUID().toString();
  }
}
