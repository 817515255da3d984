package dev.usher.replica.statemachine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Field;
import com.google.protobuf.ListValue;
import com.google.protobuf.Message;
import com.google.protobuf.Option;
import com.google.protobuf.SourceContext;
import com.google.protobuf.Type;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.Value;
import dev.usher.api.booking.v1.Booking;
import dev.usher.raft.Bytes;
import dev.usher.raft.LogEntry;
import dev.usher.replica.proto.Envelope;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class UnknownFieldCheckTest {
  private static final UnknownFieldSet NEWER =
      UnknownFieldSet.newBuilder()
          .addField(1000, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
          .build();

  @Test
  void aMessageThatIsKnownThroughoutIsLetThrough() throws IOException {
    var known = type(Field.newBuilder().setKind(Field.Kind.TYPE_BOOL).setName("on"));

    assertThat(parsed(known)).isEqualTo(known);
  }

  @Test
  void anUnknownFieldIsFoundHoweverDeepInside() {
    refused(Type.newBuilder().setUnknownFields(NEWER).build());
    refused(type(Field.newBuilder().setUnknownFields(NEWER)));
    refused(type(Field.newBuilder().addOptions(Option.newBuilder().setUnknownFields(NEWER))));
  }

  @Test
  void singleFieldsAndOneofsAreCheckedToo() {
    refused(
        Type.newBuilder()
            .setSourceContext(SourceContext.newBuilder().setUnknownFields(NEWER))
            .build());
    refused(
        Value.newBuilder().setListValue(ListValue.newBuilder().setUnknownFields(NEWER)).build());
    refused(Value.newBuilder().setNullValueValue(99).build());
  }

  @Test
  void aNumberWithoutANameIsAnUnknownValue() {
    refused(type(Field.newBuilder().setKindValue(99)));
  }

  @Test
  void eachValueOfAPackedListIsChecked() throws IOException {
    var known = Booking.newBuilder().addActionsValue(1).addActionsValue(2).build();

    assertThat(parsed(known)).isEqualTo(known);
    refused(known.toBuilder().addActionsValue(999).addActionsValue(1).build());
  }

  @Test
  void aKnownNumberWithAnotherTypeIsUnknown() {
    var asNumber =
        UnknownFieldSet.newBuilder().addField(Type.NAME_FIELD_NUMBER, NEWER.getField(1000));

    refused(Type.newBuilder().setUnknownFields(asNumber.build()).build());
  }

  @Test
  void anEntryOfANewerVersionStopsTheStateMachine() {
    var envelope = Envelope.newBuilder().setUnknownFields(NEWER).build();
    var entry =
        new LogEntry(
            1, 1, 1, LogEntry.Kind.COMMAND, EnvelopeCodec.toBytes(envelope.toByteString()));
    var host = new StateMachineHost<>(new ListStateMachine());

    assertThatThrownBy(() -> host.apply(entry))
        .isInstanceOf(UnknownFieldCheck.NewerVersionException.class);
  }

  private static Message type(Field.Builder field) {
    return Type.newBuilder()
        .addFields(Field.newBuilder().setName("known"))
        .addFields(field)
        .build();
  }

  private static void refused(Message message) {
    assertThatThrownBy(() -> parsed(message))
        .isInstanceOf(UnknownFieldCheck.NewerVersionException.class)
        .hasMessageStartingWith("a type was written by a newer version");
  }

  private static Message parsed(Message message) throws IOException {
    return UnknownFieldCheck.parse(
        "a type", message.getParserForType(), Bytes.wrap(message.toByteArray()));
  }
}
