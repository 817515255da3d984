/** Says what a guest, customer or account has at one email address. */
import { ownWords } from './own-words.js';
import { shortDate, translated } from './words.js';

/** @import { MailRecordJson } from '@api/auth/v1/mail_move_pb.js' */

const t = ownWords({
  en: {
    moreShows: (/** @type {number} */ count) => `${count} more`,
    vouchers: 'Vouchers',
    nothing: 'No coming shows',
  },
  de: {
    moreShows: (count) => `${count} weitere`,
    vouchers: 'Gutscheine',
    nothing: 'Keine kommenden Termine',
  },
});

/** Whether the record has tickets or vouchers that a stranger could use. @param {MailRecordJson} record */
export const hasCodes = ({ showCount, hasVouchers }) => Boolean(showCount || hasVouchers);

/** @param {MailRecordJson} record @param {string} [houseZone] */
export function describeRecord({ shows = [], showCount = 0, hasVouchers }, houseZone) {
  const parts = [
    ...shows.map(
      ({ displayName, startTime = '', timeZone }) =>
        `${translated(displayName)} (${shortDate(startTime, timeZone || houseZone)})`,
    ),
    ...(showCount > shows.length ? [t.moreShows(showCount - shows.length)] : []),
    ...(hasVouchers ? [t.vouchers] : []),
  ];
  return parts.join(' · ') || t.nothing;
}
