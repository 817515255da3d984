package dev.usher.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.backup.SavedSnapshot;
import dev.usher.node.SandboxProcess;
import dev.usher.raft.Bytes;
import dev.usher.replica.ClusterVersion;
import dev.usher.replica.proto.SnapshotHeader;
import dev.usher.replica.statemachine.StateMachineHost;
import dev.usher.seats.state.SeatGroupState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data of a newer release, and damaged data of an old one, is refused with the cause. */
class UnreadableDataTest {
  private static final String NEWER = "newer release";

  @TempDir Path directory;

  @Test
  void aSnapshotOfANewerFormatOrClusterVersion() {
    var format = SnapshotHeader.newBuilder().setFormatVersion(2);
    var version =
        SnapshotHeader.newBuilder()
            .setFormatVersion(1)
            .setClusterVersion(ClusterVersion.NEWEST + 1);

    for (var header : List.of(format, version)) {
      var pieces = List.of(Bytes.wrap(header.build().toByteArray())).iterator();
      assertThatThrownBy(() -> new StateMachineHost<>(new SeatGroupState()).restore(pieces))
          .hasMessageContaining(NEWER);
    }
  }

  @Test
  void aBackupOfANewerFormat() throws IOException {
    Files.writeString(directory.resolve("manifest.jsonl"), "{\"formatVersion\": 2}\n");

    assertThatThrownBy(() -> SavedSnapshot.readAll(directory)).hasMessageContaining(NEWER);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[{\"atMs\":1,\"objects\":[{\"object\":\"voucher\",\"id\":\"v\"}]}]",
        "[{\"atMs\":1,\"objects\":[],\"region\":\"eu\"}]"
      })
  void aLedgerWithUnknownObjectsOrFields(String batch) throws IOException {
    new ReleaseCluster(ReleaseSample.FIRST.unpack(directory), 1);
    var crc = new CRC32C();
    crc.update(batch.getBytes(UTF_8));
    Path ledger = directory.resolve("data/sandbox/ledger.jsonl");
    Files.writeString(
        ledger, "%08x %s\n".formatted(crc.getValue(), batch), StandardOpenOption.APPEND);
    long bytes = Files.size(ledger);

    assertThatThrownBy(() -> SandboxProcess.start(directory.resolve("conf/sandbox.conf")))
        .hasMessageContaining(NEWER);
    assertThat(ledger).hasSize(bytes);
  }

  @Test
  void aBackupFileThatIsChangedOrTruncatedAnywhere() throws IOException {
    Path backup = ReleaseSample.FIRST.unpack(directory).resolve("backup");
    byte[] whole = Files.readAllBytes(backup);

    for (int at = whole.length - 1; at >= 0; at -= at < 20 ? 1 : 1 + at / 4) {
      byte[] changed = whole.clone();
      changed[at] ^= 1;
      for (byte[] damaged : List.of(changed, Arrays.copyOf(whole, at))) {
        Files.write(backup, damaged);
        assertThatThrownBy(() -> SavedSnapshot.readAll(backup))
            .as("byte %d", at)
            .isInstanceOf(IOException.class)
            .hasMessageContaining(backup.toString());
      }
    }
  }
}
