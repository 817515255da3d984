two bookings in one message:
  - { say: "2 tickets for the Tempest and 2 for An Evening of Jazz please", hear: ["2 tickets for The Tempest", "Shall I book"] }
  - { say: "yes", hear: ["Done: The Tempest", "the next", "2 tickets for An Evening of Jazz", "Shall I book"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["Done: An Evening of Jazz"], bookings: ["jazz:A-3,A-4", "tempest:A-3,A-4"] }

a cancellation, and a booking instead:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "cancel my Tempest booking and get me two for An Evening of Jazz instead", hear: ["Cancel The Tempest"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["is cancelled", "2 tickets for An Evening of Jazz", "Shall I book"], bookings: [] }

a question beside a booking is answered first:
  - { say: "two tickets for the Tempest, and what is your refund policy?", hear: ["goes back", "2 tickets for The Tempest", "Shall I book"] }

it is what was just booked:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "oh no, wrong day! cancel that please", rule: shows_booking }
  - { say: "cancel it", hear: ["Cancel The Tempest"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["is cancelled"], bookings: [] }

a weekday is one of the event's own:
  - { say: "two tickets for the Tempest on Sunday", hear: ["Sunday 1 February 2026"] }

a day without the event does not drop it:
  - { say: "two tickets for the Tempest on 9 January", hear: ["The Tempest isn't on sale for that day", "1. The Tempest: Sunday 1 February"] }
  - { say: "1", hear: ["2 tickets for The Tempest"] }

the same order for two events:
  - { say: "two tickets each for the Tempest and An Evening of Jazz", hear: ["2 tickets for The Tempest"] }
  - { say: "yes", hear: ["Done", "2 tickets for An Evening of Jazz"] }

several requests at a read-back:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "make it 3 and how long is the show?", hear: ["150 minutes", "3 tickets"] }
  - { say: "yes and also two for Hamlet on Friday", hear: ["Still to come after this: Hamlet, Friday 9 January", "Nothing is booked yet"] }
  - { say: "yes", hear: ["Done: The Tempest", "2 tickets for Hamlet"] }

a question is about the event of the order beside it:
  - { say: "two for the Tempest and is there parking nearby?", hear: ["Parking at Corn Hall", "2 tickets"], never: ["Royal"] }

undoing a booking and ordering another:
  - { say: "two tickets for Hamlet on Friday" }
  - { say: "yes", hear: ["Done"] }
  - { say: "cancel that and book three for the Tempest", hear: ["Which of these shall I cancel"] }
  - { say: "1", hear: ["Cancel Hamlet"] }
  - { say: "yes", hear: ["is cancelled"], bookings: [] }

undoing a booking and ordering another number:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "cancel that and book three instead", rule: shows_booking, free: 14 }
  - { choose: Cancel the booking, hear: ["Cancel The Tempest"] }
  - { say: "yes", hear: ["is cancelled"], bookings: [] }
