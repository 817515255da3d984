another number:
  - { say: "two tickets for the Tempest", hear: ["£90.00"] }
  - { say: "no, make it three", hear: ["3 tickets", "£135.00", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done", "£135.00"], bookings: ["tempest:A-1,A-2,A-3"] }

a yes with a change is a change:
  - { say: "two tickets for the Tempest", hear: ["£90.00"] }
  - { say: "yes, but three", hear: ["3 tickets", "Shall I book"], bookings: [] }

another event:
  - { say: "two tickets for the Tempest", hear: ["The Tempest"] }
  - { say: "I meant Hamlet on 10 January", hear: ["2 tickets for Hamlet, Saturday 10 January"], bookings: [] }

another day:
  - { say: "two tickets for Hamlet on 9 January", hear: ["Friday 9 January"] }
  - { say: "change it to 10 January", hear: ["Saturday 10 January", "Shall I book"] }

other seats:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "no, B-1 and B-2 please", hear: ["Stalls, row B, seats 1 and 2"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:B-1,B-2"] }

another part of the house:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3 and 4"] }
  - { say: "in the circle", hear: ["Circle, row C, seats 1 and 2"] }

no, and then another number:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "no", hear: ["haven't booked anything"], bookings: [] }
  - { say: "yes", hear: ["Shall I book"], bookings: [] }
  - { say: "no", hear: ["haven't booked"] }
  - { say: "one ticket", hear: ["1 ticket for The Tempest"] }

stop:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "never mind", hear: ["dropped"], intent: abort }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: [] }

stop while asked:
  - { say: "two tickets", hear: ["Which of these"] }
  - { say: "forget it", hear: ["dropped"] }
  - { say: "2", hear: ["Which of these"] }

another night after one was chosen from the list:
  - { say: "two tickets for Hamlet", hear: ["Which of these"] }
  - { say: "the first one", hear: ["Friday 9 January", "Shall I book"] }
  - { say: "what about 10 January?", hear: ["Saturday 10 January", "Shall I book"], bookings: [] }

a night on which it is not given:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "on 2 February", hear: ["isn't on sale for that day"], missing: [event] }

the same question for another night:
  - { say: "any seats left for Hamlet on 9 January?", hear: ["Friday 9 January"] }
  - { say: "and on 10 January?", hear: ["Saturday 10 January"] }

fewer and more tickets:
  - { say: "three tickets for the Tempest", hear: ["3 tickets"] }
  - { say: "one less", hear: ["2 tickets for The Tempest", "Shall I book"] }
  - { say: "two more tickets please", hear: ["4 tickets for The Tempest", "Shall I book"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-1,A-2,A-3,A-4"] }

fewer and more tickets, in German:
  language: de
  steps:
    - { say: "Drei Karten für The Tempest", hear: ["3 Karten"] }
    - { say: "Eine weniger bitte", hear: ["2 Karten für The Tempest"] }
    - { say: "Noch zwei Karten", hear: ["4 Karten für The Tempest"], bookings: [] }

a number in a question about the price is no order:
  - { say: "tickets for the Tempest", hear: ["How many tickets"] }
  - { say: "how much is one ticket?", hear: ["Premium: £45.00", "How many tickets"], never: ["Shall I book"] }
  - { say: "two", hear: ["2 tickets for The Tempest", "Shall I book"] }
  - { say: "how much is one ticket in the front", hear: ["Premium: £45.00", "2 tickets for The Tempest"], never: ["1 ticket for"] }

who comes along or stays at home is counted:
  - { say: "two tickets for the Tempest", hear: ["2 tickets"] }
  - { say: "no wait, my wife is coming too", hear: ["3 tickets", "Shall I book"], bookings: [] }
  - { say: "sorry, my brother can't come", hear: ["2 tickets", "Shall I book"], bookings: [] }

who comes along is counted, in German:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest", hear: ["2 Karten"] }
    - { say: "Moment, meine Schwester kommt auch mit", hear: ["3 Karten", "Soll ich das zahlungspflichtig bestellen"], bookings: [] }

a weekday after a list is a day of what was listed:
  - { say: "what's on?", hear: ["Hamlet"] }
  - { say: "two for Saturday", hear: ["Hamlet, Saturday 10 January", "Shall I book"] }
