package dev.usher.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.cli.term.Times;
import java.time.Instant;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class EventCommandsTest {
  @Test
  void parsesTimesWithAnOffset() {
    assertThat(Times.instant(Times.parse("2027-03-01T20:00+01:00", ZoneOffset.UTC)))
        .isEqualTo(Instant.parse("2027-03-01T19:00:00Z"));
    assertThat(Times.instant(Times.parse("2027-03-01T20:00Z", ZoneOffset.ofHours(3))))
        .isEqualTo(Instant.parse("2027-03-01T20:00:00Z"));
  }
}
