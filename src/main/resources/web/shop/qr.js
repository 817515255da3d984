/**
 * QR codes (ISO/IEC 18004) for tickets: error correction M, text of 0-9, A-Z and $%*+-./: in its short form,
 * any other as bytes.
 *
 *   const { size, path } = qrCode('USHER…');
 *   html`<svg viewBox="-4 -4 ${size + 8} ${size + 8}"><path d=${path} /></svg>`  // with the quiet zone
 */
const SHORT = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';
/** For versions 1 to 15: error correction codewords in a block, and blocks. */
const CORRECTION = [10, 16, 26, 18, 24, 16, 18, 22, 22, 26, 30, 22, 22, 24, 24];
const BLOCKS = [1, 1, 1, 2, 2, 4, 4, 4, 5, 5, 5, 8, 9, 9, 10];

export function qrCode(text) {
  const version = CORRECTION.findIndex((_, i) => encode(text, i + 1).length <= 8 * dataBytes(i + 1)) + 1;
  if (version === 0) throw new RangeError(`${text.length} characters do not fit into a ticket's QR code.`);
  const modules = new Modules(version);
  modules.write(protect(pad(encode(text, version), dataBytes(version)), version));
  return { size: modules.size, path: modules.path() };
}

/** Modules that are neither patterns nor format or version information. */
function rawBits(version) {
  const marks = version === 1 ? 0 : Math.floor(version / 7) + 2;
  return (16 * version + 128) * version + 64 - (marks ? (25 * marks - 10) * marks - 55 : 0) - (version >= 7 ? 36 : 0);
}

const dataBytes = (version) => (rawBits(version) >> 3) - CORRECTION[version - 1] * BLOCKS[version - 1];

function encode(text, version) {
  const bits = [];
  const add = (value, length) => {
    for (let i = length - 1; i >= 0; i--) bits.push((value >> i) & 1);
  };
  if ([...text].every((letter) => SHORT.includes(letter))) {
    add(2, 4);
    add(text.length, version < 10 ? 9 : 11);
    for (let i = 0; i + 1 < text.length; i += 2) add(45 * SHORT.indexOf(text[i]) + SHORT.indexOf(text[i + 1]), 11);
    if (text.length % 2) add(SHORT.indexOf(text.at(-1)), 6);
  } else {
    const bytes = new TextEncoder().encode(text);
    add(4, 4);
    add(bytes.length, version < 10 ? 8 : 16);
    bytes.forEach((byte) => add(byte, 8));
  }
  return bits;
}

function pad(bits, length) {
  const bytes = new Uint8Array(length);
  bits.forEach((bit, i) => {
    bytes[i >> 3] |= bit << (7 - (i & 7));
  });
  // Four zero bits end the text. Bytes after them alternate.
  for (let i = Math.ceil((bits.length + 4) / 8), even = true; i < length; i++, even = !even)
    bytes[i] = even ? 0xec : 0x11;
  return bytes;
}

/** Splits the data into blocks, adds Reed-Solomon codewords to each, and interleaves them. */
function protect(data, version) {
  const count = BLOCKS[version - 1];
  const generator = reedSolomonGenerator(CORRECTION[version - 1]);
  const long = data.length % count;
  const blocks = [];
  for (let i = 0, at = 0; i < count; i++) {
    const end = at + Math.floor(data.length / count) + (i >= count - long ? 1 : 0);
    blocks.push(data.subarray(at, end));
    at = end;
  }
  const interleave = (lists) =>
    Array.from({ length: Math.max(...lists.map((list) => list.length)) }, (_, i) =>
      lists.filter((list) => i < list.length).map((list) => list[i]),
    ).flat();
  return [...interleave(blocks), ...interleave(blocks.map((block) => remainder(block, generator)))];
}

/** In the field of 256 elements with the polynomial x⁸+x⁴+x³+x²+1. */
function multiply(a, b) {
  let product = 0;
  for (let i = 7; i >= 0; i--) product = (product << 1) ^ ((product >> 7) * 0x11d) ^ (((b >> i) & 1) * a);
  return product;
}

function reedSolomonGenerator(degree) {
  let factors = [...Array(degree - 1).fill(0), 1];
  for (let i = 0, root = 1; i < degree; i++, root = multiply(root, 2)) {
    factors = factors.map((factor, j) => multiply(factor, root) ^ (factors[j + 1] ?? 0));
  }
  return factors;
}

function remainder(block, generator) {
  let rest = generator.map(() => 0);
  for (const byte of block) {
    const factor = byte ^ rest[0];
    rest = rest.map((_, i) => (rest[i + 1] ?? 0) ^ multiply(generator[i], factor));
  }
  return rest;
}

/** The square of dark and light modules. */
class Modules {
  constructor(version) {
    this.size = 4 * version + 17;
    this.dark = Array.from({ length: this.size }, () => new Uint8Array(this.size));
    this.fixed = Array.from({ length: this.size }, () => new Uint8Array(this.size));
    for (let i = 0; i < this.size; i++) {
      this.#fix(6, i, i % 2 === 0);
      this.#fix(i, 6, i % 2 === 0);
    }
    this.#drawAlignment(version);
    for (const [x, y] of [
      [3, 3],
      [this.size - 4, 3],
      [3, this.size - 4],
    ])
      this.#drawSquares(x, y, 4);
    this.#drawFormat();
    if (version >= 7) this.#drawVersion(version);
  }

  #fix(x, y, dark) {
    if (x < 0 || y < 0 || x >= this.size || y >= this.size) return;
    this.dark[y][x] = dark ? 1 : 0;
    this.fixed[y][x] = 1;
  }

  /** Squares in each other: radius 4 with its light border in the corners, 2 for alignment. */
  #drawSquares(x, y, radius) {
    for (let dy = -radius; dy <= radius; dy++) {
      for (let dx = -radius; dx <= radius; dx++) {
        const distance = Math.max(Math.abs(dx), Math.abs(dy));
        this.#fix(x + dx, y + dy, radius === 4 ? distance !== 2 && distance !== 4 : distance !== 1);
      }
    }
  }

  #drawAlignment(version) {
    if (version === 1) return;
    const count = Math.floor(version / 7) + 2;
    const step = 2 * Math.ceil((4 * version + 4) / (2 * count - 2));
    const places = [6, ...Array.from({ length: count - 1 }, (_, i) => this.size - 7 - i * step).reverse()];
    const last = places.at(-1);
    for (const x of places) {
      for (const y of places) {
        const isCorner = (x === 6 && y === 6) || (x === 6 && y === last) || (x === last && y === 6);
        if (!isCorner) this.#drawSquares(x, y, 2);
      }
    }
  }

  /** Error correction M and mask 0. Signed text looks random, so no mask is better than another. */
  #drawFormat() {
    const bits = 0x5412;
    for (let i = 0; i < 15; i++) {
      const dark = (bits >> i) & 1;
      this.#fix(8, i < 6 ? i : i < 8 ? i + 1 : this.size - 15 + i, dark);
      this.#fix(i < 8 ? this.size - 1 - i : i < 9 ? 7 : 14 - i, 8, dark);
    }
    this.#fix(8, this.size - 8, true);
  }

  #drawVersion(version) {
    let rest = version;
    for (let i = 0; i < 12; i++) rest = (rest << 1) ^ ((rest >> 11) * 0x1f25);
    const bits = (version << 12) | rest;
    for (let i = 0; i < 18; i++) {
      const a = this.size - 11 + (i % 3);
      const b = Math.floor(i / 3);
      this.#fix(a, b, (bits >> i) & 1);
      this.#fix(b, a, (bits >> i) & 1);
    }
  }

  /** Fills the free modules in pairs of columns from the right, up and down in turn. */
  write(bytes) {
    let i = 0;
    for (let right = this.size - 1, up = true; right > 0; right -= right === 8 ? 3 : 2, up = !up) {
      for (let row = 0; row < this.size; row++) {
        const y = up ? this.size - 1 - row : row;
        for (const x of [right, right - 1]) {
          if (this.fixed[y][x]) continue;
          const bit = i < 8 * bytes.length ? (bytes[i >> 3] >> (7 - (i & 7))) & 1 : 0;
          this.dark[y][x] = bit ^ ((x + y) % 2 === 0 ? 1 : 0);
          i++;
        }
      }
    }
  }

  path() {
    return this.dark.flatMap((row, y) => [...row].flatMap((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : []))).join('');
  }
}
