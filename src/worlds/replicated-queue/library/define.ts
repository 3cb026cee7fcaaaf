import type { Scenario } from '../../../scenarios/types.ts';
import type { RaftPreset, RaftScriptEntry } from '../types.ts';

/** The page opens a run at this time. By then server 1 leads. */
export const OPENS_AT_MS = 600;

/**
 * The defaults of the replicated-queue scenarios: twenty seconds on the page, twenty times slower than real time. A message
 * then takes about a quarter of a second, and there is a heartbeat every second.
 */
const HOUSE = { seed: 7, opensAtMs: OPENS_AT_MS, untilMs: 1_600, speed: 0.05, headline: 'leaderless' } as const;

/** Makes server 1 the first leader, with any seed. */
export const SERVER_1_LEADS: RaftScriptEntry = { atMs: 20, do: 'elect', target: 'server-1' };

/** Completes a scenario of the replicated queue. Its script starts after the election of server 1. */
export function replicatedQueueScenario(id: string, preset: RaftPreset): Scenario {
  return bareScenario(id, { ...preset, script: [SERVER_1_LEADS, ...(preset.script ?? [])] });
}

/** Completes a scenario in which nothing comes before its own script. */
export function bareScenario(id: string, preset: RaftPreset): Scenario {
  const parameters = preset.parameters ?? {};
  return { ...HOUSE, script: [], ...preset, format: 1, world: 'replicated-queue', preset: id, parameters };
}
