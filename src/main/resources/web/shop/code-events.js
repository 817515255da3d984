import { ownWords } from '../shared/own-words.js';
import { Refusal } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { translated } from '../shared/words.js';
import { AppliedCode } from './code-field.js';
import { setPromoCode, useEventsOfCode } from './kept-code.js';
import { addressOf, useProgramme } from './programme.js';

const t = ownWords({
  en: {
    worksFor: 'works for:',
    worksElsewhere: 'is for other events:',
    worksNowhere: 'cannot be used at the moment.',
  },
  de: {
    worksFor: 'gilt für:',
    worksElsewhere: 'gilt für andere Veranstaltungen:',
    worksNowhere: 'lässt sich zurzeit nicht einlösen.',
  },
});

/**
 * Names the productions at which the tab's code works.
 *
 * @param {{ isElsewhere?: boolean }} props
 */
export function WhereCodeWorks({ isElsewhere }) {
  const { code, events, error } = useEventsOfCode();
  const { productions } = useProgramme();
  if (!error && !(events && productions)) return null;
  const links = (productions ?? [])
    .map((production) => ({ ...production, dates: production.dates.filter(({ name = '' }) => events?.has(name)) }))
    .filter(({ dates }) => dates.length > 0)
    .map((each, i) => html`${i > 0 ? ', ' : ' '}<a href=${addressOf(each)}><bdi>${translated(each.name)}</bdi></a>`);
  const text = links.length === 0 ? t.worksNowhere : isElsewhere ? t.worksElsewhere : t.worksFor;
  return html`
    <div class="code-note">
      <${AppliedCode} code=${code} onRemove=${() => setPromoCode('')}>${!error && text}${links}<//>
      ${error && html`<${Refusal} error=${error} />`}
    </div>`;
}
