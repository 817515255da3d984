/** Asked before a wheelchair space is chosen by hand, so that nobody takes one by mistake. */
import { t } from '../shared/map-words.js';
import { html, useLayoutEffect, useRef } from '../shared/preact.js';

/**
 * @param {object} props
 * @param {string} props.space its name
 * @param {boolean} props.withCompanion whether it was the companion's seat that was chosen
 * @param {(isWanted: boolean) => void} props.onAnswer
 */
export function WheelchairQuestion({ space, withCompanion, onAnswer }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  useLayoutEffect(() => dialog.current?.showModal(), []);
  return html`
    <dialog ref=${dialog} aria-labelledby="wheelchair-question"
      onClose=${() => onAnswer(dialog.current?.returnValue === 'yes')}>
      <form>
        <h2 id="wheelchair-question">${t.wheelchairQuestion}</h2>
        <p>${withCompanion ? t.companionText(space) : t.wheelchairText(space)}</p>
        <button type="button" class="primary" onClick=${() => dialog.current?.close('yes')}>${withCompanion ? t.takeBoth : t.takeSpace}</button>
        <button type="button" class="quiet" onClick=${() => dialog.current?.close('no')}>${t.chooseOther}</button>
      </form>
    </dialog>`;
}
