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

a title that is named in doubt becomes the subject:
  season: true
  in_page: true
  steps:
    - { say: "Hamlet" }
    - { say: "hmm, Swan Lake maybe", hear: ["Swan Lake: A promise"], never: ["No hurry"] }
    - { say: "Earnest perhaps", hear: ["Two bachelors"], never: ["No hurry"] }
    - { say: "two for saturday", hear: ["Earnest"], never: ["Hamlet"], lines: [] }

a visitor whose bookings cannot be seen gets the card, and its production stays:
  season: true
  in_page: true
  steps:
    - { say: "thinking about Swan Lake for our 30th anniversary", as: visitor, hear: ["Swan Lake: A promise", "unless you log in"], link: /find-tickets, offers: ["Friday 6 March, 19:30 · from £36.00"] }
    - { say: "who is in it", as: visitor, hear: ["Swan Lake: A promise"], never: ["can't do that", "Hamlet"] }
    - { say: "somewhere nice for us two", as: visitor, hear: ["Swan Lake: A promise"], never: ["can't do that", "Hamlet"] }
    - { say: "one more, please", as: visitor, hear: ["Swan Lake: A promise"], never: ["can't do that", "Hamlet"] }
    - { say: "how much is it?", as: visitor, hear: ["Swan Lake: A promise"], never: ["can't do that", "Hamlet"] }

a visitor with tickets hears the start once, and how to find the tickets:
  season: true
  in_page: true
  steps:
    - { say: "I've got tickets for Swan Lake, when does it start?", as: visitor, hear: ["14:30 / 19:30", "unless you log in"], never: ["£36.00\nI can't see"], link: /find-tickets }
    - { say: "is there an interval?", as: visitor, hear: ["two intervals"], never: ["Hamlet"] }

a visitor with tickets hears when the doors open, in German:
  season: true
  in_page: true
  language: de
  steps:
    - { say: "Ich habe schon Karten für Hamlet, wann ist denn Einlass?", as: visitor, hear: ["18:45", "Ohne Anmeldung"], link: /find-tickets }

a party that is named in a question stays in the order:
  season: true
  in_page: true
  steps:
    - { say: "I need tickets for Swan Lake" }
    - { say: "how much is it for 3 people", hear: ["3 tickets: Stalls £216.00"], never: ["Back to"], missing: [event] }
    - { choose: "Saturday 7 March, 14:30 · from £108.00", button: ["Pay £216.00"] }

a question about the production of an order gets the order's card:
  season: true
  in_page: true
  steps:
    - { say: "two seats for Hamlet", hear: ["2 tickets: Stalls £108.00"] }
    - { say: "how much would that be", hear: ["2 tickets: Stalls £108.00", "Which date"], never: ["Back to", "Wheelchair", "January 2026"], offers: ["Thursday 8 January, 19:30 · from £54.00"] }
    - { say: "how long is it?", hear: ["185 minutes", "Which date"], never: ["Back to"], offers: ["Thursday 8 January, 19:30 · from £54.00"] }
    - { say: "how long is Swan Lake?", hear: ["160 minutes", "Back to where we were: Hamlet"] }
    - { say: "the second", hear: ["2 tickets for Hamlet, Saturday 10 January"] }

without a page the order's card has numbered dates:
  season: true
  steps:
    - { say: "two seats for Hamlet" }
    - { say: "how much is it for 3 people", hear: ["3 tickets: Stalls £162.00", "2. Saturday 10 January"], never: ["Back to"], missing: [event] }
    - { say: "2", hear: ["3 tickets for Hamlet, Saturday 10 January"] }

a weekday keeps the party's sum:
  season: true
  in_page: true
  steps:
    - { say: "how much is Alice for two adults and two kids" }
    - { say: "a sunday would suit us best", hear: ["4 tickets (2 × Under 16): Premium £66.00"], labels: ["Sunday 29 March, 15:00 · from £32.00", "Sunday 5 April, 15:00 · from £32.00"] }

a date's button keeps the named seats:
  season: true
  in_page: true
  steps:
    - { say: "book Stalls row B seats 3 and 4 for Hamlet" }
    - { choose: "Thursday 8 January, 19:30 · £108.00", hear: ["row B, seats 3 and 4"] }

an answer about one production offers its dates:
  season: true
  in_page: true
  steps:
    - { say: "tell me more about Hamlet", hear: ["bare stage"], offers: ["Thursday 8 January, 19:30 · from £27.00"] }
    - { say: "is Alice all right for a 6 year old?", hear: ["ages 4 and up"] }
    - { choose: "Sunday 29 March, 15:00 · from £11.00", missing: [quantity] }

a question for a kind of ticket stays with the production:
  season: true
  in_page: true
  steps:
    - { say: "Hamlet" }
    - { say: "is there anything for pensioners?", hear: ["Hamlet", "Reduced: Stalls £40.00"], never: ["Swan Lake"] }
    - { say: "do pensioners get a discount?", hear: ["Reduced: Stalls £40.00"] }
    - { say: "any shows for teenagers?", hear: ["Swan Lake"] }

an order with a budget gets its sum:
  season: true
  in_page: true
  steps:
    - { say: "I have 55 quid for The Cherry Orchard, is that enough for three of us", hear: ["3 tickets:", "Economy £51.00"], lines: [] }

a question that fits several productions is about the held one:
  season: true
  in_page: true
  steps:
    - { say: "two tickets for Earnest on 16 January" }
    - { say: "ok wait, is it funny", hear: ["Oscar Wilde"], never: ["Cherry Orchard"], bookings: [] }
    - { new_talk: true, say: "two tickets for Earnest on 23 January", card: none, as: berta }
    - { say: "hang on is it funny", card: none, as: berta, hear: ["Oscar Wilde"], never: ["Cherry Orchard"] }

a number that counts only some of the party is asked for again:
  season: true
  in_page: true
  steps:
    - { say: "My son turns 8 and I want to take him and 4 friends to Alice in Wonderland", never: ["4 tickets"] }
    - { choose: "Saturday 28 March, 11:00 · from £11.00", missing: [quantity], lines: [] }

a party above the limit hears it with the card:
  season: true
  in_page: true
  steps:
    - { say: "28 pupils for Hamlet", hear: ["A dead king", "at most 10 tickets"], missing: [quantity] }
    - { say: "what does that come to", hear: ["28 tickets", "at most 10 tickets"], never: ["Back to"] }

a wheelchair that is named after the card stays in the order:
  season: true
  in_page: true
  steps:
    - { say: "The Magic Flute" }
    - { say: "my father uses a wheelchair" }
    - { say: "when is the Magic Flute on?" }
    - { choose: "Friday 30 January, 19:00 · from £39.00", missing: [quantity] }
    - { choose: "2 tickets", hear: ["Room for a wheelchair"] }

a question about the house wishes for no wheelchair place:
  season: true
  in_page: true
  steps:
    - { say: "The Magic Flute" }
    - { say: "is the theatre wheelchair accessible?", hear: ["Level access"] }
    - { choose: "Friday 30 January, 19:00 · from £39.00", missing: [quantity] }
    - { choose: "2 tickets", hear: ["2 tickets for The Magic Flute"], never: ["wheelchair"] }

a bare number in a question is no party:
  season: true
  in_page: true
  steps:
    - { say: "my niece just turned 5, would she sit through Alice?", hear: ["Follow the rabbit"], never: ["5 tickets"] }
    - { choose: "Saturday 28 March, 11:00 · from £11.00", missing: [quantity], lines: [] }
    - { new_talk: true, say: "My daughter just turned 7, would she enjoy Swan Lake?", hear: ["Swan Lake"], never: ["7 tickets"] }
    - { choose: "Friday 6 March, 19:30 · from £36.00", missing: [quantity], lines: [] }

a question about reductions orders none, and gets them beside the sum:
  season: true
  in_page: true
  steps:
    - { say: "The Cherry Orchard" }
    - { say: "there are 6 of us, any concessions?", hear: ["Reduced: Premium", "6 tickets: Premium £204.00"] }
    - { say: "6 of us, do you have a group rate?", hear: ["Reduced: Premium", "6 tickets: Premium £204.00"] }
    - { choose: "Thursday 19 February, 20:00 · from £102.00", hear: ["6 tickets for The Cherry Orchard", "full-price"], never: ["× Reduced"] }

a reduced ticket that is counted in a question stays in the sum:
  season: true
  in_page: true
  steps:
    - { say: "how much is Hamlet for 4 people, two of them reduced?", hear: ["4 tickets (2 × Reduced)"] }

an order and a question about its prices get one card:
  season: true
  in_page: true
  steps:
    - { say: "The Cherry Orchard for 6, is there a group rate", hear: ["Reduced: Premium", "6 tickets: Premium £204.00"], never: ["like?\nThe Cherry Orchard"], missing: [event] }
    - { choose: "Thursday 19 February, 20:00 · from £102.00", hear: ["6 tickets for The Cherry Orchard"], never: ["× Reduced"] }

a title gets its card beside words that only resemble a request:
  season: true
  in_page: true
  steps:
    - { say: "Our book group is reading Chekhov and we'd love to come to the Cherry Orchard", hear: ["The estate is to be auctioned"], never: ["can't do that"] }
    - { new_talk: true, say: "Hello, would they sit through Alice?", hear: ["Follow the rabbit"], never: ["Choose an event"] }

a party gets its sum before the sale opens:
  season: true
  in_page: true
  steps:
    - { say: "how much is A Midsummer Night's Dream for a family of 3?", hear: ["3 tickets: Stalls £144.00", "on sale from"], never: ["Wheelchair"], lines: [] }
