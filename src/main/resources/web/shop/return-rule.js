/** Apart from the other details of an event, because the checkout needs only this. */
import { serverNow } from '../shared/rpc.js';
import { dateAndTime, isFree } from '../shared/words.js';
import { t } from './programme-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/**
 * Until when tickets can be returned, and what is refunded, as sentences.
 *
 * @param {EventJson} event
 */
export function returnRule(event) {
  const { startTime = '', refundEndTime = startTime, timeZone, keepFeeOnReturn, fee } = event;
  const isOpen = Date.parse(refundEndTime) > serverNow();
  const until = refundEndTime === startTime ? t.returnUntilStart : t.returnUntil(dateAndTime(refundEndTime, timeZone));
  const rule = [
    isOpen ? until : t.noReturns,
    isOpen && keepFeeOnReturn && !isFree(fee) && t.feeStays,
    event.prices?.some(({ price }) => !isFree(price)) && t.ifCancelled,
  ];
  return rule.filter(Boolean).join(' ');
}
