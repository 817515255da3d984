/** Offers to correct an email address also in the other records that have it. */
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { CheckField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { CUSTOMERS, CustomerSummary, customerPath } from './customer-field.js';
import { c } from './customer-words.js';
import { SCAN } from './report-parts.js';

/** @import { CustomerRecordJson as Customer, SearchCustomersResponseJson } from '@api/customer/v1/customer_service_pb.js' */

/** @param {string} user @param {string} email */
async function findOthers(user, email) {
  /** @type {SearchCustomersResponseJson} */
  const { customers = [], incomplete } = await api(CUSTOMERS, 'SearchCustomers', { sameAs: { email } }, SCAN);
  const found = customers.filter(({ name }) => name !== user);
  // The search names a duplicate by its customer, which the correction reaches anyway.
  const own = found.length > 0 && (await api(CUSTOMERS, 'GetCustomer', { name: user }, SCAN)).customer?.mergedInto;
  return { others: found.filter(({ name }) => name !== own), incomplete };
}

/**
 * The address may rightly be somebody else's, so a record follows only if the clerk ticks it. Call `correctOthers`
 * before the dialog's own correction; it can be repeated.
 *
 * @param {{ user?: string, email?: string }} person whose address the dialog corrects
 * @param {string} typed the right address; empty to remove it
 */
export function useSameAddress({ user = '', email = '' }, typed) {
  const isChanged = Boolean(user && email) && typed.trim() !== email;
  const found = useLoaded(async () => (isChanged ? findOthers(user, email) : undefined), [isChanged, user, email]);
  const { others = [], incomplete } = found.value ?? {};
  const [ticked, setTicked] = useState(/** @type {(string | undefined)[]} */ ([]));
  const correctOthers = async () => {
    for (const { name } of others.filter((each) => ticked.includes(each.name))) {
      await api('auth.AuthService', 'UpdateContact', { name, email: typed, removeEmail: !typed });
    }
  };
  /** An account changes its own address, and some records have it only for one purchase or duplicate. @param {Customer} other */
  const row = (other) => {
    const summary = html`<${CustomerSummary} customer=${other} />`;
    /** @param {boolean} isOn */
    const tick = (isOn) => setTicked(isOn ? [...ticked, other.name] : ticked.filter((name) => name !== other.name));
    return other.account || other.email !== email
      ? html`<div key=${other.name}>${summary}<a href=${customerPath(other.name)} target="_blank">${c.show}</a></div>`
      : html`<${CheckField} key=${other.name} label=${summary} value=${ticked.includes(other.name)} onChange=${tick} />`;
  };
  const choice = html`
    <${Problem} error=${found.error} retry=${found.reload} />
    ${
      others.length > 0 &&
      html`
      <fieldset class="check-list">
        <legend>${c.sameAddress(email)}</legend>
        <p class="hint" role="alert">${c.sameAddressHint} ${incomplete && c.sameAddressMore}</p>
        <div class="check-options">${others.map(row)}</div>
      </fieldset>`
    }`;
  return { choice, correctOthers };
}
