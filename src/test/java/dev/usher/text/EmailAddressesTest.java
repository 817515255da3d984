package dev.usher.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmailAddressesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        " Zoé+x@Example.ORG\u00a0",
        "zoe\u0301+x@exam\u200bple.org",
        "\u202azoé+x@example.org\u202c",
        "<zoé+x@example.org>",
        "\"Last, First\" <zoé+x@example.org>;",
        "First Last<mailto:zoé+x@example.org>",
        "MAILTO:zo%C3%A9+x@example.org?subject=Hi",
        "'zoé+x@example.org',",
        "zoé+x@example.org."
      })
  void aPastedAddressIsTheAddress(String pasted) {
    assertThat(EmailAddresses.read(pasted)).isEqualTo("zoé+x@example.org");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a@example",
        "a b@example.org",
        "a@example,org",
        "a@example..org",
        "a@-bühne.example",
        "a@aא.example",
        "a.b@example",
        "a@example.org, b@example.org",
        "a@example.org <b@example.org>",
        "<a@example.org>, <b@example.org>",
        "a@example.org\r\nBcc: b",
        "a\u001b@example.org"
      })
  void anythingButOneAddressIsRefused(String text) {
    assertThat(EmailAddresses.find(text)).isEmpty();
  }

  @Test
  void theLocalPartHasAtMost64Characters() {
    assertThat(EmailAddresses.find("o'" + "a".repeat(62) + "@example.org")).isPresent();
    assertThat(EmailAddresses.find("a".repeat(65) + "@example.org")).isEmpty();
  }
}
