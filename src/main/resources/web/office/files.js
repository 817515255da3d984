/** Files that staff choose: pictures, seating plans and tables. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { Icon } from '../staff/icons.js';

const t = ownWords({
  en: {
    cannotPack: 'This browser cannot compress a file of this size. Please use a newer one.',
    tooLarge: (mib = 0) => `This file has more than ${mib} MiB.`,
    tooLargePacked: (mib = '') => `This file has more than ${mib} MiB, also when it is compressed.`,
    split: 'Please split the file, or remove what the import does not need.',
    trim: 'Please remove what the import does not need.',
    noPicture: (name = '') =>
      `“${name}” is no picture that this browser can read. Choose a JPEG, PNG, WebP or SVG file.`,
  },
  de: {
    cannotPack: 'Dieser Browser kann eine so große Datei nicht komprimieren. Bitte nehmen Sie einen neueren.',
    tooLarge: (mib = 0) => `Diese Datei hat mehr als ${mib} MiB.`,
    tooLargePacked: (mib = '') => `Diese Datei hat auch komprimiert mehr als ${mib} MiB.`,
    split: 'Bitte teilen Sie die Datei auf, oder entfernen Sie, was der Import nicht braucht.',
    trim: 'Bitte entfernen Sie, was der Import nicht braucht.',
    noPicture: (name = '') =>
      `„${name}“ ist kein Bild, das dieser Browser lesen kann. Wählen Sie eine JPEG-, PNG-, WebP- oder SVG-Datei.`,
  },
});

const MAX_TABLE_BYTES = 64 << 20;
const MAX_PLAN_BYTES = 32 << 20;
const MAX_SENT_BYTES = 4 << 20;
const API_TYPES = ['image/jpeg', 'image/png', 'image/webp'];

/** For a call with a file. A node may read it for a while, and the next node would be no faster. */
export const UPLOAD = { attemptMs: 60_000, timeoutMs: 120_000 };

/** @param {{ label: string, accept?: string, disabled?: boolean, onFile: (file: File) => void }} props */
export function FileButton({ label, onFile, ...input }) {
  /** @param {{ currentTarget: HTMLInputElement }} event */
  const choose = ({ currentTarget }) => {
    const [file] = currentTarget.files ?? [];
    // The same file may be chosen again after it was corrected.
    currentTarget.value = '';
    if (file) onFile(file);
  };
  return html`
    <label class="quiet file-button"><${Icon} name="upload" />${label}<input type="file" class="unseen" ...${input} onChange=${choose} /></label>`;
}

/** @type {(blob: Blob) => Promise<string>} */
export const toBase64 = (blob) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result).replace(/^.*base64,|^data:$/, ''));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });

/** A table as the API takes it. @type {(file: File, maxSentBytes?: number) => ReturnType<typeof readFile>} */
export const readTable = (file, maxSentBytes = MAX_SENT_BYTES) =>
  readFile(file, MAX_TABLE_BYTES, maxSentBytes, t.split);

/** A seating plan as the API takes it. @param {File} file */
export const readPlan = (file) => readFile(file, MAX_PLAN_BYTES, MAX_SENT_BYTES, t.trim);

/**
 * Returns the file in base64, and compressed if it is too large otherwise.
 *
 * @param {File} file
 * @param {number} maxBytes
 * @param {number} maxSentBytes
 * @param {string} advice for a file that is too large
 */
async function readFile(file, maxBytes, maxSentBytes, advice) {
  if (file.size > maxBytes) throw new Error(`${t.tooLarge(maxBytes >> 20)} ${advice}`);
  // Without it, as before Safari 16.4, only a file that needs no packing can be sent.
  const Packer = Reflect.get(window, 'CompressionStream');
  const needsPacking = Packer && file.size > maxSentBytes;
  const sent = needsPacking ? await new Response(file.stream().pipeThrough(new Packer('gzip'))).blob() : file;
  if (sent.size > maxSentBytes)
    throw new Error(
      Packer ? `${t.tooLargePacked(number(Math.floor((10 * maxSentBytes) / 2 ** 20) / 10))} ${advice}` : t.cannotPack,
    );
  return { name: file.name, content: await toBase64(sent) };
}

/**
 * A picture as the API takes it, in base64. One that is too large for that, or of another format, is drawn anew. The node
 * turns and shrinks each, and removes its metadata.
 *
 * @param {File} file
 * @param {{ maxBytes: number, maxSide: number, type: string }} limits `type` is the format of a picture that is drawn anew
 */
export async function readPicture(file, { maxBytes, maxSide, type }) {
  const image = new Image();
  image.src = URL.createObjectURL(file);
  try {
    await image.decode();
  } catch {
    throw new Error(t.noPicture(file.name));
  } finally {
    URL.revokeObjectURL(image.src);
  }
  const longest = Math.max(image.width, image.height);
  /** @type {Blob} */
  let picture = file;
  const fits = () => picture.size <= maxBytes && API_TYPES.includes(picture.type);
  for (let side = file.type === 'image/svg+xml' ? maxSide : Math.min(longest, maxSide); !fits(); side *= 0.8) {
    const [width, height] = [image.width, image.height].map((length) => Math.ceil((length * side) / longest));
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    context.fillStyle = type === 'image/jpeg' ? '#fff' : 'transparent';
    context.fillRect(0, 0, width, height);
    context.drawImage(image, 0, 0, width, height);
    picture = await new Promise((resolve, reject) =>
      canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error(t.noPicture(file.name)))), type, 0.88),
    );
  }
  return toBase64(picture);
}
