import type { Failure } from '#engine/failures/failure.ts';
import type { FixTexts } from '#engine/failures/failureTexts.ts';
import type { ActionPhrases } from '#engine/narration/actionPhrases.ts';
import type { CaptionRule } from '#engine/narration/captionRule.ts';
import type { FindDifferences } from '#engine/narration/comparison.ts';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import type { Reasons } from '#engine/narration/why.ts';
import type { KernelEntry } from '#engine/simulation/kernel/types.ts';
import { explanations as leaderElection } from '../leader-election/explanations/index.ts';
import { explanations as distribution } from '../load-balancing/explanations/index.ts';
import { explanations as replicatedQueue } from '../raft/explanations/index.ts';
import { explanations as sharedState } from '../shared-state/explanations/index.ts';
import { explanations as streams } from '../streams/explanations/index.ts';
import { explanations as webApp } from '../web-app/explanations/index.ts';
import { explanations as workQueue } from '../work-queue/explanations/index.ts';
import { type ByWorld, findForWorld, getForWorld } from './ids.ts';

/** What a world's `explanations/index.ts` exports as `explanations`. */
type WorldExplanations = {
  readonly captionRules: readonly CaptionRule[];
  /** The answers to "Why?". */
  readonly reasons: Reasons;
  /** The named failures. Among those that fit a run, the earlier one is tried first. */
  readonly failures: readonly Failure[];
  readonly fixTexts: FixTexts;
  /** The fixes that no detector replays. A playground may have a control for one. */
  readonly procedures: FixTexts;
  /** By verb, how a story tells the world's own commands. */
  readonly commandPhrases?: { readonly [verb: string]: ActionPhrases };
  /** A noun phrase with a time link, for a change of a setting that stands for an event in an imported log. */
  describeScriptedChange?(change: KernelEntry<'parameterChanged'>, run: RunHistory): string | undefined;
  /** Describes how the two sides of a comparison decide differently. */
  readonly findDifferences?: FindDifferences;
};

/** A world's detectors and comparisons accept only its own runs, which the general types can't express. */
type OwnExplanations = Omit<WorldExplanations, 'failures' | 'findDifferences'> & {
  readonly failures: readonly (Omit<Failure, 'detect'> & { detect(...args: never[]): unknown })[];
  readonly findDifferences?: (...args: never[]) => ReturnType<FindDifferences>;
};

const byId: ByWorld<OwnExplanations> = {
  'work-queue': workQueue,
  distribution,
  'leader-election': leaderElection,
  'replicated-queue': replicatedQueue,
  streams,
  'shared-state': sharedState,
  'web-app': webApp,
};

/** For the analysis worker and the CLI. The page must not import this, because it loads every world. */
export const explanationsByWorld = byId as ByWorld<WorldExplanations>;

export const getExplanations = (worldId: string): WorldExplanations => getForWorld(explanationsByWorld, worldId);

export const findExplanations = (worldId: string): WorldExplanations | undefined =>
  findForWorld(explanationsByWorld, worldId);
