/** The screen at the door: one colour, the count, and the state of the network. */

import { loadConfig } from '../shared/config.js';
import { Title } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useMemo, useState } from '../shared/preact.js';
import { isScriptError, serverNow, setNodes } from '../shared/rpc.js';
import { askForLogin } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { clock, dateAndTime, number, shortDate, w } from '../shared/words.js';
import { keepFiles } from '../shop/offline-pages.js';
import { Dialog } from '../staff/dialog.js';
import { Icon } from '../staff/icons.js';
import { TimingBadge } from '../staff/performance.js';
import { dayOf, timingOf } from '../staff/timing.js';
import { s } from '../staff/words.js';
import { Camera, readerFiles } from './camera.js';
import { Conflicts, UndoDialog } from './conflicts.js';
import { chooseEvent, device, gateCall, isLockedOut, setUp } from './device.js';
import { lookUpScan, lookUpText } from './look-up.js';
import { PartyDialog } from './party-dialog.js';
import { ScanInput } from './scan-input.js';
import { Settings } from './settings.js';
import { allowSound, signal } from './signal.js';
import { RENEW_MS } from './ticket-list.js';
import { explain, placeOf, t } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { GateTicketJson } from '@api/gate/v1/gate_service_pb.js' */
/** @import { Entrance, Verdict } from './entrance.js' */
/** @import { People } from './look-up.js' */

/** Then the colour fades, so that the next person is not let in by it. */
const FRESH_MS = 4_000;

/** @type {(verdict: Verdict) => import('./signal.js').Tone} */
const toneOf = ({ reason, ticket }) => (reason ? 'bad' : ticket?.needsProof ? 'check' : 'good');

/** @param {{ event: EventJson, entrance: Entrance }} props */
export function ScanScreen({ event, entrance }) {
  const { gate, usesCamera, meant } = useStore(device);
  const status = useStore(entrance.status);
  const { inside, total } = useMemo(() => entrance.count(), [status]);
  const opensOffline = useDuty(entrance);
  const [verdict, setVerdict] = useState(/** @type {Verdict | 'checking' | undefined} */ (undefined));
  const [dialog, setDialog] = useState(
    /** @type {{ people?: People, undo?: GateTicketJson, conflicts?: true, settings?: true } | undefined} */ (
      undefined
    ),
  );
  // The gate is dark whatever the system says: it is used in a dark foyer, and only the verdict is bright.
  useLayoutEffect(() => {
    const { classList } = document.documentElement;
    classList.add('at-gate', 'dark');
    return () => classList.remove('at-gate', 'dark');
  }, []);
  const onClose = () => setDialog(undefined);
  /** @param {Verdict} next */
  const show = (next) => {
    setVerdict(next);
    if (!device.value.isSilent) signal(toneOf(next));
  };
  const timing = timingOf(event, serverNow());
  const occasion = `${event.name} ${dayOf(serverNow(), event.timeZone)}`;
  const isInDoubt = (timing === 'later' || timing === 'over') && meant !== occasion;
  /** @param {() => Promise<Verdict | People>} decide */
  const check = async (decide) => {
    onClose();
    if (isInDoubt) return show({ reason: 'SCAN_AGAIN' });
    setVerdict('checking');
    const found = await decide().catch(() => ({ reason: 'SCAN_AGAIN' }));
    if (!('parties' in found)) return show(found);
    setVerdict(undefined);
    setDialog({ people: found });
  };
  /** @param {GateTicketJson} [undo] */
  const onUndo = (undo) => setDialog({ undo });
  const { conflictCount = 0 } = entrance.list.head;
  const zone = event.timeZone;
  const start = event.startTime ?? 0;
  const undo = dialog?.undo;
  const readsAll = entrance.list.hasOldCodes;
  return html`
    <div class="gate">
      <div class="gate-head">
        <div>
          <${Title}>${event.displayName}<//>
          <p>${shortDate(start, zone)}, ${clock(start, zone)}${gate && html` · <bdi>${gate}</bdi>`} <${TimingBadge} event=${event} /></p>
        </div>
        <p class="gate-count"><b>${number(inside)}</b> ${t.of(number(total))} ${t.inside}</p>
      </div>
      <${Network} entrance=${entrance} zone=${zone} />
      ${isInDoubt ? html`<${DateQuestion} event=${event} timing=${timing} onMeant=${() => setUp({ meant: occasion })} />` : html`<${VerdictPanel} verdict=${verdict} zone=${zone} onUndo=${onUndo} />`}
      ${usesCamera && html`<${Camera} key=${readsAll} readsAll=${readsAll} isPaused=${Boolean(dialog)} onCode=${(/** @type {string} */ code) => check(() => entrance.scan({ code }))} />`}
      <${ScanInput} onText=${(/** @type {string} */ text) => check(() => lookUpText(entrance, text))}
        onScan=${(/** @type {string[]} */ readings) => check(() => lookUpScan(entrance, readings))} />
      <div class="gate-buttons">
        <button class="quiet" aria-pressed=${Boolean(usesCamera)} onClick=${() => setUp({ usesCamera: !usesCamera })}>${t.camera}</button>
        <button class="quiet" data-alert=${conflictCount > 0} onClick=${() => setDialog({ conflicts: true })}>
          ${t.conflicts}${conflictCount > 0 && `: ${number(conflictCount)}`}
        </button>
        <button class="quiet" aria-label=${t.settings} onClick=${() => setDialog({ settings: true })}><${Icon} name="settings" /></button>
      </div>
    </div>
    ${
      dialog?.people &&
      html`<${PartyDialog} key=${dialog.people} ...${dialog.people} ...${{ entrance, zone, onUndo, onClose }}
        onAdmit=${(/** @type {string[]} */ tickets) => check(() => entrance.scanAll(tickets))} />`
    }
    ${
      undo &&
      html`<${UndoDialog} ticket=${undo} ...${{ zone, onClose }} action=${() => entrance.undo(undo).then(() => setVerdict(undefined))} />`
    }
    ${
      dialog?.conflicts &&
      html`<${Dialog} title=${t.conflicts} isWide onClose=${onClose}>
        <p>${t.conflictsText}</p>
        <${Conflicts} event=${event} send=${gateCall} count=${conflictCount} />
      <//>`
    }
    ${dialog?.settings && html`<${Settings} unsentCount=${entrance.unsentCount} ...${{ opensOffline, onClose }} />`}`;
}

/** @param {{ event: EventJson, timing: 'later' | 'over', onMeant: () => void }} props */
function DateQuestion({ event: { name, startTime = '', timeZone }, timing, onMeant }) {
  // The event may have moved since this device was set up.
  useEffect(
    () =>
      void gateCall('catalog.CatalogService', 'GetEvent', { name }).then(
        (now) => device.value.event?.name === name && chooseEvent(now),
        () => {},
      ),
    [],
  );
  return html`
    <div class="verdict date-question" role="alert" data-tone="check">
      <strong>${s.timings[timing]}</strong>
      <p>${t.setTo(dateAndTime(startTime, timeZone))}</p>
      <button class="primary" onClick=${() => setUp({ event: undefined, wanted: undefined })}>${t.otherEvent}</button>
      <button class="quiet" onClick=${onMeant}>${s.isMeant}</button>
    </div>`;
}

/**
 * Keeps the list renewed, the screen on, and the page's files on the device. Returns whether they are.
 *
 * @param {Entrance} entrance
 */
function useDuty(entrance) {
  const [opensOffline, setOpensOffline] = useState(Boolean(navigator.serviceWorker?.controller));
  useEffect(() => {
    const end = new AbortController();
    const stayAwake = () => navigator.wakeLock?.request().catch(() => {});
    stayAwake();
    document.addEventListener('visibilitychange', stayAwake, end);
    for (const type of ['click', 'keydown']) addEventListener(type, allowSound, end);
    navigator.storage?.persist?.();
    /** The page may have opened without a network. */
    const prepare = async () => {
      setNodes((await loadConfig()).nodes);
      await keepFiles({ scope: '/gate', shell: '/gate', cacheName: 'usher-gate-files', others: await readerFiles() });
      setOpensOffline(true);
    };
    (async () => {
      let isPrepared = false;
      while (!end.signal.aborted) {
        await entrance.renew();
        if (!isPrepared && !entrance.status.value.error) {
          isPrepared = true;
          prepare().catch(() => {
            isPrepared = false;
          });
        }
        await new Promise((resolve) => setTimeout(resolve, RENEW_MS));
      }
    })();
    return () => end.abort();
  }, []);
  return opensOffline;
}

/** @param {{ entrance: Entrance, zone?: string }} props */
function Network({ entrance, zone }) {
  const { error, isTried } = entrance.status.value;
  const { renewMs } = entrance.list.head;
  const logIn = async () => (await askForLogin()) && setUp({ key: undefined });
  if (isLockedOut(error)) {
    return html`<p class="gate-warning" role="alert">${t.lockedOut} <button class="link" onClick=${logIn}>${w.logIn}</button></p>`;
  }
  const offline = renewMs ? t.offline(clock(renewMs, zone)) : t.offlineWithoutList;
  return html`
    <p class="gate-network" data-online=${isTried && !error}>
      <span>${isScriptError(error) ? w.pageFault.title : error ? offline : isTried ? t.online : t.connecting}</span>
      ${entrance.unsentCount > 0 && html`<b>${t.unsent(entrance.unsentCount)}</b>`}
    </p>
    ${renewMs && entrance.list.head.ticketKeys && !entrance.canDecideAlone && html`<p class="gate-warning">${t.needsNetwork}</p>`}`;
}

/** @param {{ verdict?: Verdict | 'checking', zone?: string, onUndo: (ticket?: GateTicketJson) => void }} props */
function VerdictPanel({ verdict, zone, onUndo }) {
  const [faded, setFaded] = useState(verdict);
  useEffect(() => {
    const timer = setTimeout(() => setFaded(verdict), FRESH_MS);
    return () => clearTimeout(timer);
  }, [verdict]);
  if (typeof verdict !== 'object') {
    return html`
      <div class="verdict" role="status" aria-busy=${Boolean(verdict)}>
        <strong>${verdict ? t.checking : t.ready}</strong>
        ${!verdict && html`<p>${t.readyText}</p>`}
      </div>`;
  }
  const { reason, ticket, isAlone, group } = verdict;
  const tone = toneOf(verdict);
  const [title, text] = reason
    ? explain(verdict, zone)
    : [tone === 'check' ? t.checkProof : t.admit, (!group || tone === 'check') && ticket?.kindDisplayName];
  return html`
    <div class="verdict" role="status" data-tone=${tone} data-fresh=${faded !== verdict}>
      <${Icon} name=${{ good: 'check', check: 'search', bad: 'close' }[tone]} />
      <strong>${title}</strong>
      ${text && html`<p><bdi>${text}</bdi></p>`}
      ${group && html`<p>${t.groupIn(group.admitted, group.size)}</p>`}
      ${ticket && (!group || reason) && html`<p><bdi>${placeOf(ticket)}</bdi></p>`}
      ${isAlone && html`<small>${t.alone}</small>`}
      ${!reason && !group && html`<button class="link" onClick=${() => onUndo(ticket)}>${t.undo}</button>`}
    </div>`;
}
