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
  intents: [chat/en/finding.yaml, chat/en/booking.yaml, chat/en/service.yaml, chat/en/talk.yaml, chat/en/answers.yaml, chat/en/out_of_scope.yaml, chat/en/elsewhere.yaml]

# When to act on a classification, in thousandths.
thresholds:
  accept: 500        # accept the top intent from this confidence on,
  margin: 250        # or when it is this far ahead of the second; else ask which is meant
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

# The yes that books or cancels what was read back, word for word. A message counts when it consists of
# these phrases alone and has at least one of the first three lists; any other word makes the assistant
# ask again. So a phrase must stay a yes whatever other phrase stands beside it: "yeah" and "right"
# together are none. A value, such as {quantity}, counts when it is the one that was read back.
consent:
  "yes":
    - "(yes|yep|yup|yeah|yea|yess|ye|ya|ja|y|aye|ok|okay|okey|kk|k|alright|all right|sure|sure thing|sure why not)"
    - "(of course|absolutely|definitely|certainly|indeed|exactly|precisely|correct|affirmative|agreed|deal|confirm|confirmed|gladly|by all means|most certainly|perfect|exactly right|absolutely right)"
    - "(yes|yeah|yep|yup) (i|we) (do|would|am|are)"
    - "(yes|yeah|yep|yup) (that's|thats|that is) [it|all]"
    - "(i|we) [do|can|hereby] (agree|confirm|accept|approve) [it|that|this|them|all|everything]"
    - "(confirm|approve|accept) (it|that|this|them|all|everything)"
    - "(go ahead|go ahead with it|go ahead with that|go ahead with the booking|go for it|do it|do that|do so|do this|make it so|proceed|please do|you may|you can)"
    - "(let us|let's|lets) (do it|do this|do that|go for it|go ahead|go)"
    - "[and] (that's|thats|that is|it's|it is|this is|that would be|all is|everything is|all of that is|all of it is|that all is|the details are|all details are|all of the information is) [all|just|absolutely|perfectly|totally|exactly|entirely] (right|correct|perfect|confirmed|what i want|what we want|what i need|what we need|what i wanted|what i would like|what i'd like|the one) [for me|for us]"
    - "[that|it|this|all|everything|that all|it all] (sounds|looks|seems) [all|just|absolutely|perfectly|very|really] (good|great|perfect|right|correct|fine|excellent|lovely|wonderful|ok|okay|like a plan|like a good plan) [to me|to us]"
    - "[that|it|this|which] (works|work|will work|would work|suits me|suits us|fits|works fine|works great) [perfectly|well|fine] [for me|for us|with me|with us]"
    - "(that'll|thatll|it'll) (do nicely|work|be fine|be great|be perfect) [for me|for us]"
    - "(you got it|you've got it|you are right|you're right|you are correct|you're correct|you have it right|you have it correct|permission granted)"
  booking:
    - "[i want to|we want to|i would like to|i'd like to|we'd like to|let's|lets|and|then|now] (book|buy|reserve|order|purchase|get) (it|them|that|this|those|these|the tickets|my ticket|the ticket|these tickets|those tickets|the seats|both|these seats|those seats|my tickets|my seats) [now|right now|right away|then|for me|for us]"
    - "[and|go ahead and] (book|buy|reserve|order|purchase) [now|right now|right away|away]"
    - "(i'll|we'll|ill|i will|we will|i|we) take (it|them|that|those|these|this|the tickets|the seats|these seats|those seats)"
    - "(i|we) (want|need|would like|would love) (it|them|that|those|these)"
    - "(i'd|id|we'd) (like|love) (it|them|that|those|these)"
    - "[go ahead and|now] (complete|finalize|finalise|finish|place|make|confirm) (the|my|this|that) (booking|reservation|purchase|order)"
    - "charge (it|my card|the card)"
  cancellation:
    - "(yes|yep|yeah|ok|okay|sure|go ahead and) [please] cancel"
    - "[i want to|we want to|i would like to|i'd like to] cancel (it|them|everything|it all|both|the whole booking|the booking|my booking|this booking|that booking|the reservation|my reservation|the tickets|my tickets|these tickets)"
  besides:
    - "(please|pls|plz|please and thank you|thanks|thank you|thank u|thx|ty|cheers) [so much|very much|a lot]"
    - "(fine|great|good|ideal|excellent|awesome|lovely|wonderful|brilliant|super|cool|amazing|fantastic|very good|nice)"
    - "[and] (that's|thats|that is|this is|is|that would be|that will be|everything is) [all|just|very|really] (fine|good|great|perfect|ok|okay|excellent|lovely|wonderful|alright) [for me|with me|by me|to me|for us|with us|by us]"
    - "(for me|for us|then|i am sure|i'm sure|we are sure|we're sure)"
    - "[for|the|all|both] {quantity} [tickets|ticket|seats|seat|people|of them|of us]"
    - "[for|to|on] {event}"
    - "[on|for] {date}"
