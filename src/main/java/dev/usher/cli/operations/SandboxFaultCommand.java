package dev.usher.cli.operations;

import dev.usher.cli.command.CliContext;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommandGroup;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.SandboxClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "fault",
    header = "Make the payment sandbox fail, or list its active faults.",
    description = {
      "",
      "Faults: timeout-before, timeout-after, error-500-once, error-500-kept, slow, down,"
          + " rate-limit, rate-limit-test-mode, search-stale, refund-fails, refund-pending,"
          + " webhook-late, webhook-twice, webhook-reordered. `none` turns all faults off.",
    },
    footer = {
      "",
      "Examples:",
      "  usher sandbox fault timeout-after --on capture",
      "  usher sandbox fault slow --millis 500",
      "  usher sandbox fault none"
    })
public final class SandboxFaultCommand implements Callable<Integer> {
  public static CommandGroup group(CliContext cli) {
    return CommandGroup.of("sandbox", "Simulate payment failures.", new SandboxFaultCommand(cli));
  }

  @Mixin final CommonOptions common = new CommonOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "FAULT",
      description = "Fault to turn on (default: list the active ones).")
  Optional<String> fault = Optional.empty();

  @Option(
      names = "--on",
      paramLabel = "OPERATION,…",
      description =
          "Affected operations: payment-method, authorize, confirm, capture, cancel, refund, query"
              + " (default: all but query).")
  Optional<String> on = Optional.empty();

  @Option(
      names = "--times",
      paramLabel = "N",
      description =
          "Turn the fault off after N calls (default: 1 for timeouts and errors, else never).")
  Optional<Integer> times = Optional.empty();

  @Option(names = "--millis", paramLabel = "MS", description = "Length of the delay.")
  Optional<Integer> millis = Optional.empty();

  @Option(
      names = "--url",
      paramLabel = "URL",
      description = "Address of the sandbox (default: ${DEFAULT-VALUE}).")
  String url = "http://127.0.0.1:7500";

  @Option(
      names = "--key-file",
      paramLabel = "FILE",
      description = "File with the sandbox's secret key (default: ${DEFAULT-VALUE}).")
  Path keyFile = Path.of("data/secrets/payment-key");

  private final CliContext cli;

  SandboxFaultCommand(CliContext cli) {
    this.cli = cli;
  }

  @Override
  public Integer call() {
    var response = callSandbox();
    if (response.statusCode() != 200) {
      throw new CliException(
          response.statusCode() == 400 ? ExitCode.USAGE : ExitCode.FAILED,
          "the payment sandbox answered HTTP " + response.statusCode() + ": " + response.body());
    }
    cli.terminal().out().println(response.body());
    return ExitCode.OK;
  }

  private HttpResponse<String> callSandbox() {
    try (var sandbox = new SandboxClient(url, key())) {
      return fault.isPresent() ? sandbox.enableFault(fault.get(), options()) : sandbox.listFaults();
    } catch (IOException | IllegalArgumentException e) {
      throw new CliException(
          ExitCode.UNAVAILABLE,
          "cannot reach the payment sandbox at "
              + url
              + "; start it with bin/start-node.sh, or set its address with --url");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.FAILED, "interrupted");
    }
  }

  private Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    on.ifPresent(value -> options.put("on", value));
    times.ifPresent(value -> options.put("times", value.toString()));
    millis.ifPresent(value -> options.put("millis", value.toString()));
    return options;
  }

  private String key() {
    try {
      return Files.readString(keyFile).strip();
    } catch (IOException e) {
      throw CliException.usage(
          "cannot read the sandbox's secret key from "
              + keyFile
              + "; set the file with --key-file");
    }
  }
}
