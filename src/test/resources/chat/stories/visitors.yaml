what visitors ask is answered, or not known:
  - { say: "how long is the Tempest?", hear: ["150 minutes", "22:00"] }
  - { say: "where can I park for the Tempest?", hear: ["under the market square"] }
  - { say: "what time do the doors open for the Tempest?", hear: ["19:30", "ask the people at the box office"], never: ["doors"], rule: hand_over_unknown }

a question during a booking keeps the booking:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "how long does it last?", hear: ["150 minutes", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"] }

in German:
  language: de
  steps:
    - { say: "Wie lange dauert The Tempest?", hear: ["150 Minuten"] }
    - { say: "Gibt es dort einen Parkplatz?", hear: ["under the market square"] }

where the seats are, while a booking waits for a yes:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3 and 4", "Shall I book"] }
  - { say: "ok so where are these seats exactly?", hear: ["row A, seats 3 and 4: in the middle", "row 1 of 2", "Shall I book"], never: ["The Tempest: Sunday"], bookings: [] }
  - { say: "are they on the aisle?", hear: ["None of them is next to an aisle", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"] }
  - { say: "which row is that again?", hear: ["Stalls, row A"] }

where the seats are, in German:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Stalls, Reihe A, Plätze 3 und 4"] }
    - { say: "Wo sind die Plätze denn genau?", hear: ["Reihe A, Plätze 3 und 4: mit Blick zur Bühne in der Mitte", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }
    - { say: "Wie weit ist das von der Bühne?", hear: ["Reihe 1 von 2"], bookings: [] }

whether a refund is possible, before anything is paid:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "do I get my money back or not", hear: ["What you paid goes back", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"] }

what is not known is not answered with something else:
  - { say: "do you sell gift vouchers?", hear: ["You can buy a gift voucher"] }
  - { say: "who wrote the Tempest?", hear: ["ask the people at the box office"], rule: hand_over_unknown }

complaints go to a person:
  - { say: "who can I call", hear: ["0113 496 0000"], never: ["can't do that"] }
  - { say: "the toilets were filthy", hear: ["can't do that here"] }
  - { say: "the sound was so bad yesterday", hear: ["can't do that here"] }

questions about the held seats:
  - { say: "can you hold two seats for the Tempest until tonight?", hear: ["Shall I book"] }
  - { say: "are they next to each other?", hear: ["side by side", "Stalls, row A, seats 3 and 4"] }
  - { say: "how long will you hold them?", hear: ["holding the seats until"], never: ["150 minutes"] }
