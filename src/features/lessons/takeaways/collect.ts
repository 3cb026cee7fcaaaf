import { getOptions } from '../../../curriculum/choice.ts';
import { getLessonPath } from '../../../curriculum/lessonPath.ts';
import { markupToPlainText, parseMarkup } from '../../../curriculum/markup.ts';
import { fillPlaceholder } from '../../../curriculum/placeholders.ts';
import { getReplacedRuns, getTextFields, isPlayed, type ReadStep, type Step } from '../../../curriculum/step.ts';
import { getFixGroups } from '../../../curriculum/takeaways.ts';
import type { WorkshopContent } from '../../../curriculum/workshop.ts';
import { getRecipeTitle, type RecipeRef } from '../../../recipes/index.ts';
import { readBet } from '../../../state/bets.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { readChoice } from '../../../state/choices.ts';
import { readGuess } from '../parts/Guess.tsx';

export type Mistake = { readonly question: string; readonly wrong: readonly string[]; readonly right: string };
export type Note = { readonly question: string; readonly text: string };

export type FixSection = {
  readonly title: string;
  readonly fixes: readonly { readonly say: string; readonly price: string }[];
  readonly recipe: RecipeRef | undefined;
};

/** What a learner takes home from a workshop. All text is plain. */
export type Takeaways = {
  readonly title: string;
  readonly checklist: readonly string[];
  readonly sections: readonly FixSection[];
  readonly mistakes: readonly Mistake[];
  readonly notes: readonly Note[];
};

/** Each paragraph and each list item, without its markup. */
function toPlainLines(markup: string, preset: string): readonly string[] {
  const source = { scenario: getLoadedPreset(preset), getPreset: getLoadedPreset };
  return parseMarkup(markup)
    .flatMap((block) => (block.is === 'list' ? block.items : [block.pieces]))
    .map((pieces) => markupToPlainText(pieces, (reference, typed) => fillPlaceholder(reference, source) ?? typed));
}

const toPlainText = (markup: string, preset: string): string => toPlainLines(markup, preset).join(' ');

const getSections = (content: WorkshopContent): readonly FixSection[] =>
  getFixGroups(content).map(({ recipe, fixes }) => {
    const plain = fixes.map(({ say, price, preset }) => ({
      say: toPlainText(say, preset),
      price: toPlainText(price, preset),
    }));
    return { title: recipe ? getRecipeTitle(recipe) : plain[0]!.say.replace(/\.$/, ''), fixes: plain, recipe };
  });

function findWrongBet(preset: string): readonly Mistake[] {
  const scenario = getLoadedPreset(preset);
  const { question, answers = [] } = scenario ?? {};
  const chosen = scenario && answers[readBet(scenario) ?? -1];
  const right = answers.find((answer) => answer.right);
  return question && chosen && right && !chosen.right ? [{ question, wrong: [chosen.text], right: right.text }] : [];
}

function findWrongChoice(step: Step): readonly Mistake[] {
  if (!isPlayed(step) || step.choice === undefined) return [];
  const options = getOptions(step.choice);
  const wrong = readChoice(step.preset).flatMap((index) => options[index]?.wrong?.say ?? []);
  return wrong.length === 0 ? [] : [{ question: step.choice.question, wrong, right: step.choice.say }];
}

/** A step that is now a goal or a choice, or has been merged, may have a bet from an earlier version. */
function getMistakes(steps: readonly Step[]): readonly Mistake[] {
  const mistakes = steps
    .flatMap((step) => [...getReplacedRuns(step), step])
    .filter(isPlayed)
    .flatMap((step) => [...findWrongBet(step.preset), ...findWrongChoice(step)]);
  return [...new Map(mistakes.map((mistake) => [mistake.question, mistake])).values()];
}

const getNotes = (steps: readonly Step[]): readonly Note[] =>
  steps.flatMap((step) =>
    Object.entries(getTextFields(step)).flatMap(([field, question]) => {
      const text = readGuess(field)?.trim();
      return text ? { question: toPlainText(question, step.preset), text } : [];
    }),
  );

export type TakeawaysSource = { readonly title: string; readonly step: ReadStep; readonly content: WorkshopContent };

/** Reads this device's storage, unless the page is shown to a room. The workshop's world must be loaded. */
export function collectTakeaways({ title, step, content }: TakeawaysSource, isPrivate: boolean): Takeaways {
  const steps = isPrivate ? [...getLessonPath(content).all.values()].map((placed) => placed.step) : [];
  return {
    title,
    checklist: toPlainLines(step.say, step.preset),
    sections: getSections(content),
    mistakes: getMistakes(steps),
    notes: getNotes(steps),
  };
}
