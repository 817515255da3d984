package dev.usher.upload;

import com.google.protobuf.ByteString;
import dev.usher.api.booking.v1.ImportPromoCodesResponse;
import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.api.imports.v1.ReadSoldTicketsResponse;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.codes.CodeFile;
import dev.usher.upload.codes.VoucherFile;
import dev.usher.upload.picture.PictureUse;
import dev.usher.upload.planfile.PlanImport;
import dev.usher.upload.proto.OldVouchers;
import dev.usher.upload.proto.TicketsJob;
import dev.usher.upload.proto.UploadJob;
import dev.usher.upload.proto.UploadResult;
import dev.usher.upload.proto.VouchersJob;
import dev.usher.upload.tickets.TicketFile;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Reads the files that users upload. A file that exceeds the reader's budget is refused like any
 * other faulty file. A stage fails with {@link UnavailableException} if the file is not to blame.
 */
public final class Uploads {
  /** Too many files wait, or the machine cannot run the reader now. */
  public static final class UnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnavailableException(String message) {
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
  public CompletionStage<PlanImport.Result> plan(ByteString file, PlanOptions options) {
    return reader
        .apply(UploadJob.newBuilder().setFile(file).setPlan(options).build())
        .thenApply(Uploads::toPlan);
  }

  private static PlanImport.Result toPlan(UploadResult result) {
    if (result.getQuestionsCount() > 0) {
      return new PlanImport.Unclear(result.getQuestionsList());
    }
    return result.getFaultsCount() == 0
        ? new PlanImport.Imported(
            result.getPlanName(),
            result.getPlan(),
            result.getRepairsList(),
            result.getFindingsList())
        : new PlanImport.Faulty(
            result.getFaultsList().stream()
                .map(fault -> new PlanImport.Fault(fault.getPath(), fault.getProblem()))
                .toList());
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

  /** See {@link TicketFile#read}. */
  public CompletionStage<ReadSoldTicketsResponse> tickets(ByteString file, TicketsJob job) {
    return reader
        .apply(UploadJob.newBuilder().setFile(file).setTickets(job).build())
        .thenApply(result -> withoutFault(result).getTickets());
  }

  /** See {@link CodeFile#read}. */
  public CompletionStage<ImportPromoCodesResponse> codes(
      ByteString file, Map<String, String> answers) {
    var job = UploadJob.newBuilder().setFile(file);
    job.getCodesBuilder().putAllAnswers(answers);
    return reader.apply(job.build()).thenApply(result -> withoutFault(result).getCodes());
  }

  /** See {@link VoucherFile#read}. */
  public CompletionStage<OldVouchers> vouchers(ByteString file, VouchersJob job) {
    return reader
        .apply(UploadJob.newBuilder().setFile(file).setVouchers(job).build())
        .thenApply(result -> withoutFault(result).getVouchers());
  }

  private static UploadResult withoutFault(UploadResult result) {
    if (result.getFaultsCount() > 0) {
      throw new InvalidTextException(result.getFaults(0).getProblem());
    }
    return result;
  }
}
