# Antworten auf das, was der Assistent gefragt oder vorgeschlagen hat.

intents:
  affirm:
    description: Ja sagen zu dem, was vorgelesen wurde
    examples: ["Ja, bitte"]
    when: { unknown: 110, opening: 4, question: 3, offer: 300, answer: 125, confirmation_request: 180, booking_suggestion: 92, done: 8, failed: 10, anything_else: 6 }
    templates:
      - "ja [ja|genau|sicher|klar|natürlich|ok|richtig|stimmt|der stimmt|der ist richtig|unbedingt|auf jeden fall|mach der|gern|absolut|ich bin sicher|der passt|der will ich|so machen wir es|sehr gern|der machen wir|ich bestätige] [<dank>]"
      - "(oh|na|ach|aber) ja"
      - "[ja|ok] (genau|sicher|klar|natürlich|richtig|stimmt|korrekt|selbstverständlich|gewiss|freilich|unbedingt|absolut|definitiv|klaro|logo|jawohl|bestimmt|auf jeden fall|auf alle fälle|aber sicher|aber klar|na klar|na sicher|sicher doch|klar doch|so ist es|genau so|exakt|einverstanden|abgemacht|von mir aus|meinetwegen|bestätigt|ich bestätige|zugestimmt|ich stimme zu|alles richtig|freigabe|warum nicht|kein problem)"
      - "[ja|ok|<gut>] (mach|mache|machen|machen sie|tu|tun) [der|es|wir] [so|jetzt|ruhig] [klar|bitte]"
      - "[ja|ok] (buche|nehmen|bestätige|bestätigen sie|du kannst|nehmen sie) (der|es|sie|der karte|diese|so|die so|die plätze|der platz) [buchen|so|jetzt|für mich|verbindlich]"
      - "[ja|ok] (der|es|alle|so) (ist|passt|klingt|stimmt|wäre|sieht|geht|hört) [alle|so|mir|sich|für mich] (guter|richtig|ok|perfekt|in ordnung|super|prima|<gut>|guter aus|so|korrekt|für mich|mir|guter an)"
      - "(der|es|so) (passt|stimmt|geht|ist richtig|ist korrekt|ist ok) [so|alle|mir|für mich]"
      - "(klingt|hört sich|sieht) (guter|<gut>|super|perfekt) [an|aus]"
      - "[ja|ok] (ich nehme|nehme ich|nehm ich|wir nehmen|die nehme ich|ich möchte) (der|es|sie|der platz|der beiden|die|{choice}) [so|gerne]"
      - "<gut>"
      - "(ok|mach es|los|los geht es|weiter|weiter so|nur zu|auf geht es|leg los|kann losgehen|her damit|gebongt|deal|daumen hoch|jawoll|einmal ja|ja ja ja)"
      - "ja storniere [der|es|sie|der buchung|mein buchung]"
      - "[ja] (wir sind uns|bin|ich bin) (einig|dabei|einverstanden|sicher|dafür|zufrieden)"
    after:
      offer:
        - "[ja|ok|<gut>] [der|{event}|{choice}|{time}] (klingt|wäre|ist|passt|gefällt mir|interessiert mich) [<gut>|guter|interessant|mir|spannend]"
        - "[ja|ok|<gut>] (ich nehme|ich möchte|wir nehmen|nehme ich|lieber) ({event}|{choice}|der|der erste|{choice} option)"
      answer:
        - "(<gut>|ok|der klingt guter|der passt|interessant|guter zu wissen|verstehe|aha) [der nehme ich]"
      booking_suggestion:
        - "[ja|ok|sicher|klar] (buche|ich möchte|gib mir|für|ich nehme|wir nehmen|ich brauche) {quantity} [karte|platz|person]"
        - "[ja|ok|klar] (ich möchte|gern|kannst du) [der|{quantity} karte|karte|mir karte|ein karte|platz] buchen"
        - "(sehr gern|ja gern|gern|sehr gerne|ich bitte darum|der wäre <gut>|der wäre schön)"
        - "(buchen|buche sie|reserviere|ja buchen|dann buche)"
      confirmation_request:
        - "[ja|ok|<gut>] (verbindlich|kostenpflichtig|jetzt) buchen"
        - "(ja|ok|<gut>|richtig|stimmt|genau|passt) [der ist alle|so ist es|buche|{quantity} karte|der stimmt|so buchen|so soll es sein] [<dank>]"

  deny:
    description: Nein sagen zu dem, was vorgelesen wurde
    examples: ["Nein, danke"]
    when: { unknown: 110, opening: 2, question: 4, offer: 12, answer: 12, confirmation_request: 88, booking_suggestion: 170, done: 12, failed: 80, anything_else: 115 }
    templates:
      - "nein [danke|lieber nicht|nicht|der will ich nicht|der stimmt nicht|auf kein fall|der ist falsch|niemals|doch nicht|auf gar kein fall|bloß nicht|das wars nicht|so nicht|der nicht|kein interesse|der möchte ich nicht] [<dank>]"
      - "(ach|oh|aber|leider|um gottes willen) nein"
      - "(lieber nicht|nicht nötig|auf kein fall|auf gar kein fall|niemals|keinesfalls|bloß nicht|keineswegs|besser nicht|eher nicht|auf keinen|absolut nicht|gar nicht|überhaupt nicht|nie im leben|ganz und gar nicht|bestimmt nicht|negativ|mitnichten|sicher nicht|nicht jetzt|noch nicht|heute nicht|nicht heute|kommt nicht in frage|kein bedarf)"
      - "(der|es|so) (ist|stimmt|war|geht|wäre) [alle|so|mir|leider] (nicht|falsch|nicht richtig|verkehrt|nicht korrekt|nicht so|nicht in ordnung|unpassend|nicht was ich wollte|nicht der was ich möchte)"
      - "(der|es|sie|so) (will|möchte|wollte|meinte|brauche|meine) ich [so] nicht"
      - "ich möchte (es|der|der karte) lieber nicht (haben|buchen)"
      - "(nicht|buche nicht|nicht buchen|buche der nicht|buche es nicht|mach der nicht|nicht stornieren|storniere nicht|storniere der nicht|tu der nicht)"
      - "[nein] (behalte|behalten|ich behalte) [der|mein|es|sie] (karte|buchung|platz) [behalten|doch]"
      - "[nein] ich behalte (sie|der|es) [doch|lieber]"
      - "(falsch|verkehrt|stimmt nicht|so nicht|passt nicht|passt mir nicht|falsch verstanden|der ist falsch|du irrst dich)"
      - "ich (bin dagegen|bin nicht einverstanden|lehne ab|stimme nicht zu|verzichte|habe kein interesse|möchte nicht|will nicht|sage nein)"
      - "kein (karte|interesse|buchung)"
    after:
      booking_suggestion:
        - "[nein] (nicht jetzt|noch nicht|im moment nicht|später|vielleicht später|ein andermal|ein anderes mal|heute nicht|erst später|ich überlege es mir|ich überlege noch|ich denke darüber nach|ich melde mich|ich schaue nur|wollte nur schauen|wollte nur wissen) [<dank>]"
        - "nein [ich möchte kein karte|der war nur ein frage|danke der reicht|nur zur info|nur informieren]"
      anything_else:
        - "nein [danke] [der war es|der wars|der ist alle|alle gut|nichts mehr|sonst nichts|der war alle|mehr nicht|ich habe alle] [<dank>]"
        - "(nichts|sonst nichts|nichts mehr|nichts weiter|mehr nicht|alle erledigt|ich habe alle|ich brauche nichts|wunschlos glücklich) [<dank>]"
        - "<dank> (der war es|der wars|nichts mehr|sonst nichts)"

  unsure:
    description: Noch unentschlossen sein
    examples: ["Ich bin nicht sicher"]
    when: { unknown: 130, opening: 2, question: 8, offer: 5, answer: 3, confirmation_request: 5, booking_suggestion: 5, done: 1, failed: 3, anything_else: 2 }
    templates:
      - "ich (bin|bin mir) [noch|mir] (nicht sicher|nicht so sicher|unsicher|nicht schlüssig|unentschlossen|unschlüssig)"
      - "[ich] (weiß|wüsste) [es|ich|der] [noch|auch|leider] nicht [genau|recht|so genau|sicher]"
      - "(kein ahnung|kann sein|mal sehen|mal schauen|vielleicht|eventuell|möglicherweise|womöglich|schwer zu sagen|jein|schauen wir mal|weder noch|ja und nein|unentschieden|mir egal|egal|ist mir egal|mir gleich)"
      - "(ich muss|lass mich|muss ich|wir müssen) [noch|es|mir|der] [noch|mir] (überlegen|drüber schlafen|nachdenken|darüber nachdenken|absprechen|klären|mein frau fragen|mein mann fragen)"
      - "ich kann mich [noch] nicht entscheiden"
      - "(moment|ein moment|warte|warte kurz|warte mal|ein augenblick|augenblick|sekunde|gleich|moment noch|gib mir ein moment)"
      - "(was meinst du|was würdest du sagen|was denkst du|entscheide du|was ist besser)"
      - "(könnte sein|vielleicht ja|vielleicht nein|wahrscheinlich|vermutlich|unter umständen|kommt darauf an|kommt drauf an|das kommt darauf an)"

  repeat:
    description: Etwas noch einmal hören
    examples: ["Kannst du das wiederholen?"]
    when: { unknown: 130, opening: 2, question: 3, offer: 3, answer: 4, confirmation_request: 3, booking_suggestion: 3, done: 3, failed: 4, anything_else: 3 }
    templates:
      - "[kannst du|würdest du|bitte] [der|es|dies|dich] [letzte] [noch ein|nochmal|noch einmal|bitte] (wiederholen|wiederhole|sagen|erklären)"
      - "(wiederhole|wiederhol|wiederholen sie|wiederholung) [der|es|dies|dich|letzte nachricht] [noch einmal|nochmal]"
      - "(noch einmal|nochmal|noch mal|einmal noch|bitte nochmal|und nochmal)"
      - "(sag|sagen sie|sag mir) [der|es|mir] (noch einmal|nochmal|noch mal|erneut)"
      - "(was|wie) (hast du|meintest du|hast du gerade) (gesagt|noch gesagt|geschrieben|vorgeschlagen)"
      - "(wie bitte|was bitte|hä|bitte was|wie war der|was hast du gesagt|was sagtest du|was meinst du damit)"
      - "(ich habe|ich hab|hab) (der|dich|es) [leider] nicht (verstanden|mitbekommen|gehört|gelesen|begriffen)"
      - "der (habe|hab) ich [leider] nicht (verstanden|mitbekommen|gehört|kapiert)"
      - "(wie war|was war) [noch] [gleich] (der|der letzte|der vorschlag|der frage|dein frage|der angebot)"
      - "(lies|lesen sie) (der|es) [noch einmal|nochmal] [vor]"

  abort:
    description: Fallen lassen, was gerade läuft
    examples: ["Abbrechen", "Vergiss es"]
    when: { unknown: 130, opening: 2, question: 5, offer: 4, answer: 3, confirmation_request: 8, booking_suggestion: 6, done: 3, failed: 6, anything_else: 2 }
    templates:
      - "(abbrechen|abbruch|stopp|stop|halt stopp|aufhören|schluss|schluss damit|ende|beenden|abbrechen bitte|zurück|zurück auf anfang|cancel|reset|neustart)"
      - "(vergiss|vergiß|vergessen sie|lass|lassen sie|lassen wir) (es|der|der alle|der lieber|der sein|es sein|alle|es gut sein|der bleiben) [wieder|lieber]"
      - "(brich|brechen sie|brechen wir|ich möchte|kannst du|wir) (der|es|alle|der vorgang|der buchung) [hier] (ab|abbrechen|beenden)"
      - "(nicht so wichtig|hat sich erledigt|erledigt sich|ist nicht mehr nötig|hat sich erübrigt|nichts für ungut) [vergiss es|lass es|brich ab]"
      - "(ich habe es mir|ich hab es mir|hab es mir|wir haben es uns) anders überlegt"
      - "ich (möchte|will|mag) (nicht mehr|nicht weitermachen|aufhören|von vorne anfangen|neu anfangen|von vorn beginnen|abbrechen)"
      - "(von vorne|von vorn|noch ein von vorne|neu anfangen|alles auf anfang|fangen wir neu an|fang von vorne an|nochmal von vorne|ganz von vorne|lass uns neu anfangen)"
      - "[nein] (vergiss es|lass es|stopp|lass gut sein|doch lieber nicht mehr|abbrechen|der lassen wir) [der ist mir zu teuer|ich habe es mir anders überlegt]"
      - "[ach|nee|nein|der ist mir zu teuer] (lass mal|lass mal sein|lassen wir der) [danke|trotzdem danke]"
      - "[ach] [stimmt] (der|der karten) (hab|habe|haben) (ich|wir) [ja] (schon|bereits)"
      - "(ich lasse|ich lass) (es|der) [lieber|doch] (sein|bleiben)"
      - "(kommando zurück|alle zurück|alle stop|alle abbrechen|nichts wie weg|der wird mir zu viel)"
      - "(storniere|lösche) (der anfrage|der vorgang|dies gespräch|der eingabe)"

  inform:
    description: Eine Frage beantworten oder etwas berichtigen
    examples: ["Doch lieber drei", "Am Freitag"]
    when: { unknown: 40, opening: 6, question: 900, offer: 8, answer: 8, confirmation_request: 14, booking_suggestion: 8, done: 1, failed: 10, anything_else: 4 }
    templates:
      - "[nein|ja|ok] ({event}|{quantity}|{date}|{seat}|{section}|{choice}|{time}|{money}) [wäre guter|wäre <gut>|passt|passt mir|ist ok|geht]"
      - "[nein|ok|ja] (am|für|um|in|im|ab|gegen|an|auf|der) ({date}|{time}|{date} um {time}|{section}|{city}|{venue}|{event}|{choice})"
      - "[nein] (in|im|auf) [der] ({city}|{venue}|{section})"
      - "[nein|ich meine|ich meinte] {event} (am|vom) {date}"
      - "[nein|doch] (lieber|eher|besser|stattdessen|ich meine|ich meinte|ich meinte eher|sondern|ich wollte) (am|um|in|im|für|der|zu|auf) ({event}|{quantity}|{date}|{seat}|{section}|{city}|{venue}|{choice}|{time})"
      - "[nein|doch] (lieber|eher|besser|stattdessen|ich meine|ich meinte|sondern|aber) ({event}|{quantity}|{date}|{seat}|{section}|{city}|{venue}|{choice}|{time}|{quantity} karte|{quantity} platz)"
      - "[nein|doch|ok] (mach|machen wir|machen sie|nimm|mach daraus|änder|ändere|nehmen wir|machen) [es|der] [auf|zu] ({quantity}|{quantity} karte|{date}|{event}|{seat}|{section}|{quantity} daraus) [daraus|draus]"
      - "[nein] {quantity} (karte|platz|person) (stattdessen|lieber|statt {quantity}|nicht {quantity})"
      - "nein {quantity} (karte|platz|person)"
      - "[und] (wie wäre es|wie ist es|wie sieht es aus|was ist mit|wie wär's|geht es|ginge es) [mit|am|in|im|um|bei] ({event}|{quantity}|{date}|{seat}|{section}|{city}|{venue}|{choice}|{time}|{quantity} karte) [aus]"
      - "(wir sind|es sind|wir wären|wir kommen|wir gehen|insgesamt sind wir) [zu] {quantity} [person|leute|erwachsene]"
      - "für {quantity} (person|leute|erwachsene)"
      - "und (am|in|im|für|um|bei) ({date}|{city}|{venue}|{time}|{section}|{event}|{quantity})"
      - "{section} {quantity} [karte|platz]"
      - "(sitzen|sitzplätze|platz) (in|im|auf) [der] {section}"
      - "(in|für) reihe *"
    after:
      question:
        - "[ja|ok|klar|also|ich denke|ich glaube|vielleicht] [ich möchte|ich brauche|ich nehme|nur|bloß|insgesamt|für|gib mir|es sind|wir brauchen|wir sind|wir sind zu] {quantity} [karte|platz|person|stück|leute|von uns|davon]"
        - "[am liebsten|ich möchte|ich denke|vielleicht|lieber|gern] [am|in|im|für|um|zu|an|der|nach|auf] ({city}|{date}|{event}|{venue}|*|* *|{time}|{section}|{seat}) [bitte|wäre guter|passt mir|wäre <gut>]"
        - "[der] (reihe|platz|vorne|hinten|mitte|in der mitte|ganz vorne|egal wo) [*|{seat}]"
