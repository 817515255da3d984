all at once:
  - { say: "I'd like to book two tickets for the Tempest", hear: ["2 tickets for The Tempest, Sunday 1 February 2026, 19:30, Corn Hall: Stalls, row A, seats 3 and 4", "£45.00 each", "The total is £90.00", "your Visa ending in 4242", "for you until 00:10", "Shall I book"], bookings: [], suggests: ["Yes", "No"], intent: book_tickets }
  - { say: "Yes", intent: affirm, hear: ["Done", "Stalls, row A, seats 3 and 4", "£90.00 was charged", "events/tempest/bookings/b"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: ["tempest:A-3,A-4"] }

piece by piece:
  - { say: "book tickets", hear: ["Which of these"], missing: [event] }
  - { say: "Hamlet", hear: ["1. Hamlet: Friday", "2. Hamlet: Saturday"], never: ["Tempest"], missing: [event] }
  - { say: "on 10 January", hear: ["How many"], missing: [quantity] }
  - { say: "2", hear: ["2 tickets for Hamlet, Saturday 10 January"], slots: { event: events/hamlet-sat } }
  - { say: "ok", hear: ["Done"], bookings: ["hamlet-sat:A-3,A-4"] }

in another order:
  - { say: "4 tickets", hear: ["Which of these"], missing: [event] }
  - { say: "the Tempest please", hear: ["4 tickets for The Tempest", "£180.00"] }

named seats:
  - { say: "book row A seats 1 and 2 for the Tempest", hear: ["Stalls, row A, seats 1 and 2", "£90.00"] }
  - { say: "go ahead", hear: ["Done"], bookings: ["tempest:A-1,A-2"] }

named seats of which one is taken:
  - { say: "book A-1 and A-2 for Hamlet on 9 January", other_buys: [A-2], hear: ["Stalls, row A, seat 2 can't be had", "instead", "Stalls, row A, seats 3 and 4"] }

a seat that is not there:
  - { say: "book Z-9 for the Tempest", hear: ["no seat Z-9"], missing: [seat] }
  - { say: "C-2", hear: ["1 ticket for The Tempest", "Circle, row C, seat 2", "£25.00"] }

a part of the house:
  - { say: "two tickets in the circle for the Tempest", hear: ["Circle, row C, seats 1 and 2", "£50.00"] }

a category:
  - { say: "2 standard tickets for the Tempest", hear: ["Circle, row C, seats 1 and 2", "£50.00"] }

a part of the house with too few seats:
  - { say: "6 tickets in the circle for the Tempest", hear: ["In Circle there are 4 free seats"], missing: [section] }
  - { say: "the stalls then", hear: ["6 tickets", "Stalls, row A, seats 1, 2, 3, 4, 5 and 6"] }

more than allowed:
  - { say: "10 tickets for the Tempest", hear: ["at most 6 tickets"], missing: [quantity] }
  - { say: "six", hear: ["6 tickets"] }

nobody is left a single seat:
  - { say: "3 tickets for the Tempest", hear: ["Stalls, row A, seats 1, 2 and 3"] }

a row:
  - { say: "two tickets in row B for the Tempest", hear: ["Stalls, row B, seats 3 and 4"] }

not side by side:
  - { say: "6 tickets for Hamlet on 9 January", other_buys: [A-3, B-2], hear: ["not all together", "6 tickets"] }

nothing to pay:
  - { say: "two tickets for the jazz evening", card: none, hear: ["nothing to pay"] }
  - { say: "yes", card: none, hear: ["Done"], bookings: ["jazz:A-3,A-4"] }

no card yet:
  - { say: "two tickets for the Tempest", as: berta, card: none, hear: ["Stalls, row A, seats 3 and 4", "until 00:10", "add a card", "£90.00"], free: 14 }
  - { say: "book it", as: berta, card: none, hear: ["add a card"], free: 14 }
  - { say: "never mind", as: berta, card: none, hear: ["dropped"], free: 16 }

the only card is named in the read-back:
  - { say: "two tickets for the Tempest", as: mallory, card: none, hear: ["paid with your Visa ending in 6666", "Shall I book"] }
  - { say: "yes", as: mallory, card: none, hear: ["Done"] }

one of several cards:
  - { say: "two tickets for the Tempest", card: none, hear: ["Stalls, row A, seats 3 and 4", "until 00:10", "1. American Express ending in 0005", "2. Mastercard ending in 9995", "3. Visa ending in 4242"], missing: [choice], suggests: ["1", "2", "3"], free: 14, bookings: [] }
  - { say: "the third one", card: none, hear: ["paid with your Visa ending in 4242", "Shall I book"], free: 14, bookings: [] }
  - { say: "make it three", card: none, hear: ["3 tickets", "Visa ending in 4242", "Shall I book"], free: 13 }
  - { say: "yes", card: none, hear: ["Done"], bookings: ["tempest:A-1,A-2,A-3"] }

a question while a card is chosen:
  - { say: "two tickets for the Tempest", card: none, hear: ["Which card"], free: 14 }
  - { say: "what is your refund policy?", card: none, hear: ["goes back", "Which card"], missing: [choice], free: 14 }
  - { say: "1", card: none, hear: ["American Express ending in 0005", "Shall I book"] }

a card is named instead of its number in the list, and another one instead of a yes:
  - { say: "two tickets for the Tempest", card: none, hear: ["Which card"], free: 14 }
  - { say: "my card ending in 4242", card: none, intent: inform, hear: ["Visa ending in 4242", "Shall I book"], free: 14 }
  - { say: "no, the Amex please", card: none, intent: inform, hear: ["American Express ending in 0005", "Shall I book"], free: 14, bookings: [] }
  - { say: "make it three", card: none, hear: ["3 tickets", "American Express ending in 0005"], free: 13 }
  - { say: "with my Visa 4242", card: none, hear: ["3 tickets", "Visa ending in 4242"], free: 13 }
  - { say: "yes", card: none, hear: ["Done"], bookings: ["tempest:A-1,A-2,A-3"] }

a card that the speaker does not have:
  - { say: "two tickets for the Tempest", hear: ["Visa ending in 4242"], free: 14 }
  - { say: "use my card 1234", card: none, hear: ["no such card", "Which card", "1. American Express ending in 0005"], free: 14, bookings: [] }
  - { say: "American Express", card: none, hear: ["American Express ending in 0005", "Shall I book"], free: 14 }

the only card whatever is named:
  - { say: "two tickets for the Tempest", as: mallory, card: none, hear: ["Visa ending in 6666"] }
  - { say: "my card 4242", as: mallory, card: none, hear: ["no such card", "Visa ending in 6666", "Shall I book"] }

a card that is named when the seats are no longer held:
  - { say: "two tickets for the Tempest", hear: ["Visa ending in 4242"], free: 14 }
  - { say: "the one ending in 0005", card: none, after_minutes: 11, hear: ["I looked again", "American Express ending in 0005", "Shall I book"], free: 14 }

a card matters only while one can be chosen:
  - { say: "two tickets for the jazz evening", hear: ["nothing to pay"] }
  - { say: "my card 4242", never: ["no such card", "4242"], bookings: [] }

neither card after all:
  - { say: "two tickets for the Tempest", card: none, hear: ["Which card"], free: 14 }
  - { say: "never mind", card: none, hear: ["dropped"], free: 16 }

a card that is declined is not taken again unasked:
  - { say: "two tickets for the Tempest", card: none, hear: ["Which card"] }
  - { say: "2", card: none, hear: ["Mastercard ending in 9995"] }
  - { say: "yes", card: none, hear: ["declined"], bookings: [] }
  - { say: "book it", card: none, hear: ["Which card"], bookings: [] }
  - { say: "3", card: none, hear: ["Visa ending in 4242"] }
  - { say: "yes", card: none, hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

help on the way does not disturb:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "what is your refund policy?", hear: ["goes back"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

people are counted:
  - { say: "2 adults and 2 kids for the Tempest", hear: ["4 tickets"] }
  - { say: "no" }
  - { say: "tickets for the Tempest for me, my wife and our three kids", hear: ["5 tickets"] }
  - { say: "no" }
  - { say: "2 tickets for the Tempest for my wife and me", hear: ["2 tickets"] }

people without a number are asked for:
  - { say: "tickets for the Tempest for me and the kids", missing: [quantity] }
