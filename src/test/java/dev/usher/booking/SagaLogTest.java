package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.environment.trace.CallLog;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.replica.cluster.ReplicaTestCluster;
import dev.usher.seats.proto.RefusalDetail;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log")
class SagaLogTest {
  @AutoClose private final CallLog log = new CallLog();

  @Test
  void theCommitsOfARaceNameTheirTermsAndIndexes(@TempDir Path files) {
    try (var cluster = new BookingCluster(files, "ann", "bob")) {
      var first = cluster.leader();
      cluster.isolate(first.node());
      var ann = cluster.book(first.node(), "ann", "a-1");
      cluster.await(() -> cluster.provider.count(PaymentState.AUTHORIZED) == 1);
      var second = cluster.leader();
      cluster.book(ReplicaTestCluster.without(first.node())[0], "bob", "a-1").join();
      cluster.heal();
      var refused = (BookingCoordinator.Refused) ann.join();

      var won = log.grep(ResourceIds.bookingId("bob", "a-1"));
      var lost = log.grep(ResourceIds.bookingId("ann", "a-1"));
      assertThat(lost.stream().map(line -> line.replaceAll("=\\d+", "=N")))
          .containsExactly(
              "step=CHECK outcome=Passed next=AUTHORIZE",
              "step=AUTHORIZE outcome=Authorized next=COMMIT",
              "step=COMMIT group=seats-0 term=N index=N outcome=Refused reason=SEAT_UNAVAILABLE"
                  + " next=VOID",
              "step=VOID group=seats-0 term=N index=N outcome=STATE_REJECTED next=END");
      assertThat(ofCommit(won, "term")).isBetween(second.term(), ofCommit(lost, "term"));
      assertThat(ofCommit(lost, "term")).isLessThanOrEqualTo(cluster.leader().term());
      assertThat(ofCommit(won, "index")).isLessThan(ofCommit(lost, "index"));
      assertThat(refused.refusal().getDetailsList())
          .as("the refusal names the entry that took the seat")
          .map(RefusalDetail::getValue)
          .contains(Long.toString(ofCommit(won, "index")));
    }
  }

  private static long ofCommit(List<String> story, String key) {
    var number =
        Pattern.compile("step=COMMIT .*" + key + "=(\\d+)").matcher(String.join("\n", story));
    assertThat(number.find()).as("%s", story).isTrue();
    return Long.parseLong(number.group(1));
  }
}
