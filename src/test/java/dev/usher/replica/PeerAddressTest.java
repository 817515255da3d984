package dev.usher.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerAddressTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "10.0.0.4",
        "node-4",
        "Usher-0.usher.svc",
        "a.org.",
        "::1",
        "[::1]",
        "fe80::1%eth0"
      })
  void addressesAndHostNamesAreValid(String host) {
    assertThat(new PeerAddress(host, 7201).hasValidHost()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "usher_node",
        "node 4",
        "node-",
        "bühne",
        "10.0.0.256",
        "10.0..4",
        "10,0.0.4",
        "https://node-4",
        "root@node-4",
        "node-4/",
        "node-4:7101"
      })
  void whatNoUriTakesAsItsHostIsInvalid(String host) {
    assertThat(new PeerAddress(host, 7201).hasValidHost()).isFalse();
  }
}
