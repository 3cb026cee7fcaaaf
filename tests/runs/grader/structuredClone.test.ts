import { expect, test } from 'vitest';
import { getGuestScript } from '#runs/grader/sandbox/guestScript.ts';
import { runInQuickJS } from '../../support/runInEngines.ts';

/* Node's own `structuredClone` is the reference. `a` is the value, and `b` its copy. */

test.each([
  ['{ log: [{ term: 1 }], none: null, unset: undefined }', '[a.log[0] === b.log[0], b.log[0].term, Object.keys(b)]'],
  ['[NaN, -0, 1n, "text"]', '[b, 1 / b[1], typeof b[2]]'],
  [
    '(() => { const a = { list: [] }; a.self = a; a.again = a.list; return a; })()',
    '[b.self === b, b.again === b.list]',
  ],
  ['new Map([[{ id: 1 }, new Set([{ id: 2 }])]])', '[...b].map(([key, set]) => [a.has(key), key.id, [...set][0].id])'],
  ['[new Date(5), /a/gi, Object(1)]', '[b[0] === a[0], +b[0], b[1], b[1] instanceof RegExp, typeof b[2], +b[2]]'],
  ['Object.assign([1, , 3], { extra: 4 })', '[b.length, 1 in b, b.extra]'],
  ['new (class Job { id = 1; #secret = 2; get next() { return 2; } })()', '[b.constructor.name, b.id, b.next]'],
  ['{ get now() { return 7; }, [Symbol()]: 1 }', '[Reflect.ownKeys(b).length, (b.now = 8, b.now)]'],
  ['Object.freeze({ n: 1 })', 'Object.isFrozen(b)'],
  ['JSON.parse(\'{"__proto__": {"x": 1}}\')', '[b.x, Object.keys(b)]'],
  ['new RangeError("no", { cause: { n: 1 } })', '[b instanceof RangeError, b.message, b.cause.n, b.cause === a.cause]'],
  ['Object.assign(new Error("no"), { name: "Timeout", code: 1 })', '[b.name, b.message, b.code]'],
  ['new Uint16Array([1, 2, 3]).subarray(1)', '[b, b.constructor.name, b.buffer === a.buffer, b.buffer.byteLength]'],
  ['Array(500).fill().reduce((next) => ({ next }), null)', 'b.next === a.next'],
  ['{ run() {} }', 'b'],
  ['[Symbol("a")]', 'b'],
  ['Promise.resolve()', 'b'],
  ['new WeakMap()', 'b'],
])('clones %s as Node does', async (value, observation) => {
  const code = `try { const a = ${value}, b = structuredClone(a); out.push(${observation}); } catch (error) { out.push(error.name); }`;
  const out: unknown[] = [];
  new Function('out', code)(out);
  expect(await runInQuickJS(`var out = [], structuredClone = ${getGuestScript('structuredClone')}; ${code}`)).toBe(
    out.join(),
  );
});
