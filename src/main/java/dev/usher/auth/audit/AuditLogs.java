package dev.usher.auth.audit;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The two audit logs of a node.
 *
 * @param access sign-ups, logins and refused calls. Anyone can cause them, so they have a log of
 *     their own: a flood of them must not push out other records
 * @param changes changes made by users with a session: account changes, and all staff actions
 */
public record AuditLogs(AuditLog access, AuditLog changes) implements AutoCloseable {
  /**
   * @param directory of the logs {@code access} and {@code changes}
   * @param maxBytes size of both together
   */
  public static AuditLogs open(Path directory, long maxBytes) throws IOException {
    return new AuditLogs(
        AuditLog.open(directory.resolve("access"), maxBytes / 2),
        AuditLog.open(directory.resolve("changes"), maxBytes / 2));
  }

  @Override
  public void close() {
    access.close();
    changes.close();
  }
}
