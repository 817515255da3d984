package dev.usher.raft.log;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A Java process whose disk writes fail or stall on demand. */
public final class FaultyDisk implements AutoCloseable {
  private static final long EXIT_TIMEOUT_SECONDS = 60;

  private final Process process;
  private final FaultInjection faults;
  private final BufferedReader output;
  private final Writer input;

  private FaultyDisk(Process process, FaultInjection faults) {
    this.process = process;
    this.faults = faults;
    output = process.inputReader(StandardCharsets.UTF_8);
    input = process.outputWriter(StandardCharsets.UTF_8);
  }

  /**
   * Starts the main method of a class. Skips the test if the library for the faults cannot be
   * built.
   *
   * @param workDir for that library and the file that configures the faults
   */
  public static FaultyDisk start(Path workDir, Class<?> program, String... arguments)
      throws IOException, InterruptedException {
    FaultInjection faults =
        new FaultInjection(FaultInjection.buildLibrary(workDir), workDir.resolve("faults"));
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // Log lines go to standard error. Standard output is read by the test.
    command.addAll(List.of("-Dlogback.configurationFile=logback.xml", "-DUSHER_LOG_LEVEL=ERROR"));
    command.add("-Dsun.misc.unsafe.memory.access=allow");
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
    command.addAll(List.of(System.getProperty("java.class.path"), program.getName()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putAll(faults.environment());
    return new FaultyDisk(builder.start(), faults);
  }

  /** The faults of the process. */
  public FaultInjection faults() {
    return faults;
  }

  /** Sends a line to the program and returns the line that it answers. */
  public String ask(String line) throws IOException {
    input.write(line + "\n");
    input.flush();
    return next();
  }

  /** The next line of the program's output, or "(it ended)". */
  public String next() throws IOException {
    String line = output.readLine();
    return line == null ? "(it ended)" : line;
  }

  /** Closes the program's input and returns its exit code. */
  public int end() throws IOException, InterruptedException {
    input.close();
    if (!process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException(
          "the process did not exit within " + EXIT_TIMEOUT_SECONDS + " s");
    }
    return process.exitValue();
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
