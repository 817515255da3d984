/**
 * The audit log of a node: who did what, from where, with which outcome.
 *
 * <p>Start with {@link dev.usher.auth.audit.AuditLog}; {@link
 * dev.usher.auth.audit.AuditLogVerification} finds changed files. Depends on no other package.
 * Records have no passwords, tokens, names or email addresses, so an account can be erased without
 * touching them.
 */
@NullMarked
package dev.usher.auth.audit;

import org.jspecify.annotations.NullMarked;
