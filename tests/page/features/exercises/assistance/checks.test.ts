import { describe, expect, test } from 'vitest';
import { languageService } from '#page/features/exercises/assistance/types/languageService.ts';
import { checkBasics, checkTypes, getApi, withBody } from './support.ts';

const RECEIVE = 'const job = await queue.receive();';
const inHandler = (body: string) => `timer.onTimeout(async () => {\n${body}\n});`;
const ASK = 'const reply = await rpc.requestVote(peers[0], { term: 1 });';

describe('without types', () => {
  test.each([
    ['worker', '  const job = ;', 'syntax', 'const job = ;'],
    ['worker', '  if (true) {\n    await sleep(1);\n  await sleep(2);', 'syntax', 'if (true) {'],
    ['worker', 'let a = 1;\nlet a = 2;', 'syntax', 'let a = 2;'],
    ['worker', 'break;', 'syntax', 'break;'],
    ['raft', 'timer.onTimeout(() => {\nawait sleep(1);\n});', 'syntax', 'await sleep(1);'],
    ['worker', `${RECEIVE} await queue.delete(jbo);`, 'unknown-name', 'jbo'],
    ['worker', `try { ${RECEIVE} } catch { await queue.release(job); }`, 'unknown-name', 'job'],
    ['worker', 'await Task.Delay(100);', 'unknown-name', 'Task'],
    ['worker', 'await fetch("/");', 'unknown-name', 'fetch'],
    ['worker', 'console.log(name);', 'unknown-name', 'name'],
    ['raft', 'rpc.onRequestVote(() => ({ term, voteGranted: true }));', 'unknown-name', 'term'],
    ['worker', 'await queue.recieve();', 'unknown-member', 'recieve'],
    ['worker', 'await queue.ReceiveAsync();', 'unknown-member', 'ReceiveAsync'],
    ['worker', `${RECEIVE} console.log(job.DeliveryCount);`, 'unknown-member', 'DeliveryCount'],
    ['worker', 'Math.flor(1.5);', 'unknown-member', 'flor'],
    ['worker', 'console.lgo(1);', 'unknown-member', 'lgo'],
    ['raft', 'if (state.term > 1) timer.stop();', 'unknown-member', 'term'],
    ['raft', 'state.voteFor = me;', 'unknown-member', 'voteFor'],
    ['raft', 'timer.onTimeout(() => {\nint votes = 1;\n});', 'syntax', 'int votes = 1;'],
    ['after-failure', 'return retryAfter(failed.attempts);', 'unknown-member', 'attempts'],
    ['after-failure', 'return retryLater(1);', 'unknown-name', 'retryLater'],
    ['after-failure', 'setTimeout(retryNow, 1);', 'unknown-name', 'setTimeout'],
  ])('marks a mistake in %s: %s', (id, body, kind, text) => {
    expect(checkBasics(id, withBody(id, body))).toMatchObject([{ kind, text }]);
  });
});

describe('with types', () => {
  test.each([
    ['worker', 'const job = queue.receive(); await queue.delete(job);', 'missing-await', 'job'],
    ['worker', 'const job = queue.receive(); console.log(job.id);', 'missing-await', 'id'],
    ['worker', `${RECEIVE} await album.save(photos.resize(job));`, 'missing-await', 'photos.resize(job)'],
    ['coordinator', 'if (lock.acquire(5000)) return;', 'missing-await', 'lock.acquire(5000)'],
    ['coordinator', 'const lease = await lock.acquire(5000); await lock.renew(lease);', 'maybe-null', 'lease'],
    ['raft', inHandler(`${ASK} if (reply.voteGranted) timer.stop();`), 'maybe-null', 'reply'],
    ['raft', inHandler(`${ASK} if (reply?.granted) timer.stop();`), 'unknown-member', 'granted'],
    ['raft', 'rpc.onRequestVote((request) => request.candidateId);', 'unknown-member', 'candidateId'],
    ['raft', 'console.log(state.log.Count);', 'unknown-member', 'Count'],
    ['raft', 'const votes = new Set(); votes.push(me);', 'unknown-member', 'push'],
    ['worker', 'function report(job) { console.log(job.attempts); }', 'unknown-member', 'attempts'],
    ['client', 'await cluster.send(servers[0], await app.next(), { timeout: 5 });', 'unknown-member', 'timeout'],
    ['raft', "state.role = 'Leader';", 'type', 'state.role'],
    ['raft', "if (state.role === 'Leader') timer.stop();", 'type', "state.role === 'Leader'"],
    ['raft', 'rpc.requestVote(me, { term: 1 }).then((reply) => reply.term);', 'maybe-null', 'reply'],
    ['raft', 'rpc.onRequestVote(() => { timer.stop(); });', 'type', '() => { timer.stop(); }'],
    ['raft', 'rpc.requestVote(me, state.currentTerm);', 'type', 'state.currentTerm'],
    ['raft', 'timer.reset();', 'type', 'reset'],
    ['raft', "timer.reset('150');", 'type', "'150'"],
    ['raft', 'console.log(state.log.length());', 'type', 'length'],
    ['raft', 'rpc.appendEntries(peers[0], { entries: [] });', 'type', '{ entries: [] }'],
    ['raft', 'const votes = 0; votes++;', 'type', 'votes'],
    ['worker', `${RECEIVE} await queue.delete(job.id);`, 'type', 'job.id'],
    ['worker', 'const job = await queue.receive; await queue.delete(job);', 'type', 'job'],
    ['worker', "const delayMs: number = 'long';", 'type', 'delayMs'],
    [
      'offset-to-commit',
      "return records.findIndex((record) => record.status === 'Done');",
      'type',
      "record.status === 'Done'",
    ],
    ['choose-worker', 'return workers.find((w) => w.wating === 0);', 'unknown-member', 'wating'],
  ])('marks a mistake in %s: %s', (id, body, kind, text) => {
    expect(checkTypes(id, withBody(id, body))).toMatchObject([{ kind, text }]);
  });

  test.each([
    'export const worker = async clients => clients.queue.get();',
    'export default async function ({ queue }) { await queue.get(); }',
    "import type { Clients } from './lockstep-worker.js';\nexport function worker(all: Clients) { all.queue.get(); }",
  ])('knows the parameter’s type in %s', (code) => {
    expect(checkTypes('worker', code)).toMatchObject([{ kind: 'unknown-member', text: 'get' }]);
  });

  function askAtCursor(id: string, body: string) {
    const code = withBody(id, body);
    return { api: getApi(id), code: code.replace('‸', ''), at: code.indexOf('‸') };
  }

  test('completes the fields inside a request’s braces', () => {
    const { options } = languageService.complete(askAtCursor('raft', 'rpc.requestVote(peers[0], { term: 1, ‸ });'))!;
    expect(options.map(({ label }) => label)).toEqual(['lastLogIndex', 'lastLogTerm']);
  });

  test('offers nothing after `else`, so that Enter starts a line', () => {
    expect(languageService.complete(askAtCursor('worker', 'if (true) {} else‸'))?.options ?? []).toEqual([]);
  });

  test('explains the call whose arguments are being written', () => {
    expect(languageService.signature(askAtCursor('worker', 'queue.release(‸);'))?.signature).toBe(
      'queue.release(job, delayMs?)',
    );
  });

  test('hovering over a call gives its type and the API’s sentence', () => {
    const question = askAtCursor('worker', 'await queue.rec‸eive();');
    const { from, to, signature, sentence } = languageService.hover(question)!;
    expect(question.code.slice(from, to)).toBe('receive');
    expect(signature).toContain('Promise<Job>');
    expect(sentence).toBe(question.api.entries.find((entry) => entry.signature === 'queue.receive()')!.sentence);
  });
});

test.each([
  ['worker', 'const stats = {}; stats.done = 1; stats.done++; console.log(stats.failed ?? 0, stats[1]);'],
  [
    'worker',
    'let last = 0; last = { at: 1 }; console.log(last.at); let timer = null; timer = setTimeout(() => {}, 1);',
  ],
  ['worker', `${RECEIVE} job.startedAt = Date.now(); console.log(job.startedAt);`],
  ['worker', 'function wait(ms, factor) { return sleep(ms * (factor ?? 1)); } await wait(1); await wait(1, 2, 3);'],
  [
    'worker',
    "for (var i = 0; i < 2; i++) { var seen = i; } console.log(i, seen, typeof window, parseInt(5), isNaN('x'));",
  ],
  ['worker', 'try { await later(); } catch (error) { console.log(error.name, error.code); } function later() {}'],
  ['worker', 'let timer: NodeJS.Timeout | undefined; enum Mode { On } class A<T> { #a = 1; b?: T } new A(); Mode.On;'],
  [
    'worker',
    'const { a = 1, b: { c }, ...rest } = JSON.parse("{}"); outer: for (const [k] of []) continue outer; [a, c, rest];',
  ],
  [
    'worker',
    '{ const queue = []; queue.push(1); } const { promise } = Promise.withResolvers(); Object.groupBy([], String);',
  ],
  [
    'balancer',
    'function send(request) { return request.attempt; } send({ attempt: 1 }); workers.forEach(console.log);',
  ],
  ['raft', "state.role = 'candidate'; if (state.role === 'leader') state.log.push({ term: 1, own: me });"],
  ['raft', inHandler("if (state.role !== 'candidate') return; await sleep(1); if (state.role === 'leader') return;")],
  [
    'raft',
    'rpc.requestVote(peers[0], { term: 1, candidateId: me }); rpc.onRequestVote((request) => request.candidateId);',
  ],
])('valid JavaScript gets no mark in %s: %s', (id, body) => {
  const code = withBody(id, body);
  expect([...checkBasics(id, code), ...checkTypes(id, code)]).toEqual([]);
});

test('a program may take `sleep` from its clients', () => {
  const code = 'export async function worker({ sleep }) { await sleep(1); }';
  expect([...checkBasics('worker', code), ...checkTypes('worker', code)]).toEqual([]);
});

test.each([
  'const c: Record<string, number> = {}; console.log(c.failed);',
  'const c: { [name: string]: number } = {}; c.failed++;',
  'const c: Partial<Record<string, number>> = {}; if (c.failed) return;',
  'interface Counts { total?: number; [name: string]: number | undefined }\nfunction read(c: Counts) { return c.failed; }',
  'const c: Record<string, number> = {}; const { failed } = c; console.log(failed);',
])('any field of the learner’s own dictionary may be read: %s', (body) => {
  expect(checkTypes('worker', withBody('worker', body))).toEqual([]);
});
