package dev.usher.auth;

/** Roles of accounts. Each {@code rpc} of the API names those that may call it. */
public enum Role {
  CUSTOMER,
  BOX_OFFICE,
  GATE,
  ORGANIZER,
  FINANCE,
  OPERATOR,
  AUDITOR
}
