package dev.usher;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.typesafe.config.ConfigFactory;
import dev.usher.api.policy.v1.Policy;
import dev.usher.auth.Role;
import dev.usher.grpc.policy.AuditRule;
import dev.usher.grpc.policy.MethodPolicy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The references of commands, methods and settings, and the proxy's lanes, are current;
 * -Dusher.docs=write makes them so.
 */
@Tag("smoke")
class GeneratedReferencesTest {
  private static final Path SETTINGS = Path.of("conf/usher.conf");

  /** One without a default is commented out. */
  private static final Pattern SETTING = Pattern.compile("(# )?([a-z-]+ = .*)");

  @Test
  void commandsAreThoseOfTheHelp() throws IOException {
    check("Commands", "the texts of `--help`", CommandReference.text());
  }

  @Test
  void methodsAreThoseOfTheProtos() throws IOException {
    var text =
        new StringBuilder(
            """

            A caller needs one of the [roles](roles.md) beside a method. *Everybody* needs no session, and *any role* needs
            one. Each service links to its proto, which describes the fields. The
            [audit log](../operating/accounts.md#audit-log) records calls of an *audited* method; of most such methods,
            only the calls of staff.

            ## For a back end

            These methods are all that [a site's server](../guides/own-site.md) usually needs.

            | to | call | with |
            |---|---|---|
            | show the programme and a hall | `ListEvents`, `ListSeats` | no token |
            | act for a user, or erase one | `CreateSiteSession`, `EraseSiteBuyer` | the key |
            | keep seats while the buyer pays | `CreateHold` | the buyer's token |
            | book what the site has been paid for | `BookPaidHold` | the key |
            | let Usher take the payment | `CreateCheckoutLink` | the key |
            | read a purchase and its tickets | `GetBooking` | either |
            | list a buyer's purchases, and return tickets | `ListBookings`, `ReturnTickets` | the buyer's token |
            | make the refunds that the site owes | `ListSiteRefunds`, `ConfirmSiteRefund` | the key |

            Where several methods overlap, use the first. The others stay, and get no new fields.

            | to | use | and not |
            |---|---|---|
            | take what is to pay, or pay out what is owed | `Settle` | `PayBooking`, `PayOrder`, `RecordBankTransfer`, `RecordPayout` |
            | pay a reservation online | `CreateOrder` with `bill` | `PayReservation` |
            """);
    for (var description : MethodPolicy.SERVICES) {
      for (var service : description.descriptor().getServices()) {
        text.append(service(service));
      }
    }
    check("Methods", "the protos", text.toString());
  }

  @Test
  void settingsAreThoseOfTheDefaultFile() throws IOException {
    var text = settings();

    var defaults = ConfigFactory.parseFile(SETTINGS.toFile()).getConfig("usher");
    for (var section : defaults.root().keySet()) {
      for (var name : defaults.getObject(section).keySet()) {
        assertThat(text.substring(text.indexOf("## usher." + section))).contains("`" + name);
      }
    }
    check("Settings", "[conf/usher.conf](../../conf/usher.conf)", text);
  }

  @Test
  void theProxysLanesAreThoseOfThePolicies() throws IOException {
    var file = Path.of("dist/nginx/nginx.conf");
    var lanes =
        MethodPolicy.all().stream()
            .filter(policy -> policy.declared().getLane() != Policy.Lane.LANE_UNSPECIFIED)
            .map(policy -> "    /%s %s;\n".formatted(policy.name(), lane(policy)))
            .sorted()
            .collect(joining());
    var generated =
        Pattern.compile("(?<=from here on\\.\n)(    .*\n)*").matcher(Files.readString(file));

    assertThat(generated.find()).isTrue();
    check(file, generated.replaceFirst(lanes));
  }

  /** A key frees a call of its bound only if the node then checks that key. */
  private static String lane(MethodPolicy policy) {
    var lane = policy.declared().getLane();
    var name = words(lane.name().replace("LANE_", ""));
    if (policy.declared().getLaneOnlyForShop()) {
      return name + "-in-shop";
    }
    return lane == Policy.Lane.LANE_BUYER && !policy.roles().isEmpty()
        ? name + "-unless-key"
        : name;
  }

  private static void check(String title, String source, String body) throws IOException {
    check(
        Path.of("docs/reference", title.toLowerCase(Locale.ROOT) + ".md"),
        "# " + title + "\n\nGenerated from " + source + ".\n" + body);
  }

  private static void check(Path page, String text) throws IOException {
    if ("write".equals(System.getProperty("usher.docs"))) {
      Files.writeString(page, text);
    }
    assertThat(page).as("to update it, run this test with -Dusher.docs=write").hasContent(text);
  }

  private static String service(ServiceDescriptor service) throws IOException {
    var file = "src/main/proto/" + service.getFile().getName();
    var proto = Files.readString(Path.of(file));
    var text = new StringBuilder("\n## " + service.getName() + "\n\n");
    var link = "[`%s`](../../%s). ".formatted(service.getFullName(), file);
    text.append((link + commentAbove("service " + service.getName(), proto)).strip());
    text.append("\n\n| method | callers | kind | description |\n|---|---|---|---|\n");
    for (var method : service.getMethods()) {
      var policy = MethodPolicy.find(service.getFullName() + "/" + method.getName()).orElseThrow();
      var comment = commentAbove("rpc " + method.getName(), proto).replace("|", "\\|");
      text.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(method.getName(), callers(policy), kind(policy), comment));
    }
    return text.toString();
  }

  /** Compiled descriptors have no comments. */
  private static String commentAbove(String declaration, String proto) {
    var match = Pattern.compile("(?m)^((?: *//.*\n)*) *" + declaration + "\\b").matcher(proto);
    assertThat(match.find()).as(declaration).isTrue();
    return linkPages(match.group(1).replaceAll("(?m)^ *//", "").replaceAll("\\s+", " ").strip());
  }

  private static String callers(MethodPolicy policy) {
    if (policy.roles().isEmpty()) {
      return "everybody";
    }
    var roles =
        policy.roles().stream().map(role -> words(role.name())).sorted().collect(joining(", "));
    return (policy.roles().size() == Role.values().length ? "any role" : roles)
        + (policy.declared().getAccountsOnly() ? "; no guest" : "")
        + (policy.declared().getBookingLink().isEmpty() ? "" : "; the booking's link");
  }

  private static String kind(MethodPolicy policy) {
    return words(policy.declared().getEffect().name().replace("EFFECT_", ""))
        + (policy.method().isServerStreaming() ? ", stream" : "")
        + (policy.declared().getCacheSeconds() > 0 ? ", also GET" : "")
        + (policy.audit() == AuditRule.NOBODY ? "" : ", audited");
  }

  /** Settings that share a comment share an item. */
  private static String settings() throws IOException {
    var file =
        Files.readString(SETTINGS)
            // Lists of several lines become one line. Comments in a default list are examples.
            .replaceAll("(?m)^( *# .*\\[)\n *# +(.*)\n *# ]", "$1$2]")
            .replaceAll("(?m)^(.*\\[)\n *# (.*)\n *]", "# An entry: `$2`\n$1]");
    var text = new StringBuilder();
    var path = new ArrayDeque<String>();
    var comment = new StringBuilder();
    int endOfNames = 0;
    for (var line : file.lines().map(String::strip).toList()) {
      var setting = SETTING.matcher(line);
      if (setting.matches()) {
        var prefix = path.stream().skip(2).map(name -> name + ".").collect(joining());
        var name =
            "`" + prefix + setting.group(2) + (setting.group(1) == null ? "`" : "` (example)");
        if (comment.isEmpty() && text.charAt(text.length() - 1) != '\n') {
          text.insert(endOfNames, ", " + name);
          endOfNames += 2 + name.length();
        } else {
          endOfNames = text.append("\n- " + name).length();
          text.append(comment.isEmpty() ? "" : ":" + comment);
        }
        comment.setLength(0);
      } else if (line.startsWith("#")) {
        comment.append(
            line.substring(1).replaceFirst("^ {3}(\\S+)", "<br>`$1`:").replaceAll(" +", " "));
      } else if (line.endsWith(" {")) {
        path.addLast(line.replace(" {", ""));
        if (path.size() <= 2) {
          text.append(path.size() == 2 ? "\n\n## " + String.join(".", path) : "");
          text.append("\n\n" + comment.toString().strip() + "\n");
          comment.setLength(0);
        }
      } else if (line.equals("}")) {
        path.removeLast();
      }
    }
    return linkPages("\n" + text.toString().strip().replaceAll("\n{3,}", "\n\n") + "\n");
  }

  private static String linkPages(String text) {
    return text.replaceAll("docs/((?:\\w+/)*([\\w-]+)\\.md)", "[$2](../$1)");
  }

  private static String words(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
