package dev.usher.webhook;

import static com.google.common.net.InetAddresses.forString;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rule is a pure function: nothing here is looked up or connected to. */
class AddressRuleTest {
  private static final AddressRule DEFAULT = AddressRule.listing(List.of());
  private static final AddressRule LISTING =
      AddressRule.listing(List.of("10.1.2.0/24", "127.0.0.1", "fd00:1::/32"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0.0.0.0",
        "10.255.255.255",
        "100.64.0.1",
        "127.0.0.2",
        "169.254.1.1",
        "172.16.0.0",
        "172.31.255.255",
        "192.0.0.8",
        "192.168.1.1",
        "198.19.0.1",
        "224.0.0.1",
        "255.255.255.255",
        "::",
        "::1",
        "::10.0.0.1",
        "::ffff:10.0.0.1",
        "64:ff9b::a00:1",
        "2001::1",
        "2002:a00:1::",
        "fd00::1",
        "fe80::1",
        "ff02::1"
      })
  void anAddressThatIsNotPublicIsRefusedUnlessItIsListed(String address) {
    assertThat(LISTING.refusal(forString(address), true).orElseThrow())
        .contains("usher.webhooks.private-networks");
    assertThat(AddressRule.listing(List.of(address)).refusal(forString(address), true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"11.0.0.0", "100.128.0.0", "172.32.0.0", "223.255.255.255", "2a00::1"})
  void aPublicAddressNeedsHttps(String address) {
    assertThat(DEFAULT.refusal(forString(address), true)).isEmpty();
    assertThat(DEFAULT.refusal(forString(address), false)).isPresent();
  }

  @Test
  void plainHttpGoesOnlyToAListedLoopback() {
    assertThat(LISTING.refusal(forString("127.0.0.1"), false)).isEmpty();
    assertThat(LISTING.refusal(forString("10.1.2.3"), true)).isEmpty();
    assertThat(LISTING.refusal(forString("10.1.2.3"), false)).isPresent();
    assertThat(DEFAULT.refusal(forString("127.0.0.1"), false)).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://crm.example.org/usher?token=1",
        "HTTPS://crm.example.org:8443",
        "https://[fd00:1::2]/",
        "http://localhost:9000/usher"
      })
  void aUriIsAccepted(String uri) {
    assertThat(LISTING.problemOf(uri)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', must begin with https://",
    "crm.example.org/usher, must begin with https://",
    "http://crm.example.org, must begin with https://",
    "ftp://crm.example.org, must begin with https://",
    "https://crm.example.org/a b, is no URL",
    "https:///usher, no valid host",
    "https://crm.example.org:70000, no valid host",
    "https://bühne.example.org, xn--",
    "https://me:pw@crm.example.org, neither a login",
    "https://10.0.0.1, neither public nor",
    "https://[::1], neither public nor",
    "http://10.1.2.3, plain HTTP"
  })
  void aUriIsRefusedWithItsCause(String uri, String cause) {
    assertThat(LISTING.problemOf(uri).orElseThrow()).contains(cause);
  }
}
