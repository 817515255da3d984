days and times are those of the event's zone:
  - { events_abroad: true, say: "two tickets for Othello on Friday", hear: ["Friday 9 January 2026, 15:00", "Friday 9 January 2026, 20:00"] }
  - { say: "at 8 pm", hear: ["Friday 9 January 2026, 20:00", "until 19:10", "Shall I book"] }
  - { say: "yes, for 9 January", hear: ["Done: Othello, Friday 9 January 2026, 20:00"], bookings: ["othello-night:A-3,A-4"] }
  - { say: "my bookings", hear: ["Friday 9 January 2026, 20:00"] }
  - { say: "how long is Carmen?", hear: ["until about 02:00"] }

tomorrow is counted from the day at the event:
  - { events_abroad: true, say: "two tickets for Carmen tomorrow", hear: ["Thursday 1 January 2026, 23:30", "Shall I book"] }

a paused sale:
  - { organizer: pauses, say: "tickets for the Tempest", hear: ["is paused"], never: ["How many"], free: 16 }
  - { say: "any seats left for the Tempest?", hear: ["is paused"], never: ["like to book"] }
  - { say: "how much is the Tempest?", hear: ["is paused", "£45.00"], never: ["like to book"] }
  - { say: "what's on?", hear: ["Leeds, the sale is paused"] }

a sale that has ended:
  - { organizer: ends_sale }
  - { after_minutes: 2, say: "two tickets for the Tempest", hear: ["has ended"], free: 16 }

der Verkauf beginnt später:
  language: de
  steps:
    - { organizer: opens_later, say: "Zwei Karten für The Tempest bitte", hear: ["beginnt am Montag, 5. Januar 2026, 10:00"], free: 16 }

a move shows, and lets the buyer cancel after the deadline, with the fees:
  - { organizer: keeps_fee, say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { organizer: ends_refunds }
  - { after_minutes: 2, say: "cancel my booking", hear: ["too late"] }
  - { organizer: moves, say: "my bookings", hear: ["Sunday 8 February 2026, 18:00: Stalls, row A, seats 3", "moved from Sunday 1 February 2026, 19:30"] }
  - { say: "until when can I return my tickets?", hear: ["has moved, so you can return unused tickets until Thursday 15 January"], never: ["the deadline is"] }
  - { say: "cancel my booking", hear: ["£90.00 goes back"], never: ["Fees"] }

a cancelled event:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { organizer: cancels, say: "my bookings", hear: ["the event is called off"], never: ["confirmed"] }
  - { say: "cancel my booking", hear: ["19:30, is cancelled", "refunded in full"], never: ["Cancel The Tempest"] }
  - { say: "two tickets for the Tempest", hear: ["is cancelled"], never: ["holding"] }
  - { say: "how long is the Tempest?", hear: ["is cancelled"], never: ["lasts"] }
  - { say: "how much is the Tempest?", hear: ["is cancelled"], never: ["£45.00"] }

abgesagt, während das Angebot wartet:
  language: de
  steps:
    - { say: "Zwei Karten für The Tempest bitte", hear: ["90,00 £"] }
    - { organizer: cancels, say: "Ja", hear: ["ist abgesagt"], bookings: [] }
