/** Calls of the staff pages, and who makes them. */
import { newRequestId } from '../shared/ids.js';
import { useRef } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { Store } from '../shared/store.js';

/** @import { UserJson } from '@api/auth/v1/auth_service_pb.js' */
/** @import { PageRow } from '../shared/site.js' */

/** Who works at this page. Unlike `user`, it stays set while the login is open after a session has ended. */
export const staff = new Store(/** @type {UserJson | null} */ (null));

/** A healthy node says that another service does not answer. */
const answers = ['PROVIDER_UNAVAILABLE', 'BEACON_UNAVAILABLE'];

/**
 * As `call`. If the session has ended, it opens the login over the page and then repeats the call.
 *
 * @type {typeof call}
 */
export const api = (service, method, message, options) =>
  withSession(() => call(service, method, message, { answers, ...options }));

/** @param {string[]} roles such as 'BOX_OFFICE'; one of them is enough */
export const hasRole = (...roles) =>
  (staff.value?.roles ?? []).some((role) => roles.includes(role.slice('ROLE_'.length)));

/** @param {PageRow} row */
export const maySee = ({ roles }) => !roles || hasRole(...roles);

/** @param {unknown} error of a call that may have been carried out all the same */
export const isUndecided = (error) => ['unavailable', 'deadline_exceeded', 'unknown'].includes(Object(error).code);

const REFUSALS = ['invalid_argument', 'failed_precondition', 'aborted', 'not_found', 'already_exists'];
const REFUSED_AS_FULL = ['GROUP_FULL', 'DIRECTORY_FULL'];

/** Whether the error says that the request has changed nothing, also in an earlier attempt. @param {unknown} error */
export const hasChangedNothing = (error) =>
  REFUSALS.includes(Object(error).code) || REFUSED_AS_FULL.includes(Object(error).reason);

/**
 * Adds a request ID that stays the same while the request does, so that a second try after a lost answer changes
 * nothing twice. After an answer, the next request gets a new one.
 *
 *   const once = useRequestId();
 *   await once({ name }, (request) => api('catalog.CatalogService', 'PublishEvent', request));
 */
export function useRequestId() {
  const last = useRef({ content: '', requestId: '' });
  /**
   * @template {object} Request
   * @template Result
   * @param {Request} request
   * @param {(request: Request & { requestId: string }) => Promise<Result>} send
   */
  return async (request, send) => {
    const content = JSON.stringify(request);
    if (content !== last.current.content) last.current = { content, requestId: newRequestId() };
    try {
      const result = await send({ ...request, requestId: last.current.requestId });
      last.current.content = '';
      return result;
    } catch (error) {
      if (!isUndecided(error)) last.current.content = '';
      throw error;
    }
  };
}
