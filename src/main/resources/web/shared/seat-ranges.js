/** Many seats in few words, for the staff's pages. */
import { inRanges } from './number-ranges.js';
import { describeSeats } from './words.js';

/**
 * Returns one text for each row, such as "Stalls, row C, seats 3, 18–25 and 27".
 *
 * @param {Parameters<typeof describeSeats>[0]} seats
 */
export const seatRanges = (seats) => describeSeats(seats, inRanges);
