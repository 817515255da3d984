# Was läuft, wann und wo, was es kostet, was noch frei ist.
# "when" hat das Gewicht einer Absicht nach jeder Aktion des Assistenten; siehe en/finding.yaml.

intents:
  find_events:
    description: Herausfinden, was läuft
    examples: ["Was läuft am Wochenende?", "Zeig mir die Veranstaltungen"]
    when: { unknown: 260, opening: 420, question: 4, offer: 16, answer: 16, confirmation_request: 3, booking_suggestion: 8, done: 16, failed: 60, anything_else: 8 }
    templates:
      - "was (läuft|gibt es|ist los|steht an|wird gespielt|wird gezeigt|wird geboten|wird aufgeführt|findet statt|kommt) [alle] [<hier>] [<wann>] [zu sehen]"
      - "was (läuft|gibt es|ist los|wird gespielt|ist) [<wann>] [<hier>] [im programm|auf dem programm|im theater|auf der bühne]"
      - "was (kann ich|kann ich hier|sollte ich|soll ich) [<wann>] [<hier>] [guter] (sehen|anschauen|ansehen|besuchen|unternehmen|erleben)"
      - "was (hast du|bietest du|zeigst du|spielt ihr|spielst du|empfiehlst du|würdest du empfehlen) [<wann>] [<hier>] (im programm|im angebot|<wann>)"
      - "(welcher|was für) (<ding>) (läuft|gibt es|ist|wird|findet|spielt|kommt|kann ich sehen) [<wann>] [<hier>] [gespielt|statt|geboten]"
      - "[<ich_weiß>] (welcher|was für) (<ding>) [es] [<wann>] [<hier>] (gibt|läuft|stattfindet|gespielt wird)"
      - "gibt es [<wann>] [<hier>] [etwas|ein|irgendwelche|interessante|neuer|guter|anderer] (<ding>|etwas interessantes|etwas schönes|etwas zu sehen|etwas für kinder|karte für etwas) [<hier>] [<wann>]"
      - "gibt es [<wann>] etwas (schönes|interessantes|neues|lustiges|spannendes|tolles|für kinder|für der ganze familie|mit musik) [<hier>] [<wann>]"
      - "(zeig mir|sag mir|gib mir|nenn mir|such mir|such|finde|liste|liste mir) [der|alle|ein|ein paar|der nächster|dein] (<ding>|programm|spielplan|veranstaltungskalender|übersicht|angebot) [auf] [<hier>] [<wann>]"
      - "[alle] (<ding>) (<hier>|<wann>) [<wann>]"
      - "[der|dein|euer] (programm|spielplan|veranstaltungsplan|veranstaltungskalender|kalender|repertoire|terminkalender|übersicht) [für] [<wann>] [<hier>]"
      - "<ich_weiß> was [<wann>] [<hier>] (läuft|los ist|gespielt wird|es gibt|gegeben wird|auf dem programm steht)"
      - "(ich suche|ich bin auf der suche nach|ich interessiere mich für|ich hab lust auf|ich habe lust auf|ich hätte lust auf) [ein] [guter|schönes|*] (<ding>|etwas) [<hier>] [<wann>]"
      - "ich möchte [<wann>] (ausgehen|weggehen|raus|etwas unternehmen|etwas sehen|etwas erleben|ins theater|ins konzert|in der oper|ins kino|auf ein konzert) [gehen] [<hier>] [<wann>]"
      - "ich möchte [<wann>] [<hier>] [ein|etwas] (<ding>|schönes|lustiges|interessantes) (sehen|besuchen|anschauen|hören|erleben)"
      - "(hast du|gibt es) (ein|irgendwelche|einen) (tipp|tipps|empfehlung|empfehlungen|vorschlag|vorschläge|idee|ideen) [für] [<wann>] [<hier>]"
      - "(empfiehl|empfehlen sie|kannst du mir empfehlen|kannst du empfehlen|schlag|schlagen sie) [mir] [ein|etwas] [<ding>] [<wann>] [<hier>] [vor]"
      - "[<wann>] (etwas los|was los|irgendwas los) [<hier>] [<wann>]"
      - "[der] (nächster|neuer|heutiger|aktueller|aktuelle|heutige) (<ding>|programm|termin) [<hier>] [<wann>]"
      - "was kann ich (mir|uns) [<wann>] [<hier>] (anschauen|ansehen|anhören)"
      - "[wir haben besuch und] (suchen|brauchen|möchten) [noch] etwas (für|zu) [<wann>] [unternehmen|zu tun]"
      - "wo kann ich [<wann>] [ein] (<ding>|{event}|*) (sehen|anschauen|hören|besuchen) [<hier>]"
      - "[und] was (läuft|ist|gibt es|spielen sie|spielt) (in {city}|im {venue}|am {date}|{date}|in der {venue}) [<wann>]"
      - "(wird|spielt|läuft|kommt) [hier] (irgendwo|*|ein *) [<wann>] [<hier>] [gespielt|gezeigt|aufgeführt]"
      - "mir ist langweilig [was gibt es|was läuft|was kann ich machen] [<wann>]"
      - "(welcher|was für) (<ding>|produktionen|inszenierungen) (kann ich [hier|gerade] (buchen|besuchen|anschauen)|hast du [im angebot|im programm]|bietest du an|spielt du|zeigt du|stehen (an|auf der spielplan|auf der programm|zur auswahl)|sind (buchbar|im verkauf|im angebot|geplant|im programm|frei)|laufen) [<wann>|aktuell]"
      - "was (steht|ist|hast du) [<wann>|aktuell|derzeit] (auf der spielplan|im spielplan|auf der programm|im verkauf|im angebot|buchbar|geplant)"
      - "was (wird|spielt du|spielen du|zeigt du|läuft) (demnächst|aktuell|derzeit|gerade|als nächster|in der spielzeit|in der saison) [gespielt|gezeigt|aufgeführt|gegeben]"
      - "(kann ich|wo kann ich|wo finde ich|kannst du mir|ich möchte) (der|dein) [aktuellen|aktuelle] (spielplan|programm|veranstaltungskalender) [sehen|zeigen|ansehen]"
      - "(was kann ich|wofür kann ich karte|wofür gibt es karte) [hier|gerade] buchen"
      - "(gibt es|läuft|spielt du) <wann> [noch] (etwas|was)"
      - "(guten {date}|guten tag|guten abend|hallo) was (läuft|gibt es) [bei dir|hier]"
      - "(welcher|was für) (veranstaltung|stück|konzert|show|oper) (gibt es|läuft|hast du|spielt du) [bei dir|hier|gerade|demnächst]"
      - "<frage> (habt ihr|gibt es|spielt ihr|zeigt ihr|kommen|laufen|macht ihr) (bald|demnächst|in nächster zeit|wieder|zurzeit|in dieser spielzeit|in den nächsten wochen) [wieder|irgendwelche] <sparte> [im programm|im angebot]"
      - "(stehen [bald|demnächst] <sparte> (an|auf dem spielplan)|sind [bald|demnächst] <sparte> (geplant|im programm|zu sehen))"
      - "(welche|was für) <sparte> (kommen|stehen|sind|gibt es|habt ihr) [bald|demnächst|als nächstes] [an|geplant|im programm]"
      - "(habt ihr|spielt ihr|zeigt ihr|bietet ihr) <sparte> [im programm|im angebot|an]"
      - "(erzähl mir|erzählen sie mir|ich möchte mehr) (von den|über die|etwas über die) (kommenden|nächsten|aktuellen) (vorstellungen|stücke) [wissen]"
      - "(gib mir|zeig mir|gibt es|habt ihr) eine (liste|übersicht|aufstellung) (der|aller|eurer|mit allen) (vorstellungen|stücke|termine)"
      - "was (führt ihr|führen sie) [<wann>] auf"

  event_info:
    description: Mehr über eine Veranstaltung erfahren
    examples: ["Wann beginnt Hamlet?", "Wo ist das?"]
    when: { unknown: 70, opening: 160, question: 3, offer: 340, answer: 60, confirmation_request: 130, booking_suggestion: 65, done: 38, failed: 50, anything_else: 76 }
    templates:
      - "(wann|um wie viel uhr|um welcher zeit|ab wann|zu welcher uhrzeit|wie spät) (beginnt|fängt|startet|geht|ist|läuft|findet|endet|öffnet|kommt) [{event}|es|der|der <ding>|der einlass|der saal] [an|los|statt|zu ende]"
      - "(wann|an welcher tag|an welcher termin|wie oft|an welchem datum) (ist|läuft|spielt|wird|kommt|gibt es|findet) [{event}|es|der <ding>|der] [gespielt|gegeben|statt|aufgeführt]"
      - "(wo|in welcher haus|in welcher saal|in welcher theater|an welcher ort) (ist|findet|läuft|spielt|wird|liegt|genau ist) [{event}|es|der <ding>|der|der theater|der haus|{venue}] [statt|gespielt|genau]"
      - "(erzähl|erzähle|erzählen sie|sag|berichte) [mir] [mehr|etwas] (über|von|zu) ({event}|der|dazu|der <ding>|mehr davon)"
      - "[ich möchte|ich brauche|hast du|gibt es|gib mir] (mehr|details|informationen|infos|einzelheiten|näheres|genaueres) (zu|über|zur|zum) ({event}|der <ding>|der|<ding>) [wissen|erfahren]"
      - "(mehr|näheres|details|infos) [dazu|darüber|zu {event}|über {event}|davon]"
      - "(was ist|worum geht es in|worum geht es bei|wovon handelt|um was geht es bei|was für ein stück ist|was für ein) ({event}|es|der|der <ding>) [für ein stück|genau]"
      - "wie lange (dauert|geht|läuft|ist) ({event}|es|der|der <ding>|der vorstellung|der pause)"
      - "wer (spielt|singt|tritt auf|dirigiert|spielt mit|ist dabei|führt regie|steht auf der bühne|macht mit) [bei {event}|in {event}|mit|da]"
      - "(wie ist|was ist|wie lautet) der (adresse|anschrift|beginn|uhrzeit|genaue uhrzeit|ort|veranstaltungsort|spielort|anfangszeit|datum) [von|für|der] [{event}|{venue}|<ding>]"
      - "(adresse|anschrift|anfangszeit|beginn|uhrzeit|datum|ort|spielort|veranstaltungsort|dauer) [von {event}|der <ding>|{venue}]"
      - "(ab welchem alter|für welches alter|ist {event} für kinder|in welcher sprache|ist es auf englisch|gibt es eine pause|gibt es ein pause|gibt es untertitel) [ist] [{event}|der|der <ding>|geeignet]"
      - "wann [genau] ist (<ding>|{event})"
      - "[wann|wo] und (wann|wo) ist [{event}|der]"
      - "an welcher (tag|abend|termin|wochentag) [läuft|ist|spielt|gibt es] ({event}|der|es)"
      - "<ich_weiß> (wann|wo|um wie viel uhr) ({event}|der|es|der <ding>) (beginnt|anfängt|ist|stattfindet|läuft|losgeht|gespielt wird)"
      - "(welcher termin|welcher datum|welcher tag|welche vorstellung|welcher veranstaltung) (gibt es|hat|gibt's|hast du) (für|von|bei|zu) {event}"
      - "wie komme ich (hin|dahin|dorthin|zu {venue}|zum {venue}|zum theater|dort hin)"
      - "wie lange (dauert|geht|läuft) ({event}|das|es|das <ding>|die vorstellung)"
      - "(wann|um wie viel uhr) (ist|endet) ({event}|das|es|die vorstellung) [zu ende|aus|vorbei]"
      - "(wann|ab wann|um wie viel uhr) (ist|öffnet|öffnen|machen|beginnt) (der|die) (einlass|türen|saal|foyer|haus|theater|abendkasse) [auf] [für|bei] [{event}]"
      - "(gibt es|hat das theater) [dort|da] [ein|eine] (parkplatz|parkplätze|parkhaus|tiefgarage|pause|aufzug|fahrstuhl|rampe)"
      - "wo (kann|können|soll) (ich|wir) [dort|da|mein auto] parken"
      - "(ist|sind) (das theater|der saal|das haus|{venue}|die toiletten|es) (barrierefrei|rollstuhlgerecht|mit dem rollstuhl erreichbar)"
      - "wie komme (ich|wir) (dahin|dorthin|zum theater|zu {venue})"
      - "wann (beginnt|startet|endet) {event}"

  ask_price:
    description: Fragen, was eine Karte kostet
    examples: ["Was kostet eine Karte für Hamlet?", "Wie teuer sind die Karten?"]
    when: { unknown: 50, opening: 45, offer: 170, answer: 50, confirmation_request: 6, booking_suggestion: 6, done: 3, anything_else: 4, question: 2 }
    templates:
      - "(was|wie viel) kostet [{quantity}|ein|der|der günstigster] [karte|platz|es|eintritt|spaß] [für|in|im|bei|zu] [{event}|{section}|der <ding>|{quantity} person|kinder|der <ding> am {date}]"
      - "(was|wie viel) kostet ({event}|es|der|der eintritt|der karte|der <ding>|{section}|{quantity} karte|{quantity} karte für {event}|ein platz)"
      - "wie teuer (ist|wird|wäre|wird es|ist es) [{quantity}|ein|der] [karte|platz|{event}|es|eintritt|der] [für|in|im] [{event}|{section}|der <ding>]"
      - "(wie hoch ist|was ist|wie ist|wie sind|wie hoch sind|nenn mir|sag mir|zeig mir|welcher) der (preis|eintritt|kosten|ticketpreis|tarif) [für|von|der] [{event}|{quantity} karte|ein karte|der karte|{section}|der <ding>]"
      - "[der] (preis|eintritt|preisliste|preiskategorien|preisklassen|tarif|tarife|kosten) [für] [{event}|{section}|{quantity} karte|der <ding>|ein karte]"
      - "(was|wie viel) (muss|müsste|soll|würde|muss ich) [ich|man|wir] [für {quantity} karte|dafür|für {event}|für ein karte] (bezahlen|hinlegen|hinblättern|ausgeben|berappen)"
      - "(was|wie viel) (macht|kommt) (es|der|{quantity} karte|der zusammen|es für {quantity}|der insgesamt) [zusammen|insgesamt|für {event}]"
      - "welcher (preis|preiskategorien|preisklassen|kategorien|preisstufen) (gibt es|hat|hast du|sind) [bei|für] [{event}]"
      - "(was ist|wo ist|welcher ist|gibt es) [der|ein] (günstigster|teuerste|beste) (karte|platz|kategorie) [für {event}]"
      - "(gibt es|hast du|bekomme ich|bekommt man|bietest du) [ein|für] (ermäßigung|rabatt|rabatte|studentenrabatt|ermäßigte karte|vergünstigung|vergünstigungen|gruppenrabatt|seniorenpreis|kinderpreis) [für] [studenten|kinder|schüler|rentner|senioren|gruppen|{event}]"
      - "(zahlen|kostet|bezahlen) (kinder|studenten|schüler|senioren|rentner) [weniger|der volle preis|voll|eintritt]"
      - "(ist|sind) ({event}|der|der karte|es) [zu] (teuer|günstig|billig|bezahlbar|kostenlos|umsonst|gratis)"
      - "<ich_weiß> (was|wie viel) (es|der|der karte|ein karte|{event}|der eintritt) kostet [für {event}]"
      - "ab wie viel [euro] (geht es los|gibt es karte|kostet es)"
      - "kann ich mir {event} leisten"
      - "(wie viel|was) kostet es für (kinder|studenten|schüler|ein familie|{quantity}|{quantity} person)"
      - "(was|wie viel) kostet ({quantity}|ein|der) (besuch|theaterbesuch|abend|<ding>|konzertbesuch) [bei dir|hier|im theater]"
      - "(was|wie viel) (zahle ich|bezahle ich|zahlt man|verlangt du|verlangen du|nimmst du) (für|pro) [{quantity}] (karte|platz|person|der eintritt)"
      - "wie (teuer|hoch) (sind|ist) [bei dir] (der|dein|{quantity}) (karte|platz|preis|eintritt|<ding>) [bei dir]"
      - "(mit welcher preis|mit welcher kostet) muss ich rechnen"
      - "(wo (finde|sehe) ich|kannst du mir|zeig mir) (der|dein) (preis|preisliste) [nennen|zeigen|sagen]"
      - "(in welcher|wie ist die|wie groß ist die) (preisspanne|preislage|preisklasse) [liegen die karten|bewegen sich die karten]"
      - "(wo|bei wie viel) (liegen|beginnen|starten|fangen) (die|eure) preise [an]"
      - "(habt ihr|gibt es|wo finde ich) (eine|die) (preisübersicht|preistabelle|preisliste|preisinformation)"
      - "(für|ab) wie viel gibt es (plätze|karten)"

  check_availability:
    description: Sehen, wie viele Plätze frei sind
    examples: ["Gibt es noch Karten für Hamlet?", "Ist Hamlet ausverkauft?"]
    when: { unknown: 110, opening: 35, offer: 12, answer: 10, confirmation_request: 6, booking_suggestion: 5, done: 3, anything_else: 6, question: 4, failed: 10 }
    templates:
      - "gibt es [noch] [überhaupt|irgendwo|ein paar|freie|{quantity}] (karte|platz|restkarten) [frei] [für|bei|in|im] [{event}|{section}|{date}|der <ding>|{event} am {date}|{event} {date}]"
      - "(hast du|sind|wären|habt ihr) [noch] [ein paar|freie|{quantity}|irgendwelche] (karte|platz) [für {event}|für {date}|bei {event}|in {section}|im {section}] [frei] [für {event}|übrig]"
      - "ist [{event}|es|der <ding>|der|{section}] [am {date}|{date}] [bereits|komplett] (ausverkauft|voll|ausgebucht|frei)"
      - "(ist|wäre) [platz] {seat} [noch] (frei|besetzt|weg|vergeben|belegt) [bei {event}|für {event}]"
      - "wie viel (karte|platz) (sind|gibt es|hast du|wären) [noch] [frei|da] [für {event}|bei {event}|in {section}|im {section}|am {date}]"
      - "welcher (platz|karte|reihen) (sind|gibt es|hast du|wären) [noch] [frei] [für {event}|bei {event}|in {section}|im {section}]"
      - "(bekomme|krieg|kriege|kriegt man|bekommt man) ich [noch] [{quantity}] (karte|platz) [für|bei] [{event}|{date}|der <ding>]"
      - "kann ich noch [{quantity}] (karte|platz) (bekommen|kriegen|haben|buchen) [für {event}]"
      - "kann ich [noch] [{quantity}] (karte|platz) [für {event}] (bekommen|kriegen)"
      - "(freie|noch) (karte|platz|sitze) [frei] [für|bei|in] ({event}|{date}|{section}) [frei]"
      - "noch (karte|platz) frei [für {event}|bei {event}]"
      - "noch (karte|platz) [für {event}|bei {event}|da]"
      - "(verfügbarkeit|platzverfügbarkeit|kartenverfügbarkeit|kontingent|restkarten|saalplan|sitzplan) [für|von|prüfen] [{event}|{date}]"
      - "(prüf|prüfe|schau|check|guck|sieh|schauen sie|sehen sie|prüfen sie) [nach|bitte] [ob] [es] [noch] (karte|platz|der verfügbarkeit) [für {event}|bei {event}] [gibt|frei sind|da sind]"
      - "<ich_weiß> ob [es] [noch] (karte|platz|etwas) [für {event}|bei {event}] (gibt|frei ist|da ist|frei sind|da sind)"
      - "<ich_weiß> (welcher|wie viel) (platz|karte) [noch] [für {event}] (frei sind|es gibt|da sind|übrig sind)"
      - "(sind|gibt es|hast du) [noch] {quantity} (karte|platz) (nebeneinander|zusammen|frei|beieinander) [für {event}|frei]"
      - "(zeig mir|nenn mir) der (freien|freie|verfügbaren|restlichen) (platz|karte) [für {event}|bei {event}]"
      - "(ist|sind) [in|im|auf] {section} [noch] [etwas|platz|karte] frei [für {event}]"
      - "passen wir (alle|{quantity}) [noch] (rein|hinein) [bei {event}]"
      - "gibt es [noch] [etwas|was] für {event} [am {date}|{date}]"
      - "(gibt es|hast du|habt ihr) [noch|auch] (rollstuhlplätze|rollstuhlplatz|barrierefreie plätze|plätze für rollstuhlfahrer|plätze am gang) [für|bei] [{event}|{date}]"
      - "(ist|wäre|gibt es|hast du) [überhaupt] noch (etwas|was|platz) frei [für {event}|für uns|{date}]"
      - "[wie|wo] kann ich [der] (verfügbarkeit|freie platz|freien platz|belegung|auslastung) (prüfen|sehen|abfragen|einsehen|checken|anzeigen)"
      - "(wie|wo) (sehe|erkenne|erfahre|finde) ich (freie platz|der freien platz|welcher platz [noch] frei sind|ob [noch] (platz|etwas) frei (sind|ist))"
      - "(bist du|ist alle|sind alle (platz|karte|veranstaltung)) [bereits] (ausverkauft|ausgebucht|weg|vergeben|belegt)"
      - "(gibt es|hast du) [noch] (restplätze|restkarten|freie platz|freie karte|kapazitäten)"
      - "wie (voll|gut besucht|ausgelastet|ausgebucht) (ist|seid) (es|ihr|der saal|das haus|die vorstellung|{event})"
      - "(woran|wie|wo) (erkenne|sehe|merke|weiß) ich (ob|welche) [{quantity}|der] (platz|karte) [noch] (belegt|frei|besetzt|vergeben|weg|verkauft) (ist|sind)"
      - "(ist es zu spät|habe ich noch eine chance|ist es noch möglich|besteht noch die chance) [um] [noch] (karten|{quantity} platz) zu (bekommen|kriegen|ergattern)"
      - "(welche|wie viele) (plätze|karten) sind (noch nicht|bereits|) (verkauft|vergeben|belegt|besetzt|gebucht)"

  request_alternatives:
    description: Etwas anderes sehen als das Vorgeschlagene
    examples: ["Gibt es noch etwas anderes?", "Welche anderen Termine gibt es?"]
    when: { unknown: 24, opening: 1, offer: 360, answer: 110, confirmation_request: 8, booking_suggestion: 8, done: 6, failed: 10, anything_else: 10, question: 2 }
    templates:
      - "(gibt es|hast du|habt ihr|hätten sie|findest du) [noch] (etwas|was) (anderer|weiteres|besseres|günstigeres) [<wann>] [<hier>]"
      - "[nein|ok] (gibt es|hast du|sind) [noch|denn] [ein|irgendwelche] (anderer|weitere|bessere|alternative) (platz|karte|termin|veranstaltung|tage|zeiten|möglichkeiten|stück|vorschläge|konzert|show|häuser) [frei] [<hier>] [<wann>]"
      - "welcher (anderer|weiteren|weitere) (platz|termin|veranstaltung|tage|zeiten|möglichkeiten|stück|konzert) (gibt es|hast du|sind|wären) [noch] [frei] [<wann>]"
      - "[nein|ok] (was|wer) [gibt es|hast du|läuft|wäre|kommt|steht] (sonst|noch sonst|außerdem) [noch] [<hier>] [<wann>] [zur auswahl|frei|an|im angebot]"
      - "was gibt es (sonst|außerdem|noch) [noch] [<wann>]"
      - "[nein] (etwas|was) anderer"
      - "[nein|ok] (zeig mir|such mir|such|gib mir|finde|nenn mir|ich möchte|ich hätte) [noch] (etwas anderer|was anderer|anderer platz|ein anderer <ding>|ein anderer termin|anderer termin|anderer veranstaltung|ein anderer|anderer|weitere|mehr|mehr davon|mehr auswahl|alternativen|der nächsten) [sehen|haben|an]"
      - "[nein] (ein anderer|anderer) (platz|termin|tag|veranstaltung|stück|show|konzert|haus|theater|stadt|uhrzeit|vorschlag) [gibt es|hast du|geht auch]"
      - "(kein|nichts) (davon|von der|davon gefällt mir) [was gibt es sonst|etwas anderer|passt|zeig mir anderer]"
      - "(der|es|davon|dieser) (gefällt mir|passt mir|sagt mir|gefallen mir|passen mir|taugt) nicht [so] [was gibt es sonst|etwas anderer|hast du anderer|zeig mir anderer|zu]"
      - "(alternativen|alternative|weitere|anderer|der nächster|sonst noch was|noch was|weitere vorschläge|andere möglichkeiten)"
      - "(weiter vorne|weiter hinten|weiter vorn|näher an der bühne|bessere platz|günstigere platz|billigere karte|etwas günstigeres|weiter in der mitte|etwas billigeres) [gibt es|geht der|hast du|ist da etwas|wäre besser]"
      - "(gibt es|hast du|geht es) [etwas|auch|noch] (weiter vorne|weiter hinten|weiter vorn|näher an der bühne|bessere platz|günstigere platz|billigere karte|günstigeres|mehr in der mitte|billigeres|bessere|günstiger|billiger)"
    after:
      offer:
        - "[nein|lieber|ok] [und|oder] (etwas|was|ein <ding>|<ding>|eins) (in {city}|im {venue}|am {date}|{date}|mit *|von *|ohne *)"
        - "[nein] lieber (etwas|was|ein|ein anderer) (mit *|*|in {city}|<ding>|lustiges|klassisches|modernes)"
        - "(geht|gibt es|ginge) [es|der] [auch] (an ein anderer tag|zu ein anderer zeit|später|früher|woanders|am {date}|in {city}|um {time})"
