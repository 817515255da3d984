package dev.usher.directory.integration;

import dev.usher.directory.proto.ApiKeyState;
import dev.usher.raft.Bytes;
import java.util.List;
import java.util.Optional;

/** Read access to an {@link ApiKeyTable}. Use it only inside a query of a {@code Replica}. */
public interface ApiKeyView {
  /** Also a key that has expired. */
  Optional<ApiKeyState> find(String keyId);

  /** The key that this secret opens now. */
  Optional<ApiKeyState> findBySecret(Bytes sha256);

  /** By id. */
  List<ApiKeyState> all();
}
