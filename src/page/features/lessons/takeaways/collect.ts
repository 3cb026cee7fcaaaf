import { formatFullChecklist } from '#engine/curriculum/checklist.ts';
import { getOptions, type WrongFix } from '#engine/curriculum/choice.ts';
import type { Lesson } from '#engine/curriculum/lesson.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { type InlineNode, markupToPlainText, parseMarkup } from '#engine/curriculum/markup.ts';
import { fillPlaceholder } from '#engine/curriculum/placeholders.ts';
import { getReplacedRuns, getTextFields, isPlayed, type ReadStep, type Step } from '#engine/curriculum/step.ts';
import { getTaughtFixes, type ListedFix } from '#engine/curriculum/takeaways.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { getPageAddress } from '#engine/failures/pageId.ts';
import { type FixCode, getStacksWithCode } from '#engine/recipes/fixCode.ts';
import { getRecipeTitle } from '#engine/recipes/index.ts';
import type { Parameters, Scenario } from '#engine/simulation/scenarios/types.ts';
import { lessons } from '#worlds/registry/lessons.ts';
import { getQuestionPreset, hasBet, readBet } from '../../../state/bets.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { readChoice } from '../../../state/choices.ts';
import { readSavedText } from '../../../state/texts/savedText.ts';
import { getRuleKey } from '../../../state/texts/textKeys.ts';
import { getLessonSteps } from '../lessonSteps.ts';
import { readGuess } from '../parts/Guess.tsx';
import { findStepScenario } from '../stepRun.ts';
import { getCloudLinks, type ProviderLinks } from './cloudLinks.ts';
import type { PlayedCustomLesson } from './customLessonContext.ts';
import type { Line } from './document.ts';

type Author = { readonly lang: string | undefined };

export type Answer = { readonly text: string; readonly because?: string | undefined };

/** `wrong` is empty if the user was right at the first attempt. */
export type Mistake = {
  readonly question: string;
  readonly wrong: readonly Answer[];
  readonly right: Answer;
  /** Set if an author wrote the question or its answers. */
  readonly author?: Author | undefined;
};
type Note = { readonly question: string; readonly text: string };
type StepWords = {
  readonly title: string | undefined;
  readonly titleLang: string | undefined;
  readonly lines: readonly string[];
};
type Rule = { readonly title: string; readonly code: string };

export type FixSection = {
  readonly title: string;
  readonly fixes: readonly { readonly say: string; readonly price: string }[];
  /** It does each of the fixes. */
  readonly code: FixCode | undefined;
  /** Set in a section for the operators of a product. `address` is a fragment. */
  readonly link?: { readonly title: string; readonly address: string };
};

/** What a learner takes home from a workshop. */
export type Takeaways = {
  readonly title: string;
  /** A custom lesson's own steps. */
  readonly lesson?: (Author & { readonly steps: readonly StepWords[] }) | undefined;
  readonly checklist: readonly Line[];
  readonly lab: ReadStep['lab'];
  readonly sections: readonly FixSection[];
  readonly cloud: readonly ProviderLinks[];
  readonly rules: readonly Rule[];
  readonly mistakes: readonly Mistake[];
  readonly rightAnswers: readonly Mistake[];
  readonly notes: readonly Note[];
};

/** Each paragraph and each list item, without its markup. */
function toPlainLines(markup: string, scenario: Scenario | undefined): readonly string[] {
  const source = { scenario, getPreset: getLoadedPreset };
  return parseMarkup(markup)
    .flatMap((block) => (block.is === 'list' ? block.items : [block.pieces]))
    .map((pieces) => markupToPlainText(pieces, (reference, typed) => fillPlaceholder(reference, source) ?? typed));
}

const toPlainText = (markup: string, preset: string): string => toPlainLines(markup, getLoadedPreset(preset)).join(' ');

/** A link to a concept opens a popover, which only the page has. */
function toLine(node: InlineNode): Line {
  const text = markupToPlainText([node], (_, typed) => typed);
  if (typeof node === 'string') return [text];
  if (node.is === 'link' && node.to.startsWith('#/')) return [{ title: text, address: node.to }];
  return [node.is === 'strong' ? { strong: text } : node.is === 'code' ? { code: text } : text];
}

const getChecklist = (step: ReadStep): readonly Line[] =>
  parseMarkup(formatFullChecklist(step))
    .flatMap((block) => (block.is === 'list' ? block.items : []))
    .map((item) => item.flatMap(toLine));

/** Fixes share a section if every stack gets the same code for them. */
const getSectionKey = ({ code, say }: ListedFix): string =>
  code ? [code.recipe, ...getStacksWithCode(code)].join(' ') : say;

function toSection(group: readonly ListedFix[], operatorSection: ReadStep['operatorSection']): FixSection {
  const { code } = group[0]!;
  const fixes = group.map(({ say, price, fullPrice = price, preset }) => ({
    say: toPlainText(say, preset),
    price: toPlainText(fullPrice, preset),
  }));
  if (operatorSection && group.some(({ id }) => id === operatorSection.fixId)) {
    const { title, page } = operatorSection;
    return { title, fixes, code, link: { title: page.title, address: getPageAddress(page.id) } };
  }
  // A recipe's title covers its whole topic, so a single fix has a better one.
  const title = code && fixes.length > 1 ? getRecipeTitle(code.recipe) : fixes[0]!.say.replace(/\.$/, '');
  return { title, fixes, code };
}

function getSections(content: WorkshopContent, step: ReadStep | undefined): readonly FixSection[] {
  const fixes = getTaughtFixes(content);
  const keys = [...new Set(fixes.map(getSectionKey))];
  const groups = keys.map((key) => fixes.filter((fix) => getSectionKey(fix) === key));
  return groups.map((group) => toSection(group, step?.operatorSection));
}

export const findRun = (step: Step): Scenario | undefined =>
  step.own ? findStepScenario(step) : getLoadedPreset(step.preset);

function findBet(step: Step): readonly Mistake[] {
  const scenario = findRun(step);
  if (scenario === undefined || !hasBet(scenario)) return [];
  const { question, answers = [], lang } = scenario;
  const chosen = answers[readBet(scenario) ?? -1];
  const right = answers.find((answer) => answer.right);
  const author = getQuestionPreset(scenario) ? undefined : { lang };
  return question && chosen && right
    ? [{ question, wrong: chosen.right ? [] : [chosen], right, ...(author && { author }) }]
    : [];
}

/** Its placeholders refer to its own run, which is the step's preset with other settings. */
function explainWrongFix({ say, set, because }: WrongFix, preset: string): Answer {
  const base = getLoadedPreset(preset);
  const scenario = base && { ...base, parameters: { ...base.parameters, ...set } as Parameters };
  return { text: say, because: toPlainLines(because, scenario).join(' ') };
}

function findChoice(step: Step): readonly Mistake[] {
  if (!isPlayed(step) || step.choice === undefined) return [];
  const { choice, preset } = step;
  const options = getOptions(choice);
  const tried = readChoice(preset).flatMap((index) => options[index] ?? []);
  const wrong = tried.flatMap((option) => (option.wrong ? explainWrongFix(option.wrong, preset) : []));
  return tried.length === 0 ? [] : [{ question: choice.question, wrong, right: { text: choice.say } }];
}

/** A step that is now a goal or a choice, or has been merged, may have a bet from an earlier version. */
function getAnswers(steps: readonly Step[]): readonly Mistake[] {
  const answers = steps
    .flatMap((step) => [...getReplacedRuns(step), step])
    .filter(isPlayed)
    .flatMap((step) => [...findBet(step), ...findChoice(step)]);
  // Two runs may ask the same question, and a right answer mustn't hide a wrong one.
  const getKey = ({ question, wrong, right, author }: Mistake) =>
    `${wrong.length === 0} ${question} ${author && right.text}`;
  return [...new Map(answers.map((answer) => [getKey(answer), answer])).values()];
}

const getNotes = (steps: readonly Step[]): readonly Note[] =>
  steps.flatMap((step) =>
    Object.entries(getTextFields(step)).flatMap(([field, question]) => {
      const text = readGuess(field)?.trim();
      return text ? { question: toPlainText(question, step.preset), text } : [];
    }),
  );

function listWords(step: Step): StepWords {
  const texts = ['say' in step && step.say, isPlayed(step) && step.after];
  const lines = texts.flatMap((text) => (text ? toPlainLines(text, findRun(step)) : []));
  return { title: isPlayed(step) ? step.title : undefined, titleLang: step.titleLang, lines };
}

/** An exercise stores no code until its starter is edited. */
const getRules = (steps: readonly Step[]): readonly Rule[] =>
  steps.flatMap((step) => {
    if (step.kind !== 'code') return [];
    const code = readSavedText(getRuleKey(step.exercise)).code;
    return code?.trim() ? { title: step.title, code: code.trimEnd() } : [];
  });

/** `step` is the recap, which a custom lesson may lack. */
export type TakeawaysSource = {
  readonly title: string;
  readonly step: ReadStep | undefined;
  readonly content: WorkshopContent;
  readonly custom?: PlayedCustomLesson | undefined;
};

export const listSteps = (content: WorkshopContent): readonly Step[] =>
  [...getLessonPath(content).all.values()].map(({ step }) => step);

export const findWorkshop = ({ step }: TakeawaysSource): Lesson | undefined =>
  step && lessons.find(({ world }) => world === getLoadedPreset(step.preset)?.world);

function getCloud(workshop: Lesson, content: WorkshopContent): readonly ProviderLinks[] {
  const steps = getLessonPath(content).main.map(({ step }) => step);
  const isWhole = content === getLessonSteps(workshop).get();
  return getCloudLinks(workshop.number, isWhole ? undefined : steps.filter(isPlayed).map(({ preset }) => preset));
}

/** Reads this device's storage, unless the page is shown to a room. The workshop's world must be loaded. */
export function collectTakeaways(source: TakeawaysSource, isPrivate: boolean): Takeaways {
  const { title, step, content, custom } = source;
  const steps = isPrivate ? listSteps(custom?.content ?? content) : [];
  const workshop = findWorkshop(source);
  const checklist = step ? getChecklist(step) : [];
  const answers = getAnswers(steps);
  return {
    title,
    lesson: custom && {
      lang: custom.lang,
      steps: listSteps(custom.content)
        .filter(({ isUntrusted }) => isUntrusted)
        .map(listWords),
    },
    checklist,
    lab: checklist.length > 0 ? step?.lab : undefined,
    sections: getSections(content, step),
    cloud: workshop ? getCloud(workshop, content) : [],
    rules: getRules(steps),
    mistakes: answers.filter(({ wrong }) => wrong.length > 0),
    rightAnswers: answers.filter(({ wrong }) => wrong.length === 0),
    notes: getNotes(steps),
  };
}
