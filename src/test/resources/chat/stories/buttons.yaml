the read-back is corrected by pressing, and keeps the rest:
  season: true
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on 10 January", offers: [Kinds of ticket, More or fewer, Another date, Other seats] }
    - { choose: Kinds of ticket, button: [], hear: ["Under 16"], offers: ["1 × Reduced", "2 × Under 16"], lacks: ["3 × Reduced"] }
    - { choose: "1 × Under 16", hear: ["1 × Under 16", "10 January"], never: ["no longer hold"] }
    - { choose: Another date, lacks: ["Thursday 15 January, 19:30", "Saturday 24 January, 19:30", "Saturday 10 January, 19:30"] }
    - { choose: "Saturday 17 January, 19:30", hear: ["1 × Under 16", "2 tickets for Hamlet, Saturday 17 January", "no longer hold"] }
    - { choose: More or fewer }
    - { choose: 3 tickets, hear: ["1 × Under 16", "3 tickets for Hamlet, Saturday 17 January"] }
    - { choose: Kinds of ticket }
    - { choose: "1 × Reduced", hear: ["1 × Under 16", "1 × Reduced"] }
    - { say: "two of them are children", hear: ["2 × Under 16", "1 × Reduced"] }
    - { choose: Kinds of ticket }
    - { choose: All at the full price, hear: ["full-price tickets"], bookings: [] }

other seats by pressing, in German and without a page:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest bitte", lacks: [Kartenarten, Anderer Termin] }
    - { choose: Andere Plätze, free: 14 }
    - { choose: "Circle, Reihe C, Plätze 1 und 2: 50,00 £", hear: ["Plätze 1 und 2", "50,00 £"], free: 14 }
    - { choose: Andere Anzahl }
    - { choose: So lassen, hear: ["Reihe C, Plätze 1 und 2"] }
    - { say: "Ja", bookings: ["tempest:C-1,C-2"] }

a yes to the options books nothing, and neither does a press with a token:
  - { say: "two tickets for the Tempest" }
  - { say: "press:number", press: 1, bookings: [] }
  - { say: "yes", hear: ["Shall I book"], bookings: [] }

a guest's correction replaces the hold at the checkout:
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on Friday", guest_seats: 6, event: hamlet-fri, free: 14 }
    - { choose: Another date, guest_seats: 6 }
    - { choose: "Saturday 10 January, 19:30", guest_seats: 6, link: /events/hamlet-sat/holds/, event: hamlet-fri, free: 16 }

presses that belong to no offer do nothing:
  - { say: "press:number 3", hear: ["I did nothing"] }
  - { say: "press:cancel tempest/b1", hear: ["I did nothing"] }
  - { say: "two tickets for the Tempest" }
  - { say: "press:kinds nothing 99999999999", hear: ["only at the full price"] }
  - { say: "press:seats Z-1", hear: ["Which seats"] }
  - { say: "press:number 99", hear: ["at most 6"], bookings: [] }

after a sale, a wish about the booking gets the booking:
  season: true
  in_page: true
  steps:
    - { say: "three tickets for Hamlet on 10 January" }
    - { say: "Yes", press: 1 }
    - say: "Could we make it the 17th instead?"
      rule: shows_booking
      hear: ["I have changed nothing", "Hamlet, Saturday 10 January"]
      labels: [Cancel the booking, Another date, Return some tickets, Send to a friend, A seat beside, More tickets, Open the booking, Book something else]
    - { say: "we need only 2 tickets for Hamlet now", rule: shows_booking }
    - { say: "two more", rule: shows_booking }
    - { choose: A seat beside }
    - { choose: 2 tickets, hear: ["Beside your seats"] }
    - { say: "never mind", hear: ["nothing was booked or cancelled"] }
    - { say: "2 tickets for Hamlet on 17 January", hear: ["10 January 2026, 19:30, stays as it is", "Shall I book"] }
    - { say: "never mind" }
    - { say: "undo", rule: shows_booking }
    - { choose: Cancel the booking, hear: ["Cancel Hamlet"] }
    - { say: "Yes", press: 1, hear: ["is cancelled"], bookings: [] }

after a list, each booking has a button, in German:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja" }
    - { say: "Eine Karte für Hamlet am Freitag" }
    - { say: "Ja" }
    - { say: "Meine Buchungen", offers: ["Hamlet, 9. Januar", "The Tempest, 1. Februar"] }
    - { say: "Wir kommen lieber an einem anderen Tag", hear: ["nichts geändert", "Welche meinen Sie"] }
    - { choose: "Hamlet, 9. Januar", lacks: [Einzelne zurückgeben] }
    - { choose: Anderer Termin, hear: ["Meine Karten"], never: ["/events/"] }
    - { choose: Etwas anderes buchen, hear: ["An Evening of Jazz"] }

a booking has no button for what it does not allow:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "Yes", press: 1 }
    - { organizer: ends_refunds, event: tempest, other_buys: [A-2, A-5] }
    - { after_minutes: 2, say: "my bookings", labels: [Send to a friend, More tickets, Open the booking, Book something else] }

seats are together only if the shop's search finds them so:
  - { event: tempest, other_buys: [A-3, B-4, C-2], say: "are there 4 seats together for the Tempest?", hear: ["13 free seats", "not side by side"], never: ["Yes"] }
  - { say: "are there 3 seats together for the Tempest?", hear: ["Yes", "can be had side by side"] }
  - { say: "are there 3 seats in the circle for the Tempest?", hear: ["3 free seats in Circle", "not side by side"] }

a kind goes to the wheelchair space, also on another date:
  season: true
  in_page: true
  steps:
    - { say: "a wheelchair space and a companion for Hamlet on 10 January" }
    - { choose: Kinds of ticket, labels: ["1 × Reduced", "1 × Under 16", Leave it as it is] }
    - { choose: "1 × Reduced", button: ["Pay £20.00"], never: ["no longer hold"] }
    - { choose: Another date }
    - { choose: "Saturday 17 January, 19:30", button: ["Pay £20.00"] }

a question in between does not lose the booking:
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on Friday" }
    - { checkout: pays, say: "Could we make it Saturday instead?", hear: ["was charged", "I have changed nothing"], offers: [Another date] }
    - { say: "how much was that?", hear: ["seats 3 and 4 (side by side), £90.00"] }
    - { say: "are there seats left for Hamlet on Saturday?", hear: ["16 free seats"] }
    - { say: "we'd rather go then", rule: shows_booking }
    - { say: "are there seats left for Hamlet on Saturday?" }
    - { say: "two", hear: ["stays as it is", "Shall I book"] }

a declined second order does not take a wish about the first:
  - { say: "two tickets for Hamlet on Friday" }
  - { say: "yes" }
  - { say: "three tickets for the Tempest" }
  - { say: "no", offers: [More or fewer] }
  - { say: "actually could we move Hamlet to Saturday?", rule: shows_booking, hear: ["Friday 9 January"], event: hamlet-sat, free: 16 }
