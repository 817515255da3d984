# Which language is spoken: the one that is heard, chosen or asked for.

a question in each language is answered in it:
  - { say: "Hamlet", language: en, hear: ["Hamlet: Friday"] }
  - { say: "Gibt es noch Plätze für The Tempest?", language: de, hear: ["16 freie Plätze"] }
  - { say: "ok", language: de }

somebody who goes on in another language is followed:
  - { say: "two tickets for the Tempest", language: en, hear: ["Shall I book"] }
  - { say: "Was kostet das denn alles zusammen?", language: de }

one word is not enough to be followed:
  - { say: "two tickets for the Tempest", language: en, hear: ["Shall I book"] }
  - { say: "ja", language: en, hear: ["Done"] }

asked for in the middle of a booking:
  - { say: "two tickets for the Tempest", language: en, hear: ["Shall I book"], free: 14 }
  - { say: "auf Deutsch bitte", language: de, hear: ["Gern, ab jetzt auf Deutsch", "2 Karten für The Tempest, Sonntag, 1. Februar", "Soll ich das zahlungspflichtig bestellen?"], free: 14, bookings: [] }
  - { say: "Ja", token: 1, language: de, hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }

asked for while something is asked:
  - { say: "Ich möchte zwei Karten für Hamlet", language: de, hear: ["Was davon meinen Sie?"], missing: [event] }
  - { say: "English please", language: en, hear: ["Gladly, in English", "Which of these do you mean?", "1. Hamlet: Friday"], missing: [event] }
  - { say: "the second one", language: en, hear: ["2 tickets for Hamlet, Saturday"] }

asked for with nothing to go on with:
  - { say: "Hello", language: en }
  - { say: "Sprechen Sie Deutsch?", language: de, hear: ["Gern, ab jetzt auf Deutsch"] }
  - { say: "Was läuft?", language: de, hear: ["Das habe ich gefunden"] }

what was asked for stays:
  - { say: "English please", language: en }
  - { say: "Gibt es noch Karten für The Tempest?", language: en }

chosen by the client:
  - { say: "Hamlet", code: de-AT, language: de, hear: ["Hamlet: Freitag"] }
  - { say: "two tickets for the Tempest please", code: de-AT, language: de }
  - { say: "English please", code: de-AT, language: en }
  - { say: "Hamlet", code: de-AT, language: en }

a language that is not spoken is not chosen:
  - { say: "Was läuft?", code: fr, language: de }
  - { say: "what is on in London?", code: fr, language: en }

chosen while something is asked, which is asked again in it:
  - { say: "book tickets for the Tempest", language: en, hear: ["How many tickets"] }
  - { say: "Wie sind die Erstattungsregeln?", code: de, language: de, hear: ["geht auf demselben Weg zurück", "Wie viele Karten möchten Sie?"], missing: [quantity] }
  - { say: "zwei", language: de, hear: ["2 Karten"] }

a message that may mean two things is handed over in its language:
  - { say: "payment or refund", language: en, hear: ["can't do that here"], never: ["Which do you mean"], rule: hand_over_unmatched }
