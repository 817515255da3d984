/** For the pages of staff, which must not take a cluster that does not answer for the end of a session. */
import { usePoll } from './poll.js';
import { awaitUser, hasSession, user } from './session.js';
import { useStore } from './store.js';

const PAUSE_MS = 2_000;

/** Whether this device has a session whose user could not be read yet. The page asks again until it knows. */
export function useUnknownUser() {
  const isUnknown = !useStore(user) && hasSession();
  usePoll(isUnknown, awaitUser, () => PAUSE_MS);
  return isUnknown;
}
