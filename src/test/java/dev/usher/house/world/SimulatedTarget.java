package dev.usher.house.world;

import dev.usher.backup.copy.ContinuousCopy;
import dev.usher.backup.copy.CopyStore;
import dev.usher.backup.copy.MemoryBucket;
import dev.usher.backup.copy.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The target of the continuous copy, across the network. It can hang. */
public final class SimulatedTarget {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  public final MemoryBucket bucket = new MemoryBucket();
  public final Path scratch;
  private boolean hangs;

  public SimulatedTarget(Path scratch) {
    this.scratch = scratch;
  }

  public void hang(boolean isOn) {
    hangs = isOn;
  }

  public ContinuousCopy copyOf(ContinuousCopy.Original original, SimulatedProcess node) {
    var store = new CopyStore(new Connection(node), MemoryBucket.KEY, node.random());
    return new ContinuousCopy(original, store, bucket.reader(scratch)::check, node);
  }

  private final class Connection implements ObjectStore {
    private final SimulatedProcess node;

    Connection(SimulatedProcess node) {
      this.node = node;
    }

    private MemoryBucket reach() throws IOException {
      if (hangs) {
        node.sleep(TIMEOUT);
        throw new IOException("timed out");
      }
      node.sleep(node.loop().between(Duration.ofMillis(10), Duration.ofMillis(80)));
      return bucket;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
      reach().put(name, content);
    }

    @Override
    public Optional<byte[]> get(String name) throws IOException {
      return reach().get(name);
    }

    @Override
    public List<String> list(String folder) throws IOException {
      return reach().list(folder);
    }

    @Override
    public void delete(String name) throws IOException {
      reach().delete(name);
    }
  }
}
