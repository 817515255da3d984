/** The texts for choosing seats that no other page needs. */
import { ownWords } from './own-words.js';

/** @type {(n: number, one: string, other: string) => string} */
const count = (n, one, other) => `${n} ${n === 1 ? one : other}`;

export const t = ownWords({
  en: {
    freeCount: (/** @type {number} */ n) => (n === 0 ? 'none available' : `${n} available`),
    rowFull: 'No free seat in this row.',
    mapLabel:
      'Map of the hall. Arrow keys move from seat to seat, Enter chooses, plus and minus zoom. ' +
      'The same seats are in the list.',
    wholeHall: 'Whole hall',
    ownSeats: 'yours already',
    yours: 'your choice',
    nearStage: 'near the stage',
    halfWay: 'half way back',
    farBack: 'far back',
    inTheMiddle: 'in the middle',
    atTheSide: 'at the side',
    prices: 'Prices',
    offers: 'Offers',
    apart: 'not side by side',
    otherSeats: 'Show other seats',
    noOtherSeats: 'No other seats fit your wish.',
    standing: 'Standing',
    findRow: 'Find a section or row',
    noSuchRow: 'No section or row has this name.',
    wheelchairQuestion: 'Is this for a wheelchair user?',
    wheelchairText: (/** @type {string} */ seat) => `${seat} is a space for a wheelchair, and may have no chair.`,
    companionText: (/** @type {string} */ seat) =>
      `This seat is for the companion of a wheelchair user. It comes with the wheelchair space ${seat}.`,
    takeSpace: 'Yes, take the space',
    takeBoth: 'Yes, take both',
    chooseOther: 'No, choose another seat',
    companionAlone: 'This companion seat is sold only with its wheelchair space',
    spaceTaken: 'That space is taken. If it is your party’s, please ask the box office.',
    placesLeft: (/** @type {number} */ n) => (n === 0 ? 'sold out' : `${count(n, 'place', 'places')} left`),
    onePlaceLess: (/** @type {string} */ area) => `One place less: ${area}`,
    onePlaceMore: (/** @type {string} */ area) => `One place more: ${area}`,
    reserveTickets: (/** @type {number} */ n) => `Reserve ${count(n, 'ticket', 'tickets')}`,
  },
  de: {
    freeCount: (n) => (n === 0 ? 'keiner frei' : `${n} frei`),
    rowFull: 'In dieser Reihe ist kein Platz frei.',
    mapLabel:
      'Saalplan. Pfeiltasten gehen von Platz zu Platz, Eingabe wählt aus, Plus und Minus vergrößern und ' +
      'verkleinern. Dieselben Plätze stehen in der Liste.',
    wholeHall: 'Ganzer Saal',
    ownSeats: 'schon Ihre',
    yours: 'Ihre Auswahl',
    nearStage: 'nah an der Bühne',
    halfWay: 'im mittleren Bereich',
    farBack: 'weit hinten',
    inTheMiddle: 'in der Mitte',
    atTheSide: 'an der Seite',
    prices: 'Preise',
    offers: 'Vorschläge',
    apart: 'nicht nebeneinander',
    otherSeats: 'Andere Plätze zeigen',
    noOtherSeats: 'Andere Plätze passen nicht zu Ihrem Wunsch.',
    standing: 'Stehplatz',
    findRow: 'Bereich oder Reihe suchen',
    noSuchRow: 'Kein Bereich und keine Reihe heißt so.',
    wheelchairQuestion: 'Ist der Platz für eine Person im Rollstuhl?',
    wheelchairText: (seat) => `${seat} ist ein Rollstuhlplatz und hat vielleicht keinen Stuhl.`,
    companionText: (seat) => `Dieser Platz ist für eine Begleitperson. Er gehört zum Rollstuhlplatz ${seat}.`,
    takeSpace: 'Ja, Platz nehmen',
    takeBoth: 'Ja, beide nehmen',
    chooseOther: 'Nein, anderen Platz wählen',
    companionAlone: 'Diesen Begleitplatz gibt es nur mit seinem Rollstuhlplatz',
    spaceTaken: 'Der ist vergeben. Wenn er zu Ihrer Gruppe gehört, fragen Sie bitte an der Kasse.',
    placesLeft: (n) => (n === 0 ? 'ausverkauft' : `noch ${count(n, 'Platz', 'Plätze')}`),
    onePlaceLess: (area) => `Ein Platz weniger: ${area}`,
    onePlaceMore: (area) => `Ein Platz mehr: ${area}`,
    reserveTickets: (n) => `${count(n, 'Karte', 'Karten')} reservieren`,
  },
});
