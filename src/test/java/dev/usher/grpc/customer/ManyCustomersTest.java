package dev.usher.grpc.customer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.Tool;
import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryState;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Measures the scan of a search among 200,000 customers, in processor time. */
@Tool("usher.many-customers")
class ManyCustomersTest {
  private static final List<String> FIRST =
      List.of("Ann", "Jürgen", "Zoë", "Bob", "Françoise", "Li", "Maria");
  private static final List<String> LAST =
      List.of(
          "Müller", "Smith", "O'Brien", "Schäfer", "Nguyễn", "Weiß", "Jones", "Meyer", "Kowalski");

  private final AccountDirectoryState state = new AccountDirectoryState();

  @Test
  void aSearchReadsAllOfThem() {
    state.clusterVersion(ClusterVersion.NEWEST);
    for (int i = 1; i <= 200_000; i++) {
      var command = DirectoryCommand.newBuilder();
      command
          .getSaveCustomerBuilder()
          .setCreate(true)
          .setUserId(ResourceIds.recipientId("clerk", "customers", "r" + i))
          .setDisplayName(FIRST.get(i % FIRST.size()) + " " + LAST.get(i % LAST.size()))
          .setEmail("buyer-" + i + "@example.org")
          .setPostalAddress("Hauptstraße " + i % 199 + "\n" + (10_000 + i % 9_973) + " Köln")
          .setTelephone("030/" + (1_000_000 + i));
      state.advance(i, i);
      state.apply(i, i, Bytes.wrap(command.build().toByteArray()));
    }
    for (int round = 1; round <= 3; round++) {
      List.of("Mueller, Jurgen", "smith 10115", "+49 30 1123456", "buyer-77777@example.org")
          .forEach(this::measure);
    }
  }

  private void measure(String typed) {
    var query = new CustomerQuery(typed);
    var cpu = ManagementFactory.getThreadMXBean();
    long startNs = cpu.getCurrentThreadCpuTime();
    long longestNs = 0;
    long found = 0;
    for (var lastId = ""; ; ) {
      long beforeNs = cpu.getCurrentThreadCpuTime();
      var step = CustomerSearch.stepAfter(lastId, state.view());
      longestNs = Math.max(longestNs, cpu.getCurrentThreadCpuTime() - beforeNs);
      if (step.isEmpty()) {
        break;
      }
      found += step.stream().filter(each -> query.fit(each) != CustomerQuery.Fit.NONE).count();
      lastId = step.getLast().userId();
    }
    assertThat(found).isPositive();
    System.out.printf(
        "%-24s %6d found in %4d ms; longest read of the group %.1f ms%n",
        typed, found, (cpu.getCurrentThreadCpuTime() - startNs) / 1_000_000, longestNs / 1e6);
  }
}
