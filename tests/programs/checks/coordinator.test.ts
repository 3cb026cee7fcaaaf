import { expect, it } from 'vitest';
import type { LeaderElection } from '#worlds/leader-election/model/types.ts';
import { assignedOnce, assignedWithin } from '#worlds/leader-election/teaching/program/checks.ts';
import {
  describeFencing,
  describeLease,
  describeRecovery,
  describeRenewal,
  describeStepDown,
} from '#worlds/leader-election/teaching/program/patterns.ts';
import { outline } from './outline.ts';
import { entry, formatHarm, type Trace, toRun } from './trace.ts';

const [A, B, LOCK] = ['coordinator-1', 'coordinator-2', 'lock-service'];
const run = (trace: Trace) => toRun<LeaderElection>(trace, {}, { coordinators: 2 });

const on = (address: string, kind: string, second: number, data = {}) => entry(kind, second, data, address);
const grant = (holder: string, second: number) => entry('leaseGranted', second, { holder });
const expire = (holder: string, second: number) => entry('leaseExpired', second, { holder });
const release = (holder: string, second: number) => entry('leaseReleased', second, { holder });
const add = (second: number, jobId = 1) => entry('jobAdded', second, { jobId });
const call = (name: string, second: number) => on(A, 'programCalled', second, { id: second, name, line: 7 });
const timeOut = (second: number, subject = 'job 1') =>
  on(A, 'programResumed', second, { subject, error: { name: 'Timeout' } });

/** It gets the job 2 s before its write arrives, and sends that 1 s before. */
const write = (from: string, second: number, jobId = 1) => [
  on(from, 'programResumed', second - 2, { name: 'jobs.next', subject: `job ${jobId}` }),
  on(from, 'programCalled', second - 1, { name: 'storage.write', subject: `job ${jobId}` }),
  entry('writeAccepted', second, { from, jobId }),
];

it('passes one write for each job', () => {
  expect(assignedOnce.findHarm(run([write(A, 10), write(B, 20, 2)]))).toBeUndefined();
});

const BOTH = 'by coordinators 1 and 2.';

it.each<[string, string, Trace]>([
  [`${BOTH} Neither held a lease.`, B, [grant(A, 11)]],
  [`${BOTH} Coordinator 2 didn’t…lease.`, B, [grant(A, 1), expire(A, 7), grant(A, 15)]],
  [`${BOTH} Coordinator 1 didn’t…lease.`, B, [release(A, 5), grant(B, 17)]],
  [BOTH, B, [grant(A, 1), expire(A, 11), grant(B, 17)]],
  [BOTH, B, [grant(A, 1), expire(A, 2), grant(A, 3), expire(B, 4), grant(B, 17)]],
  [`${BOTH} Coordinator 2 got the job at 18.0 s, before…latest lease.`, B, [grant(A, 1), grant(B, 18)]],
  [
    `${BOTH} Coordinator 2’s write arrived 15.0 s after its lease expired.`,
    B,
    [grant(B, 1), expire(B, 5), grant(A, 6)],
  ],
  [
    'first by coordinator 1, 3.0 s after its lease was released, and now by the new leader.',
    B,
    [grant(A, 1), release(A, 7), grant(B, 8)],
  ],
  ['by coordinator 1. Coordinator 1 didn’t…lease.', A, []],
  ['by coordinator 1.…timed out…worked.', A, [grant(A, 1), timeOut(15)]],
  ['by coordinator 1.', A, [grant(A, 1), expire(A, 7), grant(A, 12), timeOut(15, 'job 2'), timeOut(21)]],
])('a job is assigned twice %#, %s', (expected, secondWriter, trace) => {
  const harm = assignedOnce.findHarm(run([...trace, write(A, 10), write(secondWriter, 20)]));
  expect(formatHarm(harm)).toEqual(outline(`20: Job 1 is assigned twice, ${expected}`));
});

it.each([
  [7, 9],
  [11, 19],
])('if the first lease expires at %i s, the harmful call is the one at %i s', (expiry, cause) => {
  const others = [write(A, 3, 2), write(B, 20.5, 3), write(B, 30)];
  const trace = [grant(A, 2), expire(A, expiry), grant(B, 12), write(A, 10), write(B, 20), ...others];
  expect(assignedOnce.findHarm(run(trace))).toMatchObject({
    causeMicros: cause * 1_000_000,
    subject: 'job 1',
    processes: [A, B],
    related: { names: ['lock.acquire', 'lock.renew', 'lock.release'], fromMicros: 2_000_000 },
    events: [{ text: 'lease expired' }, { process: A, text: 'job 1 assigned' }, { process: B }],
  });
});

it.each<[string, Trace, number | undefined]>([
  ['a write at the limit', [add(5), write(A, 30)], undefined],
  ['a later write', [add(5), write(A, 30.001)], 30_000_000],
  ['only another job’s write', [add(5), add(6, 2), write(A, 10)], 31_000_000],
  ['a job whose time is not up', [add(75)], undefined],
])('a limit of 25 s, with %s', (_, trace, expected) => {
  expect(assignedWithin(25).findHarm(run(trace))?.atMicros).toBe(expected);
});

const findWait = (trace: Trace) => assignedWithin(25).findHarm(run([add(5), ...trace]))!;

it.each<[string, Trace]>([
  ['Nobody…lease….', [grant(A, 31)]],
  ['Coordinator 1 has held the lease for 28.0 s.', [grant(A, 2), on(A, 'paused', 3), on(A, 'resumed', 4)]],
  ['Coordinator 1 is down, but still holds the lease.', [grant(A, 2), on(A, 'crashed', 30), on(A, 'restarted', 31)]],
  ['The lease has been free for 20.0 s.', [release(A, 10), entry('campaigned', 9), entry('campaigned', 30)]],
  [
    'The lease has been free for 20.0 s, and nobody has asked for it.',
    [entry('campaigned', 9), expire(A, 10), entry('campaigned', 31)],
  ],
  ['The lock service is down.', [on(LOCK, 'crashed', 3), on('storage', 'paused', 3)]],
  ['Storage is frozen.', [on(LOCK, 'crashed', 3), on(LOCK, 'restarted', 4), on('storage', 'paused', 3)]],
])('a wait is explained: %s', (expected, trace) => {
  expect(findWait(trace).sentence).toEqual(outline(`Job 1…assigned after 25 s. ${expected}`));
});

const IDLE = 'has no call…';
const cut = (from: string, to: string, second: number) => entry('linkCut', second, { id: second, from, to });
const drop = (kind: string, from: string, to: string) => on(to, 'messageDropped', 9, { from, message: { kind } });
const delay = (kind: string) => [
  on(A, 'messageSent', 8, { message: { kind } }),
  entry('messageDelayed', 9, { messageId: 2, byMicros: 4_000_000 }),
];

it.each<[string, Trace]>([
  ['waits for a timer (line 7) and jobs.next (line 7)', [call('sleep', 1), call('sleep', 2), call('jobs.next', 30)]],
  ['waits for a timer (line 7)', [call('sleep', 1), on(B, 'crashed', 2), on(A, 'crashed', 31)]],
  [IDLE, [call('log', 1), call('sleep', 2), on(A, 'programResumed', 3, { id: 2 }), call('sleep', 31)]],
  [IDLE, [call('sleep', 2), on(A, 'crashed', 2), on(A, 'restarted', 7)]],
  ['waits for a timer (line 7)', [on(A, 'crashed', 2), on(A, 'restarted', 7), call('sleep', 8)]],
  [`link to lock…cut; ${IDLE}`, [cut(LOCK, A, 6)]],
  [IDLE, [on(A, 'messageSent', 7, { message: { kind: 'renew' } }), delay('write')]],
  ['still frozen', [on(A, 'paused', 2)]],
  [`lease expired; lease expired; ${IDLE}`, [expire(A, 1), expire(A, 5), expire(A, 30), expire(A, 31)]],
  [`link to lock…cut; link restored; ${IDLE}`, [cut(A, LOCK, 6), cut(B, LOCK, 7), entry('linkMended', 8, { id: 6 })]],
  [IDLE, [cut(A, 'storage', 7), entry('linkMended', 8, { id: 99 })]],
  [`write lost; write’s reply lost; ${IDLE}`, [drop('write', A, 'storage'), drop('written', 'storage', A)]],
  [`write delayed 4 s; ${IDLE}`, [delay('write')]],
  [IDLE, [delay('renew'), drop('renewed', LOCK, A)]],
])('a wait’s evidence %# is: %s', (expected, trace) => {
  const events = findWait(trace).events!.filter(({ process }) => process === A);
  expect(events.map(({ text }) => text).join('; ')).toEqual(outline(expected));
});

const renew = (holder: string, second: number) => entry('leaseRenewed', second, { holder });
const accept = (token: number) => entry('writeAccepted', 1, { token });

const exitAfterTimeout = (error: string) => [
  on(A, 'programResumed', 3, { error: { name: 'Timeout' } }),
  on(A, 'programExited', 3, { error }),
];

it.each<[string | undefined, typeof describeLease, Trace]>([
  ['Leader election with a lease', describeLease, [grant(A, 1), release(A, 2), grant(B, 3)]],
  ['Distributed lock with a lease', describeLease, [grant(A, 1), release(A, 2)]],
  ['Lease renewal (keep-alive)', describeRenewal, [add(2), renew(A, 5), write(A, 9)]],
  [undefined, describeRenewal, [renew(A, 1), add(2), grant(A, 3), renew(B, 5), write(A, 9), renew(A, 10)]],
  ['Stepping down', describeStepDown, [on(A, 'assignmentPrepared', 1), expire(A, 2), on(B, 'assignmentPrepared', 3)]],
  [undefined, describeStepDown, [expire(A, 2), on(A, 'assignmentPrepared', 3)]],
  [undefined, describeStepDown, []],
  ['Fencing token', describeFencing, [accept(0), entry('writeRefused', 2, { from: A })]],
  ['Fencing token', describeFencing, [accept(1)]],
  [undefined, describeFencing, [accept(1), accept(0)]],
  [undefined, describeRecovery, []],
  ['Election loop', describeRecovery, [grant(B, 1), on(B, 'programExited', 2), grant(A, 3), grant(A, 4)]],
  [undefined, describeRecovery, [on(A, 'programExited', 1), grant(A, 2)]],
  [undefined, describeStepDown, [grant(A, 1), expire(A, 2), exitAfterTimeout('Timeout: No answer.')]],
  [undefined, describeRecovery, [grant(A, 1), exitAfterTimeout('Timeout: No answer.')]],
  ['Exit and restart (crash-only)', describeRecovery, [grant(A, 1), exitAfterTimeout('exit(1)')]],
  ['Exit and restart (crash-only)', describeRecovery, [grant(A, 1), on(A, 'programExited', 2)]],
])('pattern %# is named “%s”', (name, getPattern, trace) => {
  expect(getPattern(run(trace)).name).toBe(name);
});

it('gives a late job’s whole wait', () => {
  expect(findWait([write(A, 65)]).extent).toMatch(/ 60(\.0)?\ss/);
});
