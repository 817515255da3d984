an ordinal alone chooses from the list:
  - { say: "Was läuft?", hear: ["Hamlet"] }
  - { say: "das Vierte", hear: ["The Tempest"], never: ["Hamlet"] }
  - { say: "nein, das Zweite", hear: ["Samstag"], never: ["Freitag"] }
  - { say: "zwei Karten", hear: ["2 Karten für Hamlet, Samstag"] }

one is no number after a day:
  - { say: "two tickets for Hamlet", hear: ["Which of these"] }
  - { say: "the saturday one", hear: ["2 tickets for Hamlet, Saturday"] }

it is the event that was asked about, then the one that was booked:
  - { say: "how long is the Tempest?", hear: ["150 minutes"] }
  - { say: "two tickets for it", hear: ["2 tickets for The Tempest"] }
  - { say: "yes", hear: ["Done"] }
  - { say: "when does it start?", hear: ["The Tempest"], never: ["Hamlet"] }
  - { say: "can I get one more ticket?", rule: shows_booking }
  - { choose: A seat beside }
  - { choose: 1 ticket, hear: ["1 ticket for The Tempest"] }

a booking by its place in the list, and only as a whole:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", hear: ["Done"] }
  - { after_minutes: 1, say: "two tickets for Hamlet on Friday", hear: ["Shall I book"] }
  - { say: "yes", hear: ["Done"] }
  - { say: "my bookings", hear: ["Hamlet"] }
  - { say: "cancel the second one", hear: ["Cancel The Tempest"] }
  - { say: "do I get everything back?", hear: ["What you paid"] }
  - { say: "yes but only one of them", hear: ["only a whole booking", "Nothing is cancelled"] }

that is the only event listed:
  - { say: "what's on in February?", hear: ["The Tempest"] }
  - { say: "how long is that?", hear: ["The Tempest lasts"], never: ["Hamlet"] }
