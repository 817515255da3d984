# Questions about how the shop works. Their answers hold no seat.

intents:
  how_to_book:
    description: Ask how booking works
    examples: ["How do I book a ticket?", "How does booking work?"]
    when: { unknown: 110, opening: 70, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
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
      - "<i_ask> (can|could|may) (i|we|one) (book|buy|order|reserve|purchase) [ticket|seats] (online|on the internet|on the website|on your website|over the internet|with you|via the assistant|directly with you)"
      - "(is it possible to (book|buy|order|reserve) [ticket|seats]|do you sell ticket|(is there|do you have|do you offer) (booking|ticket sales)|are ticket sold|can ticket be (bought|booked|ordered)) (online|on this site|on this website|in this chat|over the internet)"
      - "(is there|do you (have|offer)) online (booking|ticket sales|ordering)"
      - "<i_ask> (how|where) (do|can|could|would|should) (i|we) (make|place) (a|an|{quantity}) (booking|order|purchase) [here|online]"
      - "<i_ask> how (do|would|should|does) (i|we|one) go about (getting|booking|buying|ordering|reserving) [{quantity}] [ticket|seats] [for <a_thing>]"
      - "(help me understand|i want to (know|learn|understand)|i am unsure|i have no idea|walk me through|guide me on|instructions on) how (to|i can) (book|buy|order|reserve|get|purchase) [{quantity}] [ticket|seats]"
      - "how (is|are) [{quantity}] (ticket|seats|booking) (booked|bought|ordered|reserved|made|sold|purchased) [here]"
      - "(how does (this|it|the shop|this site|this website) work|where do i (start|begin)|what do i do|what is the first step) (if i want|to get|to buy|to book|with|for) [{quantity}] (ticket|booking|seats)"
      - "(what is involved in|what happens when i am|is it (easy|hard|difficult|complicated)) (booking|buying ticket|to book|to buy ticket|to order)"
      - "how (do|can) (i|we) (book|buy|order|reserve) (online|here|ticket online)"
      - "(what|which) (ways|options|possibilities) (are there|do i have) (to|for|of) (get|buy|book|getting|buying|booking|ordering) [ticket|seats]"
      - "what are (the|my) (ways|options) (to|for|of) (get|buy|book|getting|buying|booking) (ticket|seats)"
      - "(can|could) (i|we) (book|buy|order) [ticket] (by phone|in person|by email|from my phone|on my mobile) (or online|or only online|or here)"
      - "(are you able to|do you|can the assistant|can this chat) (sell ticket|take booking|handle booking|make booking) [here]"
      - "(what|which) (information|details) do (i|you) need (to book|for {quantity} booking|to buy ticket)"
      - "<i_ask> how (do|can|could) (i|we) (secure|reserve|book|get|obtain|grab) [myself|us] {quantity} (seat|place|spot|ticket) [for (a|an) (performance|show|event|play)]"
      - "(how|where) (do|can|could) (i|we) (get|buy|book|purchase) ticket"
      - "(can|could) (i|we) (buy|book|get|order) ticket (from you|with you|from here)"

  log_in:
    description: Ask about logging in and accounts
    examples: ["How do I log in?", "Do I need an account?"]
    when: { unknown: 110, opening: 55, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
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
      - "(i am|i got|i was) locked out [of my account]"
      - "(login|log in|sign in|sign up|registration|new password|password reset|am i logged in|guest checkout)"
      - "(how|where) (do|can) i (register|sign up|log in|login|sign in|log on|open an account|make an account)"
      - "(which|what) (email|email address|username|user name|details|credentials) do i (use to|need to|) (log in|sign in) [with]"
      - "<i_ask> (how|where) (do|can) i (get into|get to|access|reach|find|open) my (account|customer account|profile)"
      - "(it|the site|the page|the shop) (will not|does not) (let me (in|log in|sign in|register)|(accept|take|recognise|recognize) my (password|login))"
      - "(it says|why is) my (password|login|username) [is] (wrong|incorrect|invalid|rejected|not accepted)"
      - "why (can not i|can i not|am i unable to) (log in|sign in|login|register|get into my account)"
      - "(how does|explain|help with|i need help with|help me with|a question about) [the] (login|logging in|signing in|registration|signing up) [work]"
      - "what (do i need an account for|is an account (for|good for)|if i (forget my password|can not log in|have no account|do not have an account))"
      - "(is there|do you have|do you offer) [a] (guest checkout|login|customer login|customer account)"
      - "(can|could) i (log in|sign in|login) (with|using|via) (my email|google|facebook|my phone)"
      - "why (does (it|the site|the shop) (ask|want|tell) me|am i (asked|being asked|told)) to (log in|sign in|register|create an account)"
      - "(my account (is|was|has been) (locked out|disabled)|i (entered|typed) the wrong password [too often])"
      - "(how do i|where do i|can i) (become a (member|customer|user)|join|get a login|get my login details)"
      - "(do|must) i [need to|have to] be a (member|registered user|registered customer|customer) [to (book|buy|order) [ticket]]"

  seat_guarantee:
    description: Ask whether a seat can be sold twice
    examples: ["Can a seat be sold twice?", "Is my seat guaranteed?"]
    when: { unknown: 110, opening: 55, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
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
      - "<i_ask> (can|could|might|will|would) there [ever] be ({quantity}|duplicate|several|multiple|more than {quantity}) (ticket|booking|people) (for|on|in|with) (<same_seat>|my seat)"
      - "(is it possible|can it happen|could it happen|is there a (chance|risk|danger)|does it [ever] happen) [that] (({quantity}|duplicate|several) (ticket|booking) (exist|are sold|are issued|get issued|are made) for (<same_seat>|my seat)|<two_buyers> (get|have|hold|book|end up with) [ticket for] <same_seat>|(my|{quantity}) seat (is|gets) (sold|booked) twice)"
      - "(can|could|do|might) ({quantity}|duplicate|several) (ticket|booking) (exist for|be sold for|be issued for|have|share|show) <same_seat>"
      - "<i_ask> (can|could|might|will|would) <two_buyers> [ever|accidentally] (get|have|hold|book|buy|reserve|end up with|end up in|be given|be sold|pay for) [ticket for] <same_seat>"
      - "(can|could|might|will|would) <others> [still|also] (get|take|book|buy|grab|be given|be sold|have|sit in) [{quantity} ticket for] (my|our) (seat|seats) [before i (have paid|pay|finish)|while i (am paying|am booking|enter my details|decide)|after i have (booked|paid)|in the meantime|as well]"
      - "what (if|happens if|do i do if) <others> (is faster|is quicker|gets there first|beats me to it|books first|clicks first|pays first|is [already] (sitting in|in) my seat|has {quantity} ticket for my seat)"
      - "what (if|happens if|happens when) (<two_buyers>|{quantity} booking|{quantity} orders) (book|buy|click|pay|order|come in|arrive|are made|collide) (at once|at the same time|simultaneously|at the same moment)"
      - "what (if|happens if|happens when) (my|{quantity}|the) seat (is|was|gets|has been) (sold twice|booked twice|double booked|sold to <others>|taken while i (pay|am paying))"
      - "what (stops|prevents|keeps) (<two_buyers>|<others>) [from] (buying|booking|getting|taking) (<same_seat>|my seat)"
      - "(is|are) (my|the|our) (seat|seats) [really] (reserved|held|kept|blocked|locked) (only for me|just for me|for me alone|exclusively for me|while i (pay|check out|am paying)|for others)"
      - "(am i|will i be) the only (one|person|{quantity}) (with|who has|who gets|holding) (that|my|this|the) seat"
      - "(is|does) (each|every|{quantity}) seat [get] (sold|booked|given out) [only] (once|{quantity} time)"
      - "(how do i know|how can i be sure|can you (guarantee|promise)|do you guarantee|can i (be sure|trust)|are you sure) [that] (my seat (is not|will not be|has not been) (sold|given|booked) (twice|to <others>|again)|(nobody|no one) else (has|gets|will get|sits in) (my|the same) seat|i [really] get (my|the) seat)"
      - "(my|our|the) (seat|seats) (was|were|has been|got) (sold twice|double booked|booked twice)"
      - "(could|might|will|can) i (arrive|turn up|show up|get there) (and|to) find (my seat (taken|occupied)|<others> in my seat)"
      - "(can|could|does) (<same_seat>|my seat) [ever] (have|belong to|go to|be shared by|be held by|be bought by|be booked by) ({quantity} (owners|buyers|people|ticket|booking)|<others>)"
      - "(does|can|will) (the system|the shop|your site) (allow|prevent|block|detect|rule out) (double|duplicate|conflicting) (booking|sales|ticket)"
      - "(will|do) i (definitely|really|certainly|for sure) (get|have|keep) (my|the) (seat|seats) [i (chose|picked|booked|paid for)]"
      - "(can|could|might|will) (i|we) lose (my|our) (seat|seats) (while|during|before) (paying|i pay|checkout|i am (paying|booking|typing)|entering my (card|details)|i finish)"
      - "(can|could|might) i (get|be sold|be given|end up with) {quantity} seat [that] (<others> [already] has|is already (sold|taken|booked))"
      - "(is it possible|can it happen|could it be) that {quantity} ticket (exist|are sold|are valid) for <same_seat>"
      - "(can|could) there be {quantity} ticket for <same_seat>"
      - "(do|would) you [ever] sell more (ticket|seats) than (there are|you have|the hall has) [seats|places]"
      - "(can|could) {quantity} (ticket|people) have the same (seat number|seat)"
      - "how do you (stop|prevent|keep) {quantity} people [from] (getting|booking|buying) <same_seat>"

  choose_seats:
    description: Ask how seats are chosen
    examples: ["How do I choose my seats?", "Can I pick where I sit?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<i_ask> (how|where) (do|can|could|would) (i|we|you) (choose|pick|select|decide on|mark|click on) [my|our|the|{quantity}|a] [own|particular|specific|certain|exact|preferred] (seat|seats|place|places|row)"
      - "<i_ask> ((can|could|may) (i|we)|(do|will) (i|we) get to|am i able to|is it possible to|is there a way to|do you let me) (choose|pick|select|decide on) [my|our|the|{quantity}|a] [own|particular|specific|certain|exact|preferred] (seat|seats|place|places|row) [myself|ourselves|online|when booking]"
      - "(how (do|can) (i|we)|(can|could|may) (i|we)|do (i|we) get to|is it possible to) (choose|pick|select|decide|say) (where (i|we) (sit|will sit|want to sit|are sitting)|where to sit|which (seat|seats|row) (i|we) (get|want|have))"
      - "how (is|are|do) [the|my|our] (seat|seats|places) [get] (chosen|picked|selected|assigned|allocated|given out)"
      - "(is|are) [the|my|our] (seat|seats|places|seating) (assigned|allocated|chosen|picked|selected) [automatically|for me|by you|at random]"
      - "how does [the] (seat selection|seat choice|seat allocation|choosing seats|choosing {quantity} seat|picking seats|selecting seats|seating) work"
      - "(who|do you) (chooses|picks|choose|pick|assigns|assign|decides on) (my|our|the) (seat|seats) [for me|for us]"
      - "(how to|tell me how to|explain how to|i do not know how to) (choose|pick|select) [my|{quantity}|the] (seat|seats)"
      - "(how|can) (do i|can i|i) (book|reserve|get) (a|{quantity}|) (particular|specific|certain) (seat|seats|place|row)"
      - "[is there] (seat selection|seat choice|a choice of seats)"

  log_out:
    description: Ask about logging out
    examples: ["How do I log out?", "Why was I logged out?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<i_want_to> (log out|logout|sign out|log off|sign off|end my session) [of my account|of the shop|here|again]"
      - "(how|where) (do|can) i (log out|logout|sign out|log off)"
      - "(why|how come) (was i|am i|did i get|do i get|have i been|do i keep getting|am i being|i am) [suddenly|always|automatically] (logged out|signed out|logged off|kicked out|thrown out|no longer logged in) [again|of my account|all the time]"
      - "(i am|i got|i was|i have been|i keep getting|i keep being|i get) [suddenly|just|always|automatically] (logged out|signed out|logged off|kicked out) [again|of my account|all the time|why]"
      - "[why (does|did|has)] (it|the site|the shop|the page|the website|the system|you) (logged|logs|log|keeps logging|keep logging|signed|signs|sign|kicked|kicks) me (out|off)"
      - "[it says] (my|the|your) (session|login) [has|is] (expired|ended|timed out|run out|expires|keeps expiring)"
      - "(why|when) (did|does|has|will) (my|the) (session|login) (expire|expired|end|time out)"
      - "why (do|must|did) i [have to|need to] (log in|sign in|login) (again|every time|each time|so often)"
      - "(how long (do|will|can) i|do i|will i) (stay|remain) (logged|signed) in"
      - "how long (does|is) (my|a|the) (session|login) (last|valid)"
      - "where is the (logout|log out|sign out) [button|link]"
      - "(logout|log out|sign out|session expired|session timeout)"

  card_charge:
    description: Ask when a card is charged and whether paying is safe
    examples: ["When is my card charged?", "Is paying safe?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<i_ask> (when|at what point|at which point|how soon|at which step) (is|will|does|would) (<my_card>|my account) [be|get] (charged|debited|billed)"
      - "<i_ask> (when|at what point|at which point|how soon) (am|will|do|would) (i|we) [be|get] (charged|debited|billed) [for (my|the) ticket]"
      - "<i_ask> (when|at what point|how soon) (is|will|does) (the|my) (money|amount|payment|sum) [be|get] (taken|debited|collected|charged|deducted|due) [from my (card|account)]"
      - "(when|at what point|how soon) (do|will) you (charge|debit|bill|take|collect) (me|<my_card>|the money|the payment|payment|my money)"
      - "when (does|will) the (money|payment|amount) (leave|come out of|go out of|come off) my (account|card|bank account)"
      - "((is|will) (<my_card>|the money|payment) [be] (charged|debited|taken)|(am|will|do) i [be|get] charged|do you (charge|take) (me|<my_card>|the money|payment)) (immediately|straight away|right away|at once|up front|in advance|when i book|at booking|before i confirm|or later|only later)"
      - "do (i|we) [have to|need to] pay (immediately|straight away|right away|up front|upfront|in advance|when i book|when booking|now or later)"
      - "<i_ask> (is it|how) (safe|secure) [is it] to (pay|pay by card|(use|enter|give you|type in) (<my_card>|my card details|my card number)) [here|online|on this site|on your website|with you|in this shop]"
      - "<i_ask> (is|are) [the|my|your|online|card] (payment|payments|paying|checkout|payment process|payment page|transaction|paying online|paying by card) [here|on this site] (safe|secure|encrypted|protected|trustworthy) [here|with you]"
      - "how (safe|secure) (is|are) [the|my|your|online] (payment|payments|paying|checkout|card details|card)"
      - "(is|are|will) my (card|credit card|card details|card data|card number|credit card details|payment details|payment information|payment data|bank details) [be] (safe|secure|protected|stored|saved|encrypted|kept) [with you|here]"
      - "(do|will|can) you (store|save|keep|see) my (card details|card data|card number|credit card number|credit card details|payment details|payment information)"
      - "(can i (trust (you|this site|the shop) with <my_card>|pay (safely|securely) [here|online])|who (sees|gets|handles|processes) (my card details|my card number|the payment)|what happens (to|with) my (card details|card data|card number))"
      - "(secure payment|payment security|safe payment)"
      - "when (is|will) my card [be] charged"
      - "when (is|will) (the|my) (money|payment) [be] (taken|debited)"
      - "how (is|are) (the|my|) (payment|money|card) (taken|collected|charged|debited)"
      - "when does (the|my) payment (go out|happen|take place|get taken)"
      - "when are you going to (charge|bill|debit) (me|my card|my account)"
      - "(is|will) my (card|payment|credit card) (information|info|data|details) [be] (stored|saved|kept|shared|passed on)"
      - "(is it safe|am i safe|is it ok) to (give you|enter|type in|use) my (card|credit card|card number|card details)"

  refund_time:
    description: Ask how long a refund takes
    examples: ["How long does a refund take?", "How soon is money paid back?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<i_ask> how (long|many days) (does|do|will|would) [a|the|my] (refund|money back) [usually|normally] (take|need) [to (arrive|come through|show up|be paid|reach my account|process)]"
      - "<i_ask> how (long|many days) (does it take|will it take|is it|do i wait|do i have to wait|must i wait|) (to get|until i get|before i get|for|to receive|till i have) (a|my|the) (refund|money back)"
      - "how (long|many days) (until|before|till) (a|the|my) (refund|money) (arrives|is back|is paid|comes|shows up|is in my account|is refunded)"
      - "how (soon|fast|quickly|quick) ((is|are) [a|the|my] (refund|money) [paid|paid back|processed|made|returned|refunded]|(do|will) (i|we) get (a refund|refunded|my money back)|do you (refund|pay back))"
      - "when (do|will|would) (i|we) (get|have|receive|see) (my|the|a) (money|money back|refund) (after|if|once|when) (cancel|a cancellation|i cancel|i have cancelled|returning ticket|i return ticket)"
      - "when (is|are) [a] refund [usually] (paid|paid out|made|processed)"
      - "[what is the] [usual] (refund (time|period|processing time|duration)|(waiting|processing) time for [a] refund)"
