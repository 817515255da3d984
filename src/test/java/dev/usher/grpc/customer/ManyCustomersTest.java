package dev.usher.grpc.customer;

import static dev.usher.directory.AccountDirectoryLimits.MAX_CUSTOMERS;
import static dev.usher.directory.AccountDirectoryLimits.MAX_RECEIPT_BUYERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.booking.ResourceIds;
import dev.usher.directory.AccountDirectoryState;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures the processor time of a search among 200,000 customers, and the heap at the limits. */
@Tag("release-long")
@Isolated("measures the heap")
class ManyCustomersTest {
  private static final List<String> FIRST =
      List.of("Ann", "Jürgen", "Zoë", "Bob", "Françoise", "Li", "Maria");
  private static final List<String> LAST =
      List.of(
          "Müller", "Smith", "O'Brien", "Schäfer", "Nguyễn", "Weiß", "Jones", "Meyer", "Kowalski");

  private final AccountDirectoryState state = new AccountDirectoryState();
  private long index;

  @Test
  void aSearchReadsAllOfThem() {
    state.clusterVersion(ClusterVersion.NEWEST);
    for (int i = 1; i <= 200_000; i++) {
      assertThat(savesCustomer(i)).isTrue();
    }
    for (int round = 1; round <= 3; round++) {
      List.of("Mueller, Jurgen", "smith 10115", "+49 30 1123456", "buyer-77777@example.org")
          .forEach(this::measure);
    }
  }

  @Test
  void customersAndBuyersOnReceiptsEndAtTheirLimits() {
    state.clusterVersion(ClusterVersion.NEWEST);
    for (int i = 1; i <= MAX_CUSTOMERS + 1; i++) {
      assertThat(savesCustomer(i)).isEqualTo(i <= MAX_CUSTOMERS);
    }
    printHeap(MAX_CUSTOMERS + " customers");
    for (int i = 1; i <= MAX_RECEIPT_BUYERS + 1; i++) {
      assertThat(namesBuyer(i)).isEqualTo(i <= MAX_RECEIPT_BUYERS);
    }
    printHeap("and " + MAX_RECEIPT_BUYERS + " buyers on receipts");
  }

  private boolean savesCustomer(int i) {
    var command = DirectoryCommand.newBuilder();
    command
        .getSaveCustomerBuilder()
        .setCreate(true)
        .setUserId(userId(i))
        .setDisplayName(name(i))
        .setEmail("buyer-" + i + "@example.org")
        .setPostalAddress(address(i))
        .setTelephone("030/" + (1_000_000 + i));
    return isAccepted(command);
  }

  private boolean namesBuyer(int i) {
    var command = DirectoryCommand.newBuilder();
    command
        .getSetReceiptBuyerBuilder()
        .setEventId("show-" + i / 1_000)
        .setBookingId("b%032x".formatted(i))
        .setUserId(userId(1 + i % MAX_CUSTOMERS))
        .setDisplayName(name(i))
        .setPostalAddress(address(i));
    return isAccepted(command);
  }

  private boolean isAccepted(DirectoryCommand.Builder command) {
    state.advance(++index, index);
    return !state.isRefusal(state.apply(index, index, Bytes.wrap(command.build().toByteArray())));
  }

  private static String userId(int i) {
    return ResourceIds.recipientId("clerk", "customers", "r" + i);
  }

  private static String name(int i) {
    return FIRST.get(i % FIRST.size()) + " " + LAST.get(i % LAST.size());
  }

  private static String address(int i) {
    return "Hauptstraße " + i % 199 + "\n" + (10_000 + i % 9_973) + " Köln";
  }

  private static void printHeap(String what) {
    var memory = ManagementFactory.getMemoryMXBean();
    memory.gc();
    System.out.printf("%s: heap %d MiB%n", what, memory.getHeapMemoryUsage().getUsed() >> 20);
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
