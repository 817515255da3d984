/** The search and a booking's page are the same in the office and at the counter. Links to them keep the frame. */
import { hasRole } from './api.js';

export const isAtCounter = () => location.pathname.startsWith('/counter') && hasRole('BOX_OFFICE');

/** @param {string} [name] of a booking, an order or a voucher, or `search` */
export const inArea = (name) => `${isAtCounter() ? '/counter' : '/office'}/${name}`;
