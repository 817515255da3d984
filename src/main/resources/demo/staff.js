/** The logins of the theatre's staff, and the pages that each is for. */
import { html } from './assets/shared/preact.js';

/** @typedef {{ logins: { role: string, email: string }[], password: string, soldOut: string, ticketCode: string }} Access */

/** @type {Record<string, { name: string, task: string, pages: string[] }>} */
const ROLES = {
  ORGANIZER: { name: 'Organizer', task: 'halls, events, prices, live sales', pages: ['office'] },
  BOX_OFFICE: { name: 'Box office', task: 'cash sales, returns, waiting lists', pages: ['counter', 'office'] },
  GATE: { name: 'Gate', task: 'scans tickets', pages: ['gate'] },
  FINANCE: { name: 'Finance', task: 'reports, exports, money owed', pages: ['office'] },
  OPERATOR: { name: 'Operator', task: 'staff, API keys, webhooks', pages: ['office'] },
  AUDITOR: { name: 'Auditor', task: 'sees who has which role', pages: ['office'] },
};

/** @param {{ staff?: Access, shopPage: (path: string) => string }} props */
export function Staff({ staff, shopPage }) {
  /** @param {string} path */
  const link = (path) => html`<a href=${shopPage(path)} target="_blank" rel="noopener noreferrer">/${path}</a> `;
  /** @param {Access} access */
  const logins = ({ logins, password, soldOut, ticketCode }) => html`
    <p>Every login has the password <code id="password">${password}</code>. All tabs share one login, so log out to try
      another role.</p>
    <table>
      <thead><tr><th>Role</th><th>Email</th><th>Pages</th></tr></thead>
      <tbody>${logins.map(
        ({ role, email }) => html`
        <tr><td><b>${ROLES[role].name}</b><div class="quiet">${ROLES[role].task}</div></td>
          <td><code>${email}</code></td><td>${ROLES[role].pages.map(link)}</td></tr>`,
      )}
      </tbody>
    </table>
    <p>“${soldOut}” is sold out and has a waiting list. Paste this ticket at its gate, and then again:</p>
    <code id="ticket" class="quiet">${ticketCode}</code>
    <p>The theatre’s mails are at ${link('mails')}</p>`;
  return html`
    <h2 id="staff-title">Work at this theatre</h2>
    ${staff ? logins(staff) : html`<p>The season’s first tickets are being sold. That takes a few seconds…</p>`}
    <form method="dialog"><button class="primary">Close</button></form>`;
}
