/** The few verbs at the top of a booking, an order and a subscription: Change, Return, Settle, Print, Invoice and one menu. */

import { MethodDialog } from '../counter/corrections.js';
import { SettleDialog } from '../counter/settle.js';
import { t } from '../counter/words.js';
import { offers } from '../shared/booking-status.js';
import { html, useLayoutEffect, useRef } from '../shared/preact.js';
import { Dialog } from '../staff/dialog.js';
import { useFirstControl } from '../staff/first-control.js';
import { BadDebtDialog } from './booking-dialogs.js';
import { b } from './booking-words.js';
import { t as invoiceWords } from './invoice-words.js';
import { InvoiceDialog } from './purchase-invoice.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Open } from '../staff/dialog.js' */
/** @import { Content } from '../staff/layout.js' */

/** @typedef {string | (() => void)} Target a page's address, or what opens a dialog */
/** @typedef {[label: string, onClick: () => void, key?: string]} Item */
/** @typedef {{ href: string, text: string }} Link */

/** @param {{ label: string, to?: Target | false }} props */
function Verb({ label, to }) {
  if (!to) return null;
  return typeof to === 'string'
    ? html`<a class="button quiet" href=${to}>${label}</a>`
    : html`<button class="quiet" onClick=${to}>${label}</button>`;
}

/** Gets the keyboard, so that Enter presses it. @param {{ label: string, name: string, onClick: () => void }} props */
function MainVerb({ label, ...button }) {
  const { ref } = useFirstControl('button');
  return html`<span ref=${ref}><button class="primary" ...${button}>${label}</button></span>`;
}

/**
 * @param {object} props
 * @param {Pick<BookingJson, 'actions' | 'balance'>} props.of
 * @param {Open} props.open
 * @param {Target | false} props.change
 * @param {Target | false} props.giveBack
 * @param {string} [props.giveBackLabel]
 * @param {Content} props.print
 * @param {boolean} [props.isInvoiced]
 * @param {(Item | false | undefined)[]} [props.more] the menu's first group
 * @param {(Item | false | undefined)[]} [props.money] the menu's second group has these before the actions of the purchase
 */
export function Verbs({
  of,
  open,
  change,
  giveBack,
  giveBackLabel = b.giveBack,
  print,
  isInvoiced = of.balance?.invoiced,
  more = [],
  money = [],
}) {
  const ofMoney = [
    ...money,
    offers(of, 'ACTION_CORRECT_PURCHASE') && [t.correctMethod, open(MethodDialog)],
    offers(of, 'ACTION_FURTHER_TRANSFER') && [t.furtherTransfer, open(SettleDialog, { isFurther: true })],
    offers(of, 'ACTION_WRITE_OFF_INVOICE') && [b.badDebt, open(BadDebtDialog)],
  ];
  const groups = [more, ofMoney].map((items) => items.filter(Boolean)).filter((items) => items.length > 0);
  return html`
    <${Verb} label=${b.change} to=${change} />
    <${Verb} label=${giveBackLabel} to=${giveBack} />
    ${offers(of, 'ACTION_SETTLE') && html`<${MainVerb} label=${t.settle} name="settle" onClick=${open(SettleDialog)} />`}
    ${print}
    <${Verb} label=${invoiceWords.invoice} to=${isInvoiced && open(InvoiceDialog)} />
    ${groups.length > 0 && html`<${Menu} groups=${groups} />`}`;
}

/** Asks which tickets a verb is for. @param {{ title?: string, links: Link[], onClose: () => void }} props */
export const WhichDialog = ({ title = b.which, links, onClose }) =>
  html`<${Dialog} ...${{ title, onClose }}>${links.map(({ href, text }) => html`<a href=${href}><bdi>${text}</bdi></a>`)}<//>`;

/** An item's key also works while the menu is closed. @param {{ groups: Item[][] }} props */
function Menu({ groups }) {
  const menu = useRef(/** @type {HTMLDetailsElement | null} */ (null));
  const close = () => {
    menu.current?.removeAttribute('open');
    menu.current?.querySelector('summary')?.focus();
  };
  useLayoutEffect(() => {
    /** @param {Event} event */
    const leave = ({ target }) =>
      menu.current?.contains(/** @type {Node} */ (target)) || menu.current?.removeAttribute('open');
    document.addEventListener('pointerdown', leave);
    document.addEventListener('keyup', leave);
    return () => {
      document.removeEventListener('pointerdown', leave);
      document.removeEventListener('keyup', leave);
    };
  }, []);
  /** @param {() => void} action */
  const choose = (action) => () => {
    close();
    action();
  };
  /** @param {Item} item */
  const button = ([label, action, key]) =>
    html`<button aria-keyshortcuts=${key} onClick=${choose(action)}>${label}${key && html`<kbd aria-hidden="true">${key}</kbd>`}</button>`;
  return html`
    <details class="verb-menu" ref=${menu} onKeyDown=${(/** @type {KeyboardEvent} */ { key }) => key === 'Escape' && close()}>
      <summary class="button quiet">${b.more}</summary>
      <div>${groups.map((items, i) => html`${i > 0 && html`<hr />`}${items.map(button)}`)}</div>
    </details>`;
}
