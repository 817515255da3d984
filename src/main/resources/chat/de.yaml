# Deutsch: gemeinsame Einstellungen. In den anderen Dateien stehen die Vorlagen der Absichten, nach
# Themen, und die Antworten. en.yaml erklärt, wie Vorlagen geschrieben werden.
# Umlaute und ß gelten wie ae, oe, ue, ss. Flexionsformen sind Synonyme (de/words.yaml): "meine", "meinen"
# und "unsere" werden zu "mein", "die", "das" und "den" zu "der", Sie wird zu du.

language: de
files:
  words: chat/de/words.yaml
  lexicon: chat/de/lexicon.yaml
  replies: chat/de/replies.yaml
  intents: [chat/de/finding.yaml, chat/de/booking.yaml, chat/de/service.yaml, chat/de/talk.yaml, chat/de/answers.yaml, chat/de/out_of_scope.yaml]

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

# Das Ja, das bucht oder storniert, Wort für Wort; en.yaml erklärt es. Jede Wendung muss ein Ja bleiben,
# welche andere auch daneben steht.
consent:
  "yes":
    - "(ja|jap|jep|jepp|jup|jo|jawohl|jawoll|ja doch|aber ja|oh ja|yes|klar|na klar|aber klar|ja klar|sicher|natürlich|aber natürlich|selbstverständlich|gern|gerne|sehr gern|sehr gerne|aber gern|aber gerne|unbedingt|auf jeden fall|ok|okay|okey)"
    - "(genau|genau so|ganz genau|richtig|stimmt|stimmt so|stimmt genau|korrekt|einverstanden|abgemacht|bestätigt|bestätigen|in ordnung|geht in ordnung|geht klar|passt|passt so|passt mir|passt uns|passt für mich|passt für uns|perfekt|passt perfekt|passt gut|passt prima)"
    - "(das|es|so|alles|die) (passt|stimmt|passen|geht in ordnung|geht klar) [so|mir|uns|gut|perfekt|für mich|für uns|alles]"
    - "(das|es|so|alles) ist [so|alles|genau|ganz] (richtig|korrekt|in ordnung|perfekt|einverstanden)"
    - "[das|es|alles] (klingt|sieht) [sehr|wirklich|alles] (gut|prima|super|perfekt|toll|richtig) [aus]"
    - "[das] hört sich [sehr|wirklich] (gut|prima|super|perfekt|toll) an"
    - "[dann|so] (mach|mache|machen sie|macht|tu|tun sie) (das|es|das so|es so|so|mal)"
    - "(machen wir|mach ich|mache ich|so machen wir es|so machen wir das|das machen wir|machen wir so|so sei es|los|los geht's|los gehts|nur zu|bitte machen)"
    - "(ich|wir) (bestätige|bestätigen|stimme zu|stimmen zu|bin einverstanden|sind einverstanden) [das|es|alles]"
  booking:
    - "[dann|jetzt|ja] (buche|buch|buchen sie|buchen|bucht|reserviere|reservier|reservieren sie|reservieren|kaufe|kauf|kaufen sie|kaufen|bestelle|bestell|bestellen sie|bestellen|nimm|nehmen sie) (das|es|sie|die|diese|die karten|die plätze|die tickets|diese karten|diese plätze|diese tickets|alles) [jetzt|so|gleich|für mich|für uns|mir|uns]"
    - "[jetzt|gleich|so|verbindlich] (buchen|reservieren|kaufen|bestellen)"
    - "[das|es|die|sie|so|diese|die karten|die plätze] (nehme ich|nehm ich|nehmen wir|will ich|wollen wir|möchte ich|möchten wir|buche ich|buchen wir) [so]"
    - "(ich nehme|ich nehm|wir nehmen|ich will|wir wollen|ich möchte|wir möchten|ich buche|wir buchen) (das|es|sie|die|diese|die karten|die plätze|die tickets|diese karten|diese plätze)"
  cancellation:
    - "[dann|jetzt|ja] (storniere|stornier|stornieren sie|stornieren) (das|es|sie|die|diese|die buchung|meine buchung|diese buchung|die karten|meine karten|die tickets|alles) [jetzt|gleich]"
    - "(ja|ok|okay|klar) [bitte] (storniere|stornier|stornieren|stornieren sie)"
  besides:
    - "(bitte|bitte sehr|bitte schön|danke|danke schön|dankeschön|danke sehr|vielen dank|besten dank|herzlichen dank|danke dir|danke ihnen|thanks)"
    - "(gut|sehr gut|super|prima|wunderbar|bestens|ausgezeichnet|hervorragend|alles klar)"
    - "(für mich|für uns|ich bin sicher|ich bin mir sicher|wir sind sicher)"
    - "[für|die|alle] {quantity} [karten|karte|plätze|platz|tickets|ticket|personen|leute]"
    - "[für] {event}"
    - "[am|für] {date}"
