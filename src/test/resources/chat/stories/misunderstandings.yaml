an event that is not on sale is named, and no other takes its place:
  - { say: "how much is the Tempest?" }
  - { say: "two tickets for Carmen please", hear: ["no event called \"Carmen\"", "Which of these"], never: ["Shall I book"], free: 16 }
  - { say: "the Tempest", hear: ["2 tickets for The Tempest"] }

a rejected event is not chosen:
  - { say: "everything except the Tempest, what is there?", hear: ["Hamlet", "Jazz"], never: ["Tempest"] }
  - { say: "two tickets for Hamlet on 9 January" }
  - { say: "anything but Hamlet", hear: ["Jazz", "Tempest"], never: ["Hamlet:"] }

a rejected booking is not cancelled:
  - { say: "two tickets for Hamlet on 9 January" }
  - { say: "yes" }
  - { say: "one ticket for the jazz evening" }
  - { say: "yes" }
  - { say: "cancel the one that is not Hamlet", hear: ["Cancel An Evening of Jazz"] }

the total is no number of tickets:
  - { say: "two tickets for the Tempest" }
  - { say: "that comes to 90, correct", hear: ["2 tickets", "£90.00"], never: ["at most"], bookings: [] }

a number of other things is no number of tickets:
  - { say: "book tickets for the Tempest", hear: ["How many"] }
  - { say: "order 3 pizzas", hear: ["How many"], never: ["3 tickets"] }
