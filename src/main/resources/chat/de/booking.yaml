# Karten kaufen, und was danach mit ihnen geschieht.

intents:
  book_tickets:
    description: Karten buchen
    examples: ["Zwei Karten für Hamlet, bitte", "Ich möchte die Plätze A-3 und A-4 für Hamlet buchen"]
    when: { unknown: 170, opening: 330, question: 8, offer: 80, answer: 65, confirmation_request: 4, booking_suggestion: 6, done: 6, failed: 80, anything_else: 9 }
    templates:
      - "[<ich_kaufe>] [{quantity}|ein|der|ein paar|mein|einige] (karte|platz) [für|zu|im|bei] [{event}|<ein_ding>|{date}|{event} am {date}|{event} {date}|<ein_ding> {date}] buchen [<hilfe>]"
      - "[<ich_kaufe>] [{quantity}|ein|ein paar] (karte|platz) (für|zu|bei) ({event}|<ein_ding>) [am] [{date}] (haben|buchen|nehmen|holen|ordern|besorgen)"
      - "(ich möchte|ich brauche|ich nehme|wir nehmen|ich bekomme|ich hole|gib mir|besorg mir|besorge mir|hol mir|wir nehmen) {quantity} (karte|platz) [für|zu|bei|in|im] [{event}|{section}|{date}|der <ding>|{event} am {date}|{event} {date}|mein familie]"
      - "(ich möchte|ich brauche|ich nehme|ich suche|gib mir|besorg mir|buche|buche mir|buche uns) [ein|ein paar|der|noch] (karte|platz) [für|zu|bei|in|im] [{event}|{section}|{date}|<ein_ding>|{event} am {date}|{event} {date}]"
      - "(buche|buche mir|buche uns|kannst du mir|kannst du uns) {quantity} (karte|platz) [für|zu|bei|in|im] [{event}|{section}|{date}|<ein_ding>] [buchen]"
      - "{quantity} (karte|platz) [für|zu|bei] ({event}|{date}|<ein_ding>) [am {date}|{date}|in {section}|im {section}]"
      - "{quantity} (karte|platz)"
      - "{quantity} (karte|platz) (in|im|auf) [der] {section} [für {event}]"
      - "{quantity} {section} [karte|platz] [für {event}]"
      - "{quantity} [mal] {event} [am] [{date}]"
      - "{event} [für] {quantity} [person|karte|leute]"
      - "{event} {quantity} karte [am] [{date}]"
      - "{event} karte"
      - "karte [für|zu] ({event}|<ein_ding>) [am {date}]"
      - "[ich möchte|buche|ich nehme] [platz] {seat} (für|bei) {event} [buchen]"
      - "(buche|ich möchte|ich nehme|gib mir|reservier mir) [platz|der platz] {seat} [für {event}|bei {event}] [buchen|haben]"
      - "{event} {seat}"
      - "{section} für {event}"
      - "ich möchte [mit {quantity} person|{quantity}|am {date}|{date}|zu {quantity}] [zu|in|ins|bei] {event} [am {date}] [gehen|sehen|anschauen|ansehen|buchen|besuchen]"
      - "(wir sind {quantity} und|wir|ich) [würden|möchte|wollen] [gern] (zu|in) {event} [gehen]"
      - "buche {event} [für {quantity}|am {date}|für {quantity} person]"
      - "(neuer buchung|ein neuer buchung|ein buchung|buchung) (machen|anlegen|starten|vornehmen|beginnen|tätigen) [für {event}]"
      - "<ich_kaufe> [ein|neuer] buchung (machen|vornehmen|tätigen|aufgeben) [für {event}|für {quantity} person] [<hilfe>]"
      - "(buche|buchen|karte|kartenkauf|karte buchen|ticketkauf|jetzt buchen|kaufen)"
      - "[<ich_kaufe>] (der|es|hier) buchen [<hilfe>]"
      - "[<hilfe>] beim (kauf|buchen|kartenkauf|ticketkauf|bestellen) [von karte|von ein karte] [helfen|für {event}]"
      - "ich (brauche|möchte) hilfe beim (kauf|buchen|kartenkauf|ticketkauf) [von karte|für {event}]"
      - "für {event} (brauche|möchte|hätte|nehme|bräuchte) (ich|wir) {quantity} (karte|platz)"
      - "für {event} {quantity} [karte|person|platz]"
      - "(am {date}|{date}) {quantity} karte [für {event}]"
      - "{quantity} (erwachsene|person|leute) [und {quantity} kinder] [für {event}|für {date}]"
      - "mein (frau|mann|freundin|freund|familie|tochter|sohn|mutter|kollegen|freunde) [und ich] (möchten|wollen|würden|brauchen) (zu {event}|in {event}|{event} sehen|{quantity} karte|karte für {event}|karte)"
      - "[ich möchte|wir möchten] {quantity} (karte|platz) [für|zu|bei] [{event}] [aber|am liebsten|möglichst|und] <wunsch>"
      - "{quantity} mal {event} [aber|am liebsten] <wunsch>"
      - "(ich habe|wir haben|unser budget ist) {money} [für {quantity}] [insgesamt|zusammen] [was bekommen wir] [für {event}]"
      - "{quantity} (möchten|wollen|würden gern) {event} [sehen|anschauen]"
      - "{quantity} (rollstuhlplätze|rollstuhlplatz) [für|bei] [{event}]"
    after:
      opening:
        - "[ich möchte|ich suche|gib mir] (etwas|ein <ding>|<ding>) [<hier>] [<wann>] für {quantity} [person]"
        - "(der|den|dieser) buche [ich|mir]"
      offer:
        - "[ok|ja|<gut>] [dann] {quantity} (karte|platz) [für] (der|{choice}|{event}|dafür) [buche|ich nehme]"
        - "[ok|ja] (ich möchte|buche|ich nehme) {quantity} (karte|platz) (dafür|für der|für {choice})"
      failed:
        - "[ok|dann] (versuch|versuche|probier|probiere|versuchen sie) es noch ein [mal|einmal] [mit {quantity} karte|mit ein anderer karte]"

  my_bookings:
    description: Ihre Buchungen sehen
    examples: ["Zeig mir meine Buchungen", "Was habe ich gebucht?"]
    when: { unknown: 110, opening: 30, question: 1, offer: 3, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 6, failed: 6, anything_else: 6 }
    templates:
      - "[zeig mir|zeig|wo sind|welcher sind|wo finde ich|liste|sag mir|nenn mir|öffne|wo ist] [alle] mein (buchung|karte|platz|käufe|einkäufe|eintrittskarten) [an|auf|anzeigen|ansehen|bitte]"
      - "[<ich_will>] mein (buchung|karte|platz|käufe) [für {event}] (sehen|anzeigen|anschauen|ansehen|finden|prüfen|abrufen|herunterladen|ausdrucken|überprüfen|einsehen|aufrufen|runterladen) [<hilfe>]"
      - "(was|welcher karte|welcher veranstaltung|welcher platz|wie viel karte) (habe|hatte|hab|haben) (ich|wir) [bei dir|bisher|bereits] (gebucht|bekommen|gesichert)"
      - "(was|welcher karte|welcher buchung|welcher platz|wie viel karte) (habe|hab|haben) (ich|wir) [bisher|alle]"
      - "(habe|hab|haben) (ich|wir) [bereits|irgendwelche|überhaupt|bei dir] [etwas|karte|ein karte|buchung|kein] (gebucht|buchung)"
      - "(habe|hab|haben) (ich|wir) [bereits|irgendwelche|überhaupt] (buchung|karte|ein buchung) [für {event}|bei dir]"
      - "[der] (status|stand|übersicht|überblick|liste|details) [von|über|zu] mein buchung"
      - "(buchungsübersicht|buchungsstatus|meine buchungen|buchungsverlauf|bestellübersicht|bestellstatus|buchungsdetails|bestellverlauf|buchung anzeigen|buchung ansehen)"
      - "(ist|sind) mein (buchung|karte|platz) [für {event}] (bestätigt|angekommen|durchgegangen|gültig|fix|da|erfolgreich)"
      - "(hat|wurde) mein buchung [für {event}] (funktioniert|bestätigt|angenommen)"
      - "ich (finde|sehe|habe|hab) mein (karte|buchung) [für {event}] nicht [mehr|bekommen|erhalten]"
      - "wo (ist|sind|finde ich|bleiben|liegen) mein (karte|buchung) [für {event}|geblieben]"
      - "ich habe [bereits] ein buchung [für {event}|unter *|auf den namen *|am {date}]"
      - "(für was|für welcher veranstaltung|wann|wofür) habe ich karte [gebucht]"
      - "welche sitze habe ich"
      - "(wie viel|was) (muss ich|müssen wir|habe ich|haben wir) [für {event}|für mein karte] noch [für {event}|für mein karte] [zu] bezahlen"
      - "(wie viel|was) (schulde ich|schulden wir) [dir] [noch] [für {event}]"
      - "(wie viel|was|welcher betrag) ist [für {event}] noch (offen|unbezahlt|fällig|zu bezahlen) [für {event}|bei mein buchung]"
      - "(ist|sind) (noch etwas|noch was|mein buchung|mein {event} karte) (offen|zu bezahlen|unbezahlt|vollständig bezahlt)"
      - "<ich_will> (der|mein) (rest|aufpreis|differenz|restsumme|offenen betrag|zuzahlung|nachzahlung) [für {event}] [(mit|per) <mittel>|mit karte|online|hier] bezahlen"
      - "(ich habe|wir haben|ich hab) [bereits] [{quantity}] (karte|platz) für {event} [am {date}] [gebucht]"
      - "(es geht um|wegen|ich habe ein frage zu|frage zu|zeig mir) mein ({event} (karte|buchung)|(karte|buchung) für {event})"

  cancel_booking:
    description: Eine Buchung stornieren und das Geld zurückbekommen
    examples: ["Storniere meine Buchung", "Ich kann nicht zu Hamlet kommen, bitte meine Karten stornieren"]
    when: { unknown: 120, opening: 14, question: 1, offer: 3, answer: 3, confirmation_request: 3, booking_suggestion: 2, done: 8, failed: 4, anything_else: 6 }
    templates:
      - "[<ich_will>] (mein|ein|der) (buchung|karte|platz) [für] [{event}|{date}|<ein_ding>|am {date}|{event} am {date}] (stornieren|zurückgeben|zurückziehen|kündigen|löschen|abbestellen|rückgängig machen|widerrufen|loswerden|streichen) [lassen] [<hilfe>]"
      - "storniere [mein|der|ein] (buchung|karte|platz) [für] [{event}|{date}|<ein_ding>|am {date}]"
      - "storniere ({event}|{choice}|der|alle|es)"
      - "[<ich_will>] ({event}|{choice}|alle|der) stornieren [lassen] [<hilfe>]"
      - "[mein|ein|der] stornierung [mein buchung|von {event}|für {event}|mein karte] [vornehmen|durchführen|beantragen|veranlassen]"
      - "(ich|wir) (kann|können|schaffe|schaffen) [am {date}|leider|zu {event}|es] nicht [zu {event}|mehr] [kommen|hingehen|dabei sein|gehen] [und] [ich möchte|kannst du] [mein] [karte|buchung] (stornieren|zurückgeben)"
      - "(ich|wir) (kann|können|schaffe|schaffen) [am {date}|leider|zu {event}|es] nicht [zu {event}|mehr] (kommen|hingehen|dabei sein|gehen) [storniere mein buchung|storniere mein karte|storniere]"
      - "(kann|können) (ich|wir) leider nicht (kommen|hin|hingehen|teilnehmen) [storniere mein karte]"
      - "(lösche|lösch|löschen sie|streich|streiche|annulliere) [mein|der] (buchung|karte|platz) [für {event}|zurück]"
      - "(nimm|nehmen sie|nimmst du) mein karte [für {event}] [wieder] zurück"
      - "mein (buchung|karte) [für {event}] (soll|muss|bitte) (storniert wird|weg|storniert)"
      - "ich brauche [mein] (karte|buchung) [für {event}] nicht mehr"
      - "ich (habe|hab) (ein buchung|karte) [für {event}|am {date}] [und|der] (möchte|muss|will) [ich] [der] stornieren"
      - "(mir|uns) ist etwas dazwischen gekommen [ich möchte|kannst du] [mein] [buchung|karte] stornieren"
      - "(bin|ich bin|mein * ist) krank [geworden] [und] (storniere mein karte|storniere mein buchung|ich muss stornieren|kann nicht kommen)"
      - "wie (storniere|widerrufe) ich (mein|ein|{quantity}) (buchung|karte)"
      - "wie gebe ich [mein] karte zurück"
      - "[ich möchte|ich muss] {quantity} (karte|platz) [für {event}] zurückgeben"

  change_booking:
    description: Eine Buchung ändern
    examples: ["Ich muss meine Buchung ändern", "Kann ich auf Samstag umbuchen?"]
    when: { unknown: 180, opening: 30, question: 1, offer: 3, answer: 3, confirmation_request: 3, booking_suggestion: 2, done: 8, failed: 4, anything_else: 6 }
    templates:
      - "[<ich_will>] (mein|ein|der) (buchung|karte|platz) [für {event}] [auf {date}|auf {event}|auf ein anderer tag|auf ein anderer termin|am {date}] (ändern|verschieben|verlegen|aktualisieren|bearbeiten|aufwerten|erweitern|upgraden|wechseln) [<hilfe>]"
      - "ändern sie mein (buchung|karte) [für {event}|auf {date}]"
      - "(ändere|verschiebe|verschieb|verleg|bearbeite) [mein|der|ein] (buchung|karte|platz|termin) [für {event}|auf {date}|auf ein anderer tag]"
      - "[<ich_will>] [der] (datum|tag|termin|uhrzeit|anzahl|zahl der karte|anzahl der karte|platz|reihe|name|namen|adresse|e mail|daten|angaben|personenzahl) [in|bei|auf|von|zu|für] (mein|der|ein) (buchung|karte) (ändern|tauschen|aktualisieren|wechseln|bearbeiten) [<hilfe>]"
      - "[<ich_will>] [mein] (persönlichen daten|daten|adresse|namen|name|e mail adresse|telefonnummer|kontaktdaten|angaben) (ändern|aktualisieren|bearbeiten) [<hilfe>]"
      - "[<ich_will>] [ein|auf] (umbuchung|änderung|buchungsänderung|upgrade|kartenänderung) [mein buchung|vornehmen|machen|beantragen|von {event}|für mein karte|bekommen] [<hilfe>]"
      - "[<ich_will>] [von {event}] auf ({event}|{date}|ein anderer tag|ein anderer termin|ein anderer veranstaltung|ein anderer platz|der nächsten tag) (ändern|wechseln|verschieben) [<hilfe>]"
      - "(ich habe|wir haben|ich hab) (ein buchung|karte|{quantity} karte) [für {event}|für {date}] [und|aber] (möchte|will|muss|würde|kann) [ich] [sie|der|es|lieber] (ändern|verschieben|auf {date} ändern|am {date} kommen|wechseln)"
      - "(füge|fügen sie|pack|packen sie|nimm) [noch] {quantity} (karte|person|platz) (zu mein buchung hinzu|zu mein buchung dazu|dazu|hinzu)"
      - "<ich_will> [noch] {quantity} (karte|person|platz) zu mein buchung (hinzufügen|dazu buchen|dazubuchen|dazu nehmen)"
      - "[<ich_will>] {quantity} (karte|person|platz) aus mein buchung (entfernen|streichen|rausnehmen|abziehen)"
      - "(bessere|anderer) platz für mein (buchung|karte) [bekommen|haben|möglich]"
      - "ich (habe mich vertippt|habe ein fehler gemacht|habe mich verklickt|hab falsch gebucht|habe der falschen tag gebucht|habe der falsche datum gebucht|habe der falscher termin)"
      - "(der name|der datum|der adresse|mein name) (auf|in|bei) mein (karte|buchung) (ist falsch|stimmt nicht|ist verkehrt|ist falsch geschrieben)"
      - "(umbuchen|umbuchung|buchung ändern|änderung|upgrade)"
      - "(ist|wäre) ein (umbuchung|änderung|upgrade|platzwechsel) [mein buchung] (möglich|machbar|erlaubt)"
      - "<ich_will> mein [{quantity}] ({event} karte|karte für {event}|{event} buchung) [vom {date}] auf [der] {date} (verschieben|ändern|verlegen|legen|umtauschen)"
      - "(ich habe|wir haben) [{quantity}] karte für {event} [am {date}] [aber|und] (kann ich|ich möchte) [lieber|stattdessen] [am] {date} (kommen|gehen)"
      - "ich brauche [für {event}] (statt {quantity}|von mein {quantity} karte) {quantity} [karte] [für {event}]"

  transfer_or_sell:
    description: Karten jemand anderem geben oder verkaufen
    examples: ["Ich möchte meine Karte einem Freund geben", "Kann ich meine Karten verkaufen?"]
    when: { unknown: 190, opening: 10, question: 1, offer: 2, answer: 2, confirmation_request: 2, booking_suggestion: 2, done: 6, failed: 3, anything_else: 5 }
    templates:
      - "[<ich_will>] <meine_karte> [an <jemand>|<jemand>] (weitergeben|verkaufen|verschenken|geben|schenken|abgeben|überlassen|weiterverkaufen|weiterreichen|abtreten|schicken|versteigern|anbieten|vererben) [<hilfe>]"
      - "[<ich_will>] [{quantity}|ein paar] karte [für {event}] [an <jemand>] (weitergeben|verkaufen|verschenken|weiterverkaufen|abgeben|abtreten|versteigern) [<hilfe>]"
      - "[<ich_will>] <meine_karte> [mit <jemand>|gegen ein anderer|gegen anderer] umtauschen [<hilfe>]"
      - "[<ich_will>] <meine_karte> auf <jemand> (weitergeben|umschreiben|umschreiben lassen|ändern lassen) [<hilfe>]"
      - "(kann|darf|könnte) <jemand> [mit] mein karte (nutzen|benutzen|verwenden|haben|nehmen|rein|ins theater|gehen|hingehen)"
      - "(verkaufe|verschenke|tausche|biete) <meine_karte>"
      - "ich (habe|hab|hätte) [noch] ({quantity}|ein) karte (übrig|zu viel|zu verkaufen|zu verschenken|abzugeben) [für {event}]"
      - "(kaufst du|kauft ihr|kaufen sie|nimmst du) [mein] karte [für {event}] (zurück an|ab|wieder ab)"
      - "(gibt es|hast du|bietest du) ein (tauschbörse|kartenbörse|ticketbörse|wiederverkauf|zweitmarkt|weiterverkauf|ticketbörse)"
      - "(ist|sind) [der|mein] karte (übertragbar|personalisiert|personengebunden|namensgebunden)"
      - "(karte|karte weitergeben|karte verkaufen|weiterverkauf|kartentausch|ticketübertragung) [an <jemand>] (weitergeben|verkaufen|übertragen|umtauschen)"
      - "(übertrag|übertrage|gib|schick|überschreib) <meine_karte> [an] <jemand>"
      - "statt mir (kommt|geht|möchte) <jemand> [mit mein karte|hingehen]"

  pay:
    description: Etwas bezahlen
    examples: ["Ich möchte bezahlen"]
    when: { unknown: 110, opening: 12, question: 1, offer: 2, answer: 2, confirmation_request: 6, booking_suggestion: 3, done: 4, failed: 3, anything_else: 3 }
    templates:
      - "[<ich_will>] [jetzt|hier|gleich|sofort|endlich] bezahlen [<hilfe>]"
      - "[<ich_will>] [mein|der|ein] (buchung|karte|platz|rechnung|betrag|restbetrag|summe|kosten|bestellwert) [für {event}|jetzt|gleich|nachträglich] (bezahlen|begleichen|überweisen) [<hilfe>]"
      - "[<ich_will>] [ein|der] zahlung (machen|vornehmen|leisten|tätigen|durchführen|abschließen|ausführen|senden|auslösen|veranlassen) [<hilfe>]"
      - "(bezahlen|zur kasse|zur kasse gehen|zahlung abschließen|ab zur kasse|auschecken|checkout)"
      - "(wie|wo|wann) (bezahle|zahle|zahl|überweise) ich [mein buchung|der buchung|der betrag|der]"
      - "(wo|wann) bezahle ich (mein|der) karte"
      - "(wie|wo|wann) muss ich [mein|der] [karte|buchung|der|es] bezahlen"
      - "(ich brauche|kannst du mir) hilfe (beim|bei der) (bezahlen|zahlung)"
      - "(ich bezahle|ich zahle|wir bezahlen|wir zahlen) [jetzt|sofort|gleich] [mein karte]"
      - "(lass|lasst|lassen sie) (mich|uns) bezahlen"
      - "(bezahlvorgang|zahlvorgang|kaufvorgang) (starten|beginnen|abschließen|fortsetzen)"
      - "und (wie|wo|wann) bezahle ich [der|mein karte]"

  payment_methods:
    description: Fragen, womit man bezahlen kann
    examples: ["Welche Zahlungsarten gibt es?", "Kann ich mit Karte zahlen?"]
    when: { unknown: 120, opening: 45, question: 1, offer: 2, answer: 3, confirmation_request: 5, booking_suggestion: 3, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "(welcher|was für|was sind) [der] (zahlungsarten|zahlungsmethoden|zahlungsmöglichkeiten|zahlungsmittel|zahlungsweisen|bezahlmöglichkeiten|bezahlarten|kreditkarte|währungen|zahlarten|zahlungsoptionen) (gibt es|hast du|nimmst du|kann ich nutzen|sind möglich|werden akzeptiert|stehen zur verfügung|bietest du|unterstützt du) [an]"
      - "[<infos>] [der|dein] (zahlungsarten|zahlungsmethoden|zahlungsmöglichkeiten|zahlungsmittel|bezahlmöglichkeiten|zahlarten|bezahlarten)"
      - "(womit|mit was|auf welcher weise|wie alle) (kann ich|muss ich|darf ich|soll ich) [hier|bei dir] bezahlen"
      - "wie kann ich [hier|bei dir|der karte|mein karte] bezahlen"
      - "[<ich_will>] [hier] [auch] (mit|per|auf|über|via|in) [mein|ein] <mittel> bezahlen [<hilfe>]"
      - "(nimmst du|geht|unterstützt du|funktioniert) [hier|auch] [mit|per] <mittel> [an|als zahlung]"
      - "(geht|ginge|ist) [der|es|zahlung] [auch] (mit|per|auf|über) <mittel> [möglich]"
      - "(ist|sind) [zahlung] [per|mit|auf] <mittel> (möglich|erlaubt|ok)"
      - "bezahlen (mit|per|auf) <mittel>"
      - "<mittel> (möglich|geht der|ok)"
      - "[<ich_will>] (ein|mein|ein neuer|ein anderer) (<mittel>|zahlungsmittel|zahlungsart|zahlungsmethode) (hinzufügen|hinterlegen|speichern|angeben|ändern|verwenden|nutzen|benutzen|wechseln|eingeben)"
      - "[kann ich|ist es möglich] (in raten|später|vor ort|an der abendkasse|an der kasse|erst am abend|in teilzahlung) [zu] bezahlen"
      - "(ratenzahlung|teilzahlung|kauf auf rechnung|barzahlung|kartenzahlung) [möglich|geht der|hast du|gibt es]"
      - "kann ich [ein|mein] gutschein (einlösen|verwenden|nutzen|benutzen)"
      - "wie (funktioniert|läuft) [hier] der (zahlung|bezahlen) [ab]"
      - "(welcher|was für) (möglichkeiten|optionen|wege) (gibt es|habe ich) (zu|zum|für der) (bezahlen|zahlung)"
      - "(welcher|was für) kreditkarte (nimmst du|gehen|wird akzeptiert) [an]"
      - "<frage> wie (bezahle ich|kann ich) (meine|die) (karten|plätze) [bezahlen]"
      - "(wo|wie) gebe ich meine (kreditkarte|kartendaten|kartennummer|zahlungsdaten) (ein|an)"
      - "(brauche ich|braucht man) [zum bezahlen|zum buchen] (eine|{quantity}) (kreditkarte|debitkarte|bankkarte)"
      - "gibt es (andere|weitere|noch andere) (zahlungsarten|zahlungsmöglichkeiten|möglichkeiten zu bezahlen|wege zu bezahlen)"
      - "wie (wird [hier|bei euch] bezahlt|bezahlt man [hier|bei euch]|werden die karten bezahlt)"
      - "(kann ich|ich möchte) (mit|per) (karte|{quantity} karte) bezahlen"
      - "<frage> wie (führe ich die zahlung durch|wird abgerechnet|erfolgt die (zahlung|abrechnung)|schließe ich die zahlung ab|leiste ich die zahlung)"
      - "(nehmt ihr|geht|akzeptiert ihr) (amex|american express|maestro|kreditkarte|debitkarten|ausländische karten|prepaid karten)"
      - "auf (welche arten|welche art|welchen wegen) kann ich bezahlen"
      - "(welche|was für) (bezahlmethoden|bezahloptionen|bezahlverfahren|zahlungsverfahren|zahlungswege|zahlmethoden|bezahlweisen|zahlungsformen) (gibt es|habt ihr|bietet ihr an|nehmt ihr|sind möglich|kann ich nutzen)"
      - "wie (zahlt man|bezahlt man|soll ich zahlen|können wir zahlen) [hier|bei euch|online]"

  payment_issue:
    description: Ein Problem mit einer Zahlung melden
    examples: ["Meine Zahlung wurde abgelehnt", "Mir wurde zweimal abgebucht"]
    when: { unknown: 130, opening: 50, question: 1, offer: 2, answer: 2, confirmation_request: 4, booking_suggestion: 2, done: 6, failed: 12, anything_else: 4 }
    templates:
      - "mein (kreditkarte|bankkarte|zahlung|girokarte|ec karte|debitkarte) (wird|ist|wurde) [ständig|immer|wieder] (abgelehnt|gesperrt|nicht akzeptiert|fehlgeschlagen|nicht angenommen) [was nun|<hilfe>|warum]"
      - "[mein|der] (zahlung|abbuchung|bezahlvorgang|kreditkarte|kartenzahlung|paypal zahlung) (funktioniert|funktionierte|hat|ging|läuft) [leider|immer noch] nicht [funktioniert|durch|durchgegangen|geklappt] [<hilfe>]"
      - "[mein|der] zahlung ist [leider] (fehlgeschlagen|gescheitert|abgebrochen|hängen geblieben|nicht durchgegangen|nicht angekommen|schiefgegangen) [<hilfe>]"
      - "(ich kann|ich konnte|kann ich|wir konnten) [leider] [mein karte] nicht bezahlen [<hilfe>]"
      - "(beim|bei der|mit der|mit mein) (bezahlen|zahlung|kreditkarte|abbuchung) (gab es|gibt es|ist|kam|trat|hatte ich|kommt) [immer] [ein] (fehler|problem|fehlermeldung|probleme|störung|schwierigkeiten) [auf|aufgetreten] [<hilfe>]"
      - "[ich habe|es gibt|es gab|hatte|ich hatte] [ein|immer] (problem|probleme|fehler|ärger|schwierigkeiten|fehlermeldung|störung) (mit|bei|beim|bei der|mit der|mit mein) (zahlung|bezahlen|kreditkarte|abbuchung|zahlvorgang|bezahlvorgang) [<hilfe>]"
      - "[<ich_will>] ein (zahlungsproblem|problem mit der zahlung|fehler bei der zahlung|zahlungsfehler) melden [<hilfe>]"
      - "(zahlungsproblem|zahlungsprobleme|zahlungsfehler|fehler beim bezahlen|probleme beim bezahlen|zahlungsschwierigkeiten) [melden|lösen]"
      - "(mir|uns|von mein konto|von mein karte) (wird|wurde|ist|wurde ich) [der geld|der betrag|alle] (zweimal|doppelt|mehrfach|zu viel|falsch|{quantity}|zweifach|2x) (abgebucht|belastet|berechnet|abgezogen|eingezogen)"
      - "(ihr habt|du hast|haben sie|sie haben|hast du) [mir] [der geld] (zweimal|doppelt|mehrfach|zu viel|der falsche betrag|{quantity}) (abgebucht|berechnet|eingezogen|belastet)"
      - "(ich wurde|ich bin) (zweimal|doppelt|zu viel) (belastet|abkassiert)"
      - "ich habe (bezahlt|der geld überwiesen) [aber|und] [trotzdem] (kein karte|kein buchung|nichts|kein bestätigung) [bekommen|erhalten]"
      - "(geld|betrag|der geld|der betrag) [wird|ist|wurde] abgebucht [aber|und] (kein karte|kein buchung|nichts gebucht|kein bestätigung) [bekommen|da|erhalten]"
      - "(ich habe|ich hab) [noch] kein (zahlungsbestätigung|bestätigung der zahlung|quittung|rechnung|beleg|kaufbestätigung) (bekommen|erhalten)"
      - "(falscher betrag|doppelte abbuchung|doppelt bezahlt|unberechtigte abbuchung|falsche abbuchung) [auf mein konto|auf der kreditkarte]"
      - "(warum|wieso|weshalb) (wird|wurde|ging|ist|hat|kann) [mein|der|ich] [kreditkarte|zahlung|karte] [nicht|abgelehnt|fehlgeschlagen] [durch|bezahlen|funktioniert]"
      - "[der|ein] (fehlermeldung|fehler) (beim|während des) bezahlen"
      - "was (passiert|ist|mache ich|soll ich tun|kann ich tun|geschieht) (wenn|falls) [mein|der] (zahlung|kreditkarte|abbuchung) (fehlschlägt|scheitert|nicht funktioniert|abgelehnt wird|nicht durchgeht|abbricht|schiefgeht|abgebrochen wird)"
      - "was (passiert|ist|mache ich) (bei|nach) (ein|{quantity}) (fehlgeschlagenen|abgelehnten|gescheiterten|abgebrochenen) zahlung"
      - "[mein|der] (zahlung|transaktion|kartenzahlung|abbuchung) (war|ist|wird|) (nicht erfolgreich|erfolglos|fehlgeschlagen|gescheitert|abgebrochen|abgelehnt|fehlerhaft) [was nun|was kann ich tun]"
      - "(verliere ich|behalte ich|bleiben|sind) (mein|der) platz [weg|gebucht] wenn der zahlung (fehlschlägt|scheitert|nicht funktioniert|abgelehnt wird)"
      - "(kann ich es noch (einmal|nochmal) versuchen|wird [trotzdem] abgebucht) wenn der zahlung (fehlschlägt|scheitert|fehlgeschlagen ist)"
      - "(beim bezahlen|bei der zahlung) (ist|lief|funktioniert) (etwas|was) (schiefgelaufen|schief|schiefgegangen|schief gelaufen)"
      - "(die seite|der shop|das system|die kasse) (nimmt|akzeptiert) meine (kreditkarte|zahlung|bankkarte) nicht [an]"
      - "(ich konnte|ich kann) (die|meine) zahlung nicht (abschließen|beenden|durchführen|ausführen)"
      - "was (ist|passiert) wenn (mein konto|meine karte|meine kreditkarte) nicht (gedeckt ist|genug deckung hat|funktioniert|angenommen wird)"
      - "was (ist|passiert) wenn (beim bezahlen|während der zahlung) (die verbindung abbricht|das internet ausfällt|die seite abstürzt|etwas schiefgeht|ein fehler auftritt)"
      - "(meine|die) bank (hat die zahlung (abgelehnt|blockiert|gestoppt|nicht freigegeben)|lehnt die zahlung ab)"
      - "[wie] kann ich (die|eine|meine) [fehlgeschlagene|abgelehnte] zahlung (wiederholen|erneut versuchen|nochmal versuchen)"
      - "(wurde|ist) (meine karte|meine kreditkarte|mein konto) [bereits] belastet [worden]"
      - "(wurde|ist|habt ihr) [mir] [bereits] (das geld|der betrag|etwas) [bereits] abgebucht [worden]"
      - "(ich wollte|ich habe versucht zu) bezahlen (aber|und) (es (ging|funktioniert) nicht|es hat nicht geklappt|es kam ein fehler|nichts ist passiert)"
      - "(die seite|der browser|die verbindung|die app) ist (beim bezahlen|während der zahlung) (abgestürzt|abgebrochen|hängen geblieben|eingefroren)"
      - "(zahlungsfehler|zahlungsproblem|zahlung abgelehnt) (hilfe|was tun|was nun)"
      - "[da steht|es heißt|angeblich] (meine|die) (kreditkarte|kartennummer|bankkarte) (ist|sei|wäre) (ungültig|abgelaufen|gesperrt|nicht gültig|nicht gedeckt)"
      - "(die|meine) (kartenprüfung|autorisierung|freigabe|bestätigung der bank|verifizierung|authentifizierung) (ist fehlgeschlagen|schlägt fehl|hat nicht geklappt|ist gescheitert)"
