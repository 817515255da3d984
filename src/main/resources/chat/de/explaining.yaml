# Fragen dazu, wie der Shop funktioniert. Ihre Antworten halten keinen Platz frei.

intents:
  how_to_book:
    description: Fragen, wie das Buchen geht
    examples: ["Wie buche ich eine Karte?", "Wie funktioniert die Buchung?"]
    when: { unknown: 110, opening: 70, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "[hallo] (wie|wo) (buche ich|bucht man|kauft man|bestellt man|reserviert man|buchen wir) [hier|online|bei dir] [{quantity}|ein|mein] [karte|platz] [für {event}|für <ein_ding>]"
      - "(wie|wo) (bekomme ich|kriege ich|bekommt man|komme ich an|komm ich an|kommt man an|komme ich zu|kommen wir an) [hier|online] [{quantity}] (karte|platz) [für {event}|für <ein_ding>]"
      - "(wie|wo) kann ich [hier|online|bei dir|auf der seite] [{quantity}|ein] [karte|platz] [für {event}] buchen"
      - "wie (mache|tätige|starte) ich (ein|{quantity}) buchung"
      - "wie (funktioniert|läuft) [hier|bei dir] [der|ein] (buchung|buchen|kartenkauf|ticketkauf|kauf|buchungsvorgang|bestellvorgang|kartenverkauf|online buchung|onlinebuchung|kartenbestellung|vorverkauf|der mit der buchen|der mit der karte) [hier|bei dir|online|von karte|genau] [ab]"
      - "(erklär mir|erkläre mir|erklären sie mir|kannst du mir erklären|zeig mir|sag mir|kannst du mir sagen|kannst du mir zeigen|ich möchte wissen|ich weiß nicht|ich verstehe nicht) wie (ich|man) [hier|online] [{quantity}] [karte|platz] (buche|bucht|kauft|bestellt|reserviert|buchen kann|bekomme)"
      - "(erklär mir|erkläre mir|erklären sie mir|kannst du mir erklären|zeig mir|sag mir|ich möchte wissen) wie [der|ein] (buchen|buchung|kartenkauf|ticketkauf|kauf) [hier] (funktioniert|abläuft|läuft)"
      - "(erklär mir|erkläre mir|erklären sie mir|beschreib mir|führ mich durch|führen sie mich durch) der (buchung|buchen|ablauf|buchungsvorgang|bestellvorgang|buchungsablauf|kartenkauf|ticketkauf|ablauf der buchung) [erklären|schritt für schritt]"
      - "(welcher|was sind der|was für) schritte (ich brauche|sind nötig|gibt es|muss ich machen|) (für|bei|zur|zum|bis zur|beim) [ein|der|{quantity}] (buchung|buchen|kauf|kartenkauf)"
      - "(wie ist|was ist|wie sieht) der (ablauf|vorgehen|vorgehensweise|weg|prozess) (beim|bei der|der|ein|zum|für) (buchen|buchung|kartenkauf|ticketkauf|kauf) [aus]"
      - "(was muss ich (tun|machen|beachten)|wie gehe ich vor|wie muss ich vorgehen|was ich brauche) (um|wenn ich|damit ich) [hier] [{quantity}|ein] [karte|platz] (zu buchen|buchen möchte|buchen will|buche|zu bekommen)"
      - "(ich bin (zum ersten|der erste|neu) hier|ich habe noch nie [hier|online] gebucht|ich kenne mich nicht aus|ich war noch nie hier) [und] (wie (buche ich|bekomme ich karte|komme ich an karte|funktioniert der)|wo fange ich an)"
      - "(anleitung|hilfestellung|erklärung) (zum|zur|für der) (buchen|buchung|kartenkauf)"
      - "kann ich [karte] (hier im chat|im chat|über dich|über der chat|auf der webseite) [karte] buchen"
      - "wie (buche ich|bekomme ich) [{quantity}] (karte|platz) [für {event}|für {event} am {date}]"
      - "was muss ich (tun|machen) um [{quantity}] (karte|platz) zu (buchen|bekommen)"
      - "wie läuft (ein|{quantity}|der) (buchung|kauf) ab"
      - "<frage> kann ich [karten|plätze|meine karten] (online|im internet|auf der seite|auf dieser webseite|über die webseite|direkt hier|über den assistenten) [karten|plätze] buchen"
      - "(verkauft ihr|gibt es|bekommt man) [die] karten (online|im internet|im chat|über die webseite)"
      - "(gibt es|habt ihr) [einen|eine] (onlineverkauf|online verkauf|onlinebuchung|online buchung|onlineshop|webshop)"
      - "ist es möglich (online|im internet|im chat|hier im chat) [karten] zu buchen"
      - "<frage> wie (werden|wird) [hier|die] [karten|plätze] (gebucht|verkauft)"
      - "(ich wüsste gern|ich frage mich|ich habe keine ahnung|hilf mir zu verstehen|können sie mir erklären) wie (ich|man) [hier] [{quantity}] [karte|platz] (buche|bucht|kauft|bestellt|reserviert|buchen kann|bekommt)"
      - "(wie geht das|wie funktioniert das|wo fange ich an|was muss ich tun|wie gehe ich vor) wenn ich [{quantity}] (karte|platz) (will|möchte|brauche|kaufen möchte|buchen will)"
      - "ist (das buchen|der kartenkauf|die buchung) (schwer|schwierig|kompliziert|leicht)"
      - "(auf welchem weg|auf welche weise|wo genau) (bekomme ich|kaufe ich|bucht man|kann ich) [hier] karten [kaufen]"
      - "(welche|was für) (möglichkeiten|wege) (gibt es|habe ich) [karten|plätze] zu (buchen|bekommen)"
      - "(welche|was für) (angaben|daten) (brauche ich|braucht ihr) (zum buchen|für (die|eine) buchung)"
      - "<frage> wie (kann ich (eine|{quantity}) buchung (vornehmen|machen|aufgeben|tätigen|abschließen)|nehme ich (eine|{quantity}) buchung vor|gebe ich (eine|{quantity}) bestellung auf)"
      - "<frage> wie (sichere|besorge|hole|reserviere) ich (mir|uns) [{quantity}] (platz|karte)"
      - "kann ich (bei dir|bei euch|über dich) (karten|plätze) (kaufen|bekommen)"
      - "kannst du mir (das buchen|die buchung|den ablauf|den buchungsvorgang|den bestellvorgang|den kartenkauf) (erklären|beschreiben)"

  log_in:
    description: Nach Anmeldung und Konto fragen
    examples: ["Wie melde ich mich an?", "Brauche ich ein Konto?"]
    when: { unknown: 110, opening: 55, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "(wie|wo) (melde|logge|registriere) ich mich [hier|bei dir|im shop] [an|ein]"
      - "<ich_will> mich [hier|bei dir|im shop|in mein konto] (anmelden|einloggen|registrieren)"
      - "<ich_will> [hier|mir] (ein|{quantity}) (konto|kundenkonto|benutzerkonto|account|zugang|profil) (anlegen|erstellen|einrichten)"
      - "wie (erstelle|lege|richte) ich [mir] (ein|{quantity}) (konto|kundenkonto|benutzerkonto|account) [an|ein]"
      - "(ich brauche|braucht man|benötigt man) [zum buchen|für der buchung|dafür|hier] (ein|{quantity}) (konto|kundenkonto|benutzerkonto|account|login|anmeldung|registrierung|zugang) [zum buchen|um zu buchen|um karte zu buchen|für der kauf]"
      - "(muss ich mich|muss man sich|müssen wir uns) [vorher|erst|zuerst|zum buchen|dafür] (anmelden|einloggen|registrieren) [um zu buchen|um karte zu buchen]"
      - "muss (ich|man) [zum buchen|dafür] (angemeldet|eingeloggt|registriert) sein [um zu buchen]"
      - "(kann ich|geht es|funktioniert der) [karte] (ohne (konto|kundenkonto|account|anmeldung|registrierung|login|mich anzumelden|mich zu registrieren)|als gast) [karte] [buchen|bezahlen]"
      - "ist (ein|{quantity}|der) (konto|anmeldung|registrierung|login|account) (nötig|notwendig|erforderlich|pflicht|kostenlos|zwingend)"
      - "(ich kann mich|ich konnte mich|warum kann ich mich) [leider] nicht [mehr] (anmelden|einloggen|registrieren)"
      - "ich komme nicht [mehr] in mein (konto|account|kundenkonto) [rein|hinein]"
      - "[mein|der] (login|anmeldung|einloggen|anmelden|passwort|registrierung|zugang) (funktioniert nicht|schlägt fehl|ist fehlgeschlagen|wird nicht erkannt|ist gesperrt|ist falsch) [mehr]"
      - "[ich habe] (problem|probleme|fehler|schwierigkeiten) (beim|mit der|bei der) (login|anmelden|anmeldung|einloggen|registrieren)"
      - "[ich habe] [mein] (passwort|kennwort|zugangsdaten|anmeldedaten|benutzernamen|login daten) (vergessen|verloren)"
      - "wie (setze|ändere|bekomme) ich (mein|ein neuer) (passwort|kennwort) [zurück]"
      - "(wo ist|wo finde ich|wie funktioniert) der (login|anmeldung|registrierung|anmeldeseite|login button|einloggen)"
      - "(login|anmelden|einloggen|anmeldung|registrieren|registrierung|neuer passwort|gastbestellung)"
      - "<frage> (womit|mit welcher (e mail|adresse|e mail adresse)|mit welchen daten) (melde|logge) ich mich (an|ein)"
      - "<frage> (wie|wo) (komme ich in|komme ich zu|finde ich|öffne ich|erreiche ich) mein (konto|kundenkonto|account|profil|kundenbereich)"
      - "(die seite|der shop|das system) (lässt mich nicht (rein|anmelden|einloggen)|(nimmt|erkennt|akzeptiert) mein (passwort|login) nicht)"
      - "(warum|wieso) (funktioniert|geht) (mein|der|die|das) (login|anmeldung|einloggen|registrierung) nicht"
      - "(ich brauche hilfe|hilfe|ich habe eine frage) (beim|zum|zur|bei der) (login|anmelden|einloggen|anmeldung|registrierung)"
      - "(wozu|wofür|warum) (brauche ich ein konto|muss ich mich (anmelden|registrieren|einloggen))"
      - "wie (meldet|loggt|registriert) man sich [hier] [an|ein]"
      - "(gibt es|habt ihr) [einen|eine] (login|kundenlogin|gastzugang|gastbestellung|kundenbereich)"

  seat_guarantee:
    description: Fragen, ob ein Platz doppelt verkauft werden kann
    examples: ["Kann ein Platz doppelt verkauft werden?", "Ist mein Platz garantiert?"]
    when: { unknown: 110, opening: 55, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "(kann|können|könnte|wird) [{quantity}|mein|der|derselbe|der gleiche] (platz|karte) [versehentlich|aus versehen] (doppelt|{quantity}|mehrfach|an {quantity} leute|an jemand anderer|an mehrere) (verkauft|vergeben|gebucht|belegt) [wird|sein]"
      - "(kann|können|könnte) ({quantity} leute|{quantity} personen|{quantity} kunden|mehrere|jemand|jemand anderer|jemand anders|mir jemand|ein anderer) [gleichzeitig] (denselben|der gleichen|der gleiche|der selben|dieselben|mein|der) platz (buchen|bekommen|wegnehmen|wegschnappen|haben|belegen) [während ich bezahle|während ich zahle|wie ich]"
      - "(kann es (passieren|sein|vorkommen)|ist es möglich|kommt es vor|besteht der gefahr) dass ({quantity} platz|mein platz|platz|{quantity} leute|jemand anderer|jemand) (doppelt (verkauft|vergeben|gebucht) wird|denselben platz (bekommen|buchen|bekommt|hat|haben)|mein platz (bekommt|bucht|hat))"
      - "wie (verhindert|vermeidet|verhindern|vermeiden|verhinderst|wird) [du|der system] (doppelbuchungen|doppelbuchung|überbuchungen|doppelverkäufe|doppelte buchung|doppelbelegungen|dass platz doppelt verkauft wird) [verhindert|vermieden|ausgeschlossen]"
      - "(wie stellt du sicher|wie stellen du sicher|wie ist sichergestellt|woher weiß ich|kann ich sicher sein|ist garantiert) dass (niemand [anderer|sonst] mein platz (bekommt|bucht|hat)|kein platz doppelt (verkauft|vergeben) wird|der platz mir gehört|mein platz nicht doppelt (verkauft|vergeben) wird)"
      - "(ist|sind) [mir] (mein|der) platz [nach der buchung|nach der kauf|während der zahlung] (garantiert|gesichert|geschützt|für anderer gesperrt|für anderer blockiert|mir sicher|sicher)"
      - "was (passiert|ist|geschieht|wäre) wenn (jemand|jemand anderer|jemand anders|ein anderer|{quantity} leute|{quantity} personen|{quantity} kunden|{quantity}|mehrere) [gleichzeitig|zur selben zeit|zeitgleich|im selben moment|zugleich] (denselben|der gleichen|der selben|dieselben|mein) platz (wählt|wählen|bucht|buchen|will|wollen|möchte|anklickt|anklicken|auswählt|auswählen|kauft|nimmt)"
      - "wer (bekommt|kriegt|erhält|gewinnt) [der platz|der karte] wenn ({quantity}|{quantity} leute|mehrere|jemand und ich) (gleichzeitig|zugleich|zeitgleich|zur selben zeit|im selben moment) (klicken|buchen|bezahlen|wählen)"
      - "(gibt es|sind|ist|kommt es zu|kann es zu) [bei dir|hier|ein] (doppelbuchungen|doppelbuchung|überbuchungen|überbuchung|doppelverkäufe|doppelbelegungen|doppelbelegung) [möglich|ausgeschlossen|kommen]"
      - "(verkaufst du|vergebt du|überbucht du) [platz|karte|{quantity} platz] (doppelt|mehrfach|veranstaltung|mehr karte als platz)"
      - "ich habe (angst|sorge) (vor (doppelbuchungen|ein doppelbuchung)|dass mein platz (doppelt (verkauft|vergeben) wird|weg ist|jemand anderer bekommt))"
      - "(doppelbuchung|doppelbuchungen|überbuchung|platz doppelt (verkauft|vergeben)|platzgarantie)"
      - "<frage> (kann es|könnte es|gibt es) [manchmal|versehentlich] ({quantity}|mehrere|doppelte) (karten|buchungen) für (<derselbe_platz>|meinen platz) [geben]"
      - "(können|könnten|werden) [manchmal] ({quantity}|mehrere) (karten|buchungen) für (<derselbe_platz>|meinen platz) (existieren|verkauft [werden]|ausgestellt [werden]|gelten)"
      - "(kann es (passieren|sein|vorkommen)|ist es möglich|kommt es vor) dass (es ({quantity}|mehrere) karten für <derselbe_platz> gibt|<zwei_käufer> [karten für] <derselbe_platz> (haben|bekommen|buchen|erhalten)|(mein|{quantity}) platz (zweimal|{quantity}|doppelt) (verkauft|vergeben) wird)"
      - "<frage> (können|könnten) <zwei_käufer> [versehentlich|gleichzeitig] [karten für] <derselbe_platz> (bekommen|haben|buchen|erhalten|erwischen)"
      - "(kann|könnte) [mir] <ein_anderer> [noch] (meinen|den) platz (nehmen|wegnehmen|buchen|bekommen|wegschnappen|wegkaufen) [bevor ich (bezahlt habe|bezahle|fertig bin)|während ich (buche|bezahle|überlege)|nachdem ich (gebucht|bezahlt) habe]"
      - "(bekommt|hat|kriegt) <ein_anderer> [{quantity} karte für] (meinen|denselben) platz"
      - "was (ist|passiert|mache ich) wenn <ein_anderer> (schneller ist|mir zuvorkommt|zuerst (bucht|klickt|bezahlt)|auf meinem platz sitzt|{quantity} karte für meinen platz hat)"
      - "was (ist|passiert) wenn (<zwei_käufer>|{quantity} buchungen) (gleichzeitig|zeitgleich|zur selben zeit|im selben moment) (buchen|klicken|bezahlen|eingehen|ankommen)"
      - "was (ist|passiert) (wenn (mein|{quantity}|der) platz (doppelt|zweimal|{quantity}) (verkauft|vergeben|gebucht|belegt) (wird|ist)|bei (einer|{quantity}) doppelbuchung)"
      - "was verhindert dass (<zwei_käufer> <derselbe_platz> buchen|{quantity} platz doppelt (verkauft|vergeben) wird)"
      - "(ist|sind|bleibt|wird) (mein|der) platz (während (des bezahlens|der zahlung|der buchung|ich bezahle)|beim bezahlen|für andere|exklusiv für mich|allein für mich) (gesperrt|blockiert|reserviert|geschützt|sicher)"
      - "wird (jeder|{quantity}|ein) platz (einmal|{quantity}|ein einziges mal) (vergeben|verkauft)"
      - "(bin ich (der|die) einzige (mit|auf) (diesem|meinem) platz|gehört der platz [allein] mir [allein]|habe ich meinen platz sicher)"
      - "(woher weiß ich|garantiert ihr|könnt ihr garantieren|kann ich mich darauf verlassen) dass (mein platz nicht (an <ein_anderer>|doppelt|zweimal|nochmal) (verkauft|vergeben) wird|ich (meinen|den) platz bekomme)"
      - "(mein|unser) platz (wurde|ist|war) (doppelt|zweimal) (verkauft|vergeben|gebucht|belegt)"
      - "(kann|könnte) (<derselbe_platz>|ein platz|mein platz|derselbe platz) ({quantity} (besitzer|käufer|inhaber) haben|{quantity} (leuten|personen) gehören|von {quantity} (leuten|personen) gebucht werden)"
      - "(lässt|verhindert|erlaubt|erkennt) (das system|der shop) (doppelte buchungen|doppelbuchungen|doppelverkäufe) [zu]"
      - "(kann|könnte) ich {quantity} platz (bekommen|erwischen|buchen) (den <ein_anderer> hat|der (vergeben|verkauft|belegt) ist)"
      - "(kann|könnte) ich meinen platz (verlieren|wieder verlieren) [während ich (zahle|bezahle|buche|meine daten eingebe)]"

  choose_seats:
    description: Fragen, wie man Plätze wählt
    examples: ["Wie wähle ich meine Plätze?", "Kann ich mir den Platz aussuchen?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<frage> (wie|wo) (wähle ich|suche ich|wählt man|sucht man|wählen wir|markiere ich) [mir|sich|uns] [meinen|den|{quantity}|einen|seinen] [bestimmten|eigenen|genauen] (platz|wunschplatz|reihe) [aus]"
      - "<frage> [wie|wo] kann ich [mir|sich|uns] [meinen|den|{quantity}|einen|seinen] [bestimmten|eigenen|genauen] (platz|wunschplatz|reihe) [selbst|selber|frei] (wählen|auswählen|aussuchen|bestimmen|anklicken)"
      - "[wie] kann ich [mir] [selbst] (wählen|auswählen|aussuchen|bestimmen|entscheiden) (wo (ich sitze|wir sitzen|man sitzt|ich sitzen möchte)|welchen platz ich (bekomme|nehme))"
      - "wie werden [die|meine] plätze (ausgewählt|gewählt|ausgesucht|zugeteilt|zugewiesen|verteilt|vergeben)"
      - "(werden|wird) [mir] [die|meine|{quantity}] plätze [automatisch|zufällig] (zugeteilt|zugewiesen|ausgewählt|ausgesucht)"
      - "wie (funktioniert|läuft) (die|das) (platzwahl|platzauswahl|sitzplatzwahl|sitzplatzauswahl|platzvergabe|aussuchen der plätze) [ab]"
      - "(wer (sucht|wählt)|sucht ihr|suchen sie|wählst du) (die|meine) plätze [für mich] aus"
      - "(wie|wo) (buche|bekomme) ich (einen|{quantity}|) (bestimmten|bestimmte|speziellen) (platz|reihe)"
      - "(ist es möglich|gibt es die möglichkeit) [sich] (den|die|{quantity}) platz [selbst] (zu wählen|auszuwählen|auszusuchen)"
      - "[gibt es [eine]] (platzwahl|platzauswahl|sitzplatzwahl|sitzplatzauswahl)"

  log_out:
    description: Nach dem Abmelden fragen
    examples: ["Wie melde ich mich ab?", "Warum wurde ich abgemeldet?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "(wie|wo) (melde|logge) ich mich [wieder|hier] (ab|aus)"
      - "<ich_will> mich [wieder|hier|von meinem konto] (abmelden|ausloggen)"
      - "(warum|wieso|weshalb) (wurde|werde|bin) ich [plötzlich|ständig|immer|automatisch|dauernd|immer wieder] (abgemeldet|ausgeloggt|rausgeworfen|nicht mehr angemeldet|nicht mehr eingeloggt) [worden]"
      - "ich (wurde|werde|bin) [plötzlich|ständig|immer|automatisch|dauernd|immer wieder|gerade] (abgemeldet|ausgeloggt|rausgeworfen|rausgeflogen|nicht mehr angemeldet|nicht mehr eingeloggt) [worden|warum]"
      - "(die seite|der shop|das system) (hat mich (abgemeldet|ausgeloggt|rausgeworfen)|(meldet|loggt|wirft) mich [ständig|immer] (ab|aus|raus))"
      - "[warum ist] (meine|die) (sitzung|session|anmeldung) [ist] (abgelaufen|beendet|zu ende)"
      - "(warum|wieso|weshalb) muss ich mich (erneut|wieder|neu|ständig neu|jedes mal neu|nochmal|immer wieder) (anmelden|einloggen)"
      - "(wie lange (bleibe ich|bleibt man|bin ich)|bleibe ich) (angemeldet|eingeloggt)"
      - "(wie lange (gilt|dauert|hält)|wann endet) (meine|die|eine) (sitzung|anmeldung)"
      - "wo (ist|finde ich) (der|die) (logout|abmeldung|abmeldeknopf)"
      - "(abmelden|ausloggen|logout|abmeldung|sitzung abgelaufen)"
      - "ich (wurde|bin) aus (meinem konto|dem shop|dem konto) (geworfen|geflogen|ausgeloggt|abgemeldet) [worden]"

  card_charge:
    description: Fragen, wann abgebucht wird und ob das Bezahlen sicher ist
    examples: ["Wann wird abgebucht?", "Ist das Bezahlen sicher?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<frage> (wann|zu welchem zeitpunkt|ab wann|wie schnell|in welchem schritt) wird (<bankkarte>|mein konto) belastet"
      - "<frage> (wann|zu welchem zeitpunkt|wie schnell) wird [mir] [das geld|der betrag|der preis|die summe|die zahlung] [von meinem konto|von meiner karte] (abgebucht|eingezogen|abgezogen|fällig)"
      - "wann (bucht ihr|buchen sie|zieht ihr|ziehen sie) [das geld|den betrag] (ab|ein)"
      - "wann (erfolgt|ist|kommt|passiert) die (abbuchung|belastung|zahlung) [fällig|meiner karte]"
      - "wann (belastet ihr|belasten sie) (<bankkarte>|mein konto)"
      - "wann geht das geld [von meinem konto|vom konto] (ab|weg|runter)"
      - "wird [<bankkarte>|das geld|der betrag] (sofort|gleich|direkt|erst später|im voraus|bei der buchung|beim buchen) (belastet|abgebucht|eingezogen)"
      - "(muss ich|muss man|müssen wir) (sofort|gleich|direkt|im voraus|vorab|beim buchen) bezahlen"
      - "<frage> ist (das|die|eure|meine|) (bezahlen|zahlung|onlinezahlung|online zahlung|kartenzahlung|bezahlvorgang|kasse) [hier|bei euch|online|im shop|auf der seite|mit karte|mit kreditkarte] (sicher|verschlüsselt|geschützt|vertrauenswürdig)"
      - "<frage> (ist es|wie) sicher [ist es] [hier|online|bei euch] [mit karte|mit kreditkarte] zu bezahlen"
      - "wie sicher (ist|sind) (das|die|meine) (bezahlen|zahlung|kartendaten|kreditkartendaten|zahlungsdaten|bezahlvorgang) [hier|bei euch]"
      - "kann ich [hier|bei euch|online] (sicher|bedenkenlos|gefahrlos|ohne risiko) [mit karte|mit kreditkarte] bezahlen"
      - "(sind|ist|werden) meine (kartendaten|kreditkartendaten|zahlungsdaten|bankdaten|kartennummer|kreditkartennummer|kreditkarte) [bei euch|hier] (sicher|geschützt|gespeichert|verschlüsselt)"
      - "(speichert ihr|speichern sie|speicherst du|seht ihr|wer sieht|wer bekommt|was passiert mit) meine (kartendaten|kreditkartendaten|zahlungsdaten|bankdaten|kartennummer|kreditkartennummer|kreditkarte)"
      - "(sichere zahlung|zahlungssicherheit|sicher bezahlen)"
      - "(zahle ich|bezahle ich|zahlt man|bezahlt man) (sofort|gleich|direkt|vorher|im voraus|) [oder] (später|erst später|beim buchen|bei der buchung)"

  refund_time:
    description: Fragen, wie lange eine Erstattung dauert
    examples: ["Wie lange dauert eine Erstattung?", "Wie schnell ist das Geld zurück?"]
    when: { unknown: 70, opening: 35, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "<frage> (wie lange|wie viele tage) (dauert|braucht) [eine|die|{quantity}|meine] (erstattung|rücküberweisung|rückbuchung) [normalerweise|ungefähr|in der regel|nach einer stornierung]"
      - "<frage> (wie lange|wie viele tage) (dauert es|muss ich warten|braucht es|) bis (ich (mein|das) geld (zurückbekomme|zurück habe|wiederhabe|wieder habe|zurück bekomme)|(das|mein) geld (zurück|wieder da|auf dem konto|erstattet) ist|die erstattung (kommt|ankommt|da ist)|zur erstattung)"
      - "wie lange (warte ich|muss ich|wartet man) auf (die|eine|das|mein) (erstattung|geld) [warten]"
      - "wie schnell (wird [das geld|der betrag] (erstattet|zurückgezahlt|zurücküberwiesen)|(bekomme ich|kommt|ist|habe ich) (mein|das) geld (zurück|wieder)|(kommt|erfolgt|geht) (die|eine) erstattung|erstattet ihr)"
      - "wann (bekomme ich|erhalte ich|kommt|habe ich|bekommt man) nach (dem stornieren|der stornierung|einer stornierung|der rückgabe) (mein|das|die) (geld|erstattung) [zurück|wieder]"
      - "wann wird [das geld|der betrag] [nach einer stornierung] (erstattet|zurückgezahlt|zurückerstattet)"
      - "(dauer (der|einer) erstattung|erstattungsdauer|bearbeitungszeit (für|der|einer) erstattung)"
      - "wann ist (die|eine) erstattung [normalerweise] (auf meinem konto|auf dem konto|auf meiner karte|da)"
