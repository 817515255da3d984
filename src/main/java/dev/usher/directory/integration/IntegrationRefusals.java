package dev.usher.directory.integration;

import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.error.ErrorReason;
import java.util.Optional;

/** The results of this package's commands: a refusal, or empty if the command was applied. */
final class IntegrationRefusals {
  private IntegrationRefusals() {}

  static Optional<DirectoryRefusal> refused(ErrorReason reason, String message) {
    return Optional.of(
        DirectoryRefusal.newBuilder().setReason(reason.name()).setMessage(message).build());
  }

  static Optional<DirectoryRefusal> malformed(String problem) {
    return refused(ErrorReason.MALFORMED_COMMAND, problem);
  }

  static Optional<DirectoryRefusal> notFound(String name) {
    return refused(ErrorReason.RESOURCE_NOT_FOUND, "There is no " + name + ".");
  }
}
