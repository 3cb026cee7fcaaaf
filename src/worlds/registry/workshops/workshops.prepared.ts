import type { Lesson, StageId } from '../../../curriculum/lesson.ts';
import { getLessonPath, isFinalStep, type PlacedStep } from '../../../curriculum/lessonPath.ts';
import { getStages } from '../../../curriculum/stages.ts';
import { getStepIds, getTextFields, type Step } from '../../../curriculum/step.ts';
import { sumBy } from '../../../utils/math.ts';
import { capitalize } from '../../../utils/text.ts';
import { getForWorld, type WorldId } from '../ids.ts';
import { lessons } from '../lessons.ts';
import { workshopContents } from './contents.ts';

/*
 * Workshop summaries for the site's pages, without the lesson content. Evaluated at build time (`scripts/site/prepared.ts`).
 */

export type Workshop = {
  readonly lesson: string;
  readonly world: WorldId;
  readonly number: number;
  /** The lesson's title before its colon, and after it. */
  readonly title: string;
  readonly subtitle: string;
  readonly about: string;
  /** The time to book: the steps' minutes, rounded up to a quarter of an hour. */
  readonly minutes: number;
  /** The preset whose picture stands for the workshop and its world. */
  readonly picture: string;
  readonly stages: readonly {
    readonly id: StageId;
    readonly title: string;
    /** The keys of the saved answers and rules that show that the learner has reached this stage. */
    readonly storageKeys: readonly string[];
    /** Every id that opens a step of this stage, including optional and replaced ones. */
    readonly stepIds: readonly string[];
  }[];
  /** The ids that open a step at which the workshop counts as finished. */
  readonly finalStepIds: readonly string[];
  /** The ids that open the first step with the program's editor, or one of its optional steps. */
  readonly buildStepIds: readonly string[];
  /** The command's arguments that create and run the C# starter of its main exercise. */
  readonly csharpCheck: string;
};

const SLOT_MINUTES = 15;
/** A workshop's first step with its program's editor. */
const BUILD_STEP_ID = 'build';

/** These steps have moved, or become optional. Stored work shows that the learner reached the stage that had them. */
const RELEASED_STAGES: { readonly [storageKey: string]: StageId } = {
  'lockstep.guess.three-counts': 'observe',
  'lockstep.guess.after-a-timeout': 'discuss',
  'lockstep.rule.after-failure': 'implement',
  'lockstep.rule.choose-worker': 'implement',
  'lockstep.rule.may-still-act': 'implement',
  'lockstep.chosen.01-work-queues': 'implement',
  'lockstep.chosen.02-sharing-work': 'implement',
  'lockstep.chosen.03-leader-election': 'implement',
};

function getStorageKeys(step: Step, lesson: string): readonly string[] {
  // *Build* edits the same code, and every release with programs saves the learner's place.
  if (step.kind === 'program') return [];
  if (step.kind !== 'code') return Object.keys(getTextFields(step)).map((field) => `lockstep.guess.${field}`);
  return [`lockstep.rule.${step.exercise}`, ...(step.sliders === undefined ? [] : [`lockstep.chosen.${lesson}`])];
}

/** Work in any other optional step shows nothing, because earlier releases had those steps elsewhere. */
const findReachedStage = (storageKey: string, { stage, detour }: PlacedStep): StageId | undefined =>
  RELEASED_STAGES[storageKey] ?? (detour === undefined ? stage : undefined);

function getCSharpCheck(steps: readonly Step[]): string {
  const program = steps.find((step) => step.kind === 'program')?.program;
  if (program !== undefined) return `build ${program} ${capitalize(program)}.cs`;
  return `exercise ${steps.find((step) => step.kind === 'code')!.exercise} rule.cs`;
}

function summarise({ id, world, number, title, about }: Lesson): Workshop {
  const content = getForWorld(workshopContents, world);
  const path = getLessonPath(content);
  const stages = getStages(path);
  const [topic = title, subtitle = topic] = title.split(': ');
  return {
    lesson: id,
    world: world as WorldId,
    number,
    title: topic,
    subtitle: capitalize(subtitle),
    about,
    minutes: Math.ceil(sumBy(stages, ({ minutes }) => minutes) / SLOT_MINUTES) * SLOT_MINUTES,
    picture: stages.find((stage) => stage.id === 'observe')!.steps[0]!.step.preset,
    stages: stages.map((stage) => ({
      id: stage.id,
      title: stage.title,
      storageKeys: [...path.all.values()].flatMap((placed) =>
        getStorageKeys(placed.step, id).filter((key) => findReachedStage(key, placed) === stage.id),
      ),
      stepIds: [...path.all.values()].flatMap((placed) => (placed.stage === stage.id ? getStepIds(placed.step) : [])),
    })),
    buildStepIds: [...path.all.values()].flatMap(({ step, index }) =>
      path.main[index]!.step.id === BUILD_STEP_ID ? getStepIds(step) : [],
    ),
    csharpCheck: getCSharpCheck(path.main.map(({ step }) => step)),
    finalStepIds: [...path.all.values()].flatMap((placed) =>
      isFinalStep(path, placed) ? getStepIds(placed.step) : [],
    ),
  };
}

export const workshops: readonly Workshop[] = lessons.map(summarise);
