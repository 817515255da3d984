package dev.usher.replica.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Configuration;
import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.NodeId;
import dev.usher.replica.proto.peer.Hello;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The book at its limits, with the longest names and hosts. */
class AddressBookTest {
  private static final String LONGEST_HOST = ("h".repeat(62) + ".").repeat(4) + "h";

  private final AddressBook book = new AddressBook(Map.of());

  private static NodeId name(int number) {
    return new NodeId("n%062d".formatted(number));
  }

  private void call(int number) {
    book.add(
        new Caller(
            name(number),
            new DataDirectoryId("id-" + number),
            Optional.of(TestLogs.address(LONGEST_HOST)),
            HistoryId.UNKNOWN,
            false,
            List.of(),
            Map.of(),
            Map.of()));
  }

  private static MemberLogs logsOf(int members) {
    var names = new TreeSet<NodeId>();
    for (int number = 0; number < members; number++) {
      names.add(name(number));
    }
    return new MemberLogs(name(0), names, new TreeMap<>(), HistoryId.UNKNOWN);
  }

  @Test
  void theCallerThatHasConnectedLeastRecentlyIsForgotten() {
    for (int number = 1; number <= 256; number++) {
      call(number);
    }
    call(1);
    call(257);

    assertThat(book.peerAddresses(logsOf(1)))
        .hasSize(256)
        .containsKeys(name(1), name(257))
        .doesNotContainKey(name(2));
  }

  @Test
  void theAddressesOfTheLargestClusterTakeUnderHalfOfAHellosHeader() {
    for (int number = 1; number < Configuration.MAX_MEMBERS; number++) {
      call(number);
    }

    var heard = book.heardAddresses(logsOf(Configuration.MAX_MEMBERS));

    assertThat(heard).hasSize(8);
    var hello = Hello.newBuilder().putAllHeardAddresses(heard).build();
    assertThat(Base64.getEncoder().encode(hello.toByteArray())).hasSizeLessThan(4 << 10);
  }
}
