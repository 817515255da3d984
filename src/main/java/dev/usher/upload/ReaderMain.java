package dev.usher.upload;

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
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The process that reads one file: a job on standard input, its result on standard output. It ends
 * when its input is closed, which the death of its parent does too.
 */
final class ReaderMain {
  /** Standard output then has the error in place of a result. */
  static final int EXIT_LIBRARY_MISSING = 4;

  private ReaderMain() {}

  public static void main(String[] args) throws IOException {
    var out = System.out;
    // Whatever a library prints must not get into the result.
    System.setOut(System.err);
    volunteerForOomKiller();
    var job = UploadJob.parseDelimitedFrom(System.in);
    Thread.ofPlatform().daemon().start(ReaderMain::haltAtEndOfInput);
    int exitCode = 0;
    try {
      read(job).writeTo(out);
    } catch (UnsatisfiedLinkError e) {
      out.print(e.getMessage());
      exitCode = EXIT_LIBRARY_MISSING;
    }
    out.flush();
    Runtime.getRuntime().halt(exitCode);
  }

  /** If the machine runs out of memory, Linux then ends this process instead of the node. */
  private static void volunteerForOomKiller() {
    try {
      Files.writeString(Path.of("/proc/self/oom_score_adj"), "1000");
    } catch (IOException notLinux) {
      // The budget still holds.
    }
  }

  private static void haltAtEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // The same as its end.
    }
    Runtime.getRuntime().halt(1);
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
