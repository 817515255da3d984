package dev.usher.tools.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RehearsalScheduleTest {

  private final RehearsalSchedule schedule = new RehearsalSchedule();

  @Test
  void aNodeRehearsesOnceAfterItsStart() {
    assertThat(due("06:00")).hasValue(at("06:15"));
    schedule.began(at("06:00"));
    assertThat(due("23:00", "05:00")).isEmpty();
  }

  @Test
  void andOnceInTheHourBeforeEachSale() {
    schedule.began(at("06:00"));
    assertThat(due("08:59", "10:00", "18:00")).isEmpty();
    assertThat(due("09:00", "10:00", "18:00")).hasValue(at("09:15"));
    schedule.began(at("09:00"));
    assertThat(due("09:30", "10:00", "18:00")).isEmpty();
    assertThat(due("17:10", "10:00", "18:00")).hasValue(at("17:25"));
  }

  @Test
  void noRehearsalReachesIntoASale() {
    assertThat(due("09:55", "10:00")).hasValue(at("09:59"));
    assertThat(due("09:59", "10:00")).isEmpty();
  }

  private Optional<Instant> due(String now, String... saleStarts) {
    return schedule.due(at(now), Stream.of(saleStarts).map(RehearsalScheduleTest::at).toList());
  }

  private static Instant at(String time) {
    return Instant.parse("2030-03-01T" + time + ":00Z");
  }
}
