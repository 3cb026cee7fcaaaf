import { expect, test } from 'vitest';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { readScenarioText } from '#engine/simulation/scenarios/scenarioFile.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { diagnose } from '../../../support/fixes.ts';
import { askAtEnd, recordHistory } from '../../../support/overlappingJobFaults.ts';

function createScenario(world: string, parameters: Parameters, script: readonly ScenarioEntry[] = []) {
  const read = readScenarioText(
    JSON.stringify({ format: 1, world, seed: 1, untilMs: 60_000, parameters, script }),
    catalogue,
  );
  if (!read.ok) throw new Error(read.problem.sentence);
  return read.value;
}

test.each([
  [5, 1, 40],
  [5, 1, 15],
  [8, 2, 100],
  [5, 3, 150],
])('%i workers with %i FIFO groups need more groups for a burst of %i jobs', (workers, fifoGroups, count) => {
  const parameters = { workers, fifoGroups, arrivalRatePerSecond: 0.2 };
  const [first] = diagnose(createScenario('work-queue', parameters, [{ atMs: 2_000, do: 'bulkImport', count }]));
  expect([first!.failure?.id, first!.fixes[0]?.id]).toEqual(['fifo-bottleneck', 'more-groups']);
});

test.each<Parameters>([
  { workers: 2, connections: 6, scaleEveryMs: 3_000 },
  { workers: 2, connections: 3, scaleEveryMs: 3_000 },
  { workers: 5, connections: 2 },
])('a maximum age helps fewer connections than workers: %j', (parameters) => {
  const [first] = diagnose(createScenario('distribution', { ...parameters, arrivalRatePerSecond: 3 }));
  expect([...first!.fixes, ...first!.foldedFixes].map(({ id }) => id).sort()).toEqual([
    'balance-requests',
    'connection-max-age',
  ]);
});

const STOP: ScenarioEntry = { atMs: 15_000, do: 'stopAll', forMs: 10_000 };
const STOP_LINK = '{15000000}';

test.each<[Parameters, ScenarioEntry, offset: number, failureId: string]>([
  [{ offsetReset: 'earliest' }, STOP, 0, 'replay'],
  [{}, STOP, 1_000, 'reset-skips-records'],
  [{ consumers: 1 }, { ...STOP, do: 'terminate', target: 'consumer-1' }, 0, 'replay'],
])('a stop isn’t blamed for the reset that it allows: %j, %j, to %i', (parameters, stop, offset, failureId) => {
  const diagnoses = diagnose(
    createScenario('streams', parameters, [stop, { atMs: 20_000, do: 'resetOffsets', offset }]),
  );
  expect(diagnoses.map(({ failure }) => failure?.id)).toEqual([failureId]);
  expect(diagnoses[0]!.cause).not.toContain(STOP_LINK);
});

test.each<[ScenarioEntry, recordId: number]>([
  [STOP, 23],
  [{ atMs: 15_000, do: 'pause', target: 'broker', forMs: 12_000 }, 26],
])('the steps for a record that is done name the stop that delayed it: %j', (stop, id) => {
  const { kind, steps } = askAtEnd({ kind: 'job', id }, recordHistory(createScenario('streams', {}, [stop])))!;
  expect(kind).toBe('trouble');
  expect(steps[0]!.text).toContain(STOP_LINK);
});
