# The examples are model-labelled.
a second event is named before the read-back:
  in_page: true
  season: true
  language: de
  steps:
    - { say: "Eine Karte für Schwanensee am 13. März und eine für Hamlet am 10. Januar", hear: ["Danach folgt noch: Hamlet, Samstag, 10. Januar", "1 Karte für Schwanensee"], link: /events/hamlet-2 }

an addition keeps the seats that are held:
  - { say: "one ticket for the Tempest" }
  - { say: "and add one for Hamlet on 9 January", hear: ["Still to come after this: Hamlet", "1 ticket for The Tempest"], free: 15, bookings: [] }

an addition keeps an order that is not complete:
  - { say: "two tickets for Hamlet" }
  - { say: "and add two for the Tempest", hear: ["Still to come after this: The Tempest", "Which of these"] }

seats that are given up are named:
  - { say: "two tickets for the Tempest" }
  - { say: "two for Hamlet on Friday instead", hear: ["no longer hold the earlier seats for The Tempest", "2 tickets for Hamlet"], free: 16 }
  - { say: "no", hear: ["no longer hold the earlier seats for Hamlet"] }

seats at the checkout stay in the basket:
  in_page: true
  steps:
    - { as: berta, card: none, say: "two tickets for the Tempest" }
    - { as: berta, card: none, say: "and add two for Hamlet on 9 January", hear: ["The Tempest, Sunday 1 February 2026, 19:30, stay held", "2 tickets for Hamlet"], link: /basket, free: 14 }

a second date and an unknown title are named:
  - { say: "two seats for Hamlet on 9 January and 10 January", hear: ["leaves out \"9 January\"", "Saturday 10 January"] }
  - { say: "two tickets for the Tempest and two for Rigoletto", hear: ["no event called \"Rigoletto\""] }

wishes beside an order are answered, and an amount is not its budget:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest and a £20 gift voucher", hear: ["You can buy a gift voucher"], never: ["found nothing for"], link: /vouchers, button: ["Pay £90.00"] }
    - { say: "three tickets for the Tempest, I'd like to donate 10 pounds and pay with PayPal", hear: ["no donations online", "Yes, you can pay with PayPal"], button: ["Pay £135.00"], bookings: [] }

credit instead of a refund leads to the booking:
  in_page: true
  steps:
    - { say: "two tickets for the Tempest" }
    - { press: 1, say: "yes" }
    - { say: "cancel my booking for credit please", hear: ["I can only cancel for a refund"], link: /events/tempest/bookings/ }
    - { say: "yes cancel, but I'd prefer a voucher", hear: ["choose a voucher instead", "box office", "Cancel The Tempest"], link: /events/tempest/bookings/, bookings: ["tempest:A-3,A-4"] }
    - { say: "no" }
    - { code: de, say: "Bitte die Buchung stornieren und mir den Betrag gutschreiben", hear: ["nur gegen Erstattung"], link: /events/tempest/bookings/, bookings: ["tempest:A-3,A-4"] }

a follow-up keeps its topic until the subject changes:
  in_page: true
  season: true
  steps:
    - { say: "do you have subscriptions?", hear: ["Four Classics, 4 dates", "Swan Lake", "Stalls £185.00", "Reduced: Stalls £139.00"], never: ["Secret"], link: /subscriptions/classics }
    - { say: "is Hamlet one of them?", hear: ["Hamlet, Thursday 8 January", "box office"], link: /subscriptions }
    - { say: "can I get a refund for one evening?", hear: ["cannot be returned"], never: ["you can return"] }
    - { say: "do you sell gift cards?" }
    - { say: "does it expire?", hear: ["does not expire"] }
    - { say: "can I get it sent by post?", hear: ["no vouchers by post"] }
    - { say: "what colour is it?", hear: ["can't do that here"], link: /vouchers }
    - { say: "two tickets for Hamlet on 10 January", hear: ["£108.00"] }
    - { say: "can I get a refund?", hear: ["you can return unused tickets"] }

a series has its name in the language of the conversation:
  season: true
  language: de
  steps:
    - { say: "Was kostet das Abo Vier Klassiker?", hear: ["Vier Klassiker, 4 Termine", "Schwanensee", "Balkon 92,00"] }
    - { say: "Geht PayPal?", hear: ["Ja, mit PayPal"] }
    - { say: "Kann ich mit Klarna zahlen?", hear: ["Nein, mit Klarna"] }
    - { say: "Ich möchte mein Abo stornieren", hear: ["nicht zurückgeben"] }

a subscriber is not promised a return:
  - { say: "two tickets for the Tempest" }
  - { checkout: opens_subscription }
  - { checkout: pays_order, say: "what is your cancellation policy?", hear: ["cannot be returned"], never: ["you can return"] }

a weekday beside its date is not left out:
  language: en
  season: true
  steps:
    - { say: "two tickets for Hamlet on Saturday 10th January", hear: ["Saturday 10 January"], never: ["leaves out"] }
    - { say: "two for Hamlet on 17 January (Saturday)", hear: ["Saturday 17 January"], never: ["leaves out"] }
    - { say: "two for Swan Lake on Friday the 6th", hear: ["2 tickets", "Friday 6 March"], never: ["leaves out"] }
    - { say: "two for Hamlet on Friday 17 January", hear: ["leaves out \"Friday\"", "Saturday 17 January"] }

a German weekday beside its date is not left out:
  language: de
  season: true
  steps:
    - { say: "Zwei Karten für Hamlet am Samstag, den 17. Januar", hear: ["2 Karten", "17. Januar"], never: ["nicht dabei"] }
    - { say: "Drei Karten für Hamlet am Samstag, dem 10.", hear: ["3 Karten", "10. Januar"], never: ["nicht dabei"] }

a second day is no number of tickets:
  language: de
  season: true
  steps:
    - { say: "Was läuft am ersten Februarwochenende?", hear: ["8. Februar"], never: ["Januar"] }
    - { say: "nein, im Februar, 7. oder 8.", hear: ["8. Februar"], never: ["8 Karten"] }
    - { say: "drei", hear: ["3 Karten", "8. Februar"] }

a search that finds nothing names the day that it has not searched:
  language: en
  season: true
  steps:
    - { say: "what's on on 8 January or 12 January?", hear: ["leaves out \"8 January\""] }

a number for the last person alone is asked again:
  language: en
  season: true
  steps:
    - { say: "My mum uses a wheelchair, need a space for her and a seat for me at the Magic Flute on 15 February", missing: [quantity] }
    - { say: "two", hear: ["row K, seats 1 and 2"] }
    - { say: "Hamlet on 17 January, one ticket for me and one for my wife", never: ["1 ticket for"] }
    - { say: "two tickets for Hamlet on 10 January, one for me and one for my wife", hear: ["2 tickets for Hamlet"] }

another date instead ends the first hold:
  language: en
  season: true
  in_page: true
  steps:
    - { say: "3 for Swan Lake, March 7 in the evening", as: berta, hear: ["£216.00"] }
    - { say: "make it 4, and the matinee would be better", as: berta, hear: ["no longer hold", "14:30", "£288.00"] }
    - { say: "I don't want the evening ones any more, only the matinee", as: berta, never: ["All right"] }
    - { say: "anything cheaper? 288 is a bit steep", as: berta, hear: ["4 tickets", "£144.00"], never: ["at most"] }

a voucher's occasion is no date, and a voucher replaces no answer:
  language: en
  season: true
  steps:
    - { say: "I got a gift voucher for Christmas and want to use it for 2 seats at the Four Seasons", hear: ["To pay with a gift voucher", "2 tickets"], never: ["You can buy"] }
    - { say: "3 seats for Hamlet on 9 March", hear: ["isn't on sale"] }
    - { say: "I already have the voucher. 17 January is fine", hear: ["3 tickets", "17 January"] }

a hold does not pass for a reservation until the evening:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "4 Karten für Schwanensee am 13. März, ich zahle dann an der Abendkasse", as: berta, hear: ["nur einige Minuten", "bis dahin online"] }
    - { say: "Also bleiben die Karten bis zum 13. März für mich reserviert?", as: berta, hear: ["bis dahin online"], never: ["keine Buchungen"] }

a child's age is no number of tickets:
  language: de
  season: true
  in_page: true
  steps:
    - { say: "2 Karten für Alice am 28. März", as: berta, hear: ["2 Karten"] }
    - { say: "Die Kleine ist 5, gibt es einen Kinderpreis?", as: berta, never: ["5 Karten", "nicht mehr frei"] }

a date in a goodbye answers the open question:
  language: en
  season: true
  steps:
    - { say: "two for the Cherry Orchard", hear: ["21 February"] }
    - { say: "ok I'll pay now then. 21 Feb", hear: ["2 tickets", "21 February"], never: ["Goodbye"] }

weekends are left out, and a described play replaces the first:
  language: de
  season: true
  steps:
    - { say: "drei Karten für Hamlet, aber nicht am Wochenende", hear: ["Donnerstag"], never: ["Samstag"] }
    - { say: "Nein, ich meine das Stück von Oscar Wilde", hear: ["Earnest"], never: ["Hamlet"] }

a weekday apart from its date is not left out:
  language: en
  season: true
  steps:
    - { say: "3 seats for Swan Lake", hear: ["7 March"] }
    - { say: "the Saturday matinee on the 7th", hear: ["7 March 2026, 14:30"], never: ["leaves out"] }

a single wheelchair space says how to add the companion:
  language: de
  season: true
  steps:
    - { say: "Einen Rollstuhlplatz und eine Begleitkarte für Hamlet am 17. Januar", hear: ["Platz für die Begleitung"] }
    - { say: "2 Karten", hear: ["Reihe K, Plätze 1 und 2"] }

a kind is kept while the date is asked:
  language: de
  season: true
  steps:
    - { say: "2 karten hamlet bitte, eine davon ermäßigt (studentin)", hear: ["17. Januar"] }
    - { say: "17.1.", hear: ["1 × Reduced", "94,00 £"] }
