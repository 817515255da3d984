a yes after another card was chosen only reads back anew:
  - { say: "two tickets for the Tempest", hear: ["Visa ending in 4242"] }
  - { say: "yes", card: pm_amex, hear: ["another card", "American Express ending in 0005", "Shall I book"], bookings: [] }
  - { say: "yes", card: pm_amex, hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a hold that ended while the card was charged offers others:
  - { say: "two tickets for Hamlet on 9 January", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "yes", undone: HOLD_EXPIRED, hear: ["is over", "best I can offer instead", "Shall I book"], bookings: [] }

somebody else's card is no card:
  - { say: "two tickets for the Tempest", card: pm_stolen, hear: ["Which card"], never: ["6666"], bookings: [], free: 14 }

a lost race offers the next best at once:
  - { say: "two tickets for Hamlet on 9 January", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "yes", undone: SEAT_UNAVAILABLE, hear: ["Somebody else", "best I can offer instead", "Shall I book"], bookings: [] }

a declined card, then another:
  - { say: "two tickets for the Tempest", card: pm_poor, hear: ["Shall I book"] }
  - { say: "yes", card: pm_poor, hear: ["declined", "not enough money", "Nothing was charged"], bookings: [] }
  - { say: "book it", hear: ["Visa", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a declined card tried again is asked anew:
  - { say: "two tickets for the Tempest", card: pm_poor, hear: ["Shall I book"] }
  - { say: "yes", card: pm_poor, hear: ["declined"] }
  - { say: "yes", card: pm_poor, hear: ["Shall I book"] }

too many for one person:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", undone: SEAT_LIMIT_PER_USER, hear: ["more tickets for this event"], missing: [quantity] }
  - { say: "one", hear: ["1 ticket"] }

a price that changed is read back anew:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", undone: PRICE_CHANGED, hear: ["price has just changed", "Shall I book"], bookings: [] }

a session that ended:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", undone: SESSION_EXPIRED, hear: ["log in again"] }
  - { say: "yes", hear: ["Shall I book"] }

a reason nobody foresaw:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", undone: MOON_FULL, hear: ["MOON_FULL", "box office"] }

no leader, then yes again:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", undone: NO_LEADER, hear: ["Say yes again"], suggests: ["Yes"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

an answer that got lost, then yes again, books once:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", told_instead: OUTCOME_UNKNOWN, hear: ["Say yes again"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a call that failed altogether is not taken for a no:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", answer_lost: true, hear: ["don't know yet whether it worked"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

nothing is changed while an outcome is open:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", undone: PAYMENT_UNKNOWN, hear: ["no outcome yet"] }
  - { say: "make it three", hear: ["how the last booking ended"], bookings: [] }
  - { say: "what's on", hear: ["Hamlet"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

an open outcome that is left:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", told_instead: OUTCOME_UNKNOWN, hear: ["yes again"] }
  - { say: "stop", hear: ["£90.00 was charged", "I have changed nothing"] }
  - { choose: Cancel the booking, hear: ["Cancel The Tempest"] }
  - { say: "no", hear: ["stays as it is"], bookings: ["tempest:A-3,A-4"] }

the same request again gets the same reply and books once:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", repeat: true, hear: ["Done"], bookings: ["tempest:A-3,A-4"] }
