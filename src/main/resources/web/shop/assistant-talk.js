/** The tab's talk with the assistant. It outlasts a closed panel and a reload, and ends with its user's session. */
import { hasSession, user } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { Store } from '../shared/store.js';

/** @import { Action } from './assistant-actions.js' */
/** @import { OrderLineJson } from '@api/chatbot/v1/chatbot_service_pb.js' */

/**
 * @typedef {object} Message
 * @property {string} text
 * @property {boolean} [isMine]
 * @property {Action[]} [actions]
 * @property {OrderLineJson[]} [orderLines]
 * @property {string} [booking]
 */

/**
 * @typedef {object} Talk
 * @property {Message[]} messages
 * @property {string} [owner] the name of the user; a visitor has none
 * @property {number} [changedMs]
 * @property {string} [conversation]
 * @property {string} [confirmationToken]
 * @property {string} [event] that the page showed at the last answer
 * @property {string} [code] the tab's promo code at the last answer
 */

/** `logOut` removes this too, since this module may not be loaded. */
const KEY = 'usher.talk';
const MAX_MESSAGES = 100;
/** The server deletes a conversation after this time without a message. */
const KEEP_MS = 3_600_000;

/** @returns {Talk} */
function read() {
  try {
    const kept = JSON.parse(tabStorage.getItem(KEY) ?? '{}');
    if (Date.now() - kept.changedMs < KEEP_MS && Array.isArray(kept.messages)) return kept;
    tabStorage.removeItem(KEY);
  } catch {
    // A damaged talk is dropped.
  }
  return { messages: [] };
}

/** @type {Store<Talk>} */
export const talk = new Store(read());

/** @param {Partial<Talk>} changes */
export function changeTalk(changes) {
  const next = { ...talk.value, ...changes, owner: user.value?.name ?? talk.value.owner, changedMs: Date.now() };
  talk.set(next);
  try {
    tabStorage.setItem(KEY, JSON.stringify(next));
  } catch {
    // With full storage, the talk lasts as long as the page.
  }
}

const withoutOffers = () => talk.value.messages.map(({ text, isMine, booking }) => ({ text, isMine, booking }));

/** @param {Message} message */
export function addMessage(message) {
  changeTalk({ messages: [...withoutOffers(), message].slice(-MAX_MESSAGES) });
}

/** Withdraws what the last reply has offered. */
export function withdrawOffer() {
  changeTalk({ messages: withoutOffers() });
}

/** Ends a talk that belongs to another user than the present one. A visitor's talk passes to whoever logs in. */
function endForeignTalk() {
  const { owner } = talk.value;
  if (!owner || owner === user.value?.name) return;
  tabStorage.removeItem(KEY);
  talk.set({ messages: [] });
}

if (user.value || !hasSession()) endForeignTalk();
user.subscribe(endForeignTalk);
