/** What the buyer can do after a reply of the assistant: links, suggestions, and the button that pays. */
import { html } from '../shared/preact.js';
import { OrderTerms } from './order-terms.js';

/**
 * @typedef {object} Action
 * @property {string} [label]
 * @property {string} [text] the message to send
 * @property {string} [page] the path to open instead
 * @property {string} [confirmationToken] identifies the booking or cancellation whose sum the label shows
 */

/**
 * @param {object} props
 * @param {Action[]} props.actions
 * @param {(text: string, consent?: { confirmed: true, confirmationToken: string }, label?: string) => void} props.onSend
 * @param {() => void} props.onLeave called when a link opens a page
 */
export function AssistantActions({ actions, onSend, onLeave }) {
  /** @param {Action} action */
  const control = ({ label, text = '', page, confirmationToken }) => {
    if (page) return html`<a class="quiet" href=${page} onClick=${onLeave}>${label}</a>`;
    if (!confirmationToken)
      return html`<button class="quiet" onClick=${() => onSend(text, undefined, label)}>${label}</button>`;
    /** @param {MouseEvent} event */
    const confirm = (event) => {
      // The second click of a double click was meant for the button that stood here before.
      if (event.detail < 2) onSend(text, { confirmed: true, confirmationToken });
    };
    return html`<button key=${confirmationToken} class="primary" onClick=${confirm}>${label}</button>`;
  };
  // Only the button that pays comes with a link to its checkout.
  const isOrder =
    actions.some((action) => action.confirmationToken) && actions.some(({ page }) => page?.includes('/holds/'));
  return html`
    ${isOrder && html`<${OrderTerms} isPaid />`}
    <p class="suggestions">${actions.map(control)}</p>`;
}
