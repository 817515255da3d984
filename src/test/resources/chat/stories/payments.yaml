the bank asks for authentication:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", bank: asks, hear: ["https://bank.example/3ds", "£90.00"], never: ["declined"], bookings: [] }
  - { say: "has the payment worked?", hear: ["https://bank.example/3ds", "don't pay again"] }
  - { say: "my bookings", hear: ["not booked yet, your bank waits"], never: ["no bookings"], free: 14 }
  - { say: "two tickets for the Tempest", hear: ["don't pay again"], never: ["Shall I book"], free: 14 }
  - { say: "done", bank: approves, hear: ["Done", "£90.00 was charged"], bookings: ["tempest:A-3,A-4"] }
  - { say: "did it go through?", hear: ["confirmed", "£90.00 was charged"], never: ["another card"] }

the bank says no after the authentication:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", bank: asks }
  - { say: "did that work?", bank: declines, hear: ["not enough money", "Nothing was charged"] }
  - { say: "book it", hear: ["Shall I book"] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

an unfinished payment is stopped:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", bank: silent, hear: ["no outcome yet", "don't pay again"], never: ["Nothing was charged"] }
  - { say: "stop", hear: ["nothing is charged"], free: 16, bookings: [] }

a new conversation knows an unfinished payment:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", bank: silent }
  - { reset: anna, free: 14 }
  - { say: "was I charged?", hear: ["no outcome yet", "usher cancel events/tempest/bookings/"] }
  - { say: "two tickets for the Tempest", hear: ["don't pay again"], never: ["Shall I book"], free: 14 }
  - { say: "one ticket for the jazz evening", hear: ["Shall I book"] }

an error before the saga says nothing about money:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", undone: NO_LEADER, never: ["nothing was", "Nothing was"] }
  - { say: "has my payment gone through?", hear: ["don't yet know"] }

the seller's set-up is not the card's fault:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", undone: PAYMENT_REJECTED, hear: ["not the fault of your card"] }

a yes for seats that were paid for elsewhere books nothing:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", checkout: pays, after_minutes: 1, hear: ["Done", "Stalls, row A, seats 3 and 4"], never: ["Shall I book"], free: 14 }
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: ["tempest:A-3,A-4"] }

free tickets are called free:
  - { say: "what do tickets for An Evening of Jazz cost?", as: berta, card: none, hear: ["Premium: free"] }
  - { say: "two tickets please", as: berta, card: none, hear: ["Admission is free"] }
  - { say: "yes", as: berta, card: none, hear: ["Done", "free"], never: ["charged", "£"] }

the deadline for cancellations is the event's:
  - { say: "two tickets for the Tempest" }
  - { say: "What is your cancellation policy?", hear: ["For The Tempest the deadline is Sunday 1 February"] }
  - { say: "yes", hear: ["Done"] }
  - { say: "cancel my booking", after_minutes: 50000, hear: ["too late"], never: ["goes back"] }

whether it has worked, in German:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest" }
    - { say: "ja", bank: asks, hear: ["Ihre Bank", "https://bank.example/3ds"] }
    - { say: "Hat die Zahlung geklappt?", bank: approves, hear: ["Erledigt"] }
    - { say: "Wurde das Geld abgebucht?", hear: ["bestätigt", "90,00 £"] }

money is back only when the provider says so:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking" }
  - { say: "yes", hear: ["£90.00 is on its way back"] }
  - { say: "Where is my refund?", provider: REFUND_PENDING, hear: ["on its way back"], never: ["have refunded"] }
  - { say: "Where is my refund?", provider: REFUND_SUCCEEDED, hear: ["have refunded", "five to ten working days"] }
  - { say: "Where is my refund?", provider: REFUND_FAILED, hear: ["has failed"], never: ["have refunded", "on its way"] }

a refund at the provider is not promised again:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "my bookings", provider: REFUND_PENDING, hear: ["no longer valid", "on its way"], never: ["confirmed"] }
  - { say: "cancel my booking", hear: ["no money to give back"] }

a disputed payment:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "my bookings", provider: DISPUTE_OPEN, hear: ["disputed", "not valid"], never: ["confirmed"] }
  - { say: "cancel my booking", hear: ["can't refund"], never: ["goes back"] }

the ways to pay are those of the house:
  - { say: "can I pay with PayPal?", hear: ["Yes, you can pay with PayPal"] }
  - { say: "can I pay with Klarna?", hear: ["No, you can't pay with Klarna", "cards and PayPal"] }
  # The house has it, but it takes no pounds.
  - { say: "do you take iDEAL?", hear: ["No, you can't pay with iDEAL"] }
  - { say: "which payment methods do you accept?", hear: ["also takes: PayPal."] }
  - { say: "can I pay with TWINT?", hear: ["No, you can't pay with TWINT", "debit cards"] }
