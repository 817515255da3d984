package dev.usher.grpc.service;

import com.google.protobuf.Message;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.RequestRouter;
import dev.usher.grpc.RpcRegistry;
import io.grpc.MethodDescriptor;
import java.nio.ByteOrder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.grpc.ProtobufSerializer;
import org.apache.pekko.grpc.javadsl.GrpcExceptionHandler;
import org.apache.pekko.grpc.javadsl.GrpcMarshalling;
import org.apache.pekko.grpc.javadsl.Metadata;
import org.apache.pekko.grpc.javadsl.MetadataBuilder;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;

/**
 * Calls the busiest unary methods directly when their request has arrived in one piece. Pekko's
 * generated Java handlers start a stream, and so an actor, to read each message, and then continue
 * on the JDK's common pool.
 *
 * @param handler serves all other requests: other methods, messages in parts, and malformed frames
 */
record UnaryFastPath(
    RequestRouter.Handler handler,
    RpcRegistry rpcs,
    ExceptionMapper exceptionMapper,
    ActorSystem<?> system) {

  <Q extends Message, R> UnaryFastPath with(
      MethodDescriptor<Q, R> method,
      ProtobufSerializer<Q> requests,
      ProtobufSerializer<R> responses) {
    var name = method.getFullMethodName();
    var suffix = "/" + name;
    return new UnaryFastPath(
        request -> {
          if (request.entity() instanceof HttpEntity.Strict body
              && request.getUri().path().endsWith(suffix)
              && isOneMessage(body)) {
            var message = body.getData().drop(RequestRouter.FRAME_HEADER_BYTES);
            return call(
                request,
                message,
                responses,
                (bytes, metadata) -> rpcs.call(name, requests.deserialize(bytes), metadata));
          }
          return handler.apply(request);
        },
        rpcs,
        exceptionMapper,
        system);
  }

  /** Whether the body is one uncompressed frame. A gRPC-Web body in text mode is base64. */
  private static boolean isOneMessage(HttpEntity.Strict body) {
    var bytes = body.getData().iterator();
    int length = body.getData().size() - RequestRouter.FRAME_HEADER_BYTES;
    return length >= 0 && bytes.getByte() == 0 && bytes.getInt(ByteOrder.BIG_ENDIAN) == length;
  }

  private <R> CompletionStage<HttpResponse> call(
      HttpRequest request,
      ByteString message,
      ProtobufSerializer<R> responses,
      BiFunction<ByteString, Metadata, CompletionStage<R>> method)
      throws Exception {
    var metadata = MetadataBuilder.fromHeaders(request.getHeaders());
    var response =
        GrpcMarshalling.<HttpResponse>negotiated(
            request,
            (reader, writer) ->
                CompletableFuture.completedFuture(message)
                    .thenCompose(bytes -> method.apply(bytes, metadata))
                    .thenApply(
                        r -> GrpcMarshalling.marshal(r, responses, writer, system, exceptionMapper))
                    .exceptionally(
                        e -> GrpcExceptionHandler.standard(e, exceptionMapper, writer, system)));
    return response.isPresent() ? response.get() : handler.apply(request);
  }
}
