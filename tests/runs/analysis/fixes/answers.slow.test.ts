import { describe, expect, test } from 'vitest';
import { type Answer, formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { findAnswerProblems } from '../../../support/failureLaws.ts';
import { diagnose, getFixes, loadCase, summarize } from '../../../support/fixes.ts';

function vary(base: Scenario, parameters: Scenario['parameters'], rest: Partial<Scenario> = {}): Scenario {
  return { ...base, ...rest, parameters: { ...base.parameters, ...parameters } };
}

function ask(scenario: Scenario, about: WhySubject = { kind: 'run' }, atMs = scenario.untilMs) {
  return explain(scenario, getWorld(scenario.world)!, { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000 });
}

const askFully = (...question: Parameters<typeof ask>): Answer => [...ask(...question)].at(-1)!;

describe('a follower that is behind', () => {
  const loop = vary(loadCase('cases/answers/snapshot-loop'), {}, { untilMs: 20_000 });
  const [crash, slowLink] = loop.script;
  const followedBy = (...entries: Scenario['script']) => vary(loop, {}, { script: [...loop.script, ...entries] });
  const SMALL_WINDOW = { maxEntriesPerAppend: 1, maxInFlightAppends: 1 };

  test.each([
    ['as reported', loop],
    ['with another seed and size', vary(loop, { servers: 3, snapshotChunks: 16 }, { seed: 8 })],
    ['with no entries kept', vary(loop, { entriesKeptAfterSnapshot: 0, snapshotEveryEntries: 10 }, { seed: 5 })],
  ])('is in a snapshot loop %s, which a longer log ends', (_, scenario) => {
    const [diagnosis] = diagnose(scenario);
    expect(diagnosis).toMatchObject({
      failure: { id: 'snapshot-loop' },
      fixes: [{ id: 'keep-more-entries', outcome: 'ends' }],
    });
    expect(findAnswerProblems(diagnosis!)).toEqual([]);
    // The fix doesn't just delay the next snapshot.
    expect(summarize({ ...diagnosis!.fixes[0]!.scenario, untilMs: 40_000 }).readMetric('stuckFollowers')).toBe(0);
  });

  test.each<WhySubject>([{ kind: 'run' }, { kind: 'address', id: 'server-3' }])(
    'is explained in a question about the $kind, and not by killing it',
    (about) => {
      const { steps, failures, action } = askFully(loop, about);
      expect(steps).toHaveLength(3);
      expect(failures?.[0]?.failure?.id).toBe('snapshot-loop');
      expect(action?.commands ?? []).not.toContainEqual(expect.objectContaining({ do: 'crash' }));
    },
  );

  test('falls further behind without any snapshot if the window is too small for its link', () => {
    const scenario = vary(loop, { ...SMALL_WINDOW, snapshotEveryEntries: 0 }, { script: [slowLink!] });
    expect(diagnose(scenario)[0]).toMatchObject({
      failure: { id: 'follower-falls-behind' },
      fixes: [{ id: 'larger-window', outcome: 'ends' }],
    });
  });

  test.each([
    ['is down', vary(loop, {}, { script: [crash!, slowLink!] })],
    ['has crashed again', followedBy({ atMs: 19_000, do: 'crash', target: 'server-3' })],
    ['is cut off', followedBy({ atMs: 19_000, do: 'partition', sides: [['server-3'], ['rest']] })],
    ['is getting its first snapshot', vary(loop, {}, { untilMs: 10_500 })],
    ['needs only one snapshot', vary(loop, { snapshotChunks: 1 })],
    ['has only a slow link', vary(loop, {}, { script: [slowLink!] })],
    [
      'got out of the loop',
      { ...followedBy({ atMs: 17_000, do: 'set', parameter: 'snapshotChunks', value: 1 }), untilMs: 28_000 },
    ],
  ])('is not stuck if it %s', (_, scenario) => {
    expect(summarize(scenario).readMetric('stuckFollowers')).toBe(0);
  });
});

describe('consumers that can’t keep up', () => {
  const checkpoints = vary(loadCase('cases/answers/checkpoint-each-event'), {}, { untilMs: 30_000 });

  test('get larger batches, and no partitions if the existing ones are enough', () => {
    expect(getFixes(checkpoints).map(({ id, changes }) => [id, changes.partitions])).toEqual([
      ['larger-batch', undefined],
      ['larger-batch-and-consumers', undefined],
    ]);
  });

  test.each([
    ['larger batches', { consumers: 2, partitions: 2 }, 'larger-batch'],
    [
      'a consumer for each partition',
      { consumers: 1, partitions: 3, maxPollRecords: 100, processingMs: 200, arrivalRatePerSecond: 12 },
      'consumer-per-partition',
    ],
  ])('get %s before more partitions', (_, parameters, id) => {
    const fixes = getFixes(vary(checkpoints, parameters));
    expect(fixes[0]!.id).toBe(id);
    expect(fixes.at(-1)!.changes.partitions).toBeGreaterThan(parameters.partitions);
  });
});

describe('a shorter visibility timeout', () => {
  const crashWait = loadCase('cases/answers/crash-wait');

  test.each([
    ['as reported', crashWait],
    ['with other times', vary(crashWait, { processingMs: 25_000, visibilityTimeoutMs: 300_000 }, { seed: 7 })],
  ])('is judged by the wait, and not by the retry that it leaves: %s', (_, scenario) => {
    expect(diagnose(scenario)[0]).toMatchObject({
      fixes: [{ id: 'shorter-visibility', outcome: 'helps' }],
      rejectedFixes: [],
    });
  });

  test('isn’t followed by the advice to restart a worker that is back', () => {
    const usual = vary(crashWait, { visibilityTimeoutMs: 60_000, heartbeatMs: 20_000 });
    expect(diagnose(usual)[0]!.advice).not.toMatch(/restart/i);
  });
});

test('a lost record that a reset of the offsets brought back keeps its cause, and is said to be processed', () => {
  const lost = loadCase('commit-first');
  const reset = [
    { atMs: 30_000, do: 'stopAll', forMs: 3_000 },
    { atMs: 32_000, do: 'resetOffsets' },
  ];
  const scenario = vary(lost, {}, { untilMs: 120_000, script: [...lost.script, ...reset] });
  const { steps, failures } = askFully(scenario, { kind: 'promise', id: 'noJobLost' });
  const cited = summarize(scenario).recorded.entries.filter(({ id }) => steps.at(-1)!.entryIds.includes(id));
  expect(cited.map(({ kind }) => kind)).toEqual(['effectApplied']);
  expect(failures?.[0]?.failure?.id).toBe('commit-before-processing');
});

describe('a dead letter', () => {
  const redriven = loadCase('cases/answers/after-redrive');
  const getText = (scenario: Scenario, atMs?: number) => formatAnswer(askFully(scenario, undefined, atMs)).join(' ');
  const IS_THERE = /is job \d+ in the dead-letter queue/;

  test('needs a redrive until it gets one', () => {
    expect(getText(redriven, 60_500)).toMatch(IS_THERE);
    expect(getText(redriven, 60_500)).toMatch(/needs a redrive/);
  });

  test('is done after its redrive, and nothing is left to do', () => {
    const { steps } = askFully(redriven);
    const { entries } = summarize(redriven).recorded;
    const kinds = steps.at(-1)!.entryIds.map((id) => entries.find((entry) => entry.id === id)!.kind);
    expect(kinds).toEqual(['itemEnqueued', 'effectApplied']);
    expect(getText(redriven)).not.toMatch(IS_THERE);
    expect(getText(redriven)).not.toMatch(/redrive\b/);
  });

  test('is there again if the redrive came before the bug fix', () => {
    expect(getText(vary(redriven, {}, { script: redriven.script.slice(1) }))).toMatch(IS_THERE);
  });

  test('that was left out of the redrive still needs one', () => {
    const script = [redriven.script[0]!, { atMs: 61_000, do: 'redrive', item: 3 }];
    expect(diagnose(vary(redriven, {}, { script }))[0]!.advice).toMatch(/Job 3 was redriven.* redrive job 7/);
  });
});
