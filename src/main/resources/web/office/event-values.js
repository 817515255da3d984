/**
 * Between an event and the values of its form. Doors and the ends of sale and returns are minutes before the start there,
 * so one form serves all dates of a run. Each full price is a value of its own, `price:CATEGORY`.
 */
import { idOf } from './catalog.js';

/** @import { CategoryPriceJson, EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

/** @typedef {{ [category: `price:${string}`]: Money | undefined }} Prices */
/** @typedef {{ kindId?: string, displayName: string, staffOnly?: boolean, needsProof?: boolean } & Prices} Kind */
/** @typedef {ReturnType<typeof valuesOf>} EventValues */

const MINUTE_MS = 60_000;

/** @type {(category?: string) => `price:${string}`} */
export const priceKey = (category) => `price:${category}`;

/** @param {EventJson} event */
export const currencyOf = ({ prices }) => prices?.[0]?.price?.currencyCode ?? 'EUR';

/** @param {EventJson} event */
export const categoriesOf = ({ prices = [] }) => prices.map(({ category = '' }) => category);

/** "7,5 %" becomes "7.5". */
export const percentOf = (text = '') => text.replace('%', '').replace(',', '.').trim();

/** For the `pattern` of an input. */
export const PERCENT = '\\s*\\d{1,3}([.,]\\d+)?\\s*%?\\s*';

/** @type {(start: string | undefined, minutes?: number) => string | undefined} */
export const timeBefore = (start, minutes) =>
  start && minutes ? new Date(Date.parse(start) - minutes * MINUTE_MS).toISOString() : undefined;

/**
 * With all of its fields, as an amount that was typed has them.
 *
 * @param {Money} [amount]
 */
const whole = (amount) =>
  amount && { currencyCode: amount.currencyCode, units: amount.units ?? '0', nanos: amount.nanos ?? 0 };

/** @type {(prices?: CategoryPriceJson[]) => Prices} */
const pricesOf = (prices = []) =>
  Object.fromEntries(prices.map(({ category, price }) => [priceKey(category), whole(price)]));

/** @param {EventJson} event */
export function valuesOf(event) {
  /** @param {string} [time] */
  const before = (time) =>
    (time && Math.round((Date.parse(event.startTime ?? '') - Date.parse(time)) / MINUTE_MS)) || undefined;
  const values = {
    displayName: event.displayName ?? '',
    description: event.description ?? '',
    minimumAge: event.minimumAge,
    duration: event.duration ? Number.parseInt(event.duration, 10) / 60 : undefined,
    doorsOpenTime: before(event.doorsOpenTime),
    saleStartTime: event.saleStartTime,
    saleEndTime: before(event.saleEndTime),
    refundEndTime: before(event.refundEndTime),
    seatLimitPerBooking: event.seatLimitPerBooking,
    seatLimitPerUser: event.seatLimitPerUser,
    /** @type {Kind[]} */
    ticketKinds: (event.ticketKinds ?? []).map(({ prices, displayName = '', ...kind }) => ({
      ...kind,
      displayName,
      ...pricesOf(prices),
    })),
    fee: whole(event.fee),
    vatPercent: event.vatPercent ?? '',
    feeVatPercent: event.feeVatPercent ?? '',
    keepFeeOnReturn: event.keepFeeOnReturn ?? false,
  };
  return Object.assign(values, pricesOf(event.prices));
}

/**
 * @param {EventValues} values
 * @param {{ startTime?: string, categories: string[], currencyCode: string }} date
 * @returns {EventJson}
 */
export function eventOf(values, { startTime, categories, currencyCode }) {
  /** @param {Prices} prices */
  const list = (prices) =>
    categories
      .filter((category) => prices[priceKey(category)])
      .map((category) => ({ category, price: { ...prices[priceKey(category)], currencyCode } }));
  const taken = new Set(['full', ...values.ticketKinds.map(({ kindId }) => kindId)]);
  /** @param {string} name */
  const newKindId = (name) => {
    let id = idOf(name, 'kind');
    for (let n = 2; taken.has(id); n++) id = `${idOf(name, 'kind')}-${n}`;
    taken.add(id);
    return id;
  };
  const {
    displayName,
    description,
    minimumAge,
    saleStartTime,
    seatLimitPerBooking,
    seatLimitPerUser,
    keepFeeOnReturn,
  } = values;
  return {
    ...{
      displayName,
      description,
      minimumAge,
      startTime,
      saleStartTime,
      seatLimitPerBooking,
      seatLimitPerUser,
      keepFeeOnReturn,
    },
    duration: values.duration ? `${values.duration * 60}s` : undefined,
    doorsOpenTime: timeBefore(startTime, values.doorsOpenTime),
    saleEndTime: timeBefore(startTime, values.saleEndTime),
    refundEndTime: timeBefore(startTime, values.refundEndTime),
    prices: list(values),
    ticketKinds: values.ticketKinds.map((kind) => ({
      kindId: kind.kindId ?? newKindId(kind.displayName),
      displayName: kind.displayName,
      staffOnly: kind.staffOnly,
      needsProof: kind.needsProof,
      prices: list(kind),
    })),
    fee: values.fee && { ...values.fee, currencyCode },
    vatPercent: percentOf(values.vatPercent),
    feeVatPercent: percentOf(values.feeVatPercent),
  };
}

/** @param {string[]} keys of values that have changed */
export const maskOf = (keys) => [...new Set(keys.map((key) => key.replace(/^price:.*/s, 'prices')))].join(',');
