package dev.usher.house.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Somebody whom the box office has saved, or whom an import has made a customer. */
public final class ModelCustomer {
  /** What staff have entered, apart from the email address. */
  public record Profile(
      String displayName, String language, String postalAddress, String telephone, String note) {}

  public final String user;

  /** The email address; empty for none. */
  public String address;

  public Profile profile;
  public Optional<ModelCustomer> mergedInto = Optional.empty();

  /** Orders the duplicates of a customer. */
  public int mergeNumber;

  /** Whether staff have taken this duplicate's note off its customer. */
  public boolean isNoteRemoved;

  /** The users that got this one's renewals, in the order of its merges, undos and corrections. */
  public final List<String> buyers = new ArrayList<>();

  public boolean isErased;
  public boolean wasCorrected;

  /** Whether staff are changing the record. No sale to the customer begins meanwhile. */
  public boolean isChanging;

  /** How many sales to the customer are under way. */
  public int sales;

  public ModelCustomer(String user, String address, Profile profile) {
    this.user = user;
    this.address = address;
    this.profile = profile;
    buyers.add(user);
  }

  /** The record under which staff see this customer. */
  public ModelCustomer root() {
    return mergedInto.orElse(this);
  }

  /** The record for which a subscription is renewed: the root, unless only this one gets mail. */
  public ModelCustomer renewsAs(ModelCustomer root) {
    return root.address.isEmpty() && !address.isEmpty() ? this : root;
  }

  public boolean isAvailable() {
    return !isErased && !isChanging && !root().isChanging;
  }
}
