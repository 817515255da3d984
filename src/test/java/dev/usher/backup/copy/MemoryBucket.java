package dev.usher.backup.copy;

import dev.usher.TestRandom;
import dev.usher.backup.proto.CopyBatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The target of a simulation. Tests change its objects directly. */
public record MemoryBucket(NavigableMap<String, byte[]> objects) implements ObjectStore {
  public static final String KEY = "07".repeat(32);

  public MemoryBucket() {
    this(new TreeMap<>());
  }

  public MemoryBucket copy() {
    return new MemoryBucket(new TreeMap<>(objects));
  }

  public CopyStore store() {
    return new CopyStore(this, KEY, TestRandom.of("copy"));
  }

  public CopyReader reader(Path scratch) {
    return new CopyReader(store(), Runnable::run, scratch);
  }

  @Override
  public void put(String name, byte[] content) {
    objects.put(name, content);
  }

  @Override
  public Optional<byte[]> get(String name) {
    return Optional.ofNullable(objects.get(name));
  }

  @Override
  public List<String> list(String folder) {
    return objects.subMap(folder, folder + Character.MAX_VALUE).keySet().stream()
        .map(
            name -> {
              int end = name.indexOf('/', folder.length());
              return name.substring(folder.length(), end < 0 ? name.length() : end);
            })
        .distinct()
        .toList();
  }

  @Override
  public void delete(String name) {
    objects.remove(name);
  }

  /** Writes what the opening of a restored cluster writes. */
  public void replace(String history, String successor) throws IOException {
    store().putSuccession(successor, List.of(history));
  }

  /** Decrypts an object that holds entries. */
  public CopyBatch batch(String name) throws IOException {
    return CopyBatch.parseFrom(store().get(name));
  }
}
