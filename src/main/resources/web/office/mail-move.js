/** Shows what moves with a person's email address, and asks what else does. The server makes the move. */
import { describeRecord, hasCodes } from '../shared/mail-record.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { CheckField, SelectField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { houseZone } from '../staff/words.js';
import { SCAN } from './report-parts.js';

/** @import { PreviewMailMoveResponseJson } from '@api/auth/v1/auth_service_pb.js' */
/** @import { MailMoveJson, MailRecordJson } from '@api/auth/v1/mail_move_pb.js' */

const t = ownWords({
  en: {
    moves: 'Goes to the new address:',
    loses: 'Gets no more mail:',
    others: 'Also move these, if they are the same person’s',
    othersInPlace: 'Also replace the codes of these, if they are the same person’s',
    unnamed: 'A guest',
    why: 'Could somebody else read the earlier mails?',
    choose: 'Please choose',
    outdated: 'No, the address is only out of date',
    wrong: 'Yes, it was mistyped or stolen',
    codesStay: 'The links in those mails end. Tickets and vouchers keep their codes.',
    newCodes: 'Tickets and vouchers get new codes, and are mailed again. Those that are printed already stop working.',
  },
  de: {
    moves: 'Geht an die neue Adresse:',
    loses: 'Bekommt keine E-Mails mehr:',
    others: 'Auch das umstellen, wenn es derselben Person gehört',
    othersInPlace: 'Auch diese Codes ersetzen, wenn sie derselben Person gehören',
    unnamed: 'Ein Gast',
    why: 'Konnte jemand anderes die früheren E-Mails lesen?',
    choose: 'Bitte wählen',
    outdated: 'Nein, die Adresse ist nur veraltet',
    wrong: 'Ja, sie war vertippt oder wurde gestohlen',
    codesStay: 'Die Links in diesen E-Mails enden. Karten und Gutscheine behalten ihre Codes.',
    newCodes: 'Karten und Gutscheine bekommen neue Codes und werden neu gesendet. Schon gedruckte gelten nicht mehr.',
  },
});

/** @param {MailRecordJson} record */
const idOf = ({ key }) => `${key?.user} ${key?.email}`;

/**
 * Returns the dialog's `fields`, and the `move` for its call. The call must wait until `isReady`.
 *
 * @param {object} change
 * @param {string} [change.user] whose mail moves
 * @param {string} [change.from] the address that is corrected; absent for an account that is given back
 * @param {string} [change.to] the address as typed; empty to remove it, and absent if only the codes are replaced
 * @param {'wrong' | ''} [change.why] the answer that the dialog begins with
 * @param {string[]} [change.payers] addresses of the person's orders that are ticked at first
 */
export function useMailMove({ user, from, to, why: firstWhy = '', payers = [] }) {
  const isInPlace = to === undefined;
  const wanted = to?.trim().toLowerCase() ?? '';
  const isChanged = Boolean(user) && wanted !== from;
  const preview = useLoaded(
    async () =>
      /** @type {PreviewMailMoveResponseJson} */ (
        isChanged ? await api('auth.AuthService', 'PreviewMailMove', { name: user, email: from }, SCAN) : {}
      ),
    [isChanged, user, from],
  );
  const [ticks, setTicks] = useState(/** @type {Record<string, boolean>} */ ({}));
  const [why, setWhy] = useState(/** @type {string} */ (firstWhy));
  /** @type {MailRecordJson[]} */
  const records = preview.value?.records ?? [];
  const own = records.find((each) => each.own && each.key?.email && !isInPlace);
  const others = records
    .filter((each) => !each.own && (each.follows || each.key?.email !== wanted))
    .filter((each) => !(isInPlace && each.sameCustomer));
  /** @param {MailRecordJson} record */
  const isTicked = (record) =>
    ticks[idOf(record)] ?? Boolean(record.follows || (record.sameCustomer && payers.includes(record.key?.email ?? '')));
  const asksWhy = !isInPlace && [...(own ? [own] : []), ...others.filter(isTicked)].some(hasCodes);
  /** @type {MailMoveJson | undefined} */
  const move = preview.value?.available
    ? {
        replaceCodes: why === 'wrong',
        also: others.filter((each) => isTicked(each) && !each.follows).flatMap(({ key }) => key ?? []),
        except: others.filter((each) => !isTicked(each) && each.follows).flatMap(({ key }) => key ?? []),
      }
    : undefined;
  /** @param {MailRecordJson} record */
  const row = (record) => html`
    <${CheckField} key=${idOf(record)} label=${html`<bdi>${record.displayName || t.unnamed}</bdi>, ${record.key?.email}`}
      hint=${describeRecord(record, houseZone())} value=${isTicked(record)}
      onChange=${(/** @type {boolean} */ isOn) => setTicks({ ...ticks, [idOf(record)]: isOn })} />`;
  const answers = [...(why ? [] : [['', t.choose]]), ['outdated', t.outdated], ['wrong', t.wrong]];
  const fields = html`
    <${Problem} error=${preview.error} retry=${preview.reload} />
    ${own && hasCodes(own) && html`<p><b>${wanted || from === undefined ? t.moves : t.loses}</b> ${describeRecord(own, houseZone())}</p>`}
    ${
      others.length > 0 &&
      html`
      <fieldset class="check-list">
        <legend>${isInPlace ? t.othersInPlace : t.others}</legend>
        <div class="check-options">${others.map(row)}</div>
      </fieldset>`
    }
    ${
      asksWhy &&
      html`<${SelectField} label=${t.why} required options=${answers} value=${why} onChange=${setWhy}
        hint=${why && (why === 'wrong' ? t.newCodes : t.codesStay)} />`
    }`;
  return { fields, move, isReady: Boolean(preview.value) };
}
