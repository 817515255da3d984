package dev.usher.upload;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.PlanOptions;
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
public final class Uploads {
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

  Uploads(Function<UploadJob, CompletionStage<UploadResult>> reader) {
    this.reader = reader;
  }

  /** One process for each file, one at a time. Starts nothing before the first file. */
  public static Uploads inChildProcesses() {
    return new Uploads(new ReaderProcesses(ReaderProcesses.Budget.DEFAULT)::read);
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

  private static UploadResult withoutFault(UploadResult result) {
    if (result.getFaultsCount() > 0) {
      throw new InvalidTextException(result.getFaults(0).getProblem());
    }
    return result;
  }
}
