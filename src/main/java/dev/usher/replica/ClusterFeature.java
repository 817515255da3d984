package dev.usher.replica;

/**
 * What a group does only from some {@link ClusterVersion} on. Code asks for a feature, and compares
 * no versions. A new command or field needs none, since its proto declares its version; a new
 * decision or a new way to store does.
 *
 * <p>Features up to {@link ClusterVersion#PREVIOUS} are rules by which old logs replay. Only state
 * machines, {@code upgrade} and {@code backup} ask for them.
 */
public enum ClusterFeature {
  /** A user can hold a limited number of seats at a time. */
  HELD_SEAT_LIMIT(ClusterVersion.V2),
  ARCHIVE(ClusterVersion.V2),
  /** The limit on held and booked seats together, and the quota of unused holds. */
  BUYER_LIMITS(ClusterVersion.V3),
  RACE_REPORTS(ClusterVersion.V3),
  /** Changed passwords and roles, second factors, and sessions that end when idle. */
  ACCOUNT_MANAGEMENT(ClusterVersion.V3),
  JOURNAL_LIMIT(ClusterVersion.V3),
  /** Bookings are archived before their event when there are many. */
  EARLY_ARCHIVE(ClusterVersion.V4),
  /** Snapshots have declared tables, and the journal has stable names and order. */
  ROW_TABLES(ClusterVersion.V5),
  /** With the receipts, reports, mail and webhooks that follow it. */
  LEDGER(ClusterVersion.V5),
  /**
   * The log has unfinished payments, and neither a refused order nor an ended hold is booked later.
   */
  FINAL_REFUSALS(ClusterVersion.V5),
  COMPANION_RULE(ClusterVersion.V5),
  /** Events and venues change and are deleted, and best seats follow the positions. */
  CATALOG_CHANGES(ClusterVersion.V5),
  /** A booking has its own address and a link that can end, and an account proves its address. */
  PROVED_ADDRESSES(ClusterVersion.V6),
  /** An endpoint knows since when it takes each type of message. */
  WEBHOOK_TYPE_HISTORY(ClusterVersion.V6),
  /** A hold can be paid after the sale has closed. */
  HONOURED_HOLDS(ClusterVersion.V6),
  /** Mail waits out a quota, and what has failed can be sent again. */
  MAIL_RETRIES(ClusterVersion.V6),
  /** Those who wait, have sent tickets on or lose them get mail too. */
  MAIL_TO_ALL_CONCERNED(ClusterVersion.V6),
  /** A lost dispute counts with what the bank has kept. */
  CORRECTED_LOSSES(ClusterVersion.V6),
  /** Reservations have a contact, change and are paid online, and a group sits together. */
  TELEPHONE_ORDERS(ClusterVersion.V6),
  /**
   * Sales and returns may end any time after the start, and an event from before version 5 sells
   * companion seats alone, as before that version.
   */
  EARLIER_TERMS(ClusterVersion.V6),
  /** FRUEHLING finds the promo code FRÜHLING. */
  LOOSE_CODES(ClusterVersion.V6),
  /** The record of a return or a move says on which terms the ticket was sold. */
  TERMS_OF_RETURNS(ClusterVersion.V6),
  /** Promo codes and corrections at the counter, and the names of tills. */
  TILL(ClusterVersion.V6),
  /** 1,000,000 entries in a waiting room, and 2,000,000 accounts. */
  LARGE_CROWDS(ClusterVersion.V6),
  /** Disputes and ended links are passed on between orders, their parts and exchanges. */
  PASSING_ON(ClusterVersion.V7),
  /** A voucher can get a new code. */
  CODE_VERSIONS(ClusterVersion.V7),
  /** A webhook endpoint knows whether it is older than orders. */
  DATED_ENDPOINTS(ClusterVersion.V7),
  /** An update to all types gives a webhook endpoint the records of orders too. */
  ALL_WEBHOOK_TYPES(ClusterVersion.V8),
  /** An update of the house can name the settings of this version, also to remove them. */
  NEWER_SETTINGS(ClusterVersion.V6),
  /** Users have profiles, and a receipt keeps its buyer for years, also an erased one. */
  CUSTOMERS(ClusterVersion.V7),
  /** A setting of the house. */
  WITHDRAWAL_INSTRUCTIONS(ClusterVersion.V7),
  /** A record with prices says where its booking was sold, and whether to a subscriber. */
  SALES_CHANNELS(ClusterVersion.V7),
  /** Orders make and pay reservations, a move caps their deadlines, and open orders get notices. */
  BILLS(ClusterVersion.V7),
  /**
   * Staff edit a customer and its duplicates as one, a corrected address counts for all of them,
   * and one order pays their reservations.
   */
  ONE_CONTACT(ClusterVersion.V8),
  /** Links are revoked in the system group, and a reservation knows when it closed. */
  ENDED_LINKS(ClusterVersion.V8),
  /**
   * An account's new address waits for its confirmation, ending all links ends its password, a
   * buyer's correction corrects the guest, and a merge lends no address.
   */
  KEPT_ADDRESSES(ClusterVersion.V9),
  /** One order changes or ends all dates of a subscription, and a reserved date keeps its share. */
  REBOOKINGS(ClusterVersion.V8),
  /** A buyer is not mailed when the provider refuses a refund that was sent again. */
  QUIET_RESENDS(ClusterVersion.V8),
  /**
   * An exchange marks its new tickets, and the credit that it makes of tickets that cannot be
   * returned. An order knows the pay link that has made it.
   */
  EXCHANGE_MARKS(ClusterVersion.V8),
  /** An unpaid reservation gets a reminder before its deadline. */
  PAYMENT_REMINDERS(ClusterVersion.V8),
  /** Any payment that staff have recorded can be taken back, and an order can have an invoice. */
  OPEN_AMOUNTS(ClusterVersion.V8),
  /** A kind of ticket is corrected however the ticket was paid, but not in a subscription. */
  KINDS_OF_ALL_SALES(ClusterVersion.V8),
  /** Finance says what a refund at the provider was for, if the order has bought several things. */
  EXPLAINED_REFUNDS(ClusterVersion.V8),
  /** A change may leave money open, and one call settles the balance of a whole purchase. */
  SETTLING(ClusterVersion.V9),
  /** An idle leader writes an entry when an event begins. */
  STARTS_IN_THE_LOG(ClusterVersion.V9),
  /** A subscriber whose night is cancelled can take another one at the same price. */
  MAKE_UPS(ClusterVersion.V9),
  /** A return states its whole refund, also if that takes the place of one by staff that failed. */
  WHOLE_REFUNDS(ClusterVersion.V9),
  /** A refund keeps how much of it a write-off has left out. */
  SHORT_WRITE_OFFS(ClusterVersion.V9),
  /**
   * A ticket names the agreed seat and date that it stands for, a lapsed reservation what has taken
   * it again, and a subscription whom it renews.
   */
  STORED_LINKS(ClusterVersion.V10),
  /** A payment that is entered after its shift's count takes at most what is to pay. */
  BOUNDED_LATE_ENTRIES(ClusterVersion.V10),
  /** A reservation stores who has made it, and a limited key gets links that open one sale. */
  SALE_LINKS(ClusterVersion.V10),
  /** A return or an exchange can pay out at once, and has one mail for all its steps. */
  ONE_MAIL_PER_ACT(ClusterVersion.V10),
  /** A guest remembers the addresses that its mail has left. */
  FORMER_ADDRESSES(ClusterVersion.V11),
  /** Users who are mailed at another user's address lose their links together with that user. */
  SHARED_MAILBOXES(ClusterVersion.V11),
  /** A seat group counts its sales and refusals. */
  SALES_COUNTS(ClusterVersion.V11),
  /** A new event names its plan, and one entry corrects the plan of many events. */
  SHARED_PLANS(ClusterVersion.V12),
  /** Snapshots and digests have one revision for seats in a row that last changed together. */
  REVISION_RUNS(ClusterVersion.V12),
  /** Customers that staff have merged before version 9 no longer share an address. */
  OLD_MERGES_APART(ClusterVersion.V12),
  /** One entry changes all bookings of a night. */
  WHOLE_NIGHTS(ClusterVersion.V12),
  /** The id of an erased stand-in is remembered, so that its purchase can get another customer. */
  ERASED_STAND_INS(ClusterVersion.V12),
  /** The move of a payer's mail leaves the other links of the bill's customer alone. */
  PAYERS_APART(ClusterVersion.V12),
  /** Another customer gets all of a purchase, also what was exchanged from it. */
  WHOLE_HANDOVERS(ClusterVersion.V12),
  /** One address of a user can be erased, while its purchases at other addresses stay. */
  ERASED_ADDRESSES(ClusterVersion.V12),
  /** The ledger records each buyer that is erased. */
  ERASED_BUYERS(ClusterVersion.V12),
  /** The one-time code that turns a second factor on is used up. */
  USED_FIRST_CODES(ClusterVersion.V12),
  /** A refund stays owed if no voucher can take its place, since staff have refunded its money. */
  KEPT_REFUNDS(ClusterVersion.V12),
  /** Any booking can have several payments, not only one of the counter. */
  PAYMENT_ROWS(ClusterVersion.V6);

  private final int since;

  ClusterFeature(int since) {
    this.since = since;
  }

  public boolean isOn(int clusterVersion) {
    return clusterVersion >= since;
  }

  public boolean isOn(Replica<?> group) {
    return isOn(group.clusterVersion());
  }
}
