package dev.usher.directory.state;

import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.DirectoryResults;
import dev.usher.directory.proto.DirectoryResult;
import dev.usher.directory.proto.ForgetErasedBuyers;
import java.util.Collection;
import java.util.LinkedHashSet;

/**
 * The ids of the erased buyers that the ledger has yet to record. Webhooks follow the ledger, which
 * is in the seat groups, so an erasure gets there in a later step.
 */
final class ErasedBuyerTable {
  private final LinkedHashSet<String> ids = new LinkedHashSet<>();

  void add(String userId) {
    ids.add(userId);
    if (ids.size() > AccountDirectoryLimits.MAX_ERASED_BUYERS) {
      ids.removeFirst();
    }
  }

  DirectoryResult forget(ForgetErasedBuyers command) {
    command.getUserIdsList().forEach(ids::remove);
    return DirectoryResults.done();
  }

  /** The oldest first. */
  Collection<String> all() {
    return ids;
  }

  void clear() {
    ids.clear();
  }
}
