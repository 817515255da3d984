# Deutsch: gemeinsame Einstellungen. In den anderen Dateien stehen die Vorlagen der Absichten, nach
# Themen, und die Antworten. en.yaml erklärt, wie Vorlagen geschrieben werden.
# Umlaute und ß gelten wie ae, oe, ue, ss. Flexionsformen sind Synonyme (de/words.yaml): "meine", "meinen"
# und "unsere" werden zu "mein", "die", "das" und "den" zu "der", Sie wird zu du.

language: de
files:
  words: chat/de/words.yaml
  lexicon: chat/de/lexicon.yaml
  replies: chat/de/replies.yaml
  intents: [chat/de/finding.yaml, chat/de/booking.yaml, chat/de/service.yaml, chat/de/explaining.yaml, chat/de/talk.yaml, chat/de/answers.yaml, chat/de/out_of_scope.yaml]

# Schwellenwerte der Klassifikation in Tausendsteln; siehe en.yaml.
thresholds:
  accept: 500
  margin: 250
  out_of_scope: 300
  temperature: 1000

questions:
  event: "Welche Veranstaltung möchten Sie sehen?"
  quantity: "Wie viele Karten möchten Sie?"
  seat: "Welche Plätze möchten Sie?"
  section: "In welchem Bereich möchten Sie sitzen?"
  time: "Um wie viel Uhr?"
  money: "Wie viel darf eine Karte kosten?"
  date: "An welchem Tag passt es Ihnen?"
  venue: "In welchem Haus?"
  city: "In welcher Stadt?"
  choice: "Was davon meinen Sie?"

# Wie Tage, Uhrzeiten und Beträge geschrieben werden.
formats:
  date: "{weekday}, {day}. {month} {year}, {time} Uhr"
  time: "{hour}:{minute}"
  decimal_mark: ","
  group_mark: "."
  months: [Januar, Februar, März, April, Mai, Juni, Juli, August, September, Oktober, November, Dezember]
  weekdays: [Montag, Dienstag, Mittwoch, Donnerstag, Freitag, Samstag, Sonntag]
  money:
    EUR: "{amount} €"
    GBP: "{amount} £"
    USD: "{amount} $"

# Woran die Sprache erkannt wird: Wörter, die für sie zählen, auch wenn andere Sprachen sie haben, und
# Nachrichten, die um sie bitten, in jeder Sprache.
detection_hints:
  words: [ich, du, sie, wir, ihr, mir, mich, uns, der, die, das, den, dem, ein, eine, einen, einer, und, oder, nicht, kein, keine, ist, sind, gibt, es, für, mit, auf, zu, von, im, am, um, an dem, was, wie, wo, wann, welche, welcher, welches, wer, kann, kannst, können, möchte, möchten, will, hätte, habe, haben, hat, bitte, danke, ja, nein, hallo, noch, auch, mein, meine, meinen, karten, plätze, heute, morgen, zwei, drei, vier]
  language_requests:
    - "[bitte] [(sprechen|reden|schreiben) wir|wechseln wir|lieber|weiter] (auf|in) deutsch [weiter] [bitte]"
    - "[bitte] deutsch [bitte]"
    - "[können wir|könnten wir|kannst du|können sie] [bitte|auch] (auf deutsch|deutsch) [sprechen|reden|schreiben|weitermachen|antworten]"
    - "(sprichst du|sprechen sie|redest du|verstehst du|verstehen sie) [auch] deutsch"
    - "ich spreche [nur] deutsch"
    - "[please|can we|could we|can you|could you] [speak|talk|switch to|continue in|in|to] german [please]"
    - "[do you|can you] speak german [please]"
    - "deutsch please"

# Nachrichten, die nur eine Karte zum Bezahlen nennen. {card} ist ihre Marke, ihre letzten vier Ziffern
# oder beides.
card_sentences:
  - "[bitte|nein|lieber|doch lieber|nein lieber] [mit|nimm|nehmen sie|ich zahle mit|auf] [meine|meiner|die|der] [karte|kreditkarte] [mit|die auf|nummer] {card} [karte] [endet] [bitte]"
  - "[bitte|nein|lieber] [mit|nimm|nehmen sie|ich zahle mit] [meine|meiner|die|der] {card} (mit|die auf|nummer) {card} [endet] [bitte]"
  - "[bitte|nein|lieber] [mit] (die|der) (mit|die auf) {card} [endet] [bitte]"

# Das Ja, das bucht oder storniert, Wort für Wort; en.yaml erklärt die Arten der Wendungen.
consent:
  "yes":
    - "(ja|jap|jep|jepp|jup|jo|jawohl|jawoll|ja doch|aber ja|oh ja|yes|bestätigt|bestätigen)"
    - "(ja|jap|jep) (genau|richtig|stimmt|das stimmt|korrekt|das ist richtig)"
    - "(ich|wir) (bestätige|bestätigen|stimme zu|stimmen zu|bin einverstanden|sind einverstanden) [das|es|alles]"
  assent:
    - "(ok|okay|okey|klar|na klar|aber klar|natürlich|aber natürlich|aber sicher|ja sicher|selbstverständlich|gern|gerne|sehr gern|sehr gerne|aber gern|aber gerne|unbedingt|auf jeden fall|einverstanden|abgemacht|in ordnung|geht in ordnung|geht klar)"
    - "[dann|so] (mach|machen sie|tu|tun sie) (das|es|das so|es so)"
    - "(so machen wir es|so machen wir das|machen wir so|nur zu|bitte machen)"
  alone:
    - "(genau|genau so|ganz genau|richtig|stimmt|stimmt so|stimmt genau|korrekt|perfekt|sicher|gebongt|los|los geht's|los gehts|machen wir|das machen wir)"
  approval:
    - "(passt|passt so|passt mir|passt uns|passt für mich|passt für uns|passt perfekt|passt gut|passt prima)"
    - "(das|es|so|alles|die|die plätze) (passt|stimmt|passen|geht in ordnung|geht klar) [so|mir|uns|gut|perfekt|für mich|für uns|alles]"
    - "(das|so|alles) ist [so|alles|genau|ganz] (richtig|korrekt|in ordnung|perfekt)"
    - "[das|es|alles] klingt [sehr|wirklich|alles] (gut|prima|super|perfekt|toll|richtig)"
    - "[das|es|alles] sieht [sehr|wirklich|alles] (gut|prima|super|perfekt|toll|richtig) aus"
    - "[das] hört sich [sehr|wirklich] (gut|prima|super|perfekt|toll) an"
  booking:
    - "[und] (buche|buch|buchen sie|buchen|bucht|kaufe|kauf|kaufen sie|kaufen|bestelle|bestell|bestellen sie|bestellen|nimm) [bitte|mir|uns] (das|es|sie|die|diese|beide|die karten|die karte|die plätze|den platz|die tickets|diese karten|diese plätze|diese tickets|alles) [so|verbindlich|fest]"
    - "[die|sie|die karten|die plätze|die tickets|beide] [bitte] [jetzt|sofort] [so|verbindlich|fest|zahlungspflichtig|kostenpflichtig] (buchen|kaufen|bestellen|bezahlen|zahlen)"
    - "(ich möchte|ich will|wir möchten|wir wollen|sie können|du kannst) [das|es|sie|die|diese|die karten|die plätze|die tickets] [jetzt|gern|gerne|so] (buchen|kaufen|bestellen|bezahlen|zahlen)"
    - "[das|die|diese|die karten|die plätze|die tickets] (nehme ich|nehm ich|nehmen wir|will ich|wollen wir|möchte ich|möchten wir|buche ich|buchen wir|kaufe ich|kauf ich|kaufen wir) [so|haben]"
    - "(ich nehme|ich nehm|wir nehmen|ich will|wir wollen|ich möchte|wir möchten|ich buche|wir buchen|ich kaufe|wir kaufen|ich bezahle|ich bestelle|dann nehme ich|dann nehmen wir|dann kaufe ich|dann buche ich) (das|es|sie|die|diese|beide|die karten|die karte|die plätze|die tickets|diese karten|diese plätze) [haben]"
    - "(ich|wir) (zahle|zahlen|bezahle|bezahlen|buche|kaufe) (jetzt|sofort)"
    - "[die] (buchung|bestellung|zahlung) [bitte] (abschließen|bestätigen|ausführen|durchführen)"
    - "[den] kauf [bitte] (abschließen|bestätigen)"
    - "ich bestätige (die buchung|den kauf|die bestellung|die zahlung)"
    - "(schließ|schließe|schließen sie) (die buchung|den kauf|die bestellung) ab"
    - "[und] (belaste|belasten sie) (meine|die) (karte|kreditkarte)"
    - "[meine|die] (karte|kreditkarte) belasten"
    - "[die] [{money}] abbuchen"
    - "[dann] (mach|machen sie) (das|es)"
  cancellation:
    - "(storniere|stornier|stornieren sie|stornieren) [bitte] (das|es|sie|die|diese|die buchung|meine buchung|diese buchung|die karten|meine karten|die tickets|die plätze|alles)"
    - "[die buchung|meine buchung|buchung|die karten|alles] [bitte] (stornieren|storno)"
    - "(ich möchte|ich will|wir möchten|wir wollen) [sie|das|die buchung|die karten] stornieren"
    - "(ja|ok|okay|klar) [bitte] (storniere|stornier)"
    - "ich bestätige die stornierung"
  thanks:
    - "(danke|danke schön|dankeschön|danke sehr|vielen dank|besten dank|herzlichen dank|lieben dank|danke dir|danke ihnen|thanks)"
  praise:
    - "(gut|sehr gut|super|prima|toll|wunderbar|bestens|ausgezeichnet|hervorragend|perfekt|alles klar|für mich|für uns)"
    - "(die|die plätze|die karten) sind [sehr|ganz] (gut|super|prima|toll|perfekt|in ordnung|ok|okay)"
    - "(das|der preis) ist [sehr|ganz] (gut|super|prima|toll|ok|okay|in ordnung)"
  filler:
    - "(bitte|bitte sehr|bitte schön|dann|jetzt|sofort|ich bin sicher|ich bin mir sicher|wir sind sicher)"
  value:
    - "[für|die|alle] {quantity} [karten|karte|plätze|platz|tickets|ticket|personen|leute]"
    - "beide"
    - "[für] {event}"
    - "für {money}"
    - "{money} (ist|sind) (ok|okay|in ordnung)"
    - "mit (meiner|der|dieser) (karte|kreditkarte)"
  date:
    - "für {date}"
    - "{date} (passt|ist gut|passt mir|passt uns)"
  loose_date:
    - "[für] {event} [am] {date}"
  doubt:
    - "(ja ja|ok ok|okay okay|klar klar|na super|na toll|ja toll)"
  later:
    - "(reservieren|reservier|reserviere|reservierung|zurücklegen|freihalten|frei halten|vormerken|festhalten|aufheben)"
    - "(leg|lege|legen sie) [mir|uns] (sie|die|das|die karten|die plätze) [mir|uns|bitte] zurück"
    - "(halt|halte|halten sie) [mir|uns] (sie|die|das|die karten|die plätze)"
    - "(mach|mache|machen|buche|buchen|kaufe|kaufen|zahle|zahlen|bezahle|bezahlen|entscheide|entscheiden|melde|nehme|bestelle) [ich|wir] [sie|die|das|es|mich|uns] [dann|erst] (morgen|später|nachher|heute abend|nächste woche)"
    - "(morgen|später|nachher) (buchen|kaufen|zahlen|bezahlen|entscheiden|bescheid)"
    - "(vielleicht|ja|ok|lieber|bis) (später|nachher)"
    - "(frage|frag|fragen|schaue|spreche|rede|muss|müssen) [aber|da|das] (erst|noch|kurz|vorher|schnell|mal)"
    - "(2|3|5|10|15|zwei|drei|fünf|zehn|paar) minuten"
    - "(einen|eine|ein) (moment|augenblick|sekunde)"
    - "(moment|momentchen|augenblick|sekunde|warte|warten sie|überlegen|überlege|nachdenken|nachfragen|rücksprache|bedenkzeit|besprechen|drüber schlafen|darüber schlafen|noch nicht|jetzt nicht|gleich wieder da|eine minute|etwas zeit|mehr zeit|frau fragen|mann fragen)"
