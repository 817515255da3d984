a question about another event leaves the booking as it is, and reads it back again:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "How much is a ticket for Hamlet on 9 January?", hear: ["Premium: £45.00", "Back to where we were: 2 tickets for The Tempest", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a question while a number is asked for:
  - { say: "book tickets for the Tempest", hear: ["How many tickets"], missing: [quantity] }
  - { say: "what is your refund policy?", hear: ["goes back", "How many tickets"], missing: [quantity] }
  - { say: "two", hear: ["2 tickets for The Tempest"] }

a question while an event is asked for:
  - { say: "two tickets for Hamlet", hear: ["Which of these"], missing: [event], suggests: ["1", "2"] }
  - { say: "how much is the Tempest?", hear: ["£45.00", "Back to where we were: Which of these", "1. Hamlet: Friday"], missing: [event] }
  - { say: "the second one", hear: ["2 tickets for Hamlet, Saturday 10 January"] }

nonsense in the middle of a form:
  - { say: "book tickets for the Tempest", hear: ["How many tickets"] }
  - { say: "blorp the frumious", hear: ["The Tempest", "ask the people at the box office", "How many tickets"] }
  - { say: "2", hear: ["2 tickets for The Tempest"] }

a look at one's bookings before the yes:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "my bookings", hear: ["no bookings yet", "2 tickets for The Tempest", "Shall I book"] }
  - { say: "yes", bookings: ["tempest:A-3,A-4"] }

a question before a booking is cancelled:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "cancel my booking", hear: ["£90.00 goes back"] }
  - { say: "what's on in London?", hear: ["Hamlet", "Cancel The Tempest", "£90.00 goes back"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["is cancelled"], bookings: [] }

a question after the hold ended says so:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "what's on in London?", after_minutes: 11, hear: ["Hamlet", "time I could hold your seats for is over"], free: 16 }
  - { say: "book it", hear: ["2 tickets for The Tempest", "Shall I book"], free: 14 }
