# Answers to what the assistant asked or proposed.

intents:
  affirm:
    description: Say yes to what was read back
    examples: ["Yes, please"]
    when: { unknown: 110, opening: 4, question: 3, offer: 300, answer: 125, confirmation_request: 180, booking_suggestion: 92, done: 8, failed: 10, anything_else: 6 }
    templates:
      - "yes [please|thank you|sure|yes|indeed|ok|definitely|correct|it is|that is it|i do|of course|sir|exactly|you are|that is right|i am|i would|go ahead|absolutely|i will|it does|they are|certainly] [<thanks>]"
      - "(oh|well|ok|hell|why|uh|heck) (yes|sure)"
      - "yes (book|do|confirm|reserve|buy|get|purchase|take) [it|them|that|those|me those|the ticket] [please|now|for me]"
      - "yes (that|it|this|everything|all) (is|seems|sounds|looks|would be|will be|all sounds|works) (correct|right|fine|<good>|ok|true|accurate|good to me|great to me|exact|what i want|for me)"
      - "yes cancel [it|that|my|the] [booking|ticket]"
      - "[ok] (sure|correct|right|exactly|confirm|confirmed|agreed|perfect|fine|deal|absolutely|definitely|certainly|of course|indeed|affirmative|totally|positive|surely|exactly right|precisely|naturally|by all means|you got it|you bet|sure thing|absolutely yes|without a doubt|no doubt|true|very true|ok|cool|roger|right on|true that|bingo|obviously|100 percent|why not|gladly) [please|it is|that is right|that is true|i agree|go ahead|that is correct]"
      - "[ok|yes] go (ahead|on|for it) [please|and (book|buy|reserve|confirm|get|purchase) (it|them|the ticket|that|those)]"
      - "ok (book|do|buy|reserve|confirm) (it|them|that)"
      - "[<can_you>|please] (do|book|confirm|reserve|buy|purchase) (it|them|that|so|this) [please|now|for me]"
      - "[yes|ok|well|oh] (that|it|this|everything|they|all of that|that all|which) (sounds|looks|is|seems|works|would be|will be|will work|works out|would work|could work|should work|all sounds|does sound|will do|is just|feels|appears|might work) [like|just|absolutely|quite|really|very|pretty|all|a] (good|right|fine|perfect|correct|great|ok|<good>|for me|good to me|great to me|fine by me|nice|what i want|a plan|a good plan|true|interesting|like fun|the one|what i am looking for|well|alright|suitable|good enough|exactly what i want|good for me|fun|a good idea|great thank you) [to me|for me|with me] [<thanks>]"
      - "sounds (good|great|perfect|fine|right|nice|interesting|awesome|like a plan|like fun|about right|correct|<good>) [to me|thank you|enough]"
      - "(i confirm|i agree|works for me|that works|that works for me|it works|fine with me|ok with me|ok by me|that will work|that would work|that could work|that does it|looks good|seems good|good choice|great choice|good idea)"
      - "(that|it|this) (is|would be|will be|appears|seems) [totally|definitely|absolutely|very|completely|actually|certainly|100 percent] (true|accurate|correct|right|a fact|the truth|the case|valid|a yes|affirmative|how it is|a yes from me|so)"
      - "(what you said|that statement|the statement|what you just said|your statement|all of that|the information|the answer) (is|was) (true|correct|right|accurate|yes|affirmative|a yes|the truth)"
      - "(the|my) answer [to that] (is|would be) (yes|affirmative|a yes)"
      - "i (agree|concur|believe so|think so|guess so|suppose so|approve|say yes|vote yes|accept|am sure|can confirm it|would say yes|have to say yes|am certain|do|agree with (you|that|what you said)|think that is true|believe that is right|think it is true|think yes)"
      - "(y|yup|yes yes|yessir|mhm|yass|okie dokie|si|oui|ja)"
      - "[yes|ok] i (like|love|want|will take|choose|would like|am fine with|am good with|am happy with|am ok with|do want|really like|would love|think i will take|will go with|would go with) (it|that|this|them|that one|this one|it very much|those|the sound of it|the sound of that|the first one|{choice}|that option)"
    after:
      offer:
        - "[<ok>|thank you|yes] ({event}|*|* *|the first one|{choice}|that one|{time}|* at {time}|* at *|{venue}) (sounds|looks|seems|is|works|will work|would be|will do|seems like|would work) [<good>|good|great|perfect|fine|like a good movie|like a good choice|interesting] [to me|for me|as a good movie] [please|<thanks>]"
        - "[<ok>|yes] [i think] i (want|like|will watch|will go with|would like|will see|choose|would choose|will take|want to see|would like to see|would like to watch|love|am interested in|pick|will pick|go for|would prefer) (to see|to watch|) ({event}|*|* *|the first one|{choice}|that one|{time}|it|that)"
        - "(<good>|that is <good>|ok|sounds good|yes|sounds great|that works|great) [can you|please|could you|i want to|i also|now|but first|and] [also] (check|find|add|put|get|book|play|tell|look) [me] [my|a|it|this|to|the|some] [balance|account|bank|calendar|restaurant|cab|hotel|song|music|*] [* * *|to my calendar|please|there|first|in my checking account]"
        - "(can|could|will|please) you (add|put) (it|this|that|*) [event] (on|to|in) my calendar [at *|for {date}|* *]"
        - "(that one is for me|that one it is|let us take that one|that is the one for us)"
        - "i (also|) (want|need) (a|to) (cab|ride|taxi|restaurant|hotel|book *|listen to *|car|flight) [to|there|* *|at *]"
        - "[<ok>] [that is] (<good>|interesting|ok|fine|alright|great choice|just right|what i want|awesome|exactly what i was looking for|ideal|good enough)"
        - "[<ok>] [that is|that sounds|this is|it is] (<good>|good|what i want|what i need|fine) [<thanks>] (that is|that will be|that was|that would be) (all|it|everything|all i need|all i needed|all for now|everything i need|all i wanted) [for now|<thanks>|for {date}|bye]"
        - "[<thanks>] that (is|will be|was) (all|it|everything|all i need|all for now) [for {date}|<thanks>]"
        - "[<ok>] (<good>|that is <good>|sounds good|works for me|that works) <thanks>"
        - "[that is|that would be|it is] (<good>|really <good>|very <good>) i do not need (anything else|anything more|anything) [<thanks>]"
        - "({event}|*|* *) is the [movie|one|event|show] i (want to|would like to) (see|watch|go to)"
        - "that (one|is a <good> (option|choice|one|pick)|would be a <good> (option|choice))"
        - "[oh] i (love|like) (them|it|that|her|him|those) [i might go|that is <good>|very much|a lot]"
      answer:
        - "[<ok>] [that is] (<good>|interesting|ok|fine|alright|great choice|just right|awesome|ideal|good enough|works|good to know) [that works [fine|for me]|sounds good|i like it]"
        - "(<good>|that is <good>|ok|sounds good|yes|sounds great|that works|excellent|cool) [can you|please|could you|i want to|i also|now|but first|i would next like to|next] [also] (check|find|add|put|get|book|play|tell|hear|look|need) [me] [my|a|it|this|to|the|some] [balance|account|bank|calendar|restaurant|cab|hotel|song|music|*] [* * *|to my calendar|please|there|first|in my checking account]"
        - "[that is|that sounds|this is|it is|sounds] (<good>|good|what i want|fine|the one) [<thanks>] (that is|that will be|that was|that would be) (all|it|everything|all i need|all i needed|all for now|everything i need|all i wanted|all i needed to know) [for now|<thanks>|for {date}]"
        - "[<ok>] [i think] (that|it|this|which) (is|works|sounds|will|would) (<good>|good|perfect|fine|ok|be fine|be great|work|be good|good to me|great to me|what i need|for me)"
      booking_suggestion:
        - "[yes|ok|sure] [i want|i need|give me|make it|get me|for] {quantity} [ticket|seats|people] [please|for {event}|for {date}]"
        - "[yes|ok|sure|yes please] [<can_you>|please|i want to|i would like to|go ahead and] (get|buy|book|purchase|reserve|make) [me] [{quantity}|some|the|those|event|a] (ticket|reservation|booking|seats|it|purchase) [for me|please|for {date}|for {event}|for {quantity} people]"
        - "(yes|sure|ok) [i would|i do|i very much would|that would be <good>|please do|do it|please get {quantity} ticket|please|i want that|let us do that|let us do it] [for {date}|on {date}|<thanks>]"
        - "(that|it) (would|will|sounds) [be] (<good>|good|great|perfect|nice|lovely)"
        - "please (do|do that|go ahead|do so|buy them|book it)"
      confirmation_request:
        - "(yes|ok|correct|right|that is right|perfect|great|<good>|sounds good|that is correct|exactly|awesome) [that is it|that is all|you got it|{quantity} ticket|for {date}|i want {quantity} ticket|in {city}|book it|please book|that works [for me]|thank you] [<thanks>]"
        - "[yes] (that|it|this|everything|all|that information|all the details) (is|looks|sounds|would be|seems|are|will) (correct|right|good|fine|perfect|great|<good>|accurate|ok|it|be fine|do|just fine|work|in order) [to me|for me|<thanks>|book it|go ahead|please proceed]"
        - "[yes|ok] (proceed|continue|go on|finalize it|please proceed|complete the booking|complete the purchase|place the order|confirm the booking|carry on|make the booking|finish it)"

  deny:
    description: Say no to what was read back
    examples: ["No, thanks"]
    when: { unknown: 110, opening: 2, question: 4, offer: 12, answer: 12, confirmation_request: 88, booking_suggestion: 170, done: 12, failed: 80, anything_else: 115 }
    templates:
      - "no [thank you|no|sir|please|way|not really|not at all|never|i do not|it is not|i would not|never mind that one|not that] [<thanks>]"
      - "no (do not|not) [book|do|cancel|buy] [it|that|them]"
      - "no (that|this|it) (is|was|seems) (wrong|not right|not correct|incorrect|false|not it|not true|inaccurate|a mistake|not what i (want|said|meant))"
      - "(do not|not) (book|do|want|cancel|buy|confirm) (it|that|them|this)"
      - "i (do not|would not|will not) (want|say|mean|agree|think so|believe so|need any|want any|want one) [that|them|to|ticket|any ticket|those]"
      - "i did not (want|say|mean|agree to|order|ask for) [it|that|them|this|those|any ticket]"
      - "(not now|not yet|not really|rather not|i would rather not|not at all|not that one|not {date}|no way|never|absolutely not|of course not|certainly not|definitely not|negative|nada|no no|no not|hell no|heck no|i think not|i am afraid not|not a chance|by no means|no can do|nuh uh|not exactly|not quite|no sir|no siree|under no circumstances|not in the least|no ma'am|nein|non|out of the question|forget about that one)"
      - "(that|this|it|that one) (is|would be|seems|was|turns out to be|sounds|appears) [totally|definitely|completely|actually|certainly|absolutely|simply|just] (wrong|incorrect|not right|not correct|not what i want|false|untrue|not true|a no|not the case|inaccurate|not accurate|a negative|a lie|not it|not the truth|not so|mistaken|no good|terrible)"
      - "(what you said|the information|the statement|that statement|your answer|that information|the answer) (is|was) (wrong|false|incorrect|not right|not true|no|a no|not correct)"
      - "i (think|believe|say|would say|am sure|am afraid|feel|guess|must say|have to say|am certain) [that] (that|it|this) (is|was|would be) [definitely|] (wrong|false|not true|incorrect|a no|not right|not the case|untrue)"
      - "i (say|must say|have to say|would say|will say|vote|am saying|think) no [to that|to this|to that question]"
      - "(the|my) answer [to that] (is|would be) [definitely] (no|negative|a no)"
      - "(that|it) (is|would be|will be) (a no|no) [from me|for me]"
      - "keep (it|them|my booking|my ticket)"
      - "no keep (it|them|my booking|my ticket)"
      - "(n|nope nope|nah man|not me|that is not (it|me|mine)|neither|not this time|not this one|you are (wrong|mistaken)|you got it wrong)"
      - "it (is not|does not seem|seems not|was not) [so|true|right|the case|like that|me|it|that]"
      - "i (disagree|object|do not agree|refuse|decline|do not accept) [with that|with you|it]"
    after:
      booking_suggestion:
        - "[no|nope|no thank you] (not now|not right now|not yet|not at the moment|not at this time|not just yet|not {date}|maybe later|later|i will do (it|that) later|perhaps later|i will let you know later|some other time|maybe another time|i will think about it|leave that for later|not quite ready|not this time|i am not ready [to (buy|purchase|book) [yet|now]]) [<thanks>|that is all|that would be all]"
        - "no [i do not (need|want) [any] ticket [now|yet|right now]|i am good|i am fine|that is ok|it is ok|that is all|that will be all|i do not|not for now] [<thanks>]"
        - "(no|not now|not right now|no thank you) [can you|i want to|i want|i need|could you|just|please|but|will you|help me] [first|also|instead] (find|check|make|add|play|look|book|search|get|help) [me|my|it|to] [a|some|the] [restaurant|cab|hotel|song|songs|reservation|calendar|bank account|balance|*] [* * *|to my calendar|there|going there|around there|instead]"
        - "i do not want (any|it|ticket|them|to buy|to book) [now|yet|right now] [but|can you] [* * *]"
        - "(let us|i will|we can) (leave|do|save|keep) (that|it|this) (for|) (later|another time|another day)"
        - "(maybe|perhaps) (later|another time|{date}|some other time|not)"
      anything_else:
        - "no [that is|that will be|that was|that would be|i think that is|it is] [all|it|everything|all for now|all i need|all i needed|fine|ok|good] [for now|now|{date}|then|at the moment] [<thanks>]"
        - "(no|nope|nah) [<thanks>] [that is all|that is it|i am good|i am fine|i am all set|all good|bye|have a (good|great) day|nothing else|i have everything i need|you have been very helpful|i am done|not right now|not now|that will be all|take care|i do not need anything else]"
        - "[no] (nothing else|nothing|nothing more|not right now|not now|not at the moment|i am good|i am fine|i am all set|i am done|all set|that is all|that is it|that will be all|that is everything|that is all i need|i have everything i need|i think that is it) [<thanks>|for now|bye|right now]"
        - "<thanks> [that is all|that will be all|bye|you have been (very|so) helpful|have a (good|nice|great) day|that is it|i am good|that is all i needed|that is everything]"
        - "(what a great help you are|this was easy|this was effortless|you have been a great help|you did great) [<thanks>]"
      confirmation_request:
        - "(no|nope|actually|wait|oh|sorry) [make|change|i want|i need|i said|i only need|i only want|just|it should be|that should be|can you make|could you change|let us make|i meant|i would like|please make|please change] [it|that|the date|the number|this] [to|for|only|be|on] ({quantity} ticket|{quantity}|{date}|{city}|{event}|{quantity} people|{time}|{section}|{seat}|*) [please|instead|ticket|not {quantity}|for {date}|in {city}]"
        - "[no] (i|we) (only|just|actually|really) (want|need|said|asked for|would like) {quantity} [ticket|seats]"
        - "(make|change) (it|that|the date|the number of ticket) (to|for|{quantity}) [{quantity}|{date}|{city}] [ticket] [please|instead]"
        - "(actually|no|wait) (that|it) (is|should be|needs to be) (wrong|{date}|{quantity}|{quantity} ticket|in {city}|on {date}|for {date})"
        - "no [for|on|in] ({date}|{city}|{event}|{quantity} ticket) [please|instead|not {date}]"
        - "(no|sorry|oh|actually) [i want to|i want|i would rather|can you|i changed my mind and want] (reserve|book|buy|go|have|get|do|see) [it|them|{quantity} ticket|{event}] (for {date}|on {date}|in {city}|instead|for {quantity} people)"
        - "i (want|need) {quantity} ticket"
        - "[sorry|oh|my * wants to come|i will bring a friend] [can you|please|can i] (get|buy|purchase|reserve|book) {quantity} [ticket] [instead|please]"
      failed:
        - "(no|no thank you|not now|that is ok|never mind then|that is fine|it is ok|no problem) [that is all|leave it|i am good|not right now|bye] [<thanks>]"

  unsure:
    description: Neither yes nor no
    examples: ["I don't know"]
    when: { unknown: 130, opening: 2, question: 8, offer: 5, answer: 3, confirmation_request: 5, booking_suggestion: 5, done: 1, failed: 3, anything_else: 2 }
    templates:
      - "[sorry|honestly|oh|well] i (do not|really do not|just do not|do not really|honestly do not) know [that|it|the answer|for sure|yet|really|about that|anything about that|which|the answer to that|if it is|either] [sorry]"
      - "[sorry] i am not (sure|certain|quite sure|too sure|really sure|confident|positive|completely sure) [about (that|it|this)|yet|which [one]|of that|how to answer|what to say|what the answer is|right now|which it is|how to respond]"
      - "[sorry] i am (not sure|unsure|undecided|uncertain|clueless|not certain|not quite sure|really not sure|not confident|torn|in two minds|on the fence|not too sure|in doubt|confused|not positive|at a loss|doubtful|not completely sure) [about (that|it|this)|yet|which [one]|really|of that|on that|how to answer|what to say|what the answer is|right now|which it is|how to respond]"
      - "(maybe|perhaps|possibly|could be|might be|it depends|depends|who knows|beats me|no idea|not sure|no clue|dunno|hard to say|difficult to say|hard to tell|i guess|either|both|whatever|any|either one|either way|can not say|can not tell|don't know|search me|your guess is as good as mine|not certain|maybe so|maybe not|it might be|it is possible|possibly yes|possibly not|potentially|who can say|god knows|kind of|sort of|yes and no|so so) [sorry|maybe|really|i guess|yes maybe no|or not|is my answer]"
      - "i (have|have got|have not|do not have|have not got) [absolutely] (no idea|no clue|a clue|not a clue|any idea|no earthly idea|no knowledge of that|an answer|an answer for that|that information|no information|the faintest idea|the foggiest|no opinion|no preference|doubts|my doubts|no answer to that|doubts about (my *|it|that|*))"
      - "i have doubts about (*|my *|the *|it|the date|my dates)"
      - "i (can not|could not|am unable to|am not able to) (say|tell|decide|answer|answer that|answer yes or no|tell you|choose|be sure|be certain|make up my mind|give you an answer|say for sure|say yes or no|answer that question) [right now|yet|for sure|now|at the moment|at this time]"
      - "i (will|need to|have to|must|am going to|would have to) (think|think about it|have to think about it|think it over|see|decide later|know later|get back to you|sleep on it|check first|think on that|consider it|ask my *)"
      - "(it|that|this) (could|might|may|can) be [a] (either|both|possible|true or false|yes or no|one or the other|either one|maybe|either of them|true|so|right|anything) [one|i guess|i think|or not|or the other]"
      - "i (think|guess|am thinking|suppose|feel|am sure) [that|maybe] (it|that) (could|might|may) be (either|both|either one|one or the other|possible)"
      - "i (do not mind|do not care|do not have a preference|am easy|am open|am flexible|am open to anything) [either way|which|really]"
      - "(either|any|both|either one|any of them|one or the other) (is|are|would be|would|could) (fine|ok|good|work|works|do|possible|a choice)"
      - "(let me|i want to) (think|see|think about it|sleep on it|check) [first|for a moment]"
      - "(maybe|perhaps) (one|yes|it is) maybe (the other|no|it is not)"
      - "what do you think"

  inform:
    description: Answer a question or correct something
    examples: ["Make it three", "On Friday"]
    when: { unknown: 40, opening: 6, question: 900, offer: 8, answer: 8, confirmation_request: 14, booking_suggestion: 8, done: 1, failed: 10, anything_else: 4 }
    templates:
      - "[no] ({event}|{quantity}|{date}|{seat}|{section}|{choice}|{time}|{money}) [please]"
      - "[but] (that|it) is (over|more than) {money} [though]"
      - "[no|ok|yes] [on|for|at|in] ({date}|{time}|{date} {time}|{date} at {time}) [please|would be <good>|works|is fine|works for me]"
      - "[no] [in|at] ({city}|{venue}) [please]"
      - "[no] [i mean] {event} [on] {date}"
      - "[no] [make] [it] [for] {quantity} [people|of us|persons] [please|instead]"
      - "[no] make it {quantity} (ticket|seats)"
      - "[no|actually] (make|change) [it|that] [to] {quantity} (ticket|people|seats)"
      - "(no|actually|instead) {quantity} (ticket|seats) [instead|please]"
      - "[no] [make|change] [it|that] [to|for] {date}"
      - "[no] [make|change] [it] [to] {seat}"
      - "[no] [make|change] [it] [to] {section}"
      - "[no] [make|change] [it] [to] {event}"
      - "[no] (i mean|i meant|rather|i prefer) ({event}|{quantity}|{date}|{seat}|{section}|{city}|{venue}|{choice}|{time})"
      - "(what|how) about ({event}|{quantity}|{date}|{seat}|{section}|{city}|{venue}|{choice}|{time})"
      - "(what|how) about {quantity} (ticket|seats)"
      - "[there] (are|is|will be) {quantity} [of] [us|people]"
      - "we are {quantity}"
      - "{section} {quantity} [ticket]"
      - "[rather|better|no] (in|for|to|on) [the] {section} [please|instead|then]"
      - "(sit|sitting) [in] {section}"
      - "and [on|for|in|at] ({date}|{city}|{venue}|{time}|{section}|{event}|{quantity})"
      - "in row *"
      - "[just|only] {quantity} thank you"
      - "[no|ok] (the best|the cheapest|the cheaper|the better) (ones|seats) (then|instead)"
      - "i already have (the|a|my) (voucher|code|*) {date} (is fine|works|is ok)"
    after:
      question:
        - "[well|yes|ok] (i want to|i need to|i will need to|i just want to|just|please) (buy|order|get|reserve|secure|purchase|book) [me] {quantity} [ticket|seats] [please|to the event|to it]"
        - "(find|i am looking for|i am searching for|i want|i need|i want to find|please find|is there|search for|can you see if there is|let me know of|i am interested in) (something|anything|an event|event|things to do|an activity|<thing>) (in|around|near|in and around) ({city}|*|* *|new *|new * city|the * of *)"
        - "i [really|do] (enjoy|like|love|prefer) [most|all] (music|sports|games|theater|*) (activities|event|things|shows)"
        - "i want to see what (games|sports|concerts|music|shows|*) (is|are) (happening|going on|on|playing) [around here|near me|in {city}|in *|in new * city]"
        - "[any|a|some] (concert|game|match|show|music event|sports event) (in|around|near) ({city}|*|* *|new *|new * city) [please|any day is fine]"
        - "({city}|*|* *|new *|new * city) (is the|sounds like a|would be a) [<good>|convenient] place"
        - "[yes|ok|sure|well|i guess|i think|maybe|preferably|definitely|let us say|no] [i want|i need|i would like|i prefer|i am thinking|i like|make it|for|on|in|at|around|it is|i am in|i live in|i am looking for|i want it|let us do|let us go with|we need|just|only|get me|find|find me|search|search in|i am looking at|book|i want to go] [for|on|in|at|to|a|an|the|it in|something in|event in|one in|something around] ({city}|{date}|{event}|{quantity}|{venue}|*|* *|{time}|{section}|{quantity} ticket|{city} on {date} in {city}|{quantity} ticket for {date}|{event} in {city}|{event} on {date}|{quantity} ticket in {city}|* event in {city}|* event|* concert|* game) [please|area|thank you|would be <good>|event|events|works for me|sounds good|if possible|for me]"
        - "[i am looking for|i want|i like|i prefer|i would like|i love|i enjoy|find me|something like|i am interested in|show me|any|let us go with|i want to see|i want to attend|i feel like|can you find|please find|find|check out|i want to check out] [a|an|some|to see|to see a|to attend a|to go to a|for a] (*|music|sports|concert|game|games|theater|baseball|basketball|soccer|football|jazz|rock|pop|country|blues|hip hop|electronica|comedy|drama|horror|action|romance|live music) [event|<things>|<thing>|related event|type event|kind of event|movie|match] [please|in {city}|around {city}|in *|would be <good>|on {date}|near {city}]"
        - "[the event|the date|the city|the time|the type|the category|it|the venue|the number] [i am looking for|i want|should be|would be|is|will be] (in {city}|{city}|{date}|*|on {date}|{event}|{quantity}|sports|music|around {city})"
        - "[i want|i need|book|get me|make it|just|only|for|buy|please book|can you get|we need|it will be|there will be|there are] {quantity} (ticket|people|seats|of us|persons|please|tickets please) (for me|for {event}|for {date}|in {city}|please|thank you|to {event}|and i want to go on {date}|to go to *)"
        - "[i want to go to|i would like to see|i want to see|i am thinking of|i want|for|i heard that|i really want to see|it is|i am thinking of going to|i am interested in|i would love to see|i want ticket for|i hear|i heard|i want to attend] [the|to] (*|* *|* vs *|* * *|{event}|* * game|* game|* concert) [event|game|concert|match] [in {city}|on {date}|is good|should be good|please|and i want it in {city}|in *|at {venue}|has been recommended to me]"
        - "[i am|i live|we are|i will be|i am staying|i am located|look|search|somewhere|anywhere|anything] (in|at|around|near|from|close to) [the] ({city}|*|* *) [area] [please|on {date}|for {date}]"
        - "(what is|anything|something|what movie are|find movie|is there anything|are there event) (showing|playing|going on|on|there|happening) [in|around|at] ({city}|*|* *) [on {date}]"
        - "({city}|*|* *) [they have a great * scene|would be nice|sounds good|please|area|is fine|is where i live] [on {date}]"
        - "(a|any) (* event|* show|* concert|* game|sports event|music event|event in {city}) [would be <good>|please|in {city}]"
