package dev.usher.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.JsonFormat;
import dev.usher.api.catalog.v1.Event;
import org.junit.jupiter.api.Test;

class TerminalTest {
  private static final String STORED = "a\u001b[31m\r\u0007\u009b\u202eb";

  private final TestTerminal screen = TestTerminal.watched();

  @Test
  void onlyUshersOwnSequencesReachTheTerminal() {
    var out = screen.terminal().out();
    out.println(screen.terminal().styled(Terminal.Style.GOOD, STORED));
    out.printf("%s\t🐛\r\n", STORED);
    screen.terminal().err().println(new StringBuilder(STORED));

    assertThat(screen.out()).isEqualTo("\u001b[32ma [31m    b\u001b[0m\na [31m    b\t🐛\r\n");
    assertThat(screen.err()).isEqualTo("a [31m    b\n");
  }

  @Test
  void jsonKeepsEveryCharacter() throws Exception {
    screen
        .terminal()
        .out()
        .println(ProtoJson.of(Event.newBuilder().setDisplayName(STORED).build()));

    var read = Event.newBuilder();
    JsonFormat.parser().ignoringUnknownFields().merge(screen.out(), read);
    assertThat(read.getDisplayName()).isEqualTo(STORED);
  }
}
