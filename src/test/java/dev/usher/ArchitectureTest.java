package dev.usher;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.Location;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Dependencies between the packages of the production code. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class ArchitectureTest {
  private static final String ROOT = "dev.usher";

  /**
   * Packages below {@code dev.usher} and the packages that each may use. {@code raft..} includes
   * sub-packages. Everyone may use libraries, the generated API, {@code environment}, {@code
   * error}, {@code retry}, {@code text} and {@code trace}.
   */
  private static final Map<String, List<String>> ALLOWED = new TreeMap<>();

  private static void allow(String name, String... dependencies) {
    ALLOWED.put(name, List.of(dependencies));
  }

  static {
    // Consensus and replication
    allow("tls");
    allow("retry");
    allow("environment");
    allow("error");
    allow("trace");
    allow("text");
    allow("raft");
    allow("raft.core", "raft");
    allow("raft.log", "raft");
    allow("replica", "raft", "raft.core", "tls");
    allow("replica.statemachine", "raft", "replica");
    allow("replica.peer", "raft", "raft.core", "replica", "replica.statemachine", "tls");
    allow("replica.engine", "raft..", "replica", "replica.peer", "replica.statemachine");
    allow("replica.cluster", "raft..", "replica..");
    allow("sharding", "raft");
    // Replicated state
    allow("seats.plan", "raft", "replica.statemachine", "seats.proto");
    allow(
        "seats",
        "seats.gate",
        "seats.exchange",
        "seats.counter",
        "seats.room",
        "seats.waitlist",
        "seats.mail",
        "raft",
        "replica..",
        "seats.event",
        "seats.plan",
        "seats.ledger");
    allow(
        "seats.ledger",
        "raft",
        "replica.statemachine",
        "seats.proto",
        "seats.price",
        "seats.storage");
    allow("seats.counter", "seats.proto", "seats.table");
    allow("seats.event", "seats.proto");
    allow("seats.exchange", "ticket", "seats.proto", "seats.holder", "seats.ledger", "seats.table");
    allow("seats.holder", "seats.proto");
    allow("seats.gate", "seats.proto", "seats.table");
    allow("seats.price", "seats.proto");
    allow("seats.promo", "seats", "seats.price", "seats.proto", "seats.table");
    allow("seats.waitlist", "seats.proto", "seats.table");
    allow("seats.table", "replica.statemachine", "seats.proto");
    allow("seats.storage", "raft");
    allow("seats.webhook", "seats.ledger", "seats.proto", "seats.table");
    allow(
        "seats.state",
        "seats.webhook",
        "seats.promo",
        "seats.room",
        "seats.exchange",
        "seats.counter",
        "seats.waitlist",
        "seats.gate",
        "seats.holder",
        "seats.mail",
        "seats.event",
        "seats.table",
        "seats.ledger",
        "seats.price",
        "raft",
        "replica..",
        "seats",
        "seats.plan",
        "seats.storage");
    allow("directory.till", "directory.proto");
    allow(
        "directory",
        "directory.room",
        "directory.till",
        "directory.integration",
        "raft",
        "replica..");
    allow("directory.integration", "directory.proto", "raft", "replica", "replica.statemachine");
    allow("draw");
    allow("directory.room", "directory.proto", "draw");
    allow("seats.room", "seats.proto");
    allow("room", "directory..", "draw", "replica", "seats", "seats.event", "seats.room");
    allow("grpc.room", "directory..", "draw", "grpc", "replica", "room", "seats", "ticket");
    allow("journal", "raft", "replica..", "directory");
    allow(
        "backup",
        "raft",
        "raft.log",
        "replica..",
        "seats",
        "seats.state",
        "seats.storage",
        "seats.ledger",
        "directory");
    // Application
    allow("auth.audit");
    allow("auth.link", "raft", "replica..", "directory", "seats.holder", "seats.proto");
    allow("auth", "raft", "replica..", "directory..", "auth.link");
    allow("ticket");
    allow("picture");
    allow("upload", "picture", "planfile", "seats.proto");
    allow("sheet");
    allow("planfile", "planfile.sheet", "seats", "seats.plan");
    allow("planfile.sheet");
    allow("seats.mail", "seats.holder", "seats.proto", "seats.ledger", "seats.table");
    allow(
        "document",
        "picture",
        "upload",
        "seats.holder",
        "directory",
        "receipt",
        "seats",
        "seats.event",
        "seats.ledger",
        "ticket");
    allow("document.pdf", "directory.proto", "document", "receipt", "seats.proto", "ticket");
    allow(
        "mail.outbox",
        "picture",
        "room",
        "upload",
        "seats.waitlist",
        "seats.exchange",
        "seats.plan",
        "seats.holder",
        "auth.link",
        "directory",
        "document..",
        "mail..",
        "raft",
        "receipt",
        "replica",
        "seats",
        "seats.ledger",
        "seats.mail");
    allow(
        "grpc.mail",
        "ticket",
        "seats.holder",
        "directory",
        "grpc",
        "mail..",
        "raft",
        "replica",
        "seats",
        "seats.mail");
    allow("webhook", "directory", "raft", "replica", "seats", "seats.ledger");
    allow("mail.transport");
    allow("mail.letter", "document", "picture", "mail.transport");
    allow("mail", "document", "mail.letter", "mail.transport");
    allow("receipt", "directory", "seats.ledger", "seats.proto", "ticket");
    allow("payment");
    allow("payment.stripe", "payment");
    allow("payment.sandbox", "payment", "payment.stripe");
    allow(
        "booking",
        "booking.exchange",
        "directory.room",
        "seats.room",
        "raft",
        "replica..",
        "sharding",
        "seats",
        "directory",
        "journal",
        "auth",
        "payment",
        "payment.stripe");
    allow(
        "booking.recovery",
        "booking.exchange",
        "seats.exchange",
        "directory",
        "seats.waitlist",
        "raft..",
        "replica..",
        "sharding",
        "seats",
        "payment",
        "booking");
    allow(
        "booking.audit",
        "webhook",
        "directory..",
        "draw",
        "seats.counter",
        "seats.exchange",
        "seats.holder",
        "seats.gate",
        "seats.mail",
        "raft",
        "replica..",
        "seats",
        "seats.ledger",
        "seats.price",
        "payment",
        "booking",
        "booking.recovery");
    allow("booking.exchange", "seats", "seats.exchange");
    allow("chat.language");
    allow("chat.model", "chat.language");
    allow("chat.understanding", "chat.language", "chat.model", "seats");
    allow("chat.facts", "chat.language", "chat.understanding", "seats", "seats.plan");
    allow("chat.programme", "chat.facts", "chat.language", "chat.understanding", "seats");
    allow("chat.aftersale", "chat.language", "chat.understanding", "seats");
    allow(
        "chat.dialogue",
        "seats.exchange",
        "seats.counter",
        "chat.aftersale",
        "chat.facts",
        "chat.programme",
        "seats.plan",
        "ticket",
        "chat.language",
        "chat.model",
        "chat.understanding",
        "seats",
        "seats.event",
        "booking");
    allow(
        "chat",
        "seats.plan",
        "raft",
        "replica..",
        "sharding",
        "seats",
        "directory",
        "journal",
        "auth",
        "booking",
        "chat..");
    // Server
    allow("grpc.policy", "auth");
    allow("grpc.limit", "grpc.policy");
    allow("grpc.admission", "grpc.limit");
    allow(
        "grpc",
        "raft",
        "replica..",
        "seats",
        "directory",
        "auth..",
        "payment",
        "grpc.admission",
        "grpc.limit",
        "grpc.policy");
    allow(
        "grpc.booking",
        "seats.exchange",
        "seats.event",
        "seats.counter",
        "seats.promo",
        "seats.holder",
        "grpc.account",
        "seats.mail",
        "document..",
        "receipt",
        "auth.link",
        "seats.ledger",
        "seats.price",
        "payment",
        "grpc.limit",
        "raft",
        "replica..",
        "seats",
        "directory",
        "auth",
        "booking",
        "ticket",
        "grpc");
    allow(
        "grpc.account",
        "seats.holder",
        "raft",
        "replica..",
        "seats",
        "directory",
        "auth",
        "auth.link",
        "mail",
        "mail.transport",
        "ticket",
        "grpc",
        "grpc.limit");
    allow(
        "grpc.ledger",
        "directory.till",
        "raft",
        "replica",
        "seats",
        "seats.ledger",
        "seats.price",
        "directory",
        "auth",
        "receipt",
        "ticket",
        "grpc",
        "grpc.booking");
    allow(
        "grpc.exchange",
        "raft",
        "replica",
        "seats..",
        "booking..",
        "directory",
        "grpc",
        "grpc.booking",
        "grpc.counter");
    allow(
        "grpc.waitlist",
        "seats.plan",
        "auth",
        "auth.link",
        "mail",
        "raft",
        "booking",
        "directory",
        "grpc",
        "grpc.account",
        "replica",
        "seats",
        "seats.event",
        "seats.waitlist");
    allow(
        "grpc.gate", "raft", "replica", "seats..", "ticket", "grpc", "grpc.booking", "grpc.ledger");
    allow(
        "grpc.counter",
        "raft",
        "replica",
        "seats",
        "seats.counter",
        "directory..",
        "booking",
        "grpc",
        "grpc.account",
        "grpc.booking");
    allow(
        "grpc.integration",
        "auth",
        "directory..",
        "grpc",
        "raft",
        "replica..",
        "seats",
        "seats.ledger",
        "webhook");
    allow(
        "grpc.report",
        "raft",
        "replica",
        "seats..",
        "directory",
        "auth",
        "receipt",
        "sheet",
        "ticket",
        "grpc",
        "grpc.booking",
        "grpc.ledger");
    allow("grpc.cluster", "raft", "replica..", "backup", "grpc");
    allow(
        "grpc.payment",
        "grpc.account",
        "raft",
        "replica..",
        "seats",
        "directory",
        "auth",
        "payment",
        "booking",
        "booking.audit",
        "grpc");
    allow("grpc.web", "picture", "grpc", "grpc.limit", "grpc.policy");
    allow(
        "grpc.service",
        "webhook",
        "ticket",
        "room",
        "auth.link",
        "planfile",
        "upload",
        "upgrade",
        "mail..",
        "document..",
        "picture",
        "replica..",
        "seats..",
        "directory",
        "auth",
        "payment",
        "payment.stripe",
        "booking..",
        "chat..",
        "grpc..");
    allow("node.cluster", "raft", "sharding", "tls");
    allow(
        "node",
        "upload",
        "webhook",
        "room",
        "mail..",
        "document..",
        "raft..",
        "replica..",
        "sharding",
        "seats..",
        "directory",
        "journal",
        "auth..",
        "payment..",
        "booking..",
        "chat",
        "grpc..",
        "node.cluster",
        "tls");
    // Client and tools
    allow("cli.client", "tls");
    allow("cli.term");
    allow("cli.local", "cli.client", "tls");
    allow("cli.command", "sheet", "cli.client", "cli.term", "tls", "picture", "planfile", "upload");
    allow("cli.event", "cli.client", "cli.command", "cli.term", "picture");
    allow(
        "cli.venue",
        "cli.client",
        "cli.command",
        "cli.term",
        "planfile",
        "seats.plan",
        "seats.proto");
    allow("cli.integration", "cli.client", "cli.command", "cli.term");
    allow("cli.waitlist", "cli.client", "cli.command", "cli.event", "cli.term");
    allow("cli.customer", "cli.client", "cli.command", "cli.term", "planfile.sheet");
    allow("cli.gate", "cli.client", "cli.command", "cli.term");
    allow("cli.report", "cli.client", "cli.command", "cli.term", "sheet");
    allow("cli.books", "sheet", "cli.client", "cli.command", "cli.term", "picture");
    allow("cli.seat", "cli.command", "cli.event", "cli.term");
    allow("cli.counter", "cli.client", "cli.command", "cli.event", "cli.seat", "cli.term");
    allow("cli.room", "cli.client", "cli.command", "cli.event", "cli.term", "draw", "ticket");
    allow("cli.operations", "cli..", "backup", "tls", "auth.audit");
    allow("cli", "sheet", "cli..", "ticket", "tls");
    allow("tools.scenario", "cli..");
    allow("tools.demo", "cli..", "tools.scenario", "tools.onsale", "grpc.web");
    allow("tools.load", "cli..", "tools.scenario");
    allow("tools.simulate", "cli..");
    allow("tools.chateval", "cli..", "chat..", "seats");
    allow("tools.onsale", "cli..", "tools.scenario");
    allow("tools.bench", "cli..", "tools.scenario", "tools.onsale", "node", "payment.sandbox");
    allow("tools.raftbench", "cli..", "tools.scenario", "node", "raft..", "replica..", "tls");
    allow(
        "tools.statebench",
        "cli..",
        "seats..",
        "raft",
        "replica..",
        "directory",
        "grpc..",
        "ticket");
    allow("", "cli", "cli.command", "cli.local", "node", "tools..");

    // Earlier releases, and the places that read or print what they stored or offered
    allow("upgrade", "raft", "raft.log", "replica.statemachine", "seats.proto", "directory.proto");
    Stream.of(
            "seats.plan",
            "seats.state",
            "directory",
            "journal",
            "backup",
            "payment.sandbox",
            "node",
            "cli",
            "cli.operations",
            "cli.term",
            "tools.bench",
            "tools.demo",
            "tools.load",
            "tools.raftbench")
        .forEach(
            name ->
                ALLOWED.merge(
                    name,
                    List.of("upgrade"),
                    (a, b) -> Stream.concat(a.stream(), b.stream()).toList()));
  }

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

  /** Keeps the rules complete when packages are added, renamed or removed. */
  @Test
  void everyPackageHasARule() {
    var packages =
        production.stream()
            .filter(type -> !type.getSimpleName().equals("package-info"))
            .map(type -> type.getPackageName().substring(ROOT.length()).replaceFirst("^\\.", ""))
            .filter(name -> !name.matches("api\\..*|.*\\.proto(\\..*)?"))
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(packages).isEqualTo(ALLOWED.keySet());
  }

  @TestFactory
  Stream<DynamicTest> packagesUseOnlyAllowedPackages() {
    return ALLOWED.entrySet().stream()
        .map(
            rule ->
                DynamicTest.dynamicTest(
                    rule.getKey() + " uses only " + rule.getValue(),
                    () ->
                        noClasses()
                            .that()
                            .resideInAPackage(fullName(rule.getKey()))
                            .should()
                            .dependOnClassesThat(isForbidden(rule.getKey(), rule.getValue()))
                            .check(production)));
  }

  private static DescribedPredicate<JavaClass> isForbidden(String own, List<String> allowed) {
    String[] packages =
        Stream.concat(
                Stream.of(own, "api..", "environment", "error", "retry", "text", "trace"),
                allowed.stream())
            .map(ArchitectureTest::fullName)
            .flatMap(name -> Stream.of(name, name.replaceFirst("\\.\\.$", "") + ".proto.."))
            .toArray(String[]::new);
    return JavaClass.Predicates.resideInAPackage(ROOT + "..")
        .and(DescribedPredicate.not(JavaClass.Predicates.resideInAnyPackage(packages)))
        .as("are in packages other than %s", Arrays.toString(packages));
  }

  private static String fullName(String name) {
    return name.isEmpty() ? ROOT : ROOT + "." + name;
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

  /** Replicas would diverge, and simulations would not be repeatable. */
  @Test
  void stateMachinesReadNoClockAndNoRandomNumbers() {
    String[] deterministic = {"dev.usher.raft.core", "dev.usher.seats..", "dev.usher.directory"};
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

  @Test
  void theModelOfTheHouseSharesNoCodeWithTheProduct() {
    var model = ROOT + ".house.model";
    classes()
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
