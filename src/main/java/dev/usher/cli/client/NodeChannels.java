package dev.usher.cli.client;

import static java.util.Objects.requireNonNull;

import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** One connection per node, opened on first use. Thread-safe. */
public final class NodeChannels implements AutoCloseable {
  /** Enough for a seating plan of 4 MiB or a page of 5,000 seats. */
  private static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

  /** Detects a lost node while a stream is open; streams have no deadline. */
  private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);

  /** Enough to spread a crowd of callers over the nodes behind a proxy. */
  private static final int ROUTES_OF_ONE_ADDRESS = 64;

  private final List<NodeAddress> nodes;
  private final AtomicReferenceArray<@Nullable NodeRoute> routes;

  /** Keeps the commands of one machine from all choosing the same node behind a proxy. */
  private final String routePrefix = ProcessHandle.current().pid() + "-";

  private final AtomicReferenceArray<@Nullable ManagedChannel> channels;
  private final Optional<SslContext> tls;
  private final ClientTls settings;
  private final Optional<EventLoopGroup> ownThread;

  /** Uses TLS only for nodes on other machines. */
  public NodeChannels(List<NodeAddress> nodes) {
    this(nodes, ClientTls.DEFAULT);
  }

  /** Throws {@link dev.usher.tls.TlsException} if a certificate cannot be used. */
  public NodeChannels(List<NodeAddress> nodes, ClientTls settings) {
    this(nodes, settings, false);
  }

  /**
   * For a short-lived process: the network thread ends with {@link #close}. The threads that gRPC
   * shares stay for another second, and the JVM's exit would wait 0.3 s for them.
   */
  public static NodeChannels withOwnThread(List<NodeAddress> nodes, ClientTls settings) {
    return new NodeChannels(nodes, settings, true);
  }

  private NodeChannels(List<NodeAddress> nodes, ClientTls settings, boolean hasOwnThread) {
    if (nodes.isEmpty()) {
      throw new IllegalArgumentException("missing node address");
    }
    this.nodes = List.copyOf(nodes);
    this.channels = new AtomicReferenceArray<>(nodes.size());
    this.routes =
        new AtomicReferenceArray<>(nodes.size() > 1 ? nodes.size() : ROUTES_OF_ONE_ADDRESS);
    this.settings = settings;
    this.tls =
        nodes.stream().anyMatch(settings::appliesTo)
            ? Optional.of(settings.context())
            : Optional.empty();
    var threads = new DefaultThreadFactory("usher-client", true);
    this.ownThread =
        hasOwnThread
            ? Optional.of(new MultiThreadIoEventLoopGroup(1, threads, NioIoHandler.newFactory()))
            : Optional.empty();
  }

  public List<NodeAddress> nodes() {
    return nodes;
  }

  /** Any number is valid: the routes repeat. */
  NodeRoute route(int number) {
    int index = Math.floorMod(number, routes.length());
    var name = nodes.size() > 1 ? "" : routePrefix + index;
    return requireNonNull(
        routes.updateAndGet(
            index, known -> known == null ? new NodeRoute(this, index, name) : known));
  }

  ManagedChannel channel(int node) {
    ManagedChannel channel = channels.get(node);
    if (channel == null) {
      ManagedChannel opened = open(nodes.get(node));
      if (channels.compareAndSet(node, null, opened)) {
        return opened;
      }
      opened.shutdownNow();
      return channel(node);
    }
    // After a failed connection grpc-java fails all calls for up to two minutes. UsherClient has
    // its
    // own backoff, so connect immediately.
    if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
      channel.resetConnectBackoff();
    }
    return channel;
  }

  /**
   * Waits until the connection is open or has failed. The kernel accepts connections for a frozen
   * process, and gRPC then waits for its greeting without a limit.
   *
   * @throws io.grpc.StatusRuntimeException DEADLINE_EXCEEDED after {@code limit}, or when the
   *     current context is cancelled
   */
  void awaitConnection(int node, Duration limit) {
    var channel = channel(node);
    long endNanos = System.nanoTime() + limit.toNanos();
    var state = channel.getState(true);
    try {
      while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
        var changed = new CountDownLatch(1);
        channel.notifyWhenStateChanged(state, changed::countDown);
        Context.current().addListener(cancelled -> changed.countDown(), Runnable::run);
        if (!changed.await(endNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
            || Context.current().isCancelled()) {
          throw Status.DEADLINE_EXCEEDED.withDescription("no answer in time").asRuntimeException();
        }
        state = channel.getState(true);
      }
    } catch (InterruptedException e) {
      // The call that follows ends at once.
      Thread.currentThread().interrupt();
    }
  }

  private ManagedChannel open(NodeAddress node) {
    var builder = builderFor(node);
    tls.filter(any -> settings.appliesTo(node))
        .ifPresentOrElse(builder::sslContext, builder::usePlaintext);
    ownThread.ifPresent(group -> builder.eventLoopGroup(group).channelType(NioSocketChannel.class));
    return builder
        .directExecutor()
        .maxInboundMessageSize(MAX_MESSAGE_BYTES)
        .keepAliveTime(KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
        .keepAliveTimeout(KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
        .withOption(
            io.netty.channel.ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT_TIMEOUT.toMillis())
        .build();
  }

  /** A name that gRPC refuses, such as one with an underscore, is a node that cannot be reached. */
  private static NettyChannelBuilder builderFor(NodeAddress node) {
    try {
      return NettyChannelBuilder.forAddress(new InetSocketAddress(node.host(), node.port()));
    } catch (IllegalArgumentException e) {
      throw Status.UNAVAILABLE
          .withDescription("invalid host name; use the IP address")
          .asRuntimeException();
    }
  }

  /** Closes all connections. Calls in flight fail. */
  @Override
  public void close() {
    for (int node = 0; node < channels.length(); node++) {
      ManagedChannel channel = channels.get(node);
      if (channel != null) {
        channel.shutdownNow();
      }
    }
    for (int node = 0; node < channels.length(); node++) {
      ManagedChannel channel = channels.get(node);
      if (channel != null) {
        try {
          channel.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          break;
        }
      }
    }
    ownThread.ifPresent(
        group -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1_000));
  }
}
