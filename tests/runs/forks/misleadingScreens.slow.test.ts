import { describe, expect, it } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { describeNeed } from '#runs/dares/describeNeed.ts';
import { getPlaygroundPreset, openPlayground, PlaygroundDriver, SETUP_IDS } from '../../support/playground/driver.ts';
import { readProgress } from '../dares/readProgress.ts';
import { askWhatHelps, openLink, readScore } from './support.ts';

const open = (setup: string, actions: string, atMs: number) =>
  openLink(`#/play?s=sandbox-${setup}&do=${actions}&t=${atMs}&e=7`);

const getMeter = (player: PlaygroundDriver, id: string) =>
  readScore(player).meters.find(({ outcome }) => outcome.id === id)!;

const getFigure = (player: PlaygroundDriver, id: string) => getMeter(player, id).line.at(-1)![1];

/** The kinds of the trace entries that *Why?* cites at a meter, or else at the status line. */
function listEvidence(player: PlaygroundDriver, id?: string): readonly string[] {
  const answer = player.askWhy(undefined, id === undefined ? undefined : getMeter(player, id).outcome);
  const ids = answer?.steps.flatMap(({ entryIds }) => entryIds) ?? [];
  const kinds: string[] = [];
  player.session.history().replay(0, player.state.frame.eventCount, (entry) => {
    if (ids.includes(entry.id)) kinds.push(entry.kind);
  });
  return kinds;
}

describe('the summary', () => {
  it.each(SETUP_IDS)('is the status of the untouched %s', (preset) => {
    expect(openPlayground(preset).read().isSummary).toBe(true);
  });

  it.each<{ preset: string; changes: Parameters }>([
    { preset: 'sandbox-retries', changes: { retryStrategy: 'none' } },
    { preset: 'sandbox-leader', changes: { strategy: 'static' } },
    { preset: 'sandbox-overload', changes: { clientTimeoutMs: 0 } },
    { preset: 'sandbox-database', changes: { task: 'count' } },
  ])('of $preset is left out with $changes', ({ preset, changes }) => {
    const scenario = getPlaygroundPreset(preset);
    const player = new PlaygroundDriver({ ...scenario, parameters: { ...scenario.parameters, ...changes } });
    expect(player.read()).toMatchObject({ isSummary: false, hasNews: false });
  });
});

it('shows no gain for dead letters that were lost instead', () => {
  const player = open(
    'retries',
    'outage@6799.9,set:arrivalRatePerSecond=5.5@7933.301,set:maxReceiveCount=0@9316.671',
    16_033,
  );
  expect(readScore(player).win).toMatchObject({ kind: 'hurt', gain: undefined, cost: { outcome: { id: 'lost' } } });
  expect(getMeter(player, 'deadLetters').gain).toBe(0);
});

describe('a leader that is cut off', () => {
  const ISOLATION = 'set:linkMs=1200@6000.001,partition:coordinator-1/rest@7666';

  it('counts as downtime, but still as a leader in the released metrics', () => {
    const player = open('leader', ISOLATION, 14_926);
    expect(getFigure(player, 'leaderlessMs')).toBe(14_926 - 7_666);
    expect(readScore(player)).toMatchObject({ isOutage: true, isStateFirst: true });
    expect(listEvidence(player)).toContain('partitioned');
    for (const id of ['leadersNow', 'leaderlessMs'])
      expect(player.metric(id)).toBe(openPlayground('sandbox-leader').metric(id));
  });

  it('reads differently in the dare than a working leader', () => {
    const getNeed = (player: PlaygroundDriver) =>
      describeNeed(player.playground.dares[0].stages[0]!, readProgress(player)[0]!);
    expect(getNeed(open('leader', ISOLATION, 14_926))).not.toBe(getNeed(open('leader', ISOLATION, 7_000)));
  });

  it('explains the downtime after it has ended', () => {
    const player = open('leader', 'partition:coordinator-1/rest@7000,heal@8000', 12_000);
    expect(getFigure(player, 'leaderlessMs')).toBe(1_000);
    expect(listEvidence(player, 'leaderlessMs')).toContain('partitioned');
  });

  it.each([
    { peer: 'storage', downtimeMs: 2_000 },
    { peer: 'broker', downtimeMs: 2_000 },
    { peer: 'lock-service', downtimeMs: 0 },
  ])('from $peer for 2 s causes $downtimeMs ms of downtime', ({ peer, downtimeMs }) => {
    expect(getFigure(open('leader', `cut:coordinator-1;${peer}@7000`, 9_000), 'leaderlessMs')).toBe(downtimeMs);
  });
});

it.each([
  { setup: 'retries', actions: 'set:processingMs=4500@11033.3', id: 'duplicates', kind: 'itemDeleted' },
  { setup: 'retries', actions: 'crash:worker-1@7000,crash:worker-2@7000', id: 'duplicates', kind: 'visibilityExpired' },
  {
    setup: 'database',
    actions: 'set:idempotent=true@8000,set:apps=3@8000',
    id: 'duplicates',
    kind: 'duplicateRecognised',
  },
  {
    setup: 'leader',
    actions: 'set:storageChecksTokens=true@6000,pause:leader;forMs=8000@11021.601',
    id: 'staleWritesAccepted',
    kind: 'writeRefused',
  },
])('in $setup, Why? explains zero $id by $kind', ({ setup, actions, id, kind }) => {
  const player = open(setup, actions, 25_166);
  expect(getFigure(player, id)).toBe(0);
  expect(listEvidence(player, id)).toContain(kind);
});

describe('a client’s long wait', () => {
  const FAILOVER = 'crash:server-5@1111.651,restart:server-5@1330.994';

  it('is over once jobs are confirmed again', () => {
    const player = open('raft', FAILOVER, 1_580);
    const { help } = askWhatHelps(player, 'clientWaitMs');
    expect([help!.isOver, help!.recoveryMicros, readScore(player).tone]).toEqual([true, undefined, 'open']);
  });

  it('isn’t over while the client still waits', () => {
    const player = open('raft', FAILOVER, 1_400);
    expect(askWhatHelps(player, 'clientWaitMs').help).toMatchObject({
      isOver: false,
      recoveryMicros: expect.any(Number),
    });
    expect(readScore(player).tone).toBe('alarm');
  });
});

it('doesn’t praise fast reads while no read is answered', () => {
  const player = openPlayground('sandbox-reads').choose('reads', 'lease').wait(5);
  expect(readScore(player).win?.gain?.outcome.id).toBe('readLatencyLastMs');
  player.perform(...[1, 2, 3, 4, 5].map((number) => ({ do: 'crash', target: `server-${number}` }))).wait(6);
  expect(readScore(player).win).toBeUndefined();
});
