# Each story: what is said, and what must be heard. See StoriesTest for the parts of a step.

everything that is on:
  - { say: "What's on?", hear: ["Hamlet: Friday 9 January 2026, 19:30, Royal Theatre, London, from £25.00", "An Evening of Jazz: Friday 16 January 2026, 20:00, Corn Hall, Leeds, free", "The Tempest"], intent: find_events }

what is on in a city:
  - { say: "What is on in Leeds?", hear: ["Jazz", "Tempest"], never: ["Hamlet"], slots: { city: Leeds } }

what is on at a weekend, then another day:
  - { say: "Which shows are there next Saturday?", hear: ["Hamlet", "Saturday 10 January"], never: ["Friday"] }
  - { say: "What about 16 January?", hear: ["Jazz"], never: ["Hamlet"], intent: inform }

nothing that day:
  - { say: "what's on tomorrow", hear: ["nothing on sale then", "1. Hamlet: Friday 9 January"], never: ["Tempest"] }

when something starts:
  - { say: "When does the Tempest start?", hear: ["Sunday 1 February 2026, 19:30"] }

seats left, asked about one of two nights:
  - { say: "Are there any seats left for Hamlet?", hear: ["Which of these", "1. Hamlet: Friday 9", "2. Hamlet: Saturday 10"], missing: [event] }
  - { say: "the second one", hear: ["Hamlet, Saturday 10 January 2026, 19:30: 16 free seats", "Premium: 12 free seats, £45.00 each", "Standard: 4 free seats, £25.00 each"] }

seats left are counted live:
  - { say: "any seats left for hamlet on 9 January?", hear: ["16 free seats"], intent: check_availability }
  - { say: "any seats left for hamlet on 9 January?", other_buys: [A-1, C-2], hear: ["14 free seats", "Premium: 11", "Standard: 3"] }

enough seats, and not enough:
  - { say: "are there five tickets available for the Tempest?", hear: ["Yes", "5 tickets"] }
  - { say: "are there 40 tickets available for the Tempest?", hear: ["not enough for 40 tickets"] }

one seat:
  - { say: "is C-2 free for Hamlet on 9 January", hear: ["Yes, Circle, row C, seat 2"] }
  - { say: "is C-2 available for Hamlet on 9 January", other_buys: [C-2], hear: ["Circle, row C, seat 2 can't be had"] }
  - { say: "is Z-9 available for Hamlet on 9 January", hear: ["no seat Z-9"] }

prices:
  - { say: "How much is a ticket for the Tempest?", hear: ["Premium: £45.00", "Standard: £25.00"], intent: ask_price }

from a price to a booking:
  - { say: "How much is a ticket for the Tempest?", hear: ["£45.00"] }
  - { say: "Two tickets please", hear: ["2 tickets for The Tempest", "£90.00", "Shall I book"] }

a yes to "would you like to book" begins a booking and books nothing:
  - { say: "Are there seats left for the Tempest?", hear: ["Would you like to book?"] }
  - { say: "yes please", hear: ["How many tickets"], missing: [quantity], bookings: [] }
  - { say: "three", hear: ["3 tickets for The Tempest"], bookings: [] }

sold out:
  - { say: "book a ticket for Hamlet on 9 January", other_buys: [A-1, A-2, A-3, A-4, A-5, A-6, B-1, B-2, B-3, B-4, B-5, B-6, C-1, C-2, C-3, C-4], hear: ["sold out", "usher waitlist join hamlet-fri"] }
  - { say: "is hamlet on 9 January sold out?", hear: ["sold out", "waiting list"] }

too few seats, in the pages:
  in_page: true
  steps:
    - { say: "are there four seats left for hamlet on 9 January?", hear: ["Yes"], never: ["waiting list"] }
    - { say: "book four tickets for Hamlet on 9 January", other_buys: [A-1, A-2, A-3, A-4, A-5, A-6, B-1, B-2, B-3, B-4, B-5, B-6, C-1, C-2], hear: ["not enough", "waiting list"], link: /events/hamlet-fri/waitlist }

days that do not suit are left out:
  - { say: "what's on in January except Fridays?", hear: ["Saturday 10 January"], never: ["Friday 9 January", "Jazz"] }
  - { say: "what's on between the 8th and the 9th of January?", hear: ["Friday 9 January"], never: ["Saturday 10 January"] }

periods with one end:
  - { say: "anything before the 10th", hear: ["Friday 9"], never: ["Saturday"] }
  - { say: "what's on after the 16th", hear: ["The Tempest"], never: ["Jazz"] }
  - { say: "what's on from the 10th to the 16th", hear: ["Saturday 10", "Jazz"], never: ["Friday 9"] }
  - { say: "what's on the week after next", hear: ["Jazz"], never: ["Hamlet"] }
  - { say: "Was läuft vor dem 10.?", hear: ["Freitag, 9."], never: ["Samstag"] }
  - { say: "Was läuft übernächste Woche?", hear: ["Jazz"], never: ["Hamlet"] }

a budget narrows the list:
  - { say: "anything under 20 pounds?", hear: ["Jazz"], never: ["Hamlet"] }
