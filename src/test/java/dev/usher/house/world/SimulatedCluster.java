package dev.usher.house.world;

import dev.usher.auth.TestPasswordHasher;
import dev.usher.auth.audit.AuditLog.AuditRecord;
import dev.usher.auth.audit.AuditSink;
import dev.usher.backup.RestoreMarker;
import dev.usher.backup.SavedSnapshot;
import dev.usher.backup.copy.MemoryBucket;
import dev.usher.chat.Languages;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.state.AccountDirectoryState;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.node.application.Surroundings;
import dev.usher.node.settings.NodeSettings;
import dev.usher.payment.sandbox.SimulatedSandbox;
import dev.usher.raft.GroupId;
import dev.usher.raft.HistoryId;
import dev.usher.raft.LogEntry;
import dev.usher.raft.NodeId;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.SalesCount;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.seats.storage.ScratchFile;
import dev.usher.upload.Uploads;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes with two seat groups, and the machines that they talk to. A node that crashes starts
 * again after some seconds.
 */
public final class SimulatedCluster implements AutoCloseable {
  public static final String OPERATOR_EMAIL = SimulatedSettings.NODES.getFirst().operator().email();
  public static final String OPERATOR_PASSWORD = SimulatedSettings.OPERATOR_PASSWORD;

  private static final Duration MIN_RESTART = Duration.ofMillis(500);
  private static final Duration MAX_RESTART = Duration.ofSeconds(6);

  /** They have no state, and take long to load, so all simulations share them. */
  private static final Languages LANGUAGES =
      new Languages(SimulatedSettings.NODES.getFirst().chatZone());

  private static final PdfPrinter PRINTER = new PdfPrinter(List.of());

  static {
    LANGUAGES.load();
  }

  private final EventLoop loop;
  private final SimulatedProcess network;
  private final SimulatedGroup<AccountDirectoryView> directory;
  private final List<SimulatedGroup<SeatGroupView>> seats;
  private final SimulatedSandbox provider;
  private final SimulatedRelay relay;
  private final SimulatedReceiver receiver;
  private final AuditMemory audit = new AuditMemory();
  private final SortedMap<NodeId, HouseNode> nodes = new TreeMap<>();
  private final List<FileChannel> scratchFiles = new ArrayList<>();
  private final Optional<SimulatedTarget> target;
  private final Optional<CaptureCheck> captures;
  private final int version;

  /** Each node deletes its marker when it opens. */
  private final Map<NodeId, RestoreMarker> markers = new HashMap<>();

  private final Map<NodeId, MemoryBucket> dataDirs = new HashMap<>();

  /** The index of the last opening of each seat group. */
  private final Map<String, Long> openings = new HashMap<>();

  private Consumer<HouseNode> onRestart = node -> {};
  private int restores;
  private int crashes;
  private boolean isSetBack;

  /** Call it in the loop. */
  public SimulatedCluster(EventLoop loop) {
    this(loop, Optional.empty());
  }

  public SimulatedCluster(EventLoop loop, Optional<SimulatedTarget> target) {
    this(loop, target, ClusterVersion.NEWEST);
  }

  public SimulatedCluster(EventLoop loop, Optional<SimulatedTarget> target, int clusterVersion) {
    this.version = clusterVersion;
    this.target = target;
    this.loop = loop;
    this.network = new SimulatedProcess(loop, "network");
    int size = SimulatedSettings.NODES.size();
    this.directory =
        new SimulatedGroup<>(
            network, new GroupId("system"), size, clusterVersion, AccountDirectoryState::new);
    this.seats =
        IntStream.range(0, SimulatedSettings.NODES.getFirst().seatGroups())
            .mapToObj(number ->
                new SimulatedGroup<SeatGroupView>(
                    network,
                    new GroupId("seats-" + number),
                    size,
                    clusterVersion,
                    () -> new SeatGroupState(number, this::scratchFile)))
            .toList();
    this.provider =
        new SimulatedSandbox(
            new SimulatedProcess(loop, "provider"),
            SimulatedSettings.PAYMENT_KEY,
            SimulatedSettings.WEBHOOK_SECRET,
            this::nodes);
    this.relay = new SimulatedRelay(new SimulatedProcess(loop, "relay"));
    this.receiver = new SimulatedReceiver(new SimulatedProcess(loop, "receiver"));
    seats.forEach(
        group -> group.watch(view -> openings.put(group.name(), view.restores().openedRevision())));
    this.captures = target.map(bucket -> new CaptureCheck(bucket, seats, loop));
    SimulatedSettings.NODES.forEach(this::start);
  }

  private void start(NodeSettings settings) {
    var node = new HouseNode(this, settings);
    nodes.put(node.id(), node);
    onRestart.accept(node);
    node.process()
        .whenCrashed(() -> {
          crashes++;
          network.after(loop.between(MIN_RESTART, MAX_RESTART), () -> start(settings));
        });
  }

  public void whenANodeRestarts(Consumer<HouseNode> action) {
    onRestart = action;
  }

  /** Returns the last committed index of each group, by its name. */
  public Map<String, Long> lastIndexes() {
    return groups().stream()
        .collect(Collectors.toMap(SimulatedGroup::name, SimulatedGroup::lastIndex));
  }

  /** Whether the target was given a base and the entries up to these indexes. */
  public boolean isCopied(Map<String, Long> indexes) {
    return indexes.entrySet().stream()
        .allMatch(last -> restorableIndex(last.getKey()) >= last.getValue());
  }

  private long restorableIndex(String group) {
    return target.orElseThrow().restorableIndex(history().value(), group);
  }

  /** As {@link #restore}, from the copy. Fails unless that gives back all that it was given. */
  public void restoreFromCopy() throws IOException {
    var copy = target.orElseThrow();
    var backup = copy.scratch.resolve("backup-" + restores);
    var latest = copy.bucket.store().latestHistories();
    if (!latest.equals(List.of(history().value()))) {
      throw new AssertionError("a fetch would choose among " + latest + ", not take " + history());
    }
    copy.bucket.reader(copy.scratch).fetch(latest.getFirst(), Long.MAX_VALUE, backup);
    for (var saved : SavedSnapshot.readAll(backup)) {
      long given = restorableIndex(saved.group().value());
      if (saved.meta().lastIndex() < given) {
        throw new AssertionError(
            "the copy of %s ends at entry %d, but was given %d"
                .formatted(saved.group(), saved.meta().lastIndex(), given));
      }
    }
    restore(backup);
  }

  /** Counts what the nodes have sent to the provider, the relay, the receiver and the target. */
  public List<Long> writesOutside() {
    return List.of(
        provider.arrivals().stream()
            .filter(request -> !request.endpoint().startsWith("GET"))
            .count(),
        (long) relay.accepted().size(),
        (long) receiver.received().size(),
        (long) target.orElseThrow().bucket.objects().size());
  }

  /** All nodes are lost with their disks. New ones start closed, from the backup. */
  public void restore(Path backup) throws IOException {
    nodes().forEach(node -> node.process().crash());
    var saved = SavedSnapshot.readAll(backup);
    for (int i = 0; i < saved.size(); i++) {
      groups().get(i).restore(saved.get(i));
    }
    nodes.keySet().forEach(node -> markers.put(node, RestoreMarker.of(saved, loop.millis())));
    captures.ifPresent(CaptureCheck::restart);
    dataDirs.clear();
    restores++;
  }

  /** A hoster's snapshot of all nodes' disks. */
  public static final class Disks {
    private final List<SimulatedGroup.Stored> groups;
    private final Map<NodeId, MemoryBucket> dataDirs = new HashMap<>();
    private final int restores;
    private final Map<String, Long> lastIndexes;

    private Disks(SimulatedCluster cluster) {
      this.groups = cluster.groups().stream().map(SimulatedGroup::stored).toList();
      cluster.dataDirs.forEach((node, files) -> dataDirs.put(node, files.copy()));
      this.restores = cluster.restores;
      this.lastIndexes = cluster.lastIndexes();
    }

    public Map<String, Long> lastIndexes() {
      return lastIndexes;
    }
  }

  /** Call it while no node waits for an opening. */
  public Disks disks() {
    return new Disks(this);
  }

  /** Whether a restore has replaced the cluster whose disks these were. */
  public boolean hasReplaced(Disks old) {
    return old.restores < restores;
  }

  /**
   * All nodes crash, and start from old disks.
   *
   * @param overtakes whether their logs have grown beyond the present ones
   */
  public void setBack(Disks old, boolean overtakes) {
    var present = lastIndexes();
    replaceDisks(old, true);
    if (overtakes) {
      groups().forEach(group -> group.padTo(present.get(group.name()) + 1));
    }
  }

  /** Ends {@link #setBack}. */
  public void putBack(Disks present) {
    replaceDisks(present, false);
  }

  private void replaceDisks(Disks disks, boolean areOld) {
    nodes().forEach(node -> node.process().crash());
    for (int i = 0; i < disks.groups.size(); i++) {
      groups().get(i).replaceDisks(disks.groups.get(i), areOld);
    }
    dataDirs.clear();
    disks.dataDirs.forEach((node, files) -> dataDirs.put(node, files.copy()));
    restores = disks.restores;
    isSetBack = areOld;
  }

  MemoryBucket dataDir(NodeId node) {
    return dataDirs.computeIfAbsent(node, any -> new MemoryBucket());
  }

  /** Fails the run unless the node has old disks. */
  void closedForGood(NodeId node) {
    loop.story().tell(node.value(), "is closed by its copy");
    if (!isSetBack) {
      loop.fail(new AssertionError(node + " of a healthy cluster is closed by its copy"));
    }
  }

  public HistoryId history() {
    return new HistoryId(new UUID(0, restores).toString());
  }

  Optional<RestoreMarker> marker(NodeId node) {
    return Optional.ofNullable(markers.get(node));
  }

  /** Fails if the node opens before every seat group has committed its opening. */
  void deleteMarker(NodeId node) {
    var marker = markers.remove(node);
    for (var group : marker == null ? List.<SimulatedGroup<SeatGroupView>>of() : seats) {
      if (openings.get(group.name()) <= marker.revisions().get(group.name())) {
        loop.fail(new AssertionError(node + " opens before " + group.name()));
      }
    }
  }

  /** Whether any node has not opened since a restore. */
  public boolean hasAClosedNode() {
    return !markers.isEmpty();
  }

  public Optional<SimulatedTarget> target() {
    return target;
  }

  private FileChannel scratchFile() throws IOException {
    scratchFiles.add(ScratchFile.Factory.inTemporaryDirectory().create());
    return scratchFiles.getLast();
  }

  Surroundings surroundingsOf(SimulatedProcess node) {
    var transport =
        provider.transportFrom(node, SimulatedSettings.NODES.getFirst().payment().requestTimeout());
    return new Surroundings(
        node,
        captures.map(check -> check.before(transport, node)).orElse(transport),
        Optional.of(relay.transportFrom(node)),
        receiver.transportFrom(node),
        TestPasswordHasher.cheap(node.random()),
        LANGUAGES,
        PRINTER,
        Uploads.inThisProcess());
  }

  public EventLoop loop() {
    return loop;
  }

  /** The latest run of each. */
  public List<HouseNode> nodes() {
    return List.copyOf(nodes.values());
  }

  HouseNode node(NodeId id) {
    return nodes.get(id);
  }

  public SimulatedSandbox provider() {
    return provider;
  }

  public SimulatedRelay relay() {
    return relay;
  }

  public SimulatedReceiver receiver() {
    return receiver;
  }

  SimulatedGroup<AccountDirectoryView> directory() {
    return directory;
  }

  List<SimulatedGroup<SeatGroupView>> seats() {
    return seats;
  }

  AuditSink audit() {
    return audit;
  }

  public List<AuditRecord> auditRecords() {
    return audit.records;
  }

  public int crashes() {
    return crashes;
  }

  /** By the name of their group. */
  public Map<String, List<LogEntry>> logs() {
    return groups().stream()
        .map(SimulatedGroup::log)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private List<SimulatedGroup<?>> groups() {
    return Stream.<SimulatedGroup<?>>concat(seats.stream(), Stream.of(directory)).toList();
  }

  /** The leader of any group; empty during its election. */
  public Optional<HouseNode> anyLeader() {
    return loop.anyOf(groups()).leader().map(nodes::get);
  }

  public void deposeAnyLeader() {
    loop.anyOf(groups()).deposeLeader();
  }

  /** Whether all nodes serve and hear each other. */
  public boolean isWhole() {
    return nodes().stream().allMatch(node -> node.isListening() && node.isConnected());
  }

  /** Returns the cluster version, which no simulation raises. */
  public int version() {
    return version;
  }

  /** While it {@link #isWhole}. */
  /** Returns the counts of all seat groups. Call it after {@link #requireEqualReplicas}. */
  public List<SalesCount> salesCounts() {
    return seats.stream().flatMap(group -> group.anyView().salesCounts().stream()).toList();
  }

  public void requireEqualReplicas() {
    groups().forEach(SimulatedGroup::requireEqualReplicas);
  }

  @Override
  public void close() {
    try {
      for (var file : scratchFiles) {
        file.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static final class AuditMemory implements AuditSink {
    private final List<AuditRecord> records = new ArrayList<>();

    @Override
    public boolean reserve() {
      return true;
    }

    @Override
    public CompletionStage<Void> append(AuditRecord record) {
      records.add(record);
      return CompletableFuture.completedStage(null);
    }
  }
}
