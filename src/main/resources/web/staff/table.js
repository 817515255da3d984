/**
 *   const venues = usePaged(async (pageToken) => {
 *     const { venues, nextPageToken } = await api('catalog.CatalogService', 'ListVenues', { pageToken });
 *     return { rows: venues, nextPageToken };
 *   }, []);
 *   html`<${Table} label="Venues" ...${venues} columns=${[{ title: 'Name', cell: (venue) => venue.displayName }]} />`
 *
 * A page that sorts, filters or counts the rows itself takes `useWholeList` in place of `usePaged`.
 */
import { isRefusal } from '../shared/live.js';
import { Waiting } from '../shared/parts.js';
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { serverNow } from '../shared/rpc.js';
import { Age } from './age.js';
import { Empty } from './layout.js';
import { Problem } from './notice.js';
import { s } from './words.js';

/** @import { Content } from './layout.js' */

/**
 * @template Row
 * @typedef {object} Column
 * @property {string} title
 * @property {(row: Row) => Content} cell
 * @property {'number' | 'actions'} [kind] both are at the right; the title of `actions` is for screen readers only
 * @property {boolean} [isMinor] left out on a phone
 * @property {Content} [total]
 */

/**
 * @template Row
 * @typedef {{ rows?: Row[], nextPageToken?: string }} Page
 */

/**
 * @typedef {object} Progress
 * @property {boolean} [isPartial] rows are still to come, or a later page has failed
 * @property {Error} [error]
 * @property {() => void} [reload]
 * @property {number} [readMs] when the first page was read
 */

/**
 * Loads the first page, again when one of `inputs` changes. `reload` keeps the rows in sight until it has new ones.
 *
 * @template Row
 * @param {(pageToken: string) => Promise<Page<Row>>} load
 * @param {unknown[]} inputs
 * @param {boolean} [readsOn] loads the further pages unasked, until the component is left
 */
export function usePaged(load, inputs, readsOn = false) {
  const [state, setState] = useState(
    /** @type {{ rows?: Row[], next?: string, error?: Error, isLoading?: boolean, readMs?: number }} */ ({}),
  );
  const latest = useRef(0);
  /** @type {(before: Row[], token: string) => Promise<void>} */
  const read = async (before, token) => {
    const turn = ++latest.current;
    setState((shown) => ({ ...shown, error: undefined, isLoading: true }));
    let isFirstPage = !token;
    try {
      let [rows, next] = [before, token];
      const readMs = token ? state.readMs : serverNow();
      do {
        const page = await load(next);
        if (turn !== latest.current) return;
        [rows, next] = [[...rows, ...(page.rows ?? [])], page.nextPageToken ?? ''];
        isFirstPage = false;
        if (page.rows?.length || !next) setState({ rows, next, readMs, isLoading: readsOn && next !== '' });
      } while (next && (readsOn || rows.length === before.length));
    } catch (error) {
      if (turn === latest.current)
        setState((shown) => ({
          ...(!(isFirstPage && isRefusal(error)) && shown),
          error: /** @type {Error} */ (error),
          isLoading: false,
        }));
    }
  };
  useLayoutEffect(() => {
    setState({});
    read([], '');
    return () => latest.current++;
  }, inputs);
  const { rows, next, error, isLoading, readMs } = state;
  const more = next && !readsOn ? () => read(rows ?? [], next) : undefined;
  return { rows, error, isLoading, readMs, isPartial: readsOn && Boolean(next), reload: () => read([], ''), more };
}

/**
 * Loads all pages. `rows` grows with each page, and is for showing. `value` is unset until it has all rows, and is for
 * counting them and acting on them.
 *
 * @template Row
 * @param {(pageToken: string) => Promise<Page<Row>>} load
 * @param {unknown[]} inputs
 */
export function useWholeList(load, inputs) {
  const list = usePaged(load, inputs, true);
  return { ...list, value: list.isPartial ? undefined : list.rows };
}

/**
 * Reads several lists as one. A page has the next page of each list that has not ended.
 *
 * @template Row
 * @param {() => string[] | Promise<string[]>} keysOf names the lists
 * @param {(key: string, pageToken: string) => Promise<Page<Row>>} load
 * @returns {(pageToken: string) => Promise<Page<Row>>}
 */
export const joinedLists = (keysOf, load) => async (pageToken) => {
  /** @type {string[][]} */
  const open = pageToken ? JSON.parse(pageToken) : (await keysOf()).map((key) => [key, '']);
  const pages = await Promise.all(open.map(([key, token]) => load(key, token)));
  const left = open.map(([key], i) => [key, pages[i].nextPageToken]).filter(([, token]) => token);
  return { rows: pages.flatMap(({ rows = [] }) => rows), nextPageToken: left.length > 0 ? JSON.stringify(left) : '' };
};

/**
 * Shows its children for the rows that have come, and says if rows are missing. A partial list shows neither that it is
 * empty, nor what a filter has found.
 *
 * @template Row
 * @param {Progress & { rows?: Row[], isFiltered?: boolean, children: (rows: Row[]) => Content }} props `isFiltered` says
 *   that the user has chosen a filter or an order
 */
export function Listing({ rows, isPartial, isFiltered, error, reload, readMs, children }) {
  const problem = html`<${Problem} error=${error} retry=${reload} />`;
  if (!rows || (isPartial && (isFiltered || rows.length === 0))) return error ? problem : html`<${Waiting} />`;
  return html`
    ${isPartial && error && html`${problem}<p class="hint">${s.incomplete}</p>`}
    <${Age} readMs=${readMs} isBehind=${Boolean(error) && !isPartial} reload=${reload} />
    ${children(rows)}
    ${!isPartial && problem}
    ${isPartial && !error && html`<p class="loading-rest" role="status">${s.loadingRest}</p>`}`;
}

/**
 * @template Row
 * @typedef {{ label: string, columns: (Column<Row> | false)[], href?: (row: Row) => string | undefined, empty?: Content,
 *   more?: () => void, isLoading?: boolean, isFiltered?: boolean } & Progress} TableProps
 */

/**
 * Without `rows` it is loading. With `href`, the first cell is a link, and a click on the row follows it.
 *
 * @template Row
 * @param {TableProps<Row> & { rows?: Row[] }} props
 */
export const Table = (props) =>
  html`<${Listing} ...${props}>${(/** @type {Row[]} */ rows) => html`<${Rows} ...${props} rows=${rows} />`}<//>`;

/**
 * @template Row
 * @param {TableProps<Row> & { rows: Row[] }} props
 */
function Rows({ label, columns: given, rows, href, empty, error, more, isLoading, isPartial }) {
  if (rows.length === 0 && !more && !error) {
    return typeof empty === 'object' ? empty : html`<${Empty} text=${empty ?? s.nothingHere} />`;
  }
  const columns = given.filter((column) => column !== false);
  /** @param {Column<Row>} column */
  const look = ({ kind, isMinor }) => ({ 'data-kind': kind, 'data-minor': isMinor || undefined });
  /** @type {(row: Row) => (event: MouseEvent) => void} */
  const follow = (row) => (event) => {
    const isOwn = /** @type {Element} */ (event.target).closest('a, button, input, label') || String(getSelection());
    const path = href?.(row);
    if (path && !isOwn) navigate(path);
  };
  return html`
    <div class="table" role="region" aria-label=${label} tabindex="0">
      <table aria-busy=${isLoading}>
        <thead><tr>
          ${columns.map(
            (column) =>
              html`<th scope="col" ...${look(column)}><span class=${column.kind === 'actions' && 'unseen'}>${column.title}</span></th>`,
          )}
        </tr></thead>
        <tbody>
          ${rows.map(
            (row) => html`
            <tr key=${Object(row).name} data-link=${href?.(row) ? true : undefined} onClick=${follow(row)}>
              ${columns.map(
                (column, i) =>
                  html`<td ...${look(column)}>${href?.(row) && i === 0 ? html`<a href=${href(row)}>${column.cell(row)}</a>` : column.cell(row)}</td>`,
              )}
            </tr>`,
          )}
        </tbody>
        ${
          !isPartial &&
          columns.some(({ total }) => total !== undefined) &&
          html`<tfoot><tr>${columns.map((column) => html`<td ...${look(column)}>${column.total}</td>`)}</tr></tfoot>`
        }
      </table>
    </div>
    ${more && html`<button class="quiet more" disabled=${isLoading && !isPartial} onClick=${more}>${s.more}</button>`}`;
}
