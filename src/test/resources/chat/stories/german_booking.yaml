# Eine Geschichte mit einer Sprache: Jede Antwort muss in dieser Sprache kommen. Siehe StoriesTest.

alles auf einmal:
  language: de
  steps:
    - { say: "Ich möchte zwei Karten für The Tempest buchen", intent: book_tickets, hear: ["2 Karten für The Tempest, Sonntag, 1. Februar 2026, 19:30 Uhr, Corn Hall: Stalls, Reihe A, Plätze 3 und 4", "je 45,00 £", "Zusammen 90,00 £", "Ihrer Visa, die auf 4242 endet", "bis 00:10 Uhr", "Soll ich das zahlungspflichtig bestellen?"], bookings: [], suggests: ["Ja", "Nein"] }
    - { say: "Ja, bitte", intent: affirm, hear: ["Erledigt", "Stalls, Reihe A, Plätze 3 und 4", "Abgebucht: 90,00 £", "events/tempest/bookings/b"], bookings: ["tempest:A-3,A-4"] }
    - { say: "Ja", hear: ["nichts zu bestätigen"], bookings: ["tempest:A-3,A-4"] }

Stück für Stück:
  language: de
  steps:
    - { say: "Karten buchen", hear: ["Was davon meinen Sie?"], missing: [event] }
    - { say: "Hamlet", hear: ["1. Hamlet: Freitag, 9. Januar", "2. Hamlet: Samstag, 10. Januar"], never: ["Tempest"], missing: [event] }
    - { say: "am 10. Januar", hear: ["Wie viele Karten"], missing: [quantity] }
    - { say: "zwei", hear: ["2 Karten für Hamlet, Samstag, 10. Januar"], slots: { event: events/hamlet-sat } }
    - { say: "einverstanden", hear: ["Erledigt"], bookings: ["hamlet-sat:A-3,A-4"] }

in anderer Reihenfolge, mit der zweiten von zweien:
  language: de
  steps:
    - { say: "Wir brauchen vier Karten", hear: ["Was davon meinen Sie?"], missing: [event] }
    - { say: "für Hamlet bitte", hear: ["1. Hamlet", "2. Hamlet"], missing: [event] }
    - { say: "die zweite", hear: ["4 Karten für Hamlet, Samstag, 10. Januar", "Zusammen 180,00 £"] }

benannte Plätze:
  language: de
  steps:
    - { say: "Reihe A Plätze 1 und 2 für The Tempest bitte buchen", hear: ["Stalls, Reihe A, Plätze 1 und 2", "90,00 £"] }
    - { say: "ja, buchen Sie das", hear: ["Erledigt"], bookings: ["tempest:A-1,A-2"] }

ein Platz, den es nicht gibt:
  language: de
  steps:
    - { say: "Buche Z-9 für The Tempest", hear: ["Z-9 gibt es bei The Tempest nicht"], missing: [seat] }
    - { say: "C-2", hear: ["1 Karte für The Tempest", "Circle, Reihe C, Platz 2", "25,00 £"] }

eine Reihe:
  language: de
  steps:
    - { say: "Zwei Karten in Reihe B für The Tempest", hear: ["Stalls, Reihe B, Plätze 3 und 4", "90,00 £"] }
    - { say: "lieber in Reihe C", hear: ["Circle, Reihe C, Plätze 1 und 2", "50,00 £"], bookings: [] }

ein Bereich mit zu wenigen Plätzen:
  language: de
  steps:
    - { say: "6 Karten im Circle für The Tempest", hear: ["Circle: 4 freie Plätze", "das reicht nicht"], missing: [section] }
    - { say: "dann im Stalls", hear: ["6 Karten", "Stalls, Reihe A, Plätze 1, 2, 3, 4, 5 und 6"] }

mehr als erlaubt:
  language: de
  steps:
    - { say: "Zehn Karten für The Tempest", hear: ["höchstens 6 Karten"], missing: [quantity] }
    - { say: "sechs", hear: ["6 Karten"] }

nichts zu bezahlen:
  language: de
  steps:
    - { say: "Zwei Karten für den Jazz bitte", card: none, hear: ["Zu bezahlen ist nichts"] }
    - { say: "ja", card: none, hear: ["Erledigt"], bookings: ["jazz:A-3,A-4"] }

noch keine Karte zum Bezahlen:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", card: none, hear: ["Mit welcher Zahlungskarte", "1. American Express", "90,00 £"], bookings: [] }
    - { say: "Buche das", hear: ["Soll ich das zahlungspflichtig bestellen"], bookings: [] }
    - { say: "ja", hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

eine Karte statt eines Ja:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", card: pm_amex, hear: ["auf 0005 endet", "Soll ich das zahlungspflichtig bestellen"], free: 14 }
    - { say: "Meine Karte 4242", card: none, intent: inform, hear: ["2 Karten für The Tempest", "Ihrer Visa, die auf 4242 endet", "Soll ich das zahlungspflichtig bestellen"], free: 14, bookings: [] }
    - { say: "ja", card: none, hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

eine Karte, die zur Wahl steht, und eine, die es nicht gibt:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", card: none, hear: ["Mit welcher Zahlungskarte"], free: 14 }
    - { say: "Meine Karte 1234", card: none, hear: ["Eine solche Karte haben Sie hier nicht", "Mit welcher Zahlungskarte"], free: 14 }
    - { say: "Nehmen Sie die Visa", card: none, hear: ["Ihrer Visa, die auf 4242 endet", "Soll ich das zahlungspflichtig bestellen"], free: 14 }
    - { say: "lieber mit der Karte die auf 0005 endet", card: none, hear: ["auf 0005 endet", "Soll ich das zahlungspflichtig bestellen"], free: 14, bookings: [] }

eine andere Anzahl:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["90,00 £"], free: 14 }
    - { say: "Nein, doch lieber drei", hear: ["3 Karten", "135,00 £", "Soll ich das zahlungspflichtig bestellen"], bookings: [], free: 13 }
    - { say: "Ja", hear: ["Erledigt", "135,00 £"], bookings: ["tempest:A-1,A-2,A-3"] }

ein anderer Tag:
  language: de
  steps:
    - { say: "Zwei Karten für Hamlet am 9. Januar", hear: ["Freitag, 9. Januar"] }
    - { say: "lieber am 10. Januar", hear: ["Samstag, 10. Januar", "Soll ich das zahlungspflichtig bestellen"] }

erst nein, dann weniger:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Soll ich das zahlungspflichtig bestellen"], free: 14 }
    - { say: "Nein", intent: deny, hear: ["nichts gebucht"], bookings: [], free: 16 }
    - { say: "eine Karte", hear: ["1 Karte für The Tempest"] }

Stopp:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Soll ich das zahlungspflichtig bestellen"], free: 14 }
    - { say: "Vergiss es", intent: abort, hear: ["fallen lassen"], free: 16 }
    - { say: "Ja", hear: ["nichts zu bestätigen"], bookings: [] }

andere Plätze:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Stalls, Reihe A, Plätze 3 und 4"], free: 14 }
    - { say: "Gibt es noch andere Plätze?", intent: request_alternatives, hear: ["2 Karten für The Tempest"], never: ["Stalls, Reihe A, Plätze 3 und 4"], free: 14 }
    - { say: "Ja", hear: ["Erledigt"] }

eine Frage zwischendurch wird beantwortet:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Soll ich das zahlungspflichtig bestellen"] }
    - { say: "Was kostet eine Karte für Hamlet am 9. Januar?", intent: ask_price, hear: ["Premium: 45,00 £", "Zurück zu dem, wo wir waren: 2 Karten für The Tempest", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }
    - { say: "Ja", hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

eine Frage, während nach der Anzahl gefragt wird:
  language: de
  steps:
    - { say: "Ich möchte Karten für The Tempest", hear: ["Wie viele Karten"], missing: [quantity] }
    - { say: "Wie sind die Erstattungsregeln?", intent: refund_policy, hear: ["geht auf demselben Weg zurück", "Wie viele Karten"], missing: [quantity] }
    - { say: "zu zweit", hear: ["2 Karten für The Tempest"] }

ein Ja, nachdem die Zeit um ist:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["bis 00:10 Uhr"] }
    - { say: "Ja", after_minutes: 11, hear: ["die ist um", "bis 00:21 Uhr", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }
    - { say: "Ja", hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

Unsinn mitten im Formular:
  language: de
  steps:
    - { say: "Karten für The Tempest buchen", hear: ["Wie viele Karten"] }
    - { say: "blorp frumiös", hear: ["Wie viele Karten"] }
    - { say: "2", hear: ["2 Karten für The Tempest"] }

zwei Karten, abgelehnt und mit einer anderen bezahlt:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", card: pm_poor, hear: ["Soll ich das zahlungspflichtig bestellen"] }
    - { say: "Ja", card: pm_poor, hear: ["abgelehnt", "nicht genug Geld", "Abgebucht wurde nichts"], bookings: [] }
    - { say: "Buche das", hear: ["Visa", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }
    - { say: "Ja", hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

jemand anderes war schneller:
  language: de
  steps:
    - { say: "Zwei Karten für Hamlet am 9. Januar", hear: ["Stalls, Reihe A, Plätze 3 und 4"] }
    - { say: "Ja", undone: SEAT_UNAVAILABLE, hear: ["Jemand anderes", "stattdessen anbieten", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }

kein Leiter, dann noch einmal Ja:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Soll ich das zahlungspflichtig bestellen"] }
    - { say: "Ja", undone: NO_LEADER, hear: ["noch einmal Ja"], suggests: ["Ja"], bookings: [] }
    - { say: "Ja", hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

ein anderer Preis wird neu vorgelesen:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Soll ich das zahlungspflichtig bestellen"] }
    - { say: "Ja", undone: PRICE_CHANGED, hear: ["Der Preis hat sich gerade geändert", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }
