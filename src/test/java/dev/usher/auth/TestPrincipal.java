package dev.usher.auth;

import dev.usher.auth.AuthActorMessages.Principal;
import java.util.Set;

/** Callers whose session was checked. */
public final class TestPrincipal {
  private TestPrincipal() {}

  public static Principal customer(String userId) {
    return new Principal(userId, "session-" + userId, Set.of(Role.CUSTOMER));
  }
}
