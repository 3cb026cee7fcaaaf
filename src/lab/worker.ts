import { sideOf } from '../scenarios/compare.ts';
import type { FaultMix } from '../scenarios/faultMix.ts';
import type { Scenario, SideName, World } from '../scenarios/types.ts';
import type { Caption } from '../telling/commentator.ts';
import type { Answer, Question } from '../telling/why.ts';
import { explain } from './explain.ts';
import type { RowEnd } from './hindsight/lateChanges.ts';
import { findIn, type Part } from './hindsight/parts.ts';
import { lateShownOf, rowsShownOf, type ShownLate, type ShownRow } from './hindsight/shownRow.ts';
import { type ShownStrip, shownStrips } from './hindsight/shownStrips.ts';
import type { SingleFault } from './hindsight/singleFault.ts';
import { weak } from './hindsight/weak.ts';
import { narrate } from './narrate.ts';
import { attack } from './search.ts';
import { shrink } from './shrink.ts';
import { type Job, runJob, type SweepLine } from './sweep.ts';
import { tookWords } from './tookWords.ts';

/** A request to a worker. `job` needs an earlier `open`, and `part` an earlier `search`; the others stand alone. */
export type ToWorker =
  | {
      readonly kind: 'open';
      readonly scenario: Scenario;
      readonly hash: boolean;
      /** Skips the metrics, which is faster. */
      readonly verdictsOnly?: boolean | undefined;
    }
  | { readonly kind: 'job'; readonly job: Job }
  /** Computes a run's captions at a playback speed. */
  | { readonly kind: 'narrate'; readonly scenario: Scenario; readonly speed: number; readonly id: number }
  /** Answers a "Why?" question. */
  | {
      readonly kind: 'explain';
      readonly scenario: Scenario;
      readonly question: Question;
      readonly side: SideName;
      readonly id: number;
    }
  /** Minimises a scenario that violates an invariant. */
  | {
      readonly kind: 'shrink';
      readonly scenario: Scenario;
      readonly side: SideName;
      readonly promise: string;
      readonly id: number;
    }
  /** Starts a search for fixes, whose parts are then requested by `part`. */
  | { readonly kind: 'search'; readonly scenario: Scenario; readonly promise: string }
  | { readonly kind: 'part'; readonly index: number }
  /** Computes the partial benefit of applying these fixes late. */
  | {
      readonly kind: 'late';
      readonly scenario: Scenario;
      readonly promise: string;
      readonly rows: readonly RowEnd[];
      readonly id: number;
    }
  /** Finds the periods in which a single fault violates an invariant. */
  | { readonly kind: 'weak'; readonly scenario: Scenario; readonly fault: SingleFault; readonly id: number }
  /** Runs one seed with random faults, to try to violate one of these invariants. */
  | {
      readonly kind: 'attack';
      readonly scenario: Scenario;
      readonly promises: readonly string[];
      readonly mix: FaultMix;
      readonly seed: number;
      readonly id: number;
    };

/** A worker's result or failure. */
export type FromWorker =
  | { readonly kind: 'done'; readonly index: number; readonly line: SweepLine }
  | { readonly kind: 'failed'; readonly because: string }
  | { readonly kind: 'searched'; readonly index: number; readonly line: Part<ShownRow> }
  /** In the order of the request's `rows`. */
  | { readonly kind: 'late'; readonly id: number; readonly late: readonly (ShownLate | undefined)[] }
  /** The vulnerable periods found so far. `isWhole` marks the final message. */
  | {
      readonly kind: 'weak';
      readonly id: number;
      readonly strips: readonly ShownStrip[];
      readonly isWhole: boolean;
    }
  | { readonly kind: 'told'; readonly id: number; readonly captions: readonly Caption[] }
  /** Sent for each refinement; `isWhole` marks the final message. `answer` is undefined if there is no explanation. */
  | { readonly kind: 'explained'; readonly id: number; readonly answer: Answer | undefined; readonly isWhole: boolean }
  /** The shrunk scenario and its description. Undefined if the invariant holds. */
  | { readonly kind: 'shrunk'; readonly id: number; readonly short: ShortRun | undefined }
  /** Like `shrunk`, with the violation's reason as the first sentence. */
  | { readonly kind: 'attacked'; readonly id: number; readonly short: ShortRun | undefined };

export type ShortRun = { readonly scenario: Scenario; readonly words: readonly string[] };

/** Creates a worker's message handler, independent of the transport. */
export function serveJobs(getWorld: (id: string) => World | undefined, post: (message: FromWorker) => void) {
  let opened: { scenario: Scenario; world: World; hash: boolean } | undefined;
  let search: ((partIndex: number) => Part<ShownRow>) | undefined;
  return (message: ToWorker): void => {
    try {
      if (message.kind === 'open') {
        const world = getWorld(message.scenario.world);
        if (world === undefined) throw new Error(`there is no world ${message.scenario.world}`);
        const { scenario, hash, verdictsOnly } = message;
        opened = { scenario, world: verdictsOnly ? { ...world, measures: [] } : world, hash };
        return;
      }
      if (message.kind === 'narrate') {
        const { scenario, speed, id } = message;
        const world = getWorld(scenario.world);
        if (world !== undefined) post({ kind: 'told', id, captions: narrate(scenario, world, speed) });
        return;
      }
      if (message.kind === 'explain') {
        const { scenario, question, side, id } = message;
        const world = getWorld(scenario.world);
        let answer: Answer | undefined;
        for (answer of world === undefined ? [] : explain(scenario, world, question, side))
          post({ kind: 'explained', id, answer, isWhole: false });
        post({ kind: 'explained', id, answer, isWhole: true });
        return;
      }
      if (message.kind === 'search') {
        const { scenario, promise } = message;
        const world = getWorld(scenario.world)!;
        const [find, toView] = [findIn(scenario, world, promise), rowsShownOf(scenario, world)];
        search = (partIndex) => {
          const { isRule, rows } = find(partIndex);
          return { isRule, rows: rows.map(toView) };
        };
        return;
      }
      if (message.kind === 'part') {
        const { index } = message;
        post({ kind: 'searched', index, line: search!(index) });
        return;
      }
      if (message.kind === 'late') {
        const { scenario, promise, rows, id } = message;
        post({ kind: 'late', id, late: rows.map(lateShownOf(scenario, getWorld(scenario.world)!, promise)) });
        return;
      }
      if (message.kind === 'weak') {
        const { scenario, fault, id } = message;
        const world = getWorld(scenario.world);
        let strips: readonly ShownStrip[] = [];
        for (const report of world === undefined ? [] : weak(scenario, world, fault)) {
          strips = shownStrips(report.strips, world!);
          post({ kind: 'weak', id, strips, isWhole: false });
        }
        post({ kind: 'weak', id, strips, isWhole: true });
        return;
      }
      if (message.kind === 'shrink') {
        const { scenario, side, promise, id } = message;
        const world = getWorld(scenario.world);
        const shrunk = world && shrink(sideOf(scenario, side), world, promise);
        post({ kind: 'shrunk', id, short: shrunk && { scenario: shrunk.scenario, words: tookWords(shrunk, world) } });
        return;
      }
      if (message.kind === 'attack') {
        const { scenario, promises, mix, seed, id } = message;
        const world = getWorld(scenario.world);
        const found = world && attack(scenario, world, { promises, mix }, seed);
        const words = found && [found.broke.because, ...tookWords(found, world)];
        post({ kind: 'attacked', id, short: found && { scenario: found.scenario, words: words! } });
        return;
      }
      if (opened === undefined) throw new Error('a job came before its scenario');
      const line = runJob(opened.scenario, message.job, opened.world, opened.hash);
      post({ kind: 'done', index: message.job.index, line });
    } catch (error) {
      const seed = message.kind === 'job' ? `seed ${message.job.seed}: ` : '';
      post({
        kind: 'failed',
        because: seed + (error instanceof Error ? (error.stack ?? error.message) : String(error)),
      });
    }
  };
}
