cancellation policy:
  - { say: "What is your cancellation policy?", hear: ["less the fees", "cancel my booking"], intent: cancellation_policy, lacks: ["Cancel my booking"] }

a refund asked for is a booking cancelled:
  - { say: "two tickets for the Tempest" }
  - { say: "yes", hear: ["Done"] }
  - { say: "I want my money back", hear: ["Cancel The Tempest", "£90.00 goes back"], intent: refund_request, bookings: ["tempest:A-3,A-4"] }
  - { say: "yes", hear: ["is cancelled"], bookings: [] }

how far a refund is:
  - { say: "two tickets for the Tempest" }
  - { say: "yes" }
  - { say: "cancel my booking" }
  - { say: "yes", hear: ["is cancelled"] }
  - { say: "Where is my refund?", hear: ["The Tempest", "on its way back"], intent: refund_status }

a booking is not changed but cancelled and made anew:
  - { say: "I need to change my booking", hear: ["can't change a booking", "exchange tickets"], intent: change_booking }

tickets are not resold:
  - { say: "Can I sell my tickets?", hear: ["don't resell"], intent: transfer_or_sell }

delivery:
  - { say: "How will I get my tickets?", hear: ["come by email"], intent: delivery }

privacy:
  - { say: "What is your privacy policy?", hear: ["I never see card numbers"], intent: privacy_policy }
  - { say: "Do you have a newsletter?", hear: ["To unsubscribe"] }

a wish for the newsletter:
  - { say: "I want to sign up for the newsletter", hear: ["To unsubscribe"] }

leaving the newsletter:
  - { say: "How do I unsubscribe?", hear: ["To unsubscribe"] }

a person:
  - { say: "I want to talk to a person", hear: ["people at the box office"], intent: human_agent }

ways to pay, in the middle of a booking:
  - { say: "two tickets for the Tempest", hear: ["Shall I book"] }
  - { say: "Which payment methods do you accept?", hear: ["Credit and debit cards", "Shall I book"], intent: payment_methods, bookings: [] }
  - { say: "yes", hear: ["Done"] }

a payment that went wrong:
  - { say: "My payment failed", hear: ["no booking and no unfinished payment"], never: ["another card"], intent: payment_issue }

paying without a booking:
  - { say: "I want to pay", hear: ["when you book"], intent: pay }

other seats than those that were read back:
  - { say: "two tickets for the Tempest", hear: ["Stalls, row A, seats 3 and 4"], free: 14 }
  - { say: "do you have any others?", hear: ["2 tickets for The Tempest"], never: ["Stalls, row A, seats 3 and 4"], intent: request_alternatives, free: 14 }
  - { say: "yes", hear: ["Done"] }

no other seats than those that were read back:
  - { say: "4 tickets in the circle for the Tempest", other_buys: [A-1, A-2, A-3, A-4, A-5, A-6, B-1, B-2, B-3, B-4, B-5, B-6], event: tempest, hear: ["Circle, row C, seats 1, 2, 3 and 4"], free: 0 }
  - { say: "do you have any others?", hear: ["no other seats", "Circle, row C, seats 1, 2, 3 and 4", "Shall I book"], free: 0 }
  - { say: "yes", hear: ["Done"], bookings: ["tempest:C-1,C-2,C-3,C-4"] }

about an event:
  - { say: "When does the Tempest start?", hear: ["Sunday 1 February 2026, 19:30", "Corn Hall"], intent: event_info }
