/** Corrects a venue's plan: choose seats, see what happens to each coming event, apply. */
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, number, w } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Dialog } from '../staff/dialog.js';
import { AmountField, Form, SelectField, Switch, TextField, useValues } from '../staff/fields.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { withProgress } from '../staff/progress.js';
import { useUnsaved } from '../staff/unsaved.js';
import { when } from '../staff/words.js';
import { CATALOG, pathOf } from './catalog.js';
import { VenuePlan } from './plan-view.js';
import { t } from './plan-words.js';

/** @import { CorrectVenuePlanRequestJson as Request, CorrectVenuePlanResponseJson as Result } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { SeatingPlanJson, VenueJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @typedef {{ venue: VenueJson, plan: SeatingPlanJson }} Hall */

const MAX_LISTED_ROWS = 5;

/** @type {(request: Request, validateOnly: boolean) => Promise<Result>} */
const correct = (request, validateOnly) =>
  withProgress((show) => {
    show({ text: validateOnly ? t.checking : t.correcting });
    return api(CATALOG, 'CorrectVenuePlan', { ...request, validateOnly }, { isLong: true });
  });

/** @param {{ id: string }} props */
export function PlanPage({ id }) {
  const name = `venues/${id}`;
  // In this order, the etag is never newer than the plan.
  const loaded = useLoaded(
    async () => ({
      venue: await api(CATALOG, 'GetVenue', { name }),
      plan: await api(CATALOG, 'GetVenuePlan', { name }),
    }),
    [name],
  );
  return html`<${Loaded} state=${loaded}>${(/** @type {Hall} */ hall) => html`<${Editor} ...${hall} onDone=${loaded.reload} />`}<//>`;
}

/** @param {string} text such as `12-1` or `1, 3, 5a` */
function readNumbers(text) {
  return text
    .split(',')
    .map((piece) => piece.trim())
    .filter(Boolean)
    .flatMap((piece) => {
      const range = /^(\d{1,4}) ?[-–] ?(\d{1,4})$/.exec(piece);
      if (!range && /\d\D+\d/.test(piece)) throw new Error(t.badNumber(piece));
      if (!range) return piece;
      const span = Number(range[2]) - Number(range[1]);
      return Array.from({ length: Math.abs(span) + 1 }, (_, i) => String(Number(range[1]) + i * Math.sign(span)));
    });
}

/**
 * @param {Record<string, string>} values
 * @param {string[]} seatIds the chosen ones
 * @returns {Request}
 */
function changesOf({ action, section, row, number: typed, category, access }, seatIds) {
  if (action === 'remove') return { removedSeatIds: seatIds };
  const numbers = readNumbers(typed);
  if (action === 'add')
    return { additions: numbers.map((number) => Object({ section, row, number, category, access })) };
  if (numbers.length > 0 && numbers.length !== seatIds.length)
    throw new Error(t.badCount(numbers.length, seatIds.length));
  return { changes: seatIds.map((seatId, i) => ({ seatId, section, row, number: numbers[i], category })) };
}

/** @param {Hall & { onDone: () => void }} props */
function Editor({ venue, plan, onDone }) {
  const seats = plan.seats?.filter(({ standingArea }) => !standingArea) ?? [];
  const [chosen, setChosen] = useState(/** @type {number[]} */ ([]));
  const [preview, setPreview] = useState(/** @type {{ request: Request, result: Result } | undefined} */ (undefined));
  const { values, field, change } = useValues({
    action: 'change',
    section: '',
    row: '',
    number: '',
    category: '',
    access: 'ACCESS_UNSPECIFIED',
  });
  useUnsaved(Boolean(values.section || values.row || values.number || values.category));
  const isAdding = values.action === 'add';
  /** @param {number} seat */
  const choose = (seat) => {
    if (isAdding) change({ section: seats[seat].section, row: seats[seat].row });
    else
      setChosen(
        chosen.includes(seat) ? chosen.filter((other) => other !== seat) : [...chosen, seat].sort((a, b) => a - b),
      );
  };
  const showPreview = async () => {
    const request = {
      name: venue.name,
      etag: venue.etag,
      ...changesOf(
        values,
        chosen.map((seat) => seats[seat].seatId ?? ''),
      ),
    };
    setPreview({ request, result: await correct(request, true) });
  };
  const placeholder = isAdding ? '' : t.unchanged;
  const names = html`
    <div class="field-row">
      <${TextField} label=${t.section} required=${isAdding} placeholder=${placeholder} maxlength="200" ...${field('section')} />
      <${TextField} label=${w.rowName} placeholder=${placeholder} maxlength="60" ...${field('row')} />
    </div>
    <${TextField} label=${t.numbers} hint=${isAdding ? t.addHint : t.numbersHint} required=${isAdding} placeholder=${placeholder} ...${field('number')} />
    <${TextField} label=${t.category} placeholder=${isAdding ? t.asRow : t.unchanged} maxlength="200" list="categories" ...${field('category')} />
    <datalist id="categories">${venue.categories?.map((name) => html`<option value=${name} />`)}</datalist>`;
  const uses = [
    ['ACCESS_UNSPECIFIED', t.everybody],
    ['ACCESS_WHEELCHAIR', w.access[1]],
    ['ACCESS_COMPANION', w.access[2]],
  ];
  const labels = { changes: t.seatName, additions: t.seatName, removedSeatIds: t.actions.remove, category: t.category };
  return html`
    <${PageHeader} title=${t.title} text=${t.text} back=${{ href: pathOf(venue), text: venue.displayName }} />
    <div class="columns overview">
      <${VenuePlan} plan=${plan} chosen=${isAdding ? [] : chosen} onChoose=${choose} />
      <${Card}>
        <${Form} action=${showPreview} label=${t.preview} disabled=${!isAdding && chosen.length === 0} labels=${labels} texts=${t.problems}>
          <${Switch} label=${t.title} options=${Object.entries(t.actions)} ...${field('action')} />
          ${!isAdding && html`<${Choice} seats=${seats} chosen=${chosen} onChange=${setChosen} />`}
          ${values.action !== 'remove' && names}
          ${isAdding && html`<${SelectField} label=${t.use} options=${uses} ...${field('access')} />`}
        <//>
      <//>
    </div>
    ${preview && html`<${Preview} ...${{ venue, plan, onDone }} first=${preview} onClose=${() => setPreview(undefined)} />`}`;
}

/** @param {{ seats: NonNullable<SeatingPlanJson['seats']>, chosen: number[], onChange: (seats: number[]) => void }} props */
function Choice({ seats, chosen, onChange }) {
  /** @type {Map<string, number[]>} */
  const parts = new Map();
  seats.forEach(({ section = '', row }, seat) => {
    for (const name of row ? [section, `${section}, ${w.rowName} ${row}`] : [section]) {
      if (!parts.has(name)) parts.set(name, []);
      parts.get(name)?.push(seat);
    }
  });
  const whole = [...parts].find(([, all]) => all.length === chosen.length && all.join() === chosen.join());
  const rows = describeSeats(chosen.map((seat) => seats[seat]));
  const listed = `${w.seatCount(chosen.length)}: ${rows.slice(0, MAX_LISTED_ROWS).join('; ')}${rows.length > MAX_LISTED_ROWS ? ' …' : ''}`;
  return html`
    <${SelectField} label=${t.seats} value=${whole?.[0]} hint=${chosen.length > 0 && listed}
      options=${[['', t.onMap], ...[...parts.keys()].map((name) => [name, name])]}
      onChange=${(/** @type {string} */ name) => onChange(parts.get(name) ?? [])} />`;
}

/** @param {Hall & { first: { request: Request, result: Result }, onDone: () => void, onClose: () => void }} props */
function Preview({ venue, plan, first, onDone, onClose }) {
  const [{ request, result }, setState] = useState(first);
  const { values, field } = useValues({ price: undefined });
  const { events = [] } = result;
  const isRefused = events.some(({ errorReason }) => errorReason);
  const unpriced = events.find(({ errorReason }) => errorReason === 'CATEGORY_NOT_PRICED')?.errorMetadata;
  const submit = async () => {
    const price = unpriced ? [{ category: unpriced.category, price: values.price }] : [];
    const next = { ...request, prices: [...(request.prices ?? []), ...price] };
    const answer = await correct(next, isRefused);
    field('price').onChange(undefined);
    setState({ request: next, result: answer });
    if (!answer.complete) return;
    notify(t.done);
    onDone();
  };
  const before = new Map(plan.seats?.map((seat) => [seat.seatId, seat]));
  const changed = first.result.plan?.seats?.flatMap((seat, i) =>
    JSON.stringify(seat) === JSON.stringify(before.get(seat.seatId)) ? [] : i,
  );
  /** @param {NonNullable<Result['events']>[number]} event */
  const noteOf = ({ errorReason, errorMessage, errorMetadata = {}, renamedTicketCount }) => {
    if (errorReason === 'CATEGORY_NOT_PRICED') return t.needsPrice;
    if (errorReason === 'SEAT_IN_USE')
      return t.inUse(describeSeats(errorMetadata.seats.split(',').flatMap((id) => before.get(id) ?? [])).join('; '));
    return errorMessage
      ? html`<span lang="en">${errorMessage}</span>`
      : renamedTicketCount && t.mailed(renamedTicketCount);
  };
  const counts = Object.entries(t.counts).map(
    ([key, label]) => Object(result)[key] && [label, number(Object(result)[key])],
  );
  return html`
    <${Dialog} title=${t.title} isWide onClose=${onClose}>
      <${Form} action=${submit} label=${isRefused ? t.checkAgain : t.apply} texts=${t.problems} labels=${{ prices: t.category }} onCancel=${onClose}>
        <${VenuePlan} plan=${first.result.plan} chosen=${changed} />
        <${Facts} rows=${[...counts, [t.events, number(events.length)]]} />
        <ul class="tasks">
          ${events.map(
            (event) => html`
            <li class="task">
              <div><strong>${event.displayName}</strong> ${when(event.startTime, venue.timeZone)}<p class="hint">${noteOf(event)}</p></div>
              <${Badge} tone=${event.errorReason ? 'bad' : 'good'}>${Object(t.states)[event.state ?? '']}<//>
            </li>`,
          )}
        </ul>
        ${isRefused && events.some(({ state }) => state === 'STATE_CORRECTED') && html`<${Note}><p>${t.halfway}</p><//>`}
        ${unpriced && html`<${AmountField} label=${t.price(unpriced.category)} hint=${t.priceHint} required currency=${unpriced.currency} ...${field('price')} />`}
      <//>
    <//>`;
}
