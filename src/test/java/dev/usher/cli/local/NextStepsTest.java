package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NextStepsTest {
  @Test
  void aRestartedNodeSuggestsNoSetUp(@TempDir Path dir) throws IOException {
    var layout = ClusterLayoutWriter.write(dir.resolve("cluster"), 1.0);
    var steps = new NextSteps(new Installation(dir), layout, Map.of());
    var node = layout.node("node-1");

    assertThat(steps.afterStart(node, false, List.of()))
        .containsAll(steps.logIn())
        .contains(steps.importVenue());
    assertThat(steps.afterStart(node, true, layout.nodes().subList(1, 2)))
        .containsExactly(steps.nodes("status"), steps.nodes("stop"));
    assertThat(steps.afterStart(node, true, layout.nodes().subList(1, 3)))
        .startsWith(steps.nodes("start", "node-2"), steps.nodes("start", "node-3"));
  }
}
