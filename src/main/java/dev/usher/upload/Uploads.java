package dev.usher.upload;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.error.ViolationCode;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.picture.PictureUse;
import dev.usher.upload.planfile.PlanImport;
import dev.usher.upload.proto.UploadJob;
import dev.usher.upload.proto.UploadResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads the files that users upload. A file that exceeds the reader's budget is refused like any
 * other faulty file. A stage fails with {@link UnavailableException} or {@link CrashException} if
 * the file is not to blame.
 */
public final class Uploads implements AutoCloseable {
  /** Too many files wait, or the machine cannot run the reader now. */
  public static final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnavailableException(String message) {
      super(message);
    }
  }

  /** The reader has died of a fault of the program or its installation. Waiting does not help. */
  public static final class CrashException extends RuntimeException {
    private static final long serialVersionUID = 1;

    CrashException(String message) {
      super(message);
    }
  }

  private final Function<UploadJob, CompletionStage<UploadResult>> reader;
  private final Runnable stop;

  Uploads(Function<UploadJob, CompletionStage<UploadResult>> reader) {
    this.reader = reader;
    this.stop = () -> {};
  }

  Uploads(ReaderProcesses processes) {
    this.reader = processes::read;
    this.stop = processes::close;
  }

  /** Reads one file at a time in a child process. Starts nothing before the first file. */
  public static Uploads inChildProcesses() {
    return new Uploads(new ReaderProcesses(ReaderProcesses.Budget.DEFAULT, ReaderProcesses.IDLE));
  }

  /** Reads on the caller's thread, without a budget. Only for files that are trusted. */
  public static Uploads inThisProcess() {
    return new Uploads(job -> CompletableFuture.completedStage(ReaderMain.read(job)));
  }

  /** See {@link PlanImport#read}. */
  public CompletionStage<UploadResult> plan(ByteString file, PlanOptions options) {
    return reader.apply(UploadJob.newBuilder().setFile(file).setPlan(options).build());
  }

  /**
   * The picture as it is stored: upright, within the limits of its use, and without metadata. Fails
   * with {@link InvalidTextException} if the file is refused.
   */
  public CompletionStage<ByteString> picture(ByteString file, PictureUse use) {
    return reader
        .apply(UploadJob.newBuilder().setFile(file).setPictureUse(use.name()).build())
        .thenApply(result -> withoutFault(result).getPicture());
  }

  /** Reads codes, tickets, vouchers or customers. Fails with {@link InvalidTextException}. */
  public CompletionStage<UploadResult> table(UploadJob job) {
    return reader.apply(job).thenApply(Uploads::withoutFault);
  }

  /** Ends the process that reads or waits. Files that are not read yet fail as unavailable. */
  @Override
  public void close() {
    stop.run();
  }

  private static UploadResult withoutFault(UploadResult result) {
    if (result.getFaultsCount() > 0) {
      var problem = result.getFaults(0).getProblem();
      boolean isTooMuch = problem.equals(ReaderMain.TOO_MUCH_DATA);
      throw new InvalidTextException(
          problem, isTooMuch ? ViolationCode.TOO_MUCH_DATA : ViolationCode.INVALID);
    }
    return result;
  }
}
