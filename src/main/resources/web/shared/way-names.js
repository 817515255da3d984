/** The ways to pay besides a card, as their owners spell them in every language. */
const NAMES = { paypal: 'PayPal', klarna: 'Klarna', ideal: 'iDEAL | Wero', bancontact: 'Bancontact', twint: 'TWINT' };

/** @type {(wayToPay?: string) => string} empty for a card */
export const wayName = (wayToPay = '') => Reflect.get(NAMES, wayToPay) ?? wayToPay;
