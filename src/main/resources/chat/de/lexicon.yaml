# Die Wörter der Slot-Werte: Mengen, Plätze, Tage und Uhrzeiten.

quantities:
  numbers: { ein: 1, eine: 1, einen: 1, einer: 1, einem: 1, eins: 1, nen: 1, ne: 1, zwei: 2, zwo: 2, drei: 3, vier: 4, fünf: 5, sechs: 6, sieben: 7, acht: 8, neun: 9, zehn: 10, elf: 11, zwölf: 12, dreizehn: 13, vierzehn: 14, fünfzehn: 15, sechzehn: 16, siebzehn: 17, achtzehn: 18, neunzehn: 19, zwanzig: 20, einundzwanzig: 21, zweiundzwanzig: 22, dreiundzwanzig: 23, vierundzwanzig: 24, fünfundzwanzig: 25, dreißig: 30, fünfunddreißig: 35, vierzig: 40, fünfundvierzig: 45, fünfzig: 50, fünfundfünfzig: 55, hundert: 100, zu zweit: 2, sie und ich: 2, er und ich: 2, eine reicht: 1, eine einzelne: 1, zu dritt: 3, zu viert: 4, zu fünft: 5, zu sechst: 6, wir beide: 2, wir beiden: 2, uns beide: 2, uns beiden: 2, beide: 2, nur für mich: 1, nur mich: 1, für mich allein: 1, für mich alleine: 1, einmal: 1, zweimal: 2, dreimal: 3, viermal: 4, fünfmal: 5, sechsmal: 6, 1x: 1, 2x: 2, 3x: 3, 4x: 4, 5x: 5, 6x: 6, 7x: 7, 8x: 8, ein dutzend: 12, ein paar: 0, einige: 0, ein bisschen: 0, noch ein: 0, noch eine: 0, noch einen: 0, sechzig: 60, siebzig: 70, achtzig: 80, neunzig: 90, zweihundert: 200, nur ich: 1, allein: 1, alleine: 1, beiden: 2, zwei paare: 4, drei paare: 6, two: 2, three: 3, four: 4, nur noch eine: 1 }
  # Zahlen nur vor einem Wort für Karten, oder am Ende nach einem der Wörter von leads
  weak_numbers: [ein, eine, einen, einer, einem, nen, ne, eins, beide, einmal, beiden]
  leads: [für, nur, auf, brauche, will, nehme, doch, mit, bloß]
  ticket_words: [karte, karten, ticket, tickets, eintrittskarte, eintrittskarten, theaterkarte, theaterkarten, konzertkarte, konzertkarten, platz, plätze, plätzen, sitzplatz, sitzplätze, sitze, person, personen, leute, leuten, erwachsene, erwachsenen, kinder, mal, stück, mann, freunde, billett, billetts, rollstuhlplatz, rollstuhlplätze, gangplatz]
  ticket_nouns: [karte, karten, ticket, tickets, eintrittskarte, eintrittskarten, theaterkarte, theaterkarten, platz, plätze, plätzen, sitzplatz, sitzplätze, sitze]
  ordinals: { erste: 1, ersten: 1, erster: 1, erstes: 1, erstere: 1, ersteres: 1, zweite: 2, zweiten: 2, zweiter: 2, zweites: 2, dritte: 3, dritten: 3, dritter: 3, drittes: 3, vierte: 4, vierten: 4, vierter: 4, viertes: 4, fünfte: 5, fünften: 5, fünfter: 5, sechste: 6, sechsten: 6, sechster: 6, siebte: 7, siebten: 7, siebter: 7, siebente: 7, siebenten: 7, achte: 8, achten: 8, achter: 8, neunte: 9, neunten: 9, neunter: 9, zehnte: 10, zehnten: 10, zehnter: 10, elfte: 11, elften: 11, elfter: 11, zwölfte: 12, zwölften: 12, zwölfter: 12, dreizehnte: 13, dreizehnten: 13, vierzehnte: 14, vierzehnten: 14, fünfzehnte: 15, fünfzehnten: 15, sechzehnte: 16, sechzehnten: 16, siebzehnte: 17, siebzehnten: 17, achtzehnte: 18, achtzehnten: 18, neunzehnte: 19, neunzehnten: 19, zwanzigste: 20, zwanzigsten: 20, einundzwanzigste: 21, einundzwanzigsten: 21, zweiundzwanzigste: 22, zweiundzwanzigsten: 22, dreiundzwanzigste: 23, dreiundzwanzigsten: 23, vierundzwanzigste: 24, vierundzwanzigsten: 24, fünfundzwanzigste: 25, fünfundzwanzigsten: 25, sechsundzwanzigste: 26, sechsundzwanzigsten: 26, siebenundzwanzigste: 27, siebenundzwanzigsten: 27, achtundzwanzigste: 28, achtundzwanzigsten: 28, neunundzwanzigste: 29, neunundzwanzigsten: 29, dreißigste: 30, dreißigsten: 30, einunddreißigste: 31, einunddreißigsten: 31 }
  last: [letzte, letzten, letzter, letztes, letztere, letzteres, spätere, späteren]
  ordinal_tails: [option, termin, veranstaltung, vorstellung, buchung, vorschlag, davon, möglichkeit, auswahl, zeile, eintrag, stück]
  more: [mehr, noch, weitere, zusätzlich, zusätzliche, dazu, plus]
  less: [weniger]
  first: [frühere, früheren]
  choice_leads: [nummer, nr, option]
  choice_ends: [bitte, für, klingt, nehme, nehmen, dann, denn, an, stornieren, buchen]
  event_leads: [für]
  age_leads: [wird, alter, alter von, sie ist, er ist, kinder ab, sie sind]
  units: [jahre, jahren, jährige, jährigen, jähriger, jähriges, monate, minuten, stunden]

people:
  counts: { ich: 1, mich: 1, mir: 1, erwachsener: 1, erwachsenen: 1, erwachsene: 0, kind: 1, kinder: 0, kindern: 0, baby: 1, jugendlicher: 1, jugendliche: 0, schüler: 1, student: 1, studentin: 1, studenten: 0, senior: 1, senioren: 0, rentner: 1, rentnerin: 1, frau: 1, mann: 1, partner: 1, partnerin: 1, freund: 1, freundin: 1, freunde: 0, freunden: 0, mutter: 1, vater: 1, mama: 1, papa: 1, eltern: 2, bruder: 1, brüder: 0, schwester: 1, schwestern: 0, sohn: 1, söhne: 0, tochter: 1, töchter: 0, tante: 1, onkel: 1, oma: 1, opa: 1, großmutter: 1, großvater: 1, großeltern: 2, kollege: 1, kollegin: 1, kollegen: 0, nachbar: 1, nachbarin: 1, zwillinge: 2, enkel: 0, enkelin: 1, enkelkinder: 0, freundinnen: 0, kumpel: 1, nichte: 1, neffe: 1, neffen: 1, schwiegereltern: 2, schwiegermutter: 1, begleitung: 1, begleitperson: 1, begleiter: 1, begleitplatz: 1, familie: 0, kids: 0, erw: 0, söhnen: 0, töchtern: 0, enkeln: 0 }
  leads: [mein, meine, meinen, meinem, meiner, unser, unsere, unseren, unserem, unserer, für, ihr, ihre, ihren, sein, seine, seinen]
  joiners: [und, plus, mit]
  # neben so einem Wort ändern sie die Zahl der Karten
  joining: [kommt auch, kommt mit, kommt noch mit, kommt doch mit, kommen auch, kommen mit, will auch mit, ist auch dabei]
  leaving: [kommt nicht, kommt doch nicht, kann nicht, kann doch nicht, kommen nicht, nicht mitkommen]
  adjectives: [beste, bester, besten, kleine, kleiner, kleinen, kleines, große, großer, großen, weitere]
  spaces: [rollstuhlplatz, rollstuhlplätze, rollstuhlfahrer, rollstuhlfahrerin]
  pairs: [paare, pärchen, ehepaare]
  escorts: [mit]
  copulas: [ist, sind]

seats:
  row_words: [reihe]
  seat_words: [platz, plätze, plätzen, sitz, sitze, sitzplatz, sitzplätze, nummer, nr, nummern, stuhl]
  range_words: [bis, "-"]

dates:
  months: [[januar, jänner, jan], [februar, feber, feb], [märz, mrz], [april, apr], [mai], [juni, jun, juno], [juli, jul, julei], [august, aug], [september, sep, sept], [oktober, okt], [november, nov], [dezember, dez]]
  weekdays: [[montag, mo, montags, montagen, montagabend, montagnachmittag, montagmittag, montagvormittag, montagmorgen, montagnacht], [dienstag, di, dienstags, dienstagen, dienstagabend, dienstagnachmittag, dienstagmittag, dienstagvormittag, dienstagmorgen, dienstagnacht], [mittwoch, mi, mittwochs, mittwochabend, mittwochnachmittag, mittwochmittag, mittwochvormittag, mittwochmorgen, mittwochnacht], [donnerstag, do, donnerstags, donnerstagen, donnerstagabend, donnerstagnachmittag, donnerstagmittag, donnerstagvormittag, donnerstagmorgen, donnerstagnacht], [freitag, fr, freitags, freitagen, freitagabend, freitagnachmittag, freitagmittag, freitagvormittag, freitagmorgen, freitagnacht], [samstag, sa, sonnabend, samstags, samstagen, samstagabend, samstagnachmittag, samstagmittag, samstagvormittag, samstagmorgen, samstagnacht, sonnabends, sonnabendabend], [sonntag, sonntags, sonntagen, sonntagabend, sonntagnachmittag, sonntagmittag, sonntagvormittag, sonntagmorgen, sonntagnacht]]
  marks: [".", "/"]
  leads: [am, vom, zum, den, der]
  days: { heute: 0, heute abend: 0, heute nachmittag: 0, heute mittag: 0, heute morgen: 0, heute früh: 0, heute vormittag: 0, heute nacht: 0, heut: 0, heut abend: 0, heutabend: 0, morgen: 1, morgen abend: 1, morgen nachmittag: 1, morgen mittag: 1, morgen früh: 1, morgen vormittag: 1, morgen nacht: 1, übermorgen: 2, übermorgen abend: 2, überübermorgen: 3 }
  units: { tag: 1, tage: 1, tagen: 1, woche: 7, wochen: 7 }
  holidays: { valentinstag: 214, heiligabend: 1224, heiliger abend: 1224, heiligen abend: 1224, weihnachtsabend: 1224, 1 weihnachtstag: 1225, erster weihnachtstag: 1225, ersten weihnachtstag: 1225, erster weihnachtsfeiertag: 1225, ersten weihnachtsfeiertag: 1225, 1 weihnachtsfeiertag: 1225, zweiten weihnachtstag: 1226, 2 weihnachtstag: 1226, zweiten weihnachtsfeiertag: 1226, 2 weihnachtsfeiertag: 1226, silvester: 1231, sylvester: 1231, silvesterabend: 1231, neujahr: 101, neujahrstag: 101, nikolaus: 1206, nikolaustag: 1206, tag der deutschen einheit: 1003 }
  # die Mitte einiger Tage: „um Weihnachten“
  seasons: { weihnachten: 1225, den feiertagen: 1228, die feiertage: 1228, jahreswechsel: 101, den jahreswechsel: 101 }
  season_leads: [an, zu, über, in]
  around_words: [um, rund um, gegen]
  between_words: [zwischen, von, vom]
  except_words: [außer, nur nicht, aber nicht, bloß nicht]
  period_parts: { anfang: 1, zu beginn: 1, beginn: 1, mitte: 2, ende: 3, gegen ende: 3, erste hälfte: 4, ersten hälfte: 4, zweite hälfte: 5, zweiten hälfte: 5 }
  weekends: [wochenende, dieses wochenende, diesem wochenende, das wochenende, am wochenende]
  this_words: [diesen, diese, dieser, dieses, diesem]
  next_words: [nächsten, nächste, nächster, nächstes, nächstem, übernächste, übernächsten, übernächstes, übernächster]
  coming_words: [kommenden, kommende, kommender, kommendes, kommendem]
  week_words: [woche]
  month_words: [monat, monats, monate, monaten]
  day_suffixes: [ter, ten, te]
  before_words: [vor]
  until_words: [bis, spätestens]
  after_words: [nach]
  from_words: [ab, frühestens, nicht vor]
  after_next_words: [übernächste, übernächsten, übernächstes, übernächster]

times:
  times: { mitternacht: 0 }
  # Wörter für die Tageshälften: der Morgen, dann Mittag bis Abend, dann die Nacht
  half_days:
    - [morgens, früh, am morgen, vormittags, am vormittag, vormittag, in der früh, in der frühe, frühmorgens, morgen früh]
    - [mittags, am mittag, nachmittags, am nachmittag, nachmittag, abends, am abend, abend, spätnachmittags]
    - [nachts, in der nacht, nacht]
  past_words: { viertel nach: 15, fünf nach: 5, zehn nach: 10, zwanzig nach: 20, 5 nach: 5, 10 nach: 10, 20 nach: 20 }
  to_words: { halb: 30, viertel vor: 15, dreiviertel: 15, drei viertel: 15, viertel: 45, fünf vor: 5, zehn vor: 10, zwanzig vor: 20, 5 vor: 5, 10 vor: 10, 20 vor: 20, fünf vor halb: 35, 5 vor halb: 35, fünf nach halb: 25, 5 nach halb: 25, zehn vor halb: 40, zehn nach halb: 20 }
  clock_words: [uhr, h]
  leads: [um, gegen, ab, vor, nach, so gegen, circa, ca]

wishes:
  cheapest: [billig, billige, billigen, billiges, billiger, billigere, billigeren, billigeres, billigste, billigsten, günstig, günstige, günstigen, günstiges, günstiger, günstigere, günstigeren, günstigeres, günstigste, günstigsten, preiswert, preiswerte, preiswerten, preiswerter, zu teuer, weniger teuer, nicht so teuer, nicht zu teuer, nicht teuer, nicht ganz so teuer, nicht allzu teuer, nichts teures, schön teuer, wenig geld, knapp bei kasse, preiswerteste, preiswertesten, zu viel]
  best: [beste, besten, die teuersten, teuerste, bessere, besseren, schönsten, besseres]
  front: [vorne, vorn, weiter vorne, weiter vorn, ganz vorne, erste reihe, ersten reihe, ersten reihen, vordere, vorderen, vorderste, vordersten, nah an der bühne, nahe der bühne, näher, dichter, nah dran, zu weit weg, zu weit von]
  middle: [mitte, in der mitte, mittig, mittlere, mittleren, zentral, zentrale, etwas weiter hinten, bisschen weiter hinten, zu nah, zu weit vorne, zu weit vorn, zu weit hinten, weiter weg, weniger nah]
  back: [hinten, weiter hinten, ganz hinten, letzte reihe, letzten reihe, letzten reihen, hintere, hinteren, hinterste, hintersten, weit von der bühne, weit weg, weg von der bühne]
  aisle: [gang, am gang, gangplatz, gangplätze, am rand, außen, randplatz, randplätze]
  accessible: [rollstuhl, rollstuhlplatz, rollstuhlplätze, rollstuhlplätzen, rollstuhlfahrer, rollstuhlfahrerin, rollstuhlgerecht, rollstuhlgerechte, barrierefrei, barrierefreie, barrierefreien, rolli, behindertengerecht, behindertengerechte]
  altogether: [insgesamt, zusammen, alles zusammen, für alle, für beide, für uns alle, für uns beide, wir haben, ich habe, unser budget, mein budget, gesamt]
  negations: [nicht, kein, keine, keinen, nichts, ohne]
  each: [pro, je, jeweils, das stück, die karte]

visitors:
  length: [wie lange, dauer, dauert, zu ende, endet, vorbei, wie lang, länge, spieldauer, schluss, ende, kürzeste, kürzesten, längste, wann + fertig, wann + das aus, wann + es aus, sehr lang]
  doors: [einlass, türen, tür, wie früh, saalöffnung, da sein, dort sein, man rein, wir rein, wann + öffnet, wann + rein, vorher da]
  address: [adresse, anschrift, wo genau, straße, wie komme ich, wie kommen wir, anfahrt, wo ist, wo liegt, wo finde ich, wo befindet]
  parking: [parken, parkplatz, parkplätze, parkhaus, tiefgarage, auto, parkmöglichkeiten, parkmöglichkeit]
  accessibility: [rollstuhl, rollstuhlgerecht, barrierefrei, aufzug, fahrstuhl, rampe, treppen, stufen, lift, barrierefreiheit]
  about: [worum, um was geht, handlung, handelt, inhalt, mehr über, mehr dazu, erzähl, erzählen, was für ein, von wem, ist das ein, ist das eine, ist das lustig, ist es lustig, traurig, modern, inszenierung, geschrieben, komponiert, komponist, autor, worum geht's, was erwartet, unterschied + stücken, unterschied + beiden, wird da gespielt, was + für ein stück, was + für eine oper]
  age: [alter, geeignet, wie alt, jahren, altersempfehlung, altersbeschränkung, mindestalter, altersfreigabe]
  fee: [gebühr, gebühren, vorverkaufsgebühr, buchungsgebühr, inklusive]
  other: [pause, gang, beinfreiheit, sicht, kleiderordnung, anziehen, essen, getränke, bar, garderobe, besetzung, schauspieler, untertitel, übertitel, sprache, programmheft, ermäßigung, ermäßigungen, ermäßigt, ermäßigte, rabatt, studentenrabatt, hund, hunde, mitbringen, fotos, fotografieren, toilette, toiletten, induktionsschleife, hörgerät, kinderwagen, trinken, wlan, erlaubt, wer spielt, regie, kritiken, dresscode, bus, bahn, haltestelle, zu spät kommen, rauchen, babys, pausen, gesungen, auf deutsch, auf englisch, orchester, bahnhof, öffentlichen, gruselig, gewalt, verspäten, später kommen, sitzerhöhung]
  related:
    - [interval, intervals, intermission, break, pause, pausen]
    - [language, sung, surtitles, subtitles, in english, in german, sprache, gesungen, übertitel, übertiteln, untertitel, auf deutsch, auf englisch]
    - [bus, buses, tram, train, station, public transport, bahn, bahnhof, haltestelle, öffentlichen]
    - [hearing, induktionsschleife, hörgerät]
    - [bar, drink, drinks, getränke, trinken]
    - [orchestra, live music, orchester]
  # wo die Plätze sind, die angeboten oder gebucht wurden: ein Wort aus jeder Liste
  where_words: [wo, wie weit, wie nah, welche reihe, welcher reihe, welche seite, welcher seite, welcher bereich, welchem bereich, gute plätze]
  own_seats: [diese, die plätze, der platz, den plätzen, unsere plätze, meine plätze, mein platz, sitze ich, sitzen wir, wir sitzen, ich sitze, die karten, von der bühne, zur bühne, reihe, seite, bereich]
  # vor einem Ort fragen sie und wünschen nicht: „Sind die am Gang?“
  place_questions: [ist das, ist der, ist der platz, sind das, sind die, sind die plätze, sitzen wir, sitze ich, liegen die]
  listed: [wann, uhr, uhrzeit, datum, tag, tagen, termin, termine, wo, ort, stadt, haus, theater, beginnt, beginn, mehr, details, infos, informationen, was ist mit, heißt, läuft, welches stück, statt, abgesagt, gespielt, fällt + aus, los, vorverkauf]
  subjects: [es, das stück, vorstellung, aufführung, theater, adresse, euch, ihnen]
  adjacent: [nebeneinander, beieinander, wir zusammen, plätze zusammen]

articles: [der, die, das, den, dem, des]
prepositions: [in, im, am, an, auf, vom, zum, für, von, ins, ab, bis, während]
joiners: [und, sowie, ","]
limit_words: [unter, über, höchstens, maximal, max, bis zu, weniger als, mehr als, nicht über, bis, budget, budget ist, budget von, etwa, ungefähr, um die]
separators: [und, dann, außerdem, auch, aber, sowie]
undo_phrases: [storniere das, storniere es, storniere sie, stornier das, stornieren sie das, das stornieren, wieder stornieren, rückgängig, falscher tag, falscher termin, falsche karten, falsches stück, falsche vorstellung, ich meinte, aus versehen, versehentlich]
money_words: [euro, euros, pfund, dollar, franken, eur]
# Diese Wörter können auch zum Namen einer Veranstaltung gehören.
event_kinds: [jazz, rock, pop, blues, klassik, komödie, krimi, ballett, tanz, kabarett, oper, operette, musical, festival, sport, fußball, comedy, drama, lesung, zirkus, theater]
rejections: [nicht, statt, anstatt, anstelle, außer, auf keinen fall, keinesfalls, bloß kein, bloß nicht, abgesehen von]
rejection_fillers: [so, zu, ganz, allzu, direkt, weit, alle, gerade, nah, unbedingt]

# Die Teile von „a + b“ können irgendwo in der Nachricht stehen.
cues:
  questions: [was, wann, wo, wer, wen, wie, welche, welcher, warum, worum, ist, sind, gibt, gibts, kann, können, darf, dürfen, habt, hat, haben sie, geht, gibt es, wieviel, welches, wohin]
  staff: [beschwerde, beschweren, reklamation, unfreundlich, unverschämt, unverschämtheit, frechheit, zumutung, dreckig, schmutzig, enttäuscht, katastrophe, war kaputt, liegen lassen, liegen gelassen, fundbüro, telefonnummer, öffnungszeiten, kasse geöffnet, kasse offen, theaterkasse geöffnet, die kasse erreichen, erreiche ich, anrufen, habt ihr geöffnet, haben sie geöffnet, verspäten uns, im stau, getrennt zahlen, getrennt bezahlen]
  programme: [läuft, laufen, spielt, gespielt, programm, spielplan, veranstaltungen, vorstellungen, stücke, konzert, konzerte, was, etwas, irgendwas, welche, sehen, empfehlen, suche, zeig]
  also: [auch, außerdem, und noch, dann noch, danach, zusätzlich, dazu, ja und]
  same: [dasselbe, das gleiche, dieselbe, die gleiche, weitere karten]
  part: [davon, darunter, von uns, nur eine, nur einen, eine der, eine von, nur noch]
  corrections: [nein, doch, ich meine, sondern, lieber, quatsch, jetzt]
  hold: [halten, hältst, reserviert, zurücklegen, ich zeit, wir zeit]
  keep: [nicht stornieren, das nicht, es nicht, sie nicht, falls, später]
  unsupported: [links, rechts, linke seite, rechte seite, beinfreiheit, ausgang, gute sicht, guter sicht, säule, treppen, akustik, lautsprecher, toilette, toiletten, aufzug, freie sicht, freier sicht, zugluft, induktionsschleife]
  past: [gestern, vorgestern, letztes mal, letzten mal, letzte woche]
  trade: [karte, karten, ticket, tickets, platz, plätze, buchen, buchung, kaufen, reservieren, bestellen, zahlen, bezahlen, viel, kostet, kosten, preis, preise, teuer, frei, noch, ausverkauft, sehen, stornieren, geld]
  pause: [moment, sekunde, augenblick, warte, überlegen, nachfragen]
  elsewhere: [hotel, hotels, restaurant, taxi, flug, flüge, pizza]
  # ob eine Zahlung geklappt hat
  outcome: [geklappt, funktioniert hat, zahlung funktioniert, es funktioniert, das funktioniert, durchgegangen, zahlung durch, zahlung erfolgreich, buchung erfolgreich, kauf erfolgreich, zahlung angekommen, zahlung eingegangen, zahlung erhalten, zahlung bestätigt, zahlung abgeschlossen, zahlungsstatus, status meiner zahlung, status der zahlung, mit meiner zahlung, schon abgebucht, etwas abgebucht, was abgebucht, geld abgebucht, betrag abgebucht, doppelt abgebucht, karte belastet, schon belastet, schon bezahlt, ich bezahlt, habe bezahlt, jetzt bezahlt, es bezahlt, gerade bezahlt, nochmal zahlen, nochmal bezahlen, noch einmal zahlen, noch einmal bezahlen, jetzt gebucht, es gebucht]
  # vor dem Namen einer Veranstaltung
  titles: [karte für, karten für, platz für, plätze für, ticket für, tickets für, was kostet, preise für, preis für, karten zu]
  codes: [qr, barcode, strichcode, ticketcode, wo sind meine karten, wo sind unsere karten, wo sind meine tickets, wo ist mein ticket, wo ist meine karte, finde ich meine karten, finde ich meine tickets, finde meine karten, finde meine tickets, karten verloren, tickets verloren, ausdrucken, herunterladen, bestätigungsmail, keine mail, keine e mail, keine email, keine bestätigung]
  returns: [zurückgeben, zurück geben, zurückzugeben, rückgabe, karte zurück, karten zurück, ticket zurück, tickets zurück, davon zurück]
  some: [eine meiner, eins meiner, eines meiner, einen meiner, eine unserer, einen teil, teilweise, nicht alle, einzelne, einige, übrig, zu viel, nur die, nur den, nur das, außer, behalten, die hälfte, kinderkarte, seine karte, ihre karte, meiner zwei, meiner beiden, der beiden, meiner drei, meiner vier]
  bookings: [meiner buchungen, der buchungen, meiner bestellungen, meiner reservierungen, eine buchung, beide buchungen, zwei buchungen]
  discounts: [ermäßigt, ermäßigte, ermäßigten, ermäßigter, ermäßigtes, ermäßigung, ermäßigungen, rabatt, rabatte, vergünstigung, vergünstigt, vergünstigte, studentenrabatt, kinderpreis, seniorenpreis, kinderkarte, kinderkarten, kinderticket, kindertickets, studentenkarte, studentenkarten, studententicket, schülerkarte, schülerkarten, reduced, familienkarte, familienkarten, familienticket, gruppenrabatt, gruppenpreis]
  adults: [erwachsene, erwachsener, erwachsenen, normal, normale, normalpreis, vollpreis, vollzahler, voll, vollen]
  everybody: [wir sind, beide, alle]
  price: [wie viel, wieviel, kostet, kosten, preise, der preis, wie teuer, zahlen kinder, zahlt, günstiger für, weniger für, billiger für]
  mid_price: [mittlere preisklasse, mittleren preisklasse, mittlere kategorie, mittleren kategorie, mittlere preislage, mittlerer preis]
  promo: [rabattcode, gutscheincode, aktionscode, promocode, vorverkaufscode, gutschein, einen code, code eingeben, code einlösen, code ein, code ist]
  waitlist: [warteliste, benachrichtigen, bescheid geben, frei wird, frei werden, ausverkauft + restkarten, ausverkauft + chance, jemand absagt, jemand storniert]
  kinds:
    - [child, children, junior, kind, kinder, kindern, kids, jugendliche, jugendlicher, kinderpreis, kinderkarte, kinderkarten, kinderticket, kindertickets, unter 16, under 16, unter 18]
    - [student, studentin, studenten, studentinnen, studierende, schüler, schülerin, azubi, studentenrabatt, studentenkarte, studentenkarten, studententicket, schülerkarte, schülerkarten]
    - [senior, senioren, rentner, rentnerin, in rente, über 65, seniorenpreis]
  full_price: [voller preis, vollen preis, vollpreis, normalpreis, normaler preis, normalen preis, vollzahler]
  no_reduction: [keine ermäßigung, ohne ermäßigung, nicht ermäßigt, kein rabatt, ohne rabatt, keine kinder, ohne kinder]
  referrals: [die theaterkasse, die abendkasse, fragen sie an der kasse]
  this_event: [dieses stück, diesem stück, diese vorstellung, dieser vorstellung, diese veranstaltung, dieser veranstaltung, diese aufführung, dieser aufführung, dieses konzert, diesem konzert, diese show, diese oper, dieser seite, hierfür]
  title_questions: [wann läuft, wann ist, wann spielt, wann beginnt, wann kommt, läuft, spielt ihr, spielen sie, zeigt ihr, zeigen sie, was ist mit, wie lange dauert]
  place_leads: [in, im, zu, an, über, während, um, bei, von]
  intents:
    pay: [geht es weiter, geht's weiter, gehts weiter, geht es jetzt weiter, und jetzt, was nun, muss ich jetzt tun, nächste schritt, wie bezahle ich, wo bezahle ich, wo zahle ich, wo kann ich bezahlen, zur kasse, wie + abschließen]
    payment_methods: [paypal, apple pay, google pay, überweisung, lastschrift, bar zahlen, bar bezahlen, klarna, mit ideal, per ideal, bancontact, twint, ec karte, girocard, auf rechnung]
    change_booking: [umtauschen, umbuchen, tauschen, umtausch, gebucht + ändern, gekauft + ändern, gebucht + wechseln, gekauft + wechseln, gebucht + falschen, gekauft + falschen, karten + verschieben]
    cancellation_policy: [wenn ich krank, wenn wir krank, wenn ich nicht kann, stornofrist, frist, nicht kommen + was, krank + was, verhindert + was, bis wann geht das, bis wann kann ich, bekomme ich alles zurück, bekommen wir alles zurück, vollen betrag zurück]
    find_events: [was empfehlen sie, können sie empfehlen, könnt ihr empfehlen, eine empfehlung, was für jugendliche, etwas für jugendliche, und danach, was lohnt sich, was sollte + ansehen]
    human_agent: [an wen + wenden, an wen + wende, jemandem sprechen, ansprechpartner]
    payment_issue: [karte + abgelehnt, kreditkarte + abgelehnt, zahlung + fehlgeschlagen, zahlung + abgelehnt]
    delivery: [hinterlegen, per post, zugeschickt, wallet, screenshot, abendkasse + abholen, kasse + abholen, vor ort abholen]
    ask_price: [begleitung + zahlen, begleitperson + zahlen, begleitung + kostenlos, begleitperson + kostenlos, begleitperson + frei, preisunterschied, was macht das, was kostet xxx, was kosten + xxx, wie teuer]
    event_info: [findet + statt, kürzeste, kürzesten, längste, xxx + abgesagt, fällt + xxx + aus, wann + vorverkauf, wann + verkauf, wird da gespielt]
  answers:
    newsletter: [einen newsletter, keinen newsletter, den newsletter, euren newsletter, ihren newsletter, zum newsletter, newsletter + abonnieren, newsletter + abbestellen, newsletter + abmelden, newsletter + anmelden, newsletter + kündigen, melde + newsletter]
    password_forgotten: [passwort, kennwort, nicht anmelden, nicht einloggen, nicht mehr anmelden, nicht mehr einloggen]
    account_optional: [ein konto, kein konto, ohne konto, kundenkonto, registrieren, als gast, ohne anmeldung, muss + mich + anmelden]
    admission: [eigene karte, eigenes ticket, ausweis, personalausweis, studentenausweis, schoß, nachweis, personalisiert, personengebunden, muss + mitbringen, karte + geschenkt bekommen, karten + geschenkt bekommen]
    refund_time: [wie lange + erstattung, wie lange + rückerstattung, wie lange + geld, wie schnell + geld, wie schnell + erstattung, wann + geld + wieder da, wann + geld + konto]
    no_vouchers: [gutscheine, geschenkgutschein, geschenkgutscheine, gutschein + kaufen, gutschein + verschenken]
    pay_later: [abendkasse zahlen, abendkasse bezahlen, kann + später zahlen, kann + später bezahlen, vor ort zahlen, vor ort bezahlen]
    if_cancelled: [wenn + ausfällt, falls + ausfällt, wenn + abgesagt wird, bei ausfall, bei absage]
    seat_map: [saalplan, sitzplan, selbst aussuchen, selber aussuchen, selbst wählen, selbst auswählen, selber wählen]
  schedule:
    performances: [vorstellung, vorstellungen, stück, stücke, veranstaltung, veranstaltungen, aufführung, aufführungen, konzert, konzerte, matinee, matineen, nachmittagsvorstellung, nachmittagsvorstellungen, abendvorstellung, abendvorstellungen, vormittagsvorstellung, etwas, was läuft, was beginnt, was fängt, was gibt, was spielt, läuft]
    morning: [vormittag, vormittags, morgens, vormittagsvorstellung]
    afternoon: [nachmittag, nachmittags, nachmittagsvorstellung, nachmittagsvorstellungen, samstagnachmittag, sonntagnachmittag]
    daytime: [matinee, matineen, tagsüber]
    evening: [abend, abends, abendvorstellung, abendvorstellungen, freitagabend, samstagabend, sonntagabend]
    negations: [nicht, keine, nicht am, nicht die, außer, außer am]
    greetings: [guten abend, schönen abend, schönen nachmittag, guten morgen]
    searches: [was läuft, was spielt ihr, was wird gespielt]
    anew: [etwas, irgendwas, irgendetwas, sonst, was läuft, was gibt, was spielt, was wird, was habt, was haben, ihr was, sie was, es was, auch was, stücke, veranstaltungen, welches stück, empfehlen, programm, spielplan, vorstellungen]
    follow_ups: [was ist mit, wie wäre, wie sieht, und, oder, lieber]
    other_dates: [andere termine, anderen termin, anderer termin, anderen termine, anderen tag, anderen tagen, anderen abend, weitere termine, welche termine, wann noch, wann + sonst + gespielt, wann + sonst + läuft, ersatztermin, alle termine, welchen tagen, anderes datum]
    first_date: [premiere, erste vorstellung, ersten vorstellung, ersten abend, ersten termin, nächste vorstellung, nächsten termin, nächstmöglichen, früheste, frühesten]
    last_date: [dernière, letzte vorstellung, letzten vorstellung, letzten abend, letzten termin]
    outings: [geburtstag, hochzeitstag, jahrestag, überraschen, ausgehen, besuch, besuchen, in der stadt, urlaub, theater, kommen, idee, ideen, zeit, etwas, schenken, noch was, ihr was, es was]
    any_day: [einem, einen, ein, irgendeinem, montags, montagen, dienstags, dienstagen, mittwochs, donnerstags, donnerstagen, freitags, freitagen, samstags, samstagen, sonntags, sonntagen, anderen]
    ages: [n jährige, n jährigen, n jähriger, n jähriges, n jahre, n jahren, sie ist n, er ist n, sohn ist n, tochter ist n, enkel ist n, enkelin ist n, kinder ab n, kinder sind n, nichte ist n, neffe ist n, kind ist n, enkel sind n, sie sind n, ist erst n, wird n, alter von n]
    same_age: [das alter, dem alter, dieses alter, diesem alter, für ihn, für sie, geeignet, passendes, passen, passt, stattdessen, empfehlen, sonst]
    family: [für kinder, für die kinder, für familien, ganze familie, kinderstück, kinderstücke, kindertheater, familienstück, kleine kinder, kindgerecht, mit kindern, mit den kindern, für ein kind, für meine kinder, enkeln, kindervorstellung, für die familie]
    shifts:
      7: [woche später, woche darauf, woche danach, woche drauf, freitag danach, samstag danach, sonntag danach]
      -7: [woche früher, woche davor]
      1: [tag später, tag danach, tag darauf]
      -1: [tag früher, tag davor, abend davor]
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
    number: [buchungsnummer, bestellnummer, auftragsnummer, reservierungsnummer, buchungscode, referenznummer, nummer meiner buchung, nummer meiner bestellung, nummer hat meine buchung]
    receipt: [quittung, beleg, kaufbeleg, zahlungsbeleg, eine rechnung, die rechnung, meine rechnung, keine rechnung]
    paying: [zahlen, bezahlen, akzeptieren]
    mail: [die mail, die e mail, die email, mail ist, nichts bekommen, nicht bekommen, nicht erhalten, nichts angekommen, keine karten bekommen, nochmal schicken, noch einmal schicken, erneut senden, spam, dem handy, nicht angekommen, noch keine karten, noch keine tickets, keine tickets bekommen]
    wrong_address: [falsche adresse, falsche e mail, falsche email, falsche mail, falsche mailadresse, vertippt, tippfehler, verschrieben, adresse falsch, mail falsch, mailadresse falsch, adresse ist falsch, adresse ändern, mailadresse ändern]
    beside: [neben uns, neben unseren, neben unserem, neben unsere, neben meinem platz, neben meinen, platz neben mir, plätze neben mir, bei uns sitzen, dazukaufen, dazubuchen, nachkaufen, nachbuchen, dazu kaufen, dazu buchen, weitere + selben abend, weitere + gleichen abend]
    one_more: [noch einen, noch eine, noch ein, einen weiteren, eine weitere, einen zweiten, einen dritten, einen vierten, einen fünften, eine zweite, eine dritte, eine vierte, eine fünfte]
    pass_on: [soll + bekommen, sollen + bekommen, soll + kriegen, soll + meine + haben, schicken, schicke, senden, sende, weiterleiten, weitergeben, geben, übertragen, teilen, verschenken, überlassen, abgeben, statt mir, meiner stelle, übernehmen, übernimmt, für mich gehen, stattdessen gehen, hingehen, nutzen, benutzen, umschreiben, weiterschicken, getrennt]
    recipients: [freund, freundin, freunde, freunden, jemand anderen, jemand anderem, jemandem, meine frau, meiner frau, meinen mann, meinem mann, sohn, tochter, schwester, bruder, mutter, vater, kollegen, kollegin, nachbarin, nachbarn, nachbar, jemand, eltern, kollege, nichte, neffen, mein mann, enkel, enkelin, bekannte, bekannten, andere person, oma, tante]
