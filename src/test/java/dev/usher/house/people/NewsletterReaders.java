package dev.usher.house.people;

import dev.usher.api.newsletter.v1.ConfirmConsentRequest;
import dev.usher.api.newsletter.v1.Consent;
import dev.usher.api.newsletter.v1.GetConsentRequest;
import dev.usher.api.newsletter.v1.GiveConsentRequest;
import dev.usher.api.newsletter.v1.WithdrawConsentByLinkRequest;
import dev.usher.api.newsletter.v1.WithdrawConsentRequest;
import dev.usher.house.model.Expect;

/** Buyers who want the newsletter, and later do not. */
record NewsletterReaders(SimulatedHouse house, Patrons patrons, ApiCaller boxOffice) {
  static final String WORDING = "Write to me about the programme.";

  /** An address counts from its confirmation to its withdrawal, whatever calls arrive late. */
  void comeAndGo() {
    patrons.occupy(patrons.newGuest(), this::comeAndGo);
  }

  private void comeAndGo(Patron guest) {
    var tick = GiveConsentRequest.newBuilder().setWording(WORDING);
    var token =
        house.mailboxes.awaitToken(
            guest.email, "/newsletter/confirm", () -> guest.caller.call(tick));
    expect(guest, Consent.State.STATE_UNSPECIFIED);
    if (token.isEmpty()) {
      return;
    }
    var reader = new ApiCaller(house, guest.caller.name);
    var confirmation = ConfirmConsentRequest.newBuilder().setToken(token.get()).setWording(WORDING);
    Consent given = reader.call(confirmation);
    house.hesitate();
    expect(guest, Consent.State.STATE_GIVEN);
    var lasting = given.getWithdrawalLink().replaceFirst(".*#", "");
    if (house.chance(50)) {
      reader.call(WithdrawConsentByLinkRequest.newBuilder().setToken(lasting));
    } else {
      boxOffice.call(WithdrawConsentRequest.newBuilder().setEmail(guest.email));
    }
    reader.expectRefusal(confirmation);
    expect(guest, Consent.State.STATE_WITHDRAWN);
    house.count(Reached.CONSENT_IS_WITHDRAWN);
  }

  private void expect(Patron guest, Consent.State state) {
    Consent stored = boxOffice.call(GetConsentRequest.newBuilder().setEmail(guest.email));
    Expect.equal(stored.getState(), state, "the consent of %s", guest.email);
  }
}
