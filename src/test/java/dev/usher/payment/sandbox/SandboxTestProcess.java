package dev.usher.payment.sandbox;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;

/** A sandbox process for tests that kill it. Prints its address when it serves. */
final class SandboxTestProcess {
  private SandboxTestProcess() {}

  public static void main(String[] args) throws InterruptedException {
    var sandbox = PaymentSandbox.start(SandboxFixture.settings(Path.of(args[0]), 0));
    System.out.println("serving " + sandbox.baseUrl());
    new CountDownLatch(1).await();
  }

  static Process start(Path dir) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            SandboxTestProcess.class.getName(),
            dir.toString())
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }
}
