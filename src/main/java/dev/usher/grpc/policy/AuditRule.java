package dev.usher.grpc.policy;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import dev.usher.api.auth.v1.AuthService;
import dev.usher.api.policy.v1.Policy;
import dev.usher.auth.Role;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Whose calls of a method the audit log records. A policy can ask for it. Changes of accounts and
 * reads of personal data are recorded without that, so a new method cannot forget it.
 */
public enum AuditRule {
  NOBODY,

  /** Staff, unless they read their own account. */
  STAFF_READS,

  STAFF,

  /** A guest gives its address in the checkout, which must not wait for the audit log. */
  ALL_BUT_GUESTS,

  ALL;

  /** The writes of AuthService that change no account. */
  private static final Set<String> NO_ACCOUNT_CHANGE =
      Set.of("CreateGuestSession", "SendConfirmationLink", "SendPasswordLink", "SendBookingLinks");

  /** A quote has no booking and no link, and the counter asks for one at each click. */
  private static final Set<String> QUOTES = Set.of("QuoteSeats", "QuoteCounterOrder");

  /** Full names of fields with a person's name or address, or with what admits or opens tickets. */
  private static final Pattern PERSONAL =
      Pattern.compile(
          ".*[._](emails?|(buyer|customer|holder|user)_display_name|link)"
              + "|.*Ticket\\.code|.*Pdf\\.content");

  /** The house's own. */
  private static final String CONTACT_EMAIL = "contact_email";

  static AuditRule of(MethodDescriptor method, Policy declared, Set<Role> roles) {
    if (declared.getAudit() == Policy.Audit.AUDIT_ALL) {
      return ALL;
    }
    if (method.getService().getFullName().equals(AuthService.name)
        && declared.getEffect() != Policy.Effect.EFFECT_READ
        && !NO_ACCOUNT_CHANGE.contains(method.getName())) {
      return ALL_BUT_GUESTS;
    }
    if (declared.getAudit() == Policy.Audit.AUDIT_STAFF) {
      return STAFF;
    }
    // A method that is not for staff shows its caller's own data.
    boolean isForStaff = roles.stream().anyMatch(Role::isStaff);
    return isForStaff
            && !QUOTES.contains(method.getName())
            && hasPersonalData(method.getOutputType(), new HashSet<>())
        ? STAFF_READS
        : NOBODY;
  }

  private static boolean hasPersonalData(Descriptor message, Set<Descriptor> seen) {
    return seen.add(message)
        && message.getFields().stream()
            .anyMatch(field ->
                field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                    ? hasPersonalData(field.getMessageType(), seen)
                    : PERSONAL.matcher(field.getFullName()).matches()
                        && !field.getName().equals(CONTACT_EMAIL));
  }
}
