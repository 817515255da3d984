package dev.usher.auth;

/** Roles of accounts. Each {@code rpc} of the API names those that may call it. */
public enum Role {
  CUSTOMER,
  BOX_OFFICE,
  GATE,
  ORGANIZER,
  FINANCE,
  OPERATOR,
  AUDITOR,
  SITE,
  READER;

  /** Whether only an API key can have this role, and then no other. */
  public boolean isForKeysAlone() {
    return this == SITE || this == READER;
  }

  /** Whether the role works for the house. A site acts for its buyers. */
  public boolean isStaff() {
    return this != CUSTOMER && this != SITE;
  }
}
