# Events, dates, places, prices, free seats.
# "when" has the weight of an intent after each act of the assistant, relative to the other intents:
# unknown, opening (first message), question (asked for a slot), offer (listed options), answer,
# confirmation_request, booking_suggestion ("would you like to book?"), done, failed, anything_else.

intents:
  find_events:
    description: Find out what is on
    examples: ["What's on this weekend?", "Show me the events"]
    when: { unknown: 260, opening: 420, question: 4, offer: 16, answer: 16, confirmation_request: 3, booking_suggestion: 8, done: 16, failed: 60, anything_else: 8 }
    templates:
      - "[<ok>] what (is|are) (on|playing|showing|happening|going on) [<here>] [<when>]"
      - "what is on ({date}|in {city}|at {venue}|{date} in {city}|in {city} {date})"
      - "what is there to (do|see|watch) [<here>] [<when>]"
      - "[<ok>] (find|show|get|give|search|suggest|recommend|pick|list|tell|display) [me] [please] (a|an|some|any|all|the|the latest|the best|upcoming) [<good>|interesting|fun|local|new|current|popular|live|cultural|outdoor|sporting|sports|musical] (<things>|activities|attractions|<thing>) [to (see|attend|watch|go to|visit)] [<here>] [<when>]"
      - "<can_you> (find|search for|look for|look up|suggest|recommend|check for|get me|tell me|show me|locate) (a|some|any) [<good>|interesting|fun|local|new|popular|upcoming] (<things>|<thing>|activities) [<here>] [<when>] [for me]"
      - "[<ok>] i (am looking for|want|am searching for|need|am after|am in the mood for|feel like|would enjoy|fancy) [to find|to see|some|any|an|a] [<good>|interesting|fun|new|nice|popular] (<things>|<thing>|activities|entertainment) [<here>] [<when>]"
      - "[<ok>] i want to (see|watch|go to|attend|go see|catch|visit|find|check out|experience|enjoy) (a|an|some|any) [<good>|interesting|fun|popular|*] (<things>|<thing>|ball game) [<here>] [<when>]"
      - "[<ok>] i want to (go out|do something|have fun|go out and have fun|get out of the house|find something to do|find things to do|spend some time out|do something fun) [<here>] [<when>]"
      - "[<ok>] [<can_you>] [help me] (find|search|look for|get|suggest|recommend|see|tell me) [me] [for] (something|anything|things|stuff|activities|some things) [<good>|interesting|fun|exciting|cool|enjoyable|entertaining] to (do|see|watch|attend|go to) [<here>] [<when>]"
      - "i (am looking for|want|need|want to find|am trying to find|am hoping to find|want help finding|need help finding|am bored and want) (something|anything|things|stuff) [<good>|interesting|fun|exciting|cool|else] to (do|see|watch|attend|go to) [<here>] [<when>]"
      - "(is|are) there [any|a|some] [<good>|interesting|fun|special|local|upcoming|live|specific] (<things>|<thing>|activities|event happening|things going on) [happening|playing|taking place|going on|scheduled|coming up|on] [<here>] [<when>]"
      - "(anything|something|what) [<good>|interesting|nice|fun|exciting|special|unique] (to do|to see|to watch|happening|going on|on|playing) [<here>] [<when>]"
      - "(what|which) (<things>|<thing>|activities|bands|teams|artists|plays) (is|are|will be) (on|playing|showing|happening|available|there|going on|coming up|taking place|scheduled|held|being shown) [<here>] [<when>]"
      - "(what|which) (<things>|activities) (can|could|should|do) (i|we) (see|watch|attend|go to|do) [<here>] [<when>]"
      - "(what|which) [<good>|new|upcoming|current|local|popular|animated|drama|comedy|action|interesting] (<things>) (is|are) [there] (playing|showing|on|out|in theater|in the theater) [<here>] [<when>]"
      - "what (can|could|should) (i|we) (see|do|watch) [<here>] [<when>] [for fun]"
      - "what do you (have|recommend|suggest|offer) [for] [<here>] [<when>] [to see|to watch|to do]"
      - "(what|which) (<thing>|<things>) (do you recommend|would you recommend|is good|are good|should i see|should i watch) [<here>] [<when>]"
      - "[what is] [your|the] (programme|program|schedule|calendar|line up|repertoire|list) [of <things>] [<here>] [<when>]"
      - "[<info_about>] (the|any|what|all|) (upcoming|coming|next|new|latest|current) (<things>|<thing>) [<here>] [<info_help>]"
      - "[<i_want_to>] (look for|search for|find|see|check|look up|search|browse|discover) (the|any|an|) (upcoming|next|coming|latest) (<things>|<thing>) [<here>] [<info_help>]"
      - "<i_am_doing> (looking for|finding|searching|searching for|looking up) (the|an|some|) [upcoming|next] (<things>|<thing>) [<here>]"
      - "(upcoming|today's|tonight's|this weekend's|local|new|latest|current|weekend|nearby) (<things>|<thing>|things to do|activities) [<here>] [<when>]"
      - "(<things>|<thing>) (<here>) [<when>]"
      - "(<things>) [happening|playing|on] <when> [<here>]"
      - "[please] (show|tell|give|list|find|get) [me] [the] (<thing>|movie) (times|schedule|schedules|showtimes|listings|show times) [for|at|of] [the] [<here>|{venue}|* theater] [<when>]"
      - "(what|when) (are|is) the (movie|show) (times|schedule|schedules|showtimes) [for] [<here>|at {venue}|at *] [<when>]"
      - "[<i_want_to>] (see|find|know|get|check) [the] (movie|<thing>) (times|schedule|schedules|showtimes) [for|at] [* theater|{venue}|<here>|*]"
      - "(is|are|will) (*|{event}|* * *|the movie *) [be] (playing|showing|on|still playing|being shown) (at|in) (the (nearest|closest) theater|{venue}|* theater|a theater|theater) [<when>]"
      - "(when|what time|where|at what time) (is|will|does|can i see|can i watch) (*|{event}|* * *|the *) [be] [playing|showing|play|on|showing at] (at|in|at the|in the) (theater|nearest theater|{venue}|local theater|* theater) [<when>]"
      - "(what|which) (theater|theater near me|local theater|movie theater|place) (is|are|has|shows|plays|will be) [showing|playing] (*|{event}|* * *|the movie *)"
      - "(find|show me|look up|i want to see) (*|{event}|* *) (at|in) (the theater|theater|{venue}|* theater|the nearest theater)"
      - "(what|find|show me|list|are there any) [*] movie (are|is|playing|showing|at|near) [playing|showing] [at] [* theater|the nearest theater|{venue}|in the neighborhood|nearby|theater]"
      - "(find|show|list|give me) [the] (films|movies|animated movies) [playing|showing] [at|in|closest to|near|nearest] (a theater|the theater|* theater|me|the nearest theater|the closest theater)"
      - "where (can|could) (i|we) (see|watch|go see) [a] (movie|*|{event}|* * *|play|concert) [<here>] [<when>]"
      - "i am (bored|visiting|in town|going to be in {city}|new in town|on vacation in {city}|free <when>) [and|so] [what is (on|there to do)|i want to do something|find me something to do|looking for something to do|need something to do]"
      - "[it has been a while since i went out|i need to get out more|i have not been out in a while|me and my friends want to go out|my friends are visiting|i have some free time|i have time <when>] [and] [can you] (find|suggest|recommend|show) [me|us] (something|an event|some event|a movie|anything [interesting|fun] to do|something interesting to do)"
      - "i (like|love|enjoy|prefer|am a fan of|am into) (*|music|sports|*|live music|theater|comedy|jazz|rock|baseball|football) [and] [can you] [find|suggest|recommend] [me] [something|an event|some event|a concert|a game|any event] [<here>] [<when>]"
      - "(are there|do you know|do you have) (any|some) (*|rock|jazz|pop|baseball|basketball|soccer|football|comedy|sports|music) (<things>|<thing>) [<here>] [<when>]"
      - "find [me] [a|an|some] (*|rock|jazz|pop|blues|country|electronica|baseball|basketball|soccer|football|comedy|sports|music|drama|horror|romance|action) (<things>|<thing>) [<here>] [<when>]"
      - "i want to (see|watch|go to|attend|find|hear) [a|an|some] (*|rock|jazz|pop|blues|country|baseball|basketball|soccer|football|comedy|sports|music|drama|horror|imax|3d) (<things>|<thing>) [<here>] [<when>]"
      - "i want to (watch|see|go see) a (movie|play|show|concert) [at {venue}|at the *|at * theater|with my *|<when>|<here>]"
      - "(recommend|suggest) [me] [a|some|good] (movie|<thing>|<things>) [to watch|to see] [<when>] [<here>]"
      - "(what|any) (sports|live music|theater|comedy|family|kids|outdoor|free) (event|<things>) [are there|are on|happening] [<here>] [<when>]"
      - "(find|search) (something|anything|event) [{city}|{venue}|{date}]"
      - "go out <when>"
      - "(show|tell|list|give) [me] [all] [the|your|of the|of your] [upcoming] (event|shows|concerts|performances)"
      - "[<can_you>|please] (tell me|show me|find out|say|check) what is (on|playing|showing|happening|going on) [at [the] {venue}|in {city}|<here>] [<when>] [please]"
      - "[<hello_there>] [<can_you>|i want to|i want you to] (find|see|watch|show me|find me|look for|search for) (a|an|some|any) [*|drama|comedy|romance|horror|action|animated|good] movie (directed by|starring|that stars|with|featuring|made by|that features|by) * [*] [and (directed by|starring|with) * [*]]"
      - "[find|show|i want|i like|a|an|some|the] (*|drama|comedy|romance|horror|action|fantasy|adventure|family|crime) (genre|category|type of movie|kind of movie) [with|starring|directed by] [* *]"
      - "[i want to (see|watch)|find [me]|show me|i need|i am looking for] (a|an|some) (movie|event|show|concert) [*] (any|what ever|whatever) (genre|type|kind|category) (is fine|will do|works|is ok|is good|you have)"
      - "[i want to (see|watch)|find [me]|show me] (a|an|some) movie in the (*|drama|comedy|romance|horror|action|fantasy|adventure) (genre|category|style)"
      - "[<hello_there>] [how are you|good (morning|evening|afternoon)] [can you|i am wondering if you can|could you|would you] (find|suggest|recommend|tell me about|set me up with) (some|an|any|a) [<good>|interesting|fun] (event|things|<thing>|activity) [for me] [<here>] [<when>]"
      - "[find me|i want|i am looking for|show me|find|i want to go to|help me find] [a|an|some|any] (music|sports|theater|baseball|football|soccer|basketball) (event|game|match|concert|activity) [event|to attend|to go to|to see] [<here>] [<when>]"
      - "[can you] (check|look up|find|tell me) the (timings|times|time|show times|schedule) (for|of) (*|* *|the *|* the * *|* in *) [at the (nearest|closest) theater]"
      - "(what|which) (time|times) (is|are|can i see|does) (*|the *|* *|the * *|* of *) (playing|showing|play|start|on)"
      - "i want to see (*|the * *|* *|* of the *|the * of * *) at the (nearest|closest) theater"
      - "(where|when) can i see (*|the *|* *|the * *) [starting at {time}|at {time}|<when>]"
      - "[<ok>] [can you] (search|look|check) for [other] (event|things|activities|movie) [to attend|to do] [<here>] [<when>]"
    after:
      opening:
        - "[also|and|one more thing|next] [can you|i want to|i also want to|i would also like to] (know|find|see|search for|find out) [what] [there is|is there|something|things|stuff|event] [<good>|interesting|fun] to do (on that day|that day|there|in there|when i get there|over there|while i am there)"
        - "(is|are) there [anything|any] [<good>|interesting|fun] (things|something|event|stuff) (i can|we can|to) (do|see|attend) (on that day|that day|there|then)"

  event_info:
    description: Hear more about one event
    examples: ["When does Hamlet start?", "Where is it?"]
    when: { unknown: 70, opening: 70, question: 3, offer: 340, answer: 60, confirmation_request: 130, booking_suggestion: 65, done: 38, failed: 50, anything_else: 76 }
    templates:
      - "[<ok>] how long (is|does|will|runs) ({event}|it|the <thing>|the performance) [last|take|run|go on]"
      - "[<ok>] (what is the|what's the) (duration|running time|run time|length) [of] [{event}|the <thing>|it]"
      - "[<ok>] (when|what time|at what time) (do|does|will) the (doors|door|foyer|building|venue|house) open [for {event}]"
      - "[<ok>] (how early|when) (can|should|do) (i|we) (come|arrive|get in|be there|enter)"
      - "[<ok>] (when|what time) (does|will|is) ({event}|it|the <thing>) (end|finish|over|be over)"
      - "[<ok>] (is there|do you have|do they have) [any|a] (parking|car park|parking lot|garage|place to park|interval|intermission|break|lift|elevator|ramp|step free access) [at|near|in] [the venue|{venue}|there|it]"
      - "[<ok>] where (can|do|should) (i|we) park [my car|the car] [for {event}|there]"
      - "[<ok>] (is|are) (the venue|{venue}|the hall|the theater|it|the building|the toilets) [wheelchair|step free|barrier free] accessible [for wheelchairs|by wheelchair|with a wheelchair]"
      - "[<ok>] how (do|can) (i|we) get (there|to the venue|to {venue})"
      - "(when|what time|at what time|what day|which day|on what day) (is|will|does|do) {event} [on|start|begin|open|be on|take place|play]"
      - "tell me about {event}"
      - "(tell me|know|i want to know|give me) more about (it|this|that|{event}|the event|the show|this event)"
      - "(details|information|info|more details) (about|on|for|of) ({event}|it|the event|this <thing>|that <thing>)"
      - "[<info_about>] (the|what|) (type|types|kind|kinds|category|categories|sort|sorts) of (event|<things>) [do you have|you have|available|there are] [<info_help>]"
      - "(what|which) (type|types|kind|kinds|sort|category) of (event|<things>) (are there|do you have|are available|can i find|is this|is it)"
      - "<i_want_to> (know|see|check|find|get information about) [about] the (type|types|kind|category) of event [<info_help>]"
      - "[<ok>] (what|where) is (the|its|their) (address|location|venue|exact address) [of (the|this) (venue|place|theater|event|show|game|concert|stadium)|there|for it|for (the|this) (event|<thing>)]"
      - "[<ok>] (where|in which place|at which place|in what place) (is|will) (it|this|that|the event|this event|the venue|the show|the game|the concert|the theater|{event}) [be] [located|held|taking place|happening|at|playing|exactly]"
      - "[<ok>] (what|at what|what's the|do you know what) time (does|will|is|do) (it|this|that|the event|the show|the game|the concert|the movie|they) (start|begin|starting|take place|be|happening|open the doors)"
      - "[<ok>] (when|what time) does (it|the <thing>|{event}) (start|begin|end|finish)"
      - "[<ok>] (what|when) is (the|its) (start time|starting time|time|date|start|timing|starting date|schedule|event time|show time|showtime) [of|for] [the|this|it] [event|show|game|concert|movie|it]"
      - "[<ok>] <tell_me> (the|its|what the|what is the|where) (address|location|time|date|venue|start time|starting time|place|category|genre|subcategory|type) [is|of] [it|the event|the venue|the show|the game|the theater|this event]"
      - "[<ok>] <tell_me> (where|when|what time) (it|the event|the venue|the show|the game|the concert|this) (is|starts|begins|is located|is held|will be|takes place|will start)"
      - "[<ok>] (where is it|what is the address|what time does it start|when does it start|where) and (where is it|what is the address|what time does it start|when does it start|what time|when is it|what kind of event is it|what category is it)"
      - "[<ok>] (what|which) (kind|type|sort|category|genre|subcategory|subtype) [of] [event|movie|music|show|concert|game|film|thing] (is|does) (it|this|that|the event|the movie|they|this event|{event}) [play|belong to|exactly]"
      - "[<ok>] what is (the|its) (genre|category|type|kind|subcategory) [of] [the|this|it] [movie|event|show|it]"
      - "[<ok>] (is it|is this|is that) a (concert|game|movie|musical|sports event|music event|*|baseball game)"
      - "[<ok>] (what|which) (venue|place|theater|stadium|theater address|city|day|date) [is it|is this|is that|will it be] [at|in|on|held at]"
      - "(address|location|venue|time|start time|date|showtime|where|when)"
      - "what event is (this|it|that)"
      - "who (is|are) (playing|performing|in it|the artist|singing|the cast|starring)"
      - "[<ok>] how long (is|does|will) (it|the <thing>|{event}) [last|take|be]"
      - "[what is|tell me what] {event} [is] about"
      - "(can i|could i|may i) (have|get|know) the (address|time|location|date|venue|start time|details|venue and time) [of (the|this) (venue|event|theater)|please]"
    after:
      opening:
        - "[please] [<can_you>] [help me] (find|get|search|look up|tell|check) [me] [some|the|any|available] (dates|date|schedule|timings) (for|of) (the|that|{event}|the * *|* vs *) [event|<thing>] [<here>]"
        - "i (want|need|am looking for|am trying to find) (dates|the dates|a schedule|some dates) (for|of) (the|that|{event}|the * *|* vs *) [event|<thing>] [<here>]"
        - "i (heard|hear|think|know) (*|{event}|* *) (is|are|will be|was) (good|great|interesting|playing|fun|worth it|in town|awesome) [when (is|are) (it|they) playing|find it|can you find dates|is there an event] [<here>]"
        - "(when is|when are|find dates for|find me dates for|look up dates for|check dates for) [the] ({event}|* *|* vs *) [game|concert|event|show] [<here>]"
        - "i want to (watch|see) the movie (later|{date}|<when>|on {date}) (when is it playing|what time is it|find the times)"
      anything_else:
        - "[ok|thank you|no] i want to (watch|see|go to) (it|the movie|*|{event}|* *) [on {date}|<when>] [at {venue}|at *] [are there any shows|what times]"
        - "[no|ok] what (are|is) the (show|available|) (times|showtimes|timings) [for *|for {event}|at {venue}|on {date}|<when>]"
        - "[no|yes|thank you] [can you] (find|check|search|tell) [me] [the] (dates|show times|times|schedule|timing) [for *|for {event}|of the event|on {date}] [at {venue}|<here>] [<when>]"
        - "[no] (i want|i need|i am interested in|please find) (dates|show times|some dates|timings) for (event|*|{event}) [<here>] [<when>]"
        - "[ok] (when|what time) (is|can i watch|can i see|does) (it|*|{event}|the movie) [play|playing] [on {date}|<when>]"
      booking_suggestion:
        - "(no|not now|not right now|not yet|no thank you|later|maybe later) [i just want|i am just interested in|find me|what are|can you find|tell me|i need|first] (dates|show times|some dates|the dates|the times|the date|the available show times|finding dates) [for|of|to] [event|the event|other event|it|*|{event}] [on {date}|<when>]"
        - "[no] i (would rather|just|only) (want to know|want|have) (the|) (dates|times|address|time|date|location) [for the other event|of it]"
        - "no (i want to|can you) (watch|see|find) (it|*|event) [at {venue}|in {city}] [on {date}|<when>]"
      offer:
        - "[<ok>] ({event}|*|* *|the first one|{choice}|that|it) [sounds <good>|is <good>|works for me] [i want to see it] (what time|when|where|at what time) (is it|is it playing|is it showing|does it play|can i watch it|do they have it|will it be) [available|<when>]"
        - "[<ok>] [{event}|* *] (what|when) (are|is) the (show times|times|time|showtimes|timings|dates|available times) [for it|on {date}|at {venue}|<when>]"
        - "[<ok>] i want to (watch|see) (it|{event}|*|* *|that) (on {date}|<when>|at {venue}|what time is it showing|what time)"
        - "[<ok>] (show|find|tell|give) me (show times|the times|dates|show times for {event}|show times for *|the timings)"
      failed:
        - "[can you] try [once|again|it again] [i want to (watch|see) {event}] (on {date}|for {date}) [at {venue}] what times are there"
      confirmation_request:
        - "(yes|correct|right|yes that is (correct|right)|sounds <good>|that is (right|correct|fine|<good>)|<good>|ok|yep) [and|also|but] (where is it|what is the address|what time does it start|when does it start|what is the (start time|address|venue|location)|where is the venue [located]|where will it be held|at what time will it start|tell me the (address|time))"
        - "(yes|correct|right|yes that is correct|<good>) [and|also] (what|tell me|can you tell me|i need|may i know) [is] [the] (address|time|location|venue|start time|place) [of (the venue|the event|the stadium|it)] [and (the time|what time|the address|when does it start)]"

  ask_price:
    description: Ask what a ticket costs
    examples: ["How much is a ticket for Hamlet?", "What do the tickets cost?"]
    when: { unknown: 40, opening: 10, offer: 170, answer: 50, confirmation_request: 6, booking_suggestion: 6, done: 3, anything_else: 4, question: 2 }
    templates:
      - "[<ok>] what (is|are|would be|will be) the (price|cost|ticket price|fare|price range|ticket cost|ticket fare|charge) [of|for] [the|a|one|each|{quantity}] [ticket|{event}|{section}|seat]"
      - "(price|cost) (of|for) [{event}|{section}|{quantity}|the|a] [ticket|{event}|seat] [in] [{section}]"
      - "what (does|do|would|will|did) [{quantity}|a|the|one] [ticket|it|they|{event}|seat] [for] [{event}] cost [me]"
      - "[what is] [the] (cheapest|cheap|least expensive|most expensive|best|lowest price) (ticket|seat|price) [for] [{event}] [cost]"
      - "[<ok>] how much (is|are|for|will|does|do|would|should|did) [{quantity}|a|the|one|each] [ticket|it|that|they|{event}|seat|admission] [for {event}|for it|in {section}|to see it|per person] [cost|be|go for|run|to pay]"
      - "[<ok>] how much (money|do i pay|will i pay|must i pay|do i have to pay|would i pay) [for] [a|the|{quantity}] [ticket|it|that]"
      - "how much"
      - "what (is|are) (your|the) (price|ticket price|fares)"
      - "(can i|can we) afford {event}"
      - "is (it|{event}|the ticket|that) [very|too] (expensive|cheap|pricey|costly|affordable)"
      - "(price|price list|ticket price|price range|cost|ticket cost|how expensive|cost per ticket)"
      - "[<ok>] <tell_me> (the|what the|how much the|) (price|cost|ticket price|fare|ticket cost|ticket|price of the ticket|cost of the ticket) [is|costs|cost|of the ticket|for the ticket|of it|are]"
      - "[<ok>] (what|how much) (will|does|would|do) ({quantity}|the|each) ticket (run|set) me [back]"
      - "what does {quantity} ticket go for"
      - "[<ok>] (how much (is it|is {quantity} ticket|are the ticket|does it cost)|what is the (price|cost|ticket price)) [and] [also] (what is the address|where is it|where is the theater|what is the (genre|type|kind)|what kind of movie is it|the address|what genre is it|what is the address of the theater)"
      - "[<ok>] (what is the address|where is it|what genre is it|what kind of movie is it|what type of movie is it|address|what is the address of the theater|where is the theater) [and] [also] (how much (is it|is {quantity} ticket|are the ticket|does it cost|does {quantity} ticket cost)|what is the (price|cost|ticket price|cost of the ticket|price of the ticket)|ticket price|the cost|what does it cost|is it (expensive|pricey))"
      - "<tell_me> the (address|genre|type|location) [of the theater|of the movie] and [the] (price|cost|ticket price|price of the ticket|how much the ticket costs|how much it is)"
      - "<tell_me> the (price|cost|ticket price|price of the ticket|cost of the ticket|ticket cost) and [the] (address|genre|type|location|kind of movie) [of the theater|of the movie]"
      - "[is there|are there|do you have] (a|any) (discount|discounts|reduction|student price|senior price|group rate|cheaper ticket|student discount) [for] [{event}|students|children|groups]"
      - "(do|does) (children|kids|students|seniors) pay [less|the full price]"

  check_availability:
    description: See how many seats are free
    examples: ["Are there any seats left for Hamlet?", "Is Hamlet sold out?"]
    when: { unknown: 110, opening: 10, offer: 12, answer: 10, confirmation_request: 6, booking_suggestion: 5, done: 3, anything_else: 6, question: 4, failed: 10 }
    templates:
      - "(are there|is there|do you have|have you got) [any|a] (wheelchair|accessible|aisle|companion) (space|spaces|seats|seat|places) [left] [for|at] [{event}|{date}]"
      - "(can i|can we|can my *) (come|sit|get in) (with|in) a wheelchair [to {event}]"
      - "[is|are] [there] [any|some|still] (ticket|seats|places) [still] (available|left|free|remaining|to be had) [for] [{event}|{date}|<a_thing>] [<here>]"
      - "(any|have|have you got|do you have|do you still have|are there|are there still) [any] (ticket|seats) [left|available] [for] [{event}|{date}|<a_thing>|it]"
      - "[what|which] (ticket|seats) are (available|free|left) [for] [{event}|<a_thing>]"
      - "available (ticket|seats) [for] [{event}|{date}|<a_thing>] [<here>]"
      - "(check|see) (ticket|seats|availability|the availability|seat availability) [for] [{event}|<a_thing>]"
      - "(check|see|know) [if] (ticket|seats) [are] available [for] [{event}|<a_thing>]"
      - "how many (ticket|seats|places) [are] [still] [available|left|free] [for] [{event}]"
      - "how many (ticket|seats) do you have [left] [for] [{event}]"
      - "is ({event}|it|the show|the concert|the game|this event) [on {date}] [already] (sold out|full|available|fully booked|booked out)"
      - "[are] [there] {quantity} (ticket|seats) [together] (available|left|free) [for] [{event}|{date}]"
      - "(are|have|is|do you have) [there] {quantity} (ticket|seats) [together] [available|left] for {event}"
      - "(is|are) {seat} [still] (available|taken|free) [for] [{event}] [on] [{date}]"
      - "[any|are there any] (ticket|seats) [left|available] in {section} [for] [{event}]"
      - "(can i|can we) still get (ticket|seats|in) [for] [{event}|it]"
      - "<info_about> (the|any|) (ticket|ticket available|available ticket|ticket availability|seats available|ticket still available) [for (a|an|the|my) <thing>|for {event}] [<here>] [<info_help>]"
      - "<info_about> (the|) ticket for (a|an|the|this) <thing> [<here>] [<info_help>]"
      - "[<can_you>] (check|see|tell me|find out) (if|whether) there are [any|still] (ticket|seats) [left|available] [for] [{event}|<a_thing>|it|us] [<here>] [<when>]"
      - "(availability|ticket availability|seat availability) [for] [{event}|{date}]"
      - "<i_want_to> (know|see|check|find) [about] (the|what|which) (ticket|seats) (available|there are|are left|for a <thing>|for an <thing>) [<here>] [<info_help>]"
      - "(will|would) there be (seats|ticket) (left|at the door) [for {event}]"
      - "do they (still|) have (seats|ticket) [left|available|for <when>]"

  request_alternatives:
    description: See something other than what was proposed
    examples: ["Is there anything else?", "What other dates are there?"]
    when: { unknown: 24, opening: 1, offer: 360, answer: 110, confirmation_request: 8, booking_suggestion: 8, done: 6, failed: 10, anything_else: 10, question: 2 }
    templates:
      - "[<ok>|no|no thank you|not really] [but] [what|are there|is there|do you have|have you got|how about|what about] [any|some|] (other|different|more|alternative) (event|<things>|dates|times|options|choices|places|venues|days|ones|shows|suggestions|theaters|concert) [available] [<here>] [<when>]"
      - "[<ok>|no|no thank you] [but] (is|are) there (anything|something|anyone) else [that] [i might like|<here>|<when>|available|playing|showing|to do|happening|on|i can see|you can find]"
      - "[<ok>|no] [but] what else (is|are|do you have|have you got|can you find|can i see|could i see|is there|is playing|is showing|is on) [<here>] [<when>|playing|there|available|on offer]"
      - "[<ok>|no|no thank you] [but] [<can_you>] (find|show|suggest|recommend|search|look|search for|look for|get|try|check|see) [me] [for] (something|anything) (else|different|other)  [please] [<here>] [<when>]"
      - "[<ok>|no|no thank you] [but] [<can_you>] (find|show|suggest|recommend|search for|look for|get|give|tell|provide) [me] [about|with] (another|a different|other|some other|any other|different|more|the other) (event|<thing>|<things>|options|option|one|ones|date|dates|time|day|place|activities|things to do|choices) [please] [<here>] [<when>]"
      - "(something|anything|someone|somewhere) else"
      - "(another|a different|other) (one|event|date|time|option|day|show|movie|place|venue|game|concert|city)"
      - "[no] (none of|not any of|neither of) (them|these|those) [i like something else]"
      - "[no] i (do not|did not) (like|care for) (any of|) (them|these|those|that|this one|it|that one) [what else|show me others|find another|anything else|something different]"
      - "[<ok>] i (am not sure i like|would like|prefer|was hoping for|was looking for) (any of those|something else|something different|a different event|another one|others|other options)"
      - "(show|give) me (more|others|other options|alternatives|the next one|some more|the rest)"
      - "(what|how) about (another day|a different date|other dates|the other days|other events|the others|something else|the next one)"
      - "(next|next one|others|alternatives|more options|other options|any others|any alternatives)"
    after:
      confirmation_request:
        - "(is there|are there|do you have|have you got) (anything|something|any seats|seats|other seats) (cheaper|closer|better|further forward|less expensive|nearer|else)"
      offer:
        - "[<ok>|no|no thank you] [but] [what about|how about|is there] (something|anything|an event|a <thing>|some <things>|<things>|one|any) (in {city}|<here>|on {date}|<when>|in *|like *|around {city}|at {venue}|that is *|with *|by *) [instead|please|on {date}|in {city}]"
        - "[<ok>|no] [but] [<can_you>] (find|search|look|show|check|search for|look for|try) [me] [for] [instead] [some|a|any|something|anything|event] [*|adventure|comedy|drama|horror|fantasy|baseball|basketball|soccer|football|jazz|pop|rock|country|blues] [<things>|<thing>|movie|event|instead] [in {city}|on {date}|around {city}|<when>|around *|at {venue}]"
        - "[<ok>|no|actually] i (want|would prefer|prefer|like|love|would like|am looking for|am interested in|want to see|want to attend|want to find) [some|a|an|to see a] (*|comedy|drama|adventure|fantasy|horror|baseball|basketball|soccer|jazz|pop|rock|country|blues|electronica|sports|music) (event|<things>|<thing>|music|instead) [in {city}|on {date}|around {city}|<when>|in *] [instead]"
        - "(is not|are not|is|are) there [a|an|any] (*|* * game|{event}|* vs *|baseball game|concert) [on|in|around|at] [{date}|{city}|that time|{venue}] [instead]"
        - "(is there|are there) (any|anything|some|something|a) [<things>|<thing>|shows] [playing|on|happening|available] (in {city}|on {date}|<when>|in *|at a different time|at {time}|at another time|at {venue})"
        - "[no|actually] (search|look|check|try) (in|for|around|at) ({city}|* event|*|{date}|{event}|{venue}|event on {date}) [please|instead]"
        - "(no|not really) [i want|i prefer|find|search for|i like] (*|* event|* *|{event}|movie in 3d|imax show|something on {date}|event in {city}) [in {city}|on {date}|instead]"
        - "[is there|do they have] (another|a different|any other) (time|date|show|showing|day|screening|theater) [for it|for that|for the movie|for {event}]"
      answer:
        - "[<ok>|no] [but] [<can_you>] (find|search|look|show|check) [me] [for] [some|a|any|something|anything|event] [*|comedy|baseball|jazz|pop|rock|country] [<things>|<thing>|event|instead] [in {city}|on {date}|around {city}|<when>|around *]"
        - "[<ok>|no] i (want|prefer|like|am looking for|am interested in|want to search for) [some|a|an] (*|comedy|drama|baseball|basketball|jazz|pop|rock|blues) (event|<things>|<thing>|instead) [like *|in {city}|on {date}|around {city}|<when>]"
