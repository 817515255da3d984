productions come before dates, and the month is kept:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "what's on in March?", hear: ["Swan Lake: 6 March – 14 March"], never: ["Hamlet"], labels: [The Cherry Orchard, Swan Lake, Alice in Wonderland] }
    - { say: "anything funny?", hear: ["The Cherry Orchard"], never: ["Earnest"], rule: described_event, labels: ["Thursday 5 March, 20:00 · from £17.00", "Saturday 7 March, 20:00 · from £17.00"] }
    - { say: "is it a long play", hear: ["150 minutes"] }

a weekday in a month leaves out the other days:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "two seats for Hamlet on a Saturday in January", hear: ["Which date"], labels: ["Saturday 10 January, 19:30 · from £54.00", "Saturday 17 January, 19:30 · from £54.00", "Saturday 24 January, 19:30 · sold out"] }
    - { say: "17th", hear: ["2 tickets", "17 January"] }

a genre that is not played in that month:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "any ballet on in February?", hear: ["Swan Lake isn't on sale for that day"], never: ["Magic Flute"] }

an age is searched for, and remembered:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "is Hamlet ok for a 5 year old?", hear: ["ages 12 and up"], never: ["cancelled"] }
    - { say: "what else is there for that age?", hear: ["Alice"], never: ["Swan Lake", "Hamlet"], rule: age }

ages in brackets are no tickets, and "ab 5" is no time:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Wir würden gern mit unseren Enkeln (5 und 8) ins Theater. Was passt da?", hear: ["Alice"], never: ["Schwanensee"] }
    - { say: "Welche Stücke gibt es für Kinder ab 6?", hear: ["Alice", "Schwanensee"], never: ["Hamlet"] }

a story with only a date is a search:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "Hello! I'd like to take my wife out for our anniversary on 14 February", hear: ["nearest dates", "Friday 13 February", "Sunday 15 February"] }

ranges of days, and weekdays by their place in the month:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "I'm in town 4-6 February, what can I see?", hear: ["The Four Seasons", "The Magic Flute"] }
    - { say: "what's on the first weekend of March?", hear: ["Swan Lake"], never: ["14 March", "Alice"] }
    - { say: "one ticket for the Cherry Orchard on the last Saturday in February", hear: ["1 ticket", "28 February"] }

a date relative to the last one:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Zwei Karten für Hamlet am 10. Januar", hear: ["10. Januar"] }
    - { say: "Und eine Woche später?", hear: ["Welchen Termin"], rule: relative_date }
    - { choose: "Samstag, 17. Januar, 19:30", hear: ["2 Karten", "17. Januar"] }
    - { say: "Dann doch für den 22.", hear: ["2 Karten", "22. Januar"] }

a budget alone is a search:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "tickets under £20?", hear: ["Earnest"], never: ["Hamlet"] }

a described event is asked about and chosen:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "Tell me about the Oscar Wilde one", hear: ["cucumber sandwiches"] }
    - { say: "the vivaldi", hear: ["The Four Seasons", "How many"] }
    - { say: "Just the one, thank you", hear: ["1 ticket"] }

the house's translations are understood and used:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Zwei Karten für Schwanensee am 6. März, Balkon", hear: ["2 Karten für Schwanensee", "Balkon,"], never: ["Swan", "Balcony"] }

two days with one month:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Was läuft am 8./9. Februar?", hear: ["Zauberflöte", "8. Februar"], never: ["nichts"] }

an unknown title:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "two tickets for Macbeth", hear: ["no event called"], rule: unknown_title }

a period from today, and the only event of a list:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "anything on in the next couple of weeks?", hear: ["Hamlet"], never: ["Magic Flute"] }
    - { say: "what's on on 21 Feb", hear: ["The Cherry Orchard"] }
    - { say: "is it suitable for a 12 year old", hear: ["ages 14 and up"] }
    - { say: "anything else?", hear: ["Hamlet"], never: ["Cherry"] }

a greeting is no date:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Guten Morgen, was läuft bei Ihnen?", hear: ["Schwanensee"], never: ["nichts"] }

a question about a listed production keeps the day:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "what's on on 30 January?", hear: ["Earnest", "Magic Flute"] }
    - { say: "what's the Wilde one about", hear: ["cucumber"] }
    - { say: "go on then, 4 for that", hear: ["4 tickets", "30 January"] }

a weekday on the page of an event is one of its dates:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "can I still get in on Thursday?", hear: ["8 January", "free seats"], looking_at: hamlet-1 }

a question about a date does not repeat the prices:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Was kostet Swan Lake?", hear: ["72,00 £"] }
    - { say: "Gibt es am 13. März noch was im Parkett?", hear: ["13. März", "freie Plätze"] }

a greeting before a question:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "Hi, was läuft nächste Woche?", hear: ["Hamlet"] }
