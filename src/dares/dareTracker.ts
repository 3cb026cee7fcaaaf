import type { PlaygroundRun } from '../forks/playgroundRun.ts';
import type { Task } from '../forks/task.ts';
import { getSampleMicros } from '../playback/alarms.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import { msToMicros } from '../simulation/kernel/time.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import { findFirstScriptDifference } from '../simulation/scenarios/runDifference.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { Dare } from '../worlds/shared/picture/setup.ts';
import { type DareSample, takeDareSample } from './dareSample.ts';
import { judge } from './judge.ts';

export type DareProgress = {
  /** How many of the dare's stages the run has met. */
  readonly metCount: number;
  readonly solvedAtMicros: Micros | undefined;
};

const getSampleTime = (scenario: Scenario, index: number): Micros =>
  msToMicros(scenario.opensAtMs ?? 0) + index * getSampleMicros(scenario);

export const countSamplesBefore = (scenario: Scenario, micros: Micros): number =>
  Math.max(0, Math.ceil((micros - getSampleTime(scenario, 0)) / getSampleMicros(scenario)));

/** Judges a set-up's dares at any moment of a run. It takes each sample once, until an edit changes the run before it. */
export class DareTracker {
  private run: PlaygroundRun | undefined;
  private readonly samples: DareSample[] = [];

  /** The task may be dropped at any point, and must be when the run is edited. The next one continues its work. */
  *read(run: PlaygroundRun, micros: Micros): Task<readonly DareProgress[]> {
    const { scenario, playground } = run;
    this.samples.splice(this.countValidSamples(run));
    this.run = run;
    const count = countSamplesBefore(scenario, micros);
    const figureIds = new Set(playground.dares.flatMap(listFigures));
    while (this.samples.length < count) {
      this.samples.push(takeSample(run, this.samples.length, figureIds));
      yield;
    }
    const samples = this.samples.slice(0, count);
    return playground.dares.map((dare) => {
      const met = judge(dare, samples);
      const isSolved = met.length === dare.stages.length;
      return { metCount: met.length, solvedAtMicros: isSolved ? getSampleTime(scenario, met.at(-1)!) : undefined };
    });
  }

  private countValidSamples({ history, scenario }: PlaygroundRun): number {
    if (history !== this.run?.history) return 0;
    const editMicros = findFirstScriptDifference(this.run.scenario.script, scenario.script);
    return editMicros === undefined ? this.samples.length : countSamplesBefore(scenario, editMicros);
  }
}

const listFigures = ({ stages }: Dare): readonly string[] =>
  stages
    .flatMap(({ when }) => when)
    .flatMap((condition) => {
      if ('control' in condition) return [];
      return 'rise' in condition ? condition.rise : condition.figure;
    });

/** A run has 3,600 samples before it restarts, so they keep only the figures that the dares read. */
function takeSample(
  { scenario, playground, world, history }: PlaygroundRun,
  index: number,
  figureIds: ReadonlySet<string>,
): DareSample {
  const [fromMicros, atMicros] = [getSampleTime(scenario, index - 1), getSampleTime(scenario, index)];
  const verbs = scenario.script
    .filter((entry) => getEntryMicros(entry) > fromMicros && getEntryMicros(entry) <= atMicros)
    .map((entry) => entry.do);
  const sample = takeDareSample(playground, world, history.peek(atMicros), verbs);
  return { ...sample, figures: new Map([...sample.figures].filter(([id]) => figureIds.has(id))) };
}
