/**
 *   const venues = usePaged(async (pageToken) => {
 *     const { venues, nextPageToken } = await api('catalog.CatalogService', 'ListVenues', { pageToken });
 *     return { rows: venues, nextPageToken };
 *   }, []);
 *   html`<${Table} label="Venues" ...${venues} columns=${[{ title: 'Name', cell: (venue) => venue.displayName }]} />`
 */
import { Waiting } from '../shared/parts.js';
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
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
 * Loads the first page, again when one of `inputs` changes. `reload` keeps the rows in sight until it has new ones.
 *
 * @template Row
 * @param {(pageToken: string) => Promise<{ rows?: Row[], nextPageToken?: string }>} load
 * @param {unknown[]} inputs
 */
export function usePaged(load, inputs) {
  const [state, setState] = useState(
    /** @type {{ rows?: Row[], next?: string, error?: Error, isLoading?: boolean }} */ ({}),
  );
  const latest = useRef(0);
  /** @type {(before: Row[], token: string) => Promise<void>} */
  const read = async (before, token) => {
    const turn = ++latest.current;
    setState((shown) => ({ ...shown, error: undefined, isLoading: true }));
    try {
      let page = await load(token);
      while (!page.rows?.length && page.nextPageToken && turn === latest.current) page = await load(page.nextPageToken);
      if (turn === latest.current) setState({ rows: [...before, ...(page.rows ?? [])], next: page.nextPageToken });
    } catch (error) {
      if (turn === latest.current)
        setState((shown) => ({ ...shown, error: /** @type {Error} */ (error), isLoading: false }));
    }
  };
  useLayoutEffect(() => {
    setState({});
    read([], '');
    return () => latest.current++;
  }, inputs);
  const { rows, next, error, isLoading } = state;
  return { rows, error, isLoading, reload: () => read([], ''), more: next ? () => read(rows ?? [], next) : undefined };
}

/**
 * Without `rows` it is loading. With `href`, the first cell is a link, and a click on the row follows it.
 *
 * @template Row
 * @param {{ label: string, columns: (Column<Row> | false)[], rows?: Row[], href?: (row: Row) => string | undefined, empty?: Content,
 *   error?: Error, reload?: () => void, more?: () => void, isLoading?: boolean }} props
 */
export function Table({ label, columns: given, rows, href, empty, error, reload, more, isLoading }) {
  const problem = html`<${Problem} error=${error} retry=${reload} />`;
  if (!rows) return error ? problem : html`<${Waiting} />`;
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
          columns.some(({ total }) => total !== undefined) &&
          html`<tfoot><tr>${columns.map((column) => html`<td ...${look(column)}>${column.total}</td>`)}</tr></tfoot>`
        }
      </table>
    </div>
    ${problem}
    ${more && html`<button class="quiet more" disabled=${isLoading} onClick=${more}>${s.more}</button>`}`;
}
