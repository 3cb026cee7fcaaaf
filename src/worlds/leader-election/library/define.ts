import type { Preset } from '../../../scenarios/preset.ts';
import type { Scenario, ScenarioEntry } from '../../../scenarios/types.ts';
import type { LeaderElection } from '../types.ts';

/** The first moment that is shown. By then coordinator 1 leads with the first token. */
const OPENS_AT_MS = 1_000;

/** Common values of these scenarios: twenty seconds, at normal speed. */
const HOUSE = { seed: 7, opensAtMs: OPENS_AT_MS, untilMs: 20_000, speed: 1, headline: 'leaderless' } as const;

/** Completes a leader-election scenario. */
export function leaderElectionScenario(id: string, preset: Preset<LeaderElection>): Scenario {
  const parameters = preset.parameters ?? {};
  return { ...HOUSE, script: [], ...preset, format: 1, world: 'leader-election', preset: id, parameters };
}

/** The token of the first grant, and of the one after it. */
export const FIRST_TOKEN = 33;
export const SECOND_TOKEN = FIRST_TOKEN + 1;

/** When the fault happens in most of these scenarios. */
export const FAULT_AT_MS = 3_000;

/** The leader crashes. With `restartAtMs`, it restarts then. */
export function crashLeader(restartAtMs?: number): readonly ScenarioEntry<LeaderElection>[] {
  const crash = { atMs: FAULT_AT_MS, do: 'crash', target: 'leader' } as const;
  return restartAtMs === undefined ? [crash] : [crash, { atMs: restartAtMs, do: 'restart', target: 'coordinator-1' }];
}

/** Cuts the links between coordinator 1 and these, in both directions. */
export function cutOff(
  atMs: number,
  others: readonly string[],
  verb: 'cut' | 'mend' = 'cut',
): readonly ScenarioEntry<LeaderElection>[] {
  return others.map((to) => ({ atMs, do: verb, from: 'coordinator-1', to }));
}
