was läuft:
  language: de
  steps:
    - { say: "Was läuft?", intent: find_events, hear: ["Hamlet: Freitag, 9. Januar 2026, 19:30 Uhr, Royal Theatre, London, ab 25,00 £", "Leeds, kostenlos", "The Tempest"] }
    - { say: "Und in Leeds?", hear: ["Jazz", "Tempest"], never: ["Hamlet"], slots: { city: Leeds } }

an einem Wochenende, dann an einem anderen Tag:
  language: de
  steps:
    - { say: "Welche Stücke gibt es nächsten Samstag?", hear: ["Hamlet", "Samstag, 10. Januar"], never: ["Freitag"] }
    - { say: "Und am 16. Januar?", hear: ["Jazz"], never: ["Hamlet"], intent: inform }

nichts an diesem Tag:
  language: de
  steps:
    - { say: "Was läuft morgen?", hear: ["nichts im Verkauf", "1. Hamlet: Freitag, 9. Januar"] }

freie Plätze an einem von zwei Abenden, und dann ein Ja:
  language: de
  steps:
    - { say: "Gibt es noch Karten für Hamlet?", intent: check_availability, hear: ["Was davon meinen Sie?", "1. Hamlet: Freitag"], missing: [event] }
    - { say: "die zweite", hear: ["Hamlet, Samstag, 10. Januar 2026, 19:30 Uhr: 16 freie Plätze", "Premium: 12 freie Plätze, je 45,00 £", "Möchten Sie buchen?"] }
    - { say: "ja gern", hear: ["Wie viele Karten"], missing: [quantity], bookings: [] }
    - { say: "drei", hear: ["3 Karten für Hamlet"], bookings: [] }

ausverkauft:
  language: de
  steps:
    - { say: "Eine Karte für Hamlet am 9. Januar", other_buys: [A-1, A-2, A-3, A-4, A-5, A-6, B-1, B-2, B-3, B-4, B-5, B-6, C-1, C-2, C-3, C-4], hear: ["ausverkauft", "Warteliste"] }

wann etwas beginnt:
  language: de
  steps:
    - { say: "Wann beginnt The Tempest?", intent: event_info, hear: ["Sonntag, 1. Februar 2026, 19:30 Uhr"] }

eine Buchung, gezeigt und storniert:
  language: de
  steps:
    - { say: "Meine Buchungen", intent: my_bookings, hear: ["noch keine Buchungen"] }
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja", hear: ["Erledigt"] }
    - { say: "Zeig mir meine Buchungen", hear: ["The Tempest, Sonntag, 1. Februar 2026, 19:30 Uhr: Stalls, Reihe A, Plätze 3 und 4 (nebeneinander), 90,00 £, bestätigt"] }
    - { say: "Storniere meine Buchung", intent: cancel_booking, hear: ["The Tempest", "stornieren?", "90,00 £ gehen an Sie zurück"], bookings: ["tempest:A-3,A-4"] }
    - { say: "Ja", hear: ["ist storniert", "90,00 £"], bookings: [] }
    - { say: "Wo bleibt meine Erstattung?", intent: refund_status, hear: ["The Tempest", "auf dem Weg"] }

welche von zweien, und dann doch nicht:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja" }
    - { say: "Eine Karte für den Jazz" }
    - { say: "Ja", bookings: ["jazz:A-3", "tempest:A-3,A-4"] }
    - { say: "Ich möchte mein Geld zurück", intent: refund_request, hear: ["Welche davon soll ich stornieren", "1. ", "2. "], missing: [choice] }
    - { say: "die erste", hear: ["stornieren?"] }
    - { say: "Nein", hear: ["bleibt, wie sie ist"], bookings: ["jazz:A-3", "tempest:A-3,A-4"] }

zu spät zum Stornieren:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja" }
    - { say: "Buchung stornieren", hear: ["stornieren?"] }
    - { say: "Ja", undone: REFUND_WINDOW_CLOSED, hear: ["zu spät", "Theaterkasse"], bookings: ["tempest:A-3,A-4"] }

Regeln und Auskünfte:
  language: de
  steps:
    - { say: "Wie sind die Stornobedingungen?", intent: cancellation_policy, hear: ["ohne die Gebühren"], lacks: ["Buchung stornieren"] }
    - { say: "Ich muss meine Buchung ändern", intent: change_booking, hear: ["Ändern kann ich eine Buchung nicht"] }
    - { say: "Kann ich meine Karten verkaufen?", intent: transfer_or_sell, hear: ["Einen Weiterverkauf gibt es nicht"] }
    - { say: "Gibt es einen Newsletter?", hear: ["Link im Newsletter"] }
    - { say: "Wie bekomme ich meine Karten?", intent: delivery, hear: ["kommen per E-Mail"] }
    - { say: "Was macht ihr mit meinen Daten?", intent: privacy_policy, hear: ["Kartennummern sehe ich nie"] }
    - { say: "Ich möchte den Newsletter abbestellen", hear: ["Link im Newsletter"] }
    - { say: "Welche Zahlungsarten gibt es?", intent: payment_methods, hear: ["Kredit- und Debitkarte"] }
    - { say: "Meine Zahlung wurde abgelehnt", intent: payment_issue, hear: ["keine offene Zahlung"] }
    - { say: "Ich möchte bezahlen", intent: pay, hear: ["Bezahlt wird beim Buchen"] }
    - { say: "Ich möchte mit einem Menschen sprechen", intent: human_agent, hear: ["Theaterkasse"] }

was ein Gespräch in Gang hält:
  language: de
  steps:
    - { say: "Guten Tag", intent: greet, hear: ["Assistent der Theaterkasse"], suggests: ["Was läuft?"] }
    - { say: "Was kannst du?", intent: help, hear: ["Was läuft am Wochenende?"] }
    - { say: "Bist du ein Roboter?", intent: smalltalk, hear: ["ein Programm"] }
    - { say: "Ich bin mir nicht sicher", intent: unsure, hear: ["Das eilt nicht"] }
    - { say: "Kannst du das wiederholen?", intent: repeat, hear: ["Das eilt nicht"] }
    - { say: "Wird es morgen regnen?", intent: out_of_scope, hear: ["Das kann ich hier nicht"] }
    - { say: "Vielen Dank", intent: thank, hear: ["Gern geschehen"] }
    - { say: "Auf Wiedersehen", intent: goodbye, hear: ["Auf Wiedersehen"] }

zweimal nicht verstanden:
  language: de
  steps:
    - { say: "Wie wird das Wetter?", hear: ["Das kann ich hier nicht"], intent: out_of_scope }
    - { say: "Wer hat das Fußballspiel gewonnen?", hear: ["Das kann ich hier nicht", "Theaterkasse"] }
    - { say: "Hilfe", hear: ["Was läuft am Wochenende?"] }

eine benutzte Karte gibt niemand zurück:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "Ja" }
    - { say: "Buchung stornieren", hear: ["stornieren?"] }
    - { say: "Ja", comes_in: A-3, hear: ["schon benutzt", "Theaterkasse"], bookings: ["tempest:A-3,A-4"] }
    - { say: "Buchung stornieren", hear: ["schon benutzt"], never: ["stornieren?"] }
