/**
 * The simulator of the house: the whole box office above Raft on one thread and a virtual clock. It
 * has a {@code world} of machines, {@code people} who use them, and a {@code model} of what must
 * result. Start with {@link dev.usher.house.HouseRun}.
 *
 * <p>No season plays a sale that a lost payment pays, a bad debt, TWINT, or the undoing of one item
 * of an import. Among subscriptions, none plays a change of several seats at once, another night
 * for a cancelled one, or a changed night of an invitation. At a site, none plays one payment for
 * several holds, a buyer's new address, a refund that finance writes off, or a restore that loses a
 * sale. Only a buyer's return races another change of the same booking.
 *
 * <p>The model does not check how a credit divides into a refund and a lower invoice, the
 * statement's account of losses, or a balance that is wrong only between two log entries. Nor does
 * it check the end of the return period after a move, or the seats that follow a party's. In texts,
 * it checks neither the assistant's refusals and amounts, nor what is called open or refunded after
 * a dispute or a refund by staff, nor one purchase's share of a joint payment.
 */
package dev.usher.house;
