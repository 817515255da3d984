package dev.usher.directory;

import dev.usher.directory.AccountDirectoryView.User;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * How the house reaches a person, after merges and corrections. Get one from {@link
 * AccountDirectoryView#contactOf}. A text is empty if nobody knows it.
 *
 * @param userId the customer into which the user is merged, or else that user
 * @param note only staff may read it
 * @param isEmailProved false if a stranger could have claimed the address
 */
public record Contact(
    String userId,
    String name,
    String email,
    boolean isEmailProved,
    String language,
    String postalAddress,
    String telephone,
    String note) {

  /** The first user is the customer. Those merged into it fill the fields that it leaves empty. */
  static Contact of(List<User> users) {
    var customer = users.getFirst();
    return new Contact(
        customer.userId(),
        first(users, User::displayName),
        customer.email(),
        !customer.hasUnprovedAddress(),
        first(users, User::language),
        first(users, user -> user.account().getProfile().getPostalAddress()),
        first(users, user -> user.account().getProfile().getTelephone()),
        users.stream()
            .map(user -> user.account().getProfile().getNote())
            .filter(note -> !note.isEmpty())
            .distinct()
            .collect(Collectors.joining("\n")));
  }

  private static String first(List<User> users, Function<User, String> field) {
    return users.stream().map(field).filter(text -> !text.isEmpty()).findFirst().orElse("");
  }
}
