import { findFixes } from '#runs/analysis/fixes/findFixes.ts';
import { summarizeRun } from '#runs/analysis/fixes/summary.ts';
import { catalogue } from '#worlds/registry/library.ts';
import { getWorld } from '#worlds/registry/worlds.ts';

/** The complete reports of fixes for a few failing presets, as JSON by preset id. */
export function computeFixReports(): { [preset: string]: string } {
  const runs = [
    ['retry-at-once', 'noJobLost'],
    ['paused-zombie', 'noStaleWriteAccepted'],
    ['lost-reply', 'eachJobTakesEffectOnce'],
  ] as const;
  return Object.fromEntries(
    runs.map(([id, invariantId]) => {
      const scenario = catalogue.presets.find(({ preset }) => preset === id)!;
      const world = getWorld(scenario.world)!;
      return [
        id,
        JSON.stringify([...findFixes(summarizeRun(scenario, world), { invariantId, hasDeadlines: true })].at(-1)),
      ];
    }),
  );
}
