package dev.usher.cli.command;

import com.google.protobuf.Message;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.UsherClient;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --request-id}: the idempotency key of commands that change something. */
public final class RequestIdOption {
  @Option(
      names = "--request-id",
      paramLabel = "ID",
      description =
          "Retry an earlier request whose outcome is unknown. All other arguments must be the"
              + " same.",
      order = 30)
  private Optional<String> requestId = Optional.empty();

  private String generated = "";

  /** Whether the command may repeat an earlier request. */
  public boolean isGiven() {
    return requestId.isPresent();
  }

  /** The given id, or a generated one that stays the same for this command. */
  public String id() {
    if (requestId.isEmpty() && generated.isEmpty()) {
      generated = ApiCommand.newRequestId();
    }
    return requestId.orElse(generated);
  }

  /** Makes a call. If its outcome stays unknown, prints how to retry it safely. */
  public <Q extends Message, A extends Message> A call(
      CliContext cli, UsherClient client, MethodDescriptor<Q, A> rpc, Q request) {
    try {
      return client.call(rpc, request);
    } catch (CallFailedException e) {
      if (ErrorExplanation.of(e).exitCode() == ExitCode.UNAVAILABLE) {
        printRetryHint(cli, "The request may have succeeded.");
      }
      throw e;
    }
  }

  public void printRetryHint(CliContext cli, String problem) {
    cli.terminal()
        .err()
        .println(
            problem
                + " To find out, repeat the command with --request-id "
                + id()
                + "; it is never executed twice.");
  }
}
