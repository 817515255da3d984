a section is one of the chosen event:
  - { yard_event: true, say: "2 tickets in the stalls for the Tempest", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "no, two in the Parterre for the Tempest", hear: ["Stalls, row"] }
  - { say: "two in the stalls for Faust", hear: ["Parterre, row A, seats 5 and 6"] }

seats have the labels of their plan:
  - { yard_event: true, say: "two tickets for Faust in the box", hear: ["Box, Royal box, Left chair and Right chair"], never: ["B-1"] }

standing places are sold by count:
  - { yard_event: true, say: "three standing tickets for Faust", hear: ["Yard, standing (3 places)", "£30.00"], never: ["yard-"] }
  - { say: "make it one", hear: ["Yard, standing,"] }
  - { say: "yes", hear: ["Done", "Yard, standing"] }
  - { say: "my bookings", hear: ["Yard, standing"] }

standing places, in German:
  language: de
  steps:
    - { yard_event: true, say: "Ich möchte zwei Stehplätze für Faust", hear: ["Yard, 2 Stehplätze"] }

a companion sits in the seat of the party's own space:
  - { yard_event: true, event: faust, other_buys: [A-2], say: "two tickets for Faust, one is a wheelchair user", hear: ["Parterre, row A, seats 3 and 4"] }

companion seats are not the lowest price:
  - { yard_event: true, say: "what's on in Vienna?", hear: ["Faust", "from £10.00"], never: ["free", "Hamlet"] }
