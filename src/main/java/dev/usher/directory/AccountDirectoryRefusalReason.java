package dev.usher.directory;

/** Why a directory command was refused. The names are the values of a refusal's {@code reason}. */
public enum AccountDirectoryRefusalReason {
  /** Not a command, or one that fails a stateless check. */
  MALFORMED_COMMAND,
  /** No such account, session or payment method, or it belongs to another user. */
  RESOURCE_NOT_FOUND,
  /** The email address or the user id is in use. */
  USER_EXISTS,
  /** The session id or the token is in use. */
  SESSION_EXISTS,
  /** The account is locked after too many failed logins. */
  LOGIN_THROTTLED,
  /** The account's password, roles or second factor changed since they were checked. */
  CREDENTIALS_INVALID,
  /** The one-time code or recovery code was used before. */
  TOTP_CODE_INVALID,
  /** Without this account nobody could administer the cluster. */
  LAST_OPERATOR,
  /** The payment method id is in use. */
  PAYMENT_METHOD_EXISTS,
  /** The account has the maximum number of payment methods. */
  PAYMENT_METHOD_LIMIT,
  /** The directory has the maximum number of accounts. */
  DIRECTORY_FULL,
  /** Another instance of the persistent actor wrote these sequence numbers. */
  JOURNAL_CONFLICT,
  /** The persistent actor or the journal has reached a limit. */
  JOURNAL_FULL
}
