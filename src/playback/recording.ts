import { invariant } from '../simulation/kernel/invariant.ts';
import { msToMicros } from '../simulation/kernel/time.ts';
import type { Fold, Micros } from '../simulation/kernel/types.ts';
import { getSideScenario } from '../simulation/scenarios/compare.ts';
import { getRecordedDecider } from '../simulation/scenarios/recordedRule.ts';
import { toKernelScript } from '../simulation/scenarios/scenario.ts';
import type { Scenario, SideName, World } from '../simulation/scenarios/types.ts';
import { playbackFolds } from './folds.ts';
import { History } from './history.ts';
import { course } from './parting.ts';
import { asOpened, firstDifference, momentOf, type OwnedScenario } from './scripts.ts';
import type { Run } from './types.ts';

export type RecordingOptions = {
  readonly world: World;
  readonly scenario: Scenario;
  /** Where another scenario's world is found; without it only scenarios of `world` can be opened. */
  readonly worldOf?: (id: string) => World | undefined;
  /** Where a library scenario is found: what it says at its stops holds for its own run. */
  readonly presetOf?: (id: string | undefined) => Scenario | undefined;
  /** Wall clock in milliseconds; `performance.now` if absent. */
  readonly now?: () => number;
  /** Compute the digest of the trace while the run goes on; only tests need it. */
  readonly hash?: boolean;
  /** Which side this is of a scenario that has two; the first if absent. The second never plays by itself: it follows. */
  readonly side?: SideName;
};

/** The scenario that is played, as it is now, and the recording of its run. */
export class Recording {
  readonly side: SideName;
  readonly now: () => number;
  world: World;
  opened: Scenario;
  current: OwnedScenario;
  history: History;
  private readonly stateOfRun = new WeakMap<Run, OwnedScenario>();

  constructor(private readonly options: RecordingOptions) {
    this.side = options.side ?? 'first';
    this.now = options.now ?? (() => performance.now());
    this.world = options.world;
    this.opened = options.scenario;
    this.current = asOpened(this.opened);
    this.history = this.record(this.current.scenario);
  }

  /** The library's own form of what was opened. */
  get preset(): Scenario | undefined {
    return this.options.presetOf?.(this.opened.preset);
  }

  get untilMicros(): Micros {
    return msToMicros(this.current.scenario.untilMs);
  }

  get openingMicros(): Micros {
    return this.inBounds(msToMicros(this.current.scenario.opensAtMs ?? 0));
  }

  inBounds(micros: Micros): Micros {
    return Math.min(this.untilMicros, Math.max(0, Math.round(micros)));
  }

  record(whole: Scenario): History {
    const { world } = this;
    const scenario = getSideScenario(whole, this.side);
    const beside = whole.compare === undefined ? [] : [course];
    const folds: readonly Fold[] = [...world.watchers, ...world.measures, ...playbackFolds, ...beside];
    requireDistinctIds(folds);
    return new History({
      world: world.kernel,
      parameters: scenario.parameters,
      seed: scenario.seed,
      script: toKernelScript(scenario, world),
      start: scenario.start,
      decider: getRecordedDecider(scenario),
      folds,
      tell: world.tell,
      now: this.now,
      hash: this.options.hash,
    });
  }

  /** Goes on with another scenario of the same world: from the first difference where that is in the script, else anew. */
  adopt(next: OwnedScenario): void {
    const before = getSideScenario(this.current.scenario, this.side);
    const after = getSideScenario(next.scenario, this.side);
    this.current = { scenario: next.scenario, own: next.own, off: next.off };
    const isSameStart =
      before.seed === after.seed &&
      before.rule === after.rule &&
      JSON.stringify(before.parameters) === JSON.stringify(after.parameters) &&
      JSON.stringify(before.start) === JSON.stringify(after.start);
    if (isSameStart) {
      const fromMicros = firstDifference(before.script, after.script);
      if (fromMicros !== undefined) this.history.branch(fromMicros, toKernelScript(after, this.world));
    } else this.history = this.record(next.scenario);
  }

  /** Takes up a scenario of whichever world, from its beginning. */
  takeUp(scenario: Scenario, state: OwnedScenario): void {
    if (scenario.world !== this.world.id) {
      const other = this.options.worldOf?.(scenario.world);
      invariant(other !== undefined, `there is no world ${scenario.world}`);
      this.world = other;
    }
    this.opened = scenario;
    this.current = state;
    this.history = this.record(state.scenario);
  }

  /** Forgets the run, not the script. */
  restart(): void {
    this.history.branch(0, toKernelScript(getSideScenario(this.current.scenario, this.side), this.world));
  }

  /** The run as it is now, to be kept as Run A. */
  asRun(): Run {
    const { scenario, own } = this.current;
    const lastOwn = scenario.script.findLast((_, index) => own[index]);
    const run: Run = {
      scenario,
      frontierMicros: Math.max(this.history.frontierMicros, lastOwn === undefined ? 0 : momentOf(lastOwn)),
    };
    this.stateOfRun.set(run, this.current);
    return run;
  }

  /** Goes on with a run that was kept. */
  adoptRun(run: Run): void {
    this.adopt(this.stateOfRun.get(run) ?? asOpened(run.scenario));
  }
}

/** A frame finds folds by id, so no two may share one. */
export function requireDistinctIds(folds: readonly Fold[]): void {
  const ids = folds.map(({ id }) => id);
  const twice = ids.find((id, index) => ids.indexOf(id) !== index);
  invariant(twice === undefined, `two folds are called ${twice}`);
}
