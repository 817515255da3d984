package dev.usher.directory.integration;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.directory.proto.ApiKeyCommand;
import dev.usher.directory.proto.ApiKeyGrant;
import dev.usher.directory.proto.ApiKeyRotation;
import dev.usher.directory.proto.DirectoryRefusal;
import org.junit.jupiter.api.Test;

class ApiKeyTableTest {
  private final ApiKeyTable table = new ApiKeyTable();
  private int secrets;

  private String apply(ApiKeyCommand.Builder command) {
    command.setSecretSha256(ByteString.copyFromUtf8("%032d".formatted(secrets++)));
    return table.apply(0, command.build()).map(DirectoryRefusal::getReason).orElse("OK");
  }

  private String create(String id, String role, long expiryMs) {
    var grant = ApiKeyGrant.newBuilder().addRoles(role).setExpireTimeMillis(expiryMs);
    return apply(ApiKeyCommand.newBuilder().setKeyId(id).setCreate(grant));
  }

  @Test
  void gateKeysAndOthersHaveLimitsOfTheirOwn() {
    for (int i = 0; i < ApiKeyTable.MAX_KEYS; i++) {
      assertThat(create("f" + i, "FINANCE", 0)).isEqualTo("OK");
    }
    for (int i = 0; i < ApiKeyTable.MAX_GATE_KEYS; i++) {
      assertThat(create("g" + i, "GATE", 0)).isEqualTo("OK");
    }
    assertThat(create("f", "FINANCE", 0)).isEqualTo("INTEGRATION_LIMIT");
    assertThat(create("g", "GATE", 0)).isEqualTo("INTEGRATION_LIMIT");
  }

  @Test
  void noKeyIsAnOperator() {
    assertThat(create("k", "OPERATOR", 0)).isEqualTo("MALFORMED_COMMAND");
  }

  @Test
  void anOldSecretEndsWithItsKeyWhichIsForgottenAMonthLater() {
    create("k", "GATE", 1000);
    var rotation = ApiKeyRotation.newBuilder().setOverlapMillis(5000);
    apply(ApiKeyCommand.newBuilder().setKeyId("k").setRotate(rotation));

    table.expire(1000);
    var row = table.find("k").orElseThrow();
    assertThat(row.getSecretSha256().concat(row.getOldSecretSha256())).isEmpty();

    table.expire(1000 + ApiKeyTable.EXPIRED_RETENTION.toMillis());
    assertThat(table.all()).isEmpty();
    assertThat(table.nextExpiryMs()).isEmpty();
  }
}
