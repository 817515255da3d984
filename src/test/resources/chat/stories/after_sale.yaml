questions are answered from the newest booking:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { say: "Yes", press: 1 }
    - { say: "where are my tickets?", hear: ["The Tempest", "seats 3 and 4"], link: /events/tempest/bookings/ }
    - { say: "what is my order number", hear: ["Your booking ", "number is also on each ticket"] }
    - { say: "where do I find my QR code?", hear: ["The Tempest"], link: /events/tempest/bookings/ }
    - { say: "can I get an invoice?", hear: ["receipt"], link: /events/tempest/bookings/ }
    - { say: "how do I send one ticket to a friend?", hear: ["Send to a friend"], bookings: ["tempest:A-3,A-4"] }
    - { say: "I forgot my password", hear: ["Forgot your password?", "0113 496 0000"] }
    - { say: "when is the box office open?", hear: ["Mon-Fri 10-18"] }
    - { say: "I need a third seat beside ours", hear: ["Beside your seats", "1 ticket", "row A, seat 2"], button: ["Pay £45.00"] }

questions after the sale, in German:
  in_page: true
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja", press: 1 }
    - { say: "Wo sind meine Karten?", hear: ["Reihe A, Plätze 3 und 4"], link: /events/tempest/bookings/ }
    - { say: "Wie lautet meine Buchungsnummer?", hear: ["Ihre Buchung "] }
    - { say: "Ich brauche eine Quittung", hear: ["Beleg"] }
    - { say: "Kann ich eine Karte an meine Freundin schicken?", hear: ["An jemanden senden"] }
    - { say: "Ich habe mein Passwort vergessen", hear: ["Passwort vergessen?", "Theaterkasse: 0113"] }
    - { say: "Gibt es noch zwei Plätze neben uns?", hear: ["Neben Ihren Plätzen", "Plätze 1 und 2"] }

no seat beside is free:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { event: tempest, other_buys: [A-2, A-5], say: "one more seat next to ours please", hear: ["no room for 1 ticket"], free: 12 }
  - { say: "yes", hear: ["1 ticket", "Shall I book"], bookings: ["tempest:A-3,A-4"] }

a visitor is told where the tickets are:
  in_page: true
  steps:
    - { say: "I lost my tickets", as: visitor, hear: ["link in the mail"] }

an open invoice is told with what is left of it:
  - { event: tempest, invoiced: A-3, say: "show my bookings", hear: ["£35.00 of the invoice is still to be paid"] }

an open invoice, in German:
  language: de
  steps:
    - { event: tempest, invoiced: A-3, say: "Zeig mir meine Buchungen", hear: ["Von der Rechnung sind noch 35,00"] }
