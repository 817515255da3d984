package dev.usher.replica;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.usher.replica.proto.OptionsProto;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Finds the cluster version that a command needs, from the options of {@code options.proto}. */
public final class CommandVersions {
  private CommandVersions() {}

  /** Whether every member of a group with this version can apply the command. */
  public static boolean isKnown(Message command, int clusterVersion) {
    return firstUnknown(command, clusterVersion).isEmpty();
  }

  /** The name of a field or value that some member does not know. */
  public static Optional<String> firstUnknown(Message message, int clusterVersion) {
    if (clusterVersion >= ClusterVersion.NEWEST) {
      return Optional.empty();
    }
    return message.getAllFields().entrySet().stream()
        .flatMap(
            field ->
                ifLater(field.getKey(), clusterVersion)
                    .or(() -> firstUnknownIn(field.getKey(), field.getValue(), clusterVersion))
                    .stream())
        .findFirst();
  }

  /** Proposes the command's proposal, unless a member would halt at it. */
  public static CompletionStage<ProposalOutcome> propose(
      Replica<?> group, Message command, Proposal proposal, Duration timeout) {
    return isKnown(command, group.clusterVersion())
        ? group.propose(proposal, timeout)
        : CompletableFuture.completedStage(
            new ProposalOutcome.Rejected(ProposalOutcome.Reason.NOT_READY));
  }

  private static Optional<String> firstUnknownIn(FieldDescriptor field, Object value, int version) {
    return switch (value) {
      case List<?> all ->
          all.stream().flatMap(each -> firstUnknownIn(field, each, version).stream()).findFirst();
      case Message message -> firstUnknown(message, version);
      case EnumValueDescriptor constant
          when constant.getOptions().getExtension(OptionsProto.valueSince) > version ->
          Optional.of(constant.getName());
      case String name when field.getOptions().hasExtension(OptionsProto.namesFieldsOf) -> {
        var values =
            field
                .getContainingType()
                .findFieldByName(field.getOptions().getExtension(OptionsProto.namesFieldsOf));
        yield Optional.ofNullable(values.getMessageType().findFieldByName(name))
            .flatMap(named -> ifLater(named, version));
      }
      default -> Optional.empty();
    };
  }

  private static Optional<String> ifLater(FieldDescriptor field, int version) {
    return field.getOptions().getExtension(OptionsProto.since) > version
        ? Optional.of(field.getFullName().substring(field.getFile().getPackage().length() + 1))
        : Optional.empty();
  }
}
