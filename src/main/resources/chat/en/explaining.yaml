# Questions about how the shop works. Their answers hold no seat.

intents:
  how_to_book:
    description: Ask how booking works
    examples: ["How do I book a ticket?", "How does booking work?"]
    when: { unknown: 90, opening: 50, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "[hello] how (do|can|could|would|should|does) (i|we|you|one|people) [go about] (book|buy|order|reserve|purchase|booking|buying|ordering|reserving) [{quantity}|a|some|my|the] [ticket|seats|seat] [here|online|on this site|on this website|with you|in this chat|for {event}|for <a_thing>]"
      - "(how|where) (do|can|could) (i|we) (get|buy|book|order|purchase|reserve|get hold of) [{quantity}|some] (ticket|seats|seat) [here|online|from you|for {event}|for <a_thing>]"
      - "(how|where) to (book|buy|order|reserve|purchase|get) [{quantity}|a] [ticket|seats|seat] [online|here|for {event}]"
      - "how (do|can|could|should) (i|we) (make|place|start|complete|do) (a|an|my|the) (booking|order|purchase)"
      - "how (does|do|would) [the|a|your|online] (booking|ordering|buying|reserving|purchase|ticket sale|ticket shop|ticket booking|booking process|order process|booking system|buying ticket|booking ticket|booking {quantity} ticket|buying {quantity} ticket) work [here|on this site|online|with you|exactly]"
      - "(<tell_me>|[<can_you>] (explain|show me|describe|teach me|explain to me)) how (to (book|buy|order|reserve|purchase|get)|i (can|do) (book|buy|order|reserve|get)|i (book|buy|order|reserve)) [{quantity}] [ticket|seats|seat] [here|online]"
      - "(<tell_me>|[<can_you>] (explain|show me|describe)) how [the] (booking|ordering|buying|buying ticket|booking process|ticket sale) (works|is done|goes)"
      - "[<can_you>] (explain|describe|walk me through|talk me through|guide me through|take me through|outline) [the|your|a] (booking|ordering|buying|purchase|purchasing|ticket buying|checkout) [process|procedure|steps|system|{quantity} ticket|ticket] [to me|for me|step by step]"
      - "(what|which) (is|are) the (steps|process|procedure|way|best way|easiest way|instructions) (to|for|of) (book|buy|order|reserve|get|booking|buying|ordering|reserving|getting|make a booking|making a booking|purchase|purchasing) [{quantity}] [ticket|seats|seat]"
      - "what (is|are) (the|your) (booking|ordering|buying|purchase) (process|procedure|steps)"
      - "what (do|must|should|would) (i|we) (have to do|need to do|do|need|have to know) (to|in order to|if i want to) (book|buy|order|reserve|get|purchase) [{quantity}] [ticket|seats|seat]"
      - "(i have never (used this|booked|bought ticket|done this|been) [here|before|online]|i am new [here|to this]|[this is my|it is my] first time [here]|i do not know how this works) [so|and] (how do i (book|buy|get|order|start|begin) [{quantity}] [ticket|seats]|how does (it|booking) work|where do i (start|begin))"
      - "i (do not know|do not understand|am not sure|can not work out|wonder) how to (book|buy|order|reserve|get) [{quantity}] [ticket|seats|seat] [here]"
      - "(booking|ordering) (instructions|steps|process|procedure|guide|how to)"
      - "(can|could) (i|we) (book|buy|order|reserve) [ticket|seats] (through you|through this chat|in this chat|via chat|in the chat|on this website|on this site)"
      - "how (do|can) (i|we) (book|buy|order|reserve|get) [{quantity}] (ticket|seats) [for {event}|for {event} on {date}]"
      - "what (do|must|should) i [have to|want to] do to (book|buy|order|reserve|get) [{quantity}] (ticket|seats)"

  log_in:
    description: Ask about logging in and accounts
    examples: ["How do I log in?", "Do I need an account?"]
    when: { unknown: 80, opening: 30, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<i_want_to> (log in|login|sign in|log on|sign on|log into my account|sign into my account|get into my account|access my account) [here|to the shop|to my account|on this site]"
      - "<i_want_to> (register|sign up|create an account|make an account|set up an account|get an account|create a login|become a customer) [here|with you|on this site|for the shop]"
      - "(do|must|will|would) (i|we) (need|have to have|need to have|require|have) (an account|a login|a customer account|a user account|a profile|a password|a membership) [to (book|buy|order|reserve) [{quantity}] [ticket|seats]|for this|first|here]"
      - "(do|must|should) (i|we) [have to|need to] (log in|login|sign in|register|sign up|be logged in|be signed in|be registered|create an account) [first|to (book|buy|order|reserve) [{quantity}] [ticket|seats]|before (booking|buying|i book|i buy)]"
      - "(can|could|may) (i|we) (book|buy|order|pay|check out|reserve|get) [ticket|seats] (without (an account|a login|logging in|signing in|registering|registration|signing up|a password)|as a guest|anonymously)"
      - "is (an account|a login|login|registration|signing up|logging in|registering|guest checkout) (required|necessary|needed|mandatory|compulsory|optional|possible|free)"
      - "why (do|must|should) i [have to|need to|need] (log in|sign in|register|an account|a login)"
      - "[i|we] (can not|could not|am unable to|am not able to|fail to) (log in|login|sign in|log on|get into my account|access my account|register|sign up) [any more|anymore|here] [<help_me>]"
      - "[my|the] (login|log in|sign in|password|logging in|signing in|registration) (does not work|is not working|fails|failed|is broken|is wrong|is not accepted|was rejected|problem|help)"
      - "(i have|i am having|there is) [a] (problem|problems|trouble|issue|issues|difficulty) (logging in|signing in|with my login|with the login|with my password|registering)"
      - "i (forgot|have forgotten|lost|have lost|do not remember|can not remember) my (password|login|login details|username|user name|credentials)"
      - "<how_to> (reset|recover|get a new|renew) [my] password"
      - "where is the (login|log in|sign in|sign up|registration) [button|page|link|form]"
      - "(i am|i got|i was) (locked out|logged out|signed out) [of my account]"
      - "(login|log in|sign in|sign up|registration|new password|password reset|am i logged in|guest checkout)"

  seat_guarantee:
    description: Ask whether a seat can be sold twice
    examples: ["Can a seat be sold twice?", "Is my seat guaranteed?"]
    when: { unknown: 80, opening: 30, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "(can|could|might|will|do|does) ({quantity}|the same|my|our|the) (seat|seats|ticket|place) [ever] (be|get) (sold twice|booked twice|double booked|double sold|sold two times|overbooked|oversold|sold to {quantity} people|booked by {quantity} people|sold to someone else|given to someone else|taken by someone else|given away|sold more than once)"
      - "(can|could|might) ({quantity} people|{quantity} customers|{quantity} buyers|{quantity} users|several people|more than one person|someone else|another person|another customer|someone|anyone else) (book|buy|get|take|grab|reserve|steal|snatch|end up with|have) (the same|my|our) (seat|seats|place) [at once|at the same time|as me|while i pay|while i am paying|while i check out|before i pay|too]"
      - "how (do you|does the system|does the shop|is it that you) (prevent|avoid|stop|rule out|handle|deal with|protect against) (double booking|double sales|overbooking|duplicate booking|conflicts|booking conflicts|selling {quantity} seat twice|seats being sold twice)"
      - "how (do|can) (you|i) (make sure|ensure|guarantee|know|be sure) [that] ({quantity} seat is not (sold|booked) twice|seats are not (sold|booked) twice|(nobody|no one) else (gets|has|books|takes) (my|the same) seat|my seat is [really] mine|the seat is [really] mine)"
      - "(is|are) (my|our|the) (seat|seats|place) [really|definitely] (guaranteed|safe|secure|secured|mine|ours|protected|locked|blocked for others) [once i (pay|book|have paid|have booked|select it)|after booking|while i pay|during checkout]"
      - "what (happens|would happen|if|will happen) [if|when] ({quantity} people|{quantity} customers|{quantity} users|someone|someone else|another person|another customer|we both|several people|others) (book|books|pick|picks|choose|chooses|select|selects|want|wants|buy|buys|take|takes|click on|clicks on|try to book|tries to book|go for|is sitting in|has) (the same|my|our) (seat|seats|place|ticket) [at the same time|at once|simultaneously|at the same moment|as me|first|while i pay]"
      - "(who|which of us) (gets|wins|has|will get) [the] [seat|ticket|place] (if|when) (we both|{quantity} people|{quantity}|several people|someone else and i) (click|book|choose|pick|pay|buy|select|want) [it|the same seat] [at once|at the same time|simultaneously]"
      - "(is|are) [there] [a|any] (double booking|overbooking|double sales|duplicate seats|risk of double booking|chance of a double booking|risk of overbooking) [possible|ruled out|a risk|a problem|prevented|here]"
      - "(do|would|could) you [ever] (overbook|oversell|double book|sell (the same|{quantity}) (seat|ticket) twice|sell seats twice|sell more ticket than seats) [seats|event|show]"
      - "is it possible (that|for) ({quantity} people|someone else) [to] (get|gets|book|books|buy|buys|have|has) (the same|my) seat"
      - "i am (worried|afraid|concerned|scared) (about (double booking|overbooking)|[that] (my|the) seat (is|gets|will be|could be) (sold twice|double booked|taken by someone else))"
      - "(double booking|overbooking|double booked seats|seat sold twice|same seat twice|seat guarantee)"
