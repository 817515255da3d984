the cheapest seats:
  - { say: "two tickets for the Tempest, something cheap", hear: ["Circle, row C, seats 1 and 2", "£25.00 each"] }
  - { say: "the best ones then", hear: ["Stalls, row A, seats 3 and 4", "£45.00 each"] }

a budget for each ticket and one for all:
  - { say: "two tickets for the Tempest for at most 30 pounds each", hear: ["£25.00 each"] }
  - { say: "we have 90 pounds in total", hear: ["Stalls, row A, seats 3 and 4", "£90.00"] }
  - { say: "that's over 40 though", hear: ["£25.00 each"] }
  - { say: "no more than 10 pounds each", hear: ["nothing for £10.00 a ticket", "the cheapest", "£25.00 each", "Shall I book"] }

where to sit:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "rather at the back", hear: ["Circle, row C, seats 1 and 2"] }
  - { say: "on the aisle please", hear: ["Circle, row C, seats 1 and 2"], never: ["found no"] }
  - { say: "I'd like to sit in the first row", hear: ["Stalls, row A, seats 1 and 2"], never: ["further forward"] }
  - { say: "in the balcony", hear: ["row C"] }

what cannot be had is said before the yes:
  - { say: "two tickets for the Tempest in the first row", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "no" }
  - { say: "six tickets in the first row for Hamlet on 9 January", event: hamlet-fri, other_buys: [A-2], hear: ["nothing further forward", "Stalls, row B, seats 1,", "Shall I book"] }

nobody with a wheelchair gets seats that may not fit:
  - { say: "two wheelchair spaces for the Tempest", hear: ["can't tell which seats", "box office"], free: 16 }

seats for other wishes are asked for in German too:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest, aber höchstens 30 Pfund pro Karte", hear: ["je 25,00 £"] }
    - { say: "lieber weiter vorne", hear: ["Weiter vorne habe ich nichts gefunden", "je 25,00 £", "Soll ich das zahlungspflichtig bestellen"] }
    - { say: "die besten Plätze bitte", hear: ["Stalls, Reihe A, Plätze 3 und 4"] }
    - { say: "Geht es noch billiger?", hear: ["je 25,00 £"] }
    - { say: "im Parkett", hear: ["Reihe A"] }

what is not wanted is not chosen:
  - { say: "two tickets for the Tempest, not in the stalls", hear: ["Circle, row C, seats 1"] }
  - { say: "anywhere but the balcony", hear: ["Stalls, row A, seats 3"] }
  - { say: "not so close to the stage", hear: ["Stalls, row B, seats 3"] }

a section replaces named seats:
  - { say: "seats A-1 and A-2 for the Tempest", hear: ["Stalls, row A, seats 1 and 2"] }
  - { say: "rather upstairs", hear: ["Circle, row C, seats 1"] }
  - { say: "second row please", hear: ["Stalls, row B, seats 3"] }

an amount that no ticket reaches is for all:
  - { say: "two tickets for the Tempest, no more than 60", hear: ["£25.00 each"] }
  - { say: "my budget is fifty per person", hear: ["£45.00 each"] }

a wish that changes nothing is answered:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3"] }
  - { say: "closer to the stage", hear: ["already the best fit"] }
  - { say: "somewhere on the left", hear: ["by price, section, row and aisle only"] }

the party sits beside the wheelchair:
  - { accessible_event: true, say: "a wheelchair space and a companion seat for Macbeth", hear: ["wheelchair: Stalls, row B, seat 1.", "Stalls, row B, seats 1 and 2"] }
  - { say: "make it four", hear: ["Stalls, row B, seats 1, 2, 3 and 4"] }
  - { say: "just one ticket", hear: ["Stalls, row B, seat 1"], never: ["seats 1 and 2"] }

only wishes about the seats change them:
  - { say: "2 seats for the Tempest, max 50 a ticket", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "can you recommend a cheap restaurant nearby?", hear: ["can't do that here", "Stalls, row A, seats 3 and 4"] }
  - { say: "alright, let me ask my wife", hear: ["holding the seats until"], never: ["can't do that here"] }
  - { say: "got anything nearer the back?", hear: ["Circle, row C, seats 1"] }

a need after a comma belongs to the order:
  - { accessible_event: true, say: "can I book Macbeth for me and my wife, she needs wheelchair access", hear: ["Stalls, row B, seats 1 and 2"] }

rejecting a place does not drop the booking:
  - { say: "Zwei Karten für The Tempest", hear: ["Stalls, Reihe A, Plätze 3 und 4"] }
  - { say: "nicht ganz vorne, am Gang", hear: ["Stalls, Reihe B, Plätze 1 und 2"] }
