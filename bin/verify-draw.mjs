#!/usr/bin/env node
// Checks the draw of a waiting room with nothing but Node.js; see docs/reference/draw.md.
// Usage: verify-draw.mjs room.json list.json [stub.json]. Prints PLACE NUMBER LOT for every entry.
import { ok } from 'node:assert';
import { createHash, createPublicKey, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';

const [room, { text = '' }, stub] = process.argv.slice(2).map((file) => JSON.parse(readFileSync(file, 'utf8')));
const id = room.name.slice('rooms/'.length);
const { chainHash = '', round = 0 } = room.beacon ?? {};
const { count = 0, listHash, signature } = room.seal;
const sha256 = (input) => createHash('sha256').update(input).digest('hex');
const x = Buffer.from(room.publicKey, 'hex').toString('base64url');
const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
const isSigned = (kind, rest, hex) =>
  verify(null, Buffer.from([kind, id, chainHash, round, ...rest].join('/')), key, Buffer.from(hex, 'hex'));

const lines = text.split('\n').slice(0, -1);
ok(isSigned('usher-seal', [count, listHash], signature), 'The seal is not signed with the key of the room.');
ok(sha256(text) === listHash && lines.length === count, 'The list is not the sealed one.');
if (stub) {
  const rest = [stub.number, stub.pseudonym, stub.late ? 'late' : 'draw'];
  ok(isSigned('usher-stub', rest, stub.signature), 'The stub is not signed with the key of the room.');
  ok(stub.late || lines[stub.number - 1] === `${stub.number} ${stub.pseudonym}`, 'The stub is not in the list.');
}
ok(room.randomness, 'The lots are not drawn yet.');
const order = lines.map((_, i) => ({ number: i + 1, lot: sha256(`${room.randomness}/${id}/${i + 1}`) }));
order.sort((a, b) => (a.lot < b.lot ? -1 : 1));
for (const [i, { number, lot }] of order.entries()) console.log(`${i + 1} ${number} ${lot}`);
console.error(
  room.beacon ? `Compare ${room.randomness} with /${chainHash}/public/${round} at a drand relay.` : 'No beacon.',
);
