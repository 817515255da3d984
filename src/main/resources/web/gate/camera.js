/** Reads codes from the camera: with the browser's own detector, or else with zxing-wasm from this node. */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { t } from './words.js';

/** @typedef {(video: HTMLVideoElement) => Promise<string[]>} Reader */

const PAUSE_MS = 100;
/** A code is a new scan only after it was out of sight this long. */
const FORGET_MS = 3_000;
/** Time to see one answer before the next code in the picture is taken. */
const BETWEEN_SCANS_MS = 1_000;
const MAX_PIXELS = 960;

/** @param {string} name */
const zxingFile = (name) => new URL(`../vendor/zxing/${name}`, import.meta.url).pathname;

async function hasDetector() {
  const formats = await Reflect.get(window, 'BarcodeDetector')?.getSupportedFormats();
  return Boolean(formats?.includes('qr_code'));
}

/** What this browser needs to read codes without a network. */
export const readerFiles = async () =>
  (await hasDetector()) ? [] : ['reader/index.js', 'share.js', 'zxing_reader.wasm'].map(zxingFile);

/** @type {(readsAll: boolean) => Promise<Reader>} */
async function loadReader(readsAll) {
  if (await hasDetector()) {
    const detector = new (Reflect.get(window, 'BarcodeDetector'))(readsAll ? {} : { formats: ['qr_code'] });
    return async (video) =>
      (await detector.detect(video)).map((/** @type {{ rawValue: string }} */ found) => found.rawValue);
  }
  const zxing = await import(zxingFile('reader/index.js'));
  // Otherwise it asks a CDN for the file.
  await zxing.prepareZXingModule({ overrides: { locateFile: zxingFile }, fireImmediately: true });
  const canvas = document.createElement('canvas');
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { willReadFrequently: true }));
  return async (video) => {
    const scale = Math.min(1, MAX_PIXELS / Math.max(video.videoWidth, video.videoHeight));
    canvas.width = video.videoWidth * scale;
    canvas.height = video.videoHeight * scale;
    context.drawImage(video, 0, 0, canvas.width, canvas.height);
    const picture = context.getImageData(0, 0, canvas.width, canvas.height);
    const found = await zxing.readBarcodes(picture, { formats: readsAll ? [] : ['QRCode'] });
    return found.map((/** @type {{ text: string }} */ each) => each.text);
  };
}

/**
 * Returns a function that takes the codes of each frame, and gives the one that is a new scan, if any.
 *
 * @returns {(codes: string[], nowMs: number) => string | undefined}
 */
export function newCodes() {
  /** @type {Map<string, number>} */
  const lastSeen = new Map();
  let nextMs = 0;
  return (codes, nowMs) => {
    for (const [code, seenMs] of lastSeen) {
      if (codes.includes(code)) lastSeen.set(code, nowMs);
      else if (nowMs - seenMs > FORGET_MS) lastSeen.delete(code);
    }
    const fresh = nowMs >= nextMs ? codes.find((code) => !lastSeen.has(code)) : undefined;
    if (fresh) {
      lastSeen.set(fresh, nowMs);
      nextMs = nowMs + BETWEEN_SCANS_MS;
    }
    return fresh;
  };
}

/** @type {(video: HTMLVideoElement, readsAll: boolean, onCodes: (codes: string[]) => void, signal: AbortSignal) => Promise<void>} */
async function watch(video, readsAll, onCodes, signal) {
  const read = await loadReader(readsAll);
  const stream = await navigator.mediaDevices.getUserMedia({ video: { facingMode: 'environment', width: 1280 } });
  try {
    video.srcObject = stream;
    await video.play();
    while (!signal.aborted) {
      if (!stream.active) throw new Error('The camera has stopped.');
      // A frame may be missing while the picture starts.
      const codes = await read(video).catch(() => []);
      if (!signal.aborted) onCodes(codes);
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}

/** @param {{ onCode: (code: string) => void, isPaused: boolean, readsAll: boolean }} props `readsAll`: not only QR codes */
export function Camera(props) {
  const video = useRef(/** @type {HTMLVideoElement | null} */ (null));
  const latest = useRef(props);
  latest.current = props;
  const [problem, setProblem] = useState(/** @type {'cameraRefused' | 'noCamera' | ''} */ (''));
  useEffect(() => {
    if (problem || !video.current) return;
    const stop = new AbortController();
    const pick = newCodes();
    /** @param {string[]} codes */
    const take = (codes) => {
      const code = pick(codes, performance.now());
      if (code && !latest.current.isPaused) latest.current.onCode(code);
    };
    watch(video.current, props.readsAll, take, stop.signal).catch((error) =>
      setProblem(error?.name === 'NotAllowedError' ? 'cameraRefused' : 'noCamera'),
    );
    return () => stop.abort();
  }, [problem]);
  return problem
    ? html`<p class="gate-warning" role="alert">
        ${isSecureContext ? t[problem] : t.cameraNeedsHttps} <button class="link" onClick=${() => setProblem('')}>${t.again}</button>
      </p>`
    : html`<video ref=${video} class="gate-camera" muted playsinline aria-hidden="true"></video>`;
}
