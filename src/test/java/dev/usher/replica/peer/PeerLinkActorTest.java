package dev.usher.replica.peer;

import static dev.usher.replica.cluster.ReplicaTestCluster.ONE;
import static dev.usher.replica.cluster.ReplicaTestCluster.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.usher.raft.NodeId;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.cluster.ReplicaTestCluster;
import dev.usher.replica.proto.peer.ExchangeRequest;
import dev.usher.replica.proto.peer.ExchangeResponse;
import dev.usher.replica.proto.peer.Hello;
import dev.usher.replica.proto.peer.PeerServiceGrpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A link to a peer that stops responding without closing the connection. */
class PeerLinkActorTest {
  private static final PeerLinkActor.LinkTiming SHORT_TIMING =
      new PeerLinkActor.LinkTiming(
          Duration.ofMillis(50),
          Duration.ofMillis(300),
          Duration.ofSeconds(5),
          Duration.ofMillis(10),
          Duration.ofMillis(20));
  private static final ActorTestKit KIT =
      ActorTestKit.create(
          ConfigFactory.parseString(ReplicaTestCluster.CONFIGURATION)
              .withFallback(ConfigFactory.load()));
  private static final PeerEventLoop LOOP = PeerEventLoop.start(KIT.system(), Optional.empty());

  private final LinkedBlockingQueue<Hello> hellos = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<PeerLinkActor.LinkLoss> losses = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<NodeId> up = new LinkedBlockingQueue<>();
  private final AtomicReference<@Nullable PeerStream> activeStream = new AtomicReference<>();
  private final Server peer;

  @AfterAll
  static void shutdown() {
    KIT.shutdownTestKit();
    LOOP.close();
  }

  PeerLinkActorTest() throws IOException {
    peer =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .addService(new SilentPeer())
            .intercept(new HelloRecorder())
            .build()
            .start();
  }

  @AfterEach
  void unbind() {
    peer.shutdownNow();
  }

  @Test
  void aLinkWithoutAcknowledgementsIsClosedAndOpenedAgain() throws Exception {
    ActorRef<PeerLinkActor.Command> link = open(SHORT_TIMING);

    assertThat(hellos.take().getToNode()).isEqualTo("node-2");
    assertThat(losses.take()).isEqualTo(new PeerLinkActor.LinkLoss(true, false, false));
    assertThat(hellos.take().getFromNode()).isEqualTo("node-1");
    KIT.stop(link);
  }

  @Test
  void aConnectionThatThePeerClosesIsReportedAsSuch() throws Exception {
    ActorRef<PeerLinkActor.Command> link = open(PeerLinkActor.LinkTiming.ofHeartbeat(60_000));
    up.take();
    peer.shutdownNow();

    assertThat(losses.take()).isEqualTo(new PeerLinkActor.LinkLoss(true, true, false));
    KIT.stop(link);
  }

  private ActorRef<PeerLinkActor.Command> open(PeerLinkActor.LinkTiming timing) {
    return KIT.spawn(
        PeerLinkActor.create(
            new PeerLinkActor.Dependencies(
                TWO,
                new PeerAddress("127.0.0.1", peer.getPort()),
                PeerServerTest.identity(ONE, "id-1"),
                LOOP,
                timing,
                activeStream,
                listener())));
  }

  private PeerLinkActor.Listener listener() {
    return new PeerLinkActor.Listener() {
      @Override
      public void linkUp(NodeId peer, boolean otherDisk) {
        up.add(peer);
      }

      @Override
      public void linkDown(NodeId peer, PeerLinkActor.LinkLoss loss) {
        if (loss.wasUp()) {
          losses.add(loss);
        }
      }
    };
  }

  private final class HelloRecorder implements ServerInterceptor {
    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
      hellos.add(Objects.requireNonNull(headers.get(PeerIdentity.HELLO)));
      return next.startCall(call, headers);
    }
  }

  /** Acknowledges the first frame of a stream only. */
  private static final class SilentPeer extends PeerServiceGrpc.PeerServiceImplBase {
    @Override
    public StreamObserver<ExchangeRequest> exchange(StreamObserver<ExchangeResponse> responses) {
      return new StreamObserver<>() {
        private boolean isSilent;

        @Override
        public void onNext(ExchangeRequest frame) {
          if (!isSilent) {
            isSilent = true;
            responses.onNext(ExchangeResponse.newBuilder().setReceived(1).build());
          }
        }

        @Override
        public void onError(Throwable disconnected) {}

        @Override
        public void onCompleted() {}
      };
    }
  }
}
