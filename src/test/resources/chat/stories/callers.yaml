a visitor asks, and goes on with a session:
  in_page: true
  steps:
    - { say: "what's on?", as: visitor, hear: ["Hamlet", "The Tempest"] }
    - { say: "how much is the Tempest?", as: visitor, hear: ["£45.00"] }
    - { say: "my bookings", as: visitor, hear: ["unless you log in"] }
    - { say: "did my payment go through?", as: visitor, hear: ["unless you log in"] }
    - { say: "two tickets please", as: visitor, wants_seats: 2, hear: ["log in"], free: 16 }
    - { say: "two tickets please", button: ["Pay £90.00"], free: 14 }
    - { say: "Yes", press: 1, as: visitor, hear: ["another user"], bookings: [] }

a guest holds only what was counted, and pays at the checkout:
  in_page: true
  steps:
    - { say: "three tickets for the Tempest", as: berta, guest_seats: 2, wants_seats: 3, free: 16 }
    - { say: "three tickets for the Tempest", as: berta, guest_seats: 3, button: [], link: /events/tempest/holds/, free: 13 }
    - { say: "Yes", as: berta, guest_seats: 0, link: /events/tempest/holds/, of: berta, bookings: [], free: 13 }

an unproved account pays by saved card, within the limits of its network:
  - { say: "two tickets for the Tempest", unproved: true, guest_seats: 0, wants_seats: 2 }
  - { say: "two tickets for the Tempest", unproved: true, guest_seats: 2, hear: ["Shall I book"] }
  - { say: "yes", unproved: true, guest_seats: 0, cards_blocked: true, hear: ["Too many"], bookings: [] }
  - { say: "yes", unproved: true, guest_seats: 0, hear: ["Done"], counted: "2 paid" }

the decline of an unproved account is counted:
  - { say: "two tickets for the Tempest", unproved: true, guest_seats: 2, card: pm_poor }
  - { say: "yes", unproved: true, guest_seats: 0, card: pm_poor, counted: "a decline" }

a guest is told that an event needs an account:
  in_page: true
  steps:
    - { say: "two tickets for An Evening of Jazz", as: berta, guest_seats: 2, hear: ["accounts only"], button: [], event: jazz, free: 16 }

the page decides what is meant:
  in_page: true
  steps:
    - { say: "how long does it last?", looking_at: tempest, hear: ["The Tempest lasts"], never: ["Hamlet"] }
    - { say: "what do tickets cost?", looking_at: jazz, opened: true, hear: ["An Evening of Jazz"] }
    - { say: "how much is Hamlet on Friday?", looking_at: jazz, hear: ["Hamlet"] }
    - { say: "and is this concert sold out?", looking_at: jazz, hear: ["An Evening of Jazz"] }
    - { say: "when do the doors open?", looking_at: jazz, hear: ["box office", "0113 496 0000 · Mon-Fri 10-18 · Sat 10-14"] }
    - { say: "where can I park, and is there a bar?", looking_at: jazz, hear: ["market square"], never: ["don't know"] }

a number alone orders for the page's event:
  in_page: true
  language: de
  steps:
    - { say: "Drei Karten bitte", code: de, looking_at: tempest, hear: ["3 Karten für The Tempest"] }

a date on a show's page means its other performance:
  in_page: true
  steps:
    - { say: "two tickets for Saturday", looking_at: hamlet-fri, hear: ["Hamlet, Saturday"] }

this booking is the one in the page:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "Yes", press: 1 }
    - { say: "one ticket for Hamlet on Friday", after_minutes: 1 }
    - { say: "Yes", press: 1 }
    - { say: "what's my booking number?", hear: ["Hamlet"], link: /events/hamlet-fri/bookings/ }
    - { say: "I need a receipt", looking_at: tempest, looking_at_booking: A-3, hear: ["The Tempest", "receipt"], link: /events/tempest/bookings/ }
    - { say: "cancel this booking", looking_at: tempest, looking_at_booking: A-3, hear: ["Cancel The Tempest"] }
