# Policies, refunds, delivery, contact to people.

intents:
  cancellation_policy:
    description: Ask about cancelling
    examples: ["What is your cancellation policy?", "Is there a cancellation fee?"]
    when: { unknown: 130, opening: 45, offer: 2, answer: 2, confirmation_request: 4, booking_suggestion: 2, done: 2, anything_else: 2 }
    templates:
      - "<info_about> (your|the|a|any|) cancellation (policy|policies|fee|fees|penalty|penalties|charge|charges|terms|rules|conditions|costs|deadline|clause|cost|policys|period) [<info_help>]"
      - "<info_about> (your|the|any|) (policy|rules|terms|conditions|fee|fees|penalty|penalties|charges) (on|for|about|of) (a|) (cancellation|cancelling|cancelling a booking|cancelling ticket|cancelling my ticket) [<info_help>]"
      - "(cancellation policy|cancellation|cancellation fee|cancellation penalty|cancellation terms)"
      - "(is there|will there be|do you charge|do i pay|are there|do you have) (a|an|any|) (fee|fees|penalty|charge|cost|cancellation fee|cancellation penalty|penalties|cancellation policy) [for|if i|when i|to] (cancel|cancelling|cancellation|i cancel)"
      - "how much (does it cost|is it|will it cost|do i pay|is the fee) [if i|to|for] (cancel|cancelling|cancellation)"
      - "what (happens|is the penalty|would happen|is the fee|are the rules|are the consequences|do i lose|if) if i (cancel|cancel my booking|cancel my ticket|cancel late|need to cancel|have to cancel)"
      - "(until when|how late|by when|how long before|up to when|when) can i [still] cancel [for free|my booking|my ticket|without a fee|without penalty]"
      - "can i cancel (for free|free of charge|without paying|at any time|without penalty|on the day)"
      - "is (it|cancellation|cancelling) (free|possible|allowed|free of charge)"
      - "(can|may) [unused] (ticket|booking|seats|{quantity} ticket|a booking) be (returned|cancelled|given back|handed back)"
      - "what (is|are) (the|your) (rules|terms|conditions|policy|deadline) (for|on|about) (returning|giving back|giving ticket back|handing back|returns|cancel) [ticket|a booking]"
      - "how (does|do) (cancel|cancellation|a cancellation|returns|returning ticket|ticket returns) work"
      - "(do you (take|accept)|is it possible to give) (ticket back|returns|cancellation)"
      - "(do you allow|are there|is there a way to make) (cancellation|returns)"
      - "<i_ask> (can|could|may) (i|we) [still] cancel (after|once) (i have paid|paying|payment|i have booked|booking|buying|the purchase|i paid)"
      - "what (if|happens if) (i|we) (change (my|our) (mind|minds|plans)|do not want (the|my) ticket any more|no longer (want|need) (the|my) ticket|(get|am|fall) (ill|sick)|want to cancel)"
      - "(can|could|may) (i|we) (change (my|our) mind|back out|withdraw) (after (booking|buying|paying)|of {quantity} booking|from (a|the) purchase)"
      - "(are|is) [all] (ticket sales|sales|booking|purchases|ticket|my booking) (final|binding|cancellable|returnable)"
      - "how much (money|of the price|) (do|will|would) (i|we) get back [if i cancel|when i cancel|after a cancellation]"
      - "<i_ask> how (do|would|should) (i|we) go about (cancelling|returning ticket|a cancellation)"
      - "(can|could) (a|my|an|the) (booking|order|purchase) be (undone|reversed|withdrawn|revoked|called off) [later|afterwards]"
      - "(what is|what are|explain|tell me) (the|your) (process|procedure|steps) (for|of|to) (cancel|a cancellation|returning ticket)"
      - "(am i allowed|are we allowed|do i have the (right|option)|is there (a way|an option)) to (cancel|return ticket|give ticket back) [later]"
      - "(is there a|what is the|how long is the) (time limit|deadline|cut off|last day|notice period|cooling off period) [for|to] (cancel|cancellation|returns)"
      - "(what|how much) does (cancelling|a cancellation|it) cost (me|to cancel)"
      - "(what|how much) does (cancelling|a cancellation) cost"

  refund_request:
    description: Ask for the money back
    examples: ["I'd like a refund", "Give me my money back"]
    when: { unknown: 120, opening: 8, offer: 2, answer: 2, confirmation_request: 3, booking_suggestion: 2, done: 8, failed: 4, anything_else: 4 }
    templates:
      - "<i_want_to> (get|request|obtain|claim|ask for|receive|have|apply for|demand|file for|seek|process|make a claim for) (a|my|the|an|full|) (refund|money back|full refund|compensation) [for <my_ticket>|of my ticket] [<help_me>]"
      - "<i_am_doing> (getting|requesting|obtaining|claiming|with|asking for|to get|to request|to obtain|to ask for|request|get|receiving|to receive) (a|my|the|an|) (refund|money back) [for <my_ticket>] [<help_me>]"
      - "i want (a|an|my|the) (refund|money back|full refund) [for|of] [<my_ticket>|{event}|it|the ticket|the booking] [<get_it>]"
      - "(give|send|get|pay) [me] (my|the) money back [for <my_ticket>] [<get_it>]"
      - "refund (my|the|me|me for) (ticket|booking|money|purchase|order) [for] [{event}] [<get_it>]"
      - "refund me [<get_it>]"
      - "[the|my] (event|show|concert|game|{event}) (was|is|has been|got) (cancelled|cancel|postponed|called off|moved|rescheduled|delayed|bad) [and|so] (i want (a refund|my money back)|<get_it>|<can_you> help me (get|request|obtain) (a|an|my) (refund|money back)|i need (help|assistance) to (get|request) (a|my) refund|how do i get (a|my) refund)"
      - "i (could not|can not|did not|was not able to) (attend|go|come|make it|go to <a_thing>|attend <a_thing>) [and|so] (i want (a refund|my money back)|<get_it>|refund me|can i get a refund|i want a refund)"
      - "(could|may) i (get|have) (my money|my money back|a refund|the money back) [for <my_ticket>] [now] [<help_me>]"
      - "i want my money back"

  refund_policy:
    description: Ask about refunds
    examples: ["What is your refund policy?", "Do you give refunds?"]
    when: { unknown: 120, opening: 30, offer: 2, answer: 2, confirmation_request: 4, booking_suggestion: 2, done: 2, anything_else: 2 }
    templates:
      - "(do|would) (i|we) get (my|our|the) money back or not"
      - "<info_about> (your|the|a|any|) (refund|money back|return|reimbursement|refunding) (policy|policies|rules|terms|conditions|guarantee|guarantees|clause) [<info_help>]"
      - "<info_about> (your|the|any|) (policy|rules|terms|conditions|guarantee) (on|for|about|of|regarding) (refund|returns|getting money back|giving money back) [<info_help>]"
      - "(refund policy|refund|refund rules|return policy|money back guarantee|refund terms|money back policy)"
      - "(can|could|will|do|would) (i|we|people|you) (get|receive|be given|be offered) (a|any|my|the|full|) (refund|money back|money) (if|in case|when) [i|we|the event|the show] (cancel|can not come|is cancelled|can not attend|am ill|do not come|gets cancelled|rains)"
      - "can i get my money back"
      - "do you (give|offer|have|do|provide|issue|grant|pay) [full] (refund|money back)"
      - "(is|are) [my|the|these] (ticket|booking|seats) (refundable|non refundable|nonrefundable)"
      - "refundable"
      - "how (do|does|would) (refund|a refund) work"
      - "(in what cases|in which cases|in which situations|under what circumstances) (can|could|do) i (get|ask for|request|receive) (a|my) (refund|money back)"
      - "what (happens|if) [if] i can not (come|make it|attend|go)"
      - "are there any exceptions to the refund policy"
      - "(do|will|would|can) (i|we) get (my money back|a refund|refunded|a full refund) (if|when) (i|we) (cancel|return (them|my ticket)|can not (come|go|make it))"
      - "do i (need|have) to do (anything|something) (to get|for) (my|a|the) (refund|money back)"
      - "(do|will|would) (i|we) get (everything|it all|all of it|all my money|the full (price|amount)|the fees) back"
      - "how (is|will) (the|my) money [be] (returned|refunded|paid back)"
      - "(what|how much) (do you refund|is refunded|gets refunded)"
      - "(can|do) (i|we) get (a refund|refunded)"

  refund_status:
    description: Ask how far a refund is
    examples: ["Where is my refund?", "What is the status of my refund?"]
    when: { unknown: 190, opening: 8, offer: 2, answer: 2, confirmation_request: 2, booking_suggestion: 2, done: 5, failed: 4, anything_else: 4 }
    templates:
      - "<i_want_to> (check|see|know|track|view|follow|find out|monitor|find|look at|learn|get|get information about|ask about) (the|my|) (status|state|progress|situation|current status|evolution) (of|on|for) (my|a|the) (refund|cancellation|refund request|money back|cancelled ticket|cancelled booking) [<help_me>]"
      - "<i_am_doing> (checking|seeing|tracking|finding|to check|to see|to track|following|with|knowing|check|track|see) (the|my|) (status|state|progress|current status) (of|on|for) (my|a|the) (refund|cancellation|refund request) [<help_me>]"
      - "<info_about> (the|my|) (status|state|progress|current status) (of|on|for) (my|a|the) (refund|cancellation|refund request|cancellation request) [<info_help>]"
      - "(what is|tell me|check|show|show me|see) the (status|state|progress) of my (refund|cancellation) [<help_me>]"
      - "<i_want_to> (check|see|track|know|view|follow) my (refund|cancellation|refund status|cancellation status) [<help_me>]"
      - "(refund|cancellation|my refund|my cancellation) (status|progress|tracking|state)"
      - "(where is|when will i get|when do i get|when does|what happened to|when should i expect) (my|the) (refund|money|money back|refund arrive)"
      - "(has|have|was|is|did) (my|the) (refund|refund request|cancellation|money) (been|) (processed|sent|approved|issued|done|made|go through|gone through|arrived|confirmed|completed)"
      - "i (am still waiting for|have not received|have not got|did not get|did not receive|am waiting for) my (refund|money back|money) [yet]"
      - "any (news|update|word) (on|about|regarding) my (refund|cancellation)"
      - "how (do|will) i get (the|my) money [i paid (cash|in cash|by card|by transfer|at the box office)]"

  delivery:
    description: Ask how and when tickets arrive
    examples: ["How will I get my tickets?", "How long does delivery take?"]
    when: { unknown: 190, opening: 6, offer: 2, answer: 2, confirmation_request: 3, booking_suggestion: 2, done: 8, anything_else: 3 }
    templates:
      - "<info_about> (your|the|a|any|) (delivery|shipping|shipment|dispatch|deliveries|mailing) (options|option|period|time|times|methods|method|ways|cost|costs|fee|fees|date|dates|terms|service|services|possibilities|price|types|choices|address) [<info_help>]"
      - "<info_about> (your|the|any|) (options|period|time|methods|ways|cost|possibilities|choices|alternatives) (for|of) (the|) (delivery|shipping|ticket delivery|delivering ticket|getting my ticket) [<info_help>]"
      - "<info_about> (the|your|) (delivery|shipping) of (my|the|) ticket [<info_help>]"
      - "(delivery|shipping|delivery options|delivery time|ticket delivery|options for delivery|delivery period|e ticket|mobile ticket|print at home)"
      - "how (long|much) (does|will|is) [the] (delivery|shipping) (take|cost|be)"
      - "(when|how|how soon|in what form|how fast) (will|do|does|can) (i|we|my|the) (ticket|receive|get) [my|the|our] (ticket|arrive|come|be delivered|be sent|be here|delivered|be mailed)"
      - "(do|can|will|could|would) you (deliver|send|mail|ship|post|email) (my|the|) ticket [to|by|via|abroad] [my (home|address|house|email|phone)|email|post|mail|courier]"
      - "(are|can|will|do) [the|my] ticket [be] (sent|delivered|mailed|emailed|shipped|printed|picked up|collected|come by (mail|email|post))"
      - "(where|when|how|can i) [can|do|could] [i] (pick up|collect|print|download|get) (my|the) ticket [at the box office|at the door|at home|myself|from]"
      - "(can i|do i have to|should i) (print|show on my phone|pick up|collect) (my|the|) ticket"
      - "has my ticket (shipped|been sent|been delivered|been mailed)"
      - "(how|when) will (i|we) (get|receive|have) (my|the|our) ticket [then|by post|by email]"

  privacy_policy:
    description: Ask what happens to your data
    examples: ["What is your privacy policy?", "What do you do with my data?"]
    when: { unknown: 120, opening: 6, offer: 1, answer: 2, confirmation_request: 1, booking_suggestion: 1, done: 2, anything_else: 2 }
    templates:
      - "<info_about> (your|the|a|any|) (privacy|data protection|data privacy|legal|data|security|cookie|cookies|personal data|gdpr) (policy|policies|notice|notices|statement|rules|terms|information|regulations|agreement|conditions) [<info_help>]"
      - "<info_about> (your|the|) (terms of service|terms and conditions|terms of use|imprint|legal notices|legal notice|legal terms|policy on privacy|privacy practices|privacy) [<info_help>]"
      - "(privacy policy|privacy|legal notices|data protection|terms and conditions|terms of service|gdpr|legal notice)"
      - "(what|how) (do you|are you going to|will you) (do with|use|store|share|keep|handle|treat|protect) (my|our) (data|personal data|information|details|email|personal information)"
      - "(is|are) my (data|details|personal data|information|personal information|conversation) (safe|secure|private|protected|shared|sold|stored|recorded|kept)"
      - "(do you|are you) (share|sell|store|keep|record|sharing|selling|collecting|recording|collect|track) [my|our|any] (data|personal data|information|conversations|details|personal information|email)"
      - "(delete|erase|remove|forget|export) [all] my (data|account|personal data|information|personal information)"
      - "(do not|never) (sell|share) my (data|information) [to anybody|with anyone]"

  human_agent:
    description: Reach a person
    examples: ["I want to talk to a person", "Call customer service"]
    when: { unknown: 200, opening: 10, question: 2, offer: 3, answer: 4, confirmation_request: 3, booking_suggestion: 3, done: 4, failed: 12, anything_else: 5 }
    templates:
      - "i (want|would like|have) to (complain|make a complaint) [about *|about the *|about * *]"
      - "(this|that|it) is (a disgrace|outrageous|unacceptable|a scandal|scandalous|ridiculous|a joke|shameful|the worst service ever)"
      - "i (am|was) (very|so|really|) (angry|furious|unhappy|disappointed|annoyed|upset) [with you|about *|about the *|with the *|about this]"
      - "i (waited|had to wait|have been waiting|stood|queued) {quantity} (minutes|hours) [in the *|at the *|outside|for *|and nobody *] [i want my money back]"
      - "(my|our|the) (seat|seats|row|view|sound) (was|were) (broken|dirty|taken|occupied|terrible|awful|wet|blocked) [by *|i want my money back]"
      - "(your|the) (staff|usher|ushers|people|box office) (was|were|is|are) (rude|unfriendly|unhelpful|horrible|impolite) [to me|to us|to my *]"
      - "(i could not see anything|we could not hear anything|nobody let us in|nobody helped us|they did not let us in|the show was terrible)"
      - "[<misunderstood>] <i_want_to> <talk_to> <person> [<help_me>]"
      - "[<misunderstood>] (<i_want_to>|i want to) <talk_to> {quantity} person [please]"
      - "[<misunderstood>] <i_am_doing> (<talking_to>|to <talk_to>|<talk_to>) <person> [<help_me>]"
      - "(call|contact|reach|ring|phone|email|message|get|find|ask for|chat with) <person>"
      - "(put me through|connect me|transfer me|hand me over|get me|redirect me|forward me|escalate me|switch me|pass me) [to|with] <person> [please|on the line|on the phone]"
      - "(send|write|leave) (a message|an email|a note|a request|a letter|a mail) to <person>"
      - "<i_want_to> (send|write|leave|sending) (a message|an email|a note|an e mail|messages|a letter) to <person> [<help_me>]"
      - "<person>"
      - "(a|the) (human|operator|agent|person) [please]"
      - "<misunderstood> [i want|get me|give me|let me have|can i have] <person>"
      - "(is|are) there (a|any|someone|) (human|person|people|real person|agent|agents|one) [i can|to] (talk to|speak to|speak with|there|available|contact)"
      - "(what is|give me|i need|do you have) (your|the|a) (phone number|telephone number|hotline|contact details|email address|customer service number|number to call|contact number)"
      - "(when|what time) (is|are|does) (customer service|your office|the box office|the agents|the office) (open|available|closed|reachable|open until)"
      - "(i want to|how do i) (complain|make a complaint|file a complaint|lodge a complaint) [about the service|to <person>]"
      - "i (prefer|would rather|insist on) (talk|talking|speak|speaking) (to|with) <person>"
      - "(let me|i want to|can i) (talk|speak) (to|with) (your|the) (manager|boss|supervisor)"
