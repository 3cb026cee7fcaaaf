import { createSimulation, type Simulation } from '../../kernel/simulation.ts';
import { microsOfMs } from '../../kernel/time.ts';
import type { Fold, Micros } from '../../kernel/types.ts';
import type { Hindsight } from '../../scenarios/hindsight.ts';
import { toKernelScript } from '../../scenarios/scenario.ts';
import type { Scenario, World } from '../../scenarios/types.ts';

/** Which promise is to be kept, in which world. */
export type Question = {
  readonly world: World;
  readonly hindsight: Hindsight;
  readonly promise: string;
  /** A rule of the protocol is no matter of choice, so it may cost work. */
  readonly isAboutRules?: boolean;
};

/** How a run stands at a moment. */
export type Standing = {
  readonly kept: readonly string[];
  readonly broken: readonly string[];
  /** How much useful work was done. */
  readonly work: number;
};

/** A run that breaks the promise. */
export type LostRun = {
  readonly scenario: Scenario;
  readonly breaksMicros: Micros;
  /** How it stands at its end, after twice the time, and so on. A changed run is compared with all of these. */
  readonly standings: readonly Standing[];
};

/** How much of the useful work is done in a run that is saved; nothing where it is not saved. */
export type Worth = 'all' | 'half' | 'nothing';

/** A run is asked so many times whether the promise still holds. */
const LOOKS = 40;
const USEFUL_WORK = 'usefulWork';

const usefulWork = ({ usefulWork: { kind, data } }: Hindsight): Fold<number> => ({
  id: USEFUL_WORK,
  hears: [kind],
  start: 0,
  step: (count, entry) => {
    const isUseful = Object.entries(data).every(([field, value]) => entry.data[field] === value);
    return isUseful ? count + 1 : count;
  },
});

/** A simulation at time 0, in which only what is judged is counted. */
export function begin({ world, hindsight }: Question, scenario: Scenario): Simulation {
  return createSimulation({
    world: world.kernel,
    parameters: scenario.parameters,
    seed: scenario.seed,
    script: toKernelScript(scenario, world),
    start: scenario.start,
    folds: [...world.watchers, usefulWork(hindsight)],
  });
}

/** When the promise broke, as far as the run has come. */
function breakMicros({ world, promise }: Question, simulation: Simulation): Micros | undefined {
  const watcher = world.watchers.find(({ id }) => id === promise)!;
  const verdict = watcher.verdict(simulation.foldState(promise), {
    atMicros: simulation.nowMicros,
    view: simulation.view,
  });
  return verdict.kind === 'broken' ? verdict.atMicros : undefined;
}

function standingOf({ world }: Question, simulation: Simulation): Standing {
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  const verdicts = world.watchers.map(({ id, verdict }) => ({ id, ...verdict(simulation.foldState(id), ending) }));
  const are = (kind: string) => verdicts.filter((one) => one.kind === kind).map(({ id }) => id);
  return { kept: are('kept'), broken: are('broken'), work: simulation.foldState<number>(USEFUL_WORK) };
}

/** Plays a scenario in which the promise may break, so many times as long as it is; undefined where the promise holds. */
export function loseRun(question: Question, scenario: Scenario, times: number): LostRun | undefined {
  const simulation = begin(question, scenario);
  const standings: Standing[] = [];
  let breaksMicros: Micros | undefined;
  while (standings.length < times) {
    simulation.runUntil((standings.length + 1) * microsOfMs(scenario.untilMs));
    breaksMicros ??= breakMicros(question, simulation);
    if (breaksMicros === undefined) return undefined;
    standings.push(standingOf(question, simulation));
  }
  return { scenario, breaksMicros: breaksMicros!, standings };
}

/** How much useful work a run does until its end. */
export function workIn(question: Question, scenario: Scenario): number {
  const simulation = begin(question, scenario);
  simulation.runUntil(microsOfMs(scenario.untilMs));
  return simulation.foldState<number>(USEFUL_WORK);
}

/** Plays a changed run from where it stands, until the promise breaks or nothing is left to judge. */
export function worthOf(question: Question, lost: LostRun, simulation: Simulation): Worth {
  const wholeMicros = microsOfMs(lost.scenario.untilMs);
  let worth: Worth = 'all';
  for (const [place, standing] of lost.standings.entries()) {
    const fromMicros = simulation.nowMicros;
    const leftMicros = (place + 1) * wholeMicros - fromMicros;
    for (let look = 1; look <= LOOKS; look++) {
      simulation.runUntil(fromMicros + Math.round((leftMicros * look) / LOOKS));
      if (breakMicros(question, simulation) !== undefined) return 'nothing';
    }
    const here = compare(question, standing, standingOf(question, simulation));
    if (here === 'nothing') return here;
    if (here === 'half') worth = here;
  }
  return worth;
}

/** The promise is kept, nothing else breaks that held before, and the work is done. */
function compare({ promise, isAboutRules }: Question, lost: Standing, saved: Standing): Worth {
  if (!saved.kept.includes(promise) || !saved.broken.every((id) => lost.broken.includes(id))) return 'nothing';
  if (isAboutRules || saved.work >= Math.min(0.9 * lost.work, lost.work - 1)) return 'all';
  return saved.work >= 0.5 * lost.work ? 'half' : 'nothing';
}
