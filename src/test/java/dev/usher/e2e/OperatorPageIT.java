package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** An operator uses {@code /operator.html} in a real browser. */
@OnThreeNodes
class OperatorPageIT {
  @Test
  void aNodeThatIsCutOffDoesNotMakeTheOthersLookDeadAndSilenceIsNoVerdict(EndToEndFixture fixture) {
    var status =
        """
        {"status":{"nodes":[
          {"name":"nodes/node-1","clientAddress":"%s","reachable":true},
          {"name":"nodes/node-2","clientAddress":"%s"},
          {"name":"nodes/node-3","clientAddress":"%s"}]}}
        """
            .formatted(
                fixture.node("node-1").clientAddress(),
                fixture.node("node-2").clientAddress(),
                fixture.node("node-3").clientAddress())
            .getBytes(StandardCharsets.UTF_8);
    var frame =
        ByteBuffer.allocate(5 + status.length).put((byte) 0).putInt(status.length).put(status);
    try (var page = open(fixture)) {
      page.route(
          "**/WatchCluster",
          route -> route.fulfill(new Route.FulfillOptions().setBodyBytes(frame.array())));
      logIn(page, fixture);

      page.getByText("All 3 nodes are up").waitFor();

      page.route("**/*", Route::abort);
      page.getByText("The state of the cluster is not known").waitFor();
      page.getByText("No answer from node-1, node-2 and node-3").waitFor();
      assertThat(page.locator(".figures b").allTextContents()).containsOnly("–");
      assertThat(page.locator("main button").count()).isZero();

      page.unrouteAll();
      page.getByText("All 3 nodes are up").waitFor();
    }
  }

  @Test
  void theNodeThatServesThePageIsRemovedOnThePageOfAnother(EndToEndFixture fixture) {
    try (var page = open(fixture)) {
      page.navigate(page.url().replace("127.0.0.1", "localhost"));
      logIn(page, fixture);
      page.getByText("All 3 nodes are up").waitFor();
      button(page.locator("tbody tr").first(), "Remove").click();

      assertThat(page.getByRole(AriaRole.DIALOG).getByRole(AriaRole.LINK).getAttribute("href"))
          .startsWith("http://localhost:")
          .isNotEqualTo(page.url());
    }
  }

  @Test
  void anOperatorIsToldWhyANodeCannotBeAdded(EndToEndFixture fixture) {
    try (var page = open(fixture)) {
      logIn(page, fixture);
      page.getByText("Add a node").click();
      page.getByLabel("Name").fill("node-9");
      page.getByLabel("Host and peer port").fill("127.0.0.1:9");
      page.keyboard().press("Enter");
      button(page.getByRole(AriaRole.DIALOG), "Add it").click();

      assertThat(page.getByRole(AriaRole.ALERT).textContent())
          .contains("Still trying", "127.0.0.1:9");
    }
  }

  @Test
  void anOperatorIsToldWhatADrainDoesAndDrainsANode(EndToEndFixture fixture) {
    try (var page = open(fixture)) {
      logIn(page, fixture);
      page.getByText("All 3 nodes are up").waitFor();
      assertThat(Chromium.barriers(page)).isEmpty();

      var node = page.locator("tbody tr", new Page.LocatorOptions().setHasText("node-3"));
      page.setViewportSize(360, 740);
      assertThat(node.boundingBox().width).isLessThan(360);
      button(node, "Drain").click();
      var dialog = page.getByRole(AriaRole.DIALOG);
      assertThat(dialog.textContent()).contains("refuses new ones", "serves again after a restart");
      assertThat(dialog.locator(":focus").textContent()).isEqualTo("Cancel");
      button(dialog, "Drain it").click();
      node.getByText("Drained").waitFor();

      button(node, "End drain").click();
      button(page.getByRole(AriaRole.DIALOG), "End the drain").click();
      button(node, "Drain").waitFor();
    }
  }

  private static Page open(EndToEndFixture fixture) {
    return fixture
        .browser()
        .open("http://" + fixture.node("node-1").clientAddress() + "/operator.html");
  }

  private static void logIn(Page page, EndToEndFixture fixture) {
    page.locator("main").getByText("Log in", new Locator.GetByTextOptions().setExact(true)).click();
    var dialog = page.getByRole(AriaRole.DIALOG);
    dialog.getByLabel("Email").fill(fixture.cluster().layout().operatorEmail());
    dialog.getByLabel("Password").fill(fixture.cluster().layout().operatorPassword());
    dialog.locator(".primary").click();
  }

  private static Locator button(Locator part, String name) {
    return part.getByRole(
        AriaRole.BUTTON, new Locator.GetByRoleOptions().setName(name).setExact(true));
  }
}
