# The examples are model-labelled.
what is not matched leads to the contact page and the telephone:
  in_page: true
  steps:
    - { say: "blorp the frumious", hear: ["can't do that here", "0113 496 0000"], link: /contact, suggests: ["What's on?", "My bookings"], rule: hand_over_unmatched }

a hand-over keeps the hold and its read-back:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "My gift voucher has gone missing", hear: ["can't do that here", "2 tickets for The Tempest"], link: /orders, button: ["Pay £90.00"], free: 14 }
    - { say: "yes", press: 1, bookings: ["tempest:A-3,A-4"] }

a hand-over keeps the open question:
  in_page: true
  steps:
    - { say: "book tickets for the Tempest", suggests: ["1 ticket", "2 tickets"] }
    - { say: "blorp the frumious", hear: ["The Tempest", "ask the people at the box office", "How many tickets"], missing: [quantity], suggests: ["2 tickets"] }
    - { say: "2 tickets", button: ["Pay £90.00"] }

an answer that is given twice in a row ends with the box office:
  in_page: true
  steps:
    - { say: "can I pay with a gift voucher?", hear: ["Up to five"] }
    - { say: "how do I redeem a gift voucher?", hear: ["Up to five", "0113 496 0000"], never: ["can't do that"], link: /vouchers }
    - { say: "What is your privacy policy?", hear: ["card numbers"] }
    - { say: "can you repeat that?", hear: ["card numbers"], never: ["box office"] }

the state of a payment is told as often as it is asked for:
  - { say: "has the payment worked?", hear: ["no unfinished payment"] }
  - { say: "has the payment worked?", hear: ["no unfinished payment"] }

the buyer's own thing gets no standard text:
  in_page: true
  season: true
  steps:
    - { say: "The box office is holding seats for me. Where do I pay?", hear: ["can't do that here", "0113 496 0000"], never: ["once I hold seats"], link: /bookings, rule: hand_over_particular }
    - { say: "I am a subscriber and got a letter about the renewal", hear: ["can't do that here"], never: ["£185.00", "account"], link: /subscriptions }
    - { say: "My gift voucher has gone missing", hear: ["can't do that here"], never: ["Up to five"], link: /orders }

the buyer's own thing, in German:
  in_page: true
  season: true
  language: de
  steps:
    - { say: "Die Kasse hat Plätze für mich reserviert. Wo bezahle ich?", hear: ["Das kann ich hier nicht", "0113 496 0000"], link: /bookings }
    - { say: "Mein Gutschein ist weg", hear: ["Das kann ich hier nicht"], never: ["Bis zu fünf"], link: /orders }
    - { say: "Habt ihr auch Abos?", hear: ["Vier Klassiker"] }

a topic is a note before the read-back:
  in_page: true
  season: true
  steps:
    - { say: "A pair for the Mozart on 1 February and a 50 euro voucher as well", hear: ["You can buy a gift voucher", "2 tickets for The Magic Flute"], link: /vouchers }

a topic is a note before the read-back, in German:
  in_page: true
  season: true
  language: de
  steps:
    - { say: "Zweimal den Mozart am 1. Februar und dazu einen Gutschein über 50 Euro", hear: ["Geschenkgutschein kaufen", "2 Karten für Die Zauberflöte"], link: /vouchers }

a question about paying does not replace the order beside it:
  - { say: "two tickets for the Tempest, where do I pay?", hear: ["2 tickets for The Tempest"], free: 14 }

a topic does not replace a wish without a number:
  - { say: "I'd like tickets for the Tempest and a gift voucher", hear: ["gift voucher", "How many tickets"], missing: [quantity] }

a request that waits is not named by its intent:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "two tickets for Hamlet on 9 January and cancel my Tempest booking", hear: ["the rest of your message"], never: ["get the money back"] }

a follow-up about the buyer's own thing is handed over too:
  in_page: true
  language: de
  steps:
    - { say: "Ich habe telefonisch Karten zurücklegen lassen, bis wann muss ich die abholen?", link: /bookings }
    - { say: "und wie bezahle ich die", hear: ["Das kann ich hier nicht"], never: ["sobald ich"], link: /bookings }
    - { say: "Meine Buchungen", hear: ["keine Buchungen"] }

the date or number of a topic is not that of the order:
  season: true
  steps:
    - { say: "Could I get 4 seats for Earnest on the 16th and put it on a gift card I got for xmas", hear: ["4 tickets", "16 January"], never: ["leaves out"] }

single seats that are asked for one by one add up:
  season: true
  steps:
    - { say: "I need one wheelchair space and a seat for my carer for the Magic Flute on 30 January", hear: ["2 tickets"] }

an unclear wish to cancel is read back:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "ah sorry my wife's working that night. can I cancel", hear: ["Cancel The Tempest"], bookings: ["tempest:A-3,A-4"] }

an order that waits is for the event that was asked about:
  season: true
  language: de
  steps:
    - { say: "Wir wollen mit einer Schulklasse kommen, 28 Kinder, gibt es da Gruppenpreise?" }
    - { say: "für Alice", hear: ["Alice in Wonderland", "28 Karten (28 × Under 16): Premium 308,00 £"], never: ["Hamlet"] }

the deadline of a renewal is not that of returns:
  in_page: true
  season: true
  steps:
    - { say: "got a letter saying my subscription seats are up for renewal, do I need to do anything?", link: /subscriptions }
    - { say: "what's the deadline", hear: ["can't do that here"], never: ["return"], link: /subscriptions }

a person is no ticket:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "I was charged twice for my tickets last week", hear: ["ask the box office"] }
    - { say: "I booked on my laptop, not here. I want to speak to a person", hear: ["can't do that here"], never: ["Hamlet"] }

held seats can always be given back:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "4 seats for the Cherry Orchard on 21 February", as: berta, hear: ["4 tickets"] }
    - { say: "no, I don't want them, release the seats", as: berta, suggests: ["Never mind"], never: ["All right"] }
    - { say: "can I hire the foyer?", as: berta, suggests: ["Never mind"], hear: ["ask the people at the box office"], link: /contact }
    - { say: "Never mind", as: berta, never: ["holding"] }

a question about the house is no wish for the wheelchair space that is held:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "two seats for Hamlet on 17 January, one for a wheelchair", as: berta, hear: ["row K"] }
    - { say: "Is there a disabled toilet near those seats?", as: berta, never: ["best fit"], hear: ["box office"] }
