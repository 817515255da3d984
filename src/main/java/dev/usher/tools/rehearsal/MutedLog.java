package dev.usher.tools.rehearsal;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * While it is open, this thread and the threads that it starts log nothing, unless the level is
 * TRACE. An operator would take the throw-away cluster's elections and bookings for those of the
 * real one.
 */
final class MutedLog extends TurboFilter implements AutoCloseable {

  @SuppressWarnings(
      "ThreadLocalUsage") // a thread that outlives one rehearsal is not muted in the next
  private final InheritableThreadLocal<Boolean> isMuted = new InheritableThreadLocal<>();

  private final LoggerContext loggers = (LoggerContext) LoggerFactory.getILoggerFactory();

  /** grpc-java reports closed connections through the JDK's logging. */
  private final java.util.logging.Logger connections =
      java.util.logging.Logger.getLogger("io.grpc.netty.NettyServerTransport.connections");

  MutedLog() {
    connections.setFilter(line -> isMuted.get() == null);
    isMuted.set(true);
    loggers.addTurboFilter(this);
  }

  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable cause) {
    return isMuted.get() != null && logger.getEffectiveLevel().isGreaterOrEqual(Level.DEBUG)
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }

  @Override
  public void close() {
    loggers.getTurboFilterList().remove(this);
    connections.setFilter(null);
    isMuted.remove();
  }
}
