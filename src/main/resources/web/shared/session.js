/**
 * Who is logged in, or buys as a guest. The session itself is in a cookie that no script can read.
 *
 *   const booking = await withSession(() => call('booking.BookingService', 'GetBooking', …));
 *   const hold = await withBuyer(() => call('booking.BookingService', 'CreateHold', …));
 *
 * Without a session, withSession opens the login, and then makes the call: nothing has to be entered
 * or chosen again. It throws SessionDeclined if the buyer closes the login. withBuyer makes a guest instead.
 */
import { loadConfig } from './config.js';
import { newRequestId } from './ids.js';
import { forgetBookings } from './kept-bookings.js';
import { call, callCached } from './rpc.js';
import { endCheckout, isSiteCheckout } from './site-checkout.js';
import { deviceStorage, siteData, tabStorage } from './storage.js';
import { Store } from './store.js';
import { language, w } from './words.js';

/** Tells this device that asking for the user is worth a call, and its other tabs that the user has changed. */
const KEY = 'usher.logged-in';
const keptIn = isSiteCheckout ? tabStorage : deviceStorage;
const AUTH = 'auth.AuthService';

/** An account, or a guest if `user.value.guest`. */
export const user = new Store(null);
/** Set while the login is open: `{ done(isLoggedIn), end, why }`. */
export const pendingLogin = new Store(null);

export class SessionDeclined extends Error {}

export class CookiesBlocked extends Error {}

function requireCookies() {
  if (siteData.isBlocked) throw new CookiesBlocked(w.needsCookies.text);
}

export const isAccount = (person) => Boolean(person && !person.guest);

/** Whether guests can buy, and links can be mailed. */
export const sendsMail = async () => Boolean((await loadConfig().catch(() => ({}))).guestCheckout);

/** A wrong password or code has the same status as a session that has ended. */
const isSessionOver = ({ code, reason }) => code === 'unauthenticated' && !/^(CREDENTIALS|TOTP)_/.test(reason ?? '');

let changes = 0;

/** @param person null after the session has ended */
export function setUser(person) {
  changes++;
  if (person) keptIn.setItem(KEY, `${person.name} ${isAccount(person)}`);
  else keptIn.removeItem(KEY);
  user.set(person);
}

let loading = null;

export function loadUser() {
  const read = readUser().finally(() => {
    if (loading === read) loading = null;
  });
  loading = read;
  return read;
}

/** Resolves when the user of this device's session is known, or cannot be read. */
export const awaitUser = () => (user.value ? Promise.resolve() : (loading ?? loadUser()));

async function readUser() {
  if (!keptIn.getItem(KEY)) return;
  const before = changes;
  try {
    const person = await call(AUTH, 'GetUser', { name: 'users/me' });
    if (changes === before) user.set(person);
  } catch (error) {
    if (changes === before && isSessionOver(error)) setUser(null);
  }
}

addEventListener('storage', ({ key, newValue }) => {
  if (key !== KEY || isSiteCheckout) return;
  changes++;
  if (newValue) loadUser();
  else user.set(null);
});

/** Resolves once `user` is set. */
export async function requireUser() {
  if (!user.value) setUser(await withSession(() => call(AUTH, 'GetUser', { name: 'users/me' })));
}

/**
 * A guest's holds pass to the account.
 *
 * @param totpCode of the authenticator app, for accounts with a second factor
 */
export async function logIn(email, password, totpCode) {
  requireCookies();
  setUser((await call(AUTH, 'CreateSession', { email, password, totpCode })).user);
}

/** A guest becomes the account, with its holds and bookings. */
export async function signUp(displayName, email, password) {
  requireCookies();
  let isRepeated = false;
  try {
    const request = { email, password, displayName, language: language.value };
    setUser((await call(AUTH, 'SignUp', request, { onRetry: () => (isRepeated = true) })).user);
  } catch (error) {
    if (!isRepeated || error.reason !== 'USER_EXISTS') throw error;
    // The account may be that of the attempt whose answer was lost.
    await logIn(email, password).catch(() => Promise.reject(error));
  }
}

/** Also replaces a temporary password, which is good for nothing else. */
export async function changePassword(email, password, newPassword, totpCode) {
  await call(AUTH, 'ChangePassword', { email, password, newPassword, totpCode, requestId: newRequestId() });
}

export async function logOut() {
  await call(AUTH, 'DeleteSession', { name: 'users/me/sessions/current' }).catch((error) => {
    if (!isSessionOver(error)) throw error;
  });
  forgetBookings();
  tabStorage.removeItem('usher.talk');
  setUser(null);
}

/**
 * Resolves once the buyer is logged in, or with false if the login was closed.
 *
 * @param options `why`: a key of `w.accountNeeded`; `mode`: 'signUp' or 'forgot'
 */
export function askForLogin({ why, mode } = {}) {
  if (!pendingLogin.value) {
    const login = { why, mode };
    login.end = new Promise((resolve) => {
      login.done = (isLoggedIn) => {
        pendingLogin.set(null);
        resolve(isLoggedIn);
      };
    });
    pendingLogin.set(login);
  }
  return pendingLogin.value.end;
}

export const hasSession = () => Boolean(user.value || keptIn.getItem(KEY));

/** Whether this device's session is an account's. That is known before its user is. */
export const hasAccount = () => (user.value ? isAccount(user.value) : / true$/.test(keptIn.getItem(KEY)));

/** As `callCached`. What the public cannot see, such as a draft, is read again with the session if there is one. */
export const callPublic = (service, method, message, options) =>
  callCached(service, method, message, options).catch((error) =>
    error.code === 'not_found' && hasSession() ? call(service, method, message, options) : Promise.reject(error),
  );

async function requireLogin(why) {
  if (isSiteCheckout) endCheckout();
  if (isSiteCheckout || !(await askForLogin({ why }))) throw new SessionDeclined();
}

export async function withSession(action) {
  if (!hasSession()) await requireLogin();
  for (;;) {
    const before = changes;
    try {
      return await action();
    } catch (error) {
      if (!isSessionOver(error)) throw error;
      // The call went out with the session that a login has just replaced.
      if (changes !== before && hasSession()) continue;
      setUser(null);
      await requireLogin();
    }
  }
}

/**
 * For making a hold. Opens the login only if this shop or event sells to accounts only, or a limit for guests is
 * reached, and says so there.
 */
export async function withBuyer(action) {
  requireCookies();
  for (let attempt = 0; ; attempt++) {
    // A browser that refuses cookies loses each new session.
    if (!hasSession()) await (attempt < 2 ? becomeGuest() : requireLogin());
    try {
      return await action();
    } catch (error) {
      const why = error.metadata?.limit === 'guestSeats' ? 'network' : GUEST_REFUSALS[error.reason];
      if (isSessionOver(error)) setUser(null);
      else if (why && !isAccount(user.value)) await requireLogin(why);
      else throw error;
    }
  }
}

const GUEST_REFUSALS = { ACCOUNT_REQUIRED: 'event', GUEST_HOLD_LIMIT: 'crowd' };
const NO_NEW_GUEST = { RATE_LIMITED: 'network', ACCOUNT_REQUIRED: 'shop', MAIL_UNAVAILABLE: 'shop' };

async function becomeGuest() {
  if (!(await sendsMail())) return requireLogin('shop');
  const create = async () => {
    if (!hasSession()) setUser((await call(AUTH, 'CreateGuestSession', { language: language.value })).user);
  };
  try {
    // A second tab's guest would replace the cookie, and with it the first tab's seats. Locks need HTTPS.
    await (navigator.locks?.request(KEY, create) ?? create());
  } catch (error) {
    if (!NO_NEW_GUEST[error.reason]) throw error;
    await requireLogin(NO_NEW_GUEST[error.reason]);
  }
}
