package dev.usher.cli.command;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.Uploads;
import dev.usher.upload.picture.PictureFormat;
import dev.usher.upload.picture.PictureUse;
import dev.usher.upload.proto.UploadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Reads pictures and seating plans as a node does, with the same budget. */
public final class UploadFiles {
  private static final int MAX_FILE_BYTES = 64 << 20;

  private UploadFiles() {}

  public static UploadResult plan(byte[] content, PlanOptions options) {
    try (var uploads = Uploads.inChildProcesses()) {
      return await(uploads.plan(ByteString.copyFrom(content), options));
    }
  }

  /**
   * Checks a picture, so that a faulty one stops a command before it changes anything.
   *
   * @return the file, or its converted picture if the API takes no file of that size
   */
  public static ByteString picture(String file, PictureUse use) {
    var content = contentOf(file);
    try (var uploads = Uploads.inChildProcesses()) {
      PictureFormat.require(content);
      var converted = await(uploads.picture(content, use));
      return content.size() > use.maxBytes() ? converted : content;
    } catch (InvalidTextException e) {
      throw CliException.usage(file + " " + e.getMessage());
    }
  }

  private static <T> T await(CompletionStage<T> reading) {
    try {
      return reading.toCompletableFuture().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof Uploads.UnavailableException unavailable) {
        throw CliException.usage("cannot read the file: " + unavailable.getMessage());
      }
      if (e.getCause() instanceof Uploads.CrashException crash) {
        throw CliException.usage("cannot read the file: " + crash.getMessage());
      }
      throw e.getCause() instanceof InvalidTextException refusal ? refusal : e;
    }
  }

  private static ByteString contentOf(String file) {
    try (var in = Files.newInputStream(Path.of(file))) {
      var content = in.readNBytes(MAX_FILE_BYTES + 1);
      if (content.length > MAX_FILE_BYTES) {
        throw CliException.usage(
            file + " is larger than " + (MAX_FILE_BYTES >> 20) + " MiB; save it smaller, as JPEG");
      }
      return ByteString.copyFrom(content);
    } catch (IOException e) {
      var cause = e instanceof NoSuchFileException ? "there is no such file" : e.getMessage();
      throw CliException.usage("cannot read the picture " + file + ": " + cause);
    }
  }
}
