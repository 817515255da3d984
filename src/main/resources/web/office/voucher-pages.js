/** The list of vouchers, and one voucher with its history. */
import { ReasonField } from '../counter/parts.js';
import { t } from '../counter/words.js';
import { useAction } from '../shared/action.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded } from '../shared/store.js';
import { isFree } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { AmountField, TextField, useValues } from '../staff/fields.js';
import { useScans } from '../staff/keyboard.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { useOvertaken } from '../staff/overtaken.js';
import { Table, usePaged } from '../staff/table.js';
import { instantsOf } from '../staff/typed.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { isOrder } from './booking-parts.js';
import { b } from './booking-words.js';
import { newsOfVoucher } from './news.js';
import { o } from './order-words.js';
import { PastImports } from './past-imports.js';
import { VoucherImport } from './voucher-import.js';
import { findVoucher, useCurrency, VOUCHERS, VoucherCode } from './voucher-parts.js';
import { TillPayoutDialog, TransferPayoutDialog } from './voucher-payout.js';
import { v } from './voucher-words.js';

/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { VoucherHistoryJson } from '@api/order/v1/voucher_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {{ voucher: VoucherJson, onDone: (notice: string) => void, onClose: () => void }} Props */

const DIALOGS = {
  extend: ExtendDialog,
  replace: ReplaceDialog,
  void: VoidDialog,
  payOut: TillPayoutDialog,
  transfer: TransferPayoutDialog,
};

/** @param {VoucherJson} voucher */
const untilOf = ({ expireTime }) => when(expireTime, houseZone()) || v.never;

/** @param {VoucherJson} voucher */
const originOf = ({ origin = '' }) => Reflect.get(v.origins, origin);

/** @param {VoucherJson} voucher */
const badgeOf = ({ blocked, expired, takenBack }) =>
  takenBack
    ? html`<${Badge}>${v.types.taken_back}<//>`
    : (blocked || expired) && html`<${Badge} tone=${blocked ? 'bad' : 'warn'}>${blocked ? v.blocked : v.expired}<//>`;

/** @param {VoucherJson} voucher */
const isCredit = ({ origin, balance, noPayout }) => origin === 'credit' && !isFree(balance) && !noPayout;

/** @param {() => void} reload */
function useDialog(reload) {
  const [name, open] = useState('');
  /** @param {string} text */
  const onDone = (text) => {
    notify(text);
    reload();
  };
  return { name, open, props: { onDone, onClose: () => open('') } };
}

export function VouchersPage() {
  const [typed, setTyped] = useState('');
  const [query, setQuery] = useState('');
  const vouchers = usePaged(
    async (pageToken) => {
      const { vouchers: rows, nextPageToken } = await api(VOUCHERS, 'ListVouchers', { query, pageToken });
      return { rows, nextPageToken };
    },
    [query],
  );
  const dialog = useDialog(vouchers.reload);
  const scan = useAction(async (/** @type {string[]} */ readings) =>
    navigate(inArea((await findVoucher(readings)).name)),
  );
  useScans(({ readings }) => scan.run(readings));
  /** @param {Event} submit */
  const find = (submit) => {
    submit.preventDefault();
    setQuery(typed);
  };
  /** @type {Column<VoucherJson>[]} */
  const columns = [
    { title: v.voucher, cell: ({ number }) => number },
    {
      title: v.origin,
      isMinor: true,
      cell: (each) => html`${originOf(each)}<small>${when(each.createTime, houseZone())}</small>`,
    },
    { title: v.until, cell: (each) => html`${untilOf(each)} ${badgeOf(each)}` },
    { title: v.value, kind: 'number', isMinor: true, cell: ({ initial }) => exactMoney(initial) },
    { title: v.balance, kind: 'number', cell: ({ balance }) => exactMoney(balance) },
  ];
  return html`
    <${PageHeader} title=${v.vouchers}>
      ${hasRole('FINANCE') && html`<button class="quiet" onClick=${() => dialog.open('import')}>${v.import}</button>`}
      <button class="quiet" onClick=${() => dialog.open('issue')}>${v.issue}</button>
    <//>
    <form class="counter-find" data-takes-scans onSubmit=${find}>
      <${TextField} label=${v.find} name="voucher" type="search" maxlength="100" value=${typed} onChange=${setTyped} />
    </form>
    <${Problem} error=${vouchers.error ?? scan.error} texts=${o.problems} />
    ${!vouchers.error && html`<${Table} label=${v.vouchers} columns=${columns} ...${vouchers} href=${(/** @type {VoucherJson} */ { name }) => inArea(name)} empty=${v.none} />`}
    ${hasRole('FINANCE') && html`<${PastImports} kind="vouchers" turn=${dialog.name === 'import'} onTakenBack=${vouchers.reload} />`}
    ${dialog.name && html`<${dialog.name === 'issue' ? IssueDialog : VoucherImport} ...${dialog.props} />`}`;
}

/** @param {{ id: string }} props */
export function VoucherPage({ id }) {
  const state = useLoaded(() => api(VOUCHERS, 'GetVoucherHistory', { name: `vouchers/${id}` }), [id]);
  const dialog = useDialog(state.reload);
  useOvertaken(dialog.name, newsOfVoucher(state.value?.voucher ?? {}), () => {
    dialog.open('');
    state.reload();
  });
  /** @param {VoucherHistoryJson} history */
  const show = ({ voucher = {}, entries = [] }) => html`
    <${PageHeader} title=${v.title(voucher.number)} badge=${badgeOf(voucher)} back=${{ href: inArea('vouchers'), text: v.vouchers }}>
      ${voucher.expireTime && html`<button class="quiet" onClick=${() => dialog.open('extend')}>${v.extend}</button>`}
      <button class="quiet" onClick=${() => dialog.open('replace')}>${v.replace}</button>
      ${hasRole('BOX_OFFICE') && isCredit(voucher) && html`<button class="quiet" onClick=${() => dialog.open('payOut')}>${t.payOut}</button>`}
      ${hasRole('FINANCE') && isCredit(voucher) && html`<button class="quiet" onClick=${() => dialog.open('transfer')}>${v.transfer}</button>`}
      ${hasRole('FINANCE') && !isFree(voucher.balance) && html`<button class="quiet" onClick=${() => dialog.open('void')}>${v.void}</button>`}
    <//>
    <div class="stack">
      <${Card} title="${v.balance}: ${exactMoney(voucher.balance)}" text=${voucher.noPayout && v.noPayout}>
        <${Facts} rows=${[
          [v.reserved, !isFree(voucher.reserved) && exactMoney(voucher.reserved)],
          [v.until, untilOf(voucher)],
        ]} />
        <${VoucherCode} key="${id} ${entries.at(-1)?.createTime}" voucher=${voucher} />
      <//>
      <${Card} title=${b.history}>
        <ol class="history">${entries.toReversed().map(
          (entry) => html`
          <li>
            <div>
              <strong>${Reflect.get(v.types, entry.type ?? '') ?? originOf(voucher)}</strong>
              ${entry.source && html`<p><a href=${inArea(entry.source)}>${(isOrder(entry.source) ? o.title : b.title)(entry.sourceNumber ?? '')}</a></p>`}
              ${entry.reason && html`<p><q><bdi>${entry.reason}</bdi></q></p>`}
              <p class="hint">${when(entry.createTime, houseZone())}${entry.staffDisplayName && ` · ${b.by(entry.staffDisplayName)}`}</p>
            </div>
            ${!isFree(entry.change) && html`<span>${exactMoney(entry.change)}</span>`}
          </li>`,
        )}
        </ol>
      <//>
    </div>
    ${dialog.name && html`<${Reflect.get(DIALOGS, dialog.name)} voucher=${voucher} ...${dialog.props} />`}`;
  return html`<${Loaded} state=${state}>${show}<//>`;
}

/** A last day, and a reason. */
function useTerms() {
  const { values, field } = useValues({ expireTime: '', reason: '' });
  const lastMinute = values.expireTime ? instantsOf(`${values.expireTime}T23:59`, houseZone()).at(-1) : undefined;
  return {
    terms: { reason: values.reason, expireTime: lastMinute && new Date(Date.parse(lastMinute) + 59_000).toISOString() },
    fields: html`
      <${TextField} type="date" min="2000-01-01" max="2999-12-31" label=${v.until} hint=${v.untilHint} ...${field('expireTime')} />
      <${ReasonField} ...${field('reason')} />`,
  };
}

/** @param {Props} props */
function IssueDialog({ onClose }) {
  const [amount, setAmount] = useState(/** @type {Money | undefined} */ (undefined));
  const currency = useCurrency();
  const { terms, fields } = useTerms();
  const once = useRequestId();
  const action = async () => {
    const { name } = await once({ ...terms, amount: { ...amount, currencyCode: currency.code } }, (request) =>
      api(VOUCHERS, 'IssueVoucher', request),
    );
    navigate(inArea(name));
  };
  return html`
    <${Confirm} title=${v.issue} label=${v.issue} text=${v.issueText} ...${{ action, onClose }} disabled=${!currency.code}>
      <${AmountField} label=${v.value} name="amount" required currency=${currency.code ?? 'EUR'} value=${amount} onChange=${setAmount} />
      ${currency.field}
      ${fields}
    <//>`;
}

/** @param {Props} props */
function ExtendDialog({ voucher: { name }, onDone, onClose }) {
  const { terms, fields } = useTerms();
  const action = () => api(VOUCHERS, 'ExtendVoucher', { name, ...terms }).then(() => onDone(b.done('')));
  return html`<${Confirm} title=${v.extend} label=${v.extend} ...${{ action, onClose }}>${fields}<//>`;
}

/** @param {Props} props */
function ReplaceDialog({ voucher: { name }, onDone, onClose }) {
  const { values, field } = useValues({ reason: '' });
  const once = useRequestId();
  const action = () =>
    once({ name, ...values }, (request) => api(VOUCHERS, 'ReplaceVoucherCode', request)).then(() => onDone(v.replaced));
  return html`
    <${Confirm} title=${v.replace} label=${v.replace} text=${v.replaceText} ...${{ action, onClose }}>
      <${ReasonField} ...${field('reason')} />
    <//>`;
}

/** @param {Props} props */
function VoidDialog({ voucher: { name, balance }, onDone, onClose }) {
  const { values, field } = useValues({ reason: '' });
  const once = useRequestId();
  const action = () =>
    once({ name, ...values }, (request) => api(VOUCHERS, 'VoidVoucher', request)).then(() => onDone(b.done('')));
  return html`
    <${Confirm} isDanger title=${v.void} label=${v.void} text=${v.voidText} sums=${[[v.balance, exactMoney(balance)]]} texts=${o.problems} ...${{ action, onClose }}>
      <${ReasonField} ...${field('reason')} />
    <//>`;
}
