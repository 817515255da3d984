a kept fee is named, and not promised:
  - { organizer: keeps_fee, say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", hear: ["£86.00 goes back", "Fees of £4.00 are not refunded"] }
  - { say: "yes", hear: ["£86.00"], never: ["£90.00"], bookings: [] }

after a return, only the tickets that are left count:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { returns: A-3, say: "my bookings", hear: ["19:30: Stalls, row A, seat 4, £45.00, confirmed"], never: ["Stalls, row A, seat 3", "£90.00"] }
  - { say: "cancel my booking", hear: ["Stalls, row A, seat 4", "£45.00 goes back"], never: ["Stalls, row A, seat 3"] }

a booking that was exchanged is not called cancelled:
  - { say: "one ticket for the Tempest" }
  - { say: "yes", bookings: ["tempest:A-3"] }
  - { exchanges: A-3, say: "my bookings", hear: ["exchanged at the box office for booking", "row B, seat 1"], never: ["cancelled"] }

a return between the question and the yes:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking", hear: ["£90.00"] }
  - { returns: A-3, say: "yes", hear: ["has changed", "£45.00"], bookings: ["tempest:A-4"] }

some tickets are never the whole booking:
  - { say: "three tickets for the Tempest" }
  - { say: "yes" }
  - { say: "return one of my tickets", hear: ["usher return events/tempest/bookings/"], never: ["Cancel The Tempest"] }
  - { say: "yes", hear: ["nothing for me to confirm"], free: 13 }
  - { say: "I want to give back two tickets for the Tempest", hear: ["usher return"], free: 13 }
  - { say: "cancel seat A-3", hear: ["usher return"] }
  - { say: "cancel some of my tickets", hear: ["usher return"] }
  - { say: "yes", free: 13 }

some tickets of one of two bookings:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { after_minutes: 1, say: "two tickets for Hamlet on Friday" }
  - { say: "yes" }
  - { say: "return one of my tickets", hear: ["Which of these"] }
  - { say: "the second", hear: ["usher return events/tempest/"] }
  - { say: "yes", free: 14 }
  - { say: "cancel one of my bookings", hear: ["Which of these"] }
  - { say: "the second", hear: ["Cancel The Tempest"] }

eine Karte zurück, in der Seite:
  language: de
  in_page: true
  steps:
    - { organizer: keeps_fee, say: "Zwei Karten für The Tempest bitte" }
    - { say: "Ja", press: 1, bookings: ["tempest:A-3,A-4"] }
    - { say: "Ich möchte eine meiner Karten zurückgeben", hear: ["Seite der Buchung"], button: [], link: /events/tempest/bookings/ }
    - { say: "Buchung stornieren", hear: ["86,00 £ gehen", "Gebühren von 4,00 £"] }

a throttled call is not the outcome of the order:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", undone: PAYMENT_THROTTLED, hear: ["Too many of your cards"], never: ["Nothing was charged"], free: 14 }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }
