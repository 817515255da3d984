package dev.usher.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.usher.auth.AuthActorMessages.Principal;
import dev.usher.auth.Role;
import dev.usher.grpc.policy.MethodPolicy;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The role READER. In the reads that name this role, a key sees what box office and finance see,
 * except for whatever admits, pays or opens a purchase. So the handlers need not know the role.
 */
final class ReaderKeys {
  private static final Set<Role> ROLES = Set.of(Role.READER, Role.BOX_OFFICE, Role.FINANCE);

  /** The fields with a code or a link, and the actions that only staff could take. */
  private static final Pattern WITHHELD =
      Pattern.compile("code|qr_code_svg|(.*_)?link|next_action_uri|actions");

  private ReaderKeys() {}

  /** Returns the call with the roles that its handler is to see. */
  static CallContext admit(MethodPolicy policy, CallContext call) {
    if (!call.has(Role.READER) || !policy.declared().getRolesList().contains(Role.READER.name())) {
      return call;
    }
    var key = call.principal();
    return call.withCaller(
        new Principal(key.userId(), key.sessionId(), ROLES, key.apiKey()), call.user());
  }

  static boolean isWithheld(FieldDescriptor field) {
    return WITHHELD.matcher(field.getName()).matches();
  }

  static Message withoutSecrets(Message response) {
    var shown = response.toBuilder();
    response
        .getAllFields()
        .forEach((field, value) -> {
          if (isWithheld(field)) {
            shown.clearField(field);
          } else if (value instanceof Message nested) {
            shown.setField(field, withoutSecrets(nested));
          } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            shown.setField(
                field,
                ((List<?>) value).stream().map(item -> withoutSecrets((Message) item)).toList());
          }
        });
    return shown.build();
  }
}
