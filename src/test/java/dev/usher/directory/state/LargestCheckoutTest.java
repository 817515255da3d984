package dev.usher.directory.state;

import static dev.usher.directory.AccountDirectoryLimits.MAX_CHECKOUT_HOLDS;
import static dev.usher.directory.AccountDirectoryLimits.MAX_RETURN_URI_LENGTH;
import static dev.usher.directory.AccountDirectoryLimits.MAX_SESSIONS_PER_USER;
import static dev.usher.directory.AccountDirectoryLimits.MAX_TEXT_LENGTH;
import static dev.usher.directory.state.AccountDirectoryStateFixture.LIFETIME;
import static dev.usher.directory.state.AccountDirectoryStateFixture.session;
import static dev.usher.directory.state.AccountDirectoryStateFixture.token;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.directory.proto.DirectoryCommand;
import java.util.Collections;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The sessions of checkout links at their limits. */
class LargestCheckoutTest {
  private static final CheckoutTerms LARGEST =
      CheckoutTerms.newBuilder()
          .addAllHolds(Collections.nCopies(MAX_CHECKOUT_HOLDS, "h".repeat(MAX_TEXT_LENGTH)))
          .setReturnUri("u".repeat(MAX_RETURN_URI_LENGTH))
          .setBuyerOrderNumber("n".repeat(MAX_TEXT_LENGTH))
          .build();

  private final AccountDirectoryStateFixture directory = new AccountDirectoryStateFixture();

  @Test
  void theEstimatedMemoryHasTheTermsOfEachLinkUntilItEnds() {
    addLinks(MAX_SESSIONS_PER_USER + 10);

    long texts = (long) MAX_SESSIONS_PER_USER * LARGEST.getSerializedSize();
    assertThat(bytes(directory)).isBetween(texts, texts * 5 / 4);
    var restored = AccountDirectoryStateFixture.restored(directory.model.snapshot(), directory);
    assertThat(bytes(restored)).isEqualTo(bytes(directory));

    directory.advanceTime(LIFETIME);

    assertThat(bytes(directory)).isZero();
  }

  @Test
  void theOldestLinkOfAFullUserGivesItsPlaceToItsSession() {
    addLinks(MAX_SESSIONS_PER_USER);
    long before = bytes(directory);
    var open = DirectoryCommand.newBuilder();
    open.getOpenCheckoutLinkBuilder()
        .setLinkSha256(ByteString.copyFrom(token(0).toArray()))
        .setSession(session("opened", "ann", MAX_SESSIONS_PER_USER).getCreateSession());

    directory.done(open);

    assertThat(directory.view().checkoutLink(token(0))).isEmpty();
    assertThat(directory.view().sessionsOf("ann")).hasSize(MAX_SESSIONS_PER_USER);
    assertThat(directory.view().sessionsOf("ann").getLast().checkout()).contains(LARGEST);
    assertThat(bytes(directory)).isEqualTo(before);
  }

  @Test
  void aLargerLinkIsRefused() {
    directory.malformedSession(link -> link.setCheckout(LARGEST.toBuilder().addHolds("h")));
    directory.malformedSession(
        link -> link.setCheckout(LARGEST.toBuilder().setReturnUri(LARGEST.getReturnUri() + "u")));
  }

  private void addLinks(int count) {
    for (int i = 0; i < count; i++) {
      var link = session("s" + i, "ann", i);
      link.getCreateSessionBuilder().setCheckout(LARGEST);
      directory.done(link);
    }
  }

  private static long bytes(AccountDirectoryStateFixture state) {
    return Objects.requireNonNull(state.view().tableBytes().get("sessions"));
  }
}
