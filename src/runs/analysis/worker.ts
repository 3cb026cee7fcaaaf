import type { CaptionWindow } from '#engine/narration/captionWindow.ts';
import type { Caption, Narration, NarrationOptions } from '#engine/narration/types.ts';
import type { Answer, Question } from '#engine/narration/why.ts';
import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import type { EventLimit } from '#engine/simulation/scenarios/eventLimit.ts';
import type { FaultMix } from '#engine/simulation/scenarios/faultMix.ts';
import type { Scenario, SideName, World } from '#engine/simulation/scenarios/types.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { describeShrinkResult } from './descriptions.ts';
import { explain } from './explain.ts';
import { findVulnerabilities } from './faultSweep/findVulnerabilities.ts';
import type { SingleFault } from './faultSweep/singleFault.ts';
import { toStripViews, type VulnerabilityStripView } from './faultSweep/stripView.ts';
import { addHindsight } from './hindsight.ts';
import { narrateWithinLimit } from './narrate.ts';
import { MemoryLimitError } from './runObserver.ts';
import { fuzzWithSeed } from './search.ts';
import { shrink } from './shrink.ts';
import { runSweepJob, type SweepJob, type SweepLine } from './sweep.ts';
import { WindowNarrator } from './windowNarrator.ts';

/**
 * A request to a worker. `job` needs an earlier `open`; the others stand alone.
 * `promise` and `promises` are invariant ids.
 */
export type AnalysisRequest =
  | {
      readonly kind: 'open';
      readonly scenario: Scenario;
      readonly hash: boolean;
      /** Skips the metrics, which is faster. */
      readonly verdictsOnly?: boolean | undefined;
    }
  | { readonly kind: 'job'; readonly job: SweepJob }
  /** Computes a run's captions at a playback speed. */
  | ({ readonly kind: 'narrate'; readonly scenario: Scenario; readonly id: number } & NarrationOptions)
  /** Computes one window of the captions of a playground. */
  | { readonly kind: 'narrateWindow'; readonly scenario: Scenario; readonly window: CaptionWindow; readonly id: number }
  /** Answers a "Why?" question. */
  | {
      readonly kind: 'explain';
      readonly scenario: Scenario;
      readonly question: Question;
      /** Leaves out the cause and the fixes, which take many runs. */
      readonly stepsOnly?: boolean;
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
  /** Finds the periods in which a single fault violates an invariant. */
  | { readonly kind: 'vulnerabilities'; readonly scenario: Scenario; readonly fault: SingleFault; readonly id: number }
  /** Runs one seed with random faults, to try to violate one of these invariants. */
  | {
      readonly kind: 'fuzz';
      readonly scenario: Scenario;
      readonly promises: readonly string[];
      readonly mix: FaultMix;
      readonly seed: number;
      readonly id: number;
    };

/** A worker's result or failure. */
export type AnalysisResponse =
  | { readonly kind: 'done'; readonly index: number; readonly line: SweepLine }
  /** `limit` is set if a run had too many events. */
  | { readonly kind: 'failed'; readonly because: string; readonly limit?: EventLimit }
  /** A sweep's run needs too much memory. */
  | { readonly kind: 'outOfMemory'; readonly reachedMicros: Micros }
  /** The request's run has too many events. */
  | { readonly kind: 'tooLong'; readonly id: number; readonly limit: EventLimit }
  /** The vulnerable periods found so far. `isFinal` marks the final message. */
  | {
      readonly kind: 'vulnerabilities';
      readonly id: number;
      readonly strips: readonly VulnerabilityStripView[];
      readonly isFinal: boolean;
    }
  | ({ readonly kind: 'narrated'; readonly id: number } & Narration)
  /** `captions` is undefined if the worker has yet to reach the window. The next request continues from there. */
  | { readonly kind: 'windowNarrated'; readonly id: number; readonly captions: readonly Caption[] | undefined }
  /** Sent for each refinement; `isFinal` marks the final message. `answer` is undefined if there is no explanation. */
  | {
      readonly kind: 'explained';
      readonly id: number;
      readonly answer: Answer | undefined;
      readonly isFinal: boolean;
    }
  /** The shrunk scenario and its description. Undefined if the invariant holds. */
  | { readonly kind: 'shrunk'; readonly id: number; readonly short: ShrunkRun | undefined }
  /** Like `shrunk`, with the violation's reason as the first sentence. */
  | { readonly kind: 'fuzzed'; readonly id: number; readonly short: ShrunkRun | undefined };

export type ShrunkRun = { readonly scenario: Scenario; readonly words: readonly string[] };

/** Creates a worker's message handler, independent of the transport. */
export function createWorkerHandler(
  getWorld: (id: string) => World | undefined,
  post: (message: AnalysisResponse) => void,
) {
  let opened: { scenario: Scenario; world: World; hash: boolean } | undefined;
  let narrator: WindowNarrator | undefined;
  function getWorldOf(scenario: Scenario): World | undefined {
    const world = getWorld(scenario.world);
    return world && withTerms(world, scenario);
  }
  return (message: AnalysisRequest): void => {
    try {
      if (message.kind === 'open') {
        const world = getWorld(message.scenario.world);
        if (world === undefined) throw new Error(`there is no world ${message.scenario.world}`);
        const { scenario, hash, verdictsOnly } = message;
        opened = { scenario, world: verdictsOnly ? { ...world, metrics: [] } : world, hash };
        return;
      }
      if (message.kind === 'narrate') {
        const { scenario, speed, isAuto, id } = message;
        // The page has left the playground, so that run can be freed.
        narrator = undefined;
        const world = getWorldOf(scenario);
        if (world !== undefined)
          post({ kind: 'narrated', id, ...narrateWithinLimit(scenario, world, { speed, isAuto }) });
        return;
      }
      if (message.kind === 'narrateWindow') {
        const { scenario, window, id } = message;
        if (!narrator?.canNarrate(scenario)) narrator = new WindowNarrator(scenario, getWorldOf(scenario)!);
        post({ kind: 'windowNarrated', id, captions: narrator.narrate(scenario, window) });
        return;
      }
      if (message.kind === 'explain') {
        const { scenario, question, side, stepsOnly, id } = message;
        const world = getWorldOf(scenario);
        let answer: Answer | undefined;
        for (answer of world === undefined ? [] : explain(scenario, world, question, side)) {
          if (stepsOnly) break;
          post({ kind: 'explained', id, answer, isFinal: false });
        }
        if (answer && world && !stepsOnly)
          answer = addHindsight(answer, getSideScenario(scenario, side), world, question);
        post({ kind: 'explained', id, answer, isFinal: true });
        return;
      }
      if (message.kind === 'vulnerabilities') {
        const { scenario, fault, id } = message;
        const world = getWorldOf(scenario);
        let strips: readonly VulnerabilityStripView[] = [];
        for (const report of world === undefined ? [] : findVulnerabilities(scenario, world, fault)) {
          strips = toStripViews(report.strips, world!);
          post({ kind: 'vulnerabilities', id, strips, isFinal: false });
        }
        post({ kind: 'vulnerabilities', id, strips, isFinal: true });
        return;
      }
      if (message.kind === 'shrink') {
        const { scenario, side, promise, id } = message;
        const world = getWorldOf(scenario);
        const shrunk = world && shrink(getSideScenario(scenario, side), world, promise);
        post({
          kind: 'shrunk',
          id,
          short: shrunk && { scenario: shrunk.scenario, words: describeShrinkResult(shrunk, world) },
        });
        return;
      }
      if (message.kind === 'fuzz') {
        const { scenario, promises, mix, seed, id } = message;
        const world = getWorldOf(scenario);
        const found = world && fuzzWithSeed(scenario, world, { promises, mix }, seed);
        const words = found && [found.violation.because, ...describeShrinkResult(found, world)];
        post({ kind: 'fuzzed', id, short: found && { scenario: found.scenario, words: words! } });
        return;
      }
      if (opened === undefined) throw new Error('a job came before its scenario');
      const line = runSweepJob(opened.scenario, message.job, opened.world, opened.hash);
      post({ kind: 'done', index: message.job.index, line });
    } catch (error) {
      if (error instanceof MemoryLimitError) return post({ kind: 'outOfMemory', reachedMicros: error.reachedMicros });
      if (error instanceof EventLimitError) {
        const limit = { maxEvents: error.maxEvents, atMicros: error.atMicros };
        post(
          'id' in message
            ? { kind: 'tooLong', id: message.id, limit }
            : { kind: 'failed', because: error.message, limit },
        );
        return;
      }
      const seed = message.kind === 'job' ? `seed ${message.job.seed}: ` : '';
      post({
        kind: 'failed',
        because: seed + (error instanceof Error ? (error.stack ?? error.message) : String(error)),
      });
    }
  };
}
