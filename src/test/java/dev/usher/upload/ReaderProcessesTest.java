package dev.usher.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.usher.api.catalog.v1.PlanOptions;
import dev.usher.error.ViolationCode;
import dev.usher.text.InvalidTextException;
import dev.usher.upload.ReaderProcesses.Budget;
import dev.usher.upload.picture.PictureUse;
import dev.usher.upload.picture.TestPictures;
import dev.usher.upload.planfile.PlanImport;
import dev.usher.upload.proto.UploadJob;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Starts real processes. The readers themselves are tested in this one. */
@Tag("slow")
class ReaderProcessesTest {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final PlanOptions NO_OPTIONS = PlanOptions.getDefaultInstance();

  /** Its result is larger than the buffer of a pipe. */
  private static final ByteString PICTURE =
      TestPictures.encode(TestPictures.noise(400, 400, BufferedImage.TYPE_INT_RGB), "png");

  private static Uploads within(Budget budget) {
    return new Uploads(new ReaderProcesses(budget, ReaderProcesses.IDLE));
  }

  private static UploadJob customers(String file) {
    return UploadJob.newBuilder().setFile(ByteString.copyFromUtf8(file)).setCustomers(true).build();
  }

  /** Returns the process that is ready afterwards. */
  private static ProcessHandle readCustomer(ReaderProcesses readers, String name) {
    var job = customers("Name,Email\n" + name + " Lee," + name + "@example.org\n");
    assertThat(readers.read(job).toCompletableFuture().join())
        .matches(result -> result.getCustomers().getLinesCount() == 1)
        .isEqualTo(ReaderMain.read(job));
    return readers.ready().orElseThrow();
  }

  @Test
  void oneProcessReadsTablesUntilAFaultAPictureItsDeathOrTheNodesStop() throws IOException {
    var readers = new ReaderProcesses(new Budget(48, 512, LONG, LONG), LONG);
    var uploads = new Uploads(readers);

    var first = readCustomer(readers, "Ann");
    assertThat(readCustomer(readers, "Bob")).isEqualTo(first);

    uploads.plan(TestUploads.repetitiveWorkbook(30_000), NO_OPTIONS).toCompletableFuture().join();
    assertThat(first.isAlive()).isFalse();

    var second = readCustomer(readers, "Cem");
    logo(uploads, PICTURE).join();
    assertThat(second.isAlive()).isFalse();
    assertThat(readers.ready()).isEmpty();

    var third = readCustomer(readers, "Dee");
    third.destroyForcibly();
    third.onExit().join();
    var fourth = readCustomer(readers, "Eva");

    uploads.close();
    assertThat(fourth.onExit()).succeedsWithin(LONG);
    assertThatThrownBy(logo(uploads, PICTURE)::join)
        .hasCauseInstanceOf(Uploads.UnavailableException.class);
  }

  @Test
  void anIdleProcessEnds() {
    var readers = new ReaderProcesses(Budget.DEFAULT, Duration.ofMillis(1));

    // The stage runs on the readers' thread, before that is idle.
    var process =
        readers
            .read(customers("Name\nAnn Lee\n"))
            .thenApply(result -> readers.ready().orElseThrow())
            .toCompletableFuture()
            .join();

    assertThat(process.onExit()).succeedsWithin(LONG);
  }

  @Test
  void aListWithTooMuchDataIsToBeSplit() {
    var file = new StringBuilder("Name,Email,Note\n");
    for (int i = 0; i < 49_000; i++) {
      file.append("Ann Lee,ann%d@example.org,%s\n".formatted(i, "word ".repeat(96)));
    }

    var reading = within(new Budget(384, 512, LONG, LONG)).table(customers(file.toString()));

    assertThatThrownBy(reading.toCompletableFuture()::join)
        .hasMessageContaining("more than 24 MiB of data to import; split the file")
        .cause()
        .isInstanceOfSatisfying(
            InvalidTextException.class,
            refusal -> assertThat(refusal.code()).isEqualTo(ViolationCode.TOO_MUCH_DATA));
  }

  private static CompletableFuture<ByteString> logo(Uploads uploads, ByteString file) {
    return uploads.picture(file, PictureUse.LOGO).toCompletableFuture();
  }

  @Test
  void aSmallWorkbookThatFillsTheHeapIsRefusedAndTheNextFileIsRead() throws IOException {
    var uploads = within(new Budget(48, 512, LONG, LONG));
    var bomb = TestUploads.repetitiveWorkbook(30_000);
    var list = ByteString.copyFromUtf8("Section,Row,Seat\nParkett,Ä,1\nParkett,Ä,2\n");

    assertThat(
            uploads.plan(bomb, NO_OPTIONS).toCompletableFuture().join().getFaults(0).getProblem())
        .contains("needs more than 48 MiB of memory");
    assertThat(uploads.plan(list, NO_OPTIONS).toCompletableFuture().join())
        .matches(result -> result.getPlan().getSeatsCount() == 2)
        .isEqualTo(PlanImport.read(list.toByteArray(), NO_OPTIONS));
    uploads.close();
  }

  @Test
  void aPictureWhoseFrameIsLargerThanItsCanvasIsRefused() {
    assertThatThrownBy(logo(Uploads.inChildProcesses(), TestPictures.hugeFrame())::join)
        .hasCauseInstanceOf(InvalidTextException.class);
  }

  @Test
  void aFileThatTakesTooMuchProcessorTimeIsRefused() {
    assertThatThrownBy(logo(within(new Budget(384, 512, Duration.ZERO, LONG)), PICTURE)::join)
        .hasCauseInstanceOf(InvalidTextException.class)
        .hasMessageContaining("of processor time");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void memoryOutsideTheHeapCounts() {
    assertThatThrownBy(logo(within(new Budget(384, 1, LONG, LONG)), PICTURE)::join)
        .hasCauseInstanceOf(InvalidTextException.class)
        .hasMessageContaining("of memory");
  }

  @Test
  void theFileIsNotBlamedForASlowMachine() {
    assertThatThrownBy(logo(within(new Budget(384, 512, LONG, Duration.ZERO)), PICTURE)::join)
        .hasCauseInstanceOf(Uploads.UnavailableException.class);
  }

  @Test
  void aReaderThatDiesIsNeitherTheFilesFaultNorOverload() {
    var invalidHeap = new Budget(0, 512, LONG, LONG);

    assertThatThrownBy(logo(within(invalidHeap), PICTURE)::join)
        .hasCauseInstanceOf(Uploads.CrashException.class)
        .hasMessageContaining("exit code 1");
  }

  @Test
  void filesBeyondTheLineAreTurnedAwayAndThoseInItAreRead() {
    var uploads = Uploads.inChildProcesses();
    var expected = logo(Uploads.inThisProcess(), PICTURE).join();

    var all = Stream.generate(() -> logo(uploads, PICTURE)).limit(100).toList();

    assertThat(all.subList(0, ReaderProcesses.MAX_WAITING))
        .allSatisfy(each -> assertThat(each.join()).isEqualTo(expected));
    assertThat(all).anyMatch(CompletableFuture::isCompletedExceptionally);
  }

  @Test
  void theReaderHasOnlyTheLocaleOfItsParentAndEndsWithIt() throws Exception {
    var command = new ReaderProcesses(Budget.DEFAULT, LONG).command();
    var reader = command.start();
    try {
      var job = UploadJob.newBuilder().setFile(PICTURE).setPictureUse(PictureUse.LOGO.name());
      job.build().writeDelimitedTo(reader.getOutputStream());
      reader.getOutputStream().flush();
      // It now waits for the rest of its result to be read.
      assertThat(reader.getInputStream().read()).isNotNegative();

      // The kernel does this when a process dies.
      reader.getOutputStream().close();

      assertThat(reader.waitFor()).isOne();
      assertThat(command.environment().keySet()).isSubsetOf("LANG", "LC_ALL", "LC_CTYPE");
    } finally {
      reader.destroyForcibly();
    }
  }
}
