package dev.usher.app.voucher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.mail.outbox.TestOutbox;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class TakeCreditTest {
  @AutoClose private final StaffScene house = new StaffScene();

  @Test
  void whatAnOrderOwesStaysIfARefundByStaffLeavesNothingForAVoucher() {
    var scene = new PurchaseScene(house, new TestOutbox(house.edge)).buy("order");
    scene.undergo("7 arrive");
    scene.undergo("dashboard");
    var before = scene.booking("clerk").getBalance();
    assertThat(before.getOwedAtCounter().getUnits()).isEqualTo(7);

    assertThat(scene.things.reason("clerk", "TakeCredit", "name: '$first'"))
        .isEqualTo("NO_PAYOUT_DUE");

    assertThat(scene.booking("clerk").getBalance()).isEqualTo(before);
  }
}
