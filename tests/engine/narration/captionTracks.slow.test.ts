import { describe, expect, test } from 'vitest';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { recordRunCached } from '#runs/analysis/recordRunCached.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { getNarration } from '../../support/sharedRuns.ts';

const getPreset = (id: string): Scenario => catalogue.presets.find(({ preset }) => preset === id)!;
const getCaptions = (scenario: Scenario, speed = scenario.speed) =>
  getNarration(scenario, { speed, isAuto: speed === scenario.speed }).captions;

/** An expected caption: the entry's kind and fields, and a pattern for the text. */
type Event = readonly [kind: string, holds: { readonly [field: string]: unknown }, sentence: RegExp];

/**
 * The longest wall-clock delay of a caption.
 */
const MAX_DELAY_MS = 300.001;

const matches = ({ address, data }: TraceEntry, fields: Event[1]): boolean =>
  Object.entries(fields).every(([field, value]) => (field === 'address' ? address : data[field]) === value);

const tracks: readonly (readonly [id: string, speed: number | undefined, events: readonly Event[]])[] = [
  [
    'naive',
    undefined,
    [
      ['jobLost', { itemId: 1 }, /worker 1 fails job 1\b.*nobody tries again.*lost/i],
      ['jobLost', { itemId: 5 }, /job 5 is lost too/i],
      ['jobLost', { itemId: 9 }, /job 9 is lost too/i],
      ['effectApplied', { itemId: 20 }, /14 done, 6 lost/],
    ],
  ],
  [
    'retry-at-once',
    undefined,
    [
      ['outageBegan', {}, /outage/i],
      ['jobLost', { itemId: 4 }, /job 4 fails 5 times.*lost/i],
      ['outageEnded', {}, /the photo store is back, after 6 s/i],
    ],
  ],
  [
    'poison',
    undefined,
    [
      ['workFailed', { itemId: 3 }, /worker 1 fails job 3: it is a poison message/i],
      ['parameterChanged', { name: 'maxReceiveCount' }, /maximum deliveries.*3/i],
      ['itemDeadLettered', { itemId: 3 }, /job 3 was delivered 11 times.*dead-letter queue/i],
      ['effectApplied', { itemId: 4 }, /job 4 is done, 9\.47 s after/i],
    ],
  ],
  [
    'visibility-too-short',
    undefined,
    [
      ['visibilityExpired', { itemId: 1 }, /worker 1 .*still .* job 1.*worker 2 gets it too/i],
      ['effectApplied', { itemId: 1, times: 2 }, /job 1 is done a second time/i],
    ],
  ],
  [
    'worker-dies',
    undefined,
    [
      ['crashed', { address: 'worker-1' }, /worker 1 crashes.*job 1/i],
      ['visibilityExpired', { itemId: 1 }, /job 1 for 6 s.*worker 3/i],
      ['effectApplied', { itemId: 1 }, /job 1 is done, 10\.8 s after/i],
      ['restarted', { address: 'worker-1' }, /^worker 1 is back\.$/i],
    ],
  ],
  [
    'kill-the-leader-scripted',
    undefined,
    [
      ['crashed', { address: 'server-1' }, /server 1, the leader, crashes/i],
      ['electionStarted', { address: 'server-4' }, /server 4 times out first/i],
      ['leaderElected', { address: 'server-4' }, /server 4 wins the vote.*term 2/i],
      ['leaderElected', { address: 'server-4' }, /no leader for 202 ms/i],
      ['restarted', { address: 'server-1' }, /server 1 is back/i],
    ],
  ],
  [
    'kill-the-leader-scripted',
    0.5,
    [
      ['leaderElected', { address: 'server-4' }, /server 4 wins.*term 2/i],
      ['leaderElected', { address: 'server-4' }, /no leader for 202 ms/i],
    ],
  ],
  [
    'split-vote',
    undefined,
    [
      ['crashed', { address: 'server-1' }, /server 1, the leader, crashes/i],
      ['electionStarted', { term: 2 }, /ask for votes at the same time/i],
      ['parameterChanged', { name: 'electionTimeoutMaxMs' }, /longest election timeout.*400 ms/i],
      ['leaderElected', { address: 'server-5' }, /server 5 wins.*term 5/i],
      ['leaderElected', { address: 'server-5' }, /no leader for 809 ms/i],
    ],
  ],
  [
    'minority-writes',
    undefined,
    [
      ['partitioned', {}, /the network splits: servers 1 and 5, with client 1/i],
      ['entryAppended', { address: 'server-1', what: 'command' }, /server 1 appends entry 2 \(x = 1\).*no quorum/i],
      ['leaderElected', { address: 'server-2' }, /server 2 leads term 2.*server 1 hasn’t noticed/i],
      ['healed', {}, /whole again/i],
      ['entriesDiscarded', { address: 'server-1' }, /truncates uncommitted entry 2 \(x = 1\)/i],
      ['operationUnknown', { address: 'client-1' }, /client 1 gives up.*x = 1/i],
    ],
  ],
  [
    'stale-read',
    undefined,
    [
      ['partitioned', {}, /the network splits/i],
      ['leaderElected', { address: 'server-2' }, /server 2 leads term 2/i],
      ['operationReturned', { address: 'client-1', number: 2 }, /client 1 reads x = 1.*x = 2 was already confirmed/i],
    ],
  ],
  [
    'naive-heartbeat',
    undefined,
    [
      ['linkCut', {}, /coordinator 1 can’t reach coordinators 2 and 3/i],
      ['leadershipBegan', { address: 'coordinator-2' }, /coordinator 2 leads now.*coordinator 1 hasn’t noticed/i],
      ['writeAccepted', { from: 'coordinator-1', jobId: 4 }, /storage accepts job 4 from coordinator 1/i],
      ['effectApplied', { times: 2 }, /job 4 is done a second time/i],
      ['leadershipEnded', { address: 'coordinator-1' }, /coordinator 1 hears of coordinator 2, and steps down/i],
    ],
  ],
  [
    'paused-zombie-fenced',
    undefined,
    [
      ['paused', { address: 'coordinator-1' }, /coordinator 1, the leader, is frozen/i],
      ['leadershipBegan', { address: 'coordinator-2' }, /coordinator 2 leads now, with fencing token 34/i],
      ['resumed', { address: 'coordinator-1' }, /coordinator 1 .*as if it still led/i],
      ['writeRefused', { jobId: 3 }, /storage refuses job 3 from coordinator 1: fencing token 33 is below 34/i],
    ],
  ],
  [
    'hand-over',
    undefined,
    [
      ['leadershipEnded', { address: 'coordinator-1' }, /coordinator 1 shuts down, and releases the lease/i],
      ['leadershipBegan', { address: 'coordinator-2' }, /coordinator 2 leads now/i],
      ['leadershipBegan', { address: 'coordinator-2' }, /nobody led for 1\.75 s/i],
      ['crashed', { address: 'coordinator-2' }, /coordinator 2, the leader, crashes/i],
      ['leadershipBegan', { address: 'coordinator-3' }, /lease expired, so coordinator 3 leads now/i],
      ['leadershipBegan', { address: 'coordinator-3' }, /nobody led for 5\.48 s/i],
    ],
  ],
];

describe('important events are captioned in order and on time', () => {
  test.each(tracks)('%s, speed %s', (id, speed, events) => {
    const scenario = getPreset(id);
    const pace = speed ?? scenario.speed;
    const captions = getCaptions(scenario, pace);
    const { entries } = recordRunCached(scenario, getWorld(scenario.world)!);
    let last = 0;
    for (const [kind, fields, sentence] of events) {
      const index = captions.findIndex(({ text }, at) => at >= last && sentence.test(text));
      expect(index, `${sentence} in ${captions.map(({ text }) => text).join(' ')}`).toBeGreaterThanOrEqual(last);
      last = index;
      const entry = entries.find(
        (one) => one.kind === kind && one.atMicros > (scenario.opensAtMs ?? 0) * 1_000 && matches(one, fields),
      );
      expect(entry, `${kind} ${JSON.stringify(fields)}`).toBeDefined();
      const lateMs = (captions[index]!.atMs - entry!.atMicros / 1_000) / pace;
      expect.soft(lateMs, String(sentence)).toBeGreaterThanOrEqual(0);
      expect.soft(lateMs, String(sentence)).toBeLessThanOrEqual(MAX_DELAY_MS);
    }
  });
});

describe('with many random faults', () => {
  test.each(['chaos-raft', 'fencing-off-chaos'])('%s captions leadership changes', (id) => {
    const lines = getCaptions(getPreset(id)).map(({ ruleId }) => ruleId);
    expect(lines).toContain('leaderElected');
  });

  test('a user action is still captioned', () => {
    const scenario = getPreset('chaos-raft');
    const script = [{ atMs: 5_600, do: 'partition', sides: [['server-7'], ['rest']] }];
    expect(getCaptions({ ...scenario, script }).filter(({ ruleId }) => ruleId === 'partitioned')).toHaveLength(1);
  });
});

test('a retry storm is captioned in order: the retry, the end of the cause, and why it continues', () => {
  const texts = getCaptions(getPreset('slow-spell')).map(({ text }) => text);
  const places = [
    /^Three attempts: The client of job \d+ got no answer, and decided to retry/,
    /^Each job now takes 1 s/,
    /^Three attempts: .*the retries overload them/,
  ].map((sentence) => texts.findIndex((text) => sentence.test(text)));
  expect(places[0]).toBeGreaterThan(0);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

/** The captions of a modified preset. */
const getCaptionText = (id: string, change: Partial<Scenario>): string =>
  getCaptions({ ...getPreset(id), ...change })
    .map(({ text }) => text)
    .join(' ');

test('does not claim that a restarted worker finished its job', () => {
  const script = [
    { atMs: 6_000, do: 'crash', target: 'busy-worker' },
    { atMs: 7_500, do: 'restart', target: 'worker-1' },
  ] as const;
  const text = getCaptionText('worker-dies', { script });
  expect(text).toContain('job 1 for 6 s.');
  expect(text).not.toContain('never heard that job 1 is done');
});

test('does not call an unreachable worker busy', () => {
  const cut = { atMs: 3_000, do: 'cut', from: 'dispatcher', to: 'worker-2' } as const;
  expect(getCaptionText('busy-or-dead', { script: [cut] })).toMatch(/Worker 2 missed a health check/);
});
