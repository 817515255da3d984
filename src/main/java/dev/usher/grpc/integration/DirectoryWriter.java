package dev.usher.grpc.integration;

import com.google.protobuf.Message;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.replica.statemachine.StateDigest;
import java.util.HexFormat;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Changes the system group for one request, at most once. */
record DirectoryWriter(
    AccountDirectoryClient directory, CallContext call, Message request, String requestId) {
  private static final int ID_BYTES = 16;

  /** An id that is the same whenever the request is repeated. */
  String newId(String prefix) {
    return prefix + HexFormat.of().formatHex(RequestIds.sha256(requestKey()), 0, ID_BYTES);
  }

  /** Applies the command, then runs the query. */
  <R> CompletionStage<R> apply(
      DirectoryCommand.Builder command, Function<AccountDirectoryView, R> query) {
    // The fingerprint is the request's: the command has a new secret each time.
    return directory
        .propose(
            requestKey(), new StateDigest().add(request).finish(), command.build(), call.timeout())
        .thenApply(outcome -> ApiErrors.requireApplied(outcome, directory.replica().leader()))
        .thenCompose(applied -> ApiErrors.readBack(directory.read(query, call.timeout())));
  }

  private String requestKey() {
    return RequestIds.idempotencyKey(
        call.userId(), request.getDescriptorForType().getName(), requestId);
  }
}
