# English: common settings. The other files have the templates of the intents, by subject, and the
# replies.
#
# A template stands for one or more sentences of users:
#   (a|b)   one of these            [a|b]   one of these, or nothing
#   {slot}  a slot value            <name>  a phrase of words.yaml        *  one or two unknown words
# Case and punctuation don't matter. Typos are corrected and synonyms replaced before messages and
# templates are compared, so any synonym will do.
# The templates need not list every sentence: a model is trained on them. They should have the words
# and expressions that users choose.
# The build checks all files and reports errors with file and line.

language: en
files:
  words: chat/en/words.yaml
  lexicon: chat/en/lexicon.yaml
  replies: chat/en/replies.yaml
  intents: [chat/en/finding.yaml, chat/en/booking.yaml, chat/en/service.yaml, chat/en/explaining.yaml, chat/en/talk.yaml, chat/en/answers.yaml, chat/en/out_of_scope.yaml, chat/en/elsewhere.yaml]

# When to act on a classification, in thousandths.
thresholds:
  accept: 500        # accept the top intent from this confidence on,
  margin: 250        # or when it is this far ahead of the second; else the message is unclear
  out_of_scope: 80   # reject messages that are more likely out of scope than this
  temperature: 1000  # higher values lower the confidence

questions:
  event: "Which event would you like to see?"
  quantity: "How many tickets would you like?"
  seat: "Which seats would you like?"
  section: "Which section would you like to sit in?"
  time: "At what time?"
  money: "How much may a ticket cost?"
  date: "Which day would suit you?"
  venue: "At which venue?"
  city: "In which city?"
  choice: "Which one do you mean?"

# How dates, times and amounts are written.
formats:
  date: "{weekday} {day} {month} {year}, {time}"
  time: "{hour}:{minute}"
  decimal_mark: "."
  group_mark: ","
  months: [January, February, March, April, May, June, July, August, September, October, November, December]
  weekdays: [Monday, Tuesday, Wednesday, Thursday, Friday, Saturday, Sunday]
  money:
    EUR: "€{amount}"
    GBP: "£{amount}"
    USD: "${amount}"

# How the language is recognized: words that count for it even if other languages have them, and
# messages that ask for it, in any language.
detection_hints:
  words: [the, a, and, of, to, is, are, i, you, it, my, your, what, which, how, where, when, do, does, can, for, with, on, not, please, "yes", "no", there, any, some, have, want, would, like, this, that, me, we, us, two, three, four]
  language_requests:
    - "[please|can we|could we|can you|could you] [speak|talk|switch to|continue in|in|to] english [please]"
    - "[do you|can you] speak english [please]"
    - "(auf|in) englisch [bitte]"
    - "englisch [bitte]"
    - "[bitte] (auf englisch|englisch)"
    - "(koennen wir|koennten wir) [bitte] englisch (sprechen|reden)"
    - "(sprechen sie|sprichst du) [auch] englisch"

# Messages that only name a card to pay with. {card} is its brand, its last four digits, or both.
card_sentences:
  - "[please|no] [use|take|with|pay with|i will pay with|charge|on] [my|the] [card|credit card] [ending in|number] {card} [card] [please|instead]"
  - "[please|no] [use|take|with|pay with] [my|the] {card} (ending in|with|number) {card} [please|instead]"
  - "[please|no] [use|take|with|pay with] the one (ending in|ending with|with) {card} [please|instead]"
  - "[no] (rather|better) [with] [my|the] [card] {card}"

# The yes that books or cancels what was read back, word for word. A message counts only when it consists of
# these phrases alone; any other word makes the assistant ask again. ConsentRule says which kinds of phrase
# add up to a yes. A value, such as {quantity}, counts when it is the one that was read back.
consent:
  # means yes wherever it stands
  "yes":
    - "(yes|yep|yup|yeah|yea|yess|yeh|ye|ya|ja|y|aye|oh yes|affirmative|confirm|confirmed)"
    - "(yes|yeah|yep|yup) (i|we) (do|would|am|are)"
    - "(yes|yeah|yep|yup) [that's|thats|that is] (correct|exactly)"
    - "(yes|yeah|yep|yup) (that's|thats|that is) (it|right)"
    - "(i|we) [do|can|hereby] (agree|confirm|accept|approve) [it|that|this|them|all|everything]"
    - "(confirm|approve|accept) (it|that|this|them|all|everything)"
  # a yes to a question, but also a way to say "I heard you"
  assent:
    - "(ok|okay|okey|kk|k|okey dokey|alright|all right|sure|sure thing|sure why not|of course|absolutely|definitely|certainly|most certainly|agreed|gladly|by all means)"
    - "(go ahead|go ahead with it|go ahead with that|go for it|do it|do that|do so|do this|make it so|proceed|please do|permission granted)"
    - "(let us|let's|lets) (do it|do this|do that|go ahead)"
  # a yes to a booking as the whole message, and something else beside other words: "please correct"
  alone:
    - "(correct|deal|it's a deal|exactly|precisely|indeed|perfect|exactly right|absolutely right|you got it)"
  # agrees with a booking; at a cancellation it means "keep them"
  approval:
    - "[and] (that's|thats|that is|it's|it is|this is|all is|everything is|all of that is|all of it is|that all is|the details are|all details are|all of the information is) [just|absolutely|perfectly|totally|exactly|entirely] (right|correct|perfect|confirmed|what i want|what we want|what i need|what we need|what i wanted|what i would like|what i'd like|the one) [for me|for us]"
    - "(that's|thats|that is|it's|it is|this is) all (correct|perfect)"
    - "[that|it|this|all|everything|that all|it all|those|these|they] (sounds|looks|seems|sound|look) [all|just|absolutely|perfectly|very|really] (good|great|perfect|right|correct|fine|excellent|lovely|wonderful|ok|okay|like a plan|like a good plan) [to me|to us]"
    - "[that|it|this|which|those|these|they] (works|will work|suits me|suits us|suit me|suit us|fits|works great) [perfectly|well|fine] [for me|for us|with me|with us]"
    - "(those|these|they) work [perfectly|well|fine] [for me|for us]"
    - "(that'll|thatll|it'll) (do nicely|work|be great|be perfect) [for me|for us]"
  # names the purchase
  booking:
    - "[i want to|we want to|i would like to|we would like to|i'd like to|id like to|we'd like to|let's|lets|and|just|you can|you may|go ahead and|go on and|i'm happy to|i'm ready to] (book|buy|order|purchase|pay for) (it|them|em|that|this|those|these|both|them all|them both|the tickets|the ticket|my ticket|my tickets|our tickets|these tickets|those tickets|the seats|the seat|that seat|these seats|those seats|my seats|our seats)"
    - "[i want to|we want to|i would like to|we would like to|i'd like to|id like to|we'd like to|let's|lets|and|just|go ahead and|go on and|i'm happy to|i'm ready to|ready to] (book|buy|purchase|pay)"
    - "(i'll|we'll|ill|i will|we will|let's|lets) (take|have|book|buy|get|pay for|go with|go for) (it|them|em|that|those|these|this|both|them both|the tickets|the ticket|these tickets|those tickets|the seats|the seat|that seat|these seats|those seats)"
    - "(i'll|we'll|ill|i will|we will) (pay|book|buy) (now|right now|right away)"
    - "(i'll|we'll|i will|we will) take [the|those|these] {quantity} [tickets|ticket|seats|seat]"
    - "(i|we) (take|want|would like|would love) (them|those|these|the tickets|these tickets|those tickets|these seats|those seats)"
    - "(i|we) (want|would like) it"
    - "(i'd|id|we'd) (like|love) (it|them|those|these|the tickets|these seats|those seats)"
    - "get (them|those|these|the tickets)"
    - "[go ahead and|i|let's|lets|you can] (complete|finalize|finalise|finish|place|make|confirm) (the|my|this|that|our) (booking|purchase|order|payment)"
    - "(confirm|complete) (booking|purchase|order|payment)"
    - "(go ahead|proceed|continue) with (the|my|this|that) (booking|purchase|order|payment)"
    - "[and|go ahead and|you can|you may|just] (charge|bill) (it|me|my card|the card|that card|it to my card)"
    - "[and|go ahead and|you can|you may] (charge|pay|take) [me|my card|the] {money}"
    - "[and] (put it on my card|put them on my card|take the payment|take my money|pay it|book me in|book us in|lock them in|lock it in)"
    - "(go ahead|go ahead with it|go ahead with that|go for it|do it|proceed)"
    - "(let us|let's|lets) (do it|do this|go for it|go ahead)"
  # names the cancellation
  cancellation:
    - "(yes|yep|yeah|ok|okay|sure|go ahead and|please) cancel"
    - "cancel please"
    - "[i want to|we want to|i would like to|i'd like to|go ahead and|just|you can|and] cancel (it|them|everything|it all|them all|both|the whole booking|the booking|my booking|our booking|this booking|that booking|the order|my order|the reservation|my reservation|the tickets|my tickets|our tickets|these tickets|those tickets|the seats)"
    - "[i] confirm (the|my|this) cancellation"
    - "(go ahead|proceed) with the cancellation"
    - "cancel and refund [it|them|me]"
  thanks:
    - "(please and thank you|thanks|thank you|thank u|thx|ty|ta|cheers|many thanks) [so much|very much|a lot]"
  praise:
    - "(fine|great|good|ideal|excellent|awesome|lovely|wonderful|brilliant|super|cool|amazing|fantastic|very good|nice|perfect|all good|all correct|for me|for us)"
    - "[and] (that's|thats|that is|this is|it's|is|that would be|that will be|that'll be|everything is|those are|these are|they are|they're|the seats are|those seats are|these seats are|the price is|those will be) [all|just|very|really] (fine|good|great|perfect|ok|okay|excellent|lovely|wonderful|ideal) [for me|with me|by me|to me|for us|with us|by us]"
    - "(those|these|they) (will do|are the ones)"
  filler:
    - "(please|pls|plz|then|now|right now|right away|i am sure|i'm sure|we are sure|we're sure)"
  value:
    - "[for|the|all|both|those|these] {quantity} [tickets|ticket|seats|seat|people|of them|of us]"
    - "both [of them]"
    - "[for|to] {event}"
    - "(for|at) {money}"
    - "{money} is (fine|ok|okay)"
    - "(with|on|using) (my|that|this|the) card"
  # the day of the performance
  date:
    - "for {date}"
    - "{date} (is fine|is good|is perfect|works|works for me|works for us)"
  # the day of the performance, or the time of a verb: "book Hamlet tomorrow"
  loose_date:
    - "[for|to] {event} [on] {date}"
  # no yes, whatever else the message says
  doubt:
    - "(yeah yeah|ja ja|sure sure|ok ok|okay okay|yeah sure thanks|yeah right|now now|now then|ok now|okay now)"
  # asks for time, wherever it stands in a message
  later:
    - "(reserve|hold|keep|save|set aside|pencil in) (it|them|em|those|these|that|the seats|the tickets|my seats|our seats) (for|until|till|a|please|while|open|aside)"
    - "(reserve|hold|save) (it|them|em|those|these|that|the seats|the tickets|my seats|our seats)"
    - "(please|just|only|yes|ok) reserve"
    - "(reserve please|reserve only|reserve now|on hold|them aside|pencil)"
    - "(make|confirm|complete|just|only) (a|the|my) reservation"
    - "(book|buy|order|take|get|do|confirm|pay for) (it|them|that|this|those|these|the tickets|the seats) (later|tomorrow|tonight|next week|in a|in an|after|when|once|another time|soon)"
    - "(book|buy|pay|decide|confirm|back|you know|maybe|answer|yes|ok) (later|tomorrow|tonight|in a bit|in a minute|in an hour)"
    - "(let me|lemme|need to|have to|got to|gotta|must|i'll|i will|should|going to|can i|better) [just|first|quickly|go and] (ask|check|think|talk|speak|call|phone|text|discuss|consult|sleep|decide|confirm with|look at my|find my|get my|fetch|get back)"
    - "(give me|give us|i need|we need|just|one) [a|one|some|a few|a little|a bit more|more|five|ten] (minute|minutes|moment|sec|time|while)"
    - "(1|2|3|5|10|15|20|30|two|three|five|ten|fifteen|twenty) (minutes|mins|min)"
    - "(give me a second|just a second|one second|a second please|hang on|hold on|wait|not yet|not now|not right now|think about it|think it over|be right back|brb|bear with me)"
