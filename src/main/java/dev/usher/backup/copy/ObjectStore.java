package dev.usher.backup.copy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Bytes by name, in a bucket or a directory. Its calls block. Safe for any thread. */
public interface ObjectStore {
  /** No object is larger, and no more of one is read. */
  int MAX_OBJECT_BYTES = 8 << 20;

  /** The files of a directory that exists. */
  static ObjectStore in(Path directory) {
    return new DirectoryStore(directory);
  }

  /** The object is durable afterwards. It is never visible in part. */
  void put(String name, byte[] content) throws IOException;

  Optional<byte[]> get(String name) throws IOException;

  /**
   * The next segment of the names below a folder, each once and in no order.
   *
   * @param folder empty, or ends with a slash
   */
  List<String> list(String folder) throws IOException;

  /** Succeeds if there is no such object. */
  void delete(String name) throws IOException;
}
