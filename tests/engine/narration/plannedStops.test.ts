import { expect, test } from 'vitest';
import { formatAnswer, type WhySubject } from '#engine/narration/why.ts';
import type { Scenario, Sentence } from '#engine/simulation/scenarios/types.ts';
import { explain } from '#runs/analysis/explain.ts';
import { narrate } from '#runs/analysis/narrate.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { runScenario } from '#runs/analysis/run.ts';
import { groupWithRecoveries } from '#runs/analysis/shrink.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { createStopScenario } from '../../support/plannedStops.ts';

const world = getWorld('work-queue')!;
const DEPLOY = { atMs: 4_000, do: 'deploy' };
const TERMINATE = { atMs: 4_000, do: 'terminate', target: 'worker-1' };

function ask(scenario: Scenario, about: WhySubject, atMs: number, userActionMicros: readonly number[] = []) {
  const question = { about, atMicros: atMs * 1_000, knownMicros: atMs * 1_000, userActionMicros };
  return [...explain(scenario, world, question)].at(-1)!;
}

test('the log tells a signal, a kill and an exit from a crash', () => {
  const log = recordRun(createStopScenario([DEPLOY]), world).entries.flatMap((entry) =>
    /^(deploy|terminated|crashed)/.test(entry.kind) ? [world.describeEntry(entry)?.text] : [],
  );
  expect(log).toEqual([
    'A deploy of version 2 begins.',
    'Worker 1 is sent SIGTERM for the deploy, and has 5 s to stop.',
    'Worker 1 is killed: its grace period is over.',
    'Worker 2 is sent SIGTERM for the deploy, and has 5 s to stop.',
    'Worker 2 stops after SIGTERM.',
    'The deploy of version 2 is finished.',
  ]);
});

function getLog(scenario: Scenario): readonly Sentence[] {
  const log: Sentence[] = [];
  runScenario(scenario, world, {
    onEntry: (entry, view) => log.push(...[world.describeEntry(entry, view) ?? []].flat()),
  });
  return log;
}

test('the log names the version that starts', () => {
  expect(getLog(createStopScenario([DEPLOY])).map(({ text }) => text)).toContain('Worker 2 starts with version 2.');
});

test('the log reports no trouble for a clean exit', () => {
  const log = getLog(createStopScenario([TERMINATE], { onTerminate: 'release' }));
  expect(log.filter(({ text }) => text.startsWith('A message'))).toMatchObject([
    { level: 'detail', text: expect.stringMatching(/\(released\).* is no longer needed/) },
  ]);
});

test('a caption mentions an ignored signal once', () => {
  const { captions } = narrate(createStopScenario([TERMINATE], { onTerminate: 'ignore' }), world);
  const { text } = captions.find((caption) => caption.text.includes('never hears'))!;
  expect(text.match(/is sent SIGTERM/g)).toHaveLength(1);
});

test('“Why?” tells a waiting job from its copy in work', () => {
  const scenario = createStopScenario([], { workers: 1, visibilityTimeoutMs: 3_000 });
  expect(formatAnswer(ask(scenario, { kind: 'address', id: 'broker' }, 6_000))).toContain(
    'Worker 1 is busy with another copy of job 1.',
  );
});

test('captions report the signal and the kill, and no crash', () => {
  const { captions } = narrate(createStopScenario([DEPLOY]), world, { speed: 1, isAuto: true });
  const text = captions.map((caption) => caption.text).join(' ');
  expect(text).toMatch(/deploy of version 2 begins.*Worker 1 is killed\. It was working on job 1/);
  expect(text).not.toContain('crash');
});

test('the timeline shows draining, killed and stopped', () => {
  const { bands } = recordRun(createStopScenario([DEPLOY]), world);
  expect(bands.map(({ words }) => words)).toEqual(
    expect.arrayContaining(['worker-1 is draining', 'worker-1 was killed', 'worker-2 is stopped']),
  );
  expect(bands[0]).toMatchObject({ kind: 'draining', fromMicros: 4e6, toMicros: 9e6 });
});

test('no band outlasts a worker that was scaled in, and none is empty', () => {
  const { bands } = recordRun(createStopScenario([{ atMs: 4_000, do: 'set', parameter: 'workers', value: 0 }]), world);
  expect(bands.length).toBeGreaterThan(0);
  expect(bands.filter(({ fromMicros, toMicros }) => toMicros === undefined || toMicros === fromMicros)).toEqual([]);
});

test('“Why?” names the exit or the kill, and who sent the signal', () => {
  const askAbout = (target: string) =>
    formatAnswer(ask(createStopScenario([{ ...TERMINATE, target }]), { kind: 'address', id: target }, 10_000, [4e6]));
  expect(askAbout('worker-1')).toContain('Worker 1 was killed at 9 s, when its grace period of 5 s ran out.');
  expect(askAbout('worker-2')).toEqual([
    'Why is worker 2 not running?',
    expect.stringMatching(/^Worker 2 stopped at [\d.]+ s, after SIGTERM\.$/),
    'You sent SIGTERM to worker 2 at 4 s, with a grace period of 5 s.',
  ]);
});

test.each([
  [DEPLOY, 'the deploy'],
  [TERMINATE, 'the planned stop of worker 1'],
])('the cause of a lost job can be %o', (entry, name) => {
  const { failures } = ask(createStopScenario([entry], { retryStrategy: 'none' }), { kind: 'job', id: 1 }, 30_000);
  expect(failures?.[0]?.cause).toContain(name);
});

test('shrinking keeps a restart with its terminate, unless that restarts by itself', () => {
  const restart = { atMs: 12_000, do: 'restart', target: 'worker-1' };
  expect(groupWithRecoveries([TERMINATE, restart], world)).toHaveLength(1);
  expect(groupWithRecoveries([{ ...TERMINATE, forMs: 6_000 }, restart], world)).toHaveLength(2);
});

test('a run’s result says which worker is draining or was killed, and its version', () => {
  const getWorker = (untilMs: number) =>
    runScenario({ ...createStopScenario([DEPLOY]), untilMs }, world).final.processes['worker-1']!;
  expect(Object.keys(getWorker(3_000))).toEqual(['kind', 'status', 'state', 'data']);
  expect(getWorker(6_000)).toMatchObject({ status: 'up', draining: true, version: 1 });
  expect(getWorker(9_500)).toMatchObject({ status: 'crashed', stop: 'killed' });
  expect(getWorker(10_500)).toMatchObject({ status: 'up', version: 2 });
});
