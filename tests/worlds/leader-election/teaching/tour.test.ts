import { expect, test } from 'vitest';
import { getProcess, getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { migrateBeatId } from '#engine/simulation/scenarios/migrations/tourBeats.ts';
import { BROKER } from '#worlds/common/model/addresses.ts';
import { LOCK_SERVICE, STORAGE } from '#worlds/leader-election/model/protocol/addresses.ts';
import type { LeaderElection } from '#worlds/leader-election/model/types.ts';
import { tour } from '#worlds/leader-election/teaching/tour/tour.ts';
import { type Evidence, testTour } from '../../../support/tours.ts';

type Run = Evidence<LeaderElection>;

const C1 = 'coordinator-1';
const C2 = 'coordinator-2';

const getCoordinator = ({ view }: Run, address: string) => getProcess(view, 'coordinator', address)!;
const getActing = ({ view }: Run) =>
  getProcesses(view, 'coordinator')
    .filter(({ status, data }) => status === 'up' && data?.isLeading)
    .map(({ address }) => address);
const getAssigners = (run: Run, id: number) =>
  run.all('writeAccepted').flatMap(({ data }) => (data.jobId === id ? [data.from] : []));
const getGrants = (run: Run) => run.all('leaseGranted').map(({ data }) => data);
const getInFlight = ({ view }: Run) => view.inFlight().map(({ message }) => message);
const getHighestToken = ({ view }: Run) => getProcess(view, STORAGE)!.data!.highestToken;
const getDelivered = (run: Run, kind: string) =>
  run.all('messageDelivered').filter(({ data }) => data.message.kind === kind);
const getTokens = ({ text }: Run) => text.match(/\b\d\d\b/g)!.map(Number);

const expectAboutToWrite = (id: number) => (run: Run) => {
  expect([getActing(run), run.all('leadershipEnded')]).toEqual([[C1], []]);
  expect(getCoordinator(run, C1).data!.round).toMatchObject({ assignments: [{ jobId: id }], checking: undefined });
};

const expectReplaced = (id: number) => (run: Run) => {
  expect(getCoordinator(run, C1).status).toBe('paused');
  expect([getActing(run), getAssigners(run, id)]).toEqual([[C2], [C2]]);
  expect(run.drawn().join()).not.toMatch(/thinks|again|refus/);
};

testTour<LeaderElection>(tour, {
  leader: { ask: (run) => expect(getActing(run)).toEqual([C1]) },
  crash: {
    ask: (run) => expect(getAssigners(run, 1)).toEqual([C1]),
    result(run) {
      expect([getActing(run), run.inBeat('writeAccepted')]).toEqual([[], []]);
      expect(getProcess(run.view, BROKER)!.data!.waiting).toHaveLength(6);
    },
  },
  heartbeats: {
    result(run) {
      expect(getActing(run)).toEqual([C1]);
      expect(getInFlight(run)).toMatchObject([{ kind: 'heartbeat' }]);
      const timer = getCoordinator(run, C2).timers.find(({ name }) => name === 'suspicion')!;
      expect(timer.startedMicros).toBe(getDelivered(run, 'heartbeat').at(-1)!.atMicros);
    },
  },
  'split-brain': {
    ask: (run) => expect([C1, C2].map((one) => getCoordinator(run, one).status)).toEqual(['up', 'up']),
    result(run) {
      expect(getActing(run)).toEqual([C1, C2]);
      expect(run.all('leaderSuspected')).toMatchObject([{ address: C2, data: { who: C1 } }]);
    },
    outcome: (run) => ['Nobody', `Only C${getActing(run)[0]?.at(-1)}`, 'Both'][getActing(run).length]!,
  },
  twice: { result: (run) => expect(getAssigners(run, 1).toSorted()).toEqual([C1, C2]) },
  lock: {
    result(run) {
      expect(run.all('campaigned').map(({ address }) => address)).toEqual([C1, C2]);
      expect(getActing(run)).toEqual([C1]);
      expect(run.drawn().join()).not.toMatch(/lease|token/);
    },
  },
  stuck: {
    result(run) {
      expect([getActing(run), getGrants(run)]).toMatchObject([[], [{ holder: C1 }]]);
      expect(getInFlight(run)).toMatchObject([{ kind: 'denied' }]);
      expect(run.drawn().join()).not.toMatch(/lease|renew|left/);
    },
  },
  lease: {
    result(run) {
      const { renewedMicros, expiryMicros } = getProcess(run.view, LOCK_SERVICE)!.data!.grant!;
      expect(run.text).toContain(`${(expiryMicros - renewedMicros) / 1e6} s`);
      expect(run.all('leaseRenewed').length).toBeGreaterThan(1);
      expect(getInFlight(run).map(({ kind }) => kind)).toContain('renew');
    },
  },
  expiry: {
    result(run) {
      expect([getActing(run), getGrants(run)]).toMatchObject([[C2], [{ holder: C1 }, { holder: C2 }]]);
      expect(run.inBeat('leaseExpired')).toHaveLength(1);
    },
  },
  freeze: { ask: expectAboutToWrite(1) },
  wake: {
    ask(run) {
      expectReplaced(1)(run);
      expect(run.view.parameters.leaderStopsAtDeadline).toBe(true);
    },
    result(run) {
      const [write, stepDown] = [run.inBeat('assignmentPrepared')[0]!, run.inBeat('leadershipEnded')[0]!];
      expect(stepDown).toMatchObject({ address: C1, data: { because: 'deadline' } });
      expect(write.id).toBeLessThan(stepDown.id);
      expect(getAssigners(run, 1)).toEqual([C2, C1]);
    },
    outcome: (run) => (run.inBeat('assignmentPrepared').length === 1 ? 'It’s sent' : 'It’s dropped'),
  },
  'choose-lease': {
    trial(run) {
      const [crash] = run.all('crashed');
      const takeover = run.all('leadershipBegan').find(({ address }) => address === C2)!;
      expect(getGrants(run).map(({ holder }) => holder)).toEqual([C1, C2]);
      if (crash === undefined) {
        expect(getAssigners(run, Number(/job (\d+)/.exec(run.text)![1])).toSorted()).toEqual([C1, C2]);
        expect(run.all('leaseExpired')[0]!.id).toBeLessThan(run.all('resumed')[0]!.id);
        expect(run.drawn().join()).toMatch(/again/);
        return false;
      }
      const failoverMs = (takeover.atMicros - crash.atMicros) / 1_000;
      const waiting = getProcess(run.view, BROKER)!.data!.waiting.length;
      expect(failoverMs).toBeGreaterThan(0);
      if (failoverMs > 10_000) expect(run.text).toContain(`${waiting} jobs`);
      else expect(waiting).toBeLessThan(3);
      return failoverMs <= 10_000;
    },
  },
  check: {
    result: (run) => expect(getInFlight(run).find(({ kind }) => kind === 'checked')).toMatchObject({ holds: true }),
  },
  'check-then-write': {
    ask: expectReplaced(1),
    result(run) {
      const answers = getDelivered(run, 'checked').filter(({ address }) => address === C1);
      expect(answers).toMatchObject([{ data: { message: { holds: true } } }]);
      expect(answers[0]!.id).toBeLessThan(run.all('paused')[0]!.id);
      expect(getAssigners(run, 1)).toEqual([C2, C1]);
    },
    outcome: (run) => (getAssigners(run, 1).length === 2 ? 'No' : 'Yes'),
  },
  token: {
    result(run) {
      const [token] = getTokens(run);
      expect(getGrants(run)).toMatchObject([{ holder: C1, token }]);
      expect(getInFlight(run).find(({ kind }) => kind === 'write')).toMatchObject({ token });
    },
  },
  fence: {
    ask(run) {
      expectAboutToWrite(2)(run);
      expect(getHighestToken(run)).toBe(getGrants(run)[0]!.token);
    },
  },
  refused: {
    ask(run) {
      expectReplaced(2)(run);
      expect([getHighestToken(run)]).toEqual(getTokens(run));
    },
    result(run) {
      const [token, highestToken] = getTokens(run);
      expect(run.all('writeRefused')).toMatchObject([{ data: { from: C1, jobId: 2, token, highestToken } }]);
      expect(getAssigners(run, 2)).toEqual([C2]);
    },
  },
  'old-leader-first': {
    ask: (run) => expect([getActing(run), getAssigners(run, 2)]).toEqual([[C2], []]),
    result(run) {
      expect([getHighestToken(run)]).toEqual(getTokens(run));
      expect(getGrants(run).at(-1)!.token).toBeGreaterThan(getHighestToken(run));
      expect(run.view.parameters.storageChecksTokens).toBe(true);
      expect(getAssigners(run, 2)).toEqual([C1]);
    },
    outcome: (run) => (getAssigners(run, 2).includes(C1) ? 'Accepts it' : 'Refuses it'),
  },
  idempotent: {
    result(run) {
      expect(getAssigners(run, 2)).toEqual([C1, C2]);
      expect(run.all('effectApplied').map(({ data }) => data.itemId)).toEqual([1, 2]);
      expect(run.all('duplicateRecognised')).toMatchObject([{ data: { itemId: 2 } }]);
      expect(run.drawn().join()).toMatch(/1 ignored/);
    },
  },
  'lock-service': {
    ask: (run) => expect(getActing(run)).toEqual([C1]),
    result(run) {
      expect(run.all('crashed')).toMatchObject([{ address: LOCK_SERVICE }]);
      expect(getActing(run)).toEqual([]);
      expect(getProcess(run.view, BROKER)!.data!.waiting.length).toBeGreaterThan(2);
    },
    outcome: (run) => (getActing(run).length === 0 ? 'Nobody' : `Only C${getActing(run)[0]!.at(-1)}`),
  },
  checks: { result: (run) => expect([1, 2, 3].map((id) => getAssigners(run, id))).toEqual([[C1], [C1], [C1]]) },
});

test('still has every beat id of 1.11.0', () => {
  const released = `leader crash heartbeats cut split-brain twice lock stuck lease expiry failover freeze wake check
    freeze-again check-then-write token fence refused old-leader-first idempotent at-work checks end`.split(/\s+/);
  const opened = released.map((id) => migrateBeatId('leader-election', id));
  expect(tour.beats.map(({ id }) => id)).toEqual(expect.arrayContaining(opened));
});
