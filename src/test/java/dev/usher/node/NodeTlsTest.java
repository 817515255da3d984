package dev.usher.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.node.settings.PortSettings;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class NodeTlsTest {
  @Test
  void aClientCannotChooseAnExpensiveKeyExchange() throws NoSuchAlgorithmException {
    var parameters = NodeTls.serverParameters(SSLContext.getDefault(), PortSettings.PortTls.MUTUAL);

    assertThat(parameters.getNamedGroups())
        .contains("x25519", "secp256r1")
        .doesNotContain("ffdhe8192");
    assertThat(parameters.getNeedClientAuth()).isTrue();
  }
}
