package dev.usher.e2e;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import dev.usher.upload.TestUploads;
import dev.usher.upload.picture.TestPictures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A node that runs from the jar reads the files that an organizer chooses in the office. */
@OnOneNode
class UploadIT {
  private static final String ORGANIZER = "uploads@example.org";
  private static final String FILE_INPUT = "input[type=file]";

  @Test
  void aWorkbookBeyondTheBudgetIsRefusedOnceAndALogoIsTurnedUpright(EndToEndFixture fixture)
      throws IOException {
    var office = logInAsOrganizer(fixture);
    var page = office.page();
    var workbook = TestUploads.repetitiveWorkbook(220_000).toByteArray();
    page.getByText("Read a file").click();
    var uploads = new AtomicInteger();
    page.onRequest(request -> uploads.addAndGet(request.url().endsWith("/CreateVenue") ? 1 : 0));

    page.setInputFiles(FILE_INPUT, new FilePayload("hall.xlsx", "application/zip", workbook));

    page.getByText("needs more than").waitFor();
    assertThat(uploads).hasValue(1);
    office.assertAccessible();
    answerAQuestion(office);
    setAndRemoveALogo(new BrowserOffice(page.context().newPage()), fixture);
  }

  private static void answerAQuestion(BrowserOffice office) {
    var page = office.page();
    var list = "Row,Seat,Status\nA,1-4,\nA,5,Blocked".getBytes(StandardCharsets.UTF_8);
    page.setInputFiles(FILE_INPUT, new FilePayload("hall.csv", "text/csv", list));
    var question = page.getByLabel("What is a seat with “Blocked”?");
    question.waitFor();
    assertThat(office.button("Create the venue")).isDisabled();
    office.assertAccessible();

    question.selectOption("skip");
    page.getByText("4 places").first().waitFor();
    question.selectOption("ordinary");
    page.getByText("5 places").first().waitFor();
  }

  private static BrowserOffice logInAsOrganizer(EndToEndFixture fixture) {
    var layout = fixture.cluster().layout();
    var operator =
        BrowserOffice.logIn(
            fixture.browser().open(fixture.site() + "/office"),
            layout.operatorEmail(),
            layout.operatorPassword());
    var password = operator.addPerson("Uploads", ORGANIZER, "Venues, events, prices");
    return BrowserOffice.logInForTheFirstTime(
        fixture.browser().open(fixture.site() + "/office/venues/_new"), ORGANIZER, password);
  }

  private static void setAndRemoveALogo(BrowserOffice office, EndToEndFixture fixture) {
    var page = office.page();
    page.navigate(fixture.site() + "/office/house");
    var turned = TestPictures.sample("turned.webp").toByteArray();
    office.field("Name of the house").fill("Usher");
    page.setInputFiles(FILE_INPUT, new FilePayload("logo.webp", "image/webp", turned));
    page.locator(".chosen-logo").waitFor();
    office.button("Save").click();

    var stored = page.locator(".chosen-logo[src$='.jpg']");
    stored.waitFor();
    assertThat(stored.evaluate("(image) => image.decode().then(() => image.naturalWidth)"))
        .isEqualTo(40);
    assertThat(office.field("Address of the shop")).isDisabled();
    office.assertAccessible();
    office.button("Remove").click();
    page.waitForResponse(
        response -> response.url().endsWith("/SetHouseLogo") && response.ok(),
        () -> office.button("Save").click());
  }
}
