# Talks in which the buyer does not say what the assistant expects.

the free seats of a nearly full date say how many are together:
  in_page: true
  steps:
    - { event: hamlet-sat, other_buys: [A-1, A-2, A-4, A-5, A-6, B-1, B-2, B-5, C-2, C-3, C-4], say: "is there anything left for hamlet sat 10 jan", hear: ["5 free seats", "At most 2 of them are side by side"] }
    - { say: "are any of them next to each other", hear: ["Saturday 10 January", "2 tickets can be had side by side"] }
    - { choose: "Yes", hear: ["row B, seats 3 and 4"] }
    - { say: "Yes", press: 1, hear: ["seats 3 and 4 (side by side)"], offers: [Cancel the booking, Another date, Return some tickets], lacks: [A seat beside] }

the free seats of a nearly full date, in German:
  language: de
  steps:
    - { event: hamlet-sat, other_buys: [A-1, A-2, A-4, A-5, A-6, B-1, B-2, B-4, B-5, C-2, C-3, C-4], say: "Gibt es noch Karten für Hamlet am Samstag?", hear: ["Keine zwei davon liegen nebeneinander"] }
    - { say: "liegen welche nebeneinander?", hear: ["nicht nebeneinander"], offers: ["Freitag, 9. Januar, 19:30"] }

several bookings for one event are shown together:
  in_page: true
  steps:
    - { say: "book 2 for Hamlet Jan 9 row B" }
    - { say: "Yes", press: 1, offers: [A seat beside] }
    - { say: "are we sitting together?", hear: ["They are side by side"] }
    - { say: "can you add one more next to us" }
    - { say: "Yes", press: 1 }
    - { say: "so which seats do we have now and what did I pay in total", hear: ["seat 2, £45.00", "seats 3 and 4 (side by side), £90.00"] }
    - { say: "are all three together?", hear: ["seats 2, 3 and 4 (side by side)"] }

several bookings for one event, in German:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja", offers: [Buchung stornieren] }
    - { choose: Ein Platz daneben }
    - { choose: 1 Karte }
    - { say: "Ja" }
    - { say: "wie viel habe ich bezahlt", hear: ["90,00", "45,00"] }

a wish after the prices of a kind is an order:
  season: true
  in_page: true
  language: de
  steps:
    - { say: "was kostet hamlet für studenten", offers: ["Samstag, 10. Januar, 19:30 · ab 27,00 £"] }
    - { say: "eine ermäßigte für den 10., die günstigere", hear: ["1 × Reduced", "1 Karte für Hamlet, Samstag, 10. Januar", Widerrufsrecht] }
    - { say: "Ja", press: 1, hear: [Erledigt] }

the prices of a kind lead to an order, in English:
  season: true
  in_page: true
  steps:
    - { say: "how much is hamlet for students" }
    - { say: "one student for the 10th", hear: ["1 × Reduced", "1 ticket for Hamlet, Saturday 10 January"] }
    - { say: "never mind" }
    - { say: "how much is hamlet for students" }
    - { choose: "Saturday 10 January, 19:30 · from £27.00", hear: ["How many"], bookings: [] }

a date without seats together offers the others, and is forgotten:
  in_page: true
  language: de
  steps:
    - event: hamlet-sat
      other_buys: [A-1, A-2, A-4, A-5, A-6, B-1, B-2, B-5, C-2, C-3, C-4]
      say: "Gibt es für Hamlet am 10.1. noch 4 Plätze nebeneinander?"
      hear: ["Samstag, 10. Januar", "nicht nebeneinander"]
      labels: ["Freitag, 9. Januar, 19:30", "Samstag, 10. Januar, 19:30 (nicht nebeneinander)"]
    - { say: "an welchem Tag gibt es denn 4 zusammen?", hear: ["9. Januar"] }
    - { say: "4 Karten Hamlet", missing: [event] }
    - { say: "Hamlet am 9.", hear: ["4 Karten für Hamlet, Freitag"] }

a date with too few seats offers the others, and what it has:
  - { event: hamlet-sat, other_buys: [A-1, A-2, A-4, A-5, A-6, B-1, B-2, B-5, C-2, C-3, C-4], say: "6 tickets for Hamlet on Saturday", hear: ["Saturday 10 January", "not enough"], offers: ["Saturday 10 January, 19:30: 5 tickets"] }
  - { choose: "Friday 9 January, 19:30", hear: ["6 tickets for Hamlet, Friday 9 January", "Shall I book"], bookings: [] }

a date that has no seats together either is not offered:
  - { event: hamlet-fri, other_buys: [A-3, B-4, C-2] }
  - { event: hamlet-sat, other_buys: [A-3, B-4, C-2], say: "are there 4 seats together for Hamlet on Saturday?", hear: ["all the same?"], labels: ["Yes", "No"] }
  - { say: "yes", hear: ["4 tickets for Hamlet, Saturday", "not all together"] }

seats apart are called so:
  language: de
  steps:
    - { say: "Plätze A-3 und A-5 für The Tempest buchen" }
    - { say: "Ja", hear: ["(nicht nebeneinander)"] }
    - { reset: anna, say: "Sitzen wir eigentlich nebeneinander? Hab die Karten an der Kasse gekauft", hear: ["nicht nebeneinander"] }
    - { say: "wie viel habe ich bezahlt", hear: ["90,00"] }
    - { say: "sind die Plätze nebeneinander?", hear: ["nicht nebeneinander"] }
    - { say: "also nebeneinander oder nicht?", hear: ["nicht nebeneinander"] }
    - { reset: anna, say: "Sitzen wir nebeneinander?", hear: ["nicht nebeneinander"] }

a first message may ask whether the seats are together:
  - { say: "book seats A-3 and A-5 for the Tempest" }
  - { say: "yes" }
  - { reset: anna, say: "are we sitting together?", hear: ["They are not side by side"] }
  - { reset: anna, say: "are my seats together?", hear: ["They are not side by side"] }
  - { reset: anna, looking_at: tempest, looking_at_booking: A-3, say: "are we together?", hear: ["not side by side"] }

a day is no number of tickets:
  season: true
  steps:
    - { say: "tickets for Hamlet on 10 January", missing: [quantity] }
    - { say: "Saturday 17", missing: [quantity], never: ["at most"] }
    - { say: "2", hear: ["2 tickets for Hamlet, Saturday 17 January"] }

a day is no number of tickets, in German:
  language: de
  steps:
    - { say: "Karten für Hamlet am Samstag", missing: [quantity] }
    - { say: "lieber am 9.", missing: [quantity], never: [höchstens], event: hamlet-sat, free: 16 }
    - { say: "2", hear: ["2 Karten für Hamlet, Freitag"] }

a refund is told as in the mail:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking" }
  - { say: "yes", hear: ["£90.00", "five to ten working days"] }
  - { say: "when do I get my money", hear: ["£90.00", "five to ten working days"] }
  - { say: "how do I get the money? I paid cash", hear: ["cancelled", "through your card"], never: ["can't do that"] }

money that waits at the box office is named, in German:
  language: de
  steps:
    - { event: tempest, invoiced: A-3, say: "Buchung stornieren" }
    - { say: "Ja" }
    - { say: "Wie komme ich an das Geld? Ich habe bar bezahlt", hear: ["storniert", "10,00"] }

an order beside a cancellation is not lost:
  - { say: "two tickets for the Tempest" }
  - { say: "Cancel that and book three for Hamlet on Friday", hear: ["3 tickets for Hamlet"], free: 16 }

an order beside the cancellation of a booking is not lost:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "Cancel that and book three for Hamlet on Friday", hear: ["stays as it is", "3 tickets for Hamlet"] }

a cancellation names the order that it leaves out:
  - { say: "two tickets for Hamlet on Friday" }
  - { say: "yes" }
  - { say: "cancel that and book three for the Tempest", hear: ["This leaves out The Tempest"] }
