import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Scenario, World } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { type RunOptions, startRun } from '#runs/analysis/run.ts';
import { type ProcessReport, readProcess } from '#runs/playback/processReport.ts';
import { cardLoaders } from '#worlds/registry/cards.ts';
import type { WorldId } from '#worlds/registry/ids.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** Starts a run whose processes' cards can be read at any moment. */
export async function startWithReports(
  scenario: Scenario,
  options: RunOptions = {},
  given: World = getWorld(scenario.world)!,
) {
  const world = withTerms(given, scenario);
  const { processNotes: notes } = await cardLoaders[world.id as WorldId]();
  const run = startRun(scenario, world, options);
  const read = (address: Address) =>
    readProcess({ world, scenario, view: run.view, nowMicros: run.nowMicros, notes }, address)!;
  return { run, read };
}

export const getFacts = ({ facts }: ProcessReport) =>
  Object.fromEntries(facts.map(({ label, value }) => [label, value]));

/** A column's cells, by their rows' labels. */
export const getColumn = ({ table }: ProcessReport, column: string) =>
  Object.fromEntries(table?.rows.map(({ label, cells }) => [label, cells[table.columns.indexOf(column)]]) ?? []);

export const listTexts = ({ title, state, purpose, conditions, facts, table, now }: ProcessReport): string[] => [
  `${title} ${state}`,
  purpose,
  ...conditions,
  ...facts.map(({ label, text }) => `${label}: ${text}`),
  ...(table ? [[table.title, ...table.columns], ...table.rows.map(({ label, cells }) => [label, ...cells])] : []).map(
    (row) => row.join(' | '),
  ),
  ...now,
];
