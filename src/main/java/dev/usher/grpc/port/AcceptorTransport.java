package dev.usher.grpc.port;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.epoll.Epoll;
import io.vertx.core.impl.transports.EpollTransport;
import io.vertx.core.impl.transports.NioTransport;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Puts the {@link Acceptor} on the listening socket. Vert.x itself reports a connection only after
 * its handshake.
 */
record AcceptorTransport(Acceptor acceptor) implements Transport {

  @Override
  public io.vertx.core.spi.transport.Transport implementation() {
    if (Epoll.isAvailable()) {
      return new EpollTransport() {
        @Override
        public void configure(TcpConfig config, boolean isDomainSocket, ServerBootstrap server) {
          super.configure(config, isDomainSocket, server.handler(acceptor));
        }
      };
    }
    return new NioTransport() {
      @Override
      public void configure(TcpConfig config, boolean isDomainSocket, ServerBootstrap server) {
        super.configure(config, isDomainSocket, server.handler(acceptor));
      }
    };
  }

  @Override
  public String name() {
    return Epoll.isAvailable() ? "epoll" : "nio";
  }

  @Override
  public boolean available() {
    return true;
  }

  @Override
  public @Nullable Throwable unavailabilityCause() {
    return null;
  }
}
