package dev.usher.backup.copy;

import com.google.protobuf.ByteString;
import dev.usher.backup.SnapshotExportIterator;
import dev.usher.backup.proto.CopyHead;
import dev.usher.error.FailureText;
import dev.usher.replica.statemachine.StateExport;
import dev.usher.text.TextFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;

/** Stores the base of one generation: the state of each group, and then the head. */
final class BaseWriter {
  /** An object ends with the chunk that takes it past this size. */
  private static final int OBJECT_BYTES = 2 << 20;

  private static final int MAX_FILES_BYTES = 4 << 20;

  private final CopyStore store;
  private final Generation generation;
  private final CopyHead.Builder head = CopyHead.newBuilder();
  private final ByteArrayOutputStream object = new ByteArrayOutputStream();
  private int filesBytes;

  BaseWriter(CopyStore store, Generation generation, String cluster, ZoneId zone) {
    this.store = store;
    this.generation = generation;
    head.setCluster(cluster).setZone(zone.getId());
  }

  void add(StateExport state) throws IOException {
    head.setTimeMillis(Math.max(head.getTimeMillis(), state.timeMs()))
        .setIndexSum(head.getIndexSum() + state.point().index());
    for (var parts = new SnapshotExportIterator(head.getCluster(), state); parts.hasNext(); ) {
      parts.next().writeDelimitedTo(object);
      if (object.size() >= OBJECT_BYTES || !parts.hasNext()) {
        head.setBaseObjects(head.getBaseObjects() + 1);
        store.put(generation.base(head.getBaseObjects()), object.toByteArray());
        object.reset();
      }
    }
  }

  /**
   * Adds a file, or all files below a directory. A file that cannot be added must not fail the
   * base, so it is left out.
   *
   * @return the reason for each file that was left out
   */
  List<String> addFiles(Path path) {
    try {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        try (var files = Files.list(path)) {
          return files.sorted().flatMap(file -> addFiles(file).stream()).toList();
        }
      }
      var name = path.toAbsolutePath().normalize().toString();
      if (filesBytes + name.length() + Files.size(path) > MAX_FILES_BYTES
          || !Files.isRegularFile(path)) {
        return List.of(
            path + " is not a plain file, or would make the copied files larger than 4 MiB in all");
      }
      var content = TextFiles.readBytes(path, MAX_FILES_BYTES);
      filesBytes += name.length() + content.length;
      head.putFiles(name, ByteString.copyFrom(content));
      return List.of();
    } catch (IOException | UncheckedIOException e) {
      return List.of(FailureText.describe(e));
    }
  }

  void finish(int logObjects) throws IOException {
    store.put(generation.head(), head.setLogObjects(logObjects).build().toByteArray());
  }
}
