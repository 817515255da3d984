/** The tab of an event with its waiting list. */
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { describeWish } from '../shared/wish-words.js';
import { number } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Badge, Card, Empty, Figures } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table, usePaged } from '../staff/table.js';
import { when } from '../staff/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { ListWaitlistResponseJson, WishJson } from '@api/waitlist/v1/waitlist_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const SERVICE = 'waitlist.WaitlistService';

const t = ownWords({
  en: {
    title: 'Waiting list',
    waiting: 'People waiting',
    seats: 'Seats they ask for',
    empty: 'Nobody is waiting',
    emptyText: 'Buyers can join when the seats that they want are sold out. Seats that come back go to them first.',
    state: 'State',
    who: 'Person',
    wish: 'Wish',
    joined: 'Joined',
    place: (/** @type {string} */ place) => `No. ${place}`,
    offered: (/** @type {string} */ time) => `Offered until ${time}`,
    booked: 'Booked',
    lapsed: 'Offer not taken',
    overLimit: 'Above the seat limit',
    closed: 'Sale ended',
    remove: 'Remove',
    removeTitle: 'Remove from the waiting list?',
    removeText: 'This person loses their place and gets no email.',
    removeOffer: 'The offered seats go to the next person. This person gets no email.',
    removed: 'Removed from the waiting list',
  },
  de: {
    title: 'Warteliste',
    waiting: 'Wartende',
    seats: 'Gewünschte Plätze',
    empty: 'Niemand wartet',
    emptyText:
      'Wer keine passenden Plätze findet, kann sich eintragen. Plätze, die zurückkommen, gehen zuerst an die Liste.',
    state: 'Stand',
    who: 'Person',
    wish: 'Wunsch',
    joined: 'Eingetragen',
    place: (place) => `Nr. ${place}`,
    offered: (time) => `Angeboten bis ${time}`,
    booked: 'Gebucht',
    lapsed: 'Nicht angenommen',
    overLimit: 'Über der Höchstzahl',
    closed: 'Verkauf beendet',
    remove: 'Entfernen',
    removeTitle: 'Von der Warteliste entfernen?',
    removeText: 'Der Platz auf der Liste geht verloren. Es wird keine E-Mail verschickt.',
    removeOffer: 'Die angebotenen Plätze gehen an die Nächsten. Es wird keine E-Mail verschickt.',
    removed: 'Von der Warteliste entfernt',
  },
});

/** @type {(wish: WishJson, zone?: string) => [text: string, tone?: string]} */
function stateOf({ state, place = 0, offerExpireTime }, zone) {
  if (state === 'STATE_WAITING') return [t.place(number(place))];
  if (state === 'STATE_OFFERED') return [t.offered(when(offerExpireTime, zone)), 'accent'];
  if (state === 'STATE_BOOKED') return [t.booked, 'good'];
  if (state === 'STATE_OVER_LIMIT') return [t.overLimit, 'warn'];
  return [state === 'STATE_CLOSED' ? t.closed : t.lapsed];
}

/** @param {{ event: EventJson }} props */
export function EventWaitlist({ event }) {
  const [counts, setCounts] = useState(/** @type {ListWaitlistResponseJson} */ ({}));
  const [removing, setRemoving] = useState(/** @type {WishJson | null} */ (null));
  const once = useRequestId();
  const wishes = usePaged(
    async (pageToken) => {
      const page = await api(SERVICE, 'ListWaitlist', { parent: event.name, pageToken });
      setCounts(page);
      return { rows: page.wishes, nextPageToken: page.nextPageToken };
    },
    [event.name],
  );
  const remove = async () => {
    await once({ name: removing?.name }, (request) => api(SERVICE, 'RemoveWish', request)).finally(wishes.reload);
    notify(t.removed);
  };
  const isBoxOffice = hasRole('BOX_OFFICE');
  /** @type {(Column<WishJson> | false)[]} */
  const columns = [
    {
      title: t.state,
      cell: (wish) => {
        const [text, tone] = stateOf(wish, event.timeZone);
        return html`<${Badge} tone=${tone}>${text}<//>`;
      },
    },
    isBoxOffice && {
      title: t.who,
      cell: (wish) => html`<div><bdi>${wish.userDisplayName}</bdi></div><small>${wish.userEmail}</small>`,
    },
    { title: t.wish, cell: (wish) => describeWish(wish) },
    { title: t.joined, cell: (wish) => when(wish.createTime, event.timeZone), isMinor: true },
    isBoxOffice && {
      title: t.remove,
      kind: 'actions',
      cell: (wish) =>
        (wish.place || wish.hold) && html`<button class="link" onClick=${() => setRemoving(wish)}>${t.remove}</button>`,
    },
  ];
  const figures = [
    { label: t.waiting, value: number(counts.waitingCount ?? 0) },
    { label: t.seats, value: number(counts.waitingSeatCount ?? 0) },
  ];
  return html`
    ${Boolean(wishes.rows?.length) && html`<${Figures} figures=${figures} />`}
    <${Card}>
      <${Table} label=${t.title} ...${wishes} columns=${columns} empty=${html`<${Empty} title=${t.empty} text=${t.emptyText} />`} />
    <//>
    ${
      removing &&
      html`<${Confirm} title=${t.removeTitle} text=${removing.hold ? t.removeOffer : t.removeText} label=${t.remove} isDanger
        sums=${[
          [t.who, removing.userEmail],
          [t.wish, describeWish(removing)],
        ]} action=${remove} onClose=${() => setRemoving(null)} />`
    }`;
}
