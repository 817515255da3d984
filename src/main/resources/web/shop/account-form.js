import { useAction } from '../shared/action.js';
import { Note, Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { CallError } from '../shared/rpc.js';
import { t } from './account-words.js';

/**
 * A form with one button. It keeps its input after a refusal, and is emptied after a success.
 *
 * @param {object} props
 * @param {string} props.button
 * @param {(values: Record<string, string>) => Promise<string | undefined>} props.onSubmit returns what to say
 * @param {unknown} props.children the fields
 */
export function AccountForm({ button, onSubmit, children }) {
  const [outcome, setOutcome] = useState('');
  const { run, isBusy, error } = useAction(async (/** @type {HTMLFormElement} */ form) => {
    setOutcome('');
    const values = Object.fromEntries([...new FormData(form)].map(([name, value]) => [name, String(value)]));
    setOutcome((await onSubmit(values)) ?? '');
    form.reset();
  });
  const submit = (/** @type {SubmitEvent & { target: HTMLFormElement }} */ event) => {
    event.preventDefault();
    run(event.target);
  };
  const isWrongPassword = error instanceof CallError && error.reason === 'CREDENTIALS_INVALID';
  return html`
    <form class="account-form" onSubmit=${submit}>
      ${children}
      ${isWrongPassword ? html`<${Note} title=${t.wrongPassword} />` : error && html`<${Refusal} error=${error} />`}
      <button class="primary" disabled=${isBusy}>${button}</button>
      <p class="done" role="status">${outcome}</p>
    </form>`;
}
