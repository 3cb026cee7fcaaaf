import type { WrongFix } from '#engine/curriculum/choice.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { type InlineNode, markupToPlainText, parseMarkup } from '#engine/curriculum/markup.ts';
import { fillPlaceholder, type ValueSource } from '#engine/curriculum/placeholders.ts';
import { getReplacedRuns, isPlayed, type Step } from '#engine/curriculum/step.ts';
import type { RunVerdict } from '#engine/curriculum/verdict.ts';
import type { WorkshopContent } from '#engine/curriculum/workshop.ts';
import { getForWorld, WORLD_FOLDERS } from '#worlds/registry/ids.ts';
import { lessons } from '#worlds/registry/lessons.ts';

const contents = import.meta.glob<WorkshopContent>('../../../../src/worlds/*/teaching/workshop.ts', {
  import: 'workshop',
  eager: true,
});

export const workshops = lessons.map((lesson) => {
  const content = contents[`../../../../src/worlds/${getForWorld(WORLD_FOLDERS, lesson.world)}/teaching/workshop.ts`]!;
  const path = getLessonPath(content);
  const placed = [...path.all.values()];
  // Custom lessons still play the replaced runs.
  const steps = placed.flatMap(({ step }) => [step, ...getReplacedRuns(step)]);
  return { lesson, content, path, main: path.main, placed, steps };
});

const getLines = (markup: string): readonly (readonly InlineNode[])[] =>
  parseMarkup(markup).flatMap((block) => (block.is === 'list' ? block.items : [block.pieces]));

/** Markup as the learner reads it. A placeholder without a value stays as typed. */
export const render = (markup: string, source?: ValueSource): string =>
  getLines(markup)
    .map((line) => markupToPlainText(line, (of, typed) => (source && fillPlaceholder(of, source)) ?? typed))
    .join('\n');

const flatten = (nodes: readonly InlineNode[]): readonly InlineNode[] =>
  nodes.flatMap((node) => (typeof node === 'object' && 'pieces' in node ? [node, ...flatten(node.pieces)] : [node]));

export const getNodes = (markup: string): readonly InlineNode[] => flatten(getLines(markup).flat());

/** Names, not amounts: these can't be placeholders. */
const NAMED_NUMBERS =
  /\b(?:Workshop|Figure|record|job|consumer|partition|server|worker|coordinator|client|term|entry|offset|token|generation|HTTP|KIP)s?[ -]\d+(?:(?:,| and| or| to) \d+)*|[\w-]+\.jpg|\b(?:19|20)\d\d\b|\bp\d\d\b|\b[A-Z]+\d\b/gi;

/** Prose without its code, its placeholders and its names that have a number. */
export const getProse = (markup: string): string =>
  getNodes(markup)
    .filter((node) => typeof node === 'string')
    .join('·')
    .replace(NAMED_NUMBERS, '');

const present = (texts: readonly (string | undefined)[]): string[] => texts.filter((text) => text !== undefined);

type StepTexts = Partial<Record<'title' | 'say' | 'question' | 'answer' | 'after' | 'sliders', string>>;

/** What a learner reads in a step, without its verdict. */
export function getStepTexts(step: Step): string[] {
  const { say, question, answer, after, sliders } = step as StepTexts;
  return present([step.title, say, question, answer, after, sliders]);
}

const getWrongFixTexts = ({ say, result, concept, because, rightWhen }: WrongFix): string[] =>
  present([say, result, concept, because, rightWhen]);

/** What a learner reads in a step's goal or choice. */
export function getTaskTexts(step: Step): string[] {
  const goal = step.kind === 'run' ? step.goal : undefined;
  const choice = isPlayed(step) ? step.choice : undefined;
  return [
    ...(goal?.missReasons.map(({ say }) => say) ?? []),
    ...present([goal?.say, goal?.missTitle, goal?.hint, choice?.question, choice?.say, choice?.result]),
    ...(choice?.wrong.flatMap(getWrongFixTexts) ?? []),
  ];
}

export const getVerdictTexts = ({ result, concept, say, code, fix, ownFix }: RunVerdict): string[] =>
  present([result, concept, say, code?.say, fix?.say, fix?.price, ownFix?.say, ownFix?.price]);
