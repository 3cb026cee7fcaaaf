import type { LibraryScenario, Preset } from '#engine/simulation/scenarios/preset.ts';
import type { ReplicatedQueueMetricId } from '../model/metrics/index.ts';
import type { RaftScriptEntry, ReplicatedQueue } from '../model/types.ts';

export type RaftPreset = Preset<ReplicatedQueue, ReplicatedQueueMetricId>;

/** Where playback starts. By then server 1 leads. */
const OPENS_AT_MS = 600;

/**
 * Twenty seconds of playback, twenty times slower than real time. A message then takes about a quarter of a second, and
 * there is a heartbeat every second.
 */
const SCENARIO_DEFAULTS = {
  seed: 7,
  opensAtMs: OPENS_AT_MS,
  untilMs: 1_600,
  speed: 0.05,
  headline: 'leaderless',
} as const;

/** Makes server 1 the first leader, with any seed. */
const SERVER_1_LEADS: RaftScriptEntry = { atMs: 20, do: 'elect', target: 'server-1' };

/** Builds a scenario from a preset and the defaults, with server 1 elected before the preset's script. */
export function replicatedQueueScenario<Id extends string>(id: Id, preset: RaftPreset): LibraryScenario<Id> {
  return bareScenario(id, { ...preset, script: [SERVER_1_LEADS, ...(preset.script ?? [])] });
}

/** Builds a scenario from a preset and the defaults, without the initial election. */
export function bareScenario<Id extends string>(id: Id, preset: RaftPreset): LibraryScenario<Id> {
  const parameters = preset.parameters ?? {};
  return { ...SCENARIO_DEFAULTS, script: [], ...preset, format: 1, world: 'replicated-queue', preset: id, parameters };
}
