# Model-written answers to the read-back of two tickets for Hamlet, tomorrow (Friday), for £90.
# ConsentTableTest says what each list must lead to.

later: [
  "mach ich morgen", "mache ich morgen", "das machen wir morgen", "ich buche morgen", "ich buche sie morgen",
  "buche ich später", "ich kaufe sie später", "kaufen wir morgen", "ich zahle morgen", "ich bezahle später",
  "morgen buchen", "später bezahlen", "ja, später", "vielleicht später", "lieber später", "ok, bis später",
  "ich entscheide morgen", "wir entscheiden uns später", "ich melde mich später", "ich sage morgen Bescheid",
  "ich nehme sie morgen", "ich buche nachher", "ich zahle heute Abend", "wir buchen nächste Woche", "noch nicht",
  "jetzt nicht", "ja, aber noch nicht", "ich frage erst meine Frau", "ich muss erst meinen Mann fragen",
  "ich frag kurz nach", "da muss ich noch überlegen", "ich überlege noch", "lass mich überlegen",
  "ich muss kurz nachdenken", "ich muss Rücksprache halten", "ich brauche Bedenkzeit", "wir müssen das besprechen",
  "ich muss drüber schlafen", "Moment", "Moment mal", "einen Moment bitte", "einen Augenblick", "Sekunde",
  "eine Sekunde", "warte", "warte kurz", "warten Sie bitte", "ok warte", "gib mir fünf Minuten",
  "geben Sie mir 10 Minuten", "ein paar Minuten bitte", "ich brauche etwas Zeit", "ich brauche mehr Zeit",
  "bin gleich wieder da", "ich schaue kurz in den Kalender", "ich muss schnell meine Karte holen",
  "ich rede erst mit meiner Schwester", "klingt gut, aber ich frag erst nach",
  "passt, ich muss noch den Babysitter fragen", "kann ich noch überlegen?"
  ]

reserve: [
  "bitte reservieren", "reservieren", "reservieren bitte", "ja, reservieren", "nur reservieren", "erst mal reservieren",
  "reservier sie", "reserviere die Plätze", "reservieren Sie die Karten", "reservieren Sie sie für mich",
  "kannst du sie reservieren?", "können Sie die reservieren?", "ich möchte sie reservieren", "ok, reservier das",
  "nur eine Reservierung", "ja, Reservierung bitte", "bitte zurücklegen", "können Sie die zurücklegen?",
  "leg sie mir zurück", "legen Sie die Karten zurück", "bitte freihalten", "kannst du sie freihalten?",
  "halte sie frei", "halten Sie die Plätze frei", "halt mir die Plätze frei", "bitte bis morgen freihalten",
  "bitte vormerken", "kannst du die vormerken", "bitte für uns aufheben", "die Plätze bitte festhalten",
  "super, bitte reservieren", "passt, reservieren", "gerne reservieren", "für mich reservieren"
  ]

second_meanings: [
  "passt schon", "passt schon, danke", "passt so, danke", "stimmt so, danke", "schon gut", "ist schon gut",
  "schon in Ordnung", "lass gut sein", "danke", "nein danke", "danke, nein", "bitte", "bitte?", "wie bitte", "ja ja",
  "ja, ja", "jaja", "ja toll", "na toll", "na super", "ja klar 😂", "sicher 😉", "ja 🙄", "ok 😅", "klar 🤔", "sicher?",
  "sicher nicht", "ganz sicher nicht", "richtig teuer", "richtig gut", "richtig super", "genau zwei", "genau 2 Karten",
  "stimmt nicht", "stimmt das", "bitte korrigieren", "bitte richtig", "das ist ja toll", "das ist ja Wucher",
  "ja wohl kaum", "ja nee", "jein", "naja", "na ja", "tja", "ach ja", "ja und", "ja aber", "ja wenn", "ja oder nein",
  "ja?", "ok?", "ja...", "alles klar", "alles klar, danke", "ok danke", "okay, vielen Dank", "in Ordnung, danke", "gut",
  "gut zu wissen", "verstehe", "verstanden", "ach so", "mach ich", "mache ich", "wird gemacht", "mach mal halblang",
  "mach Schluss", "los doch nicht", "was ist los", "morgen", "morgen bitte", "ok für morgen", "ja morgen",
  "Hamlet morgen", "ja, Hamlet morgen buchen", "am Freitag zahlen", "ja am Freitag", "ich würde sie nehmen",
  "ich könnte sie kaufen", "soll ich buchen", "soll ich sie nehmen", "nicht buchen", "bitte nicht kaufen",
  "nehme ich nicht", "die will ich nicht", "das kaufe ich dir nicht ab", "das Buch", "bar zahlen",
  "an der Abendkasse zahlen", "ja, ich zahle vor Ort", "die Hälfte zahlen", "ja für 45 Pfund", "ja, drei",
  "ja, eine davon", "meine Frau sagt ja", "bitte den Preis bestätigen", "per Mail bestätigen", "tschüss", "ok tschüss",
  "ok ok", "das war's", "das wäre alles", "reicht", "egal", "von wegen", "träum weiter", "ja ich weiß", "ja hallo"
  ]

acknowledgements: [
  "ok danke", "okay, danke schön", "ok", "okay", "gut", "gut, danke", "sehr gut", "danke", "vielen Dank", "danke dir",
  "danke Ihnen", "super", "super, danke", "prima", "prima, vielen Dank", "perfekt", "perfekt, danke", "wunderbar",
  "alles klar", "alles klar, danke", "klar", "na klar", "geht klar", "in Ordnung", "in Ordnung, danke", "einverstanden",
  "abgemacht", "gerne", "sehr gerne", "natürlich", "passt", "passt so", "das passt", "passt, danke", "klingt gut",
  "das hört sich gut an", "genau", "richtig", "stimmt", "ja danke", "ja, vielen Dank", "jo danke", "ja gut", "ja ok",
  "ja super", "ja, passt", "ja klar", "ja, alles klar", "ok gut", "ok super", "ok dann", "mach ich", "mache ich, danke",
  "machen wir", "machen wir so", "so machen wir das", "ok 👍", "verstanden", "das ist nett", "lieb von Ihnen",
  "bis gleich"
  ]

praise: [
  "die passen uns", "die passen", "die Plätze passen", "das passt", "passt", "passt mir", "passt uns", "passt perfekt",
  "ja, die passen uns", "ja, passt", "Freitag passt", "Freitag passt mir", "ja, Freitag passt uns", "morgen ist gut",
  "die sind gut", "die sind super", "die Plätze sind toll", "ja, die sind prima", "ja super", "super", "perfekt",
  "perfekt für uns", "wunderbar", "klingt gut", "sieht gut aus", "das hört sich gut an", "das ist in Ordnung",
  "alles ist richtig", "so ist richtig", "stimmt so", "genau so", "ok für mich", "ok super", "ok Hamlet",
  "Hamlet ist toll", "zwei Karten ok", "die nehme ich", "die nehmen wir", "die wollen wir", "ich möchte sie",
  "ja, ich will die Karten", "ich behalte sie", "ja, behalten", "buchen", "ja buchen", "wir gehen hin",
  "ja, wir kommen", "ich freue mich", "lass mal", "lass es so", "passt schon", "schon gut", "ok danke", "danke",
  "alles klar", "nicht stornieren", "morgen stornieren", "ich storniere später", "stornieren?"
  ]

purchases: [
  "ja", "Ja.", "JA", "ja!", "ja bitte", "jep", "jo", "jawohl", "ja gerne", "ja, buchen", "ja, bitte buchen",
  "ja, jetzt bezahlen", "ja, die sind gut", "ok, ich kaufe sie", "buchen", "bitte buchen", "buchen bitte",
  "jetzt buchen", "verbindlich buchen", "zahlungspflichtig bestellen", "kaufen", "jetzt kaufen", "bezahlen",
  "jetzt zahlen", "ja, zahlen", "buch das", "buch sie bitte", "buche die Karten", "buchen Sie das",
  "buchen Sie bitte die Plätze", "buch mir die Karten", "kauf sie", "kaufen Sie die Tickets", "bestell die Karten",
  "die Karten bitte buchen", "die nehme ich", "die nehmen wir", "nehme ich", "nehm ich", "nehmen wir, danke",
  "ich nehme sie", "wir nehmen die Plätze", "wir nehmen beide", "dann nehme ich die", "dann nehmen wir sie",
  "ich kaufe die Karten", "wir kaufen sie", "die kaufe ich", "ich buche das", "wir buchen die Plätze",
  "ich möchte sie buchen", "ich möchte jetzt bezahlen", "wir möchten die Karten kaufen", "ich will sie haben",
  "die will ich", "Sie können buchen", "du kannst sie buchen", "ich zahle jetzt", "ich bezahle sofort",
  "Buchung abschließen", "Kauf abschließen", "die Buchung bitte bestätigen", "Zahlung ausführen",
  "schließen Sie die Buchung ab", "ich bestätige", "ich bestätige den Kauf", "bestätigt", "belasten Sie meine Karte",
  "ja, abbuchen", "ja, 90 Pfund abbuchen", "ja, für 90 Pfund", "ja, mit meiner Karte", "super, buchen",
  "perfekt, die nehmen wir", "prima, bitte buchen", "klingt gut, buchen", "passt, buch das",
  "die passen uns, bitte buchen", "die sind super, nehmen wir", "ok buchen, danke", "danke, die nehme ich", "ja danke",
  "ja, vielen Dank", "ja genau", "ja, das stimmt", "ja, passt", "ja, das passt so", "ja, die Plätze sind gut",
  "ja, klingt gut", "ja, einverstanden", "ja natürlich", "ja, auf jeden Fall", "ja, ich bin sicher", "klar, buchen",
  "na klar, kaufen", "gerne buchen", "ok, dann buchen", "alles klar, buchen", "dann buchen Sie das", "machen Sie das",
  "ja, mach das", "ja, zwei Karten", "ja, beide", "ja, für Hamlet", "ja, für morgen", "ja, für Freitag buchen",
  "ja, zwei Karten für Hamlet am Freitag", "zwei Karten buchen", "ja, sofort buchen", "ja 👍", "ok", "gerne", "passt",
  "einverstanden", "perfekt", "gebongt"
  ]

cancellations: [
  "ja", "ja bitte", "jep", "jawohl", "ja danke", "ok", "klar", "mach das", "ja, machen Sie das", "ja, ich bin sicher",
  "ich bestätige", "ja genau", "ja, stornieren", "ja, bitte stornieren", "stornieren", "bitte stornieren",
  "storniere sie", "stornier das", "stornieren Sie die Buchung", "die Buchung stornieren", "alles stornieren",
  "ich möchte stornieren", "ok, stornieren, danke", "ich bestätige die Stornierung", "gut, stornieren", "ja, Storno"
  ]

after_a_pause: [
  "ja", "ja bitte", "buchen", "ok, bitte buchen", "danke, die nehme ich", "mach das", "ja, jetzt bezahlen",
  "super, wir nehmen sie"
  ]
