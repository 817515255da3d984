package dev.usher.seats.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.raft.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchFileTest {
  private final FaultyFiles files = new FaultyFiles();
  private final ScratchFile file = new ScratchFile(files);

  @AfterEach
  void close() {
    file.close();
  }

  private static Bytes record(int size) {
    var bytes = new byte[size];
    Arrays.fill(bytes, (byte) size);
    return Bytes.wrap(bytes);
  }

  @Test
  void recordsOfEverySizeAreReadByAddressAndInOrder() {
    var records = IntStream.range(0, 300).mapToObj(ScratchFileTest::record).toList();
    var addresses = records.stream().map(file::append).toList();

    assertThat(addresses).map(file::read).isEqualTo(records);
    assertThat(file.records()).toIterable().isEqualTo(records);
    assertThat(file.heapBytes()).isZero();
  }

  @Test
  void anIteratorLeavesOutLaterRecords() {
    file.append(record(1));
    var records = file.records();
    file.append(record(2));

    assertThat(records).toIterable().containsExactly(record(1));
  }

  @Test
  void aCrashWouldLeaveNothingInTheDirectory(@TempDir Path directory) {
    try (var open = new ScratchFile(ScratchFile.Factory.in(directory))) {
      open.append(record(1));

      assertThat(open.heapBytes()).isZero();
      assertThat(directory).isEmptyDirectory();
    }
  }

  @Test
  void everyFlippedBitIsDetected() throws IOException {
    int address = file.append(record(20));
    var intact = files.content();
    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      var damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      files.overwrite(damaged);

      assertThatThrownBy(() -> file.read(address)).isInstanceOf(UncheckedIOException.class);
    }
  }

  @Test
  void zerosAreNotAnEmptyRecord() throws IOException {
    int address = file.append(record(20));
    files.overwrite(new byte[128]);

    assertThatThrownBy(() -> file.read(address)).hasMessageContaining("wrong checksum");
  }

  @Test
  void recordsWaitInMemoryWhileTheDiskIsFull() {
    files.setFull(true);
    file.replace(file.append(Bytes.wrap(new byte[10])), record(10));
    assertThat(file.records()).toIterable().containsExactly(record(10));
    assertThat(file.heapBytes()).isEqualTo(10);

    files.setFull(false);
    file.append(record(20));

    assertThat(file.records()).toIterable().containsExactly(record(10), record(20));
    assertThat(file.heapBytes()).isZero();
  }

  @Test
  void theMemoryForAFullDiskIsLimited() {
    files.setFull(true);
    var largest = record(ScratchFile.MAX_RECORD_BYTES);
    while (file.heapBytes() < ScratchFile.MAX_UNWRITTEN_BYTES) {
      file.append(largest);
    }

    assertThatThrownBy(() -> file.append(record(1))).hasMessageContaining("free disk space");
  }
}
