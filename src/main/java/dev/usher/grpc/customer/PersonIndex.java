package dev.usher.grpc.customer;

import dev.usher.api.table.v1.ContactDetails;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the person whom a line of a customer list means. That is somebody with the line's email
 * address and a name that fits, or with its name and its postal address or telephone number. A name
 * alone, or an email address with another name, is only similar. For one thread.
 */
final class PersonIndex {
  /** Bounds the work for a line if thousands share its name or email address. */
  static final int MAX_PER_KEY = 50;

  /** So many last digits are the same in each spelling of a telephone number. */
  private static final int LOCAL_DIGITS = 7;

  /** Somebody whom the house knows, or whom an earlier line adds. */
  static final class Person {
    final String userId;
    final boolean isNew;

    /** False for a guest or an unproved account, which cannot have a profile. */
    final boolean takesProfile;

    /** What the house has, with the empty fields that lines have filled. */
    ContactDetails details;

    /** The first line that means this person. */
    @Nullable Traits claim;

    /** The number of the first line that has been counted for this person; 0 before. */
    int line;

    Person(String userId, boolean isNew, boolean takesProfile, ContactDetails details) {
      this.userId = userId;
      this.isNew = isNew;
      this.takesProfile = takesProfile;
      this.details = details;
    }
  }

  /** What tells people apart, whatever its spelling. */
  record Traits(String id, String email, List<String> name, List<String> home, String telephone) {
    static Traits of(ContactDetails contact) {
      var digits = contact.getTelephone().replaceAll("\\D", "");
      return new Traits(
          contact.getUser(),
          contact.getEmail(),
          CustomerQuery.wordsOf(contact.getDisplayName()),
          wordsOfAddress(contact.getPostalAddress()),
          digits.substring(Math.max(0, digits.length() - LOCAL_DIGITS)));
    }

    /** The narrowest keys come first. */
    private List<List<?>> keys() {
      return Stream.<List<?>>of(
              List.of(name, email),
              List.of(name, home),
              List.of(name, telephone),
              List.of(email),
              List.of(name))
          .filter(key -> !key.contains("") && !key.contains(List.of()))
          .toList();
    }

    private boolean isSame(Traits other) {
      boolean hasSameHome =
          isPartOf(home, other.home)
              || isPartOf(other.home, home)
              || (!telephone.isEmpty() && telephone.equals(other.telephone));
      return (!email.isEmpty() && email.equals(other.email) && fitsName(other))
          || (!name.isEmpty() && name.equals(other.name) && hasSameHome);
    }

    /**
     * Two lines of one file are two people if their ids, email addresses or names conflict. So are
     * a father and a son with one name and two telephone numbers.
     */
    private boolean conflictsWith(Traits other) {
      boolean hasSameEmail = !email.isEmpty() && email.equals(other.email);
      return differ(id, other.id)
          || differ(email, other.email)
          || !fitsName(other)
          || (!hasSameEmail && differ(telephone, other.telephone));
    }

    /** "Ann Lee" fits "A. Lee", "Dr Ann Lee" and an empty name, but not "Bob Lee". */
    private boolean fitsName(Traits other) {
      return abridges(name, other.name) || abridges(other.name, name);
    }
  }

  private record Entry(Traits traits, Person person) {}

  private final Map<List<?>, Deque<Entry>> entries = new HashMap<>();

  /** Makes a person known by these traits too. */
  void add(Traits traits, Person person) {
    for (var key : traits.keys()) {
      var found = entries.computeIfAbsent(key, first -> new ArrayDeque<>(1));
      if (person.takesProfile) {
        found.addFirst(new Entry(traits, person));
      } else {
        found.addLast(new Entry(traits, person));
      }
      if (found.size() > MAX_PER_KEY) {
        found.removeLast();
      }
    }
  }

  /** Prefers a customer or an account to a guest. */
  Optional<Person> same(Traits line) {
    return near(line)
        .filter(entry -> line.isSame(entry.traits()))
        .map(Entry::person)
        .filter(person -> person.claim == null || !line.conflictsWith(person.claim))
        .min(Comparator.comparing(person -> !person.takesProfile));
  }

  /** Somebody with the line's name or email address. */
  Optional<Person> similar(Traits line) {
    return near(line).map(Entry::person).findFirst();
  }

  private Stream<Entry> near(Traits line) {
    return line.keys().stream().map(entries::get).filter(Objects::nonNull).flatMap(Deque::stream);
  }

  /** "Hauptstraße 12a" has the words of "Hauptstr. 12 a". */
  static List<String> wordsOfAddress(String address) {
    return CustomerQuery.wordsOf(address.replaceAll("(?<=\\d)(?=\\p{L})|(?<=\\p{L})(?=\\d)", " "))
        .stream()
        .map(word -> word.replace("strasse", "str").replace("street", "st").replace("road", "rd"))
        .sorted()
        .toList();
  }

  /** One address may lack the country. A town alone is no address. */
  private static boolean isPartOf(List<String> part, List<String> whole) {
    return part.size() > 2 && whole.containsAll(part);
  }

  private static boolean differ(String one, String other) {
    return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
  }

  private static boolean abridges(List<String> part, List<String> whole) {
    var rest = whole.stream().filter(word -> !part.contains(word)).toList();
    return part.stream()
        .allMatch(
            word ->
                whole.contains(word)
                    || (word.length() == 1
                        && rest.stream().anyMatch(each -> each.startsWith(word))));
  }
}
