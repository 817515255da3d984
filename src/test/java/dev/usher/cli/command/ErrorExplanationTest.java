package dev.usher.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import com.google.rpc.BadRequest;
import com.google.rpc.Code;
import com.google.rpc.ErrorInfo;
import com.google.rpc.Status;
import dev.usher.cli.client.CallFailedException;
import io.grpc.protobuf.StatusProto;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorExplanationTest {
  private static ErrorExplanation invalid(String message, String... fields) {
    var bad = BadRequest.newBuilder();
    for (String field : fields) {
      bad.addFieldViolationsBuilder().setField(field).setDescription("is required");
    }
    var status =
        Status.newBuilder()
            .setCode(Code.INVALID_ARGUMENT_VALUE)
            .setMessage(message)
            .addDetails(Any.pack(ErrorInfo.newBuilder().setReason("FIELD_INVALID").build()))
            .addDetails(Any.pack(bad.build()))
            .build();
    return ErrorExplanation.of(
        CallFailedException.of(StatusProto.toStatusRuntimeException(status)));
  }

  @Test
  void doesNotRepeatASingleInvalidField() {
    assertThat(invalid("card: is required", "card").text())
        .isEqualTo("FIELD_INVALID: card: is required\n");
  }

  @Test
  void listsAllInvalidFields() {
    assertThat(invalid("card: is required (and 1 more)", "card", "seats").text())
        .isEqualTo(
            """
            FIELD_INVALID: card: is required (and 1 more)
              card: is required
              seats: is required
            """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "40 | Seat F-12 was taken 0.04 s before your request reached the log. Nothing was charged.",
        "0 | Seat F-12 was taken less than 1 ms before your request reached the log. Nothing was"
            + " charged.",
        "61000 | Seat F-12 was taken 1 min before your request reached the log. Nothing was"
            + " charged.",
      })
  void aLostSeatComesWithItsRaceReport(String laterMillis, String sentence) {
    assertThat(
            seatUnavailable(Map.of("seats", "F-12", "laterMillis", laterMillis, "final", "true"))
                .text())
        .contains("\n  " + sentence + "\n→ Choose another seat");
  }

  @Test
  void aRaceReportDoesNotClaimALogEntryThatThereIsNot() {
    assertThat(
            seatUnavailable(Map.of("seats", "F-1,F-2", "laterMillis", "1523", "preflight", "true"))
                .details())
        .containsExactly("The first of the seats F-1, F-2 was taken 1.5 s before your request.");
    assertThat(seatUnavailable(Map.of("seats", "F-12")).details()).isEmpty();
  }

  private static ErrorExplanation seatUnavailable(Map<String, String> metadata) {
    var info =
        ErrorInfo.newBuilder().setReason("SEAT_UNAVAILABLE").putAllMetadata(metadata).build();
    return ErrorExplanation.of(
        CallFailedException.of(
            StatusProto.toStatusRuntimeException(
                Status.newBuilder()
                    .setCode(Code.FAILED_PRECONDITION_VALUE)
                    .setMessage("No longer free: F-12.")
                    .addDetails(Any.pack(info))
                    .build())));
  }
}
