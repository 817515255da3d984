# The examples are model-labelled.
the card has the first paragraph, the length, the age and a button for each date:
  season: true
  in_page: true
  steps:
    - say: "When is Hamlet?"
      rule: shows_production
      hear: ["Hamlet: A dead king walks the walls", "185 minutes · ages 12+", "19:30"]
      never: ["bare stage"]
      offers: ["Thursday 8 January, 19:30 · from £27.00", "Saturday 24 January, 19:30 · sold out"]
    - { say: "When does it start?", hear: ["Hamlet", "19:30"], never: ["can't do that", "box office"] }
    - { say: "how long is it?", hear: ["Hamlet lasts 185 minutes"] }
    - { say: "two tickets", hear: ["Hamlet", "Which date"] }

without a page the dates are text:
  - { say: "When is Hamlet?", hear: ["Friday 9 January 2026, 19:30 · from £25.00", "Saturday 10 January"], never: ["ages"], suggests: ["Are there any seats left for Hamlet?"] }

a party gets its sum, and the button keeps the party:
  season: true
  in_page: true
  steps:
    - { say: "how much is Hamlet for two adults and a child?", hear: ["3 tickets (1 × Under 16): Stalls £135.00"], never: ["Reduced"], offers: ["Saturday 10 January, 19:30 · from £67.00"], button: [] }
    - { say: "how much is it for two adults and a child in the balcony?", never: ["Stalls"] }
    - { choose: "Saturday 10 January, 19:30 · £67.00", hear: ["1 × Under 16", "Balcony"], button: ["Pay £67.00"] }

a party gets its sum, in German:
  season: true
  in_page: true
  language: de
  steps:
    - { say: "Was kostet Schwanensee für zwei Erwachsene und ein Kind?", hear: ["3 Karten (1 ×", "180,00 £", "160 Minuten · ab 6 Jahren"], button: [] }

an unmatched message about a production gets its card, but a wish for a person does not:
  season: true
  in_page: true
  steps:
    - { say: "When is Swan Lake?" }
    - { say: "blorp the frumious", hear: ["Swan Lake: A promise", "0113 496 0000"], never: ["can't do that"], link: /contact }
    - { say: "My gift voucher has gone missing", hear: ["can't do that here"], never: ["Swan Lake"], link: /orders }
    - { say: "I want to speak to a person", hear: ["0113 496 0000"], never: ["Swan Lake"] }

the card leaves a read-back as it is:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "When is Hamlet?", hear: ["Saturday 10 January", "Back to where we were"], button: ["Pay £90.00"], free: 14 }

the hours of the box office come without a refusal:
  - { say: "When is the box office open", hear: ["Mon-Fri 10-18"], never: ["can't do that"] }

a month that was talked about takes nothing from the next question:
  season: true
  in_page: true
  steps:
    - { say: "whats on in feb" }
    - { say: "whats the cherry orchard about", hear: ["The estate is to be auctioned"], never: ["can't do that", "box office"] }
    - { say: "how long is it", hear: ["The Cherry Orchard lasts"], never: ["Magic Flute"] }

an unread figure holds nothing, and one button goes on:
  season: true
  in_page: true
  steps:
    - { say: "hamlet sat 17th x2 balcony", hear: ["\"17th\""], button: [], lines: [], missing: [event] }
    - { choose: "Saturday 17 January, 19:30 · £54.00", hear: ["2 tickets for Hamlet, Saturday 17 January", "Balcony"], button: ["Pay £54.00"] }

an order that is read whole reaches its read-back:
  season: true
  in_page: true
  steps:
    - { say: "2 for hamlet saturday 17th", hear: ["2 tickets for Hamlet, Saturday 17 January"], button: ["Pay £108.00"] }
    - { new_talk: true, say: "2 tickets for Alice on 28 March, for me and my 5-year-old", hear: ["2 tickets for Alice"], never: ["not sure"] }

an unread figure settles no date for a later answer:
  - { say: "tickets for hamlet sat 17th circle", hear: ["\"17th\"", "2. Saturday 10 January"], missing: [event] }
  - { say: "two tickets", missing: [event], event: hamlet-sat, free: 16 }

an unread figure withdraws a read-back and keeps its seats:
  - { say: "two tickets for Hamlet on Friday" }
  - { say: "make it sat 17th instead", hear: ["\"17th\""], event: hamlet-fri, free: 14 }
  - { say: "yes", bookings: [], event: hamlet-sat, free: 16 }

a queued order with an unread figure holds nothing:
  - { say: "two tickets for the Tempest and three tickets for Hamlet sat 17th circle", hear: ["\"17th\"", "2 tickets for The Tempest"] }
  - { say: "yes", hear: ["Done", "3 tickets", "Friday 9 January", "Saturday 10 January"], event: hamlet-sat, free: 16 }

a long figure is not repeated whole:
  - { say: "two tickets for the Tempest with 4000056655665556", hear: ["not sure"], never: ["400005"], free: 16 }

a title alone gets the card:
  in_page: true
  steps:
    - { say: "hamlet", rule: shows_production, offers: ["Friday 9 January, 19:30 · from £25.00"] }

a question that the last reply has swayed is read as a first message:
  - { say: "I forgot my password" }
  - { say: "what events can I book", hear: ["Hamlet", "The Tempest"], never: ["can't do that"] }
