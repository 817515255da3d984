a number is an order, and a repeated total is none:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "how much is Swan Lake on 6 March?", hear: ["Balcony: £36.00"] }
    - { say: "ok 3 tickets, nothing too expensive", hear: ["3 tickets", "Balcony", "£108.00"] }
    - { say: "that comes to 108, correct", hear: ["£108.00"], never: ["at most"], rule: repeats_amount, bookings: [] }
    - { say: "where are these seats?", hear: ["as you face the stage"], rule: seat_location }
    - { say: "let me ask my wife", hear: ["No hurry"], rule: asks_for_time, bookings: [] }

the way to pay stays in sight:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Zwei Karten für Hamlet am 17. Januar", hear: ["108,00 £"], as: berta, link: /events/hamlet-4/holds/ }
    - { say: "Kann ich mit PayPal zahlen?", hear: ["Debitkarte"], as: berta, link: /events/hamlet-4/holds/ }
    - { say: "was kostet das insgesamt?", hear: ["108,00 £"], as: berta }
    - { say: "ok, wie geht es weiter?", hear: ["an der Kasse", "108,00 £"], as: berta, link: /events/hamlet-4/holds/ }

a code lowers the price that the button pays:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "I have a discount code SPRING, two seats for Hamlet on 17 January", hear: ["SPRING is applied"], button: ["Pay £86.40"] }
    - { say: "yes", hear: ["£86.40 was charged"], press: 1 }

a wrong code is named, and a code alone is asked about:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "where do I put a code?", hear: ["Have a code or voucher?"] }
    - { say: "winter", hear: ["Code WINTER"], suggests: [Code WINTER] }
    - { say: "Code WINTER", hear: ["I'll try the code"] }
    - { say: "two for Hamlet on 17 January", hear: ["couldn't use WINTER"], button: ["Pay £108.00"] }

a code opens the presale of the first night:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "I'd like tickets for A Midsummer Night's Dream", hear: ["only with a presale code"] }
    - { say: "I've got a presale code, it's FRIENDS", hear: ["FRIENDS"] }
    - { say: "2 tickets for opening night", hear: ["FRIENDS is applied", "17 April"], rule: first_or_last_date }

a question about discounts lists only those:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "do pensioners get a discount for Hamlet on 10 January?", hear: ["Reduced: Stalls £40.00"], never: ["£54.00"] }
    - { say: "I'm a student", hear: ["How many"] }
    - { say: "just 1", hear: ["1 × Reduced"], button: ["Pay £40.00"] }

one reduced ticket:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Gibt es Ermäßigung für Hamlet am 22. Januar?", hear: ["Reduced"] }
    - { say: "dann bitte eine ermäßigte Karte", hear: ["1 × Reduced", "40,00 £"] }

a date after a price for a party is an order:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "how much is Alice for 2 adults and 2 kids?", hear: ["Under 16"] }
    - { say: "great, the 5th", hear: ["2 × Under 16", "4 tickets", "5 April"] }

a number is neither an option nor an hour:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "tickets for Swan Lake on 7 March please", hear: ["Which date"] }
    - { say: "two please", hear: ["Which date"], rule: number_is_no_choice }
    - { say: "the evening, 4 tickets", hear: ["4 tickets", "19:30"] }

a question without a question mark changes no seats:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "two for Hamlet on 17 January", hear: ["£108.00"] }
    - { say: "oh wait, is there a student price", hear: ["Reduced: Stalls £40.00"], button: ["Pay £108.00"] }

the point of a date ends no request:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Samstag 4. April, drei Karten", hear: ["3 Karten für Alice", "4. April"] }

both are two of three:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "three for Hamlet on 17 January", hear: ["3 tickets"] }
    - { say: "they're both pensioners", hear: ["2 × Reduced", "3 tickets"] }
    - { say: "do you have something on the end of a row", hear: ["3 tickets"], never: ["minutes"], rule: seat_wish }

the middle price:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "2 mid priced tickets for Earnest on 9 January", hear: ["£28.00 each"], rule: mid_price }

a companion is added:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Einen Rollstuhlplatz für die Zauberflöte am 8. Februar", hear: ["1 Karte"] }
    - { say: "plus eine Begleitperson", hear: ["2 Karten", "Rollstuhl"] }

a sold-out date leads to its waiting list and to other dates:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "Hamlet on the 24th is sold out, any chance of returns?", hear: ["only your email address"], link: /events/hamlet-6/waitlist }
    - { say: "or is there another Saturday?", hear: ["Hamlet"], never: ["Earnest"] }

a yes with a code or a kind is read back again:
  season: true
  steps:
    - { say: "two for Hamlet on 17 January", hear: ["£108.00"] }
    - { say: "yes, with code SPRING", hear: ["£86.40", "Shall I book"], bookings: [] }
    - { say: "yes, one is a child", hear: ["1 × Under 16", "Shall I book"], bookings: [] }
    - { say: "yes, a week earlier", hear: ["Which date of Hamlet"], bookings: [] }
    - { choose: "Saturday 10 January, 19:30", hear: ["1 × Under 16", "10 January", "Shall I book"], bookings: [] }
