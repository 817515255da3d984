package dev.usher.house.model;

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
  }

  /** The record under which staff see this customer. */
  public ModelCustomer root() {
    return mergedInto.orElse(this);
  }

  public boolean isAvailable() {
    return !isErased && !isChanging;
  }
}
