a buyer who comes back about booked tickets gets the booking, and no second sale:
  season: true
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on 10 January" }
    - { say: "Yes", press: 1 }
    - new_talk: true
      say: "Can I move my Hamlet tickets to 17 January?"
      hear: ["Hamlet, Saturday 10 January", "seats 6 and 7", "£108.00", "Nothing is left to pay"]
      labels: [Cancel the booking, Another date, Return some tickets, Send to a friend, A seat beside, More tickets, Open the booking, Book something else]
    - { new_talk: true, say: "I have two tickets for Hamlet", rule: shows_booking }
    - { new_talk: true, say: "I need one more ticket for Hamlet", rule: shows_booking }
    - { new_talk: true, say: "only one for Hamlet after all", rule: shows_booking }
    - { new_talk: true, say: "I bought 2 tickets for Hamlet but need them for 17 January", rule: shows_booking }
    - { new_talk: true, say: "Can we get better seats for the Shakespeare?", rule: shows_booking }
    - { new_talk: true, say: "can we come on the 17th instead?", rule: shows_booking }
    - { new_talk: true, say: "tickets please", looking_at: hamlet-4, rule: shows_booking }
    - { new_talk: true, say: "Kann ich meine Hamlet-Karten auf den 17. Januar verschieben?", rule: shows_booking }
    - { new_talk: true, say: "Wir brauchen für Hamlet eine Karte weniger", rule: shows_booking, offers: [Weitere Karten] }
    - { new_talk: true, say: "I want a refund for the Shakespeare", hear: ["Cancel Hamlet"] }

only the button or a whole order begins a second sale, whose read-back names the first:
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on Friday" }
    - { say: "Yes", press: 1 }
    - { new_talk: true, say: "I'd like tickets for Hamlet", rule: shows_booking }
    - { choose: More tickets, missing: [event] }
    - { choose: "Saturday 10 January, 19:30 · from £25.00", missing: [quantity] }
    - say: "3"
      hear: ["Your booking of 2 tickets (Stalls, row A, seats 3 and 4) for Hamlet, Friday 9 January"]
      lines:
        - "Hamlet, Saturday 10 January, 19:30 > Another date"
        - "3 tickets, besides the 2 that you have > More or fewer"
        - "Stalls, row A, seats 1, 2 and 3 > Other seats"
        - "£135.00 > Other seats"
    - { say: "never mind", lines: [] }
    - { new_talk: true, say: "Hamlet on Saturday instead?", rule: shows_booking }
    - { choose: More tickets, missing: [quantity], slots: { event: events/hamlet-sat } }
    - { new_talk: true, say: "two tickets for Hamlet on Saturday", hear: ["stays as it is"], button: ["Pay £90.00"] }

a buyer with tickets still gets answers, and orders other productions as anybody does:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { new_talk: true, say: "How long is the Tempest?", hear: ["150 minutes"], never: ["Your booking"] }
  - { new_talk: true, say: "When does the Tempest start?", hear: ["19:30"], never: ["Your booking"] }
  - { say: "I'd like tickets for the Tempest", hear: ["stays as it is"], missing: [quantity] }
  - { new_talk: true, say: "Are there seats left for the Tempest?", hear: ["Your booking", "14 free seats"] }
  - { new_talk: true, say: "I'd like two tickets", missing: [event], never: ["Your booking"] }
  - { say: "Hamlet", missing: [event], never: ["Your booking"] }
  - { say: "Can I move my Tempest tickets to 8 February?", rule: shows_booking }
  - { new_talk: true, as: berta, say: "I'd like tickets for the Tempest", missing: [quantity] }

an open balance is never said to be payable at the checkout:
  in_page: true
  steps:
    - { event: tempest, invoiced: A-3, say: "Can I pay the rest by card?", hear: ["£35.00", "as the invoice says"], never: ["Yes"] }
    - { new_talk: true, say: "Can I pay by card?", hear: ["£35.00", "For new tickets"], never: ["Yes"] }
    - { new_talk: true, say: "can I pay at the box office?", hear: ["£35.00", "or at the box office"] }
    - { new_talk: true, say: "how much do I still owe", hear: ["£35.00"], never: ["Nothing is left"] }
    - { new_talk: true, say: "How much do I still owe for the Tempest?", hear: ["£35.00"], never: ["Tickets for"] }
    - { new_talk: true, say: "Kann ich den Rest mit Karte zahlen?", hear: ["35,00", "auf der Rechnung"] }
    - { new_talk: true, as: visitor, say: "Can I pay the rest by card?", hear: ["can't see your bookings"], never: ["Yes"] }

the order's lines follow each correction, also for a guest:
  season: true
  in_page: true
  language: de
  steps:
    - { say: "Zwei Karten für Hamlet am 10. Januar", guest_seats: 9 }
    - { choose: Kartenarten, guest_seats: 9, lines: [] }
    - choose: "1 × Under 16"
      guest_seats: 9
      lines:
        - "Hamlet, Samstag, 10. Januar, 19:30 > Anderer Termin"
        - "2 Karten (1 × Under 16) > Andere Anzahl"
        - "Stalls, Reihe A, Plätze 6 und 7 > Andere Plätze"
        - "81,00 £ > Kartenarten"

a weekday with several dates and a party with several numbers are asked about:
  season: true
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on 22 January" }
    - { say: "the following Saturday instead", hear: ["Which date"], button: [], offers: ["Saturday 10 January, 19:30"] }
    - { choose: Leave it as it is, hear: ["22 January"] }
    - { say: "Saturday instead", hear: ["Which date"], button: [] }
    - { new_talk: true, say: "We are two seniors bringing our two grandchildren to Hamlet on 10 January", missing: [quantity] }

a question about how something works holds no seat:
  - { say: "How do I book two tickets for the Tempest?", intent: how_to_book, hear: ["Nothing is booked"], free: 16 }
  - { choose: Book tickets, hear: ["2 tickets for The Tempest"], free: 14 }
  - { say: "How do I log in?", intent: log_in, hear: ["as a guest", "Shall I book"] }
  - { say: "Can a seat be sold twice?", intent: seat_guarantee, hear: ["never sold twice", "Shall I book"] }
  - { say: "How are seats chosen?", intent: choose_seats, hear: ["on the map", "Shall I book"], free: 14 }
  - { say: "When is my card charged?", intent: card_charge, hear: ["when you confirm", "Shall I book"], free: 14 }
  - { say: "Why was I logged out?", intent: log_out, hear: ["ends by itself", "Shall I book"] }
  - { say: "How soon is money paid back?", intent: refund_time, hear: ["five to ten working days", "Shall I book"] }

the price of a ticket is no order:
  - { say: "price of a ticket for the Tempest", hear: ["£45.00"], free: 16 }

each question about the shop gets its own answer, in German:
  language: de
  steps:
    - { say: "Wie wähle ich meinen Platz aus?", hear: ["Saalplan"] }
    - { say: "Wann wird meine Karte belastet?", hear: ["wenn Sie bestätigen"] }
    - { say: "Warum wurde ich abgemeldet?", hear: ["von selbst"] }
    - { say: "Ist das Bezahlen hier sicher?", hear: ["Zahlungsdienstleister"] }
    - { say: "Wie lange dauert eine Rückzahlung?", hear: ["fünf bis zehn Werktage"] }

a credit card is not the buyer's credit, and a charge that has been made is no general question:
  - { say: "My credit card was declined", hear: ["nothing is charged"], never: ["voucher"] }
  - { say: "two tickets for the Tempest, on my credit card", hear: ["2 tickets"], never: ["voucher"] }
  - { say: "yes" }
  - { say: "Has my card been charged?", hear: ["£90.00 was charged"] }

no phrase replaces a sure question about free seats:
  - { accessible_event: true, say: "Is a wheelchair space free for Macbeth? I bring a companion", hear: ["free seats"], never: ["cost"] }

a reservation that the assistant cannot see begins no order:
  season: true
  in_page: true
  steps:
    - { say: "I reserved two seats by phone for Hamlet, I'd like to pay for them now", hear: ["no new seats"], lines: [] }
    - { new_talk: true, say: "two tickets for Hamlet on 10 January, the box office has reserved them for me", hear: ["no new seats"], lines: [] }
    - { new_talk: true, say: "I rang the box office yesterday and they put two seats aside for Hamlet. Can I pay here?", hear: ["no new seats"], never: ["Which date"] }
    - { new_talk: true, say: "We have a reservation for Hamlet and want to pay", hear: ["no new seats"] }
    - { new_talk: true, say: "Zwei Karten für Hamlet am 10. Januar, die hatte ich telefonisch zurücklegen lassen", hear: ["keine neuen Plätze"], lines: [] }
    - { new_talk: true, as: visitor, say: "Ich habe schon eine Reservierung und möchte die bezahlen", hear: ["keine neuen Plätze"] }
    - { new_talk: true, as: berta, card: none, say: "Please reserve two seats for Hamlet on 10 January", hear: ["2 tickets for Hamlet"] }
    - { as: berta, card: none, say: "How do I pay for my reservation?", never: ["no new seats"] }

a buyer who cannot come and asks for another day is not asked to cancel:
  in_page: true
  steps:
    - { say: "two tickets for Hamlet on Friday" }
    - { say: "Yes", press: 1 }
    - { new_talk: true, say: "Wir können am Freitag leider nicht. Geht auch Samstag?", rule: shows_booking, offers: [Anderer Termin] }
    - { new_talk: true, say: "We can't make it on Friday. Would Saturday work?", rule: shows_booking, offers: [Another date] }
    - { new_talk: true, say: "Cancel my tickets for Sunday", hear: ["Which"] }
    - { say: "I want to change the date of my booking", offers: [Another date], never: ["Which"] }

another production takes the place of held seats only if the buyer says so:
  in_page: true
  steps:
    - { as: berta, card: none, say: "two tickets for the Tempest" }
    - { as: berta, card: none, say: "Oh no, I'd rather see Hamlet on Friday", hear: ["no longer hold the earlier seats for The Tempest", "2 tickets for Hamlet"] }
    - { as: berta, card: none, say: "two tickets for the Tempest", hear: ["in the basket"] }
    - { as: berta, card: none, say: "Hamlet möchte ich nicht mehr", hear: ["nichts geändert", "Tempest"], offers: [Vergiss es] }
    - { as: berta, card: none, say: "Vergiss es", hear: ["zurückgegeben"] }
    - { new_talk: true, as: carla, card: none, say: "two tickets for the Tempest" }
    - { as: carla, card: none, say: "On second thought we'd rather see Hamlet", hear: ["no longer hold the earlier seats for The Tempest"], missing: [event] }

a buyer who gives up is rid of the seats, or is told how to be:
  in_page: true
  steps:
    - { as: berta, card: none, say: "two tickets for the Tempest" }
    - { as: berta, card: none, say: "Oh that's more than I thought. I'll leave it, thanks", hear: ["given the seats back"], free: 16 }
    - { as: berta, card: none, say: "two tickets for the Tempest" }
    - { as: berta, card: none, say: "Oh right, I already have those", hear: ["given the seats back"] }
    - { as: berta, card: none, say: "two tickets for the Tempest" }
    - { as: berta, card: none, say: "my goldfish has other plans", hear: ["still holding the seats"], offers: [Never mind] }
    - { new_talk: true, as: carla, card: none, say: "Zwei Karten für Hamlet am Freitag" }
    - { as: carla, card: none, say: "Lass mal, danke", hear: ["zurückgegeben"] }
    - { as: carla, card: none, say: "Zwei Karten für Hamlet am Freitag" }
    - { as: carla, card: none, say: "Ach stimmt, die hab ich ja schon", hear: ["zurückgegeben"] }

a program orders again in several messages, and hears of the first tickets:
  - { say: "two tickets for Hamlet on Friday" }
  - { say: "yes" }
  - { new_talk: true, say: "I'd like tickets for Hamlet", hear: ["stays as it is"], missing: [event] }
  - { say: "Saturday", missing: [quantity] }
  - { say: "2", hear: ["stays as it is", "Shall I book"] }
  - { say: "never mind" }
  - { new_talk: true, say: "How much is Hamlet on Saturday?" }
  - { say: "I'll take two tickets for that then", hear: ["stays as it is", "Shall I book"] }
  - { say: "never mind" }
  - { new_talk: true, say: "Can I move my Hamlet tickets to Saturday?", hear: ["Your booking"], offers: [More tickets] }
