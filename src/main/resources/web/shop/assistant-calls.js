/** Sends messages to the assistant. Anybody can ask; a session is made only when seats are to be held. */
import { bookingName } from '../shared/ids.js';
import { call } from '../shared/rpc.js';
import { isAccount, setUser, user, withBuyer, withSession } from '../shared/session.js';
import { eventsOfCode, promoCode } from './kept-code.js';

/** @import { SendMessageRequestJson, SendMessageResponseJson } from '@api/chatbot/v1/chatbot_service_pb.js' */

/**
 * The event and the booking that the page at a path shows.
 *
 * @param {string} path
 */
export function shownAt(path) {
  const [, area, id, second, third] = path.split('/');
  if (!id || (area !== 'events' && area !== 'tickets')) return {};
  const event = `events/${id}`;
  const booking = area === 'tickets' ? second : second === 'bookings' && third;
  return booking ? { event, booking: bookingName(id, booking) } : { event };
}

/**
 * @param {SendMessageRequestJson} request
 * @returns {Promise<SendMessageResponseJson>}
 */
async function post(request) {
  const answer = await call('chatbot.ChatbotService', 'SendMessage', request);
  // Somebody else has logged in, or out, since the conversation began.
  const isForeign = answer.templateId === 'not_conversation_owner' && request.conversation;
  return isForeign ? post({ ...request, conversation: '' }) : answer;
}

/** The tab's promo code, if it works anywhere. Sending another would count as a guess. */
export async function usableCode() {
  const code = promoCode.value;
  const events = code ? await eventsOfCode(code).catch(() => undefined) : undefined;
  return events?.size ? code : '';
}

/** @param {SendMessageRequestJson} request */
export async function sendMessage(request) {
  if (isAccount(user.value)) return withSession(() => post(request));
  let answer;
  try {
    answer = await post(request);
  } catch (failure) {
    const error = /** @type {{ code?: string, reason?: string, metadata?: Record<string, string> }} */ (failure);
    if (error.metadata?.limit === 'guestSeats') return withBuyer(() => post(request));
    if (error.reason === 'SESSION_REQUIRED') return withSession(() => post(request));
    if (error.code !== 'unauthenticated') throw failure;
    // The node has removed the cookie of a session that is over.
    setUser(null);
    answer = await post(request);
  }
  if (!answer.needsSession) return answer;
  const { conversation } = answer;
  return withBuyer(() => post({ ...request, conversation }));
}
