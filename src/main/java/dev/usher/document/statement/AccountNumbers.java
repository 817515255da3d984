package dev.usher.document.statement;

import dev.usher.document.statement.LedgerAccount.Kind;
import dev.usher.error.ViolationCode;
import dev.usher.text.InvalidTextException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The setting that numbers the accounts, such as {@code cash=1000 cash:foyer=1010 sales:7=8300}.
 *
 * @param byId see {@link LedgerAccount#id}
 */
public record AccountNumbers(Map<String, String> byId) {
  private static final String RATE = "(?:none|(?:0|[1-9]\\d{0,2})(?:\\.\\d?[1-9])?)";

  /**
   * Matches the ids that a statement's accounts can have. Any other id is a typing error, which
   * would leave the intended account without a number.
   */
  private static final Pattern ID =
      Pattern.compile(
          Stream.of(Kind.values()).map(Kind::id).collect(Collectors.joining("|"))
              + "|provider:(?:payments|refunds|disputes)|cash:[a-z0-9-]+"
              + "|(?:sales|advance_sales|deferred_sales|vat):"
              + RATE);

  private static final Pattern NUMBER = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N}.:_/-]{0,39}");

  /**
   * Reads the setting, whose entries are separated by spaces or lines. Throws {@link
   * InvalidTextException} if an entry is wrong.
   */
  public static AccountNumbers read(String text) {
    var byId = new TreeMap<String, String>();
    for (var entry : text.split("\\s+", -1)) {
      if (entry.isEmpty()) {
        continue;
      }
      var sides = entry.split("=", 2);
      if (sides.length < 2 || !NUMBER.matcher(sides[1]).matches()) {
        throw invalid("must be like cash=1000 sales:7=8300, each number of at most 40 characters");
      }
      if (!ID.matcher(sides[0]).matches()) {
        throw invalid("names an account that the statement does not have: " + sides[0]);
      }
      if (byId.put(sides[0], sides[1]) != null) {
        throw invalid("names " + sides[0] + " twice");
      }
    }
    return new AccountNumbers(byId);
  }

  private static InvalidTextException invalid(String problem) {
    return new InvalidTextException(problem, ViolationCode.INVALID);
  }

  /**
   * Returns the number of an account; empty if it has none. A part without a number of its own has
   * the number of its whole account.
   */
  public String of(LedgerAccount account) {
    return byId.getOrDefault(account.id(), byId.getOrDefault(account.kind().id(), ""));
  }

  /**
   * The other side of Advance sales: Deferred sales if that account or one of its parts has a
   * number, and otherwise Sales.
   */
  public Kind deferring() {
    return byId.keySet().stream().anyMatch(id -> id.startsWith(Kind.DEFERRED_SALES.id()))
        ? Kind.DEFERRED_SALES
        : Kind.SALES;
  }

  /** Returns the setting as it is stored. */
  @Override
  public String toString() {
    return byId.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(" "));
  }
}
