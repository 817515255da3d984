package dev.usher.directory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.error.ErrorReason;
import org.junit.jupiter.api.Test;

class ReceiptBuyerTableTest {
  private final AccountDirectoryStateFixture state = new AccountDirectoryStateFixture();

  private static DirectoryCommand.Builder name(String bookingId, String userId, String name) {
    var command = DirectoryCommand.newBuilder();
    command
        .getSetReceiptBuyerBuilder()
        .setEventId("show")
        .setBookingId(bookingId)
        .setUserId(userId)
        .setDisplayName(name);
    return command;
  }

  @Test
  void aNameSurvivesASnapshotButNotTheEndOfItsGuest() {
    var guest = DirectoryCommand.newBuilder();
    guest.getCreateRecipientBuilder().setUserId("gus").setEmail("gus@example.org");
    state.done(guest);
    state.done(name("online", "gus", "School"));
    state.done(name("counter", "", "Firm"));
    var restored = AccountDirectoryStateFixture.restored(state.model.snapshot(), state);
    assertThat(restored.view().receiptBuyer("show", "online")).isPresent();

    restored.advanceTime(AccountDirectoryLimits.FIRST_GUEST_REVIEW);
    var review = DirectoryCommand.newBuilder();
    review.getReviewGuestsBuilder().addReviewsBuilder().setUserId("gus");
    restored.done(review);

    assertThat(restored.view().receiptBuyer("show", "online")).isEmpty();
    assertThat(restored.view().receiptBuyer("show", "counter")).isPresent();
  }

  @Test
  void aFullTableStillChangesAndRemovesNames() {
    for (int i = 0; i < AccountDirectoryLimits.MAX_RECEIPT_BUYERS; i++) {
      state.done(name("b" + i, "", "School"));
    }

    state.refused(ErrorReason.DIRECTORY_FULL, name("new", "", "School"));
    state.done(name("b0", "", "Firm"));
    state.done(name("b1", "", ""));
    state.done(name("new", "", "School"));
  }
}
