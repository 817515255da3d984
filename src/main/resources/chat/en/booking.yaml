# Buying tickets, and what to do with them afterwards.

intents:
  book_tickets:
    description: Book tickets
    examples: ["Two tickets for Hamlet, please", "I'd like to book seats A-3 and A-4 for Hamlet"]
    when: { unknown: 200, opening: 330, question: 8, offer: 105, answer: 75, confirmation_request: 4, booking_suggestion: 6, done: 6, failed: 80, anything_else: 9 }
    templates:
      - "[<buy>|i want|i need] {quantity} (ticket|seats) [for|to] [{event}] [but|ideally|preferably|and] <wish>"
      - "{quantity} (ticket|seats) <wish> [for|to] ({event}|{date})"
      - "{event} {quantity} (ticket|seats) <wish>"
      - "(i have|we have|my budget is|our budget is|we can spend) {money} [for {quantity}] [altogether|in total] [what can (we|i) get] [for {event}]"
      - "{quantity} (want|would like|are coming|are going) [to] [see|go to|attend] {event}"
      - "{quantity} (wheelchair|accessible) (space|spaces|seats|places) [for|to] [{event}]"
      - "<buy> [me|us] [{quantity}|a|some|a few|the|a couple of|my] (ticket|seat|seats|ticket to an event|ticket for an event) [for|to] [<a_thing>|{event}] [<here>] [<when>] [<help_me>]"
      - "<buy> {event}"
      - "book"
      - "<buy> {event} [for] [{quantity}|{date}] [people|of us|person]"
      - "<buy> [for] {quantity} [people|of us|persons|friends] [for] [{event}]"
      - "<buy> {quantity} (ticket|seats) [in] {section} [for] [{event}]"
      - "<buy> {quantity} {section} [ticket|seats] [for] [{event}]"
      - "<buy> {quantity} ticket [for] {event} [in] {section}"
      - "<buy> {quantity} ticket {date} [for] [{event}]"
      - "<buy> {quantity} {event} ticket"
      - "<buy> {event} ticket"
      - "<buy> [ticket|seat|seats] {seat} [for] [{event}]"
      - "<buy> [ticket|seats] [in] {section} [for] [{event}]"
      - "{quantity} (ticket|seats|places|places to sit) [for|to] [{event}|{date}|<a_thing>] [on {date}] [in {section}] [please]"
      - "{quantity} (ticket|seats) (for|to) {event} [on {date}] [in {section}]"
      - "{quantity} (for|to) {event}"
      - "{quantity} {event} ticket"
      - "{event} ticket"
      - "{event} [for] {quantity} [people|of us|ticket]"
      - "ticket [for|to] [{event}|<a_thing>] [on {date}]"
      - "{seat} for {event}"
      - "{event} {seat}"
      - "[the] {section} [seats|ticket] for {event} [on {date}]"
      - "i want to (see|go to|attend|watch|visit) {event} [on {date}] [with {quantity} (people|friends)]"
      - "[<ok>] i (want|need|will take|am looking for|am buying|am after|could use) [to get|to have] ({quantity}|some|a|the|a few|event|event's|a couple of) [<thing>|event] (ticket|seats) [to|for] [<a_thing>|it|that|{event}|this event|an event|me and *|that event] [<here>] [<when>]"
      - "i want {event}"
      - "[<ok>] i (want|need) ticket (to|for) [{event}|<a_thing>|{date}|it] [on {date}] [for {quantity} people]"
      - "i want {seat}"
      - "i want {quantity} for {event}"
      - "(make|start|place|new) [a|me a] [new] booking [for] [{event}|<a_thing>|{quantity}] [people]"
      - "i want to (make|place) a [new] booking [for] [{event}|{quantity} people|<a_thing>]"
      - "(can i|may i|i want to|could i) book [it|that|this|here|now]"
      - "(take|come|bring|get) {quantity} [people] to {event}"
      - "[<ok>] [now] [<can_you>] (get|buy|book|reserve|purchase|grab|order|secure) [me|us] [{quantity}|a|some|the] (ticket|seats) [to|for] [it|that|this|that event|this event|the event|the game|the concert|the match|me] [please|now] [you found|you just found|then] [for me]"
      - "[<ok>] [yes] i want to (buy|book|reserve|purchase|get|order) [{quantity}|a|some|the] (ticket|seats) [to|for] [it|that|this|that event|this event|the event|the game|the concert] [please|now] [on {date}] [you found [for me]]"
      - "[<ok>] [yes|no] [but] (i want|let us|can we|can you|i am ready) [to] (go ahead|proceed|go back|get back|return|continue) (and|with|to|in) (book|purchase|buy|reserve|booking|buying|purchasing|get|reserving|getting) [{quantity}|the|those|some] (ticket|that ticket|event ticket|those) [to|for] [the event|it|that|the event you found|the concert]"
      - "[<ok>] (back to|let us go back to|return to|now back to|i want to go back to) [buying|booking|the|that|getting|purchasing] (ticket|ticket for the event|those ticket|the event)"
      - "[some friends|my friends|my family|a friend|my *] [will|and i|are] [come to visit|want to go|coming|visiting] [and] i (need|want) {quantity} ticket (to|for) ({event}|a <thing>|*) [<here>] [<when>]"
      - "[<can_you>] help me (to|) (buy|book|reserve|purchase|get|buying|booking|purchasing|getting|reserving|with booking|with buying) [{quantity}|a|some|the|event] (ticket|seats|reservations) [for|to] [<a_thing>|an event|it] [<here>] [<when>]"
      - "[<can_you>] help [me] with (reservations|a booking|ticket|buying ticket|ticket booking|getting ticket) [for|to] [an event|<a_thing>]"
      - "i want to (see|go to|attend) (a|an|the|some) [*] (event|<thing>|<things>) [and|so] (<buy>|i need|get me|i want) {quantity} ticket [<here>] [<when>]"
      - "i want to go to (a|an) <thing> [<here>] <help_me> (buy|purchase|buying|purchasing|book|get|getting) [me] [{quantity}|the] ticket"
      - "[reserve|booking|i want] (places|seats|a table of seats) for {quantity} [people|adults|persons] (at|for|to) (<a_thing>|{event}) [<when>]"
      - "i (want|need) {quantity} adult ticket [and {quantity} child ticket] [for {event}|for {date}]"
      - "{quantity} adults [and {quantity} (child|children|kids)|and a (3|5|8|12) year old] [for {event}|for {date}]"
      - "(i want to|i need (help|assistance) to|can i|help me) (buy|purchase|book|get) [{quantity}] ticket (for|to) (a|an) (event|show|concert|game|movie|play) [<here>] [<help_me>]"
      - "(i want to|i need (help|assistance) to) (buy|purchase) [{quantity}] ticket for <a_thing> [<here>] <help_me>"
      - "{quantity} ticket for {event} [and] (where|how) do i pay"
      - "cancel (that|it) and (book|get me) {quantity} [ticket] for {event} [on] {date}"
      - "(i need|i want|we need|can i (get|have)|get me) {quantity} (more|extra|additional) (ticket|seat|seats) for {event} [on {date}]"
      - "(i need|i want|we need) ticket for {event} (some|some of them|a few|partly) for (children|kids|students|seniors)"
      - "(get|book|give|reserve|buy) (me|us) {quantity} (ticket|seats)"
    after:
      offer:
        - "[yes|ok|perfect] (that|it|this) (is|sounds|works|looks|would be) [like] [a] [really|just] (<good>|good|perfect|what i need|what i want|for me|deal|it) [can you|i want to|i will|go ahead and|help me|now|please|let us] (get|buy|book|purchase|reserve) [me|us] [{quantity}|some|the|those] ticket [please|for it|for that one|now]"
        - "[yes|ok|perfect|<good>|sounds good|sounds <good>] (i want|i need|i will have|i would like|get me|give me) ({quantity}|some|the) ticket [please|to it|for it|for that one]"
      answer:
        - "[yes|ok|perfect] (that|it|this) (is|sounds|works|looks|would be) [like] [a] [really|just] (<good>|good|perfect|what i need|what i want|for me|deal|it) [can you|i want to|i will|go ahead and|help me|now|please|let us] (get|buy|book|purchase|reserve) [me|us] [{quantity}|some|the|those] ticket [please|for it|for that one|now]"
        - "[yes|ok|perfect|<good>|sounds good|sounds <good>] (i want|i need|i will have|i would like|get me|give me) ({quantity}|some|the) ticket [please|to it|for it|for that one]"
      opening:
        - "[<ok>] (i want|i am looking for|find me|can you find|get me|i need) (something|an event|a <thing>|event|ticket) [<here>] [<when>] for {quantity} [people|of us|friends]"
        - "[<ok>] [can you] (book|buy|reserve|purchase) [me] (the|that|this|it|them|the event|that event|those ticket|event ticket)"
        - "then [you] book {quantity} ticket for (it|the event|that event|*)"
      failed:
        - "[ok] [can you] (try|try again|try it again|please try again|retry) [once more] (i (want|need) ticket for *|book {quantity} ticket|to book|to buy {quantity} ticket)"

  my_bookings:
    description: See your bookings
    examples: ["Show my bookings", "What have I booked?"]
    when: { unknown: 110, opening: 30, question: 1, offer: 3, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 6, failed: 6, anything_else: 6 }
    templates:
      - "[find|see|what are|where are|check|show|show me|list|view|look up|pull up] my (booking|purchases|orders)"
      - "(find|see|check|show|view) booking"
      - "[find|see|what are|where are|which are|show me|list] my (ticket|seats)"
      - "booking"
      - "what have (i|we) (booked|bought|reserved|ordered)"
      - "(have|did) (i|we) (booked|bought|book|buy|reserved) [anything|something|any ticket|already]"
      - "what did i (book|buy|order)"
      - "(which|what|how many) (ticket|booking|seats) do i have"
      - "do i have [any|a] (booking|ticket)"
      - "[status of|check the status of] my booking [for {event}|under *]"
      - "[my] booking (status|history|overview|details)"
      - "(is my booking|are my ticket) confirmed"
      - "<i_want_to> (find|see|view|check|look at|look up|get|download|print|look for|locate|show|access|consult|retrieve|display) <my_ticket> [<help_me>]"
      - "<i_am_doing> (finding|seeing|viewing|checking|looking for|locating|downloading) <my_ticket> [<help_me>]"
      - "where (do|can|could) i (find|see|check|download) <my_ticket>"
      - "where (do|can|could) i get (my|our) ticket for <a_thing> [<here>]"
      - "i (can not|could not|do not|did not) (find|see|have|receive|get) <my_ticket> [in my (email|account|inbox)]"
      - "where (is|are) <my_ticket>"
      - "[hello] [this is *] i (have|made|already have|already made|had|placed) (a|an|another|the) [existing] (booking|booking under *|booking for {quantity}|booking for {quantity} people|room booking) [for *|on {date}|under the name *|under the same name|from {date}|under *|already]"
      - "[it is] an existing booking"
      - "confirm [my|a|the] [room|ticket] booking [under *|for *|for {event}|under the name *]"
      - "(check|look up|find) (a|my|the) booking (under|for|with) [the name] *"
      - "(how much|what) (do|did) (i|we) [still] (owe|have to pay|need to pay|have left to pay) (you|for {event}|for my ticket|for my booking|on my booking|for my {event} ticket|on my ticket)"
      - "how much do (i|we) [still] owe"
      - "(how much|what) is [still] (left to pay|outstanding|unpaid|open|due|owed|to be paid) [for {event}|on my booking|for my ticket]"
      - "(is|are) (anything|something|my {event} ticket|my booking) [still] (left to pay|outstanding|unpaid|owed|fully paid|paid in full)"
      - "<i_want_to> (pay|settle) (the|my) (rest|remainder|surcharge|difference|remaining amount|remaining balance|outstanding amount|open amount) [for {event}] [(by|with|in) <means>|online|here|now]"
      - "(i|we) [already] (have|have got|bought|booked|have booked|have bought|got|hold) [{quantity}] (ticket|seats) for {event} [on {date}] [already]"
      - "(about|regarding|it is about|i have a question about|a question about|show me|where are|check) (my|our) ({event} (ticket|booking|seats)|(ticket|booking|seats) for {event})"
      - "(can i|can we|how do i|how can i|where do i|i want to) pay the (rest|remainder|surcharge|difference|balance) [by card|by credit card|with my card|online|here]"
      - "are (all {quantity}|all of them|all our seats|all my seats) together"

  cancel_booking:
    description: Cancel a booking and get the money back
    examples: ["Cancel my booking", "I can't come to Hamlet, cancel my tickets"]
    when: { unknown: 120, opening: 30, question: 1, offer: 3, answer: 3, confirmation_request: 3, booking_suggestion: 2, done: 8, failed: 4, anything_else: 6 }
    templates:
      - "<i_want_to> cancel (my|a|the|our|this|one of my) (booking|order|purchase|seats|room|table|ticket order) [for] [{event}|{choice}|{date}|<a_thing>] [<help_me>]"
      - "<i_want_to> cancel <my_ticket> [<help_me>]"
      - "<i_am_doing> (cancel|cancelling|with cancelling|with the cancellation of) <my_ticket>"
      - "cancel [my] {event} [booking|ticket]"
      - "cancel ({choice}|booking|ticket)"
      - "(return|give back|send back|hand back) [my|the|these] (ticket|seats) [for] [{event}]"
      - "<i_want_to> (return|give back|hand back|get rid of|undo|annul|call off|drop) (my|the|this) (ticket|booking|seats) [for] [{event}|<a_thing>] [<help_me>]"
      - "(get rid of|undo|remove|delete|call off|annul|void|revoke) [my|the] (ticket|booking) [for] [{event}]"
      - "i can not (make it|come|attend|go|be there) [any more|anymore|after all] [to] [{event}|<a_thing>] [so] [<can_you>] cancel [my|the|our] [ticket|booking|it]"
      - "i (can not|will not be able to|am not able to) (make it|come|attend|go) [to] [{event}|<a_thing>|on {date}] [and i want to cancel|cancel my booking]"
      - "[<can_you>] [just] cancel (that|this|the|my) (booking|ticket) [for *|under *|for {quantity} people|on {date}|under the name *] [i got ill|i am ill|and do not bother|as i got sick|something came up|my plans changed]"
      - "i (want|need) to make a cancellation [for {date}|it was for *|for my booking|of my ticket]"
      - "i have a (booking|ticket) [for *|for {quantity} people|under *|on {date}] [and|but|sorry|which] (i|) (need|want|have) to (cancel|cancel it|be cancelled)"
      - "(we are|i am) not (coming|going) [any more|anymore] [cancel it|cancel the ticket]"
      - "[i already have one] i want to cancel (it|my booking|the one i have)"
      - "(how|where) (do|can) (i|we) (cancel|return|give back) [my|a|the|our|{quantity}] (booking|ticket|order|seats)"
      - "(can|could|may) (i|we) (cancel|return|give back) [my|a|the|our|{quantity}] (booking|ticket|order|seats) [later|after buying|afterwards]"
      - "(how do i|how can i|can i) cancel (my|a|the) (booking|ticket|order)"
      - "cancel [the] {choice} [one|booking]"
      - "cancel [seat|seats|my seat|my seats] {seat}"
      - "cancel the one (for|that is|that is not) {event}"
      - "cancel (that|it) and (book|get me) {quantity} [ticket] for {event}"
      - "[sorry] my (wife|husband|partner|friend|*) [*] (is ill|is sick|is working|working|is away) [that (night|day|evening)] can (i|we) cancel"
      - "[i want to|can i] (give back|return|hand back) {quantity} [of my|of the|of our] (ticket|seats) [for {event}]"

  change_booking:
    description: Change a booking
    examples: ["I need to change my booking", "Upgrade my tickets"]
    when: { unknown: 180, opening: 30, question: 1, offer: 3, answer: 3, confirmation_request: 3, booking_suggestion: 2, done: 8, failed: 4, anything_else: 6 }
    templates:
      - "<i_want_to> (upgrade|improve|get an upgrade for|get an upgrade of) <my_ticket> [<help_me>]"
      - "<i_am_doing> (upgrading|with an upgrade of|improving|to upgrade) <my_ticket>"
      - "[i want|get me|can i get|how do i get] an upgrade [of|for|on] [<my_ticket>] [<help_me>]"
      - "<i_want_to> <change> <details> (on|in|of|for|from) <my_ticket> [<help_me>]"
      - "<i_am_doing> (<changing>|to <change>) <details> (on|in|of|for) <my_ticket> [<help_me>]"
      - "<i_want_to> <change> <details> [<help_me>]"
      - "<i_want_to> <change> (my|a|the|an|our|this) [existing|hotel|room|recent] (booking|order|seats) [for {quantity}|for {event}|on {date}|under *|please|to {date}|for * on {date}] [<help_me>]"
      - "<i_am_doing> <changing> (my|a|the|an|our) [existing|hotel|room] (booking|order|seats)"
      - "[<i_want_to>] <change> [the] (date|dates|day|time|start date|end date|number of people|number of adults|number of guests|number of ticket|number of seats|duration|seats|section|names|name|type|details) [and duration] [of|on|for|in] [my|a|the|an|our] (booking|booking i made|room booking|ticket|hotel booking|existing booking)"
      - "[hello] [this is *] i have a (booking|ticket) [for {quantity} people|under *|for {event}] [and|but] i want to (<change>) (it|the date|the number of people|the number of adults|the time|the seats|the name|something|my dates)"
      - "(put|add) {quantity} [more|another|extra] (people|seats|ticket|guests|adults|person) (to|on|under|in) (my|the|our) booking [under *]"
      - "(put|add) (more|another|extra) (people|person|seats|ticket|guests|adults) (to|on|under|in) (my|the|our) booking [under *|*]"
      - "(remove|take off|drop) (one|{quantity}|a|some) [of the] (person|people|seats|ticket) (from|of) my booking"
      - "[the] booking (change|needs changing|modification|amendment)"
      - "(reschedule|rebook|postpone|move|bring forward|push back|extend|shorten) [my|the|a|our] (booking|seats|visit|stay) [to|by] [{date}|{event}|another day|a later date]"
      - "<i_want_to> (reschedule|rebook|postpone|move|extend|shorten) (my|the|a|our) (booking|seats|visit|stay) [to|by] [{date}|another day|a later date]"
      - "(swap|move) [me|us|my seats] to [a] (better|other|different|{section}) [seats|row|place|{seat}]"
      - "(there is a mistake|i made a mistake|i made an error|the name is wrong|my name is misspelled|something is wrong) (in|on|with) <my_ticket>"
      - "correct (my|the) (name|details|address|email|data|information) (on|in) <my_ticket>"
      - "<i_want_to> (move|switch|shift|change|rebook|reschedule) (my|our) [{quantity}] ({event} (ticket|seats|booking)|(ticket|seats|booking) for {event}) [from {date}] to {date}"
      - "(i|we) (have|bought|booked|have got) [{quantity}] (ticket|seats) for {event} [on {date}] (but|and) (i want to|can we|can i|could we) (go|come|move them|change them|switch) [on|to] {date} [instead]"
      - "(i|we) (only need|need only|booked too many and need|now only need) {quantity} (of (my|our|the) [{quantity}] [{event}] ticket|ticket for {event} after all)"
      - "(can i|can we|i want to) (move|change|switch|swap) (my|our) [{quantity}] ({event} ticket|ticket for {event}) to {date}"
      - "cancel (that|it) and (book|get me) {quantity} [ticket] instead"
      - "(can|could) (i|we) (get|have) (better|other|different) seats for ({event}|the *)"

  transfer_or_sell:
    description: Give or sell your tickets to somebody else
    examples: ["I want to give my ticket to a friend", "Can I sell my tickets?"]
    when: { unknown: 190, opening: 10, question: 1, offer: 2, answer: 2, confirmation_request: 2, booking_suggestion: 2, done: 6, failed: 3, anything_else: 5 }
    templates:
      - "<i_want_to> <transfer> <my_ticket> [to <someone_else>] [<help_me>]"
      - "<i_want_to> <transfer> (ticket|{quantity} ticket|some ticket|one of my ticket|{quantity} ticket) [for (a|an|the|my) <thing>] [<here>] [to <someone_else>] [<help_me>]"
      - "<i_am_doing> (<transferring>|to <transfer>) <my_ticket> [to <someone_else>] [<help_me>]"
      - "<i_am_doing> (<transferring>|to <transfer>) (ticket|{quantity} ticket|some ticket) [for (a|an|the|my) <thing>] [<here>] [to <someone_else>] [<help_me>]"
      - "<i_want_to> (sell|resell|auction|list|offer|put up for sale|sell on) <my_ticket> [to <someone_else>] [<help_me>]"
      - "<i_want_to> (exchange|swap|trade|change|switch) <my_ticket> [for another|with <someone_else>|for a different one] [<help_me>]"
      - "<i_am_doing> (exchanging|swapping|trading|changing|selling|reselling) <my_ticket> [<help_me>]"
      - "(can|could|may) <someone_else> (use|have|take) my ticket"
      - "(do you|does anyone) (buy back|want to buy|want) my (ticket|spare ticket|extra ticket)"
      - "i have (a|an|{quantity}) (spare|extra|leftover) ticket [to sell|that i want to sell|to give away]"
      - "put my ticket in <someone_else>'s name"
      - "(transfer|resell|sell|give away|exchange|swap) <my_ticket>"
      - "(is there|do you have) a (resale|exchange|ticket exchange|marketplace|resale market)"

  pay:
    description: Pay for something
    examples: ["I want to make a payment"]
    when: { unknown: 110, opening: 12, question: 1, offer: 2, answer: 2, confirmation_request: 6, booking_suggestion: 3, done: 4, failed: 3, anything_else: 3 }
    templates:
      - "<i_want_to> (pay|pay now|make a payment|make payments|make an payment|make the payment|make a transfer|make transfers|send a payment|do a payment|complete a payment|settle up|check out|finish paying|send the money|transfer the money) [<help_me>]"
      - "<i_am_doing> (paying|making a payment|making payments|to make a payment|with a payment|making a transfer|making transfers|to pay|with making a payment|checking out|making an payment) [<help_me>]"
      - "<i_want_to> pay (for|) (my|a|the|these|this|some|our) (ticket|booking|seats|event|order|<thing>|bill) [<help_me>]"
      - "<i_am_doing> (to pay|paying) for (my|a|the|these|this|some) (ticket|booking|seats|event|order|<thing>) [<help_me>]"
      - "(pay|payment|checkout|check out|pay now|make payment|making a payment|making payments|making transfers)"
      - "(take me to|where is) the (checkout|payment page|payment screen|cash desk)"
      - "(settle|complete|finish|make) (the|my|a|an) (payment|bill|invoice|purchase|transfer) [now] [for my ticket]"
      - "(when|where|at what point) do (i|we) [have to] pay [for (the|my) ticket]"
      - "how (do|can) (i|we) (make|complete) (the|my) payment"

  payment_methods:
    description: Ask how one can pay
    examples: ["Which cards do you take?", "Can I pay by credit card?"]
    when: { unknown: 120, opening: 45, question: 1, offer: 2, answer: 3, confirmation_request: 5, booking_suggestion: 3, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<info_about> (your|the|) (accepted|available|possible|) (payment|paying) (options|methods|method|possibilities|ways|types|choices) [<info_help>]"
      - "<info_about> (your|the|) (ways of paying|ways to pay|modes of payment|methods of payment|forms of payment|options for payment|means of payment) [<info_help>]"
      - "<info_about> how [can i|to] pay [for my ticket] [<info_help>]"
      - "(what|which) (payment options|payment methods|methods of payment|cards|credit card|forms of payment|ways to pay|currencies) (do you (take|accept|have|offer|support)|are (accepted|available|there)|can i use)"
      - "<i_want_to> (pay|check out|make a payment|buy|pay for my ticket) (by|with|using|via|in) (a|my|an|) <means> [<help_me>]"
      - "<i_am_doing> (paying|to pay|checking out|pay) (by|with|using|via|in) (a|my|an|) <means> [<help_me>]"
      - "(do you|can you|will you) (take|accept|support|allow) (<means>|<means> and <means>|payment by <means>)"
      - "is <means> (ok|accepted|possible|fine|available)"
      - "(use|add|save|register|enter) (a|my|another|a new|a different) (<means>|payment method)"
      - "(payment methods|payment options|ways to pay|how can i pay|accepted cards)"
      - "can i (pay in installments|split the payment|pay later|pay at the door|use a voucher|use a gift card|pay on site)"
      - "is (payment|paying) (by|with|in|via) <means> (possible|accepted|ok|an option|allowed)"
      - "(what|which) (ways|options|methods) (are there|do i have|can i use) (to pay|for paying|for payment|of paying)"
      - "(what|how) (can|do) (i|we) pay with"
      - "how (does|do) (payment|paying|the payment|payments) work [here]"
      - "<i_ask> how (can|do) (i|we) pay for (my|our|the) (ticket|seats)"
      - "how (can|do) i pay for (my|the) ticket"
      - "<i_ask> do you (take|accept) (visa|mastercard|amex|american express|maestro|cards|credit cards|debit cards|foreign cards|prepaid cards)"
      - "(where|how) do i (enter|put in|type in|give) my (card|card details|card number|credit card|payment details)"
      - "(do i need|must i have|do i have to (have|use)) (a|{quantity}) (card|credit card|debit card) [to (pay|book|buy ticket)]"
      - "(can|could|may) (i|we) use (a|my|{quantity}) <means> [to pay|here]"
      - "(are there|do you have|is there) (other|any other|another|different) (way|ways|options|methods) (to pay|of paying|of payment)"
      - "(how (is|are) (payment|payments) (made|handled)|how are ticket paid [for]|(explain|tell me about) (the payment process|paying|how paying works))"
      - "<i_ask> (can|could|do) (i|we) pay (online|on the website|on this site|in the chat|by phone|with my phone)"
      - "(which|what) (cards|credit card|card types|means of payment|payment types|kinds of payment) (work|are supported|are possible|are allowed|can be used) [here]"
      - "is (card|credit card|paying by card) the only (way to pay|option|payment method)"
      - "what is the (way|best way|easiest way|usual way|procedure|process) (to pay|of paying|for paying|for payment)"
      - "how (does one|do people|do you|should i|am i supposed to) pay [here]"

  payment_issue:
    description: Report trouble with a payment
    examples: ["My card was declined", "I was charged twice"]
    when: { unknown: 130, opening: 50, question: 1, offer: 2, answer: 2, confirmation_request: 4, booking_suggestion: 2, done: 6, failed: 12, anything_else: 4 }
    templates:
      - "<trouble> [and] [<report>]"
      - "my (card|credit card|debit card|payment) (was declined|was refused|was rejected|did not work|did not go through)"
      - "<i_want_to> (report|notify you of|notify of|tell you about|flag|inform you of|inform about|solve|resolve|fix|complain about|sort out|raise|communicate|sign up) (a|an|some|the|my|) <payment_trouble> [<help_me>]"
      - "<i_am_doing> (reporting|notifying|notifying of|solving|resolving|fixing|with|about|to report|to notify of|to solve|report|notify of|solve) (a|an|some|the|my|) <payment_trouble> [<help_me>]"
      - "(i have|i had|there is|there was|i am having|there are|i have got) (a|an|some|) [problem|trouble|issue|difficulty|error|issues|problems] (paying|making a payment|with my payment|with the payment|checking out|with the checkout|with my <means>|paying with my <means>|making a payment with my <means>|checking out with my <means>) [<report>]"
      - "<payment_trouble>"
      - "(problem|issue|error|trouble|issues|problems) (with|about|at|during|when) [the|a|my] (payment|payments|checkout|paying|making payments|making a payment|checking out)"
      - "what (if|happens if|happens when|do i do if|should i do if|can i do if|will happen if) (my|the|a) (payment|card|transaction|credit card|checkout) (fails|is declined|gets declined|is rejected|is refused|does not work|does not go through|goes wrong|is interrupted|times out|bounces)"
      - "[my|the] (payment|transaction|card payment|checkout|purchase) (was|is|has|) (unsuccessful|not successful|failed|aborted|interrupted|rejected|declined|timed out|went wrong|error) [what now|what should i do|what can i do|why]"
      - "(i got|i had|there was|i get|i see) (an error|an error message|a failure) (while|when|during|at|after) (paying|payment|checkout|the payment|i paid|i tried to pay)"
      - "(do|will) i (lose|keep) (my|the) (seats|seat|booking|ticket) (if|when) (my|the) (payment|card) (fails|is declined)"
      - "(can i (try again|retry|pay again)|(am|will) i [be] charged) (if|after|when) (my|the|a) (payment fails|payment failed|failed payment|card is declined|declined payment)"
      - "why (did|was|has|is) (my|the) (payment|transaction) (fail|failed|failing|declined|rejected|refused|not go through)"
      - "(something went wrong|it failed|it did not work|the page froze) (with|during|at) [my|the] (payment|checkout)"
      - "(card|payment|credit card) (not accepted|not working|declined|rejected|refused)"
      - "(i|we) (could not|can not) pay"
      - "(it|the site|the shop|the checkout|the system) (will not|does not|did not|would not) (take|accept) my (card|credit card|payment)"
      - "i (could not|can not|was unable to|did not manage to|failed to) (complete|finish|make|get through) (the|my) (payment|checkout)"
      - "what (if|happens if) (i do not have enough|there is not enough|i have insufficient) (money|funds) (on|in) my (card|account) [to pay]"
      - "<i_ask> what (happens|do i do|should i do|now) (after|with|in case of|about|on) (a|my) (failed|declined|rejected|unsuccessful|refused|interrupted) (payment|transaction|card)"
      - "what (if|happens if|happens when) (i lose (my|the) connection|my internet (drops|fails)|the (page|browser) (crashes|closes|freezes)|something goes wrong) (during|while|in the middle of) [the] (payment|paying|checkout|i am paying)"
      - "(my|the) bank (declined|rejected|refused|blocked|did not approve|stopped) (the|my) (payment|transaction|card)"
      - "(can|how do|how can) i (retry|repeat|redo) (the|my|a) [failed] payment"
      - "(has|was) (my card|the money|the payment|anything) [already] [been] (charged|debited|taken) [yet|already]"
      - "((have|was) i [already] [been] charged|did (i get charged|you charge (me|my card)|you take (the|my) money)) [yet|already|for it]"
      - "my (card|credit card|debit card|payment) (is not|will not|does not|has not) (going through|go through|gone through|being accepted|being taken)"
      - "(i tried to pay|i wanted to pay|i entered my card|i pressed pay) (but|and) (it (failed|did not work|was declined|was refused)|nothing happened|got an error)"
      - "what does (payment|card) (declined|failed|refused) mean"
      - "(will|is|does) (money|anything|my card|the money) [be|get] (taken|charged|debited) [anyway] (if|when) (it|the payment) (fails|is declined|does not work)"
      - "(it says|the site says|i am told) [that] (my|the) (card|credit card|card number|payment) (is|was|has) (invalid|not valid|expired|declined|not supported|blocked)"
      - "(my|the) (card|bank|3d secure|security) (verification|authentication|check|confirmation|authorisation|authorization) (failed|did not work|timed out)"

