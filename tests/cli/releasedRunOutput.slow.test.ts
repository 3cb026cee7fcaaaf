import { describe, expect, test } from 'vitest';
import type { RunResult } from '#engine/simulation/scenarios/runResult.ts';
import { readPins } from '../../scripts/pins/store.ts';
import { memoize } from '../support/memoize.ts';
import { findMissingNames } from '../support/releasedNames.ts';
import { runCli } from '../support/runCli.ts';
import { collectProcessFields, FieldCollector, type FieldsByGroup, runWithTrace } from '../support/runOutputFields.ts';

/*
 * Scripts read the JSON of `run` and its trace, so released field names, state names, entry kinds, message kinds and timer names
 * stay. New ones may be added. For each world, a release's snapshot lists the names, and a few scenarios that together reach all of them.
 */

type Released = {
  readonly [world: string]: { readonly fields: FieldsByGroup; readonly scenarios: readonly object[] };
};

/** A correction can move events past the end of a released scenario, or change its script. These scenarios reach their names instead. */
const AFTER_CORRECTIONS: { readonly [world: string]: readonly object[] } = {
  'work-queue': [
    {
      format: 1,
      preset: 'whole-batch',
      untilMs: 55_000,
      script: [
        { atMs: 33_000, do: 'crash', target: 'dead-letter-queue' },
        { atMs: 35_000, do: 'restart', target: 'dead-letter-queue' },
        { atMs: 50_000, do: 'redrive', ratePerSecond: 5 },
      ],
    },
  ],
  streams: [
    {
      format: 1,
      preset: 'replay',
      script: [{ atMs: 500, do: 'terminate', target: 'consumer-1', forMs: 100 }],
    },
  ],
};

/** Most scenarios are in several releases. */
const collectFields = memoize(async (scenario: object): Promise<FieldsByGroup> => {
  const collector = new FieldCollector();
  const { output, trace } = await runWithTrace(scenario);
  collector.addResult(output);
  for (const entry of trace) collector.addTraceEntry(entry);
  const inspected = collectProcessFields(output.scenario, collector);
  // The data inspected during the run only counts if it is what the command prints.
  const printed = Object.entries(output.final.processes).map(([address, { data }]) => [address, data] as const);
  expect(new Map(printed)).toEqual(inspected);
  return collector.fields();
});

describe.each(readPins<Released>('run-output'))('%s', (_, worlds) => {
  test.each(Object.entries(worlds))(
    '%s keeps every name in its output and trace',
    async (world, { fields, scenarios }) => {
      const collector = new FieldCollector();
      for (const scenario of [...scenarios, ...(AFTER_CORRECTIONS[world] ?? [])]) {
        collector.addFields(await collectFields(scenario));
      }
      expect(findMissingNames(collector.fields(), fields)).toEqual([]);
    },
  );
});

test('a comparison prints its sides as first and second, and names the side in each trace entry', async () => {
  const comparison = { format: 1, preset: 'one-queue-or-four' };
  const { output, trace } = await runWithTrace<{ first: RunResult; second: RunResult }>(comparison);
  expect(output.first.final.processes).toHaveProperty('dispatcher');
  expect(output.second.final.processes).toHaveProperty('dispatcher');
  expect(new Set(trace.map(({ side }) => side))).toEqual(new Set(['first', 'second']));
});

test.each(['run', 'open', 'link'])('`%s` reads a file that has `panels`, and leaves the field out', async (command) => {
  const scenario = { format: 1, preset: 'naive' };
  const { status, stdout } = await runCli([command, '-'], JSON.stringify({ ...scenario, panels: ['log'] }));
  expect(status).toBe(0);
  expect(stdout).not.toContain('"panels"');
  expect(stdout).toBe((await runCli([command, '-'], JSON.stringify(scenario))).stdout);
});
