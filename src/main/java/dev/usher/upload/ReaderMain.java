package dev.usher.upload;

import com.google.protobuf.CodedInputStream;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.codes.CodeFile;
import dev.usher.upload.codes.VoucherFile;
import dev.usher.upload.people.CustomerList;
import dev.usher.upload.picture.PictureConverter;
import dev.usher.upload.picture.PictureUse;
import dev.usher.upload.planfile.PlanImport;
import dev.usher.upload.proto.UploadJob;
import dev.usher.upload.proto.UploadResult;
import dev.usher.upload.table.Questions;
import dev.usher.upload.tickets.TicketFile;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.SynchronousQueue;

/**
 * The process that reads files: jobs on standard input, and their results on standard output, each
 * after its length. It ends when its input is closed, which the death of its parent does too.
 */
final class ReaderMain {
  /** Stands for a result's length. The rest of standard output then has the error. */
  static final int LIBRARY_MISSING = -1;

  /** 50,000 sold tickets of 300 bytes, and their other columns. */
  static final int MAX_RESULT_BYTES = 24 << 20;

  static final String TOO_MUCH_DATA =
      "has more than %d MiB of data to import; split the file, and import each part"
          .formatted(MAX_RESULT_BYTES >> 20);

  private ReaderMain() {}

  public static void main(String[] args) throws IOException, InterruptedException {
    var out = new DataOutputStream(System.out);
    // Whatever a library prints must not get into the result.
    System.setOut(System.err);
    volunteerForOomKiller();
    var jobs = new SynchronousQueue<UploadJob>();
    Thread.ofPlatform().daemon().start(() -> receiveUntilEndOfInput(jobs));
    try {
      while (true) {
        answer(jobs.take(), out);
      }
    } catch (UnsatisfiedLinkError e) {
      out.writeInt(LIBRARY_MISSING);
      out.write(String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8));
      out.flush();
      Runtime.getRuntime().halt(1);
    }
  }

  private static void answer(UploadJob job, DataOutputStream out) throws IOException {
    var whole = read(job);
    var result = whole.getSerializedSize() > MAX_RESULT_BYTES ? refusal(TOO_MUCH_DATA) : whole;
    out.writeInt(result.getSerializedSize());
    result.writeTo(out);
    out.flush();
  }

  /** If the machine runs out of memory, Linux then ends this process instead of the node. */
  private static void volunteerForOomKiller() {
    try {
      Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
    } catch (IOException notLinux) {
      // The budget still holds.
    }
  }

  /** Has a thread of its own, so that the process also ends in the middle of a job. */
  private static void receiveUntilEndOfInput(SynchronousQueue<UploadJob> jobs) {
    try {
      for (int first = System.in.read(); first >= 0; first = System.in.read()) {
        int length = CodedInputStream.readRawVarint32(first, System.in);
        jobs.put(UploadJob.parseFrom(System.in.readNBytes(length)));
      }
    } catch (IOException | InterruptedException closed) {
      // A broken input is treated like its end.
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  static UploadResult read(UploadJob job) {
    try {
      return switch (job.getKindCase()) {
        case PLAN -> PlanImport.read(job.getFile().toByteArray(), job.getPlan());
        case TICKETS -> TicketFile.read(job);
        case VOUCHERS -> VoucherFile.read(job);
        case CUSTOMERS -> CustomerList.read(job);
        case CODES -> CodeFile.read(job);
        case PICTURE_USE, KIND_NOT_SET -> {
          var use = PictureUse.valueOf(job.getPictureUse());
          yield UploadResult.newBuilder()
              .setPicture(PictureConverter.convert(job.getFile(), use))
              .build();
        }
      };
    } catch (Questions.OpenException e) {
      return UploadResult.newBuilder().addAllQuestions(e.questions()).build();
    } catch (InvalidTextException e) {
      return refusal(String.valueOf(e.getMessage()));
    } catch (RuntimeException | StackOverflowError e) {
      var frames = Arrays.stream(e.getStackTrace()).limit(5).toList();
      return unreadable(e.getClass().getName() + " at " + frames);
    }
  }

  static UploadResult unreadable(String exception) {
    return refusal("cannot be read; open it, and save it again").toBuilder()
        .setException(exception)
        .build();
  }

  static UploadResult refusal(String problem) {
    var fault = UploadResult.Fault.newBuilder().setProblem(problem);
    return UploadResult.newBuilder().addFaults(fault).build();
  }
}
