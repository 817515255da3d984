package dev.usher;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.lang.conditions.ArchConditions.be;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Suppliers;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.ClusterVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Dependencies between the packages of the production code. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
@Tag("smoke")
class ArchitectureTest {
  private static final String ROOT = "dev.usher";

  /** The top-level packages, from the bottom up. A layer uses itself and those below it. */
  private static final List<String> LAYERS =
      List.of(
          "environment error text ticket tls",
          "raft",
          "replica sharding",
          "seats directory upgrade",
          "auth backup booking chat document journal mail payment room upload webhook",
          "grpc",
          "web",
          "app",
          "node cli",
          "setup tools");

  private static final String BASICS = LAYERS.getFirst() + " api";

  private static JavaClasses production;

  @BeforeAll
  static void importClasses() {
    var testsAndGenerated =
        Pattern.compile(".*/(test|test-classes|dev/usher/(api|[a-z/]+/proto))/.*");
    production =
        new ClassFileImporter()
            .withImportOption((Location location) -> !location.matches(testsAndGenerated))
            .importPackages(ROOT);
  }

  /** The classes of these packages below {@code dev.usher}, with their sub-packages. */
  private static DescribedPredicate<JavaClass> in(String names) {
    return JavaClass.Predicates.resideInAnyPackage(
        Stream.of(names.split(" ")).map(name -> ROOT + "." + name + "..").toArray(String[]::new));
  }

  private static void forbid(
      DescribedPredicate<JavaClass> users, DescribedPredicate<JavaClass> used) {
    noClasses().that(users).should().dependOnClassesThat(used).check(production);
  }

  /** Besides themselves, libraries and the basics. */
  private static void allowOnly(String users, String used) {
    forbid(
        in(users),
        in(String.join(" ", LAYERS)).and(not(in(String.join(" ", users, BASICS, used).strip()))));
  }

  @Test
  void everyPackageIsInALayerAndUsesNoHigherOne() {
    classes()
        .that()
        .resideOutsideOfPackage(ROOT)
        .should(be(in(String.join(" ", LAYERS))))
        .check(production);
    for (int i = 0; i < LAYERS.size(); i++) {
      allowOnly(LAYERS.get(i), String.join(" ", LAYERS.subList(0, i)));
    }
  }

  /** Others ask for a {@code Contact}, which follows merges and corrections. */
  @Test
  void onlyTheDirectoryDecidesHowAPersonIsReached() {
    var stored =
        Pattern.compile(
            ".*(View\\$User\\.(email|displayName|addressOf)|AccountState\\.getBookingAddresses(List)?"
                + "|CustomerProfile\\.get(PostalAddress|Telephone|Note))\\(.*");
    var readsOne =
        DescribedPredicate.<JavaAccess<?>>describe(
            "is a user's stored name, address or profile",
            access -> stored.matcher(access.getTarget().getFullName()).matches());
    // Logins, links and one's own account are about one user, and must not follow a merge.
    var ownAccount = in("auth app.account app.auth").or(named("FaultMail", "WishOwners"));
    // A search also finds a person by what is outdated.
    var searches = named("KnownUser", "OrderSearch");
    // These change what is stored, and so begin with that.
    var writers = named("AddressRpcHandler", "ReservationUpdate", "ImportedBuyers", "ImportedUser");

    classes()
        .that()
        .haveSimpleName("KnownUser")
        .should()
        .accessTargetWhere(readsOne)
        .check(production);
    noClasses()
        .that(not(in("directory").or(ownAccount).or(searches).or(writers)))
        .should()
        .accessTargetWhere(readsOne)
        .check(production);
  }

  private static DescribedPredicate<JavaClass> named(String... names) {
    return JavaClass.Predicates.belongTo(
        DescribedPredicate.describe(
            "one of " + List.of(names), type -> List.of(names).contains(type.getSimpleName())));
  }

  @Test
  void theTwoKindsOfGroupKnowNothingOfEachOther() {
    forbid(in("seats"), in("directory"));
    forbid(in("directory"), in("seats"));
  }

  @Test
  void theCoreOfASeatGroupKnowsNoModule() {
    var modules =
        production.stream()
            .filter(in("seats"))
            .filter(type -> type.getSimpleName().endsWith("Module"))
            .map(JavaClass::getPackageName)
            .toArray(String[]::new);

    assertThat(modules).isNotEmpty();
    forbid(in("seats.core"), JavaClass.Predicates.resideInAnyPackage(modules));
  }

  /** Others propose commands and read views. */
  @Test
  void onlyTheStateMachineTouchesTheStateOfASeatGroup() {
    forbid(
        not(in("seats")),
        in("seats.core seats.table")
            .or(in("seats").and(JavaClass.Predicates.simpleNameEndingWith("Handler"))));
    forbid(not(in("seats.state backup node tools")).or(in("node.api")), in("seats.state"));
  }

  @Test
  void onlyTheStateMachineTouchesTheTablesOfTheSystemGroup() {
    forbid(not(in("directory.state backup node.groups tools")), in("directory.state"));
  }

  /** Others ask {@code BookingPayments} and {@code BookingMoney}. */
  @Test
  void onlyTheCoreKnowsHowTheMoneyOfABookingIsStored() {
    var stored =
        Pattern.compile(
            ".*proto\\.(BookingRecord|CounterTerms)[\\w$]*\\.\\w*(Payment|Captured|Refunded"
                + "|WrittenOff|Pending|RefundFailed).*");
    var money =
        DescribedPredicate.<JavaAccess<?>>describe(
            "is a field about money",
            access -> stored.matcher(access.getTarget().getFullName()).matches());
    classes()
        .that()
        .haveSimpleName("PaymentRules")
        .should()
        .accessTargetWhere(money)
        .check(production);
    noClasses()
        .that(not(in("seats.core seats.booking upgrade")))
        .should()
        .accessTargetWhere(money)
        .check(production);
  }

  /**
   * One record does not know what its buyer owes or is owed, so readers print a {@code Purchase}.
   */
  @Test
  void onlyTheBalanceWorksOutWhatIsDue() {
    var formula =
        Pattern.compile(
            ".*\\.(Invoices\\.(open|charged|paidBack)|BookingMoney\\.(due|owed|surplus|kept)"
                + "|CounterMoney\\.(paymentDue|payoutDue|payable\\w*))\\(.*");
    var readers =
        production.stream()
            .filter(in("grpc web app node.api document mail chat webhook"))
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .toList();

    assertThat(readers)
        .noneMatch(access -> formula.matcher(access.getTarget().getFullName()).matches());
    // These list single records, or fill fields that releases have defined for one record.
    assertThat(
            readers.stream()
                .filter(access -> access.getTarget().getFullName().contains(".Balance.shareOf("))
                .map(access -> access.getOriginOwner().getSimpleName()))
        .containsOnly(
            "BalanceMessages",
            "BookingProtoMapper",
            "CustomerFiles",
            "ExchangeRpcHandler",
            "LinkEnds",
            "LinkFinder",
            "OfferedActions",
            "OwedReports",
            "RefusedPurchases",
            "SettleCall",
            "SettlementRpcHandler");
  }

  @Test
  void paymentsKnowNoSeatsAndReachTheSandboxOnlyOverHttp() {
    allowOnly("payment", "upgrade");
    forbid(not(in("payment.sandbox node tools")).or(in("node.api")), in("payment.sandbox"));
  }

  @Test
  void mailAndWebhooksFollowTheLedgerAndNotTheSale() {
    forbid(in("booking payment"), in("mail document chat"));
    forbid(in("mail document webhook"), in("booking payment chat"));
  }

  @Test
  void understandingAMessageCanChangeNothing() {
    allowOnly("chat.language chat.model chat.understanding", "seats");
    forbid(
        in(
            "chat.language chat.model chat.understanding chat.dialogue chat.rules"
                + " chat.conversation"),
        in("replica").or(JavaClass.Predicates.simpleName("SeatGroups")));
  }

  /** Besides the API, it only reads and writes files. */
  @Test
  void theCommandLineIsAClient() {
    allowOnly(
        "cli",
        "backup auth.audit directory.draw document.sheet upload seats.plan seats.proto upgrade");
    forbid(in("node"), in("cli"));
  }

  /** The rest of the node starts the client port, which knows nothing of that. */
  @Test
  void theWiringOfTheApiUsesNoOtherPartOfTheNode() {
    allowOnly("node.api", String.join(" ", LAYERS.subList(0, LAYERS.indexOf("app") + 1)));
  }

  /** The simulator of the house runs the application with groups of its own, and without ports. */
  @Test
  void theApplicationOfANodeKnowsNeitherItsRealGroupsNorItsOperationsPort() {
    forbid(in("node.application"), in("node.operations").or(named("ReplicatedGroups")));
  }

  @Test
  void upgradesConvertMessagesAndKnowNoTables() {
    allowOnly("upgrade", "raft replica.statemachine seats.proto directory.proto");
  }

  /** Live code runs behind the {@code VersionGate}, so only stored data has earlier versions. */
  @Test
  void onlyStateMachinesUpgradesAndBackupsAskAboutVersionsBeforeThePreviousRelease() {
    var proposes =
        DescribedPredicate.<JavaClass>describe(
            "uses a group from outside",
            type ->
                type.getDirectDependenciesFromSelf().stream()
                    .map(Dependency::getTargetClass)
                    .anyMatch(named("Replica", "SeatGroups", "AccountDirectoryClient")));
    var stateMachines = in("seats directory replica.statemachine").and(not(proposes));
    var old =
        Stream.of(ClusterFeature.values())
            .filter(feature -> feature.isOn(ClusterVersion.PREVIOUS))
            .map(feature -> ClusterFeature.class.getName() + "." + feature)
            .toList();
    var asks =
        DescribedPredicate.<JavaAccess<?>>describe(
            "is a feature that the previous release has",
            access -> old.contains(access.getTarget().getFullName()));

    classes()
        .that(named("HoldHandler").and(JavaClass.Predicates.TOP_LEVEL_CLASSES))
        .should()
        .accessTargetWhere(asks)
        .check(production);
    noClasses()
        .that(not(stateMachines.or(in("upgrade backup")).or(named("ClusterFeature"))))
        .should()
        .accessTargetWhere(asks)
        .check(production);
  }

  /** Class files have the values of constants and not their names, so this reads the sources. */
  @Test
  void codeAsksForAFeatureAndNamesNoClusterVersion() throws IOException {
    try (var files = Files.walk(Path.of("src/main/java"))) {
      for (var file :
          files
              .filter(Files::isRegularFile)
              .filter(each -> !each.endsWith("ClusterFeature.java"))
              .toList()) {
        // A state machine begins with the first version.
        var named =
            file.toString().matches(".*/(seats|directory|statemachine)/.*") ? "([2-9]|1\\d)" : "";
        assertThat(
                Files.readAllLines(file).stream()
                    .filter(line -> line.matches("[^*]*ClusterVersion\\.V" + named + ".*")))
            .as(file.toString())
            .isEmpty();
      }
    }
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(production);
  }

  @Test
  void consensusUsesOnlyTheJdk() {
    usesOnly("dev.usher.raft", "dev.usher.raft", "java..", "org.jspecify..");
    usesOnly(
        "dev.usher.raft.core", "dev.usher.raft", "dev.usher.raft.core", "java..", "org.jspecify..");
    usesOnly("dev.usher.raft.log", "dev.usher.raft..", "java..", "org.jspecify..", "org.slf4j..");
  }

  private static void usesOnly(String name, String... packages) {
    classes()
        .that()
        .resideInAPackage(name)
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(packages)
        .check(production);
  }

  /** A service waits with {@code Waiting}, and reads from top to bottom. */
  @Test
  void servicesNeitherChainNorJoinStages() {
    var services = in("app").or(JavaClass.Predicates.simpleNameEndingWith("GrpcService"));
    var chainOrJoin =
        Pattern.compile("(then|exceptionally|handle|whenComplete|runAfter).*|.*Either.*|join|get");

    var users =
        production.stream()
            .filter(services)
            .flatMap(type -> type.getAccessesFromSelf().stream())
            .filter(access -> chainOrJoin.matcher(access.getName()).matches())
            .filter(access ->
                access.getTargetOwner().isAssignableTo(CompletionStage.class)
                    || access.getTargetOwner().isAssignableTo(Future.class))
            .map(access -> access.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", ""))
            .distinct();

    assertThat(users)
        .containsExactlyInAnyOrder(
            "BookingGrpcService", // seat maps, which a crowd reads
            "RoomGrpcService", // a crowd polls its places
            "PublicCatalog", // the pages call it on an event loop
            "LinkMailer", // goes on after its call is answered
            "AddressProbe", // joins its own threads, outside any call
            "SeatWatch", // a stream
            "ClusterWatch", // a stream
            "ReportExports", // a stream
            "SnapshotExportRpcHandler"); // a stream
  }

  @Test
  void nothingWaitsInsideAMonitor() throws IOException {
    var sample = new ClassFileImporter().importClasses(WaitsInMonitors.class);
    assertThat(MonitorWaits.in(sample, Path.of("src/test/java"))).hasSize(2);

    assertThat(MonitorWaits.in(production, Path.of("src/main/java"))).isEmpty();
  }

  static final class WaitsInMonitors {
    final CompletableFuture<String> answer = new CompletableFuture<>();
    final Supplier<String> once = Suppliers.memoize(() -> outside().strip());

    synchronized String inside() {
      return outside();
    }

    String outside() {
      return answer.join();
    }
  }

  /** Replicas would diverge, and simulations would not be repeatable. */
  @Test
  void stateMachinesReadNoClockAndNoRandomNumbers() {
    String[] deterministic = {"dev.usher.raft.core", "dev.usher.seats..", "dev.usher.directory.."};
    var nondeterministic =
        Set.of(
            "java.lang.System.currentTimeMillis",
            "java.lang.System.nanoTime",
            "java.lang.Math.random",
            "java.time.Instant.now",
            "java.time.Clock.systemUTC",
            "java.time.Clock.systemDefaultZone",
            "java.util.UUID.randomUUID",
            "java.util.random.RandomGenerator.getDefault");
    noClasses()
        .that()
        .resideInAnyPackage(deterministic)
        .should()
        .callMethodWhere(
            DescribedPredicate.<JavaMethodCall>describe(
                "reads a clock or a random number",
                call ->
                    nondeterministic.contains(
                        call.getTargetOwner().getName() + "." + call.getTarget().getName())))
        .orShould()
        .dependOnClassesThat()
        .areAssignableTo(java.util.Random.class)
        .check(production);
  }

  /** One timeout from the real clock gives a seed of the house's simulator another course. */
  @Test
  void simulatedServicesTakeTheTimeFromTheirEnvironment() {
    noClasses()
        .that()
        .resideInAnyPackage(
            Stream.of(
                    "auth",
                    "booking",
                    "chat",
                    "grpc",
                    "web",
                    "app",
                    "node.api",
                    "mail",
                    "payment",
                    "webhook")
                .map(name -> ROOT + "." + name + "..")
                .toArray(String[]::new))
        .and()
        .resideOutsideOfPackage(ROOT + ".grpc.port")
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(Instant.class, "now")
        .check(production);
  }

  @Test
  void theModelOfTheHouseSharesNoCodeWithTheProduct() {
    var model = ROOT + ".house.model";
    classes()
        .that()
        .haveSimpleNameNotEndingWith("Test")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage(model, "java..")
        .check(new ClassFileImporter().importPackages(model));
  }

  @Test
  void classNamesAreUnique() throws IOException {
    try (var files = Files.walk(Path.of("src"))) {
      var duplicates =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> !file.endsWith("package-info.java"))
              .collect(Collectors.groupingBy(Path::getFileName))
              .values()
              .stream()
              .filter(sameName -> sameName.size() > 1);
      assertThat(duplicates).isEmpty();
    }
  }
}
