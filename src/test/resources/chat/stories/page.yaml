only the button with the sum pays:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest", button: ["Pay £90.00"], link: /events/tempest/holds/ }
    - { say: "yes", hear: ["press the button"], button: ["Pay £90.00"], bookings: [] }
    - { say: "make it three", button: ["Pay £135.00"] }
    - { say: "Yes", press: 2, hear: ["earlier offer"], button: ["Pay £135.00"], bookings: [] }
    - { say: "Yes", press: 1, hear: ["Done"], button: [], bookings: ["tempest:A-1,A-2,A-3"] }
    - { say: "Yes", press: 2, hear: ["earlier offer"], bookings: ["tempest:A-1,A-2,A-3"] }
    - { say: "cancel my booking", button: ["Cancel and refund £135.00"] }
    - { say: "yes", bookings: ["tempest:A-1,A-2,A-3"] }
    - { say: "Yes", press: 1, hear: ["is cancelled"], bookings: [] }

a buyer without a card pays at the checkout:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest", as: berta, card: none, hear: ["£90.00", "checkout"], link: /events/tempest/holds/ }
    - { say: "yes", as: berta, card: none, link: /events/tempest/holds/, free: 14 }
    - { say: "what's on?", as: berta, card: none, free: 14 }
    - { say: "Which payment methods do you accept?", as: berta, card: none, hear: ["checkout"] }
    - { say: "where do I find my QR code?", as: berta, card: none, hear: ["My tickets"] }
    - { say: "book it", as: berta, card: none, checkout: pays, hear: ["Done"], of: berta, bookings: ["tempest:A-3,A-4"], free: 14 }

a message does not disturb a payment at the checkout:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "make it three", checkout: begins, hear: ["don't pay again"], button: [], link: /events/tempest/holds/, free: 14 }
    - { say: "what's on?", hear: ["Hamlet", "don't pay again"], free: 14 }
    - { say: "thanks", bank: approves, hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

seats at the checkout are given back on request:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest", as: berta, card: none, free: 14 }
    - { say: "never mind", as: berta, card: none, hear: ["given the seats back"], free: 16 }

a saved card that needs authentication goes on at the checkout:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "Yes", press: 1, bank: asks, hear: ["Your bank", "checkout"], link: /events/tempest/holds/, free: 14 }

a declined card leads to the checkout:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest", card: pm_poor }
    - { say: "Yes", press: 1, card: pm_poor, hear: ["not enough money", "checkout"], link: /events/tempest/holds/, free: 14 }

free tickets, in German:
  in_page: true
  language: de
  steps:
    - { say: "Zwei Karten für An Evening of Jazz", as: berta, card: none, button: ["Kostenlose Karten buchen"] }
    - { say: "Ja", press: 1, as: berta, card: none, hear: ["Erledigt", "kostenlos"] }

this show is the one that the page shows:
  in_page: true
  steps:
    - { say: "two tickets for this show", looking_at: tempest, hear: ["2 tickets for The Tempest"] }

the page of a show that is over sells no other show:
  in_page: true
  steps:
    - { say: "two tickets for this show", looking_at: over, hear: ["no longer on sale"], free: 16 }

an order that names no show means the page's, even if that is over:
  in_page: true
  steps:
    - { say: "one ticket please", looking_at: over, hear: ["no longer on sale"], free: 16 }
    - { say: "two tickets for the Tempest", looking_at: over, hear: ["2 tickets for The Tempest"] }
