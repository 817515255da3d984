/** Edits and merges a customer, ends their links, and gives their account back. */
import { html, useState } from '../shared/preact.js';
import { language } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { CheckField, Form, TextField, useValues } from '../staff/fields.js';
import { Facts } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import {
  CUSTOMERS,
  CustomerChoices,
  CustomerDetails,
  CustomerSummary,
  draftOf,
  useDuplicateWarning,
} from './customer-field.js';
import { c } from './customer-words.js';
import { useMailMove } from './mail-move.js';

/** @import { CustomerFileJson, CustomerRecordJson as Customer } from '@api/customer/v1/customer_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */

/** @typedef {{ customer: Customer, onDone: (customer: Customer) => void, onClose: () => void }} Props */

/** Returns the addresses that were typed to pay the bills of a customer who has none. @param {CustomerFileJson} [file] */
function payersOf({ customer, merged = [], orders = [] } = {}) {
  const paid = orders.flatMap(({ email, state }) =>
    email && state === 'STATE_CONFIRMED' && !customer?.email ? [email] : [],
  );
  return [...new Set(paid)].filter((email) => !merged.some((each) => each.email === email));
}

/** After a step against a thief, says what is left to do. @param {Props & { rest: Content }} props */
function RestDialog({ rest, customer, onDone, onClose }) {
  const close = () => {
    onClose();
    onDone(customer);
  };
  return html`
    <${Dialog} title=${c.leftToDo} onClose=${close}>
      <div class="stack">
        ${rest}
        <div><button class="quiet" onClick=${close}>${c.nothingLeft}</button></div>
      </div>
    <//>`;
}

/** @param {Props & { file?: CustomerFileJson, typed?: string }} props a customer without `name` is new */
export function EditDialog({ customer, file, typed = '', onDone, onClose }) {
  const { values, field } = useValues(() => ({ ...draftOf(typed), note: '', language: language.value, ...customer }));
  // After a refused email address, the next try edits what the first has saved.
  const [stored, setStored] = useState(customer);
  const once = useRequestId();
  const { isNew, warning, label } = useDuplicateWarning(values, c.openKnown, onDone);
  const payers = payersOf(file);
  const mail = useMailMove({
    user: customer.account ? undefined : customer.name,
    from: customer.email ?? '',
    to: values.email,
    why: payers.length > 0 ? 'wrong' : '',
    payers,
  });
  const [rest, setRest] = useState(/** @type {Content} */ (null));
  const action = async () => {
    const { name, etag } = stored;
    if (!name && !(await isNew())) return;
    const saved = await once({ customer: { ...values, name, etag, email: name ? '' : values.email } }, (request) =>
      api(CUSTOMERS, 'SaveCustomer', request),
    );
    setStored(saved);
    if (name && values.email !== (customer.email ?? '')) {
      await api('auth.AuthService', 'UpdateContact', {
        name: saved.name,
        email: values.email,
        removeEmail: !values.email,
        move: mail.move,
      });
    }
    notify(c.saved);
    if (mail.rest) return setRest(mail.rest);
    onDone(saved);
    onClose();
  };
  if (rest) return html`<${RestDialog} rest=${rest} customer=${stored} ...${{ onDone, onClose }} />`;
  const email = customer.account ? { disabled: true, hint: c.ownEmail } : customer.email && { hint: c.emailHint };
  return html`
    <${Dialog} title=${customer.name ? c.edit : c.add} onClose=${onClose}>
      <${Form} label=${label} texts=${{ ...c.problems, ...mail.texts }} action=${action} disabled=${!mail.isReady} onCancel=${onClose}>
        <${CustomerDetails} field=${field} name=${{ required: !values.email || Boolean(stored.name && !stored.email) }} ...${{ email, stored }} />
        ${!values.email && payers.map((each) => html`<div key=${each}><button type="button" class="link" onClick=${() => field('email').onChange(each)}>${c.takePayersAddress(each)}</button></div>`)}
        ${mail.fields}
        <${TextField} label=${c.note} hint=${c.noteHint} rows="3" maxlength=${500 + (customer.note?.length ?? 0)} ...${field('note')} />
        ${warning}
      <//>
    <//>`;
}

/** In place of anybody else the server makes a new customer, and both become its duplicates. @param {Customer} person */
const canStay = ({ account, hasProfile, unprovedAddress }) => (account || hasProfile) && !unprovedAddress;

/** @param {Props & { other?: Customer }} props without `other` it searches for one */
export function MergeDialog({ customer, other: suggested, onDone, onClose }) {
  const [other, setOther] = useState(suggested);
  const [text, setText] = useState('');
  const once = useRequestId();
  const [isSwapped, setSwapped] = useState(false);
  // Later sales go to the one that stays, so by default that is not one who may be a stranger.
  const rank = (/** @type {Customer} */ { account, email, hasProfile, unprovedAddress }) =>
    unprovedAddress ? -1 : (account ? 4 : 0) + (hasProfile ? 2 : 0) + (email ? 1 : 0);
  const [stays, joins] = other && rank(other) > rank(customer) !== isSwapped ? [other, customer] : [customer, other];
  const canSwap = joins && (canStay(joins) || !canStay(stays));
  // A merge lends no address. Either can take the other's on purpose, except an account, whose address is its login.
  const offers = (
    joins
      ? [
          [stays, joins],
          [joins, stays],
        ]
      : []
  ).flatMap(([{ email }, taker]) => (email && email !== taker.email && !taker.account ? [{ email, taker }] : []));
  const [copied, setCopied] = useState('');
  const copy = offers.find(({ email }) => email === copied);
  const action = async () => {
    const merged = await once({ name: stays.name, other: joins?.name }, (request) =>
      api(CUSTOMERS, 'MergeCustomer', request),
    );
    if (copy) {
      await api('auth.AuthService', 'UpdateContact', {
        name: copy.taker === stays ? merged.name : copy.taker.name,
        email: copy.email,
      });
    }
    notify(c.isMerged);
    onDone(merged);
  };
  const summary = (/** @type {Customer=} */ each) => each && html`<${CustomerSummary} customer=${each} />`;
  return html`
    <${Confirm} title=${c.merge} label=${c.merge} text=${c.mergeText} disabled=${!other} texts=${c.problems} ...${{ action, onClose }}>
      <${Facts} rows=${[[c.stays, summary(stays)], [c.joins, summary(joins)]]} />
      ${offers.map(({ email }, i) => html`<${CheckField} key=${email} label=${c.copyEmail(email)} hint=${i === offers.length - 1 && c.copyEmailHint} value=${email === copied} onChange=${(/** @type {boolean} */ isOn) => setCopied(isOn ? email : '')} />`)}
      ${canSwap && html`<div><button type="button" class="link" onClick=${() => setSwapped(!isSwapped)}>${c.swap}</button></div>`}
      ${
        !other &&
        html`
        <div class="customer-field">
          <${TextField} label=${c.find} hint=${c.findHint} value=${text} onChange=${setText} />
          <${CustomerChoices} text=${text} except=${customer.name} onChoose=${setOther} />
        </div>`
      }
    <//>`;
}

/** @param {Props & { other: Customer }} props */
export function UndoMergeDialog({ customer, other, onDone, onClose }) {
  const action = async () => {
    const left = await api(CUSTOMERS, 'MergeCustomer', { name: customer.name, other: other.name, undo: true });
    notify(c.isUndone);
    onClose();
    onDone(left);
  };
  return html`
    <${Confirm} title=${c.undoTitle} label=${c.undo} texts=${c.problems} ...${{ action, onClose }}
      head=${html`<${CustomerSummary} customer=${other} />`} text=${c.undoText}>
      <p><b>${c.salesStay}</b> ${c.salesStayText}</p>
    <//>`;
}

/** @param {Props & { file: CustomerFileJson }} props */
export function EndLinksDialog({ customer, file, onDone, onClose }) {
  const once = useRequestId();
  const [replaceCodes, setReplaceCodes] = useState([customer, ...(file.merged ?? [])].some(({ email }) => email));
  const mail = useMailMove({ user: replaceCodes ? customer.name : undefined, why: 'wrong' });
  const action = async () => {
    const move = mail.move ?? { replaceCodes: false };
    await once({ name: customer.name, move }, (request) => api(CUSTOMERS, 'EndCustomerLinks', request));
    notify(mail.move ? c.linksAndCodesEnded : c.linksEnded);
    onDone(customer);
  };
  return html`
    <${Confirm} title=${c.endLinks} label=${c.endLinks} disabled=${!mail.isReady} isDanger texts=${{ ...c.problems, ...mail.texts }} ...${{ action, onClose }}
      head=${html`<${CustomerSummary} customer=${customer} />`} text=${c.endLinksText}>
      <${CheckField} label=${c.replaceCodes} hint=${c.replaceCodesHint} value=${replaceCodes} onChange=${setReplaceCodes} />
      ${mail.fields}
      <p>${customer.email ? c.newLinksByEmail : c.newLinksByLetter}</p>
      <p><b>${c.loggedOut}</b> ${c.loggedOutText}</p>
      <p>${c.mailboxText}</p>
    <//>`;
}

/** @param {Props} props */
export function GiveBackDialog({ customer, onDone, onClose }) {
  const { values, field } = useValues(() => ({ email: '', removeSecondFactor: true }));
  const once = useRequestId();
  const mail = useMailMove({ user: customer.name, to: '', why: 'wrong' });
  const [rest, setRest] = useState(/** @type {Content} */ (null));
  const action = async () => {
    await once({ name: customer.name, ...values, move: mail.move }, (request) =>
      api('auth.AuthService', 'GiveBackAccount', request),
    );
    notify(c.givenBack);
    if (mail.rest) return setRest(mail.rest);
    onClose();
    onDone(customer);
  };
  if (rest) return html`<${RestDialog} ...${{ rest, customer, onDone, onClose }} />`;
  return html`
    <${Dialog} title=${c.giveBack} onClose=${onClose}>
      <${Form} label=${c.giveBack} disabled=${!mail.isReady} isDanger texts=${{ ...c.problems, ...mail.texts }} action=${action} onCancel=${onClose}>
        <${CustomerSummary} customer=${customer} />
        <p>${c.giveBackText}</p>
        <${TextField} label=${c.ownersEmail} hint=${c.ownersEmailHint} required inputmode="email" autocomplete="off" ...${field('email')} />
        <${CheckField} label=${c.removeFactor} hint=${c.removeFactorHint} ...${field('removeSecondFactor')} />
        ${mail.fields}
      <//>
    <//>`;
}
