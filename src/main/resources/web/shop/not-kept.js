/** Says what new seats do not keep of the earlier seats that they follow. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { translated } from '../shared/words.js';

/** @import { LostTermJson } from '@api/booking/v1/booking_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Not as before:',
    TERM_NUMBER: (count = 0) => (count === 1 ? 'One seat less.' : `${count} seats less.`),
    TERM_WHEELCHAIR_SPACE: (count = 0) =>
      count === 1 ? 'A wheelchair space is missing.' : `${count} wheelchair spaces are missing.`,
    TERM_COMPANION_SEAT: (count = 0) =>
      count === 1 ? 'A companion seat is missing.' : `${count} companion seats are missing.`,
    TERM_CATEGORY: (count = 0, name = '') => `${count === 1 ? 'One seat is' : `${count} seats are`} not in “${name}”.`,
    TERM_KIND: (count = 0, name = '') =>
      `${count === 1 ? 'One ticket is' : `${count} tickets are`} no longer “${name}”.`,
    TERM_PROMO_CODE: (_ = 0, name = '') => `The code ${name} does not apply.`,
  },
  de: {
    title: 'Anders als bisher:',
    TERM_NUMBER: (count = 0) => (count === 1 ? 'Ein Platz weniger.' : `${count} Plätze weniger.`),
    TERM_WHEELCHAIR_SPACE: (count = 0) =>
      count === 1 ? 'Ein Rollstuhlplatz fehlt.' : `${count} Rollstuhlplätze fehlen.`,
    TERM_COMPANION_SEAT: (count = 0) => (count === 1 ? 'Ein Begleitplatz fehlt.' : `${count} Begleitplätze fehlen.`),
    TERM_CATEGORY: (count = 0, name = '') =>
      `${count === 1 ? 'Ein Platz liegt' : `${count} Plätze liegen`} nicht in „${name}“.`,
    TERM_KIND: (count = 0, name = '') =>
      `${count === 1 ? 'Eine Karte ist' : `${count} Karten sind`} nicht mehr „${name}“.`,
    TERM_PROMO_CODE: (_ = 0, name = '') => `Der Code ${name} gilt nicht.`,
  },
});

/** @param {{ terms?: LostTermJson[] }} props */
export const NotKept = ({ terms = [] }) =>
  terms.length > 0 &&
  html`
    <p class="note not-kept" data-tone="offer" role="status"><strong>${t.title}</strong>
      ${' '}${terms.map(({ term = '', count, displayName }) => Reflect.get(t, term)?.(count, translated(displayName))).join(' ')}</p>`;
