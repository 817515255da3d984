# The examples are model-labelled.
questions about vouchers, baskets, donations and subscriptions:
  in_page: true
  steps:
    - { say: "I'd like to buy a gift card for my mother", hear: ["You can buy a gift voucher"] }
    - { say: "can I pay with a gift voucher?", hear: ["Up to five"] }
    - { say: "how much is left on my voucher?", hear: ["its balance"], link: /vouchers }
    - { say: "I lost my voucher", hear: ["can't do that here"], link: /orders }
    - { say: "cancel my voucher", hear: ["14 days"] }
    - { say: "can I have a voucher instead of a refund?", hear: ["instead of the money"] }
    - { say: "can I pay for two shows together?", hear: ["several performances"], link: /basket }
    - { say: "can I exchange my tickets online?", hear: ["surplus becomes credit"] }
    - { say: "can I make a donation?", hear: ["no donations online"] }
    - { say: "do you have season tickets?", hear: ["no subscriptions on sale"] }
    - { say: "I want to renew my subscription", hear: ["can't do that here", "0113 496"] }

the same in German:
  language: de
  steps:
    - { say: "Ich möchte einen Gutschein verschenken", hear: ["mit Widmung"] }
    - { say: "Wie kann ich meinen Gutschein einlösen?", hear: ["Bis zu fünf"] }
    - { say: "Wie viel ist noch auf meinem Gutschein?", hear: ["Restwert"] }
    - { say: "Mein Gutscheincode lautet K49J-6SAM-VMT0-0002", hear: ["Bis zu fünf"], never: ["K49J"] }
    - { say: "Kann ich zwei Vorstellungen zusammen bezahlen?", hear: ["mehrere Vorstellungen"] }
    - { say: "Kann ich etwas spenden?", hear: ["keine Spenden"] }
    - { say: "Gibt es ein Abo?", hear: ["keine Abonnements", "Mo-Fr 10-18 · Sa 10-14"] }

a voucher's code is no promo code:
  - { say: "code K49J-6SAM-VMT0-0002", hear: ["Have a code or voucher?"], never: ["K49J"] }
  - { say: "hello" }
  - { say: "k49j6samvmt00002", hear: ["Have a code or voucher?"] }
  - { say: "two tickets for the Tempest with voucher K49J 6SAM VMT0 0002", hear: ["£90.00", "Have a code or voucher?"], never: ["K49J"] }

a hold that an order has locked is neither paid again nor called expired:
  - { say: "two tickets for the Tempest" }
  - { checkout: opens_order, say: "yes", hear: ["don't pay again"], bookings: [] }
  - { after_minutes: 15, say: "stop", hear: ["cancel the payment"], never: ["given the seats back"] }
  - { checkout: pays_order, say: "has the payment worked?", hear: ["paid with your order"], never: ["charged"] }
  - { say: "cancel my booking" }
  - { say: "yes", hear: ["£80.00 is on its way back through your card", "£10.00 goes back to the voucher"] }
  - { checkout: hands_back, say: "my bookings", hear: ["£80.00 is on its way back through your card", "£10.00 goes back to the voucher"], never: ["have refunded"] }

the tickets of a subscription are exchanged, not cancelled:
  - { say: "two tickets for the Tempest" }
  - { checkout: opens_subscription }
  - { checkout: pays_order, say: "cancel my booking", hear: ["belong to a subscription"] }
