# Small talk and what keeps a conversation going.

intents:
  help:
    description: Hear what the assistant can do
    examples: ["What can you do?", "Help"]
    when: { unknown: 120, opening: 12, question: 3, offer: 2, answer: 2, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 6, anything_else: 2 }
    templates:
      - "help [me]"
      - "i (need|want) [some|your] help"
      - "(can|could|will|would) you help [me] [out]"
      - "what [all|else|exactly] (can|could|do|are) you [able to] (do|help with|help me with|assist me with|assist with|offer|know|answer|know about|handle|do for me|understand|capable of)"
      - "what (can|could|should|may|might|do) i (ask|say|ask you|use you for|ask you about|ask you to do|tell you|ask about) [here|for|exactly|all]"
      - "(what|which) (kind|kinds|type|types|sort|sorts) of (things|questions|stuff|subjects|topics|queries|requests|commands|help|tasks|information) (can|could|may|should|do|are) (i|you) [able to] (ask|ask you|answer|ask you about|respond to|know|know about|help with|help me with|handle|give you|understand|do|have|familiar with|assist with)"
      - "(what|which) (things|questions|subjects|topics|stuff|areas|tasks|commands|skills|requests|features|services) (can|could|may|should|do|are) (i|you) [able to] (ask|ask you|answer|ask you about|respond to|know|know about|help with|help me with|handle|give you|understand|have|familiar with|versed in|offer|good at)"
      - "what are (your|the) (capabilities|skills|abilities|commands|functions|features|areas of expertise|possible questions|topics you know|things you can do|options|subjects you know|things i can ask|limits)"
      - "(tell me|let me know|i want to know|show me|explain) (what you can (do|help with|help me with|answer|assist with)|what i can (ask|say|do|ask you)|what (topics|subjects|things|questions) you (know|can answer|understand|are familiar with|know about)|your (skills|capabilities|abilities|features)|how you can help [me]|how to use this|how to use you)"
      - "what can i do (here|with you|with this)"
      - "how (does|do) (this|it|you) work"
      - "how (do|can|should) i (use|start) [this|you|it]"
      - "how (can|could|do|would|will) you (help|assist|be of help|be of use|be useful to|serve) [me]"
      - "(is there|are there) (anything|something|things|questions|certain questions|limits to what) i (can|can not|may|should) (ask|ask you)"
      - "(help|help please|options|commands|menu|instructions|manual|guide me|assist me|what now)"
      - "what (is|are) (this|you) for"
      - "(who|what) are you [exactly]"
      - "are you (able to|capable to|capable of) (help|helping|answer questions|answering questions) [me]"

  smalltalk:
    description: Chat about the assistant
    examples: ["Tell me a joke", "Are you a robot?"]
    when: { unknown: 330, opening: 12, question: 3, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 4, failed: 4, anything_else: 4 }
    templates:
      - "[<can_you>|i want|i want you to|<tell_me>] (tell|say|give|share|know|hear|crack|make|hit|think of) [me] [with] [a|some|any|the|another|one] [<good>|funny|best|favorite|silly|clean|short|new|dumb] (joke|jokes|funny story|pun|puns|one liner|riddle|funny joke) [please|about *|about (cats|dogs|horses|work|food|school|doctors|computers|*)|on *|you know|that is funny|now]"
      - "do you (know|have) (a|any|some) [<good>|funny] (joke|jokes|puns|riddles|funny stories) [about *]"
      - "i (want|need|could use|feel like) (a|some|another|to hear a|a good) [<good>|funny] (joke|jokes|laugh|good laugh) [about *]"
      - "(make|can you make) me (laugh|smile|giggle|laugh with a joke)"
      - "(say|tell me|show me|let me hear|do|i want to hear) something (funny|amusing|hilarious|humorous|that makes me laugh|to make me laugh) [about *|please]"
      - "what is (funny|a funny joke|so funny|a good joke|funny about *) [about *]"
      - "(cheer me up|entertain me|amuse me|i am sad tell me a joke|let us laugh)"
      - "[<tell_me>] how old are you [exactly|now|again|really]"
      - "[<tell_me>] (what is|tell me) your (age|birthday|date of birth|birth date|exact age|year of birth|birth year|current age|real age)"
      - "[<tell_me>] (when|what day|what year|what month|which year|on what date|at what time) (were|are) you (born|made|created|built|first turned on|turning {quantity}|developed|invented|birthed)"
      - "[<tell_me>] how (long|many years|many years old|old|many birthdays) (have|are|did|ago were|will) you (been|be|had|born|lived|existed|been alive|been around|around|been here|been running|alive|made|turn|in existence|been in existence|celebrated) [next year|this year]"
      - "(are you|you are) (young|old|older than me|younger than me|a teenager|an adult|a baby|{quantity} years old)"
      - "[<tell_me>] your age [please]"
      - "(when is|what is|tell me) your birthday"
      - "[<tell_me>] (where|what place|what country|what city|what town|which place|what location|what state|which country|what part of the world) (are|were|do|did|is) (you|your) (from|born|come from|made|built|originate|live|grow up|hail from|created|home|based|living|birthplace|raised|reside|originally from|call home|located) [from|in|at|originally|exactly|before|last]"
      - "[<tell_me>] (what is|where is|where are|tell me|what was) your (home town|hometown|birthplace|place of birth|origin|origins|home|home country|place of origin|nationality|home state|country of origin|city of origin|original location|home base|place of residence) [located]"
      - "[<tell_me>] where (you are from|you come from|you live|you were born|you grew up|you were made|you originate|your home is)"
      - "[<tell_me>] (who|what company|which company|what person|who is the person that|which people|what kind of people|what team|who all|what organization|which programmer|whose company) (made|created|built|programmed|designed|invented|developed|coded|wrote|owns|produced|trained|is behind|worked on|is responsible for|manufactured|constructed|engineered) (you|this bot|your code|your software|your program)"
      - "[<tell_me>] who (is|was|are) your (maker|creator|boss|inventor|developer|designer|programmer|owner|father|mother|manufacturer|parents|builder|originator|creators|makers)"
      - "[<tell_me>] (by whom|by who|by which company|by what company|who) (were|was) you (made|created|built|programmed|designed|developed|coded) [by]"
      - "[<tell_me>] (which company|what company|who) (do you (work for|belong to)|are you (from|owned by|made by|created by|with))"
      - "who do you work for"
      - "[<tell_me>] (what|how) (is|was|are|do|can|should|may|would|must) (your|i|you|people|they|others) [first|real|full|last|actual|given|proper|] (name|called|call you|named|refer to you|address you|nickname|go by|call yourself|name again|like to be called|like me to call you|prefer to be called|known as)"
      - "(do|does|did) (you|people|they|anyone) (have|go by|call you by|give you) (a|an|any|another|certain) (name|nickname|title|first name|last name|nicknames)"
      - "(what|which) name (do|should|can|were|did|was|have) (you|i|they|people) [give|given|use|go by|call you|have|been|to you|been given|use for you|prefer|call you by]"
      - "(tell me|say|give me|i want to know|i did not (get|catch)|i forgot|remind me of|what about) your [real|first|last|full] name"
      - "(does the (bot|assistant|computer) have a name|can i call you *|may i call you *|can i give you a name|can i know who i am talking to|who am i (talking to|speaking to|speaking with|chatting with)|introduce yourself|tell me about yourself|tell me something about you)"
      - "[<tell_me>] [if] (are|is|am|you are|i am) (you|i|this|it|talking to|speaking to|speaking with|chatting with) [really|actually|just|even] (a|an|with|to|) [real|live|actual|true] (human|bot|robot|person|machine|computer|program|human being|living being|ai|chatbot|artificial intelligence|woman|man|real or artificial|a person or a bot|a human or a computer|alive|real|living|a computer program|artificial|a live person) [or] [a|an] [bot|human|robot|machine|person|computer|ai|fake|not|artificial]"
      - "are you [really|just] a (robot|bot|machine|computer|program|human)"
      - "(are you a (bot|human|machine|person|robot|computer) or (a|an) (human|bot|person|machine|robot|real person))"
      - "(do you|can you) (prove|tell me|know|swear|confirm|admit|say) [that|if|whether] you are (a|not a|an|really a) [real] (human|bot|robot|person|machine|computer|human being|ai)"
      - "(you (sound|seem|talk|act|look) like|i (think|bet|believe|feel like|am sure) [that] you are|you are just) (a|an) [real] (robot|bot|machine|human|person|computer|ai)"
      - "(do|can|are) you (have feelings|have friends|have a family|have any pets|eat|sleep|dream|love me|like me|think|feel|happy|married|single|have a boyfriend|have hobbies|like music|have a favorite *|get tired|sing|dance|smart|intelligent|bored)"
      - "what (is|are) your (favorite|best) (movie|color|food|song|band|event|show|hobby|hobbies|*)"
      - "(sing (me|) a song|i love you|i like you|you are (smart|funny|cute|sweet|clever)|you are my friend|do you like me)"

  greet:
    description: Say hello
    examples: ["Hello"]
    when: { unknown: 130, opening: 30, question: 1, offer: 1, answer: 1, confirmation_request: 1, booking_suggestion: 1, done: 1, failed: 1, anything_else: 1 }
    templates:
      - "(hello|hey there|hello there|howdy|greetings|good (morning|afternoon|evening|day)|yo|sup|ahoy|hola|salute|welcome|hail|aloha|salutations|bonjour|hey hey|well hello|morning|evening) [there|everyone|bot|assistant|friend|my friend|again|you|ai|buddy|to you|all|computer|old friend|robot]"
      - "[hello|hey|yo|good morning] [ai] how (are|is|have|do) (you|it|things|life|everything|your day|it all) (doing|going|been|{date}|feeling|treating you|with you|do|these days|been going|for you|hanging|lately|feel) [{date}|with you|for you|these days|doing]"
      - "[hello|hey] how are you [doing|{date}|feeling|these days|my friend|right now|{date}]"
      - "[hello|hey|yo] (what is (up|new|happening with you|good|going on with you|the word)|whats up|wazzup|whassup|how goes it|how are things|how do you do|how is life|what is up with you|what have you been up to|how have you been)"
      - "(are|is) (you|everything|all) (doing|feeling|going) (well|ok|good|fine|great) [{date}|with you|for you]"
      - "(are you|you) (well|ok|good|fine|there|having a good day|around|awake|listening)"
      - "(nice|good|great|pleased|glad|happy|lovely|pleasure) to (meet|know) you"
      - "(hello|hey) (nice|good|great|glad|happy) to (see|talk to) you"
      - "(is|hello is) (anyone|anybody|someone|somebody) (there|here)"
      - "(tell me|can you tell me|i want to know) how (you are|you are doing|you have been|your day is|your day is going|you feel|things are|life is)"
      - "how (was|is) your (day|week|morning|weekend|night) [going|so far]"

  thank:
    description: Say thank you
    examples: ["Thank you"]
    when: { unknown: 110, opening: 3, question: 1, offer: 8, answer: 90, confirmation_request: 8, booking_suggestion: 6, done: 190, failed: 4, anything_else: 6 }
    templates:
      - "[ok|<good>|oh|perfect|wow] <thanks> [ai|assistant|friend|bot|all|again]"
      - "<thanks> <thanks>"
      - "i (thank you|am grateful|am thankful|am very grateful|owe you [one]|want to thank you|need to thank you|appreciate you|am much obliged|must thank you|appreciate it [very much]) [for (your help|that|everything|it|helping me)]"
      - "(that is|that was|this is|you have been|you are|it was|you were) (very|so|really|most|super|extremely) (helpful|kind|nice|useful|good|sweet|kind of you|nice of you|great)"
      - "(that is|this is|it is|that was|you are) (great|lovely|wonderful|brilliant|<good>|the best|a lifesaver|a big help|a great help|helpful|perfect) <thanks>"
      - "you are (the best|awesome|great|amazing|a lifesaver|a star|an angel|a gem|very kind|wonderful|so kind|helpful)"
      - "[you] (did|have done) (a|) (great|good|excellent|nice|awesome|fantastic|wonderful) (job|work)"
      - "(great|good|nice|excellent|awesome) (job|work|answer|help|response)"
      - "your (answer|help|response|information|assistance) (was|is|has been) (good|great|helpful|very helpful|excellent|appreciated|useful|perfect|much appreciated)"
      - "(appreciate it|appreciated|much obliged|bless you|god bless you|kudos|props|well done|gracias|merci|danke)"
      - "(thanks|thank you) [so much|a lot|very much|a bunch|a million|a ton|kindly|big time|indeed|again]"
      - "(thanks|thank you) for (your (cooperation|response|answer|answers|time|patience|kindness|efforts|quick response|good work|input|advice)|the (answer|info|information|help|response|advice|heads up|tip|reply|update)|letting me know|answering|telling me|being there|your reply)"
    after:
      done:
        - "(great|<good>|that is <good>|ok|wow|nice|fine|alright) [that was (very helpful|helpful|easy|quick)] [<thanks>]"
        - "<thanks> [and|ok] [can you|i also|i want to|could you] [also] [find|get|need|book|search] [me] [a] (restaurant|hotel|cab|taxi|car|flight|place to eat|place to stay|ride|bus|*) [* * *|there|near there|to get there|in the area|in {city}|on {date}]"
        - "(great|ok|awesome|good|perfect|alright) [now] [can you|i also|i want to|could you] [also] [find|get|need|book|search] me (a|some) (restaurant|hotel|cab|taxi|car|flight|place to eat|ride|*) [* * *|there|near there|to get there]"
        - "i (also|) (would like|want|need) to (find|book|get|rent|reserve) (a|some) (restaurant|hotel|cab|taxi|car|flight|place to eat|bus|ride|*) [* *|there|near there|to get there]"
      answer:
        - "<thanks> [ok] (can you|i also|i want to|could you|i) [also] (find|get|need|book|search|want) [me] [a] (restaurant|hotel|cab|taxi|car|flight|place to eat|place to stay|ride|*) [* * *|there|near there|to get there|in the area|on {date}]"
        - "(great|ok|awesome|good|perfect|<good>) [that was (very helpful|helpful)] <thanks>"

  goodbye:
    description: Say goodbye
    examples: ["Goodbye"]
    when: { unknown: 130, opening: 2, question: 1, offer: 4, answer: 60, confirmation_request: 3, booking_suggestion: 4, done: 300, failed: 6, anything_else: 10 }
    templates:
      - "[<thanks>|ok|well|<good>] (bye|good night|farewell|so long|see you|see ya|later|ciao|adios|cheerio|take care|ta ta|toodles|peace out|catch you later|goodbye|see you around|until next time|sayonara|laters|peace|adieu|later alligator|toodle oo|ta ta for now|bye for now|over and out) [now|for now|later|soon|again|then|friend|my friend|ai|bot|{date}|in a while|everyone|next time|around|assistant|all|buddy]"
      - "[<thanks>|ok] (have|enjoy) (a|your|the) [<good>|nice|lovely|pleasant] (day|evening|night|weekend|one|time|afternoon|rest of your day|week)"
      - "[<thanks>|ok] i (have|need|am going|must|got|have got|should) to (go|leave|run|be going|head out|be off|get going|head off|say goodbye|end this) [now|soon|ok] [bye]"
      - "i (am|will be) (off|leaving|out of here|leaving now|going now|heading out|done talking|gone|out|saying goodbye now|signing off|logging off|going to bed|going home)"
      - "(it was|it has been|was|) [really|always|so] (nice|good|great|lovely|a pleasure|pleasant|glad|fun|a delight|wonderful) (to|) (talk|talking|talking to you|chat|chatting|chatting with you|talk to you|meet you|speak with you|speaking with you|see you|meeting you|catch up with you|converse with you|speak to you|talk with you|chat with you|see you again)"
      - "(nice|good|great|lovely) (talk|chat|talking|chatting|speaking|conversation|meeting you|seeing you|talking to you|chatting with you) [bye|see you|later|take it easy|talk to you later]"
      - "(i will|we will|) (talk|speak|chat|see|catch) [to|with] you (later|soon|again|{date}|another time|again soon|some other time|around|next time)"
      - "i (had|have had) a (pleasure|good time|great time|nice time|lovely time) (talking to|chatting with|talking with) you"
      - "glad (we|i) (talked|got to talk|could chat|got to chat|spoke)"
      - "[<thanks>|ok|<good>] (that is|that will be|that was|this is|it is|that would be|that will do) (all|it|everything|enough|all for now|all for {date}|it for now|it for {date}|all i need|all i needed|all i wanted|everything i need|everything i needed|what i needed|what i wanted|all i need for now|all i need {date}|all i needed to know|it then|all then|all thank you) [for now|now|for {date}|right now|at the moment|then] [<thanks>|bye]"
      - "[<thanks>|ok|<good>] [that is all] i (do not need|will not need|need|require|do not want|want) (anything else|nothing else|any more help|nothing more|anything more|any further help|further help|more help|anything|any other help) [<thanks>|for now|right now|{date}|bye]"
      - "[<thanks>|ok] (nothing else|nothing more|i am done|we are done|i am (good|fine|all set|all good|set|good for now|all set for now|done here|finished)|all (done|good|set)) [<thanks>|now|for now|bye]"
      - "[i think] (we have|i have|you have) (everything|all) (covered|i need|i needed|we need|done|i wanted) [now|for now] [<thanks>]"
      - "[ok] (thank you bye|thank you and bye|thank you that is (all|it|everything) for {date}|hang up|end the call|end call|end this chat|close the chat|end the conversation|let us end this)"
    after:
      done:
        - "<thanks> [for (everything|all|all your help|the help|your help|your assistance)] (i am all set|good day|that will do it|that is good|that is what i wanted|that is what i needed|that does it|have a great day)"
        - "[ok|great|<good>|perfect] [<thanks>] (i am all set|that will do it|that is good|that does it|that covers it|that takes care of it|good day|that is fine|no more|that completes it) [for now] [<thanks>]"
        - "(no|no thank you|nope) (that is|that will be) (all|everything|it) [<thanks>]"
      answer:
        - "(<thanks>|<good>|ok|cool) (that is all|that will be all|that is it|that is everything|i am all set|bye|that is what i needed|that is all i needed|that is all for now)"

  repeat:
    description: Hear that again
    examples: ["Could you say that again?"]
    when: { unknown: 130, opening: 2, question: 3, offer: 3, answer: 4, confirmation_request: 3, booking_suggestion: 3, done: 3, failed: 4, anything_else: 3 }
    templates:
      - "[sorry|excuse me|pardon] [<can_you>|i want you to|i need you to|please would you|you must] (repeat|say|tell|restate|replay|rephrase|go over|run|give|state|read|speak|try|do) [me] [that|it|this|what you said|yourself|the last|the question|your answer|the last thing|your last sentence|that sentence|what you just said|the response|that by me|those words|what you have said|the last part|that last thing] [one more time|again|once more|once again|another time|over|over again|one more|a second time|slower|by me again|for me|back] [please]"
      - "[<can_you>] (repeat|restate|replay|rephrase) [please|that|it|this|the last thing [you said]|what you (just|) said|yourself|your last (response|message|answer|sentence|question)|the (question|answer|information|last one|previous one)] [please|again|one more time|for me|once more]"
      - "i (want|need|would love|must ask you|must have) [you] to (repeat|hear|have|say) [that|it|this|what you said|yourself|the last thing|your last words|the last sentence|that (said|spoken|repeated)] [again|one more time|once more|repeated|said again]"
      - "i want (that|it|this) (repeated|again|said again|one more time)"
      - "[sorry|pardon|excuse me] i (did not|could not|do not think i|can not|did not quite|just did not|do not) (hear|catch|get|understand|follow|quite hear|quite catch|quite get) [you|that|it|what you said|this|what you just said|all of that|the last part|what you mean] [clearly|right|the first time|properly] [can you repeat|say it again|please repeat|can you repeat that|could you say that again|can you say it again|repeat please|again]"
      - "(what|huh|pardon|pardon me|excuse me|sorry|say what|come again|again|once more|one more time|what was that|what did you say|say again|i beg your pardon|beg your pardon|sorry what|eh|repeat|repeat please|what is that|say that again|tell me again) [please|again]"
      - "(what|sorry what|and what) (was|is) (that|the last thing|it|the question|your last message|that last part|that again) [you said|you just said|again|please]"
      - "what (did|do|was it) you (just|) (say|said|ask|tell me|mean)"
      - "i (missed|lost) (that|it|what you said|you|the last part|what you just said|the end)"
      - "[let us|can we|let me] (try|hear|do|have|go|go over|start|go through) (that|it|this|it all|what you said) (again|one more time|once more|over again|one more time again|from the start)"
      - "(go back|go back a step|back up a bit|could you go over that|run that by me again|say that one more time|tell it to me again|read that back|read it back to me)"
      - "let me hear (that|it|the last thing) (again|one more time|once more)"

  abort:
    description: Drop what is going on
    examples: ["Never mind", "Stop"]
    when: { unknown: 130, opening: 2, question: 5, offer: 4, answer: 3, confirmation_request: 8, booking_suggestion: 6, done: 3, failed: 6, anything_else: 2 }
    templates:
      - "[oh|sorry|no|that is more than i expected|that is too much] (i|we) will (leave it|pass|give it a miss) [then|for now] [thanks|thank you]"
      - "[oh] [right|sorry] (i|we) already have (those|them|these) [thanks]"
      - "[no|actually|just|ok|please|oops|sorry|wait] (stop|abort|quit|exit|reset|halt|end|terminate|discontinue|undo|cease|hold on|freeze|scratch) [it|that|this|now|please|everything|right now|immediately|already|talking|there|doing that|what you are doing|all of it]"
      - "[no|actually|just|ok|oops] cancel [that|this|it|please|everything|that last (command|request|task|one|input|action)|the (command|request|process|current task|task|action|last thing i said|last request|input|last one)|what you are doing|my last request|your current task]"
      - "[no|actually|oh] (forget|leave|drop|scrap|ignore|disregard|scratch|abandon) [about] (it|that|this|everything|what i said|the whole thing|my last message|the last thing|what i just said|my request) [i do not need it|please]"
      - "[no|oh|ok|actually] (never mind|nevermind|nvm|do not bother|do not worry about it|let it go|let it be|never mind that)"
      - "[<can_you>|i want you to|i need you to|you can|you need to|you should] [please] (stop|abort|cancel|quit|end|halt|terminate|abandon|cease|drop|pause|kill) [what you are doing|doing that|that|it|the process|the program|the task|the current task|the current action|this|talking|running|everything|the job|your task|what you were doing|now|what i asked|the last command|the last thing] [now|please]"
      - "(start|begin) (over|again|afresh|from scratch|from the beginning)"
      - "[sorry|actually|stop|oops] (i|i have) (changed|have changed|just changed) my mind [stop|cancel that|forget it|about that|never mind]"
      - "i [actually] (do not|no longer|do not really) (want|need) (this|that|it) [anymore|any more|done|now] [stop|cancel it|forget it|abort|never mind|cancel]"
      - "(shut up|be quiet|quiet|silence|hush|shh|enough|that is enough|mute|zip it|stop talking|no more talking|shush|be silent) [now|please|already]"
      - "(forget it|stop it|cancel it|leave it|never mind it|do not talk anymore|stop this now)"
      - "(let us|i want to) (stop|leave it|drop this|forget this|start over) [here|now]"
      - "(reverse|undo|take back) (that|it|the last thing|what i said|my last request)"
      - "that was (a mistake|an error|an accident|not what i meant) [cancel it|stop|undo that|forget it]"
