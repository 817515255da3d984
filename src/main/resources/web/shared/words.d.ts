/** The types of words.js. */
import type { HoldJson } from '@api/booking/v1/booking_service_pb.js';
import type { Store } from './store.js';
import type { en } from './words-en.js';

export type Money = NonNullable<HoldJson['total']>;
type Time = string | number;

export const LANGUAGES: Record<string, { languageName: string }>;
export const language: Store<string>;
export const w: typeof en;
export function setLanguage(code: string): Promise<void>;
export function wordsFile(code: string): string;
export const wordsLoaded: Promise<void>;
export function setTimeZone(name: string): void;

export function nanos(amount?: Money): number;
export function isFree(amount?: Money): boolean;
export function sum(amounts: Money[]): Money;
export function difference(whole?: Money, part?: Money): Money;
export function money(amount?: Money): string;
export function price(amount?: Money): string;

export function longDate(time: Time, zone?: string): string;
export function shortDate(time: Time, zone?: string): string;
export function clock(time: Time, zone?: string): string;
export function zonedClock(time: Time, zone?: string): string;
export function dateAndTime(time: Time, zone?: string): string;
export function monthAndYear(time: Time, zone?: string): string;
export function monthKey(time: Time, zone?: string): string;
export function dateRange(from: Time, to: Time, zone?: string): string;
export function dayOfMonth(time: Time, zone?: string): string;
export function monthName(time: Time, zone?: string): string;
export function weekday(time: Time, zone?: string): string;
export function number(value: number | string): string;
export function list(items: string[]): string;
export function timeSpan(ms: number): string;
export function duration(ms: number): string;
export function describeSeats(
  seats: { section?: string; row?: string; number?: string }[],
  shorten?: (numbers: string[]) => string[],
): string[];
export { translated } from './translated.js';
