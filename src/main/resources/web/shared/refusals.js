/**
 * Says why something was refused: what happened, and what can be done next. An error alone says nothing about
 * money, so these texts do not either; the state of the hold or booking does.
 *
 *   const { title, text } = explain(error);
 */
import { isScriptError } from './rpc.js';
import { CookiesBlocked, SessionDeclined } from './session.js';
import { wayName } from './way-names.js';
import { w } from './words.js';

export function explain(error) {
  if (isScriptError(error)) return w.pageFault;
  const { reason, code, metadata = {} } = error;
  if (metadata.wayToPay) return { title: w.declined.way(wayName(metadata.wayToPay)), text: w.refusals.PAYMENT_CANCELLED.text };
  // The provider has failed, and no bank was asked.
  if (metadata.declineCode?.startsWith('attempt_')) return w.refusals.BOOKING_FENCED;
  if (metadata.declineCode === 'resource_missing') return w.declined.unknownCard;
  if (reason === 'PAYMENT_DECLINED') {
    return { title: w.declined.title, text: [w.declined[metadata.declineCode], w.declined.next].filter(Boolean).join(' ') };
  }
  if (metadata.limit === 'guestDeclines') return w.guestDeclines;
  if (metadata.limit === 'guestSeats') return w.guestSeats;
  if (error instanceof SessionDeclined) return w.refusals.unauthenticated;
  if (error instanceof CookiesBlocked) return w.needsCookies;
  const { title, text } = w.refusals.other;
  return w.refusals[reason] ?? w.refusals[code] ?? { title, text: error.message ? w.serverSays(error.message) : text };
}
