# Fragen dazu, wie der Shop funktioniert. Ihre Antworten halten keinen Platz frei.

intents:
  how_to_book:
    description: Fragen, wie das Buchen geht
    examples: ["Wie buche ich eine Karte?", "Wie funktioniert die Buchung?"]
    when: { unknown: 90, opening: 50, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
    templates:
      - "[hallo] (wie|wo) (buche ich|bucht man|kauft man|bestellt man|reserviert man|buchen wir) [hier|online|bei dir] [{quantity}|ein|mein] [karte|platz] [für {event}|für <ein_ding>]"
      - "(wie|wo) (bekomme ich|kriege ich|bekommt man|komme ich an|komm ich an|kommt man an|komme ich zu|kommen wir an) [hier|online] [{quantity}] (karte|platz) [für {event}|für <ein_ding>]"
      - "(wie|wo) kann ich [hier|online|bei dir|auf der seite] [{quantity}|ein] [karte|platz] [für {event}] buchen"
      - "wie (mache|tätige|starte) ich (ein|{quantity}) buchung"
      - "wie (funktioniert|läuft) [hier|bei dir] [der|ein] (buchung|buchen|kartenkauf|ticketkauf|kauf|buchungsvorgang|bestellvorgang|kartenverkauf|online buchung|onlinebuchung|kartenbestellung|vorverkauf|der mit der buchen|der mit der karte) [hier|bei dir|online|von karte|genau] [ab]"
      - "(erklär mir|erkläre mir|erklären sie mir|kannst du mir erklären|zeig mir|sag mir|kannst du mir sagen|kannst du mir zeigen|ich möchte wissen|ich weiß nicht|ich verstehe nicht) wie (ich|man) [hier|online] [{quantity}] [karte|platz] (buche|bucht|kauft|bestellt|reserviert|buchen kann|bekomme)"
      - "(erklär mir|erkläre mir|erklären sie mir|kannst du mir erklären|zeig mir|sag mir|ich möchte wissen) wie [der|ein] (buchen|buchung|kartenkauf|ticketkauf|kauf) [hier] (funktioniert|abläuft|läuft)"
      - "(erklär mir|erkläre mir|erklären sie mir|beschreib mir|kannst du mir|führ mich durch|führen sie mich durch) der (buchung|buchen|ablauf|buchungsvorgang|bestellvorgang|buchungsablauf|kartenkauf|ticketkauf|ablauf der buchung) [erklären|schritt für schritt]"
      - "(welcher|was sind der|was für) schritte (ich brauche|sind nötig|gibt es|muss ich machen|) (für|bei|zur|zum|bis zur|beim) [ein|der|{quantity}] (buchung|buchen|kauf|kartenkauf)"
      - "(wie ist|was ist|wie sieht) der (ablauf|vorgehen|vorgehensweise|weg|prozess) (beim|bei der|der|ein|zum|für) (buchen|buchung|kartenkauf|ticketkauf|kauf) [aus]"
      - "(was muss ich (tun|machen|beachten)|wie gehe ich vor|wie muss ich vorgehen|was ich brauche) (um|wenn ich|damit ich) [hier] [{quantity}|ein] [karte|platz] (zu buchen|buchen möchte|buchen will|buche|zu bekommen)"
      - "(ich bin (zum ersten|der erste|neu) hier|ich habe noch nie [hier|online] gebucht|ich kenne mich nicht aus|ich war noch nie hier) [und] (wie (buche ich|bekomme ich karte|komme ich an karte|funktioniert der)|wo fange ich an)"
      - "(anleitung|hilfestellung|erklärung) (zum|zur|für der) (buchen|buchung|kartenkauf)"
      - "kann ich [karte] (hier im chat|im chat|über dich|über der chat|auf der webseite) [karte] buchen"
      - "wie (buche ich|bekomme ich) [{quantity}] (karte|platz) [für {event}|für {event} am {date}]"
      - "was muss ich (tun|machen) um [{quantity}] (karte|platz) zu (buchen|bekommen)"
      - "wie läuft (ein|{quantity}|der) (buchung|kauf) ab"

  log_in:
    description: Nach Anmeldung und Konto fragen
    examples: ["Wie melde ich mich an?", "Brauche ich ein Konto?"]
    when: { unknown: 80, opening: 30, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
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

  seat_guarantee:
    description: Fragen, ob ein Platz doppelt verkauft werden kann
    examples: ["Kann ein Platz doppelt verkauft werden?", "Ist mein Platz garantiert?"]
    when: { unknown: 80, opening: 30, question: 1, offer: 2, answer: 3, confirmation_request: 2, booking_suggestion: 2, done: 2, failed: 3, anything_else: 3 }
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
