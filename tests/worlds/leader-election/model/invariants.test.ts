import { describe, expect, it } from 'vitest';
import type { TraceEntry, WorldView } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { leaderElectionCheckers } from '#worlds/leader-election/model/invariants/index.ts';
import { ElectionRun } from '../../../support/electionRun.ts';

const BOUND = { someoneLeadsWithinMs: 8_000 };
const noFencing = { storageChecksTokens: false };

/** The leader is paused in the middle of a round, and resumes after another has taken over. */
const zombie: readonly ScenarioEntry[] = [
  { atMs: 3_250, do: 'pause', target: 'leader' },
  { atMs: 11_250, do: 'resume', target: 'coordinator-1' },
];

const restartStorage: readonly ScenarioEntry[] = [
  { atMs: 11_300, do: 'crash', target: 'storage' },
  { atMs: 11_350, do: 'restart', target: 'storage' },
];

/** Coordinator 1, which leads, is cut off from all but storage and workers. */
const cutOff: readonly ScenarioEntry[] = [
  {
    atMs: 3_000,
    do: 'partition',
    id: 'split',
    sides: [['coordinator-1'], ['coordinator-2', 'coordinator-3', 'lock-service']],
  },
];

const cutFromService = (atMs: number, bothWays: boolean): ScenarioEntry => ({
  ...{ atMs, do: 'cut', from: 'lock-service', to: 'coordinator-1', bothWays },
});

const began = (run: ElectionRun, nth: number) => run.entries('leadershipBegan')[nth]!;
const granted = (run: ElectionRun, nth: number) => run.entries('leaseGranted')[nth]!;

describe('atMostOneLeader', () => {
  it('holds when a leader crashes, or is cut off and steps down in time', () => {
    const script = [{ atMs: 3_000, do: 'crash', target: 'leader' }];
    for (const faults of [script, cutOff]) {
      const run = new ElectionRun({}, faults).runUntil(20_000);
      expect(run.entries('leadershipBegan')).toHaveLength(2);
      expect(run.verdict('atMostOneLeader').kind).toBe('kept');
    }
  });

  it('is violated when the next leader starts, if the old one ignores its deadline', () => {
    const run = new ElectionRun({ leaderStopsAtDeadline: false }, cutOff);
    run.runUntil(20_000);
    const second = began(run, 1);
    expect(run.verdict('atMostOneLeader')).toMatchObject({
      kind: 'broken',
      atMicros: second.atMicros,
      because: `Coordinator 1 (token 33) and ${second.address.replace('-', ' ')} (token 34) act as leaders at the same time.`,
    });
  });

  it('is violated by two leaders even if there is nothing to write', () => {
    const run = new ElectionRun({ leaderStopsAtDeadline: false, arrivalRatePerSecond: 0 }, cutOff).runUntil(8_000);
    const second = began(run, 1).atMicros;
    expect(run.verdict('atMostOneLeader')).toMatchObject({ kind: 'broken', atMicros: second });
    const onTheInstant = new ElectionRun({ leaderStopsAtDeadline: false, arrivalRatePerSecond: 0 }, cutOff);
    expect(onTheInstant.runUntil(second / 1_000).verdict('atMostOneLeader').kind).toBe('kept');
  });

  it('is violated by a clock that is too slow for the lease', () => {
    const skewed = (ratePpm: number) =>
      new ElectionRun({}, [
        { atMs: 0, do: 'skew', target: 'coordinator-1', ratePpm },
        cutFromService(2_000, true),
      ]).runUntil(14_000);
    expect(skewed(300_000).verdict('atMostOneLeader').kind).toBe('broken');
    expect(skewed(800_000).verdict('atMostOneLeader').kind).toBe('kept');
  });

  it('ignores a paused leader until it resumes and writes', () => {
    const run = new ElectionRun({}, zombie).runUntil(11_249);
    expect(run.entries('leadershipBegan')).toHaveLength(2);
    expect(run.verdict('atMostOneLeader').kind).toBe('kept');
    run.runUntil(11_250);
    expect(run.verdict('atMostOneLeader')).toMatchObject({ kind: 'broken', atMicros: 11_250_000 });
  });

  it('holds if a leader resumes with nothing to write and steps down immediately', () => {
    const run = new ElectionRun({ arrivalRatePerSecond: 0 }, zombie).runUntil(20_000);
    expect(run.entries('leadershipEnded').map(({ atMicros }) => atMicros)).toEqual([11_250_000]);
    expect(run.verdict('atMostOneLeader').kind).toBe('kept');
    expect(run.verdict('leaderKnowsItLeads').kind).toBe('kept');
  });

  it('is violated in a partition if silence is treated as a crash', () => {
    const cut = ['coordinator-2', 'coordinator-3'].map((to) => ({
      ...{ atMs: 4_000, do: 'cut', from: 'coordinator-1', to, bothWays: true },
    }));
    const naive = new ElectionRun({ strategy: 'heartbeat' }, cut).runUntil(14_000);
    for (const promise of ['atMostOneLeader', 'leaderKnowsItLeads']) {
      expect(naive.verdict(promise)).toMatchObject({ kind: 'broken', atMicros: began(naive, 1).atMicros });
    }
  });
});

describe('leaderKnowsItLeads', () => {
  it('is violated once the lock service grants the lease to another, before that one knows', () => {
    const run = new ElectionRun({ leaderStopsAtDeadline: false }, cutOff).runUntil(20_000);
    const grant = granted(run, 1);
    const verdict = run.verdict('leaderKnowsItLeads');
    expect(verdict).toMatchObject({ kind: 'broken', atMicros: grant.atMicros });
    expect(verdict).toMatchObject({
      because: expect.stringContaining(`clock of ${String(grant.data.holder).replace('-', ' ')}`),
    });
    expect(began(run, 1).atMicros).toBeGreaterThan(grant.atMicros);
  });

  it('counts a grant only once it is on disk', () => {
    const slowDisk = { leaderStopsAtDeadline: false, lockServiceDiskSyncMs: 80, arrivalRatePerSecond: 0 };
    for (const seed of [1, 2, 3, 4]) {
      const run = new ElectionRun(slowDisk, cutOff, seed).runUntil(16_000);
      expect(run.verdict('leaderKnowsItLeads')).toMatchObject({ kind: 'broken', atMicros: granted(run, 1).atMicros });
    }
  });

  it('names the lock service’s clock if the service judged the expiry', () => {
    const run = new ElectionRun({ leaderStopsAtDeadline: false, expiryJudgedBy: 'service' }, cutOff).runUntil(20_000);
    expect(run.verdict('leaderKnowsItLeads')).toMatchObject({
      because: expect.stringContaining('clock of the lock service'),
    });
  });

  it('holds if an isolated standby considers the lease expired but cannot acquire it', () => {
    const cut = ['coordinator-2', 'coordinator-3'].map((to) => ({
      ...{ atMs: 2_000, do: 'cut', from: 'lock-service', to, bothWays: true },
    }));
    const run = new ElectionRun({}, cut).runUntil(30_000);
    expect(run.entries('leaseExpired').length).toBeGreaterThan(0);
    expect(run.verdict('leaderKnowsItLeads').kind).toBe('kept');
  });
});

describe('noStaleWriteAccepted', () => {
  it('holds with fencing: the zombie’s write arrives and is refused', () => {
    const run = new ElectionRun({}, zombie).runUntil(20_000);
    expect(run.entries('writeRefused')).toHaveLength(1);
    expect(run.verdict('noStaleWriteAccepted').kind).toBe('kept');
  });

  it('is violated without fencing, and names the job, the writer and both tokens', () => {
    const run = new ElectionRun(noFencing, zombie).runUntil(20_000);
    const late = run.entries('writeAccepted').find(({ data, atMicros }) => data.token === 33 && atMicros > 11_250_000)!;
    expect(run.verdict('noStaleWriteAccepted')).toEqual({
      kind: 'broken',
      atMicros: late.atMicros,
      entryId: late.causeId,
      because: `Storage accepted job ${late.data.jobId} from coordinator 1 with fencing token 33 after it had accepted token 34.`,
    });
  });

  it('is violated if storage forgets the highest token on restart, and holds otherwise', () => {
    const script = [...zombie, ...restartStorage];
    expect(new ElectionRun({}, script).runUntil(20_000).verdict('noStaleWriteAccepted').kind).toBe('kept');
    const forgetful = new ElectionRun({ storageRemembersToken: false }, script).runUntil(20_000);
    expect(forgetful.verdict('noStaleWriteAccepted').kind).toBe('broken');
  });

  it('remembers the writes accepted before storage’s disk was wiped', () => {
    const wiped = [
      ...zombie,
      restartStorage[0]!,
      { atMs: 11_310, do: 'wipeDisk', target: 'storage' },
      restartStorage[1]!,
    ];
    expect(new ElectionRun({}, wiped).runUntil(20_000).verdict('noStaleWriteAccepted').kind).toBe('broken');
  });

  it('is violated if tokens do not rise', () => {
    const run = new ElectionRun({ tokenRisesAtGrant: false }, zombie).runUntil(20_000);
    expect(run.verdict('noStaleWriteAccepted')).toMatchObject({
      kind: 'broken',
      because: expect.stringContaining('with the same token'),
    });
  });

  it('is violated if the leader checks before writing instead of fencing', () => {
    const asking = { ...noFencing, leaderChecksBeforeWrite: true };
    const run = new ElectionRun(asking, [{ ...zombie[0]!, atMs: 3_650 }, zombie[1]!]).runUntil(20_000);
    expect(run.verdict('noStaleWriteAccepted').kind).toBe('broken');
  });
});

describe('eachJobTakesEffectOnce', () => {
  it('is violated by an accepted stale write, and holds if it is refused', () => {
    const late = new ElectionRun(noFencing, zombie).runUntil(20_000);
    expect(late.verdict('eachJobTakesEffectOnce').kind).toBe('broken');
    expect(new ElectionRun({}, zombie).runUntil(20_000).verdict('eachJobTakesEffectOnce').kind).toBe('kept');
  });
});

describe('noJobLost', () => {
  it('holds while the job is on the board, in storage, with a worker that crashes, or in the result store', () => {
    const script = [
      { atMs: 3_000, do: 'crash', target: 'leader' },
      ...['broker', 'storage', 'worker-1', 'worker-2', 'result-store'].flatMap((target, k) => [
        { atMs: 10_000 + 700 * k, do: 'crash', target },
        { atMs: 10_300 + 700 * k, do: 'restart', target },
      ]),
    ];
    const run = new ElectionRun({ arrivalRatePerSecond: 2 }, script);
    for (let ms = 0; ms < 30_000; ms += 100)
      expect(run.runUntil(ms).verdict('noJobLost').kind, `at ${ms}`).toBe('kept');
    expect(run.metric('completions')).toBeGreaterThan(30);
  });

  const boardLoses = (atMs: number): readonly ScenarioEntry[] => [
    { atMs, do: 'crash', target: 'broker' },
    { atMs: atMs + 10, do: 'wipeDisk', target: 'broker' },
    { atMs: atMs + 20, do: 'restart', target: 'broker' },
  ];

  it('is violated when the board’s disk is wiped and no other process has the job', () => {
    const all = ['coordinator-1', 'coordinator-2', 'coordinator-3'].map((target) => ({
      atMs: 3_100,
      do: 'crash',
      target,
    }));
    const run = new ElectionRun({}, [...all, ...boardLoses(8_000)]);
    expect(run.runUntil(8_009).verdict('noJobLost').kind).toBe('kept');
    const assigned = run.entries('writeAccepted').map(({ data }) => data.jobId);
    const waiting = run.entries('jobAdded').filter(({ data }) => !assigned.includes(data.jobId));
    expect(run.runUntil(8_011).verdict('noJobLost')).toMatchObject({
      kind: 'broken',
      atMicros: 8_010_000,
      because: expect.stringMatching(new RegExp(`wiped.* job ${waiting[0]!.data.jobId}\\b.* ${waiting.length} so far`)),
    });
  });

  it('holds while a coordinator still lists the job, until it is done or dropped there too', () => {
    const script = [{ atMs: 3_000, do: 'crash', target: 'leader' }, ...boardLoses(6_000)];
    // With slow links the next leader's first round comes before the board's new list; with fast ones after it.
    const slow = new ElectionRun({}, script).runUntil(8_000);
    expect(slow.verdict('noJobLost').kind).toBe('kept');
    slow.runUntil(30_000);
    expect(slow.verdict('noJobLost').kind).toBe('kept');
    expect(slow.metric('completions')).toBeGreaterThanOrEqual(
      slow.entries('jobAdded').filter(({ atMicros }) => atMicros < 26_000_000).length,
    );
    const fast = new ElectionRun({ linkMs: 10, coordinators: 2 }, script).runUntil(8_000);
    const early = fast.entries('jobAdded').filter(({ atMicros }) => atMicros < 6_000_000);
    fast.runUntil(30_000);
    const list = fast
      .entries('messageDelivered')
      .find(({ data, atMicros }) => (data.message as { kind: string }).kind === 'listed' && atMicros > 6_000_000)!;
    expect(fast.verdict('noJobLost')).toMatchObject({ kind: 'broken', atMicros: list.atMicros, entryId: list.id });
    const done = fast.entries('effectApplied').map(({ data }) => data.itemId);
    expect(fast.metric('jobsLost')).toBe(early.filter(({ data }) => !done.includes(data.jobId as number)).length);
  });

  it('is violated when the board removes a job that storage does not have', () => {
    const run = new ElectionRun({}, []).runUntil(2_050);
    const jobId = run.entries('jobAdded').at(-1)!.data.jobId as number;
    const noJobLost = leaderElectionCheckers.find(({ id }) => id === 'noJobLost')!;
    const entry: TraceEntry = {
      ...{ id: 9_999, atMicros: 2_050_000, kind: 'jobAssigned', address: 'broker', causeId: 1, data: { jobId } },
    };
    const state = run.simulation.foldState('noJobLost');
    const { view } = run.simulation;
    const emptied = (address: string) => {
      const process = view.process(address)!;
      const isHolder = process.kind === 'coordinator' || process.kind === 'broker';
      return isHolder ? { ...process, data: undefined, disk: undefined } : process;
    };
    const without = {
      nowMicros: view.nowMicros,
      parameters: view.parameters,
      addresses: () => view.addresses(),
      process: emptied,
      inFlight: () => [],
      rules: () => [],
    } as WorldView;
    const ending = { atMicros: 2_050_000, view };
    expect(noJobLost.verdict(noJobLost.step(state, entry, view), ending).kind).toBe('kept');
    // Use a different entry, because the tracker memoizes its last step.
    expect(noJobLost.verdict(noJobLost.step(state, { ...entry }, without), ending)).toMatchObject({
      because: expect.stringContaining(`job ${jobId} `),
    });
  });
});

describe('someoneLeadsEventually', () => {
  it('is pending from the fault until the next leader starts', () => {
    const run = new ElectionRun(BOUND, [{ atMs: 3_000, do: 'crash', target: 'leader' }]);
    expect(run.runUntil(2_999).verdict('someoneLeadsEventually').kind).toBe('kept');
    expect(run.runUntil(3_500).verdict('someoneLeadsEventually').kind).toBe('pending');
    expect(run.runUntil(14_000).verdict('someoneLeadsEventually').kind).toBe('kept');
  });

  it('is violated when replies to the leader are cut, so that it renews its lease without knowing', () => {
    const run = new ElectionRun(BOUND, [cutFromService(3_000, false)]);
    const end = run.runUntil(12_000).entries('leadershipEnded')[0]!;
    const due = end.atMicros + 8_000_000;
    expect(run.runUntil(due / 1_000).verdict('someoneLeadsEventually').kind).toBe('pending');
    expect(run.runUntil(due / 1_000 + 1).verdict('someoneLeadsEventually')).toMatchObject({
      kind: 'broken',
      atMicros: due,
    });
  });

  it('is pending while faults block every coordinator, and not violated at the instant they end', () => {
    const split = { ...cutOff[0]!, sides: [['lock-service'], ['rest']] };
    const run = new ElectionRun(BOUND, [split, { atMs: 30_000, do: 'heal', id: 'split' }]);
    expect(run.runUntil(29_999).verdict('someoneLeadsEventually').kind).toBe('pending');
    expect(run.runUntil(30_001).verdict('someoneLeadsEventually').kind).toBe('pending');
    expect(run.runUntil(38_000).verdict('someoneLeadsEventually').kind).toBe('kept');
  });

  it('is pending while the only possible leader stays down', () => {
    const run = new ElectionRun({ ...BOUND, strategy: 'static' }, [{ atMs: 3_000, do: 'crash', target: 'leader' }]);
    expect(run.runUntil(40_000).verdict('someoneLeadsEventually').kind).toBe('pending');
  });

  it('is violated under message loss after the extended time limit', () => {
    const parameters = { ...BOUND, messageLossProbability: 0.02 };
    const run = new ElectionRun(parameters, [cutFromService(3_000, false)]).runUntil(60_000);
    const verdict = run.verdict('someoneLeadsEventually');
    // Three failovers: 0.2 s latency, a lease of 4 s, four attempts of 0.405 s + 0.5 s × (1 + 1.2).
    const boundMs = 3 * (200 + 4_000 + 4 * 1_505);
    expect(verdict).toMatchObject({ kind: 'broken', because: expect.stringContaining(`${boundMs / 1_000} s`) });
  });

  it('is pending if every message is lost', () => {
    const run = new ElectionRun({ ...BOUND, messageLossProbability: 1 });
    expect(run.runUntil(100_000).verdict('someoneLeadsEventually')).toMatchObject({ kind: 'pending' });
  });

  it('uses the loss rate that applied at the time, not the current one', () => {
    const script = [
      cutFromService(3_000, false),
      { atMs: 25_000, do: 'set', parameter: 'messageLossProbability', value: 0 },
    ];
    const run = new ElectionRun({ ...BOUND, messageLossProbability: 0.02 }, script);
    expect(run.runUntil(25_001).verdict('someoneLeadsEventually').kind).toBe('pending');
    expect(run.runUntil(33_001).verdict('someoneLeadsEventually')).toMatchObject({
      kind: 'broken',
      atMicros: 33_000_000,
    });
  });

  it('holds if the candidates are refused for a while (Consul)', () => {
    const run = new ElectionRun({ ...BOUND, strategy: 'lockDelay' }, [
      { atMs: 5_000, do: 'crash', target: 'leader' },
      { atMs: 5_500, do: 'partition', sides: [['lock-service'], ['rest']], id: 'split' },
      { atMs: 9_500, do: 'heal', id: 'split' },
    ]);
    expect(run.runUntil(30_000).verdict('someoneLeadsEventually').kind).toBe('kept');
  });

  it('holds if one request is lost at the worst moment (ZooKeeper)', () => {
    const run = new ElectionRun({ ...BOUND, strategy: 'session' }, [
      { atMs: 5_000, do: 'crash', target: 'leader' },
      { atMs: 5_001, do: 'drop', kind: 'look' },
    ]);
    expect(run.runUntil(30_000).verdict('someoneLeadsEventually').kind).toBe('kept');
  });
});
