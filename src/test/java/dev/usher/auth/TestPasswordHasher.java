package dev.usher.auth;

import java.security.SecureRandom;

/** The real hasher with little memory, for tests of other packages. */
public final class TestPasswordHasher {
  private TestPasswordHasher() {}

  public static PasswordHasher cheap(SecureRandom random) {
    return new PasswordHasher(Runnable::run, 16, random, 64);
  }
}
