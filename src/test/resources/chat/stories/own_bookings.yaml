none yet:
  - { say: "my bookings", hear: ["no bookings yet"], intent: my_bookings }
  - { say: "cancel my booking", hear: ["no booking that could be cancelled"], intent: cancel_booking }

one, listed and cancelled:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "show my bookings", hear: ["The Tempest, Sunday 1 February 2026, 19:30: Stalls, row A, seats 3 and 4 (side by side), £90.00, confirmed"] }
  - { say: "cancel my booking", hear: ["Cancel The Tempest", "Stalls, row A, seats 3 and 4", "£90.00 goes back"], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["is cancelled", "£90.00"], bookings: [] }
  - { say: "show my bookings", hear: ["cancelled"] }
  - { say: "any seats left for the Tempest?", hear: ["16 free seats"] }

the same seats again after cancelling are a new booking:
  - { say: "book A-1 for the Tempest" }
  - { say: "yes", bookings: ["tempest:A-1"] }
  - { say: "cancel my booking" }
  - { say: "yes", hear: ["cancelled"], bookings: [] }
  - { say: "book A-1 for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-1"] }

kept after all:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", hear: ["Cancel The Tempest"] }
  - { say: "no", hear: ["stays as it is"] }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: ["tempest:A-3,A-4"] }

which of two, by number:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "one ticket for the jazz evening" }
  - { say: "yes", bookings: ["jazz:A-3", "tempest:A-3,A-4"] }
  - { say: "cancel my booking", hear: ["Which of these shall I cancel", "1. ", "2. "], missing: [choice] }
  - { say: "the jazz one", hear: ["Cancel An Evening of Jazz"] }
  - { say: "yes please", hear: ["cancelled"], bookings: ["tempest:A-3,A-4"] }

which of two, named at once:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "one ticket for the jazz evening" }
  - { say: "yes" }
  - { say: "cancel my tickets for the Tempest", hear: ["Cancel The Tempest"] }
  - { say: "yes", bookings: ["jazz:A-3"] }

which of two, and then never mind:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "one ticket for the jazz evening" }
  - { say: "yes" }
  - { say: "I'd like a refund", hear: ["Which of these"] }
  - { say: "the first one", hear: ["Cancel "] }
  - { say: "never mind", hear: ["dropped"] }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: ["jazz:A-3", "tempest:A-3,A-4"] }

too late to cancel:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", hear: ["Cancel The Tempest"] }
  - { say: "yes", undone: REFUND_WINDOW_CLOSED, hear: ["too late"], bookings: ["tempest:A-3,A-4"] }

a cancellation whose answer got lost is asked again:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", hear: ["Cancel The Tempest"] }
  - { say: "yes", told_instead: OUTCOME_UNKNOWN, hear: ["Say yes again"], bookings: [] }
  - { say: "yes", hear: ["is cancelled"], bookings: [] }

a ticket that was used at the door is not given back:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", comes_in: A-3, hear: ["already been used", "box office"], never: ["Cancel The Tempest"] }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: ["tempest:A-3,A-4"] }

somebody comes in between the question and the yes:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", hear: ["Cancel The Tempest"] }
  - { say: "yes", comes_in: A-4, hear: ["already been used"], bookings: ["tempest:A-3,A-4"] }

a payment that could not be taken is no cancellation:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", capture_fails: true, hear: ["declined"], bookings: [] }
  - { say: "show my bookings", hear: ["the payment failed, nothing is booked"], never: ["cancelled"] }
