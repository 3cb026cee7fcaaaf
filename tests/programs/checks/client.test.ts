import { expect, it } from 'vitest';
import type { Entry } from '#worlds/raft/model/protocol/entry.ts';
import { append, EMPTY_LOG } from '#worlds/raft/model/protocol/log.ts';
import type { ReplicatedQueue } from '#worlds/raft/model/types.ts';
import { type AppRequest, toOperation, toSubject } from '#worlds/raft/teaching/program/appRequest.ts';
import {
  answeredInTime,
  confirmedAfterCommit,
  noDuplicates,
  readsAreFresh,
} from '#worlds/raft/teaching/program/checks.ts';
import { describeKeys, describeReads } from '#worlds/raft/teaching/program/patterns.ts';
import { outline } from './outline.ts';
import { entry, formatHarm, type Trace, toRun } from './trace.ts';

const CLIENT = 'client-1';
const JOB: AppRequest = { id: 1, op: 'submit' };
const JOB_2: AppRequest = { id: 2, op: 'submit' };
const WRITE: AppRequest = { id: 1, op: 'write' };
const WRITE_2: AppRequest = { id: 2, op: 'write' };
const READ: AppRequest = { id: 3, op: 'read' };
const TIMEOUT = { error: { name: 'Timeout' } };
const REFUSAL = { value: { ok: false } };
const ok = (value?: number | null) => ({ value: { ok: true, value } });

const own = (kind: string, second: number, data = {}) => entry(kind, second, data, CLIENT);
const answer = (request: AppRequest, second: number, value?: number | null) =>
  own('appAnswered', second, { ...request, value });
const ask = (request: AppRequest, second: number) => [
  own('programCalled', second, { id: -1, name: 'app.next' }),
  own('programResumed', second, { id: -1, subject: toSubject(request) }),
  own('appAsked', second, request),
];

/** A send to server 1, numbered by its second. With an outcome, it returns 1 s later. */
function send(request: AppRequest, second: number, outcome?: object, options = {}, server = 'server-1') {
  const call = { id: second, name: 'cluster.send', args: [server, request, options], subject: toSubject(request) };
  const made = [own('programCalled', second, call), own('operationInvoked', second, { number: second })];
  return outcome ? [...made, own('programResumed', second + 1, { ...call, ...outcome })] : made;
}

/** A send that is committed 1 s later, as the entry `index`. */
function commit(index: number, request: AppRequest, second: number, key?: string, outcome: object = ok()) {
  const command = { client: CLIENT, number: second, operation: toOperation(request, key) };
  return [...send(request, second, outcome), entry('committed', second + 1, { to: index, index, command })];
}

const down = (address: string, from: number, to: number) => [
  entry('crashed', from, {}, address),
  entry('restarted', to, {}, address),
];
const noQuorum = (from: number, to: number) => [...down('server-2', from, to), ...down('server-3', from, to)];

/** Only server 3 has the whole log. Server 1 has a longer one from an old term. */
function run(trace: Trace, parameters = {}, others = {}) {
  const toServer = (term: number, entries: object[]) => ({
    disk: { log: entries.map((data) => ({ kind: 'command', term, ...data }) as Entry).reduce(append, EMPTY_LOG) },
  });
  const committed = trace.flat().flatMap(({ kind, data }) => (kind === 'committed' ? data : []));
  const stale = [1, 2, 3, 4].map((index) => ({ kind: 'noop', index }));
  const servers = {
    'server-1': toServer(1, stale),
    'server-2': toServer(2, committed.slice(0, 1)),
    'server-3': toServer(2, committed),
  };
  const settings = { servers: 3, workload: 'jobs', operationCount: 1, ...parameters };
  return toRun<ReplicatedQueue>(trace, { ...servers, [CLIENT]: {}, ...others }, settings);
}

const CONFIRMED = '9: Client 1 confirmed job 1, but';
const MISSING = `${CONFIRMED}…committed in any log.`;

it.each<[string, Trace, string?]>([
  ['passes', [commit(1, JOB, 8), answer(READ, 9)]],
  [`${MISSING}…only…answered by server 1.`, [send(JOB, 2, ok())], 'not committed'],
  [`${MISSING}…never sent….`, [commit(1, JOB_2, 2), send(JOB, 10)], ''],
  [`${MISSING}…only…hadn’t returned….`, [commit(1, JOB, 8.001)], 'not committed'],
  [`${MISSING}…only…hadn’t returned….`, [noQuorum(1, 20), send(JOB, 9)], 'not committed; no quorum'],
  [
    `${MISSING}…only…threw Timeout.`,
    [down('server-1', 1, 5), send(JOB, 2, TIMEOUT)],
    'not committed; server not running',
  ],
  [`${MISSING}…last…2…refused by server 1.`, [send(JOB, 2), noQuorum(5, 20), send(JOB, 8, REFUSAL)], 'refused'],
  [
    `${CONFIRMED} the cluster ignored it (entry 2), because job 2 had the same key.`,
    [commit(1, JOB_2, 2, 'k'), commit(2, JOB, 8, 'k')],
    'took effect: entry 1; ignored: entry 2; …key…',
  ],
])('a confirmation follows its commit %#: %s', (expected, trace, notes) => {
  const harm = confirmedAfterCommit.findHarm(run([ask(JOB, 1), ...trace, answer(JOB, 9)]));
  expect(formatHarm(harm)).toEqual(outline(expected));
  expect(harm?.notes?.map(({ text }) => text).join('; ')).toEqual(notes && outline(notes));
});

const TWICE = '9: Job 1 is in the log twice, as entries 1 and 2. Client 1 sent it again';
const RESTARTS = [...down(CLIENT, 0, 0.5), ...down('server-2', 4, 5), ...down(CLIENT, 10, 11)];

it.each<[string, Trace, object?]>([
  ['passes', [commit(1, JOB, 2), commit(2, JOB_2, 8)]],
  ['passes', [commit(1, JOB, 2, 'k'), commit(2, JOB, 8, 'k')]],
  ['passes', [commit(1, WRITE, 2), commit(2, WRITE, 8)], { workload: 'readsAndWrites' }],
  [`${TWICE}. Neither…key.`, [commit(1, JOB, 2), RESTARTS, commit(2, JOB, 8)]],
  [`${TWICE}. Only one…key.`, [commit(1, JOB, 7.5, 'k', TIMEOUT), commit(2, JOB, 8)]],
  [`${TWICE} after a Timeout error. Only one…key.`, [commit(1, JOB, 7, undefined, TIMEOUT), commit(2, JOB, 8, 'k')]],
  [
    `${TWICE} after a Timeout error and a restart.…different keys.`,
    [commit(1, JOB, 2, 'k', TIMEOUT), down(CLIENT, 4, 5), commit(2, JOB, 8, 'l')],
  ],
])('no job is in the log twice %#: %s', (expected, trace, parameters) => {
  expect(formatHarm(noDuplicates.findHarm(run([ask(JOB, 1), ...trace], parameters)))).toEqual(outline(expected));
});

it('marks both sends of a duplicate, and notes a repeated request', () => {
  const trace = [ask(JOB_2, 0), ask(JOB, 1), commit(1, JOB, 2), ask(JOB, 7), commit(2, JOB, 8)];
  const marks = [1, 2].map((index) => ({ text: `took effect: entry ${index}`, isMarked: true }));
  expect(noDuplicates.findHarm(run(trace))).toMatchObject({
    causeMicros: 8_000_000,
    subject: 'job 1',
    processes: [CLIENT],
    related: { names: [], fromMicros: 1_000_000 },
    notes: [...marks, { text: 'took effect' }, { text: 'took effect' }, { text: 'same id after restart' }],
  });
});

const ANSWERED = '20: Client 1 answered a read with';
const STALE = `${ANSWERED} x=1, but x=2 (entry 2) was already confirmed.`;
const CONSISTENT = { consistent: true };

it.each<[string, number | null, number, Trace]>([
  ['passes', 2, 10, [ask({ id: 9, op: 'read' }, 7), answer({ id: 9, op: 'read' }, 8, 2)]],
  ['passes', 1, 5.5, [ask({ id: 9, op: 'write' }, 7)]],
  ['passes', null, 2.5, []],
  [`${ANSWERED} x=7,…committed in any log.`, 7, 10, [commit(3, { id: 7, op: 'write' }, 20)]],
  [`${ANSWERED} no value, but x=1 (entry 1) was already confirmed. None…returned….`, null, 4, [send(READ, 11)]],
  [`${STALE} Server 1 didn’t…quorum…own copy.`, 1, 10, [send(READ, 11, ok(1))]],
  [`${STALE} Server 1 had no quorum…own copy.`, 1, 10, [noQuorum(9, 30), send(READ, 11, ok(1))]],
  [`${STALE} An older write….`, 1, 10, [send(READ, 11, ok(1), CONSISTENT)]],
])('with x=1 confirmed at 3 s and x=2 at 6 s, read %#: %s', (expected, value, start, trace) => {
  const writes = [commit(1, WRITE, 1), answer(WRITE, 3), commit(2, WRITE_2, 4), answer(WRITE_2, 6)];
  const harm = readsAreFresh.findHarm(run([...writes, ask(READ, start), ...trace, answer(READ, 20, value)]));
  expect(formatHarm(harm)).toEqual(outline(expected));
});

const UNANSWERED = 'Client 1…answered job 1…25 s';
const ASKED = ask(JOB, 5);
const sleep = (second: number, name = 'sleep') => own('programCalled', second, { id: 0, name, args: [99.6], line: 7 });
const refusals = (...seconds: number[]) => seconds.flatMap((second) => send(JOB, second, REFUSAL));

it.each<[string, Trace, number?]>([
  ['passes', [ask(JOB, 25), answer(JOB, 50)]],
  ['25: Client 1 …taken…request…25 s.', [ask(JOB, 25.001)]],
  ['34: Client 1 …taken…request…25 s.', [ASKED, answer(JOB, 9)], 2],
  ['35: Client 1…answered a read…25 s.', [ASKED, answer(JOB, 9), ask(READ, 10)], 2],
  [`30: ${UNANSWERED}.`, [ASKED, sleep(6, 'log'), answer(JOB, 30.001), sleep(31)]],
  [`30: ${UNANSWERED}.`, [ASKED, sleep(6), down(CLIENT, 10, 15), ask(JOB, 15), answer(JOB, 35)]],
  [`30: ${UNANSWERED}.`, [ASKED, noQuorum(1, 4), down('server-1', 10, 20), noQuorum(30, 40)]],
  [`33: ${UNANSWERED}…3 s without a quorum.`, [ASKED, noQuorum(1, 8)]],
  [`55: ${UNANSWERED}…25 s without a quorum.`, [ASKED, noQuorum(10, 15), noQuorum(34, 54)]],
  ['passes', [ASKED, noQuorum(10, 80)], 2],
  [`30: ${UNANSWERED}.…waiting for sleep(100) in line 7.`, [ASKED, sleep(6), down('server-1', 10, 20)]],
  [`30: ${UNANSWERED}.…waiting for server 1, which was not running.`, [ASKED, down('server-1', 1, 9), send(JOB, 6)]],
  [
    `32: ${UNANSWERED}…2 s without a quorum.…waiting for server 1, which was outside the quorum.`,
    [ASKED, noQuorum(5, 7), send(JOB, 6)],
  ],
  [`30: ${UNANSWERED}. After 2…waiting for server 1.`, [ASKED, refusals(6), send(JOB, 30)]],
  [
    `30: ${UNANSWERED}.…last 3…server 1.`,
    [ASKED, refusals(5), send(JOB, 6, REFUSAL, {}, 'server-2'), refusals(7, 8, 9)],
  ],
  [`30: ${UNANSWERED}. After 3…waiting for app.next in line 7.`, [ASKED, refusals(7, 8, 9), sleep(11, 'app.next')]],
])('an answer comes in time %#: %s', (expected, trace, operationCount = 1) => {
  expect(formatHarm(answeredInTime.findHarm(run(trace, { operationCount })))).toEqual(outline(expected));
});

it('reports the client whose time is up first', () => {
  const harm = answeredInTime.findHarm(run([ASKED, sleep(6)], {}, { 'client-2': {} }));
  expect(harm).toEqual({
    atMicros: 25_000_000,
    sentence: outline('Client 2 …taken…request…25 s.'),
    extent: expect.stringContaining('rest of the run'),
    processes: ['client-2'],
  });
});

it('shows the open call of a wait, and only the quorum losses within it', () => {
  const trace = [noQuorum(1, 5), ASKED, sleep(6), noQuorum(10, 15), noQuorum(50, 60)];
  expect(answeredInTime.findHarm(run(trace))).toMatchObject({
    notes: [{ text: outline('…limit'), isMarked: true }],
    events: [{ text: 'cluster loses its quorum' }, { text: 'quorum is back' }],
    related: { names: ['sleep'], fromMicros: 5_000_000 },
  });
});

it.each<[string | undefined, typeof describeKeys, Trace]>([
  [undefined, describeKeys, [commit(1, JOB, 2, 'k')]],
  ['Idempotency key', describeKeys, [commit(1, JOB, 2, 'k'), commit(2, JOB, 8, 'k')]],
  [undefined, describeReads, [ask(READ, 1), send(READ, 2, ok(1))]],
  ['Linearizable read', describeReads, [ask(READ, 1), send(READ, 2, ok(1), CONSISTENT)]],
])('a pattern is named “%s”', (name, getPattern, trace) => {
  expect(getPattern(run(trace)).name).toBe(name);
});

it('gives a late answer’s whole wait', () => {
  expect(answeredInTime.findHarm(run([ask(JOB, 1), answer(JOB, 41)]))?.extent).toMatch(/ 40(\.0)?\ss/);
});
