a word of agreement is no yes:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yeah right", hear: ["Nothing is booked yet", "exactly this: 2 tickets for The Tempest", "Stalls, row A, seats 3 and 4", "£90.00"], suggests: ["Yes", "No"], bookings: [] }
  - { say: "I'd say yes if my wife was here", never: ["Done"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a question is answered, whatever it begins with:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "ok so where are these seats exactly?", hear: ["Corn Hall", "Shall I book"], bookings: [] }
  - { say: "yes but what about my money if I cancel?", hear: ["Shall I book"], bookings: [] }
  - { say: "no", hear: ["haven't booked"], bookings: [], free: 16 }

thanks and goodbyes leave no doubt about what is booked:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "thanks, bye", hear: ["Nothing is booked yet"], bookings: [] }

a choice between two readings is no read-back:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "my brother can not come after all", never: ["Done"], bookings: [] }
  - { say: "1", never: ["Done"], bookings: [] }

giving seats back takes a clear yes too:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "cancel my booking", hear: ["Cancel The Tempest"] }
  - { say: "good question, let me check my calendar first", never: ["is cancelled."], bookings: ["tempest:A-3,A-4"] }
  - { say: "do I get everything back?", never: ["is cancelled."], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes but only one of them", never: ["is cancelled."], bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", bookings: ["tempest:A-3,A-4"] }
  - { say: "cancel my booking", hear: ["Cancel The Tempest"] }
  - { say: "yes, cancel it", hear: ["is cancelled"], bookings: [] }

a request for time is answered without a question, and the thanks is no yes:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "let me ask my wife first", hear: ["No hurry", "until 00:10"], never: ["?"], free: 14 }
  - { say: "ok thanks", hear: ["Nothing is booked yet"], never: ["?"], bookings: [] }
  - { say: "how long is the play?", hear: ["150 minutes", "until 00:10"], never: ["Shall I book"] }
  - { say: "ok", bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

a change after a pause is read back as a question:
  - { say: "two tickets for the Tempest" }
  - { say: "please reserve them for me", hear: ["until 00:10", "£90.00"], bookings: [] }
  - { say: "wait, make it three", hear: ["3 tickets", "Shall I book"] }
  - { say: "ok", hear: ["Done"] }

in German:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["Soll ich das zahlungspflichtig bestellen"] }
    - { say: "Das ist ja Wucher", never: ["Erledigt"], bookings: [] }
    - { say: "klingt gut, aber ich frag erst nach", hear: ["Gebucht ist noch nichts"], bookings: [] }
    - { say: "ok danke", never: ["Erledigt", "?"], bookings: [] }
    - { say: "ja, buchen", hear: ["Erledigt"], bookings: ["tempest:A-3,A-4"] }
