import type { Micros } from '#engine/simulation/kernel/types.ts';
import { MAX_TRIAL_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { PlaygroundAlarm } from '#worlds/common/picture/playground.ts';
import { isRaised } from '../../playback/alarms.ts';
import { withActions } from '../../playback/editableScenario.ts';
import { withLogReplayEnded } from '../../playback/logReplay.ts';
import { createFork, type ForkPeriod, type ForkSample } from '../fork.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import { runUntil, type Task } from '../task.ts';
import type { Move } from './moves.ts';

type TrialSample = ForkSample & {
  /** The states that hold, such as having no leader. */
  readonly states: readonly PlaygroundAlarm[];
};

/** What follows if the user makes some moves at the start of a period. */
export type Trial = ForkPeriod & {
  readonly moves: readonly Move[];
  readonly samples: readonly TrialSample[];
  readonly to: TrialSample;
};

export type TrialTimes = {
  readonly fromMicros: Micros;
  /** In ascending order. The last is the trial's end. */
  readonly sampleMicros: readonly Micros[];
};

/** The run, edited as *Try it* will edit it. */
export function withMoves(run: PlaygroundRun, moves: readonly Move[], fromMicros: Micros): PlaygroundRun {
  const { parameters } = run.history.peek(fromMicros).view;
  const commands = withLogReplayEnded(
    moves.flatMap((move) => move.commands),
    run.world,
    parameters,
  );
  return { ...run, ...withActions(run, fromMicros + 1, commands) };
}

/** Undefined if the fork throws, or reaches its event limit. */
export function* playTrial(run: PlaygroundRun, moves: readonly Move[], times: TrialTimes): Task<Trial | undefined> {
  const { world, playground } = run;
  const { fromMicros, sampleMicros } = times;
  try {
    const { scenario } = withMoves(run, moves, fromMicros);
    const script = toKernelScript(scenario, world).filter(({ atMicros }) => atMicros > fromMicros);
    const fork = createFork(run, fromMicros, script, MAX_TRIAL_EVENTS);
    const samples: TrialSample[] = [];
    for (const micros of sampleMicros) {
      yield* runUntil(fork.simulation, micros);
      const sample = fork.sample();
      const states = playground.alarms.filter((alarm) =>
        isRaised(alarm, sample.values.get(alarm.metricId ?? '') ?? 0, fork.getMoment()),
      );
      samples.push({ ...sample, states });
    }
    return { moves, from: fork.from, samples, to: samples.at(-1)! };
  } catch {
    return undefined;
  }
}
