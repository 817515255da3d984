people are added up, and ages are no tickets:
  - { say: "tickets for the Tempest", hear: ["How many"] }
  - { say: "me, my wife and our three", hear: ["5 tickets"] }
  - { say: "2 adults, 1 child aged 7", hear: ["3 tickets"] }
  - { say: "2 adult tickets and 2 child tickets", hear: ["4 tickets"] }
  - { say: "two adults and a 5 year old", hear: ["3 tickets"] }

the speaker comes along:
  - { say: "I'd like to take my two sons to the Tempest", hear: ["3 tickets"] }

numbers that do not add up are asked for:
  - { say: "3 or 4 tickets for the Tempest", hear: ["How many"] }
  - { say: "set an alarm for 5", hear: ["How many"] }
  - { say: "4 people, 2 of them kids", hear: ["4 tickets"] }

a number is corrected:
  - { say: "two tickets for the Tempest", hear: ["2 tickets"] }
  - { say: "three, not two", hear: ["3 tickets"] }
  - { say: "add one for my daughter", hear: ["4 tickets"] }
  - { say: "can I have an aisle seat?", hear: ["4 tickets"] }

in German:
  - { say: "Ich möchte Karten für The Tempest", hear: ["Wie viele"] }
  - { say: "zwei Erwachsene, ein Kind (8 Jahre)", hear: ["3 Karten"] }
  - { say: "vier statt drei", hear: ["4 Karten"] }
  - { say: "nur noch eine Karte", hear: ["1 Karte"] }

an age after a person:
  - { say: "I want tickets for the Tempest, my son is 5", hear: ["How many"] }
