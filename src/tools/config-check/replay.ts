import { formatMs } from '#common/format/duration.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import { checkParameter } from '#engine/simulation/scenarios/parameters.ts';
import type { Checked, Parameters, Scenario } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';
import { leaderElectionParameters } from '#worlds/leader-election/model/parameters.ts';
import { streamsParameters } from '#worlds/streams/model/parameters.ts';
import { workQueueParameters } from '#worlds/work-queue/model/parameters.ts';

export const WORLD_PARAMETERS = {
  streams: streamsParameters,
  'work-queue': workQueueParameters,
  'leader-election': leaderElectionParameters,
};

/** A run that provokes one failure, if the settings allow it. */
export type Replay = Pick<Scenario, 'parameters' | 'script' | 'untilMs'> & {
  readonly world: keyof typeof WORLD_PARAMETERS;
  readonly title: string;
  readonly watch: string;
  readonly headline: string;
  /** The interval of its fastest recurring timer, which decides how long a run we can afford. */
  readonly tickMs: number;
};

/** A delay within one data centre. */
export const LINK_MS = 1;

const MAX_TICKS = 100_000;
const SPEEDS = [1, 2, 5, 10, 20, 50, 100, 200, 500];
const MAX_SPEED = 1_000;
const PLAYING_TIME_MS = 20_000;

/** A replay as a scenario, or a sentence that names the number that is beyond the simulation's ranges. */
export function toScenario({ tickMs, ...replay }: Replay): Checked<Scenario> {
  const untilMs = Math.ceil(replay.untilMs);
  const maxMs = Math.min(DAY_MS, MAX_TICKS * tickMs);
  if (untilMs > maxMs)
    return refuse('untilMs', `There is no replay, because it would be longer than ${formatMs(maxMs)}.`);
  const parameters: { [name: string]: Parameters[string] } = {};
  for (const description of WORLD_PARAMETERS[replay.world]) {
    const value = replay.parameters[description.name] ?? description.default;
    if (!checkParameter(description, value).ok)
      return refuse(description.name, `There is no replay, because “${description.label}” would be beyond its range.`);
    parameters[description.name] = value;
  }
  const speed = SPEEDS.find((candidate) => untilMs / candidate <= PLAYING_TIME_MS) ?? MAX_SPEED;
  return accept({ format: 1, seed: 7, ...replay, parameters: { ...parameters, plainJobs: true }, untilMs, speed });
}
