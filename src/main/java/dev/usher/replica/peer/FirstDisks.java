package dev.usher.replica.peer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.NodeId;
import dev.usher.raft.log.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory with which each founder has first called this node. The log records these too,
 * but only after the first election. A node that stops before that must still tell an emptied
 * founder from the real one, or the two could elect a leader without the committed entries.
 */
public final class FirstDisks {
  private static final Logger log = LoggerFactory.getLogger(FirstDisks.class);
  private static final String NAME = "first-disks";

  private interface Store {
    void write(byte[] content) throws IOException;
  }

  private final SortedMap<NodeId, DataDirectoryId> disks = new TreeMap<>();
  private final Store store;

  private FirstDisks(Store store) {
    this.store = store;
  }

  static FirstDisks inMemory() {
    return new FirstDisks(content -> {});
  }

  /** Reads the file in the log's directory. It has a line {@code NODE DIRECTORY} for each node. */
  public static FirstDisks open(Disk disk, Path directory) throws IOException {
    Path file = directory.resolve(NAME);
    var opened = new FirstDisks(content -> disk.writeAtomically(file, content));
    String text = new String(disk.read(file).orElseGet(() -> new byte[0]), US_ASCII);
    for (String line : text.lines().toList()) {
      int space = line.indexOf(' ');
      try {
        opened.disks.put(
            new NodeId(line.substring(0, Math.max(0, space))),
            new DataDirectoryId(line.substring(space + 1)));
      } catch (IllegalArgumentException damaged) {
        log.warn("damaged line ignored: file={}", file);
      }
    }
    return opened;
  }

  synchronized Optional<DataDirectoryId> of(NodeId node) {
    return Optional.ofNullable(disks.get(node));
  }

  /** Keeps the directory unless the node has one already. Returns when it is on the disk. */
  synchronized void remember(NodeId node, DataDirectoryId directory) {
    if (disks.putIfAbsent(node, directory) != null) {
      return;
    }
    try {
      store.write(
          disks.entrySet().stream()
              .map(entry -> entry.getKey() + " " + entry.getValue().value() + "\n")
              .collect(Collectors.joining())
              .getBytes(US_ASCII));
    } catch (IOException e) {
      log.warn("cannot write the founders' directories: {}", e.getMessage());
    }
  }
}
