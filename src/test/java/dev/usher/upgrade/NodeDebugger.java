package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import dev.usher.cli.local.FreePorts;
import dev.usher.cli.local.LocalCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Kills the only node of a release at a breakpoint, so that its jar needs no hook for tests. */
final class NodeDebugger {
  private static final String HOST = "127.0.0.1";

  private final int port;

  NodeDebugger() throws IOException {
    port = FreePorts.take(1).getFirst();
  }

  /** Writes a script that runs Java, and lets this debugger attach to a node. */
  Path writeJava(Path directory) throws IOException {
    Path script = directory.resolve("java-with-debugger");
    Files.writeString(
        script,
        """
        #!/bin/sh
        agent=-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=%s:%d
        case " $* " in *" node "*) set -- "$agent" "$@" ;; esac
        exec '%s' "$@"
        """
            .formatted(HOST, port, ReleaseCluster.JAVA));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  /**
   * Kills the node when a call is about to make its second proposal to a seat group, and starts the
   * node again. The names in the breakpoint are those of release 0.9.
   *
   * @param beginCall sends the call once, and does not wait for its answer
   */
  void killAtSecondProposal(LocalCluster cluster, Runnable beginCall)
      throws IOException, InterruptedException {
    var vm = attach();
    var propose =
        vm.classesByName("dev.usher.grpc.CallContext")
            .getFirst()
            .methodsByName(
                "propose",
                "(Ljava/lang/String;Ldev/usher/seats/proto/SeatCommand;)"
                    + "Ldev/usher/seats/proto/Done;")
            .getFirst();
    var breakpoint = vm.eventRequestManager().createBreakpointRequest(propose.location());
    breakpoint.addCountFilter(2);
    breakpoint.enable();

    beginCall.run();
    boolean isReached = false;
    while (!isReached) {
      var events = vm.eventQueue().remove(ReleaseCluster.LIMIT.toMillis());
      assertThat(events).as("the call reaches its second proposal").isNotNull();
      isReached = events.stream().anyMatch(BreakpointEvent.class::isInstance);
    }
    var node = cluster.layout().nodes().getFirst();
    cluster.kill(node);
    cluster.restart(node, progress -> {});
  }

  private VirtualMachine attach() throws IOException {
    var connector =
        Bootstrap.virtualMachineManager().attachingConnectors().stream()
            .filter(each -> each.name().equals("com.sun.jdi.SocketAttach"))
            .findAny()
            .orElseThrow();
    var arguments = connector.defaultArguments();
    Objects.requireNonNull(arguments.get("hostname")).setValue(HOST);
    Objects.requireNonNull(arguments.get("port")).setValue(Integer.toString(port));
    try {
      return connector.attach(arguments);
    } catch (IllegalConnectorArgumentsException e) {
      throw new IllegalStateException(e);
    }
  }
}
