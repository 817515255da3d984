package dev.usher.replica.peer;

import dev.usher.raft.NodeId;
import dev.usher.replica.PeerAddress;
import io.grpc.Status;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.jspecify.annotations.Nullable;

/**
 * Frames and calls to the other nodes over gRPC. Keeps one {@link PeerLinkActor} for each known
 * node and follows the changes of {@link KnownNodes}.
 */
public final class GrpcPeerTransport implements PeerTransport, PeerLinkActor.Listener {
  private record Link(
      PeerAddress address,
      ActorRef<PeerLinkActor.Command> actor,
      AtomicReference<@Nullable PeerStream> activeStream) {}

  private record UpdateAddresses(SortedMap<NodeId, PeerAddress> addresses) {}

  /** Changed by the link keeper only. */
  private final Map<NodeId, Link> links = new ConcurrentHashMap<>();

  private final AtomicLong lostLinks = new AtomicLong();

  private final LongAdder sentMessages = new LongAdder();
  private final KnownNodes nodes;
  private final PeerIdentity identity;
  private final PeerEventLoop eventLoop;
  private final PeerLinkActor.LinkTiming timing;
  private final Executor callbacks;
  private volatile @Nullable Receiver receiver;
  private long linkCount;

  /** Starts the links as descendants of the context's actor. */
  public GrpcPeerTransport(
      ActorContext<?> context,
      KnownNodes nodes,
      PeerIdentity identity,
      PeerEventLoop eventLoop,
      PeerLinkActor.LinkTiming timing) {
    this.nodes = nodes;
    this.identity = identity;
    this.eventLoop = eventLoop;
    this.timing = timing;
    this.callbacks = context.getSystem().executionContext();
    ActorRef<UpdateAddresses> keeper = context.spawn(linkKeeper(), "links");
    nodes.subscribe(addresses -> keeper.tell(new UpdateAddresses(addresses)));
  }

  private Behavior<UpdateAddresses> linkKeeper() {
    return Behaviors.receive(
        (context, update) -> {
          updateLinks(context, update.addresses());
          return Behaviors.same();
        });
  }

  private void updateLinks(
      ActorContext<UpdateAddresses> context, SortedMap<NodeId, PeerAddress> addresses) {
    links.forEach(
        (peer, link) -> {
          if (!link.address().equals(addresses.get(peer))) {
            links.remove(peer);
            context.unwatch(link.actor());
            context.stop(link.actor());
          }
        });
    addresses.forEach(
        (peer, address) -> {
          if (!peer.equals(identity.self()) && !links.containsKey(peer)) {
            links.put(peer, openLink(context, peer, address));
          }
        });
  }

  private Link openLink(ActorContext<UpdateAddresses> context, NodeId peer, PeerAddress address) {
    AtomicReference<@Nullable PeerStream> activeStream = new AtomicReference<>();
    PeerLinkActor.Dependencies dependencies =
        new PeerLinkActor.Dependencies(
            peer, address, identity, eventLoop, timing, activeStream, this);
    String name = "link-" + peer + "-" + ++linkCount;
    var actor = context.spawn(PeerLinkActor.create(dependencies), name, eventLoop.dispatcher());
    // The parent does not handle Terminated, so it fails when a link does.
    context.watch(actor);
    return new Link(address, actor, activeStream);
  }

  @Override
  public long lostLinks() {
    return lostLinks.get();
  }

  @Override
  public long sentMessages() {
    return sentMessages.sum();
  }

  /** Sets the listener for lost links. */
  public void setReceiver(Receiver target) {
    receiver = target;
  }

  @Override
  public void linkUp(NodeId peer, boolean otherDisk) {
    nodes.linkUp(peer, otherDisk);
  }

  @Override
  public void linkDown(NodeId peer, PeerLinkActor.LinkLoss loss) {
    nodes.linkDown(peer, loss.notMember());
    if (loss.wasUp()) {
      lostLinks.incrementAndGet();
    }
    Receiver target = receiver;
    if (loss.wasUp() && target != null) {
      target.disconnected(peer, loss.closedByPeer());
    }
  }

  @Override
  public void send(NodeId to, Frame frame) {
    PeerStream stream = activeStream(to);
    if (stream != null) {
      sentMessages.increment();
      stream.send(frame.group(), PeerCodec.encode(frame));
    }
  }

  @Override
  public boolean isConnected(NodeId to) {
    return activeStream(to) != null;
  }

  @Override
  public int clusterVersion(NodeId node) {
    PeerStream stream = activeStream(node);
    return node.equals(identity.self())
        ? identity.clusterVersion()
        : stream == null ? 0 : stream.clusterVersion();
  }

  @Override
  public <T> CompletableFuture<T> call(
      NodeId node, Duration timeout, Function<NodeControl, CompletableFuture<T>> request) {
    PeerStream stream = activeStream(node);
    return stream == null
        ? CompletableFuture.failedFuture(
            Status.UNAVAILABLE.withDescription("not connected to " + node).asRuntimeException())
        : request.apply(
            new RemoteNodeControl(
                stream
                    .stub()
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .withExecutor(callbacks)));
  }

  @Override
  public PeerEventLoop eventLoop() {
    return eventLoop;
  }

  private @Nullable PeerStream activeStream(NodeId to) {
    Link link = links.get(to);
    return link == null ? null : link.activeStream().get();
  }
}
