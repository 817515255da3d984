# The words of slot values: quantities, seats, dates and times.

quantities:
  numbers: { a: 1, an: 1, one: 1, two: 2, three: 3, four: 4, five: 5, six: 6, seven: 7, eight: 8, nine: 9, ten: 10, eleven: 11, twelve: 12, a couple: 2, couple: 2, a couple of: 2, a pair: 2, a pair of: 2, a dozen: 12, single: 1, a single: 1, both: 2, both of us: 2, just me: 1, just the one: 1, only the one: 1, me and her: 2, me and him: 2, only me: 1, twenty: 20, twenty five: 25, thirty: 30, thirty five: 35, forty: 40, forty five: 45, fifty: 50, sixty: 60, seventy: 70, eighty: 80, ninety: 90, hundred: 100, a hundred: 100, one hundred: 100, two hundred: 200, just myself: 1, by myself: 1, on my own: 1, two couples: 4, 2 couples: 4, three couples: 6, 3 couples: 6, half a dozen: 6, x2: 2, x3: 3, x4: 4, 2x: 2, 3x: 3, 4x: 4, zwei: 2, drei: 3, vier: 4 }
  # numbers only before a word for tickets, or at the end after one of leads
  weak_numbers: [a, an, one, single, a single, couple, both]
  leads: [for, only, it, to, need, want, just]
  ticket_words: [ticket, tickets, seat, seats, place, places, person, people, adult, adults, spot, spots, aisle, cheap]
  ticket_nouns: [ticket, tickets, seat, seats, place, places, spot, spots]
  ordinals: { first: 1, second: 2, third: 3, fourth: 4, fifth: 5, sixth: 6, seventh: 7, eighth: 8, ninth: 9, tenth: 10, eleventh: 11, twelfth: 12, thirteenth: 13, fourteenth: 14, fifteenth: 15, sixteenth: 16, seventeenth: 17, eighteenth: 18, nineteenth: 19, twentieth: 20, thirtieth: 30, 1st: 1, 2nd: 2, 3rd: 3, 4th: 4, 5th: 5 }
  last: [last, latter, later]
  ordinal_tails: [one, option, booking, event, choice]
  more: [more, extra, additional, add, another, plus]
  less: [less, fewer, remove, drop]
  first: [earlier, former]
  choice_leads: [number, option]
  choice_ends: [please, for, sounds, looks, then, cost, start, show, play]
  event_leads: [for]
  age_leads: [aged, age, ages, turns, turning, she's, he's, who is, she is, he is, they are, they're, who are]
  units: [year, years, yo, months, minutes, hours]

people:
  counts: { i: 1, me: 1, myself: 1, adult: 1, adults: 0, child: 1, children: 0, kid: 1, kids: 0, baby: 1, toddler: 1, teenager: 1, teenagers: 0, student: 1, students: 0, senior: 1, seniors: 0, pensioner: 1, pensioners: 0, wife: 1, husband: 1, partner: 1, girlfriend: 1, boyfriend: 1, friend: 1, friends: 0, mother: 1, father: 1, mum: 1, mom: 1, dad: 1, parents: 2, brother: 1, brothers: 0, sister: 1, sisters: 0, son: 1, sons: 0, daughter: 1, daughters: 0, aunt: 1, uncle: 1, cousin: 1, grandma: 1, grandmother: 1, grandpa: 1, grandfather: 1, grandparents: 2, colleague: 1, colleagues: 0, neighbour: 1, neighbor: 1, guest: 1, guests: 0, twins: 2, boy: 1, boys: 0, girl: 1, girls: 0, niece: 1, nephew: 1, grandson: 1, granddaughter: 1, grandchildren: 0, grandkids: 0, mate: 1, mates: 0, teens: 0, ups: 0, grownups: 0, fiance: 1, fiancee: 1, companion: 1, carer: 1, family: 0, seat next to it: 1, nan: 1, granny: 1 }
  leads: [my, our, his, her, their, for]
  joiners: [and, plus, with]
  # beside such a word these change the number of tickets
  joining: [is coming, are coming, coming too, comes too, coming along, is joining, also coming, wants to come, coming as well]
  leaving: [can't come, cannot come, isn't coming, not coming, can't make it, can't join]
  adjectives: [best, little, small, young, younger, older, old, elderly, big, other, good, grown]
  spaces: [wheelchair space, wheelchair spaces, wheelchair user, wheelchair]
  pairs: [couples]
  escorts: [take, taking, bring, bringing, with]
  copulas: [is, are]

seats:
  row_words: [row]
  seat_words: [seat, seats, number, numbers]
  range_words: [to, until, through, "-"]

dates:
  months: [[january, jan], [february, feb], [march, mar], [april, apr], [may], [june, jun], [july, jul], [august, aug], [september, sep, sept], [october, oct], [november, nov], [december, dec]]
  weekdays: [[monday, mon, mondays], [tuesday, tue, tues, tuesdays], [wednesday, wed, wednesdays], [thursday, thu, thur, thurs, thursdays], [friday, fri, fridays], [saturday, sat, saturdays], [sunday, sun, sundays]]
  marks: ["/"]
  leads: []
  days: { later today: 0, tomorrow morning: 1, tomorrow evening: 1, tomorrow afternoon: 1, today: 0, tonight: 0, tonite: 0, this evening: 0, tomorrow: 1, tomorrow night: 1, day after tomorrow: 2, the day after tomorrow: 2 }
  units: { day: 1, days: 1, week: 7, weeks: 7 }
  holidays: { valentine's day: 214, valentines day: 214, valentine's: 214, valentines: 214, christmas eve: 1224, christmas day: 1225, boxing day: 1226, new year's eve: 1231, new year's day: 101 }
  # the middle of some days: "around christmas"
  seasons: { christmas: 1225, xmas: 1225, the holidays: 1228, new year: 101, new year's: 101, the new year: 101 }
  season_leads: [at, over, during, for]
  around_words: [around, near, round about]
  between_words: [between, from]
  except_words: [except, except for, but not, other than, apart from, any day but]
  period_parts: { beginning: 1, the beginning: 1, start: 1, the start: 1, early: 1, middle: 2, the middle: 2, mid: 2, end: 3, the end: 3, late: 3, first half: 4, the first half: 4, second half: 5, the second half: 5 }
  weekends: [weekend, this weekend, the weekend, at the weekend]
  this_words: [this, the current]
  next_words: [next, coming]
  coming_words: []
  week_words: [week]
  month_words: [month, months]
  day_suffixes: [st, nd, rd, th]
  before_words: [before, earlier than]
  until_words: [until, till, no later than]
  after_words: [after, later than]
  from_words: [starting from, not before, from]
  after_next_words: []

times:
  times: { noon: 720, midday: 720, midnight: 0 }
  # words for the halves of the day: the morning, then afternoon and evening, then the night
  half_days:
    - [am, a m, morning, in the morning, this morning]
    - [pm, p m, afternoon, in the afternoon, this afternoon, evening, in the evening, this evening]
    - [night, at night, in the night, tonight]
  past_words: { half past: 30, quarter past: 15, a quarter past: 15, ten past: 10, five past: 5, twenty past: 20 }
  to_words: { quarter to: 15, a quarter to: 15, ten to: 10, five to: 5, twenty to: 20 }
  clock_words: [o'clock, oclock, o clock]
  leads: [at, around, by, after, before]

wishes:
  cheapest: [cheap, cheaper, cheapest, cheaply, inexpensive, less expensive, least expensive, affordable, lowest price, lower price, too expensive, too much money, too pricey, over budget, on a budget, less pricey, pricey, not too expensive, not so expensive, not expensive, nothing too expensive, nothing expensive, bit expensive, bit steep, too steep, too much, tight budget, for less, cost less, can't afford, more than i wanted, money is tight, bit much]
  best: [best, best seats, very good seats, top seats, most expensive, dearest, better seats, something better, nicest, finest, anything better, any better, better ones, money no object]
  front: [front, front row, front rows, first row, first rows, very front, closer, close to the stage, closer to the stage, near the stage, nearer, further forward, up close, by the stage, too far away, too far from]
  middle: [in the middle, middle, central, centre, center, centrally, bit further back, little further back, few rows back, too close, too far forward, too far back, halfway, further from the stage, further away, less close, row or two back]
  back: [at the back, back row, back rows, last row, last rows, in the back, further back, far back, the back, very back, rear, higher up, far from the stage, away from the stage, furthest, farthest, far away]
  aisle: [aisle, aisle seat, aisle seats, gangway, end of a row, end of the row]
  accessible: [wheelchair, wheelchairs, accessible, step free, disabled]
  altogether: [altogether, all together, in total, total, in all, for both, for all, for everyone, for the two, for the three, for the four, for the five, for the lot, we have, i have, our budget, my budget]
  negations: [not, no, nothing, without]
  each: [each, per, apiece, a ticket, a seat, a head, pp]

visitors:
  length: [how long, duration, running time, run time, length, when does it end, when does it finish, end, ends, finish, finishes, over, runtime, how many hours, shortest, longest, is it long, be out, done by, a long, very long, too long]
  doors: [door, doors, how early, let in, admission time, to be there, we be there, i be there, we arrive, i arrive, we get in, time + get there, when + get there, time + arrive, when + arrive, time + be there, turn up]
  address: [address, where exactly, street, how do i get there, how do we get there, how to get there, directions, where is, where's, located, how do i get to, how do we get to]
  parking: [parking, park, car park, garage, the car, my car]
  accessibility: [wheelchair, accessible, accessibility, step free, lift, elevator, ramp, disabled, stairs, steps]
  about: [it about, that about, this about, one about, play about, show about, plot, story, tell me about, tell me more, more about, what kind of, what sort of, who wrote, who is it by, who composed, is it a, is that a, is it an, is it funny, what happens in, xxx about, is xxx a, xxx xxx a, it like, xxx like, is it sad, is it good, is it modern, is it traditional, synopsis, summary, describe, what + about + xxx is, who's it by, composer, author, what genre, who + by, who's + by, written by, this like, that like, describe it, difference between them, difference between the two, they about, those about]
  age: [age, ages, suitable, appropriate, how old, old enough, too young]
  fee: [fee, fees, extra charges, hidden costs, service charge]
  other: [interval, intermission, aisle, legroom, view, dress code, wear, food, drinks, bar, cloakroom, wardrobe, cast, actors, subtitles, surtitles, language, air conditioning, break, discount, discounts, concession, concessions, reduced, dog, dogs, pets, photos, pictures, toilet, toilets, restrooms, hearing, audio description, coat, bag, bags, stroller, snacks, drink, eat, wifi, allowed, who plays, director, reviews, scary, bus, tram, station, public transport, are late, arrive late, babies, smoke, intervals, sung, in english, in german, orchestra, live music, haze, strobe, buses, train, vouchers, latecomers, we're late, i'm late, fights, violent, violence, flashing, noise, noisy, songs, booster, captioned, signed]
  related:
    - [interval, intervals, intermission, break, pause, pausen]
    - [language, sung, surtitles, subtitles, in english, in german, sprache, gesungen, übertitel, übertiteln, untertitel, auf deutsch, auf englisch]
    - [bus, buses, tram, train, station, public transport, bahn, bahnhof, haltestelle, öffentlichen]
    - [hearing, induktionsschleife, hörgerät]
    - [bar, drink, drinks, getränke, trinken]
    - [orchestra, live music, orchester]
  # where the seats are that were offered or booked: a word of each list
  where_words: [where, whereabouts, how far, how close, how near, which row, what row, which side, what side, which section, what section, what seat, what seats, which seat, which seats, good seats, any good]
  own_seats: [these, those, they, the seat, the seats, this seat, that seat, my seat, my seats, our seat, our seats, i sit, we sit, i be sitting, we be sitting, am i sitting, are we sitting, from the stage, to the stage, row, side, section, do i have, do we have, did i get]
  # before a place these ask, and don't wish: "are these on the aisle?"
  place_questions: [is that, is this, is it, is the seat, is my seat, are these, are those, are they, are the seats, are our seats, are we]
  listed: [when, time, date, dates, day, days, where, venue, city, theatre, theater, place, start, starts, begin, more, details, info, information, tell, what about, how about, name, called, playing, which show, which play, still on, still running, going ahead, cancelled, on sale, run until]
  subjects: [is it, does it last, it end, it finish, the show, the play, the performance, the theatre, the theater, the venue, your address, the address, are you, there]
  adjacent: [next to each other, side by side, together, adjacent]

articles: [the, a, an]
prepositions: [in, of, on, for, during]
joiners: [and, ","]
limit_words: [under, over, below, above, max, maximum, at most, up to, less than, more than, not over, within, budget, budget is, budget of, spend, limit is, around, about]
separators: [and, then, also, plus, but]
undo_phrases: [cancel it, cancel that, cancel them, cancel this, undo, undo it, undo that, take it back, scrap that, scratch that, wrong night, wrong evening, wrong day, wrong date, wrong show, wrong event, wrong tickets, i meant, by mistake, by accident]
money_words: [dollar, dollars, bucks, pound, pounds, euro, euros, quid, eur]
# these words may also be part of an event's name
event_kinds: [jazz, rock, pop, blues, country, electronica, baseball, basketball, soccer, football, comedy, drama, horror, fantasy, adventure, romance, action, opera, musical, festival, sports, hip, hop, family, classical, theater]
rejections: [not, don't, dont, instead of, rather than, anywhere but, anything but, except, avoid, away from, everything but, other than, apart from, besides, except for]
rejection_fillers: [so, too, that, very, right, at, to, want, like, sit, be, far, all, way, up, near, close, really]

# The parts of "a + b" may stand anywhere in the message.
cues:
  questions: [what, what's, whats, when, where, where's, who, how, which, why, is, are, do you, do i, do we, does, can, could, may, will, is there, are there, who's, when's, how's, would it, would that, should i, should we]
  staff: [complain, complaint, rude, filthy, dirty, disgusting, disgrace, unacceptable, appalling, worst, ruined, disappointed, furious, was terrible, was awful, was broken, were terrible, were awful, i left my, lost property, lost and found, can i call, do i call, i can call, i can ring, can i ring, can i contact, do i contact, phone number, box office open, box office hours, opening hours, reach the box office, contact the box office, call the box office, your email address, telephone number, theatre open, theater open, are you open, opening times, running late, stuck in traffic, pay separately, split the payment]
  programme: [on, playing, showing, shows, plays, events, event, a show, a play, concert, concerts, programme, program, schedule, anything, something, see, watch, recommend, suggest, what, what's, whats, which, find, looking, coming up, any]
  also: [also, as well, and then, plus, after that, yes and, and another]
  same: [the same, same again, same show, more tickets, more seats, another ticket]
  part: [of them, of whom, of which, one of, including, just one, only one]
  corrections: ["no", sorry, actually, i mean, make that, make it, change, now]
  hold: [hold, held, holding, keep them, to decide, time do i have, long do i have, reserved]
  keep: [don't cancel, dont cancel, not cancel, if i, later]
  unsupported: [on the left, on the right, left side, right side, legroom, leg room, exit, good view, pillar, stairs, acoustics, acoustic, speakers, toilet, toilets, the bar, the lift, draught, sightline, sightlines, overhang, unobstructed, clear view, hearing loop]
  past: [yesterday, last night, last time, last week]
  trade: [ticket, tickets, seat, seats, book, booking, buy, reserve, pay, cash, card, much, cost, costs, price, prices, expensive, left, available, sold, free, room, space, see, go, get, refund, cancel, send, money]
  pause: [let me, hang on, hold on, second, sec, moment, minute, to ask, to check, to think]
  elsewhere: [hotel, hotels, restaurant, restaurants, taxi, cab, flight, flights, pizza]
  # whether a payment has worked
  outcome: [payment worked, payment work, it worked, that worked, did it work, did that work, gone through, go through, went through, come through, came through, been charged, i charged, get charged, got charged, you charged, card charged, did you charge, been debited, have i paid, did i pay, i already paid, i have paid, i've paid, i just paid, is it paid, been paid, are they paid, payment successful, payment succeed, payment succeeded, payment ok, payment accepted, payment complete, payment confirmed, payment done, payment received, payment arrived, payment status, payment pending, payment still, status of my payment, status of the payment, happened to my payment, happened to the payment, get my payment, got my payment, receive my payment, received my payment, taken the money, taken my money, money taken, money been taken, pay again, paid twice, charged twice, booking successful, purchase successful, order successful, is it booked, are they booked]
  # before the name of an event
  titles: [ticket for, tickets for, seat for, seats for, tickets to, ticket to, to see, how much is, how much are, how much does, price of, prices of, price for, prices for, left for]
  codes: [qr, barcode, barcodes, ticket code, ticket codes, where are my tickets, where are our tickets, where is my ticket, where's my ticket, find my tickets, find my ticket, find our tickets, get my tickets, lost my tickets, lost my ticket, print my tickets, print my ticket, print the tickets, download my tickets, download the tickets, confirmation email, confirmation mail, no email, didn't get an email, didn't get the email, didn't get any email, haven't received, never received]
  returns: [return, returning, give back, giving back, hand back, hand in, ticket back, tickets back, seat back, them back, one back, it back, refund one, refund for one, refund just, cancel one ticket, cancel just one]
  some: [some of, part of, partly, partial, partially, not all, a single, spare, extra ticket, too many, only the, just the, except, keep the other, keep the others, keep the rest, keep one, half of, wife's, husband's, son's, daughter's, friend's, child ticket, her ticket, his ticket, of my two, of our two, of the two, of my three, of our three, of my four, of our four]
  bookings: [of my bookings, of the bookings, of my orders, of my reservations, one booking, both bookings, two bookings]
  discounts: [reduced, reduction, reductions, concession, concessions, discount, discounts, discounted, half price, ermäßigt, family ticket, family tickets, group rate, group rates, special offers, any deals]
  adults: [adult, adults, full, normal, regular, grown ups]
  everybody: [we are, we're, both, all]
  price: [how much, cost, costs, the price, prices, pay less, what price, get in free, go free, do children pay, do kids pay, price for, the same for, cheaper for, less for]
  mid_price: [mid priced, mid price, mid range, medium price, medium priced, middle price]
  promo: [discount code, promo code, promocode, promotion code, promotional code, presale code, voucher, coupon, a code, use my code, enter my code, enter the code, my code is, the code is, a presale, the presale, pre sale]
  waitlist: [waiting list, waitlist, wait list, notify me, let me know if, let me know when, tell me if seats, seats come back, sold out + returns, chance of returns, any returns, any cancellations, become available, becomes available, someone cancels, frees up]
  kinds:
    - [child, child's, children, children's, kid, kid's, kids, teenager, teenagers, youth, junior, kinder, under 12, under 14, under 16, under 16s, under 18]
    - [student, students, pupil, pupils, studierende]
    - [senior, seniors, pensioner, pensioners, retired, oap, oaps, over 60, over 65, over 70, senioren]
  full_price: [full price, normal price, regular price, all adults]
  no_reduction: [no discount, no reduction, no concession, no concessions, not reduced, no children, no kids, without discount, without a discount]
  referrals: [people at the box office, ask the box office, box office may]
  this_event: [this show, this event, this play, this performance, this concert, this production, this opera, this musical, this gig, this page]
  title_questions: [when is, when's, when does, is, do you have, do you show, do you play, are you showing, are you doing, are you playing, tell me about, what about, how about, book, how long is, where is]
  place_leads: [in, at, during, over, around, near, by]
  intents:
    pay: [what now, what next, what's next, what happens next, what happens now, next step, how do i pay, where do i pay, checkout, check out now, what do i do now, how + finish + booking, how + complete + booking]
    payment_methods: [paypal, apple pay, google pay, bank transfer, pay cash, pay in cash, klarna, with ideal, by ideal, take ideal, accept ideal, bancontact, twint, take amex, accept amex, take american express, take cash, debit card, instalments]
    change_booking: [swap my, swap our, swap them, swap the, swap to, swap for, exchange, move my booking, move our booking, move my tickets, move our tickets, booked the wrong, bought the wrong, booked + change, bought + change, booked + switch, bought + switch, booked + move, have tickets + change, have tickets + move, change my tickets, change our tickets, change my seats, upgrade]
    cancellation_policy: [if + can't come + money back, if + can't come + refund, if + ill + refund, if + ill + money back, if i can't come, if we can't come, if i can't make, if we can't make, refundable, until when can i, deadline, can't + options, cannot + options, can't come + what, can't go + what, can't make + what]
    find_events: [what would you recommend, what do you recommend, can you recommend, any recommendations, any suggestions, anything for teenagers, something for teenagers, for teens, what else is on, and after that, what's after that, never been + what, never been + what's, never been + whats, first time + what, what should + see, worth seeing]
    human_agent: [who + talk to, who + speak to, who + contact, real person, speak to someone, talk to someone]
    payment_issue: [card + declined, card + refused, card + rejected, payment failed, card + not working, card + didn't work]
    delivery: [collect + tickets, pick up + tickets, pick them up, collect them, by post, post them, posted, e tickets, e ticket, wallet, screenshot]
    ask_price: [companion + pay, carer + pay, companion + free, carer + free, price range, price difference, the total, how much is xxx, how much are + xxx, how much for, how much would]
    event_info: [going ahead, shortest, longest, xxx + been cancelled, xxx + is cancelled, xxx cancelled, xxx + was cancelled, xxx + called off, when + on sale, when + sale + start, when + sale + open]
  answers:
    newsletter: [a newsletter, mailing list, unsubscribe, subscribe + newsletter, sign + newsletter, join + newsletter, stop + newsletter, get the newsletter, get your newsletter, want the newsletter, want your newsletter, cancel the newsletter, cancel my newsletter]
    password_forgotten: [password, can't log in, cannot log in, can't login, can't sign in, cannot sign in, locked out, can't get into my account]
    account_optional: [an account, no account, to register, to sign up, as a guest, without registering, need to log in, have to log in]
    admission: [own ticket, need + id, bring + id, show + id, passport, my lap, our lap, what proof, need proof, bring proof, name on the ticket, name on the tickets, babies need, baby need, student card, need to bring, have to bring, should i bring, been sent + ticket, sent me + ticket + friend, been given + ticket]
    refund_time: [how long + refund + take, how long + money + back, how soon + refund, how quickly + refund, when + money + back + will]
    no_vouchers: [gift voucher, gift vouchers, gift card, gift cards, gift certificate, gift certificates, sell vouchers, buy a voucher]
    pay_later: [pay at the door, pay on the night, pay on the door, can + pay later, pay at the box office, pay on arrival]
    if_cancelled: [if it's cancelled, if it is cancelled, if it gets cancelled, if you cancel, if the + is cancelled, if the + gets cancelled, if + called off]
    seat_map: [seating plan, seat map, seating chart, seat plan, seating map, the map, own seats, own seat, seats myself, seats ourselves, choose my seat, choose my seats, pick my seats, choose the seats]
  schedule:
    performances: [show, shows, play, plays, performance, performances, event, events, concert, concerts, matinee, matinees, matinée, anything, something, what's on, whats on, what is on, what starts, what begins, playing, showing, production]
    morning: [morning, mornings]
    afternoon: [afternoon, afternoons]
    daytime: [matinee, matinees, matinée, daytime, during the day]
    evening: [evening, evenings, at night]
    negations: [not, "no", not a, not the, not in the, except, except the, but the]
    greetings: [good morning, good afternoon, good evening, nice evening, lovely evening, afternoon any, evening any, morning any, afternoon all, evening all, morning all]
    searches: [what's on at, what's on in, what's on during, what's on over, what's on around, what is on at, what is on in, what is on during, what's playing, what is playing]
    anew: [anything, something, else, what's on, whats on, what is on, what's playing, what is playing, what starts, shows, plays, events, which show, which play, what do you have, what have you got, recommend, everything, performances]
    follow_ups: [what about, how about, and, or, maybe]
    other_dates: [other dates, other date, another date, other days, another day, other nights, another night, different date, different day, different night, which dates, what dates, when else, other performances, when + else + it, other evening, another evening, alternative dates, more dates, all dates, all the dates, which days, what days, which nights, the dates]
    first_date: [first night, opening night, premiere, first performance, first date, first show, earliest, soonest, next performance, next available, next show, first available]
    last_date: [the last night, closing night, final night, last performance, final performance, last date, the last show]
    outings: [birthday, anniversary, treat, surprise, night out, go out, take my, visiting, in town, staying, come, coming, theatre, theater, ideas, suggestions, free, anything, something, holiday]
    any_day: [a, any, mondays, tuesdays, wednesdays, thursdays, fridays, saturdays, sundays, another]
    ages: [n year old, n year olds, n years old, n yr old, n yo, aged n, age n, ages n, she's n, he's n, she is n, he is n, who is n, who's n, son is n, daughter is n, grandson is n, granddaughter is n, youngest is n, kids are n, children are n, they are n, they're n, child of n, niece is n, nephew is n, child is n, kid is n, boy is n, girl is n, boys are n, girls are n, twins are n, grandchildren are n, grandkids are n, turning n, turns n, who are n, n years, he's only n, she's only n]
    same_age: [that age, her age, his age, their age, for her, for him, for them, suitable, she can, he can, she could, he could, suit, instead, recommend, anything else, what else]
    family: [for kids, for children, for the kids, for the children, for my kids, for families, for the family, whole family, family show, family shows, family friendly, child friendly, kid friendly, children's show, children's shows, kids show, kids shows, small children, young children, little ones, with kids, with children, with the kids, for a child, my grandchildren, toddler, take the kids, take my kids, for a family]
    shifts:
      7: [week later, the following week, about the week after, or the week after, and the week after, friday after that, saturday after that, sunday after that]
      -7: [week earlier, the week before]
      1: [the next day, day later, the following day, about the day after, the night after]
      -1: [the day before, day earlier, the night before]
    genres:
      - [ballet, ballets, dance, danced, ballett, tanz]
      - [opera, operas, oper, opern]
      - [comedy, comedies, funny, laugh, lighthearted, lighter, cheerful, humorous, leichtes, witziges, komödie, komödien, lustig, lustiges, lachen, heiteres]
      - [tragedy, tragedies, tragödie, tragödien]
      - [concert, concerts, concerto, concertos, symphony, recital, classical, konzert, konzerte, klassik, klassische]
      - [musical, musicals]
      - [puppet, puppets, puppen, puppentheater]
      - [jazz]
      - [pantomime, panto]
      - [cabaret, kabarett]
      - [chekhov, tschechow]
      - [tchaikovsky, tschaikowsky, tschaikowski]
  after_sale:
    number: [booking number, order number, reference number, booking reference, confirmation number, reservation number, booking code, order reference, booking id, order id, number of my booking, number of my order, my reference]
    receipt: [receipt, receipts, an invoice, the invoice, my invoice, vat invoice, invoices, proof of payment, proof of purchase]
    paying: [pay, paying, accept, take]
    mail: [the email, the mail, an email, any email, your email with, no mail, no confirmation, the confirmation, a confirmation, resend, send them again, send it again, tickets again, nothing arrived, never arrived, not arrived, haven't arrived, hasn't arrived, my inbox, spam, on my phone, print them, haven't had + tickets, haven't got + tickets, not received, didn't receive, didn't get + tickets, still waiting + tickets, tickets + didn't arrive]
    wrong_address: [wrong address, wrong email, wrong e mail, wrong mail, typo, mistyped, misspelled, misspelt, address wrong, email wrong, address is wrong, address was wrong, email is wrong, change my email, change the email, correct my email, old email, mistake in my email]
    beside: [beside ours, beside mine, beside us, beside our, beside my seat, beside my seats, next to ours, next to mine, next to us, next to our, next to my seat, next to my seats, next to the ones, next to the seats, adjacent to ours, adjacent to mine, adjacent to our, adjacent to my, sit with us, seat next to me, seat beside me, add + to my booking, add + to our booking, add + to my order, booked + one more, bought + one more, booked + another ticket, bought + another ticket, join us, more + same night, more + same performance, more + same evening]
    one_more: [another seat, another ticket, another one, one more, a second, a third, a fourth, a fifth, a sixth, an extra, an additional]
    pass_on: [send, forward, give, pass, share, transfer, email, hand, go instead, in my place, instead of me, use my, use them, take them, take my place, take over, have them, have my, come instead, in our place, use it, use the, use our, gift them, separately]
    recipients: [friend, friends, someone else, somebody else, my wife, my husband, my partner, my son, my daughter, my sister, my brother, my mother, my father, my mum, my dad, colleague, girlfriend, boyfriend, neighbour, neighbor, someone, somebody, cousin, niece, nephew, parents, to her, to him, send her, send him, neighbours, coworker, flatmate, aunt, uncle, grandson, granddaughter, another person]
