package dev.usher.node.groups;

import dev.usher.backup.copy.ContinuousCopy;
import dev.usher.environment.Environment;
import dev.usher.replica.NodeStatus;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads this node's vitals, and keeps the time of its last backup across restarts. A continuous
 * copy that has been read back counts as one.
 */
public final class VitalsReader {
  private static final Logger log = LoggerFactory.getLogger(VitalsReader.class);

  private final File disk;
  private final Path backupFile;
  private final Optional<ContinuousCopy> copy;
  private final LongSupplier providerEventMs;
  private final Environment environment;
  private volatile long backupMs;

  public VitalsReader(
      Path dataDir,
      Optional<ContinuousCopy> copy,
      LongSupplier providerEventMs,
      Environment environment) {
    this.disk = dataDir.toFile();
    this.backupFile = dataDir.resolve("last-backup");
    this.copy = copy;
    this.providerEventMs = providerEventMs;
    this.environment = environment;
    try {
      backupMs = Long.parseLong(Files.readString(backupFile));
    } catch (IOException | NumberFormatException none) {
      backupMs = 0;
    }
  }

  NodeStatus.Vitals read() {
    return new NodeStatus.Vitals(
        environment.millis(),
        disk.getUsableSpace(),
        disk.getTotalSpace(),
        Math.max(
            backupMs, copy.flatMap(ContinuousCopy::checked).map(Instant::toEpochMilli).orElse(0L)),
        providerEventMs.getAsLong());
  }

  public void recordBackup() {
    backupMs = environment.millis();
    environment.virtualThreads().execute(this::save);
  }

  private void save() {
    try {
      Files.writeString(backupFile, Long.toString(backupMs));
    } catch (IOException e) {
      log.warn("cannot write {}: cause={}", backupFile, e.toString());
    }
  }
}
