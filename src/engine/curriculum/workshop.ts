import type { SceneDescription } from '../scene/sceneDescription.ts';
import type { Challenge } from './challenge.ts';
import type { Contingency, NamePair, StageId } from './lesson.ts';
import type { Step } from './step.ts';
import type { Verdicts } from './verdict.ts';

/** A step's duration in a C# plan. */
export type CSharpEstimate = {
  /** A list has one number for each of the step's levels. */
  readonly minutes: number | readonly number[];
  /** Opens the step's notes. A step that gives up time says here what to leave out. */
  readonly note?: string;
  /** The level whose solution people paste instead of writing it. */
  readonly suppliedLevel?: string;
};

/** A lesson's steps, and the data that they refer to. */
export type WorkshopContent<Id extends string = string> = {
  /** The main path. */
  readonly stages: { readonly [stage in StageId]: readonly Step<Id>[] };
  readonly verdicts: Verdicts;
  /** The settings to choose with sliders. */
  readonly challenge?: Challenge;
  /** Our terms beside those that people may already know; `beside` names their source. */
  readonly names?: { readonly beside: string; readonly pairs: readonly NamePair[] };
  /** The pictures of the steps with `showsLogs` and `showsVotes`. They load with the lesson, not with its world. */
  readonly pictures?: { readonly logs: SceneDescription; readonly votes: SceneDescription };
  /** In a custom lesson: the workshop of each imported step, by the step's id. It has that step's challenge and names. */
  readonly origins?: ReadonlyMap<string, WorkshopContent>;
  /** The ids of the steps for a slot of at most this many minutes. A custom lesson has none. */
  readonly shortPlans?: { readonly 45: readonly string[]; readonly 20: readonly string[] };
  /** By step id. A C# plan has the same steps and the same slot, so other steps give up the time that its exercises need. */
  readonly csharp?: { readonly [step: string]: CSharpEstimate };
  /** Specific to this workshop; `facilitating.ts` has the common ones. */
  readonly contingencies: readonly Contingency[];
};

/** The picture that a step shows instead of its world's own. */
export function getStepPicture(content: WorkshopContent, step: Step): SceneDescription | undefined {
  const { pictures } = content.origins?.get(step.id) ?? content;
  if (step.showsVotes) return pictures?.votes;
  return step.showsLogs ? pictures?.logs : undefined;
}
