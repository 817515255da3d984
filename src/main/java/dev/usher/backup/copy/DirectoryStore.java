package dev.usher.backup.copy;

import dev.usher.raft.log.FileDisk;
import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores each object as a file below a root directory. The root is never created: if its disk is
 * not mounted, the copy must fail, and not land on the node's own disk.
 */
record DirectoryStore(Path root) implements ObjectStore {
  @Override
  public void put(String name, byte[] content) throws IOException {
    var file = path(name);
    var disk = new FileDisk();
    disk.createDirectories(Objects.requireNonNull(file.getParent()));
    disk.writeAtomically(file, content);
  }

  @Override
  public Optional<byte[]> get(String name) throws IOException {
    try (var in = Files.newInputStream(path(name))) {
      return Optional.of(in.readNBytes(MAX_OBJECT_BYTES));
    } catch (NoSuchFileException missing) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> list(String folder) throws IOException {
    if (!Files.isDirectory(path(folder))) {
      return List.of();
    }
    try (var files = Files.list(path(folder))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }

  @Override
  public void delete(String name) throws IOException {
    try {
      for (var file = path(name); file != null && !file.equals(root); file = file.getParent()) {
        Files.deleteIfExists(file);
      }
    } catch (DirectoryNotEmptyException hasOthers) {
      // Empty parent folders are deleted too, as in a bucket. This one still has other objects.
    }
  }

  private Path path(String name) throws IOException {
    if (!Files.isDirectory(root)) {
      throw new IOException("there is no directory " + root + "; create it, or mount its disk");
    }
    return root.resolve(name);
  }
}
