by time of day:
  - { yard_event: true, say: "which shows start before 5 pm?", hear: ["Faust"], never: ["Hamlet"] }
  - { say: "do you have a matinee?", hear: ["Faust"], never: ["Hamlet"] }
  - { say: "anything in the afternoon?", hear: ["Faust"], never: ["Hamlet"] }
  - { say: "what starts after 7:45 pm?", hear: ["Jazz"], never: ["Hamlet", "Faust"] }
  - { say: "are there any morning performances?", hear: ["nothing like that"] }
  - { say: "Good evening, what's on?", hear: ["Faust", "Hamlet"] }
  - { say: "which plays are not in the evening?", hear: ["Faust"], never: ["Hamlet"] }

by time of day, in German:
  language: de
  steps:
    - { yard_event: true, say: "Welche Vorstellungen beginnen vor 17 Uhr?", hear: ["Faust"], never: ["Hamlet"] }
    - { say: "Gibt es eine Nachmittagsvorstellung?", hear: ["Faust"], never: ["Hamlet"] }
    - { say: "Was läuft abends?", hear: ["Hamlet"], never: ["Faust"] }
    - { say: "Was läuft ab 20 Uhr?", hear: ["Jazz"], never: ["Hamlet"] }

a time of day chooses the performance, or is said to be missing:
  - { events_abroad: true, say: "two tickets for the Othello matinee", hear: ["15:00", "Shall I book"] }
  - { say: "two for the Tempest in the afternoon", hear: ["no performance at that time of day", "19:30"] }

by week:
  - { say: "what's on in the week of 12 January?", hear: ["Jazz"], never: ["Hamlet"] }
  - { say: "what's on in the week of the 7th?", hear: ["Hamlet"], never: ["Jazz"] }
  - { say: "what is playing in the first week of February?", hear: ["Tempest"], never: ["Jazz"] }
  - { say: "Was läuft in der Woche vom 12. Januar?", code: de, hear: ["Jazz"], never: ["Hamlet"] }
  - { say: "Was läuft in der zweiten Woche im Januar?", code: de, hear: ["Hamlet"], never: ["Jazz"] }

by price:
  - { say: "which show is the cheapest?", hear: ["cheapest comes first", "found:\nAn Evening of Jazz"] }
  - { say: "what's the least expensive thing you are showing?", hear: ["found:\nAn Evening of Jazz"] }
  - { say: "Welches Stück ist am günstigsten?", code: de, hear: ["gefunden:\nAn Evening of Jazz"] }

by city, also in the other language:
  - { yard_event: true, say: "Was läuft in Wien?", hear: ["Faust"], never: ["Hamlet"] }
  - { say: "Was läuft in Graz?", hear: ["„Graz“ kenne ich nicht"] }

a place or period that is not understood is named:
  - { say: "what's on in Bristol?", hear: ["don't know \"Bristol\""] }
  - { say: "what's on at Easter?", hear: ["don't know \"Easter\""] }
  - { say: "what's on in town?", never: ["don't know"] }
  - { say: "what's on at the moment?", never: ["don't know"] }

an unknown event is named:
  - { say: "how much is the Tempest?" }
  - { say: "two tickets for the Magic Flute please", hear: ["no event called \"Magic Flute\""], free: 16 }
  - { say: "three for Swan Lake", hear: ["no event called \"Swan Lake\""], free: 16 }
  - { say: "when is Rigoletto?", hear: ["no event called \"Rigoletto\""] }
  - { say: "Wann läuft die Zauberflöte?", code: de, hear: ["„Zauberflöte“"] }

an unknown event is not the one in the page:
  in_page: true
  steps:
    - { say: "Zwei Karten für Nabucco", code: de, looking_at: tempest, hear: ["„Nabucco“"], free: 16 }

a rejected event is never chosen:
  - { say: "what do you have other than Hamlet?", hear: ["Tempest"], never: ["Hamlet"] }
  - { say: "everything but the Tempest, what's on?", hear: ["Hamlet"], never: ["Tempest"] }
  - { say: "Was läuft außer Hamlet?", code: de, hear: ["Tempest"], never: ["Hamlet"] }

each event has its own count:
  - { say: "one for the Tempest and three for An Evening of Jazz", hear: ["1 ticket for The Tempest"] }
  - { say: "yes", hear: ["3 tickets for An Evening of Jazz"] }

each event has its own count, in German:
  language: de
  steps:
    - { say: "Bitte drei für An Evening of Jazz und eine für The Tempest", hear: ["3 Karten für An Evening of Jazz"] }
    - { say: "ja", hear: ["1 Karte für The Tempest"] }

couples count twice:
  - { say: "the Tempest for two couples and a grandma", hear: ["5 tickets"] }

far from the stage is at the back:
  - { say: "two for the Tempest, as far from the stage as possible", hear: ["row C"] }

numbers of other things order nothing:
  - { say: "tickets for the Tempest", missing: [quantity] }
  - { say: "order 3 pizzas", free: 16 }
  - { say: "we are coming in 2 cars", free: 16 }
  - { say: "I have 5 pounds", free: 16 }
  - { say: "two", hear: ["2 tickets", "The total is £50.00"] }
  - { say: "that comes to 50, correct", hear: ["2 tickets"], bookings: [] }
  - { say: "we have 3 dogs at home", hear: ["2 tickets"], free: 14 }
