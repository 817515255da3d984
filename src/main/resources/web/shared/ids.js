/** Ids of requests: a call that is repeated with the same one changes nothing a second time. */
export function newRequestId() {
  // crypto.randomUUID is missing on plain http.
  return Array.from(crypto.getRandomValues(new Uint8Array(16)), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** The last part of a name, for example `hamlet` of `events/hamlet`. */
export const lastPart = (name) => name.slice(name.lastIndexOf('/') + 1);

export const bookingName = (eventId, bookingId) => `events/${eventId}/bookings/${bookingId}`;
