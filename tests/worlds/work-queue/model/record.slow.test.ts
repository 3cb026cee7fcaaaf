import { expect, test } from 'vitest';
import { buildScene, layoutScene } from '#engine/scene/buildScene.ts';
import { getPhotoLayers } from '#engine/scene/parts/photo.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { createSession } from '#runs/playback/session.ts';
import { parseRecordedJobs } from '#worlds/common/model/recordedJobs.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { stage } from '#worlds/work-queue/picture/stage.ts';
import { diagnose } from '../../../support/fixes.ts';
import { NO_DELAY } from '../../../support/workQueue.ts';

/**
 * Two workers. Job 2 fails and succeeds later; job 3 hits an outage and is lost; worker 1 disappears with job 4, which
 * is redelivered.
 */
const RECORD = {
  arrivals: '0 105 172 20 7000',
  attempts: '1 2 1 2 1',
  waits: '23 5 1000 143 40 6000 7',
  works: '391 60 204 77 50 300 90',
  ends: '.!.~?..',
  workers: '2 1 2 2 1 2 2',
};
const JOBS = parseRecordedJobs(RECORD);

const GIVEN = { format: 1, world: 'work-queue', title: 'A record', seed: 1, untilMs: 20_000, script: [] };

function scenarioWith(parameters: object = {}, script: readonly object[] = [], record: object = RECORD) {
  const settings = { workers: 2, asRecorded: true, maxReceiveCount: 0, ...parameters };
  return checkScenario({ ...GIVEN, script, start: { record }, parameters: settings } as never, catalogue);
}

type Attempt = readonly [job: number, worker: string, startMs: number, workMs: number | undefined, ending: string];

/** Every attempt in a run's trace. */
function attemptsIn(parameters?: object, script?: readonly object[], record?: object): readonly Attempt[] {
  const checked = scenarioWith(parameters, script, record);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const attempts: Attempt[] = [];
  const begun = new Map<string, [number, number]>();
  const run = startRun(checked.value, getWorld('work-queue')!, {
    onEntry({ kind, address, atMicros, data }) {
      const atMs = microsToMs(atMicros);
      if (kind === 'workStarted') begun.set(address, [data.itemId as number, atMs]);
      if (kind !== 'workFinished' && kind !== 'workFailed') return;
      const [job, startMs] = begun.get(address)!;
      begun.delete(address);
      attempts.push([job, address, startMs, atMs - startMs, kind === 'workFinished' ? 'done' : String(data.decision)]);
    },
  });
  run.runUntil(20_000_000);
  for (const [address, [job, startMs]] of begun) attempts.push([job, address, startMs, undefined, 'unknown']);
  return attempts.sort((a, b) => a[2] - b[2]);
}

test('an unchanged replay keeps each attempt’s worker, start and end', () => {
  const recorded = JOBS.flatMap(({ attempts }, place) =>
    attempts.map(({ worker, startMicros, workMicros, end }) => [
      place + 1,
      `worker-${worker}`,
      microsToMs(startMicros),
      end === 'unknown' ? undefined : microsToMs(workMicros),
    ]),
  ).sort((a, b) => (a[2] as number) - (b[2] as number));
  expect(attemptsIn().map((attempt) => attempt.slice(0, 4))).toEqual(recorded);
});

test('a parameter change affects nothing before it, and no arrival times', () => {
  const change = (atMs: number) => [
    { atMs, do: 'set', parameter: 'asRecorded', value: false },
    { atMs, do: 'set', parameter: 'workers', value: 4 },
  ];
  const asItWas = attemptsIn();
  for (const atMs of [200, 1_000, 6_500]) {
    const changed = attemptsIn({}, change(atMs));
    const begunBefore = (attempts: readonly Attempt[]) =>
      attempts.filter(([, , startMs]) => startMs < atMs).map((attempt) => attempt.slice(0, 3));
    expect(begunBefore(changed)).toEqual(begunBefore(asItWas));
    for (const [job, , startMs] of changed)
      expect(startMs).toBeGreaterThanOrEqual(microsToMs(JOBS[job - 1]!.arrivedMicros));
  }
});

test('under other settings a job keeps its duration and its number of failures', () => {
  const ownTimes = (parameters: object) =>
    attemptsIn({ asRecorded: false, retryStrategy: 'requeue', ...NO_DELAY, ...parameters })
      .filter(([job]) => job < 3)
      .map(([job, , , workMs, ending]) => [job, workMs, ending])
      .sort();
  const expected = [
    [1, 391, 'done'],
    [2, 204, 'done'],
    [2, 60, 'release'],
  ];
  for (const workers of [1, 2, 5]) expect(ownTimes({ workers }), `${workers} workers`).toEqual(expected);
});

test('the first user action ends the replay at that time', () => {
  const checked = scenarioWith();
  if (!checked.ok) throw new Error(checked.problem.sentence);
  const session = createSession({ world: getWorld('work-queue')!, scenario: checked.value });
  session.getState().seek(1_000_000);
  session.getState().setParameter('workers', 3);
  const [record, workers, ...others] = session.getState().scenario.script;
  expect(record).toMatchObject({ do: 'set', parameter: 'asRecorded', value: false });
  expect(workers).toMatchObject({ do: 'set', parameter: 'workers', value: 3, atMs: record!.atMs });
  expect(others).toEqual([]);
  session.getState().setParameter('workers', 4);
  expect(session.getState().scenario.script.map(({ parameter }) => parameter)).toEqual([
    'asRecorded',
    'workers',
    'workers',
  ]);
});

const pictureOfRun = (scenario: Scenario) => {
  const session = createSession({ world: getWorld('work-queue')!, scenario });
  session.getState().seek(5_000_000);
  session.getState().advance(0, Number.POSITIVE_INFINITY);
  const { frame } = session.getState();
  const { view } = frame;
  const room = { size: { width: 1310, height: 546 }, unit: 1, insets: { top: 52, bottom: 48 } };
  const options = { drops: [], fold: <S>(id: string) => frame.fold<S>(id) };
  const picture = buildScene(stage, layoutScene(stage, view, options, room as never), view, 5_000_000, options);
  return JSON.stringify([picture.nodes, picture.staticObjects]);
};

test('on the stage, recorded jobs are cards without a photo, with generic wording', () => {
  const checked = scenarioWith();
  const record = checked.ok ? pictureOfRun(checked.value) : checked.problem.sentence;
  expect(record).toContain('producer');
  expect(record).not.toMatch(/album|uploads/);
  const hasPhoto = (picture: string) => [1, 2, 3, 4, 5].some((id) => picture.includes(getPhotoLayers(id)[0]![1]));
  expect(hasPhoto(record)).toBe(false);
  expect(hasPhoto(pictureOfRun(catalogue.presets.find(({ preset }) => preset === 'naive')!))).toBe(true);
});

test('the scene contains no names, even if the record keeps them', () => {
  const names = JOBS.map((_, place) => `invoice-${place}-of-ACME`).join('\n');
  const checked = scenarioWith({}, [], { ...RECORD, names });
  const picture = checked.ok ? pictureOfRun(checked.value) : checked.problem.sentence;
  expect(picture).toContain('producer');
  expect(picture).not.toContain('ACME');
});

function diagnoseLoss(parameters: object, record?: object) {
  const checked = scenarioWith({ ...NO_DELAY, ...parameters }, [], record);
  if (!checked.ok) throw new Error(checked.problem.sentence);
  return diagnose(checked.value, 'noJobLost')[0]!;
}

test('fixes are tried with the settings under which the jobs are lost', () => {
  const { failure, fixes } = diagnoseLoss({ maxAttempts: 1 });
  expect(failure?.id).toBe('too-few-attempts');
  expect(fixes.map(({ id }) => id)).toContain('more-attempts');
  // Under these settings the simulation loses nothing, so it finds no fix.
  expect(diagnoseLoss({ maxAttempts: 0 })).toBeUndefined();
});

test.each([
  { maxAttempts: 1, attempts: '1 1 1', works: '100 100 100', ends: '.!.', workers: '1 1 1' },
  { maxAttempts: 3, attempts: '1 3 1', works: '100 100 100 100 100', ends: '.!!!.', workers: '1 1 1 1 1' },
])('if no retry has succeeded, the attempts $ends get no fix', ({ maxAttempts, ...record }) => {
  expect(diagnoseLoss({ maxAttempts }, { arrivals: '0 500 500', ...record })).toBeUndefined();
});

test.each([
  [{ arrivals: '1' }, 'start.record has no attempts: expected arrivals, attempts, works, ends'],
  [{ ...RECORD, arrivals: '0 5 yesterday' }, 'start.record.arrivals is "0 5 yesterday": expected whole numbers'],
  [{ ...RECORD, ends: '.!.~?.x' }, 'start.record.ends is ".!.~?.x": expected only . ! ~ ^ * = and ?'],
  [{ ...RECORD, works: '391 60' }, 'start.record.works has 2 entries: expected 7, one for each attempt'],
  [{ ...RECORD, retries: 'x' }, 'start.record.retries is "x"'],
  [{ ...RECORD, permanent: '!' }, 'start.record.permanent has 1 entries'],
  [{ ...RECORD, colour: 'red' }, 'start.record has the unknown column "colour"'],
  [{ arrivals: '', attempts: '', works: '', ends: '' }, 'start.record has 0 jobs'],
])('an invalid record is rejected with a one-sentence error: %j', (record, sentence) => {
  const checked = scenarioWith({}, [], record);
  expect(checked.ok ? 'taken' : checked.problem.sentence).toContain(sentence);
});

const WORKLOAD = { arrivals: '0 100 100', attempts: '1 2 1', works: '300 300 300 300', ends: '.!..' };

test.each([
  ['names no workers', WORKLOAD],
  ['has waits, but names no workers', { ...WORKLOAD, waits: '5 5 2000 5' }],
  ['names workers that the run doesn’t have', { ...WORKLOAD, workers: '0 3 1 9' }],
])('if the record %s, a replay gives its attempts to any free worker', (_, record) => {
  const endings = attemptsIn({ retryStrategy: 'requeue' }, [], record).map(([job, , , , ending]) => `${job} ${ending}`);
  expect(endings.toSorted()).toEqual(['1 done', '2 done', '2 release', '3 done']);
});
