import { capitalize } from '#common/utils/text.ts';
import type { Lesson, StageId } from '#engine/curriculum/lesson.ts';
import { getLessonPath, isFinalStep } from '#engine/curriculum/lessonPath.ts';
import { getStages } from '#engine/curriculum/stages.ts';
import { getStepIds } from '#engine/curriculum/step.ts';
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
  /** The preset whose picture stands for the workshop and its world. */
  readonly picture: string;
  readonly stages: readonly {
    readonly id: StageId;
    readonly title: string;
    /** Every id that opens a step of this stage, including optional and replaced ones. */
    readonly stepIds: readonly string[];
  }[];
  /** The ids that open a step at which the workshop counts as finished. */
  readonly finalStepIds: readonly string[];
  /** The ids that open the first step with the program's editor, or one of its optional steps. */
  readonly buildStepIds: readonly string[];
};

/** A workshop's first step with its program's editor. */
const BUILD_STEP_ID = 'build';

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
    picture: stages.find((stage) => stage.id === 'observe')!.steps[0]!.step.preset,
    stages: stages.map((stage) => ({
      id: stage.id,
      title: stage.title,
      stepIds: [...path.all.values()].flatMap((placed) => (placed.stage === stage.id ? getStepIds(placed.step) : [])),
    })),
    buildStepIds: [...path.all.values()].flatMap(({ step, index }) =>
      path.main[index]!.step.id === BUILD_STEP_ID ? getStepIds(step) : [],
    ),
    finalStepIds: [...path.all.values()].flatMap((placed) =>
      isFinalStep(path, placed) ? getStepIds(placed.step) : [],
    ),
  };
}

export const workshops: readonly Workshop[] = lessons.map(summarise);
