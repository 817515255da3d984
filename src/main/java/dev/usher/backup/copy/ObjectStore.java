package dev.usher.backup.copy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Stores bytes by name, in a bucket or a directory. Its calls block. Safe for any thread. */
public interface ObjectStore {
  /** The largest size of an object. A read stops after this many bytes. */
  int MAX_OBJECT_BYTES = 8 << 20;

  /** Returns a store whose objects are the files of an existing directory. */
  static ObjectStore in(Path directory) {
    return new DirectoryStore(directory);
  }

  /** Stores an object, which is durable when this returns. A reader never sees a part of it. */
  void put(String name, byte[] content) throws IOException;

  Optional<byte[]> get(String name) throws IOException;

  /**
   * The next segment of the names below a folder, each once and in no order. A listed folder may
   * have no object: a directory can be empty, and MinIO lists a folder for as long as it keeps a
   * version of a deleted object.
   *
   * @param folder empty, or ends with a slash
   */
  List<String> list(String folder) throws IOException;

  /** Deletes an object. It also succeeds if there is no such object. */
  void delete(String name) throws IOException;
}
