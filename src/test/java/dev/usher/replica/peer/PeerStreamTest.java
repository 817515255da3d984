package dev.usher.replica.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.replica.PeerAddress;
import dev.usher.replica.proto.peer.ExchangeRequest;
import dev.usher.replica.proto.peer.ExchangeResponse;
import dev.usher.replica.proto.peer.Hello;
import dev.usher.replica.proto.peer.PeerServiceGrpc;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A stream to a peer that reads no frames until a test lets it. */
class PeerStreamTest {
  private static final GroupId SYSTEM = new GroupId("system");
  private static final GroupId SEATS = new GroupId("seats-0");
  private static final int FRAMES = 10_000;

  private final LinkedBlockingQueue<ServerCallStreamObserver<ExchangeResponse>> started =
      new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<ExchangeRequest> received = new LinkedBlockingQueue<>();
  private final LinkedBlockingQueue<Status> closed = new LinkedBlockingQueue<>();
  private final PeerEventLoop loop = new PeerEventLoop(Optional.empty());
  private final Server peer;
  private final PeerStream stream;

  PeerStreamTest() throws IOException {
    peer =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .directExecutor()
            .addService(new Peer())
            .build()
            .start();
    stream =
        PeerStream.open(
            loop.channel(new PeerAddress("127.0.0.1", peer.getPort()), Hello.getDefaultInstance()),
            ack -> {},
            closed::add);
    acceptKeepAlives();
  }

  /** The first stream of a connection. */
  private void acceptKeepAlives() {
    try {
      started.take();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @AfterEach
  void close() {
    stream.close();
    peer.shutdownNow();
    loop.close();
  }

  @Test
  void aFullQueueDropsItsOldestFramesAndKeepsTheOrderOfTheOthers() throws Exception {
    for (long id = 0; id < FRAMES; id++) {
      stream.send(SYSTEM, frame(SYSTEM, id));
    }
    started.take().request(Integer.MAX_VALUE);

    List<Long> ids = new ArrayList<>();
    do {
      ids.add(received.take().getProposal().getId());
    } while (ids.getLast() != FRAMES - 1);
    assertThat(ids).isSorted().doesNotHaveDuplicates();
    assertThat(ids.size()).isLessThan(FRAMES);
  }

  @Test
  void aQueueOfLargeFramesKeepsOnlyTheNewestThatFitItsBytes() throws Exception {
    var envelope = Bytes.wrap(new byte[2 << 20]);
    long fitting = PeerStream.MAX_QUEUED_BYTES / envelope.size();
    long last = 5 * fitting;
    for (long id = 0; id <= last; id++) {
      stream.send(SYSTEM, PeerCodec.encode(new Frame.ForwardedProposal(SYSTEM, id, envelope)));
    }
    started.take().request(Integer.MAX_VALUE);

    long count = 1;
    while (received.take().getProposal().getId() != last) {
      count++;
    }
    // The connection itself has accepted a few frames.
    assertThat(count).isBetween(fitting - 1, fitting + 4);
  }

  @Test
  void aFrameDoesNotWaitForThoseOfAnotherGroup() throws Exception {
    for (long id = 0; id < 100; id++) {
      stream.send(SEATS, frame(SEATS, id));
    }
    started.take();

    stream.send(SYSTEM, frame(SYSTEM, 0));
    started.take().request(1);

    assertThat(received.take().getProposal().getGroup()).isEqualTo("system");
  }

  @Test
  void aLostPeerIsReportedOnce() throws Exception {
    stream.send(SYSTEM, frame(SYSTEM, 0));
    started.take();

    peer.shutdownNow();

    assertThat(closed.take()).isNotNull();
    stream.close();
    assertThat(closed).isEmpty();
  }

  private static ExchangeRequest frame(GroupId group, long id) {
    return PeerCodec.encode(new Frame.ForwardedProposal(group, id, Bytes.wrap(new byte[1 << 10])));
  }

  private final class Peer extends PeerServiceGrpc.PeerServiceImplBase {
    @Override
    public StreamObserver<ExchangeRequest> exchange(StreamObserver<ExchangeResponse> responses) {
      var call = (ServerCallStreamObserver<ExchangeResponse>) responses;
      call.disableAutoRequest();
      started.add(call);
      return new StreamObserver<>() {
        @Override
        public void onNext(ExchangeRequest frame) {
          received.add(frame);
        }

        @Override
        public void onError(Throwable disconnected) {}

        @Override
        public void onCompleted() {}
      };
    }
  }
}
