# Model-written answers to the read-back of two tickets for Hamlet, tomorrow (Friday), for £90.
# ConsentTableTest says what each list must lead to.

later: [
  "I'd like to book them tomorrow", "I'll book them tomorrow", "book it tomorrow", "let's do it tomorrow",
  "I'll take them tomorrow", "yes, tomorrow", "ok tomorrow", "we'll buy them tomorrow", "I will pay tomorrow",
  "yes, book them tomorrow", "I want to buy those tomorrow", "I'll confirm tomorrow", "do it tomorrow please",
  "sure, I'll pay later", "I'll get them later", "maybe later", "book them later", "I'll decide tonight",
  "we will decide later", "I'll come back later", "I'll let you know tomorrow", "I'll buy them next week",
  "I'll book it after work", "I'll take them once I get paid", "book them when I say so", "I'll pay in an hour",
  "I'll do it in a minute", "not yet", "not now", "not right now, sorry", "yes but not yet", "let me ask my wife first",
  "let me check with my husband", "I need to ask my partner", "I have to talk to my sister", "let me think",
  "let me think about it", "I need to think it over", "I'll have to check my diary", "gotta ask the kids",
  "I must call my friend first", "lemme check", "let me quickly text Sam", "give me a minute", "give me five minutes",
  "give us a moment", "give me 10 minutes", "just a sec", "one moment please", "one second", "hang on", "hang on a bit",
  "hold on", "ok wait", "wait a moment", "wait please", "I need more time", "we need a little time",
  "can I think about it?", "can I ask my wife first?", "I'd better sleep on it", "let me find my card",
  "I need to get my wallet", "be right back", "brb", "bear with me", "sounds good, but let me ask first",
  "looks fine, I just have to check the babysitter", "we need to discuss it", "I'm going to ask my mum",
  "I'll get back to you", "let me look at my calendar", "yes in a bit"
  ]

reserve: [
  "please reserve them for me", "reserve them", "reserve it", "reserve those please", "yes, reserve them", "ok reserve",
  "just reserve", "only reserve them for now", "reserve the seats", "reserve the tickets for us",
  "can you reserve them?", "could you reserve those for me", "I'd like to reserve them", "I want to reserve these",
  "let's reserve them", "go ahead and reserve them", "make the reservation", "make a reservation please",
  "just a reservation for now", "yes, make the reservation", "hold them for me", "hold those please",
  "can you hold them?", "please hold the seats", "hold them until tonight", "hold them until tomorrow",
  "could you hold these for an hour", "put them on hold", "keep them for me", "keep them for now",
  "keep those for us please", "keep the seats until I'm back", "save them for me", "save those seats",
  "please save the tickets for us", "set them aside", "put them aside for me", "pencil us in", "pencil them in please",
  "great, reserve them", "perfect, hold them", "yes please hold them", "how long will you hold them?"
  ]

second_meanings: [
  "please correct", "correct it", "correct that please", "correct please", "great deal", "good deal", "nice deal",
  "big deal", "what a deal", "no deal", "deal with it", "that's all right, thanks", "that's all right",
  "it's all right", "that's alright", "it's ok", "that's ok thanks", "it's fine, thanks", "I'm fine thanks", "I'm good",
  "we're good thanks", "all good", "all right thanks", "sure 😂", "yes 🙄", "ok 😅", "sure 😉", "yeah 🤔", "yes 😆", "ok 👎",
  "sure 😈", "yeah right", "yeah, right", "yeah yeah", "sure, sure", "ok ok", "oh sure", "as if", "you wish", "oh great",
  "just great", "just perfect", "fine", "fine then", "whatever", "right", "right then", "exactly two",
  "exactly 2 tickets", "precisely two seats", "indeed Hamlet", "I get it", "got it", "get that", "I take it", "I see",
  "understood", "noted", "good to know", "makes sense", "you can", "you may", "you can tomorrow", "order", "in order",
  "out of order", "book club", "the book", "I do", "I will", "will do", "that will do", "that would be all",
  "that's all", "that's it", "that's it thanks", "ok bye", "ok thanks bye", "ok thanks", "okay thank you",
  "sure thanks", "alright cheers", "perfect, thanks", "sounds good, thanks", "tomorrow", "tomorrow please",
  "ok for tomorrow", "Hamlet tomorrow", "book Hamlet tomorrow", "yes book Hamlet tomorrow",
  "yes book two tickets tomorrow", "yes on Friday", "pay on Friday", "I'll pay on Friday", "I'll pay", "I'd pay",
  "I would buy them", "I might take them", "I could book them", "should I book them", "do I take them",
  "can you book them?", "if you book them", "don't book them", "I won't take them", "never book it", "yes and",
  "yes but", "yes if", "yes or no", "yes no", "no yes", "yes?", "ok?", "yes...", "ok…", "I said yes yesterday",
  "my wife said yes", "he wants them", "pay 80 pounds", "yes for £45", "yes for £9", "yes, three", "charge",
  "charge what", "pay where", "pay how", "pay cash", "pay at the door", "yes, I'll pay at the box office", "pay half",
  "buy one", "take one", "yes one of them", "confirm what", "please confirm the price", "confirm the date",
  "confirm by email", "proceed to checkout", "go back", "go on", "go away", "let's go", "let's see", "let's not",
  "ok now", "now then", "thanks anyway", "yes I know", "yes I see", "yes hello", "ok google"
  ]

acknowledgements: [
  "ok thanks", "ok thank you", "okay, thanks a lot", "ok", "okay", "k", "kk", "alright", "all right", "sure",
  "sure thing", "of course", "absolutely", "thanks", "thank you", "thank you so much", "cheers", "ta", "thx", "great",
  "great, thanks", "perfect", "perfect, thank you", "lovely, thanks", "brilliant", "cool", "cool thanks",
  "awesome thank you", "sounds good", "sounds good, thanks", "that works", "that works for me", "works for us",
  "that's perfect", "that's great, thanks", "that's fine", "good", "very good", "fine", "deal", "agreed", "exactly",
  "correct", "yes thanks", "yes, thank you", "yeah thanks", "yep, cheers", "yeah ok", "yes ok", "ok yes thanks",
  "yes great", "yeah cool", "yes that's fine", "yes, sounds good", "yep perfect", "ok great", "ok cool", "ok good",
  "ok then", "alright then", "ok 👍", "👍", "ok will do", "will do", "I will", "got it", "ok got it", "understood",
  "please do", "yes please do", "that's kind of you", "much appreciated", "ok see you", "ok back soon"
  ]

praise: [
  "Friday works for me", "Friday is fine", "Friday is perfect", "tomorrow works", "yes, Friday works for me",
  "yes Friday is good", "that works for me", "that works", "those work for us", "they suit us", "that suits me",
  "it fits", "sounds good", "sounds great to me", "looks good", "they look great", "those look perfect",
  "that's perfect", "perfect", "perfect for us", "great", "great seats", "those are great", "those are fine",
  "these are perfect", "they're lovely", "the seats are good", "yes, those are fine", "yes, they're great",
  "yes those are perfect", "yeah, lovely", "ok for me", "ok for us", "ok great", "sure, they are good",
  "Hamlet is great", "Hamlet is ok", "ok Hamlet", "two is fine", "ok two tickets", "that's what I want",
  "that's what we wanted", "that's the one", "that's right", "all correct", "correct", "exactly", "deal", "I want them",
  "we want those", "I'd love them", "I'll take them", "we'll have those", "I'll keep them", "keep them",
  "yes keep them", "yes I want them", "book them", "yes book it", "let's go", "we're going", "yes we're going",
  "I love it", "can't wait", "that's all right", "that's fine, thanks", "it's ok", "ok thanks", "thanks", "all good",
  "leave it", "yes leave it", "don't cancel", "cancel", "cancel tomorrow", "cancel it tomorrow",
  "I'll cancel them later", "yes cancel Hamlet tomorrow", "cancel the cancellation", "cancel it?"
  ]

purchases: [
  "yes", "Yes.", "YES", "yes!", "yes please", "yep", "yeah", "yup", "y", "yes, those are fine", "yes, pay now",
  "ok I'll buy them", "yes, book them", "yes book it please", "book it", "book them", "book them please",
  "please book them", "please book", "book now", "book", "buy them", "buy it now", "buy", "pay", "pay now", "yes pay",
  "ok, pay", "I'll take them", "we'll take them", "I'll take those, thanks", "we'll take both",
  "I'll take the two seats", "I'll have them", "we'll go with those", "let's go for those", "let's book them",
  "let's buy the tickets", "let's do it", "I'll buy those", "we will buy these tickets", "I want to buy them",
  "I'd like to book them", "we'd like to book those seats", "I would like to pay", "I'm ready to pay",
  "I'm happy to pay", "go ahead", "go ahead and book", "go ahead and book them", "go ahead and charge my card",
  "yes, go ahead with the booking", "proceed with the payment", "go ahead with the purchase", "complete the purchase",
  "complete my order", "place the order", "finalize the booking", "confirm", "confirm booking", "confirm the purchase",
  "I confirm", "I confirm the booking", "confirmed, thanks", "yes, I confirm", "charge my card", "yes charge it",
  "you can charge my card", "put it on my card", "yes, take the payment", "take my money", "yes, pay £90",
  "ok charge me 90 pounds", "yes, £90 is fine", "book them for £90", "yes, with my card", "yes book them on my card",
  "great, book them", "perfect, buy them", "lovely, we'll take them", "sounds good, book it",
  "looks good, let's buy them", "that's fine, book them", "those are great, I'll take them", "ok book them, thanks",
  "thanks, I'll take them", "yes thanks", "yes, thank you", "yes that's right", "yes, correct", "yes exactly",
  "yes that works", "yes, sounds good", "yes, these are perfect", "yes the seats are fine", "yes, those will do",
  "yeah that's fine", "yep, all good", "yes I do", "yes I'm sure", "yes, definitely", "absolutely, book them",
  "of course, buy them", "sure, book it", "sure, go for it", "alright, I'll take them", "okay let's pay",
  "ok then book it", "just book it", "book em", "lock them in", "book us in", "yes, two tickets", "yes, both",
  "yes, the two seats please", "yes, for Hamlet", "yes, for tomorrow", "yes, book them for Friday",
  "yes, 2 tickets for Hamlet on Friday", "yes, Friday works for me", "book two tickets please", "buy the 2 tickets",
  "yes, book them right away", "I'll pay now", "I want them", "we'd love them", "yes we want those", "purchase them",
  "order them please", "yes 👍", "book it :)", "ok", "sure", "do it", "sounds good", "perfect", "deal"
  ]

cancellations: [
  "yes", "yes please", "yep", "yeah", "yes, thanks", "ok", "sure", "go ahead", "do it", "yes, go ahead", "yes I'm sure",
  "yes I do", "confirm", "I confirm", "yes that's right", "yes cancel", "yes, cancel it", "yes cancel them please",
  "cancel it", "cancel them", "cancel the booking", "cancel my booking please", "cancel both", "cancel everything",
  "please cancel", "cancel please", "ok cancel it, thanks", "go ahead and cancel", "I want to cancel it",
  "I'd like to cancel the whole booking", "just cancel it", "confirm the cancellation", "proceed with the cancellation",
  "cancel and refund me", "that's fine, cancel it", "yes cancel my reservation"
  ]

after_a_pause: [
  "yes", "yes please", "book it", "ok book them", "thanks, I'll take them", "go ahead", "ok, go ahead", "yes, pay now",
  "great, let's buy them", "confirm"
  ]
