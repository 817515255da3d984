seats that were read back are held, so nobody else gets them:
  - { say: "two tickets for the Tempest", hear: ["until 00:10"], free: 14 }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"], free: 14 }

a correction lets the old seats go:
  - { say: "two tickets for the Tempest", free: 14 }
  - { say: "no, make it three", hear: ["3 tickets"], free: 13 }
  - { say: "in the circle", hear: ["row C"], free: 13 }

a no lets them go:
  - { say: "two tickets for the Tempest", free: 14 }
  - { say: "no", hear: ["haven't booked"], free: 16, intent: deny }

stop lets them go:
  - { say: "two tickets for the Tempest", free: 14 }
  - { say: "never mind", hear: ["dropped"], free: 16 }

another errand lets them go:
  - { say: "one ticket for the jazz evening" }
  - { say: "yes", bookings: ["jazz:A-3"] }
  - { say: "two tickets for the Tempest", free: 14 }
  - { say: "cancel my tickets for the jazz evening", hear: ["Cancel An Evening of Jazz", "no money to give back"], free: 16 }

a yes after the hold ended books nothing and reads back anew:
  - { say: "two tickets for the Tempest", hear: ["until 00:10"] }
  - { say: "yes", after_minutes: 11, hear: ["time is over", "haven't booked anything", "until 00:21", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a yes after the hold ended, and somebody else was there:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "thanks", after_minutes: 11, hear: ["is over"], never: ["holding"] }
  - { say: "yes", other_buys: [A-4], event: tempest, hear: ["Stalls, row A, seats 5 and 6"], bookings: [] }

a yes in the last moment:
  - { say: "two tickets for the Tempest", hear: ["until 00:10"] }
  - { say: "yes", after_minutes: 9, hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

seats at two prices:
  - { say: "6 tickets for the Tempest", other_buys: [A-1, A-2, A-3, A-4, A-5], event: tempest, hear: ["6 tickets"] }
  - { say: "no, A-6 and C-1 please", hear: ["Stalls, row A, seat 6; Circle, row C, seat 1", "1 at £45.00 and 1 at £25.00", "The total is £70.00"] }

a yes to just what was read back:
  - { say: "two tickets for the Tempest", hear: ["£90.00"] }
  - { say: "yes", token: 1, hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a yes to what was read back before does nothing and says so:
  - { say: "two tickets for the Tempest", hear: ["£90.00"] }
  - { say: "make it three", hear: ["£135.00"] }
  - { say: "yes", token: 2, hear: ["was for an earlier offer", "3 tickets", "Shall I book"], bookings: [] }
  - { say: "yes", token: 1, hear: ["Done"], bookings: ["tempest:A-1,A-2,A-3"] }

a yes to what was dropped:
  - { say: "two tickets for the Tempest", hear: ["£90.00"] }
  - { say: "never mind", hear: ["dropped"] }
  - { say: "yes", token: 2, hear: ["was for an earlier offer"], bookings: [] }

a reset forgets and lets go:
  - { say: "two tickets for the Tempest", free: 14 }
  - { reset: mallory, free: 14 }
  - { reset: anna, free: 16 }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: [] }

a conversation that was silent for long begins anew:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", after_minutes: 61, hear: ["nothing for me to confirm"], bookings: [] }
