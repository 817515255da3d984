package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.usher.api.booking.v1.Booking;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.grpc.policy.MethodPolicy;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReaderKeysTest {
  @Test
  void aReaderSeesASaleAndItsBuyerButNoCodeOrLink() {
    try (var edge = new EdgeFixture()) {
      ApiScene.prepare(edge);
      var scene = new ApiScene(edge);
      var request = "name: '$booking' include_email: true include_qr_codes: true";

      var booking = scene.call(Booking.class, "READER", "GetBooking", request);

      assertThat(booking.getEmail()).isEqualTo(scene.get("$email"));
      assertThat(booking.getTicketsList()).hasSize(2);
      assertThat(booking.toString()).doesNotContain(scene.get("$ticketCode"), "<svg", "/tickets/p");
      assertThat(scene.call("READER", "GetBooking", "name: '$reservation'").toString())
          .doesNotContain("/pay/");
    }
  }

  /** A new field that looks like a secret must be withheld, or be listed here as harmless. */
  @Test
  void everyFieldThatCouldOpenSomethingIsWithheld() {
    var seen = new HashSet<Descriptor>();
    var shown =
        MethodPolicy.all().stream()
            .filter(policy -> policy.declared().getRolesList().contains("READER"))
            .flatMap(policy -> shownFields(policy.method().getOutputType(), seen))
            .filter(field -> field.getType().name().matches("STRING|BYTES"))
            .map(FieldDescriptor::getName)
            .filter(name -> name.matches(".*(code|link|token|secret|uri|url|svg|content).*"));

    assertThat(shown.distinct())
        .containsExactlyInAnyOrder("currency_code", "next_page_token", "promo_code");
  }

  private static Stream<FieldDescriptor> shownFields(Descriptor message, Set<Descriptor> seen) {
    if (!seen.add(message)) {
      return Stream.empty();
    }
    return message.getFields().stream()
        .filter(field -> !ReaderKeys.isWithheld(field))
        .flatMap(field ->
            field.getType() == FieldDescriptor.Type.MESSAGE
                ? shownFields(field.getMessageType(), seen)
                : Stream.of(field));
  }
}
