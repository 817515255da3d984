package dev.usher.cli.local;

import dev.usher.cli.client.NodeAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The commands that are suggested for a local cluster. Each can be pasted into a POSIX shell in any
 * directory.
 *
 * @param environment the variables of the user's shell
 */
public record NextSteps(
    Installation installation, ClusterLayout layout, Map<String, String> environment) {
  private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+:,./-]+");

  /**
   * Returns the commands that follow {@code usher nodes start}.
   *
   * @param node empty if the whole cluster was started
   * @param isRestart whether that node has run before
   * @param stopped the members that do not run
   */
  public List<String> afterStart(
      Optional<ProcessSpec> node, boolean isRestart, List<ProcessSpec> stopped) {
    var commands = new ArrayList<String>();
    if (!hasMajorityWithout(stopped)) {
      // Nobody can log in without a majority.
      stopped.forEach(each -> commands.add(nodes("start", each.name())));
    }
    // A joining node may have run before without being added.
    var joining = node.filter(ProcessSpec::joins);
    if (!isRestart || joining.isPresent()) {
      commands.addAll(logIn());
      commands.add(joining.map(this::addToCluster).orElseGet(this::importVenue));
    }
    commands.add(nodes("status"));
    commands.add(nodes("stop"));
    return commands;
  }

  public boolean hasMajorityWithout(List<ProcessSpec> stopped) {
    return 2 * stopped.size() < layout.memberNodes().size();
  }

  /** Commands that point the command line at this cluster, log in and show the status. */
  public List<String> logIn() {
    var lines = new ArrayList<String>();
    var addresses = layout.clientAddresses();
    // Without USHER_NODES, the package's command calls the nodes in /etc/default/usher.
    if (!addresses.equals(NodeAddress.DEFAULTS)
        || installation.isPackage()
        || environment.containsKey("USHER_NODES")) {
      lines.add("export USHER_NODES=" + quote(NodeAddress.join(addresses)));
    }
    layout
        .clientTls()
        .authorities()
        .ifPresent(file -> lines.add("export USHER_CA=" + quote(file.toAbsolutePath())));
    lines.add(
        usher(
            installation,
            "login",
            "--email",
            layout.operatorEmail(),
            "--password-file",
            layout.operatorPasswordFile().toAbsolutePath()));
    lines.add(usher(installation, "cluster", "status"));
    return lines;
  }

  public String addToCluster(ProcessSpec node) {
    return usher(installation, "cluster", "add", node.name(), node.host() + ":" + node.peerPort());
  }

  public String importVenue() {
    return usher(
        installation, "venue", "import", installation.home().resolve("conf/venues/playhouse.json"));
  }

  /** A command of {@code usher nodes}, with the directories that are not the default ones. */
  public String nodes(String... arguments) {
    var words = new ArrayList<Object>(List.of("nodes"));
    words.addAll(List.of(arguments));
    var conf = layout.sandbox().config().toAbsolutePath().getParent();
    if (!installation.home().resolve("conf").equals(conf)) {
      words.addAll(List.of("--conf", String.valueOf(conf)));
    }
    if (!installation.localClusterDirectory(environment).equals(layout.workDir())) {
      words.addAll(List.of("--dir", layout.workDir().toAbsolutePath()));
    }
    return usher(installation, words.toArray());
  }

  /** Puts each command on an indented line. */
  public static String indent(List<String> commands) {
    return commands.stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
  }

  static String usher(Installation installation, Object... arguments) {
    return Stream.concat(Stream.of(installation.command()), Stream.of(arguments))
        .map(NextSteps::quote)
        .collect(Collectors.joining(" "));
  }

  private static String quote(Object word) {
    var text = word.toString();
    return PLAIN_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
