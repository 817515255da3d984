package dev.usher.replica.peer;

import dev.usher.raft.DataDirectoryId;
import dev.usher.raft.GroupId;
import dev.usher.raft.NodeId;
import dev.usher.replica.TimeSource;
import dev.usher.replica.proto.peer.ChangeMembershipRequest;
import dev.usher.replica.proto.peer.ChangeMembershipResponse;
import dev.usher.replica.proto.peer.DrainRequest;
import dev.usher.replica.proto.peer.DrainResponse;
import dev.usher.replica.proto.peer.ExchangeRequest;
import dev.usher.replica.proto.peer.ExchangeResponse;
import dev.usher.replica.proto.peer.GetDigestRequest;
import dev.usher.replica.proto.peer.GetDigestResponse;
import dev.usher.replica.proto.peer.GetStatusRequest;
import dev.usher.replica.proto.peer.HandshakeRequest;
import dev.usher.replica.proto.peer.HandshakeResponse;
import dev.usher.replica.proto.peer.Hello;
import dev.usher.replica.proto.peer.NodeStatus;
import dev.usher.replica.proto.peer.PeerServiceGrpc;
import dev.usher.replica.proto.peer.TransferLeadershipRequest;
import dev.usher.replica.proto.peer.TransferLeadershipResponse;
import dev.usher.tls.TlsCredentials;
import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code PeerService} on the peer port. Every call is checked for its {@link Hello} first,
 * which must name the node of the caller's certificate. A malformed frame ends its stream without
 * any effect.
 */
public final class PeerServer {
  private static final Logger log = LoggerFactory.getLogger(PeerServer.class);

  /** Limit for one frame; a larger frame ends its stream. Peers send slightly less at most. */
  private static final int MAX_FRAME_BYTES = 40 << 20;

  /**
   * Keep-alives are always acknowledged. Other frames are acknowledged only after this time and
   * these bytes, to keep the link up while keep-alives wait behind large frames.
   */
  private static final long ACKNOWLEDGE_INTERVAL_MS = 250;

  private static final long ACKNOWLEDGE_BYTES = 8 << 10;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

  /** Status for a caller that this node does not know. */
  static final Status NOT_A_MEMBER = Status.NOT_FOUND;

  /** Status for a caller whose removal this node has committed. */
  static final Status REMOVED = Status.FAILED_PRECONDITION;

  private static final int MAX_LOGGED_REJECTIONS = 100;

  /** The stream's caller. Set only while the stream starts, to avoid a cost per frame. */
  private static final Context.Key<Caller> CALLER = Context.key("caller");

  private final PeerIdentity identity;
  private final PeerTransport.Receiver receiver;
  private final NodeControl control;
  private final TimeSource clock;
  private final Set<String> loggedRejections = ConcurrentHashMap.newKeySet();
  private final Server server;

  private PeerServer(
      PeerEventLoop loop,
      PeerIdentity identity,
      PeerTransport.Receiver receiver,
      NodeControl control,
      TimeSource clock,
      InetSocketAddress address) {
    this.identity = identity;
    this.receiver = receiver;
    this.control = control;
    this.clock = clock;
    this.server =
        loop.server(address)
            .maxInboundMessageSize(MAX_FRAME_BYTES)
            .intercept(new HelloCheck())
            .addService(new Service())
            .build();
  }

  /**
   * Starts listening.
   *
   * @param address port 0 for any free port
   * @throws IOException if the address is not available
   */
  public static PeerServer listen(
      PeerEventLoop loop,
      PeerIdentity identity,
      PeerTransport.Receiver receiver,
      NodeControl control,
      TimeSource clock,
      InetSocketAddress address)
      throws IOException {
    PeerServer server = new PeerServer(loop, identity, receiver, control, clock, address);
    server.server.start();
    return server;
  }

  int port() {
    return server.getPort();
  }

  /** Stops listening and ends all calls. Does not block. */
  public void shutdown() {
    server.shutdownNow();
  }

  /** Stops the server and waits up to two seconds for the port to be free. */
  public void close() {
    shutdown();
    try {
      server.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Rejects calls without a valid {@link Hello}, and calls from non-members except handshakes. */
  private final class HelloCheck implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      Hello hello = headers.get(PeerIdentity.HELLO);
      SSLSession tls = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
      boolean isHandshake =
          call.getMethodDescriptor()
              .getFullMethodName()
              .equals(PeerServiceGrpc.getHandshakeMethod().getFullMethodName());
      try {
        Context context = Context.current().withValue(CALLER, accept(hello, tls, isHandshake));
        Context previous = context.attach();
        try {
          return next.startCall(call, headers);
        } finally {
          context.detach(previous);
        }
      } catch (StatusException rejection) {
        call.close(rejection.getStatus(), new Metadata());
        return new ServerCall.Listener<>() {};
      }
    }

    /**
     * @param tls null without TLS
     */
    private Caller accept(@Nullable Hello hello, @Nullable SSLSession tls, boolean isHandshake)
        throws StatusException {
      if (hello == null) {
        throw rejection(Status.PERMISSION_DENIED, "unknown", "the call has no hello header");
      }
      String name = "'" + PeerIdentity.sanitize(hello.getFromNode()) + "'";
      if (tls != null && !TlsCredentials.peerNames(tls).contains(hello.getFromNode())) {
        throw rejection(
            Status.PERMISSION_DENIED,
            name,
            "the caller's certificate is for "
                + TlsCredentials.peerNames(tls)
                + ", not for the node "
                + name);
      }
      Optional<String> reason = identity.rejectionReason(hello);
      if (reason.isPresent()) {
        throw rejection(Status.PERMISSION_DENIED, name, reason.get());
      }
      Caller caller = Caller.of(hello, identity.directoryId());
      if (isHandshake) {
        if (!identity.nodes().logs().mayBeAddedBy(caller)) {
          throw rejection(
              Status.PERMISSION_DENIED,
              name,
              "this node does not wait to be added, and cannot tell that its data belongs to this"
                  + " cluster: stop it, empty its data directory, and start it with"
                  + " usher.cluster.join = true");
        }
        return caller;
      }
      requireMember(caller);
      Optional<String> unsupported = identity.unsupportedVersionReason(hello);
      if (unsupported.isPresent()) {
        throw rejection(Status.PERMISSION_DENIED, name, unsupported.get());
      }
      return caller;
    }
  }

  private void requireMember(Caller caller) throws StatusException {
    Status refusal =
        switch (identity.nodes().logs().admit(caller)) {
          case ACCEPTED -> Status.OK;
          case REMOVED -> REMOVED;
          // A caller with a log of its own belongs to another cluster, which has not removed it.
          case UNKNOWN -> caller.progress() == 0 ? NOT_A_MEMBER : Status.PERMISSION_DENIED;
        };
    if (!refusal.isOk()) {
      String name = "'" + caller.node() + "'";
      throw rejection(refusal, name, "node " + name + " is not a member");
    }
  }

  /** Refused peers retry forever: logs each rejection once, until the next peer connects. */
  private StatusException rejection(Status status, String peer, String reason) {
    if (loggedRejections.size() < MAX_LOGGED_REJECTIONS && loggedRejections.add(peer + reason)) {
      log.warn("peer refused: peer={} cause={}", peer, reason);
    }
    return status.withDescription(identity.self() + " refused: " + reason).asException();
  }

  private final class Service extends PeerServiceGrpc.PeerServiceImplBase {
    @Override
    public StreamObserver<ExchangeRequest> exchange(StreamObserver<ExchangeResponse> responses) {
      return new InboundStream(CALLER.get(), responses);
    }

    @Override
    public void handshake(HandshakeRequest request, StreamObserver<HandshakeResponse> observer) {
      observer.onNext(
          HandshakeResponse.newBuilder()
              .setDirectoryId(identity.directoryId().value())
              .setAddress(identity.address().toString())
              .addAllGroups(identity.groups().stream().map(GroupId::value).toList())
              .setClusterVersion(identity.clusterVersion())
              .build());
      observer.onCompleted();
    }

    @Override
    public void getStatus(GetStatusRequest request, StreamObserver<NodeStatus> observer) {
      respond(observer, control::getStatus, NodeControlCodec::encode);
    }

    @Override
    public void transferLeadership(
        TransferLeadershipRequest request, StreamObserver<TransferLeadershipResponse> observer) {
      respond(
          observer,
          () ->
              control.transferLeadership(
                  PeerCodec.group(request.getGroup()),
                  request.getTarget().isEmpty()
                      ? Optional.empty()
                      : Optional.of(PeerCodec.node(request.getTarget()))),
          NodeControlCodec::encode);
    }

    @Override
    public void changeMembership(
        ChangeMembershipRequest request, StreamObserver<ChangeMembershipResponse> observer) {
      respond(
          observer,
          () ->
              control.changeMembership(
                  PeerCodec.group(request.getGroup()), NodeControlCodec.decode(request)),
          NodeControlCodec::encode);
    }

    @Override
    public void getDigest(GetDigestRequest request, StreamObserver<GetDigestResponse> observer) {
      respond(
          observer,
          () -> control.getDigest(PeerCodec.group(request.getGroup()), request.getIndex()),
          NodeControlCodec::encode);
    }

    @Override
    public void drain(DrainRequest request, StreamObserver<DrainResponse> observer) {
      respond(
          observer,
          () -> control.drain(request.getDrain()),
          done -> DrainResponse.getDefaultInstance());
    }

    private static <T, A> void respond(
        StreamObserver<A> observer, Request<T> request, Function<T, A> encode) {
      try {
        var unused =
            request
                .send()
                .whenComplete((@Nullable T result, @Nullable Throwable failure) -> {
                  if (result == null) {
                    observer.onError(
                        Status.UNAVAILABLE
                            .withDescription("request failed: " + failure)
                            .asException());
                  } else {
                    observer.onNext(encode.apply(result));
                    observer.onCompleted();
                  }
                });
      } catch (PeerCodec.MalformedFrameException | IllegalArgumentException e) {
        observer.onError(Status.INVALID_ARGUMENT.withDescription(e.getMessage()).asException());
      }
    }
  }

  /** A request to {@link #control}, decoded when it is sent. */
  private interface Request<T> {
    CompletableFuture<T> send() throws PeerCodec.MalformedFrameException;
  }

  /**
   * One of the streams from a peer: keep-alives have one, and each group has its own. Its frames
   * arrive one after the other, on the event loop.
   */
  private final class InboundStream implements StreamObserver<ExchangeRequest> {
    private final Caller caller;
    private final NodeId peer;
    private final DataDirectoryId directory;
    private final StreamObserver<ExchangeResponse> responses;
    private long received;
    private long acknowledged;
    private long acknowledgedAtMs;
    private long unacknowledgedBytes;
    private boolean ended;

    InboundStream(Caller caller, StreamObserver<ExchangeResponse> responses) {
      this.caller = caller;
      this.peer = caller.node();
      this.directory = caller.directory();
      this.responses = responses;
      loggedRejections.clear();
      identity.nodes().connected(caller);
    }

    private boolean hasOtherDisk() {
      return identity.nodes().hasOtherDisk(peer, directory);
    }

    /** A connection starts with a keep-alive. */
    private void logAccepted() {
      if (hasOtherDisk()) {
        log.warn(
            "peer accepted, but the log names another data directory: peer={} directory={}",
            peer,
            directory);
      } else {
        log.info("peer accepted: peer={} directory={}", peer, directory);
      }
    }

    @Override
    public void onNext(ExchangeRequest request) {
      if (ended) {
        return;
      }
      try {
        if (request.hasKeepAlive()) {
          // The stream of a node that was removed meanwhile ends, so that it learns of its removal.
          requireMember(caller);
          if (received == 0) {
            logAccepted();
          }
        } else if (!isFromNewCluster()) {
          receiver.received(peer, directory, PeerCodec.decode(request));
        }
      } catch (PeerCodec.MalformedFrameException e) {
        end(rejection(Status.INVALID_ARGUMENT, peer.value(), String.valueOf(e.getMessage())));
        return;
      } catch (StatusException removed) {
        end(removed);
        return;
      }
      received++;
      unacknowledgedBytes += request.getSerializedSize();
      long nowMs = clock.now().monotonicMs();
      if (request.hasKeepAlive()
          || acknowledged == 0
          || (nowMs - acknowledgedAtMs >= ACKNOWLEDGE_INTERVAL_MS
              && unacknowledgedBytes >= ACKNOWLEDGE_BYTES)) {
        acknowledgedAtMs = nowMs;
        unacknowledgedBytes = 0;
        acknowledge();
      }
    }

    /**
     * True if the peer may have founded a new cluster with an empty disk, which has no identity
     * yet. Its log must not replace this node's. The stream stays open, so that the peer learns
     * that this node knows it with another disk.
     */
    private boolean isFromNewCluster() {
      return !caller.history().isKnown() && identity.nodes().history().isKnown() && hasOtherDisk();
    }

    private void end(StatusException reason) {
      ended = true;
      responses.onError(reason);
    }

    private void acknowledge() {
      acknowledged = received;
      responses.onNext(
          ExchangeResponse.newBuilder()
              .setReceived(received)
              .setOtherDisk(hasOtherDisk())
              .setClusterVersion(identity.clusterVersion())
              .build());
    }

    /** The connection is lost, or the peer sent something that is not a frame. */
    @Override
    public void onError(Throwable failure) {
      ended = true;
      log.debug("peer disconnected: peer={} cause={}", peer, failure.getMessage());
    }

    @Override
    public void onCompleted() {
      if (!ended) {
        ended = true;
        if (acknowledged < received) {
          acknowledge();
        }
        responses.onCompleted();
      }
    }
  }
}
