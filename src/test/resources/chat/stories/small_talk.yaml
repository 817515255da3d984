hello and goodbye:
  - { say: "Hello", hear: ["box office assistant"], intent: greet, suggests: ["What's on?"] }
  - { say: "thank you", hear: ["welcome"], intent: thank }
  - { say: "bye", hear: ["Goodbye"], intent: goodbye }

help:
  - { say: "What can you do?", hear: ["what's on"], intent: help }

refunds:
  - { say: "What is your refund policy?", hear: ["What you paid goes back"], intent: refund_policy }

out of scope:
  - { say: "What's the weather like?", hear: ["can't do that here"], intent: out_of_scope }

not understood twice:
  - { say: "What's the weather like?", hear: ["can't do that here"], intent: out_of_scope }
  - { say: "blorp the frumious", hear: ["can't do that here", "box office will gladly help"] }
  - { say: "hello", hear: ["assistant"] }
  - { say: "What's the weather like?", hear: ["can't do that here"] }

small talk:
  - { say: "are you a robot?", hear: ["a program"], intent: smalltalk }

say that again:
  - { say: "two tickets for the Tempest", hear: ["£90.00", "Shall I book"] }
  - { say: "can you repeat that?", hear: ["2 tickets for The Tempest", "£90.00", "Shall I book"], intent: repeat, bookings: [] }
  - { say: "yes", hear: ["Done"] }

not sure yet:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "I'm not sure", hear: ["No hurry", "holding the seats until"], never: ["Shall I book"], intent: unsure, bookings: [] }

a yes to nothing:
  - { say: "yes", hear: ["nothing for me to confirm"], bookings: [] }
  - { say: "no", hear: ["What would you like"] }
  - { say: "cancel", hear: ["nothing in progress"], labels: ["My bookings"] }

somebody else may not go on:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "yes", as: mallory, hear: ["belongs to another user"], bookings: [] }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:A-3,A-4"] }

the books cannot be read:
  - { say: "what's on", reads: down, hear: ["can't look up"] }
  - { say: "what's on", reads: up, hear: ["Hamlet"] }
