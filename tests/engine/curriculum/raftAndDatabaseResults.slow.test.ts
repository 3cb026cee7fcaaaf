import { expect, it } from 'vitest';
import { getMetricValues, startRun } from '#runs/analysis/run.ts';
import { verdicts as raftVerdicts } from '#worlds/raft/teaching/verdicts.ts';
import { verdicts as databaseVerdicts } from '#worlds/shared-state/teaching/verdicts.ts';
import { getPreset, getPresetWorld } from './support/library.ts';
import { playToVerdict } from './support/playToVerdict.ts';
import { render } from './support/workshops.ts';

const verdicts = { ...raftVerdicts, ...databaseVerdicts };

const getResult = (preset: string): string => render(verdicts[preset]!.result, playToVerdict(preset));

function getResultAtEnd(preset: string): string {
  const scenario = getPreset(preset);
  const world = getPresetWorld(preset);
  const run = startRun(scenario, world);
  run.runUntil(scenario.untilMs * 1_000);
  const metrics = new Map(getMetricValues(run, world).map((metric) => [metric.id, metric]));
  return render(verdicts[preset]!.result, { scenario, metrics, getPreset });
}

it.each(['cap-consistent', 'cap-wait', 'snapshot', 'transfer', 'figure-7', 'dual-write', 'relay-crashes'])(
  'the result of %s waits for the end of what it measures',
  (preset) => {
    expect(getResult(preset)).toBe(getResultAtEnd(preset));
  },
);

it.each(['two-servers', 'disk-hangs', 'two-claim-one', 'cron-times-three'])(
  'the result of %s says “so far”, because its harm goes on',
  (preset) => {
    expect(getResult(preset)).not.toBe(getResultAtEnd(preset));
    expect(getResult(preset)).toMatch(/so far$/);
  },
);

it('times the same jobs with and without SKIP LOCKED', () => {
  for (const preset of ['lock-convoy', 'skip-locked']) expect(getResult(preset)).toMatch(/^First 6 jobs/);
});

it('gives the cost of consensus as the client’s wait, which the bet asks about', () => {
  // Europe–Asia, and Asia–America. The disks add a little.
  const roundTripsMs = 220 + 160;
  const shownMs = Number(/\d+/.exec(getResult('three-continents'))![0]);
  expect(shownMs).toBeGreaterThanOrEqual(roundTripsMs);
  expect(shownMs).toBeLessThan(roundTripsMs * 1.1);
});
