package dev.usher.grpc.port;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * Sees each connection as it is accepted, so that limits hold before its TLS handshake.
 *
 * <p>If the address is in use, each event loop may try a socket of its own. Netty would refuse a
 * handler that is not sharable for the second socket, and that error would hide the cause.
 */
@ChannelHandler.Sharable
final class Acceptor extends ChannelInboundHandlerAdapter {

  private final ClientPort.PortOptions options;
  private final Predicate<Channel> admits;
  private final CompletableFuture<Channel> listener = new CompletableFuture<>();
  private final CompletableFuture<Void> unbound = new CompletableFuture<>();
  private final Semaphore watcherConnections;
  private int open;

  Acceptor(ClientPort.PortOptions options, Predicate<Channel> admits) {
    this.options = options;
    this.admits = admits;
    this.watcherConnections = new Semaphore(options.maxWatcherConnections());
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    listener.complete(context.channel());
    var unused = context.channel().closeFuture().addListener(closed -> unbound.complete(null));
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object accepted) {
    count(1);
    ((Channel) accepted).pipeline().addLast(new Arrival());
    context.fireChannelRead(accepted);
  }

  private synchronized void count(int change) {
    open += change;
    if (!unbound.isDone()) {
      listener.resultNow().config().setAutoRead(open < options.maxConnections());
    }
  }

  InetSocketAddress address() {
    return (InetSocketAddress) listener.join().localAddress();
  }

  CompletionStage<?> unbind() {
    if (!unbound.isDone()) {
      var unused = listener.join().close();
    }
    return unbound;
  }

  /** Runs once, on the connection's own event loop. */
  private final class Arrival extends ChannelInboundHandlerAdapter {

    @Override
    public void channelRegistered(ChannelHandlerContext context) {
      var channel = context.channel();
      var unusedCount = channel.closeFuture().addListener(closed -> count(-1));
      context.fireChannelRegistered();
      context.pipeline().remove(this);
      if (admits.test(channel)) {
        ConnectionWatch.start(channel, options.patience(), watcherConnections);
      } else {
        var unused = context.close();
      }
    }
  }
}
