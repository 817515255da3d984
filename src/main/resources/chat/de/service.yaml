# Regeln, Erstattungen, Zustellung, Kontakt zu Menschen.

intents:
  cancellation_policy:
    description: Nach den Stornobedingungen fragen
    examples: ["Wie sind die Stornobedingungen?", "Kostet eine Stornierung etwas?"]
    when: { unknown: 130, opening: 45, offer: 2, answer: 2, confirmation_request: 4, booking_suggestion: 2, done: 2, anything_else: 2 }
    templates:
      - "[<infos>] [der|dein] (stornobedingungen|stornierungsbedingungen|stornoregeln|stornierungsrichtlinien|stornierungsrichtlinie|stornogebühren|stornierungsgebühren|stornogebühr|stornokosten|stornofristen|stornofrist|stornierungsfrist|rücktrittsbedingungen|stornierungskosten|stornierungsregeln|stornierungsgebühr)"
      - "[<infos>] [der|dein] (regeln|bedingungen|richtlinien|gebühren|fristen|kosten|konditionen) (für|bei|zu|zur) [ein] stornierung"
      - "(kostet|kostet mich) [es|ein] [etwas] (stornierung|wenn ich storniere|etwas wenn ich storniere|stornierung etwas|der stornierung etwas)"
      - "(kostet|fallen|gibt es|entstehen|zahle|berechnest du) [ich] [kosten|gebühren|ein gebühr|ein strafe|etwas] (bei|für|für der|für ein|bei ein) stornierung [an|etwas]"
      - "was (passiert|ist|kostet es|kostet|geschieht) [denn] (wenn ich storniere|bei ein stornierung|wenn ich stornieren muss|der stornierung|bei stornierung|wenn ich mein karte storniere|wenn ich absage)"
      - "(bis wann|wie lange|bis zu welchem zeitpunkt|wie kurzfristig|bis zu welchem tag|wie spät) kann ich [noch] [mein buchung|mein karte|kostenlos|kostenfrei] (stornieren|zurücktreten|zurückgeben)"
      - "(kann ich|ist es möglich) [jederzeit|auch] (kostenlos|kostenfrei|gebührenfrei|gratis|kurzfristig|am selben tag|ohne gebühr|umsonst) [zu] stornieren"
      - "(ist|wäre) [ein|der] stornierung (kostenlos|kostenfrei|möglich|gratis|umsonst|erlaubt|kostenpflichtig)"
      - "(stornobedingungen|stornogebühr|stornierung kosten|stornofrist|rücktritt)"
      - "wie (funktioniert|läuft) [ein|der|bei dir] stornierung [ab]"
      - "wie viel (kostet|zahle ich|muss ich bezahlen) [für|bei] [ein|der] stornierung"
      - "muss ich [etwas|ein gebühr] bezahlen wenn ich storniere"
      - "(können|dürfen) [gekaufte|unbenutzte] (karte|buchung) (zurückgegeben|storniert) wird"
      - "(welcher|was für|wie sind der|was sind der) (regeln|bedingungen|fristen) [gelten|gibt es] (für|bei|zur) [der|ein] (rückgabe|stornierung|kartenrückgabe|stornieren|zurückgeben)"
      - "wie (funktioniert|läuft) [der|ein] (rückgabe|kartenrückgabe|stornieren|zurückgeben) [von karte] [ab]"
      - "(ist|wäre) (ein|{quantity}|der) (rückgabe|kartenrückgabe|rücktritt) [der karte|von karte] (möglich|erlaubt)"
      - "kann ich (von der|vom|von mein) (buchung|kauf) zurücktreten"
      - "<frage> kann ich nach (dem bezahlen|der zahlung|dem kauf|der buchung) [noch] (stornieren|zurücktreten)"
      - "kann ich [noch] stornieren (wenn|nachdem|obwohl) ich (bezahlt|gebucht) habe"
      - "was (ist|passiert) wenn (ich es mir anders überlege|ich meine meinung ändere|sich meine pläne ändern|mir etwas dazwischenkommt|ich die karten nicht mehr (brauche|will)|ich verhindert bin)"
      - "(ist|sind) (der kauf|die buchung|eine buchung|gekaufte karten|karten) (endgültig|bindend|stornierbar)"
      - "wie viel [geld] (bekomme ich|bekommt man|gibt es) [bei einer stornierung] zurück [wenn ich storniere]"
      - "(wann|was) ist (der letzte tag|der späteste termin|die frist|der letzte zeitpunkt|der stichtag) (zum|fürs|für die|für eine) (stornieren|stornierung|rückgabe|zurückgeben)"

  refund_request:
    description: Das Geld zurückverlangen
    examples: ["Ich möchte mein Geld zurück", "Bitte erstatten Sie mir die Karten"]
    when: { unknown: 120, opening: 8, offer: 2, answer: 2, confirmation_request: 3, booking_suggestion: 2, done: 8, failed: 4, anything_else: 4 }
    templates:
      - "(ich möchte|ich will|ich verlange|ich fordere|wir wollen|ich brauche|ich hätte) [mein|der] geld [für mein karte|für {event}] (zurück|wieder|wiederhaben|zurückhaben|zurückbekommen|zurück bekommen|erstattet)"
      - "ich möchte mein geld [für mein karte|für {event}] (zurück|wieder|wiederhaben|zurückhaben|zurückbekommen|zurück haben) [<hilfe>]"
      - "[<ich_will>] (ein|mein|der|mein volle) erstattung [für {event}|mein karte|für mein karte|der kosten] (beantragen|bekommen|erhalten|anfordern|haben|verlangen|einfordern|fordern|beanspruchen) [<hilfe>]"
      - "ich möchte [ein] erstattung [für mein karte|für {event}|mein karte] [<hilfe>]"
      - "[<ich_will>] [mein|der] (karte|buchung|geld|betrag|eintritt|kosten|kaufpreis) [für {event}] (erstattet bekommen|zurückerstattet bekommen|erstatten lassen|zurückerstattet haben|erstatten|zurückfordern|zurückverlangen) [<hilfe>]"
      - "(erstatte|erstatten sie|erstattet|zahl|zahlen sie|überweis|überweise|zahle|gib) [mir] [mein|der] (karte|buchung|geld|betrag|eintritt) [für {event}] [zurück|wieder]"
      - "(gib mir|gebt mir) [mein|der] geld [für {event}] (zurück|wieder) [<hilfe>]"
      - "geld zurück [bitte|für {event}|sofort]"
      - "[der|mein] ({event}|veranstaltung|konzert|show|stück) (ist|wird|wurde|war) (abgesagt|verschoben|verlegt|ausgefallen|schlecht|gestrichen|gecancelt) [und] (ich möchte mein geld zurück|ich möchte ein erstattung|wie bekomme ich mein geld|wie bekomme ich mein geld zurück|erstatte mir der karte|bekomme ich mein geld zurück)"
      - "(ich konnte|ich kann|wir konnten|wir können) nicht (kommen|hingehen|teilnehmen|dabei sein) [und] (ich möchte mein geld zurück|ich möchte ein erstattung|wie bekomme ich mein geld zurück|erstatte mir der karte)"
      - "wie (bekomme|kriege|krieg) ich [mein|der|ein] (geld|erstattung|geld zurück|geld wieder) [zurück|für mein karte]"
      - "(erstattung beantragen|erstattungsantrag|antrag auf erstattung|geld zurückfordern|rückerstattung anfordern) [<hilfe>]"

  refund_policy:
    description: Nach Erstattungen fragen
    examples: ["Wie sind die Erstattungsregeln?", "Bekomme ich mein Geld zurück, wenn ich absage?"]
    when: { unknown: 120, opening: 30, offer: 2, answer: 2, confirmation_request: 4, booking_suggestion: 2, done: 2, anything_else: 2 }
    templates:
      - "[<infos>] [der|dein] (erstattungsregeln|erstattungsbedingungen|erstattungsrichtlinie|erstattungsrichtlinien|rückerstattungsbedingungen|rückgaberecht|rückgabebedingungen|rückgaberegeln|geld zurück garantie|widerrufsrecht|rückerstattungsrichtlinie|rückerstattungsregeln|rückgaberichtlinie)"
      - "[<infos>] [der|dein] (regeln|bedingungen|richtlinien|konditionen) (für|bei|zu|zur) [ein] (erstattung|rückgabe|rückgaben)"
      - "(bekomme|kriege|krieg|bekommt|erhalte|kriegt) (ich|man) [mein|der] [geld|ein erstattung] [zurück] (wenn|falls|im fall dass) (ich storniere|ich absage|ich nicht komme|ich nicht kommen kann|der veranstaltung ausfällt|ich krank werde|es ausfällt|ich krank bin|der veranstaltung abgesagt wird|*)"
      - "(bekomme|kriege|krieg|bekommt|erhalte) (ich|man) [mein|der] geld (zurück|wieder)"
      - "(gibt es|machst du|bietest du|gibst du|zahlst du|hast du) [ein|volle] erstattung [bei dir|an]"
      - "(ist|sind) [mein|der] (karte|buchung) (erstattbar|rückerstattbar|erstattungsfähig|vom umtausch ausgeschlossen|rückgabefähig)"
      - "(kann ich|darf ich) [mein|der] (karte|platz) (zurückgeben|erstatten lassen) [wenn ich nicht kann|wenn ich krank bin]"
      - "wie (funktioniert|läuft) [ein|der|bei dir] erstattung [ab]"
      - "(in welchen fällen|unter welchen umständen|unter welchen bedingungen) (bekomme ich|gibt es|kann ich|bekommt man|habe ich anspruch auf) [ein|mein] (erstattung|geld zurück) [beantragen|bekommen]"
      - "(erstattung|erstattungen|rückgabe|erstattungsregeln|erstattungspolitik|rückgaberecht|widerruf)"
      - "was (passiert|ist) wenn (ich nicht kommen kann|ich krank werde|der veranstaltung ausfällt|der veranstaltung abgesagt wird|der veranstaltung verschoben wird|es regnet)"
      - "<frage> (kann ich (eine|{quantity}) erstattung (bekommen|erhalten)|ist (eine|{quantity}) erstattung möglich|werden karten erstattet|erstattet ihr [karten|den preis])"
      - "was [ist|passiert] wenn (ich|wir) nicht (hingehen|kommen|teilnehmen|dabei sein) (kann|können)"

  refund_status:
    description: Fragen, wie weit eine Erstattung ist
    examples: ["Wo bleibt meine Erstattung?", "Wie ist der Stand meiner Erstattung?"]
    when: { unknown: 190, opening: 8, offer: 2, answer: 2, confirmation_request: 2, booking_suggestion: 2, done: 5, failed: 4, anything_else: 4 }
    templates:
      - "(wo bleibt|wo ist|wann kommt|was ist mit|was macht|wie weit ist|wie steht es um|wann erhalte ich|wann bekomme ich|wann kriege ich) [denn] mein (erstattung|geld|geld zurück|rückerstattungsbetrag|stornierung|erstattungsbetrag) [endlich|zurück|an]"
      - "(wie ist|was ist|sag mir|zeig mir|prüfe|prüf|wie lautet|check) [der] (stand|status|aktuelle stand|aktueller status) [von|zu] mein (erstattung|stornierung|erstattungsantrag|rückerstattungsantrag) [<hilfe>]"
      - "[<ich_will>] [der] (stand|status|fortschritt) [von|zu|über] mein (erstattung|stornierung|erstattungsantrag) (wissen|prüfen|erfahren|sehen|verfolgen|abfragen|nachsehen|einsehen|überprüfen|überwachen) [<hilfe>]"
      - "[<ich_will>] mein (erstattung|stornierung) (verfolgen|nachverfolgen|überprüfen|prüfen) [<hilfe>]"
      - "[der] (stand|status) [von|zu] [mein|der|ein] (erstattung|stornierung)"
      - "(erstattungsstatus|stornierungsstatus|rückerstattungsstatus|stand der erstattung)"
      - "(ist|wird|wurde|hat) mein (erstattung|geld|stornierung) [bereits|schon] (bearbeitet|überwiesen|unterwegs|angewiesen|veranlasst|durch|angekommen|bewilligt|genehmigt|bestätigt|geschickt|ausgezahlt)"
      - "(ich warte|wir warten) [immer] [noch] [seit *|seit tagen|seit wochen] auf mein (erstattung|geld)"
      - "(ich habe|ich hab|wir haben) mein (erstattung|geld) (noch|immer noch|bisher) nicht [zurück] (bekommen|erhalten|gesehen|zurückbekommen|auf dem konto)"
      - "(gibt es|hast du) [etwas] (neues|neuigkeiten|news|updates) (zu|von|über|bei) mein (erstattung|stornierung|geld)"
      - "(habt ihr|hast du) mein geld (überwiesen|zurücküberwiesen|angewiesen|zurückgeschickt)"
      - "wie komme ich an (das|mein) geld [ich habe (bar|mit karte|per überweisung|an der kasse) bezahlt]"

  delivery:
    description: Fragen, wie und wann Karten kommen
    examples: ["Wie bekomme ich meine Karten?", "Werden die Karten per Post geschickt?"]
    when: { unknown: 190, opening: 6, offer: 2, answer: 2, confirmation_request: 3, booking_suggestion: 2, done: 8, anything_else: 3 }
    templates:
      - "[<infos>] [der|dein] (versand|lieferung|zustellung|lieferzeit|lieferzeiten|versandkosten|versandarten|versandmöglichkeiten|liefermöglichkeiten|lieferkosten|versandoptionen|zustellungsarten|lieferoptionen|lieferbedingungen|versandgebühren|versanddauer)"
      - "(wie|wann|wo|auf welchem weg|in welcher form) (bekomme|kriege|erhalte|krieg|kommen|bekommen|erhalten) (ich|wir) (mein|der) karte [zu mir|an|zugestellt]"
      - "(wie|wann|wo) (kommen|kommt|erhalte ich|bekomme ich) (mein|der) karte [an|zu mir|zugestellt]"
      - "(wird|sind) [mein|der] karte [per post|per e mail|per mail|nach hause|digital|mit der post|aufs handy|ins ausland] (geschickt|zugestellt|geliefert|gemailt)"
      - "(schickst du|schickt ihr|schicken sie|versendet ihr|versendest du|liefert ihr|lieferst du|verschickt ihr|senden sie) [mir] [mein|der] karte [per post|per e mail|per mail|nach hause|ins ausland|mit der post|zu|auch]"
      - "wie (lange|teuer|viel) (dauert|ist|kostet|braucht) [der] (versand|lieferung|zustellung|postversand) [der karte|von karte]"
      - "(kann ich|muss ich|soll ich|wo kann ich|wann kann ich) [mein|der] karte [selbst|selber|an der kasse|zu hause|an der abendkasse|vor ort] (ausdrucken|abholen|drucken|herunterladen|auf dem handy zeigen|runterladen|am handy vorzeigen|mitnehmen|vorzeigen)"
      - "(gibt es|hast du|bietest du) [ein|der] (e tickets|digitale karte|print at home|handytickets|mobile karte|abholung|e karte|postversand|online karte|papierkarten) [an]"
      - "(muss|brauche) ich [der|mein] karte [ausgedruckt|auf papier] [ausdrucken|dabeihaben|mitbringen]"
      - "(ist|sind|wird) mein karte (unterwegs|verschickt|geschickt|bei der post|losgeschickt)"
      - "(zustellung|versand|lieferung|abholung|kartenversand|lieferzeit|versandkosten)"
      - "wo (hole|hol) ich [mein|der] karte ab"
      - "(kommen|kommt) (mein|der) karte [per|mit der|mit] (post|mail|e mail)"

  privacy_policy:
    description: Fragen, was mit den eigenen Daten geschieht
    examples: ["Wie sind die Datenschutzbestimmungen?", "Was macht ihr mit meinen Daten?"]
    when: { unknown: 120, opening: 6, offer: 1, answer: 2, confirmation_request: 1, booking_suggestion: 1, done: 2, anything_else: 2 }
    templates:
      - "[<infos>] [der|dein] (datenschutz|impressum|agb|nutzungsbedingungen|geschäftsbedingungen|allgemeine geschäftsbedingungen|rechtlichen hinweise|dsgvo|cookie richtlinie|cookies|datensicherheit|rechtliche hinweise)"
      - "was (machst du|macht ihr|passiert|geschieht|machen sie|wird) [denn] mit mein (daten|persönlichen daten|angaben|adresse|e mail|kundendaten|informationen|gespräch) [gemacht]"
      - "(wie|wo|wie lange) (speicherst du|speichert ihr|nutzt ihr|verwendest du|wird|werden|schützt ihr|schützt du|speichern sie|gehst du|verarbeitest du) [mit] mein (daten|persönlichen daten|angaben|informationen) [gespeichert|um|verwendet|geschützt|verarbeitet]"
      - "(ist|sind) mein (daten|persönlichen daten|angaben|gespräch|informationen) [bei dir|hier] (sicher|geschützt|geheim|vertraulich|gespeichert|verschlüsselt)"
      - "(gibst du|gebt ihr|geben sie|verkaufst du|teilst du|teilt ihr|gibst) [mein|der] daten [an dritte|an anderer|an jemand] [weiter|weitergeben]"
      - "(wird|werden) mein daten [an dritte] (verkauft|weitergegeben|gespeichert|gelöscht|verarbeitet)"
      - "(speicherst du|speichert ihr|sammelst du|speichern sie|zeichnest du|merkst du dir) [mein|der] (daten|gespräch|unterhaltung|persönlichen daten|angaben|e mail) [auf]"
      - "[<ich_will>] [alle] mein (daten|konto|account|kundenkonto|persönlichen daten) (löschen|löschen lassen|einsehen|exportieren|anfordern)"
      - "(lösch|lösche|löschen sie) [alle] mein (daten|konto|account)"
      - "(datenschutz|agb|impressum|nutzungsbedingungen|dsgvo|datenschutzerklärung|meine daten)"
      - "(habt ihr|gibt es|hast du|wo finde ich|wo steht) [ein] (datenschutz|der datenschutz|agb|impressum)"
      - "wer (sieht|bekommt|hat zugriff auf|liest|kann sehen) mein (daten|nachrichten|angaben|gespräch)"
      - "[<ich_will>] [der|dein] newsletter (abbestellen|abonnieren|kündigen)"

  human_agent:
    description: Einen Menschen erreichen
    examples: ["Ich möchte mit einem Menschen sprechen", "Wie erreiche ich den Kundenservice?"]
    when: { unknown: 200, opening: 10, question: 2, offer: 3, answer: 4, confirmation_request: 3, booking_suggestion: 3, done: 4, failed: 12, anything_else: 5 }
    templates:
      - "[<ich_will>] [lieber] mit <leute> (sprechen|chatten|schreiben|verbunden wird|verbunden werden|unterhalten) [<hilfe>]"
      - "[<ich_will>] <leute> (sprechen|erreichen|kontaktieren|anrufen|fragen|schreiben|ans telefon bekommen) [<hilfe>]"
      - "(verbinde|verbinden sie|verbind|leite|leiten sie|stell|stellen sie|gib|hol|holen sie) (mich|mir|uns) [mit|an|zu|weiter|durch] <leute> [weiter|durch|ans telefon]"
      - "ich möchte [lieber] <leute>"
      - "ich brauche [jetzt|dringend] <leute>"
      - "<leute>"
      - "(gibt es|ist|hast du|kann ich) [hier|bei dir|da] (<leute>|jemand|jemanden) (mit dem ich sprechen kann|erreichbar|zum reden|der mir helfen kann)"
      - "(wie|wo|wann) (erreiche|kontaktiere|erreicht man|bekomme|kann ich) [ich] <leute> [erreichen|ans telefon|sprechen|kontaktieren]"
      - "[wie ist|was ist|gib mir|hast du|ich brauche|wie lautet] [der|dein|ein] (telefonnummer|hotline nummer|nummer der hotline|e mail adresse vom service|kontaktdaten|servicenummer|kontakt|rufnummer|nummer der kasse|telefonnummer der kasse)"
      - "(ich möchte|ich muss) [mich] (beschweren|ein beschwerde einreichen|beschwerde einlegen) [über *|<hilfe>]"
      - "(du verstehst|verstehst du|verstehen sie) mich nicht [ich möchte <leute>|gib mir <leute>|verbinde mich mit <leute>]"
      - "(du bist|bist du) (nutzlos|kein hilfe|dumm|unfähig|nicht hilfreich|blöd) [ich möchte <leute>|gib mir <leute>]"
      - "ich (möchte|will|rede|spreche) nicht mit (ein|ein computer|ein bot|ein roboter|ein maschine|ein programm) [sprechen|reden]"
      - "(der|es) hilft mir nicht [weiter]"
      - "(wann|von wann bis wann) (ist|hat|haben|sind) (der kasse|der theaterkasse|der kundenservice|dein büro|der hotline) (geöffnet|offen|auf|besetzt|erreichbar)"
      - "(öffnungszeiten|servicezeiten) [der kasse|der theaterkasse]"
      - "(ruft mich|ruf mich|rufen sie mich) [bitte] (an|zurück)"
      - "[<ich_will>] (ein nachricht|ein e mail|ein mail|ein brief) an <leute> (schreiben|schicken|senden|hinterlassen)"
      - "(ich möchte|ich will) mich beschweren [über *|über den *]"
      - "(das|es) ist (eine frechheit|eine unverschämtheit|ein skandal|unmöglich|eine zumutung|das letzte)"
      - "ich bin (sauer|wütend|enttäuscht|verärgert|stinksauer|sehr unzufrieden) [über *|mit *]"
      - "(ich musste|wir mussten|ich habe|wir haben) {quantity} (minuten|stunden) [im *|draußen|am einlass|vor *] (warten|gewartet|gestanden) [ich will mein geld zurück]"
      - "(mein|unser) (sitz|platz|sicht) war (kaputt|schmutzig|besetzt|schlecht|verdeckt|nass)"
      - "(das|euer|ihr) personal (war|ist) (unfreundlich|unhöflich|frech|furchtbar)"
      - "ich habe (telefonisch|am telefon|an der kasse) karten (zurücklegen lassen|reservieren lassen) [bis wann|wann|wo] [muss ich die abholen]"
