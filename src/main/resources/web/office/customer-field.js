/** How a clerk finds or makes a customer, inside any form. */
import { useAction } from '../shared/action.js';
import { lastPart } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { language } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { TextField, useValues } from '../staff/fields.js';
import { Badge } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { when } from '../staff/words.js';
import { c } from './customer-words.js';

/** @import { CustomerRecordJson as Customer, SearchCustomersResponseJson } from '@api/customer/v1/customer_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */

export const CUSTOMERS = 'customer.CustomerService';

const PAUSE_MS = 250;
/** A `pattern` with which a field that has any text stops its form. */
const NOTHING = '(?!)';

/** @param {string} [user] such as `users/ID` */
export const customerPath = (user = '') => inArea(`customers/${lastPart(user)}`);

/** @param {{ person?: { user?: string, erased?: boolean } }} props */
export const CustomerLink = ({ person: { user, erased } = {} }) =>
  user && !erased && html`<a href=${customerPath(user)}>${c.show}</a>`;

/** Shows the address of a purchase unless it is the customer's. @param {{ email?: string, usual?: string }} props */
export const OtherAddress = ({ email, usual }) =>
  email && email !== usual && html`<small class="customer-lines"><bdi>${c.mailGoesTo(email)}</bdi></small>`;

/** @param {Customer} customer */
export const nameOfCustomer = ({ displayName, email }) => displayName || email || c.guest;

/** Says who is no customer yet, who can log in, and whose address anybody could have typed. @param {Customer} customer */
export const CustomerBadges = ({ account, hasProfile, unprovedAddress }) => html`
  ${(account || !hasProfile) && html`<${Badge}>${account ? c.account : c.guest}<//>`}
  ${unprovedAddress && html` <${Badge} tone="warn">${c.unproved}<//>`}`;

/** @param {{ customer: Customer }} props with all that tells two of one name apart */
export function CustomerSummary({ customer }) {
  const { displayName, email, postalAddress, telephone, lastEvent: last } = customer;
  const details = [postalAddress?.replace(/\n+/g, ', '), telephone, displayName && email].filter(Boolean);
  return html`
    <span class="customer-summary">
      <span><b><bdi>${nameOfCustomer(customer)}</bdi></b> <${CustomerBadges} ...${customer} /></span>
      <small>${details.map((text, i) => html`${i > 0 && ' · '}<bdi>${text}</bdi>`)}</small>
      ${last && html`<small>${c.last}: <bdi>${last.displayName}</bdi>, ${when(last.startTime, last.timeZone)}</small>`}
    </span>`;
}

/**
 * Searches after a pause in the typing. `customers` is unset unless this very text has found some.
 *
 * @param {string} text
 * @param {string} [except] a customer's name
 */
export function useCustomerSearch(text, except) {
  const query = text.trim();
  const [state, setState] = useState(
    /** @type {{ query?: string, found?: SearchCustomersResponseJson, error?: Error }} */ ({}),
  );
  useEffect(() => {
    if (query.length < 2) return;
    let isCurrent = true;
    const ask = () =>
      api(CUSTOMERS, 'SearchCustomers', { query }, { timeoutMs: 30_000, attemptMs: 30_000 }).then(
        (found) => isCurrent && setState({ query, found }),
        (error) => isCurrent && setState({ query, error }),
      );
    const timer = setTimeout(ask, PAUSE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  }, [query]);
  const { found, error } = state.query === query ? state : {};
  const customers = found?.customers?.filter(({ name }) => name !== except) ?? [];
  const status = found?.incomplete ? c.more : customers.length > 0 ? c.found(customers.length) : c.nobody;
  return {
    customers: customers.length > 0 ? customers : undefined,
    error,
    status: found ? status : query.length < 2 || error ? '' : '…',
  };
}

/** @param {string} typed what has found nobody */
export function draftOf(typed) {
  const text = typed.trim();
  const key = text.includes('@') ? 'email' : /^[\d\s+()/.-]+$/.test(text) ? 'telephone' : 'displayName';
  return { displayName: '', email: '', telephone: '', postalAddress: '', [key]: text };
}

/**
 * Takes three digits or more, as the server's `TelephoneNumbers` does, or the text that is stored.
 *
 * @param {{ stored?: string, value?: string, hint?: string }} props
 */
export const TelephoneField = ({ stored, ...field }) => html`
  <${TextField} label=${c.telephone} type="tel" maxlength="40" title=${c.needsDigits}
    pattern=${field.value === stored ? '.*' : '(\\P{Nd}*\\p{Nd}){3}.*'} ...${field} />`;

/** @param {{ field: (name: 'displayName' | 'email' | 'telephone' | 'postalAddress') => object, name?: object, email?: object, stored?: Customer, rows?: number }} props with more properties for two fields */
export const CustomerDetails = ({ field, name, email, stored, rows = 3 }) => html`
  <${TextField} label=${c.name} maxlength="200" ...${name} ...${field('displayName')} />
  <div class="field-row">
    <${TextField} label=${c.email} inputmode="email" ...${email} ...${field('email')} />
    <${TelephoneField} stored=${stored?.telephone} ...${field('telephone')} />
  </div>
  <${TextField} label=${c.address} rows=${rows} maxlength="300" ...${field('postalAddress')} />`;

/**
 * Enter in a field of one line does this, and does not send the form around it.
 *
 * @type {(action: () => unknown) => (event: KeyboardEvent) => void}
 */
const onEnter = (action) => (event) => {
  if (event.key !== 'Enter' || !(event.target instanceof HTMLInputElement)) return;
  event.preventDefault();
  action();
};

/**
 * Its value has a profile, and its `name` goes into `Customer.user`. While a text is typed and nobody is chosen, the
 * form is not sent. A new customer is saved when the form is sent, which then goes on.
 *
 * @param {{ value?: Customer, onChange: (customer?: Customer) => void, required?: boolean, label?: string, hint?: Content }} props
 */
export function CustomerField({ value, onChange, required, label = c.customer, hint = c.findHint }) {
  const [text, setText] = useState('');
  const [isAdding, setAdding] = useState(false);
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const once = useRequestId();
  const sentForm = useRef(/** @type {HTMLFormElement | undefined} */ (undefined));
  const save = useAction(async (/** @type {Customer} */ customer, /** @type {HTMLFormElement=} */ form) => {
    const saved =
      customer.hasProfile && !customer.unprovedAddress
        ? customer
        : await once({ customer }, (request) => api(CUSTOMERS, 'SaveCustomer', request));
    sentForm.current = form;
    setText('');
    setAdding(false);
    onChange(saved);
  });
  useEffect(() => {
    // A press heeds a disabled button, which `requestSubmit` does not.
    const button = value && sentForm.current?.querySelector('.form-buttons button');
    sentForm.current = undefined;
    if (button instanceof HTMLElement) button.click();
  }, [value]);
  /** @param {string} selector */
  const focus = (selector) =>
    /** @type {HTMLElement | null | undefined} */ (box.current?.querySelector(selector))?.focus();
  const step = value ? 'chosen' : isAdding ? 'adding' : 'finding';
  const lastStep = useRef(step);
  useLayoutEffect(() => {
    if (lastStep.current !== step) focus('input, [tabindex]');
    lastStep.current = step;
  }, [step]);
  const content = {
    chosen: () => html`
      <div class="chosen-customer" role="group" aria-label=${label} tabindex="-1" data-chosen>
        <${CustomerSummary} customer=${value} />
        <button type="button" class="link" onClick=${() => onChange(undefined)}>${c.change}</button>
        ${value?.note && html`<small class="customer-lines"><bdi>${value.note}</bdi></small>`}
      </div>`,
    adding: () => html`<${NewCustomer} typed=${text} save=${save} onCancel=${() => setAdding(false)} />`,
    finding: () => html`
      <div onKeyDown=${onEnter(() => focus('.customer-choices button'))}>
        <${TextField} ...${{ label, hint, required }} name="customer" value=${text} onChange=${setText} maxlength="500"
          spellcheck=${false} pattern=${NOTHING} title=${c.chooseOne} />
      </div>
      <${CustomerChoices} text=${text} onChoose=${save.run} />
      <div><button type="button" class="quiet" onClick=${() => setAdding(true)}>${c.add}</button></div>`,
  };
  return html`
    <div class="customer-field" data-step=${step} ref=${box}>
      ${content[step]()}
      <${Problem} error=${save.error} texts=${c.problems}
        labels=${{ displayName: c.name, telephone: c.telephone, postalAddress: c.address }} />
    </div>`;
}

/** @param {{ customers: Customer[], onChoose: (customer: Customer) => void }} props */
function Choices({ customers, onChoose }) {
  /** @param {Customer} customer */
  const choice = (customer) => html`
    <li key=${customer.name}><button type="button" onClick=${() => onChoose(customer)}><${CustomerSummary} customer=${customer} /></button></li>`;
  return html`<ul class="customer-choices" aria-label=${c.customers}>${customers.map(choice)}</ul>`;
}

/** @param {{ text: string, except?: string, onChoose: (customer: Customer) => void }} props */
export function CustomerChoices({ text, except, onChoose }) {
  const { customers, error, status } = useCustomerSearch(text, except);
  return html`
    ${customers && html`<${Choices} ...${{ customers, onChoose }} />`}
    <small class="hint" role="status">${status}</small>
    <${Problem} error=${error} />`;
}

/**
 * Warns once before a new customer is saved whom the house knows already. `isNew` asks the server, and is true if it
 * finds nobody or the clerk has seen the warning for these very details. A search that fails stops nobody.
 *
 * @param {Customer} draft
 * @param {string} hint says what choosing one of those found does
 * @param {(customer: Customer) => unknown} onChoose
 */
export function useDuplicateWarning({ displayName, email, telephone, postalAddress }, hint, onChoose) {
  const sameAs = { displayName, email, telephone, postalAddress };
  const key = JSON.stringify(sameAs);
  const [found, setFound] = useState(/** @type {{ key?: string, customers?: Customer[] }} */ ({}));
  const customers = found.key === key ? found.customers : undefined;
  const isNew = async () => {
    if (customers) return true;
    /** @type {SearchCustomersResponseJson} */
    const answer = await api(CUSTOMERS, 'SearchCustomers', { sameAs }).catch(() => ({}));
    setFound({ key, customers: answer.customers });
    return !answer.customers;
  };
  const warning =
    customers &&
    html`
    <div class="customer-field">
      <${Note} title=${c.known}><p>${hint}</p><//>
      <${Choices} ...${{ customers, onChoose }} />
    </div>`;
  return { isNew, warning, label: customers ? c.saveAnyway : c.save };
}

/** @param {{ typed: string, save: { run: (customer: Customer, form?: HTMLFormElement) => unknown, isBusy?: boolean }, onCancel: () => void }} props */
function NewCustomer({ typed, save, onCancel }) {
  const { values, field } = useValues(() => draftOf(typed));
  const { isNew, warning, label } = useDuplicateWarning(values, c.chooseKnown, save.run);
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const submit = useAction(async (/** @type {HTMLFormElement=} */ form) => {
    const isValid = [...(box.current?.querySelectorAll('input') ?? [])].every((input) => input.reportValidity());
    return isValid && (await isNew()) && save.run({ ...values, language: language.value }, form);
  });
  const showWarning = () => box.current?.lastElementChild?.scrollIntoView({ block: 'nearest' });
  useLayoutEffect(() => {
    if (warning) showWarning();
  }, [Boolean(warning)]);
  useLayoutEffect(() => {
    /** @param {Event} event */
    const saveFirst = (event) => {
      if (!(event.target instanceof HTMLFormElement && event.target.contains(box.current))) return;
      event.preventDefault();
      event.stopPropagation();
      // Only a choice, or the button beside the warning, goes past a possible duplicate.
      if (warning) showWarning();
      else submit.run(event.target);
    };
    document.addEventListener('submit', saveFirst, true);
    return () => document.removeEventListener('submit', saveFirst, true);
  });
  return html`
    <div class="stack new-customer" ref=${box} role="group" aria-label=${c.add} onKeyDown=${onEnter(() => submit.run(undefined))}>
      <${CustomerDetails} field=${field} name=${{ required: true }} rows=${2} />
      ${warning}
      <div class="cluster">
        <button type="button" class="link" aria-busy=${submit.isBusy || save.isBusy} onClick=${() => submit.run(undefined)}>${label}</button>
        <button type="button" class="link" onClick=${onCancel}>${c.findInstead}</button>
      </div>
    </div>`;
}
