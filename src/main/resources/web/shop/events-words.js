/** The texts that only the list of events has. Those of `programme-words.js` load with every page. */
import { ownWords } from '../shared/own-words.js';

export const listWords = ownWords({
  en: {
    nothingOnSale: 'Nothing is on sale at the moment. New dates appear here.',
    search: 'Search the programme',
    month: 'Month',
    allMonths: 'All',
    showAs: 'Show the programme as',
    productions: 'Productions',
    calendar: 'Calendar',
    found: (/** @type {number} */ n) => (n === 1 ? '1 result' : `${n} results`),
    nothingFound: 'Nothing fits your search',
    nothingFoundText: 'Try fewer words, or another month.',
    showAll: 'Show everything',
    comingSoon: 'Our next dates are on their way',
    dateCount: (/** @type {number} */ n) => `${n} dates`,
  },
  de: {
    nothingOnSale: 'Zurzeit ist nichts im Verkauf. Neue Termine stehen hier.',
    search: 'Im Spielplan suchen',
    month: 'Monat',
    allMonths: 'Alle',
    showAs: 'Spielplan anzeigen als',
    productions: 'Stücke',
    calendar: 'Kalender',
    found: (n) => `${n} Treffer`,
    nothingFound: 'Nichts passt zu Ihrer Suche',
    nothingFoundText: 'Versuchen Sie es mit weniger Wörtern oder einem anderen Monat.',
    showAll: 'Alles zeigen',
    comingSoon: 'Die nächsten Termine folgen bald',
    dateCount: (n) => `${n} Termine`,
  },
});
