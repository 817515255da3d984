a wish for an unknown number of child tickets leads to the choice of kinds:
  - { organizer: adds_kinds, say: "I need tickets for the Tempest, some for children", missing: [quantity] }
  - { say: "two", hear: ["Under 16 (`--kind junior`): Premium £20.00", "proof", "usher book tempest --hold"], never: ["Press", "Shall I book"], free: 14 }
  - { say: "yes", hear: ["--kind"], bookings: [] }
  - { say: "full price", hear: ["£90.00", "Shall I book"], free: 14 }
  - { say: "yes", bookings: ["tempest:A-3,A-4"] }

the full price is named, and a reduction can still be asked for:
  - { organizer: adds_kinds, say: "two tickets for the Tempest", hear: ["full-price tickets", "Under 16", "Shall I book"] }
  - { say: "one of them is a child", hear: ["1 × Under 16", "2 tickets", "£65.00"], bookings: [] }
  - { say: "yes", hear: ["£65.00 was charged"] }

a question about discounts:
  - { organizer: adds_kinds, say: "is there a student discount for the Tempest?", hear: ["Under 16", "Premium £20.00"], never: ["Press", "£45.00"] }

an event without kinds:
  - { say: "2 adults and 2 kids for the Tempest", hear: ["has no reduced tickets", "4 tickets"] }

ermäßigt, in der Seite:
  language: de
  in_page: true
  steps:
    - { organizer: adds_kinds, say: "Zwei ermäßigte Karten für The Tempest", hear: ["2 Karten", "Under 16: Premium 20,00 £"], button: [], link: /events/tempest/holds/ }

kinds that were chosen at the checkout stay:
  in_page: true
  steps:
    - { organizer: adds_kinds, say: "two tickets for the Tempest", button: ["Pay £90.00"] }
    - { checkout: chooses_kind, say: "yes", press: 1, hear: ["£65.00"], button: [], link: /events/tempest/holds/, bookings: [] }
