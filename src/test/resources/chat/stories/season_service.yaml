advice leads to the booking:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on 17 January", hear: ["£108.00"] }
    - { say: "yes", hear: ["Done"], press: 1 }
    - { say: "what time does it start again?", hear: ["17 January"], never: ["Swan Lake", "How many"], reset: anna }
    - { say: "I haven't received the email", hear: ["spam"], link: /find-tickets }
    - { say: "I think I typed the wrong address", hear: ["Wrong address?"], never: ["Tern Quay"], link: /events/hamlet-4/bookings/ }
    - { say: "can I give my ticket to my sister?", hear: ["Send to a friend"], never: ["picture"], link: /events/hamlet-4/bookings/ }
    - { say: "I booked for the wrong night, can I change to the Thursday?", offers: [Another date], hear: ["I have changed nothing"] }
    - { say: "I need to return one of my two tickets", hear: ["Return this ticket"], button: [] }

passing tickets on or returning one is no cancellation:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Zwei Karten für Hamlet am 17. Januar", hear: ["108,00 £"] }
    - { say: "Ja", hear: ["108,00 £"], press: 1 }
    - { say: "Ich kann leider doch nicht kommen. Kann meine Kollegin die Karten übernehmen?", hear: ["An jemanden senden"], reset: anna, button: [] }
    - { say: "kann ich eine Karte zurückgeben?", hear: ["Diese Karte zurückgeben"], button: [] }

a cancelled date:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "I had tickets for Hamlet on the 15th, I heard it's been cancelled?", hear: ["is cancelled"], as: visitor }
    - { say: "do I need to do anything to get my refund", hear: ["without anybody having to ask"], as: visitor }

answers that are the same for everybody:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "do I need an account to buy?", hear: ["as a guest"] }
    - { say: "does she need her own ticket?", hear: ["admits one person"] }
    - { say: "how long does a refund take?", hear: ["five to ten working days"] }
    - { say: "can I reserve tickets and pay later", hear: ["pay when you book", "0113 496 0000"] }
    - { say: "what happens if it's cancelled?", hear: ["refunded in full"] }
    - { say: "can I pick the seats myself?", hear: ["on the map"] }
