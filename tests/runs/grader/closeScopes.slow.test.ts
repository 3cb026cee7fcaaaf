import { expect, test } from 'vitest';
import { draw } from '#engine/simulation/kernel/random.ts';
import { closeScopes } from '#runs/grader/sandbox/closeScopes.ts';
import { IS_FULL_SWEEP } from '../../support/fullSweep.ts';
import { generateScopes } from '../../support/generateScopes.ts';
import { runInQuickJS, runInV8 } from '../../support/runInEngines.ts';

/* Node's V8 is the reference. */

const inLoop = (body: string) => `'use strict'; var out = [], reads = [];
  function fail() { throw 1; }
  async function* stream() { try { yield; } finally { await 0; out.push('closed'); } }
  (async () => { for (let i = 0; i < 3; i++) { ${body} } out.push(reads.map((read) => read())); })();`;

test('QuickJS still needs the rewrite; once no bug is left, delete closeScopes and acorn', async () => {
  const bugs = [
    'reads.push(() => i); continue;',
    'try { let k = i; reads.push(() => k); throw 1; } catch {}',
    'try { try { throw i; } catch (k) { reads.push(() => k); throw 1; } } catch {}',
    'try { try { let k = i; reads.push(() => k); return; } finally { throw 1; } } catch {}',
    'try { for await (const k of stream()) throw 1; } catch { out.push("caught"); }',
    'try { try { throw 1; } catch ({ k = fail() }) {} finally { out.push("finally"); } } catch {}',
  ];
  for (const code of bugs.map(inLoop)) {
    expect(await runInQuickJS(code), code).not.toBe(runInV8(code));
    expect(await runInQuickJS(closeScopes(code)), code).toBe(runInV8(code));
  }
});

test('generated programs keep their values, lines and order of promise jobs', async () => {
  for (let seed = 1; seed <= (IS_FULL_SWEEP ? 2_000 : 200); seed++) {
    let count = 0;
    const code = generateScopes(() => draw(seed, 'scopes', count++));
    expect(await runInQuickJS(closeScopes(code)), code).toBe(runInV8(code));
  }
});

// Each is the body of a `try` that is rewritten, because a closure captures its `k`.
test.each([
  'const { toString, valueOf = 2, ["a" + k]: b, ...rest } = { toString: 1, a0: 3, c: 4 }; out.push(toString, b, rest.c);',
  'const { k: timeout = options.timeout } = {}; out.push(timeout); try { timeout = 1; } catch { out.push("const"); }',
  'const {} = options, [] = []; let unset; var hoisted = k; out.push(unset, hoisted);',
  'const $$1value = k, error = 2, resource = 3; out.push($$1value, error, resource);',
  'out.push(early()); function early() { return k; }',
  'const f = (function () {}), [g = class {}] = []; out.push(f.name, g.name);',
  'const a = k // no semicolon\n;[a].forEach((x) => out.push(x))\nconst { b } = { b: a }\nout.push(b)',
  'a: b: for (let j = 0; j < 3; j++) { reads.push(() => j); do { if (j) continue a; else continue b } while (0) }',
  'switch (k) { default: out.push("other"); case 1: let s = k; reads.push(() => s); throw 1; case 0: }',
  'for (const j = reads.push(() => j); ; fail()) out.push(j);',
  'for (const j = k, read = () => j; ; ) { out.push(read()); break; }',
  'try { fail(); } catch (e) { var e = 2; reads.push(() => typeof e); }',
  `const g = (async function* () {
     for (const j of [1, 2]) try { const m = yield j; reads.push(() => m); return Promise.reject(j); } catch (e) { out.push(e); }
   })();
   for (const sent of [0, 5, 6]) out.push((await g.next(sent)).value);`,
  `out.push(...(function* () {
     for (const j of [1, 2]) try { const m = j; reads.push(() => m); yield m; fail(); } catch {}
   })());`,
  'out.push((function () { for (;;) try { const m = arguments[0]; () => m; return () => {}; } finally {} })(1).name);',
])('%s means the same after the rewrite', async (body) => {
  const code = inLoop(
    `const options = { timeout: 5 }; try { const k = i; reads.push(() => k); ${body}\nfail(); } catch {}`,
  );
  const rewritten = closeScopes(code);
  expect(runInV8(rewritten)).toBe(runInV8(code));
  expect(await runInQuickJS(rewritten)).toBe(runInV8(code));
});

test('an await using that fails closes its scope, and suppresses the earlier error', async () => {
  const code = inLoop(`try {
    const k = i; reads.push(() => k);
    await using resource = { async [Symbol.asyncDispose]() { await 0; throw 'disposal'; } };
    throw 'body';
  } catch (e) { if (i === 0) out.push(e.name, e.error, e.suppressed); }`);
  expect(await runInQuickJS(closeScopes(code))).toBe('SuppressedError,disposal,body,0,1,2');
});

test.each([
  ['has no closure', 'while (true) try { const job = await work(); } catch { continue; }'],
  ['captures no variable of the loop', 'while (true) try { const job = await work(() => other.job); } catch {}'],
  ['has a syntax error', 'while (true) try { const k = 1; () => k; () => ; } catch {}'],
])('code that %s stays as it is', (_, body) => {
  expect(closeScopes(`async () => { ${body} }`)).toBe(`async () => { ${body} }`);
});
