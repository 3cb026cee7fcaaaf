import type { PageId } from '../failures/failureTexts.ts';
import type { RecipeRef } from '../recipes/index.ts';
import type { ProgramId } from '../simulation/programs/programId.ts';
import type { CardSubject } from '../simulation/scenarios/cardSubject.ts';
import type { JsonObject } from '../simulation/scenarios/json.ts';
import type { StageView } from '../simulation/scenarios/stageView.ts';
import type { Choice } from './choice.ts';
import type { Goal } from './goal.ts';
import type { AboutSteps } from './plan.ts';
import type { Preview } from './preview.ts';
import type { TaughtFix } from './verdict.ts';

/** The run beside a step. */
export type StepRun<Id extends string = string> = {
  /** Empty for a custom run that isn't based on a preset. */
  readonly preset: Id;
  /** A run as a custom lesson stores it. It replaces `preset` and `rule`. */
  readonly own?: JsonObject;
  /** The rule whose decisions people make by hand in this run. */
  readonly rule?: string;
  /** Starts the run later than its preset does, so that the picture shows what the text explains. */
  readonly opensAtMs?: number;
  /** Defaults to the picture. */
  readonly view?: StageView;
  /** Set if the question is about a comparison's second side, which the step then opens on. */
  readonly side?: 'second';
  /** Where Raft's ring and its logs don't both fit, the picture drops the ring instead of the logs. */
  readonly showsLogs?: true;
  /** As `showsLogs`, with each server's vote in the latest election beside its log. */
  readonly showsVotes?: true;
};

/** Optional steps behind a link. After the last one, the lesson returns to the step that has the link. */
export type Detour<Id extends string = string> = {
  readonly label: string;
  readonly steps: readonly Step<Id>[];
  /** The link follows the verdict's text, so a phone and the projector show it too. It takes the place of a `closerLook`. */
  readonly isInVerdict?: true;
  /** An activity instead of further reading, so it has a button, which the projector shows without *Tools*. */
  readonly isButton?: true;
  /** Only a plan can have these steps, so there is no link. */
  readonly isPlanOnly?: true;
};

/** A passage in one of a step's texts that refers to other steps. A plan without any of them replaces or removes it. */
type Mention = { readonly of: readonly string[]; readonly text: string; readonly otherwise?: string };

type StepBase<Id extends string> = StepRun<Id> & {
  /** Unique in its lesson. It appears in links, so it must not change. */
  readonly id: string;
  /** Names the situation, never the outcome. */
  readonly title: string;
  /** The planned duration in a workshop. */
  readonly minutes: number;
  /** For the facilitator only. */
  readonly notes?: string;
  /** For the facilitator: how to save time here. */
  readonly ifRunningLate?: string;
  /** For a workshop's first step. */
  readonly preview?: Preview;
  readonly more?: readonly Detour<Id>[];
  /** The ids of the steps that a plan brings along, besides those that `getNeeds` infers. An empty list, or a program's, replaces those. */
  readonly needs?: readonly string[];
  readonly mentions?: readonly Mention[];
  /** The ids by which custom lessons import this step, instead of its own. They are stored, so they must not change. */
  readonly sections?: readonly string[];
  /**
   * The released steps that this one has absorbed. Whatever names their ids opens this step. A step that played a run
   * is listed whole, because custom lessons that import its section still play it.
   */
  readonly replaces?: readonly (string | RunStep<Id>)[];
  /** The questions of released text fields that this step no longer has, by field id. The recap shows their notes. */
  readonly removedFields?: { readonly [field: string]: string };
  /** Written by the author of a custom lesson, so its links are rendered as plain text. */
  readonly isUntrusted?: true;
  /** That author's name. */
  readonly by?: string;
  /** The language of that author's texts, and of the title if they wrote it. */
  readonly lang?: string;
  readonly titleLang?: string | undefined;
};

/** The run of a step that doesn't play it stands still, at this time or else at its start. */
type StillStep<Id extends string> = StepBase<Id> & {
  readonly atMs?: number;
  /** No run shows what the text is about, so the text takes the stage's room. */
  readonly hidesRun?: true;
  /** Folded below the step's content, as a topic of its own. */
  readonly recipe?: RecipeRef;
};

/** Sets a fix apart on a workshop's last page, because its code is for those who operate a product. */
type OperatorSection = {
  readonly fixId: string;
  readonly title: string;
  /** The failure that they should read about. */
  readonly page: { readonly id: PageId; readonly title: string };
};

/** An item of a recap's checklist. It is also one of the step's `mentions`, so a plan keeps only what it teaches. */
export type Check = Mention & {
  /** A question about the reader's own system. */
  readonly text: string;
  readonly whereToLook: string;
};

export type ReadStep<Id extends string = string> = StillStep<Id> & {
  readonly kind: 'read';
  readonly say: string;
  /** Text without a heading. Coming from a step with the same run, that run stays as it is. */
  readonly isContinuation?: true;
  /** A figure or table below the text. `takeaways` ends a workshop. */
  readonly part?: 'photo' | 'names' | 'ladder' | 'policies' | 'takeaways';
  /** The step plays this shift of *On call*. */
  readonly deals?: readonly { readonly incidentId: string; readonly seed: number }[];
  /** For `takeaways`. */
  readonly checks?: readonly Check[];
  /** For `takeaways`: fixes to list although the main path doesn't play them. */
  readonly moreFixes?: readonly (TaughtFix & AboutSteps)[];
  /** For `takeaways`. */
  readonly operatorSection?: OperatorSection;
  /** For `takeaways`: an experiment with a real program. `address` is a fragment. */
  readonly lab?: { readonly title: string; readonly address: string };
};

/** A question for the learner to think about, or for the room to discuss. */
export type AskStep<Id extends string = string> = StillStep<Id> & {
  readonly kind: 'ask';
  readonly say?: string;
  readonly question: string;
  /** Adds a text field. Browsers store the answer under this id, so it is unique across lessons and must not change. */
  readonly field?: string;
  /** The id of an earlier field, whose answer is quoted above the question. */
  readonly recalls?: string;
  /** Shown after the learner has had time to think. */
  readonly answer?: string;
  /** For the facilitator only: the wrong idea that the question exposes. */
  readonly misconception?: string;
};

/** The learner writes a rule, and stress-tests it once it passes. */
export type CodeStep<Id extends string = string> = StillStep<Id> & {
  readonly kind: 'code';
  readonly exercise: string;
  /** Why the exercise matters, in a sentence or two. */
  readonly say?: string;
  /** Offers the lesson's challenge as an alternative to code, introduced by this text. */
  readonly sliders?: string;
};

/** A step with the workshop's program. Its `preset` is never shown: it only names the world in the step's link. */
export type ProgramStep<Id extends string = string> = StepBase<Id> & {
  readonly kind: 'program';
  readonly program: ProgramId;
  /** The learner watches the starter fail, passes the levels, or tries their own faults on their own code. */
  readonly task: 'watch' | 'build' | 'break';
  /** The tool for the first fault that `say` asks for, unless that is *Kill*. */
  readonly tool?: 'freeze';
  /** The ids of consecutive levels. Only `build` has more than one, and `break` has `free-play`. */
  readonly levels: readonly [string, ...string[]];
  /** With `build`, it stands above the first level's brief. Otherwise it replaces the brief. */
  readonly say?: string;
  /** Set by a plan that leaves out the level before this step's, so that the two change places. */
  readonly isEarly?: true;
  /** Set by a C# plan: the level whose solution people paste instead of writing it. */
  readonly suppliedLevel?: string;
};

/** A link in a verdict, which opens a card on the step's run. Its texts are plain. */
export type CloserLook = {
  readonly label: string;
  readonly card: CardSubject;
  /** What to do, shown above the card. */
  readonly task: string;
  /** First goes back to the run's first command of this kind. */
  readonly rewindsTo?: 'crash';
};

type PlayedStep<Id extends string> = StepBase<Id> & {
  readonly closerLook?: CloserLook;
  /** For a run that the learner has already bet on, and sees again in another view. */
  readonly skipsBet?: true;
  /** Replaces the text of the preset's verdict. */
  readonly after?: string;
  /** The learner chooses this run from three fixes, instead of betting on it. */
  readonly choice?: Choice<Id>;
};

/** Read, bet, run, verdict. */
export type RunStep<Id extends string = string> = PlayedStep<Id> & {
  readonly kind: 'run';
  readonly say: string;
  readonly goal?: Goal;
};

/** Plays the fix of the previous step's verdict. That verdict has introduced it, so it starts with the bet. */
export type FixStep<Id extends string = string> = PlayedStep<Id> & { readonly kind: 'fix' };

/**
 * One idea of a lesson. All its text is markup (`markup.ts`), and placeholders refer to its run.
 * A workshop passes its world's preset ids as `Id`, so that a misspelt one fails `tsc`.
 */
export type Step<Id extends string = string> =
  ReadStep<Id> | AskStep<Id> | CodeStep<Id> | ProgramStep<Id> | RunStep<Id> | FixStep<Id>;

export const isPlayed = (step: Step): step is RunStep | FixStep => step.kind === 'run' || step.kind === 'fix';

/** Whether people write code at this step. */
export const isExercise = (step: Step): boolean =>
  step.kind === 'code' || (step.kind === 'program' && step.task === 'build');

export const buildsProgram = (step: Step, programId: string): boolean =>
  step.kind === 'program' && step.task === 'build' && step.program === programId;

/** Whether `next` is a choice of fixes for the problem that `step` shows. A choice may also bring a problem of its own. */
export function isChoiceAfter(step: Step, next: Step | undefined): boolean {
  if (next === undefined || !isPlayed(next) || next.choice === undefined) return false;
  // A `fix` step may open on an earlier run of the same problem.
  return next.kind === 'fix' || next.choice.problem === step.preset;
}

/** The runs that a step has absorbed. */
export const getReplacedRuns = ({ replaces = [] }: Step): readonly RunStep[] =>
  replaces.filter((replaced) => typeof replaced !== 'string');

/** The ids that open a step: its own, and those of the steps that it replaces. */
export const getStepIds = ({ id, replaces = [] }: Step): readonly string[] => [
  id,
  ...replaces.map((replaced) => (typeof replaced === 'string' ? replaced : replaced.id)),
];

/** The questions under which a browser may have stored a note for this step, by field id. */
export const getTextFields = (step: Step): { readonly [field: string]: string } => ({
  ...step.removedFields,
  ...(step.kind === 'ask' && step.field !== undefined && { [step.field]: step.question }),
});

/** In order. A step that isn't played has only `read`, and `verdict` if it has an answer. */
const PHASES = ['read', 'bet', 'run', 'verdict'] as const;

export type Phase = (typeof PHASES)[number];

/** A place in a lesson. A learner's page, the projector, its notes and the following phones all render the same one. */
export type Position = { readonly step: string; readonly phase: Phase };
