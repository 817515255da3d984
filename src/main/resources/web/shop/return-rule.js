/** Apart from the other details of an event, because the checkout needs only this. */
import { dateAndTime, isFree } from '../shared/words.js';
import { t } from './programme-words.js';

/** @import { EventJson, ReturnTermsJson } from '@api/catalog/v1/catalog_service_pb.js' */

/**
 * The server's terms for tickets that are bought now, as sentences.
 *
 * @param {EventJson} event
 * @param {ReturnTermsJson} [terms] those of a quote
 */
export function returnRule({ startTime, timeZone, prices, returnTerms }, terms = returnTerms) {
  const { rule, endTime = '', feeKept, freeChange } = terms ?? {};
  const sentences = [
    rule === 'RULE_OPEN' &&
      (endTime === startTime ? t.returnUntilStart : t.returnUntil(dateAndTime(endTime, timeZone))),
    rule === 'RULE_EXCHANGE_ONLY' && t.exchangeOnly,
    freeChange && t.freeChange,
    rule === 'RULE_CLOSED' && t.noReturns,
    feeKept && t.feeStays,
    prices?.some(({ price }) => !isFree(price)) && t.ifCancelled,
  ];
  return sentences.filter(Boolean).join(' ');
}
