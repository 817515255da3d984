package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.util.JsonFormat;
import dev.usher.grpc.policy.MethodPolicy;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import org.apache.pekko.util.ByteString;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ValueLimitTest {
  @ParameterizedTest
  @CsvSource({
    "ImportTickets, tickets, 30000",
    "CorrectVenuePlan, changes, 20000",
    "SetTranslations, translations, 5000",
    "RecordScans, scans, 500",
    "ImportCustomers, customers, 200"
  })
  void theLongestValidListsPassWithAllTheirFields(String name, String field, int count)
      throws Exception {
    var method = method(name);
    var list = method.getInputType().findFieldByName(field);
    var item = DynamicMessage.newBuilder(list.getMessageType());
    for (var each : list.getMessageType().getFields()) {
      item.setField(
          each,
          switch (each.getJavaType()) {
            case STRING -> "a";
            case INT -> 1;
            case BOOLEAN -> true;
            case ENUM -> each.getEnumType().getValues().getLast();
            default -> item.getField(each);
          });
    }
    var items = String.join(",", Collections.nCopies(count, JsonFormat.printer().print(item)));
    var one =
        DynamicMessage.newBuilder(method.getInputType())
            .addRepeatedField(list, item.build())
            .build();

    assertThatCode(
            () -> {
              ValueLimit.checkJson("{\"%s\":[%s]}".formatted(field, items), method);
              ValueLimit.checkFrames(frame(one.toByteArray(), count), false, method);
            })
        .doesNotThrowAnyException();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0,", "[],", ",", "a;", "'',/**/"})
  void allThatALenientParserTakesForAValueCounts(String value) {
    var json = "{tickets=[" + value.repeat(60_000);

    assertThatThrownBy(() -> ValueLimit.checkJson(json, method("CreateHold")))
        .hasMessageContaining("too large");
  }

  @ParameterizedTest
  @CsvSource({"0800, too large", "0b, not a valid", "0c, not a valid", "12ffffffff0f, not a valid"})
  void fieldsOfTheWrongTypeOrLengthDoNotEscapeTheCount(String hex, String error) {
    var body = frame(HexFormat.of().parseHex(hex), 10_000);

    assertThatThrownBy(() -> ValueLimit.checkFrames(body, false, method("CreateHold")))
        .hasMessageContaining(error);
  }

  private static ByteString frame(byte[] part, int count) {
    var frame = ByteBuffer.allocate(RequestRouter.FRAME_HEADER_BYTES + part.length * count);
    frame.put((byte) 0).putInt(part.length * count);
    Collections.nCopies(count, part).forEach(frame::put);
    return ByteString.fromArrayUnsafe(frame.array());
  }

  private static MethodDescriptor method(String name) {
    return MethodPolicy.all().stream()
        .map(MethodPolicy::method)
        .filter(method -> method.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
