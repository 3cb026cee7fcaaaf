import { shallow } from 'zustand/shallow';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { Counterfactual, type CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import { isSameChange } from '#runs/forks/counterfactual/fixChange.ts';
import { type PlaygroundRun, toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { getScoreMicros } from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { runInSlices } from '../../../ui/runInSlices.ts';

const SLICE_MS = 3;
/** In wall time. A reading stands in for the next one this long, so that playback doesn't make it flicker. */
const MAX_LAG_MS = 2_000;

type Moment = { readonly counterfactual: Counterfactual; readonly run: PlaygroundRun; readonly viewMicros: Micros };

const getPast = ({ script }: Scenario, micros: Micros) => script.filter((entry) => getEntryMicros(entry) <= micros);

/** Keeps a session's counterfactual at the playhead, in slices between the frames. */
class CounterfactualStore {
  private readonly listeners = new Set<() => void>();
  private inputs: readonly unknown[] = [];
  private target: Moment | undefined;
  private shown: (Moment & { readonly reading: CounterfactualResult }) | undefined;
  /** The target's counterfactual has its samples up to here. */
  private reachedMicros = 0;
  private cancel: (() => void) | undefined;

  constructor(private readonly session: Session) {
    session.subscribe(() => this.update());
  }

  subscribe(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Undefined without a counterfactual, and while it is far behind. */
  read(): CounterfactualResult | undefined {
    // The caller may have heard of a change before this store.
    this.update();
    return this.shown?.reading;
  }

  /** For a saved picture, which can't wait for the slices. */
  readSync(): CounterfactualResult | undefined {
    this.update();
    if (this.target !== undefined) {
      Array.from(this.target.counterfactual.catchUp(this.target.viewMicros));
      this.show(this.target);
    }
    return this.shown?.reading;
  }

  private update(): void {
    const { isPlayground, scenario, viewMicros, pendingSeekMicros, tried } = this.session.getState();
    const playground = isPlayground ? getPlayground(scenario) : undefined;
    const isSeeking = pendingSeekMicros !== undefined;
    // A reading changes only at a sample or a command.
    const scoreMicros = getScoreMicros(this.session.getState());
    const position = [scoreMicros, getPast(scenario, viewMicros).length];
    const inputs = [playground, scenario, tried, this.session.history(), isSeeking, ...position];
    if (shallow(inputs, this.inputs)) return;
    this.inputs = inputs;
    this.cancel?.();

    const run = playground && toPlaygroundRun(this.session, playground);
    const counterfactual = run && Counterfactual.of(run, viewMicros, this.target?.counterfactual, scoreMicros);
    if (counterfactual !== this.target?.counterfactual) this.reachedMicros = 0;
    const target = run && counterfactual && { counterfactual, run, viewMicros: scoreMicros };
    this.target = target;
    if (target === undefined || !this.canStandIn(target)) this.shown = undefined;
    if (target === undefined) return;
    if (scoreMicros <= this.reachedMicros) this.show(target);
    else if (!isSeeking) this.catchUp(target);
  }

  private catchUp(target: Moment): void {
    this.cancel = runInSlices(target.counterfactual.catchUp(target.viewMicros), SLICE_MS, () => {
      this.show(target);
      for (const listener of this.listeners) listener();
    });
  }

  private show(moment: Moment): void {
    const result = moment.counterfactual.read(moment.viewMicros);
    this.reachedMicros = result?.end ? Number.POSITIVE_INFINITY : Math.max(this.reachedMicros, moment.viewMicros);
    this.shown = result && { ...moment, reading: result };
  }

  private canStandIn({ counterfactual, run, viewMicros }: Moment): boolean {
    const { shown } = this;
    const { playing, speed } = this.session.getState();
    const lagMicros = msToMicros(MAX_LAG_MS * Math.max(run.scenario.speed, playing ? speed : 0));
    if (shown === undefined || Math.abs(viewMicros - shown.viewMicros) > lagMicros) return false;
    if (counterfactual === shown.counterfactual) return true;
    // A following phone hears of a fault slightly late, which rebuilds its counterfactual.
    const toOlderPast = ({ scenario }: PlaygroundRun) => JSON.stringify(getPast(scenario, viewMicros - lagMicros));
    const isSameRun = run.history === shown.run.history && toOlderPast(run) === toOlderPast(shown.run);
    return playing && isSameRun && isSameChange(counterfactual.change, shown.counterfactual.change);
  }
}

const stores = new WeakMap<Session, CounterfactualStore>();

export function getCounterfactualStore(session: Session): CounterfactualStore {
  if (!stores.has(session)) stores.set(session, new CounterfactualStore(session));
  return stores.get(session)!;
}
