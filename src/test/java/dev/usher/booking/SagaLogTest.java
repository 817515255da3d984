package dev.usher.booking;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.environment.trace.CallLog;
import dev.usher.payment.PaymentProvider.PaymentState;
import dev.usher.replica.cluster.ReplicaTestCluster;
import dev.usher.seats.proto.RefusalDetail;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log")
class SagaLogTest {
  @AutoClose private final CallLog log = new CallLog();

  @Test
  void theCommitsOfARaceNameTheirTermsAndIndexes(@TempDir Path files) throws IOException {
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
      assertThat(withoutNumbers(won.stream())).isEqualTo(storyInReadme("node-1"));
      assertThat(withoutNumbers(lost.stream())).isEqualTo(storyInReadme("node-2"));
      assertThat(ofCommit(won, "term")).isBetween(second.term(), ofCommit(lost, "term"));
      assertThat(ofCommit(lost, "term")).isLessThanOrEqualTo(cluster.leader().term());
      assertThat(ofCommit(won, "index")).isLessThan(ofCommit(lost, "index"));
      assertThat(refused.refusal().getDetailsList())
          .as("the refusal names the entry that took the seat")
          .map(RefusalDetail::getValue)
          .contains(Long.toString(ofCommit(won, "index")));
    }
  }

  /** The README leaves out the first step. */
  private static List<String> storyInReadme(String node) throws IOException {
    var prefix = "    " + node + " ";
    return withoutNumbers(
        Stream.concat(
            Stream.of("step=CHECK outcome=Passed next=AUTHORIZE"),
            Files.readAllLines(Path.of("README.md")).stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))));
  }

  private static List<String> withoutNumbers(Stream<String> story) {
    return story.map(line -> line.replaceAll("=\\d+", "=N")).toList();
  }

  private static long ofCommit(List<String> story, String key) {
    var number =
        Pattern.compile("step=COMMIT .*" + key + "=(\\d+)").matcher(String.join("\n", story));
    assertThat(number.find()).as("%s", story).isTrue();
    return Long.parseLong(number.group(1));
  }
}
