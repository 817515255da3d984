/**
 * Who is logged in. The session itself is in a cookie that no script can read.
 *
 *   const hold = await withSession(() => call('booking.BookingService', 'CreateHold', …));
 *
 * If the buyer is not logged in, this opens the login, and then makes the call: nothing has to be entered
 * or chosen again. It throws SessionDeclined if the buyer closes the login.
 */
import { call } from './rpc.js';
import { Store } from './store.js';

/** Tells this device that asking for the user is worth a call. */
const KEY = 'usher.logged-in';

export const user = new Store(null);
/** Set while the login is open: `{ done(isLoggedIn), end }`. */
export const pendingLogin = new Store(null);

export class SessionDeclined extends Error {}

export async function loadUser() {
  if (!localStorage.getItem(KEY)) return;
  try {
    user.set(await call('auth.AuthService', 'GetUser', { name: 'users/me' }));
  } catch (error) {
    if (error.code === 'unauthenticated') localStorage.removeItem(KEY);
  }
}

/** @param totpCode of the authenticator app, for accounts with a second factor */
export async function logIn(email, password, totpCode) {
  const session = await call('auth.AuthService', 'CreateSession', { email, password, totpCode });
  localStorage.setItem(KEY, '1');
  user.set(session.user);
}

export async function signUp(displayName, email, password, requestId) {
  await call('auth.AuthService', 'CreateUser', { user: { email, displayName }, password, requestId });
  await logIn(email, password);
}

/** Replaces a temporary password, which is good for nothing else. */
export async function changePassword(email, password, newPassword, totpCode) {
  await call('auth.AuthService', 'ChangePassword', { email, password, newPassword, totpCode });
}

export async function logOut() {
  await call('auth.AuthService', 'DeleteSession', { name: 'users/me/sessions/current' });
  localStorage.removeItem(KEY);
  user.set(null);
}

/** Resolves once the buyer is logged in, or with false if the login was closed. */
export function askForLogin() {
  if (!pendingLogin.value) {
    const login = {};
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

export async function withSession(action) {
  const isKnown = user.value || localStorage.getItem(KEY);
  if (!isKnown && !(await askForLogin())) throw new SessionDeclined();
  for (;;) {
    try {
      return await action();
    } catch (error) {
      if (error.code !== 'unauthenticated') throw error;
      user.set(null);
      if (!(await askForLogin())) throw new SessionDeclined();
    }
  }
}
