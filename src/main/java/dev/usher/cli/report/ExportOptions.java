package dev.usher.cli.report;

import dev.usher.api.report.v1.ExportReportRequest;
import dev.usher.api.report.v1.ExportReportRequest.Format;
import dev.usher.api.report.v1.ExportReportResponse;
import dev.usher.api.report.v1.ReportServiceGrpc;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.CommonOptions;
import dev.usher.cli.command.CsvOptions;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.term.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options that export a report. A file or the output gets all of the report, or nothing. */
final class ExportOptions {
  @Mixin final CsvOptions csv = new CsvOptions();

  @Option(
      names = "--xlsx",
      paramLabel = "FILE",
      description = "Write an Excel workbook. Replaces the file if it exists.",
      order = 92)
  Optional<Path> xlsx = Optional.empty();

  boolean isWanted(CommonOptions common) {
    boolean isCsv = csv.isWanted(common);
    if (xlsx.isPresent() && (isCsv || common.json())) {
      throw CliException.usage("choose one of --xlsx, CSV and --output json");
    }
    return isCsv || xlsx.isPresent();
  }

  /** A list that exists only as a table cannot be printed as JSON. */
  void refuseJson(CommonOptions common) {
    if (!isWanted(common) && common.json()) {
      throw CliException.usage("the list is CSV or --xlsx; leave out --output json");
    }
  }

  int export(UsherClient client, ExportReportRequest.Builder request, Terminal terminal) {
    if (xlsx.filter(Files::isDirectory).isPresent()) {
      throw CliException.usage("--xlsx names a directory; add a file name, such as report.xlsx");
    }
    try {
      var part =
          xlsx.isPresent()
              ? Files.createTempFile(xlsx.get().toAbsolutePath().getParent(), ".usher", ".part")
              : Files.createTempFile("usher", ".csv");
      try {
        download(client, request.setFormat(format()).build(), part);
        if (xlsx.isPresent()) {
          Files.move(part, xlsx.get(), StandardCopyOption.REPLACE_EXISTING);
          terminal.out().println("Wrote " + xlsx.get() + ".");
        } else {
          Files.copy(part, terminal.out());
        }
      } finally {
        Files.deleteIfExists(part);
      }
      return ExitCode.OK;
    } catch (IOException e) {
      throw cannotWrite(e);
    } catch (UncheckedIOException e) {
      throw cannotWrite(e.getCause());
    }
  }

  private CliException cannotWrite(@Nullable IOException e) {
    var why =
        switch (e) {
          case NoSuchFileException missing -> "its directory does not exist";
          case AccessDeniedException denied -> "permission denied";
          case null, default -> String.valueOf(e);
        };
    var what = xlsx.map(Path::toString).orElse("a temporary file");
    return new CliException(ExitCode.FAILED, "cannot write " + what + ": " + why);
  }

  private Format format() {
    if (xlsx.isPresent()) {
      return Format.FORMAT_XLSX;
    }
    return switch (csv.dialect()) {
      case PLAIN -> Format.FORMAT_UNSPECIFIED;
      case EXCEL -> Format.FORMAT_EXCEL_CSV;
      case EXCEL_SEMICOLON -> Format.FORMAT_EXCEL_CSV_SEMICOLON;
    };
  }

  private static void download(UsherClient client, ExportReportRequest request, Path file) {
    client.stream(
        ReportServiceGrpc.getExportReportMethod(),
        request,
        new UsherClient.StreamReader<ExportReportResponse>() {
          @Override
          public void onStart(NodeAddress node) {
            write(new byte[0], StandardOpenOption.TRUNCATE_EXISTING);
          }

          @Override
          public boolean onMessage(ExportReportResponse part) {
            write(part.getContent().toByteArray(), StandardOpenOption.APPEND);
            return true;
          }

          private void write(byte[] bytes, StandardOpenOption how) {
            try {
              Files.write(file, bytes, how);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        });
  }
}
