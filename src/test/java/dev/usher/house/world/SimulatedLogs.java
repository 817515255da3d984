package dev.usher.house.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NormalizedParameters;

/** Puts what simulated nodes log into their story. An error ends the run. */
final class SimulatedLogs extends TurboFilter {
  /** Pekko's report of a write that the journal refused; the entity then recovers and goes on. */
  private static final String JOURNAL_FAILURE =
      "org.apache.pekko.persistence.typed.internal.JournalFailureException";

  /** Random crashes sometimes hit the same mail. */
  private static final String QUARANTINE = "quarantined";

  private static boolean isInstalled;

  static synchronized void install() {
    if (!isInstalled) {
      // SLF4J holds this lock while it starts, and gives other threads a substitute meanwhile.
      synchronized (LoggerFactory.class) {
        ((LoggerContext) LoggerFactory.getILoggerFactory()).addTurboFilter(new SimulatedLogs());
      }
      isInstalled = true;
    }
  }

  @Override
  public FilterReply decide(
      Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] arguments,
      Throwable cause) {
    var loop = EventLoop.CURRENT.get();
    if (loop == null) {
      return FilterReply.NEUTRAL;
    }
    if (format == null) {
      // The caller asks whether the level is on.
      return level.isGreaterOrEqual(Level.WARN) ? FilterReply.ACCEPT : FilterReply.DENY;
    }
    if (level.isGreaterOrEqual(Level.INFO)) {
      Supplier<String> text = () -> MessageFormatter.arrayFormat(format, arguments).getMessage();
      loop.story().log(loop.running().name(), () -> "logs " + level + " " + text.get());
      var thrown = cause == null ? NormalizedParameters.getThrowableCandidate(arguments) : cause;
      if (level.equals(Level.ERROR) && !isExcused(format, thrown, loop.story())) {
        loop.fail(
            new AssertionError(loop.running().name() + " logs an error: " + text.get(), thrown));
      }
    }
    return FilterReply.DENY;
  }

  private static boolean isExcused(String format, Throwable thrown, Story story) {
    return (format.contains(QUARANTINE) && story.excuses(Excuse.QUARANTINED_MAIL))
        || (thrown != null
            && thrown.getClass().getName().equals(JOURNAL_FAILURE)
            && story.excuses(Excuse.REFUSED_JOURNAL_WRITE));
  }
}
