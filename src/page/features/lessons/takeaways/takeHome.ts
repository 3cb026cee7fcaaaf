import { formatList, joinLabel } from '#common/utils/text.ts';
import { describeCheck } from '#engine/recipes/checks.ts';
import { type FixCode, getFixRecipe } from '#engine/recipes/fixCode.ts';
import { describeMissingCode } from '#engine/recipes/markdown.ts';
import { TECH_STACK_NAMES, type TechStack } from '#engine/recipes/techStack.ts';
import type { Answer, FixSection, Mistake, Takeaways } from './collect.ts';
import { type Block, codeBlock, type Line, list, paragraph, section, withInlineCode } from './document.ts';

export const HEADINGS = {
  checklist: 'Check on Monday',
  fixes: 'The fixes',
  cloud: 'See it in your cloud',
  rules: 'Your rules',
  mistakes: 'Where you were wrong',
  rightAnswers: 'Where you were right',
  notes: 'Your notes',
};

export const LAB_LABEL = 'On your computer:';
export const LINK_LABEL = 'In an incident, see';

export const formatStacks = (stacks: readonly TechStack[]): string =>
  formatList(stacks.map((stack) => TECH_STACK_NAMES[stack]));

/** A block that several stacks share appears once. */
function listCode(code: FixCode, stacks: readonly TechStack[]): readonly Block[] {
  const recipes = stacks.map((stack) => ({ stack, ...getFixRecipe(code, stack) }));
  const formatAudience = (users: readonly TechStack[]) =>
    users.length < stacks.length ? `For ${formatStacks(users)}: ` : '';
  const blocks = [...new Set(recipes.flatMap(({ main }) => main))].flatMap((block) => {
    const { label, check, note, trap } = block;
    const users = recipes.filter(({ main }) => main.includes(block)).map(({ stack }) => stack);
    const caption = [`${formatAudience(users)}${label}.`, describeCheck(check, 'brief')].filter(Boolean).join(' ');
    return [
      paragraph(...withInlineCode(caption)),
      codeBlock(block.code, block.language),
      ...[note, trap && `The trap: ${trap}`].flatMap((text) => (text ? paragraph(...withInlineCode(text)) : [])),
    ];
  });
  const remarks = recipes.flatMap(({ stack, main, note }) => [
    ...(main.length === 0 ? [describeMissingCode(stack)] : []),
    ...(note === undefined ? [] : [formatAudience([stack]) + note]),
  ]);
  return [...blocks, ...remarks.map((text) => paragraph(...withInlineCode(text)))];
}

const formatAnswer = ({ text, because }: Answer): string => (because ? `${text} (${because})` : text);

function listAnswers({ question, wrong, right, author }: Mistake): readonly Block[] {
  const toLine = (label: string, answer: Answer): Line =>
    author ? [`${label}: `, { authored: formatAnswer(answer), ...author }] : [joinLabel(label, formatAnswer(answer))];
  return [
    paragraph(author ? { authored: question, ...author, isStrong: true } : { strong: question }),
    ...list([...wrong.map((answer) => toLine('You', answer)), toLine('Answer', right)]),
  ];
}

const listWords = ({ lang, steps }: NonNullable<Takeaways['lesson']>): readonly Block[] =>
  steps.flatMap(({ title, titleLang, lines }) => [
    ...(title ? [paragraph({ authored: title, lang: titleLang, isStrong: true })] : []),
    ...lines.map((authored) => paragraph({ authored, lang })),
  ]);

type TakeHomeOptions = {
  /** The fixes get their code for each of these. */
  readonly stacks: readonly TechStack[];
  /** False without a published site. What only consists of links is then left out. */
  readonly hasLinks: boolean;
  /** The sections about the user's program. */
  readonly program?: readonly Block[] | undefined;
  /** The section with our solution. It comes last, apart from the user's own code. */
  readonly solution?: readonly Block[] | undefined;
};

/** What the saved file and the Markdown say. */
export function createTakeHome(takeaways: Takeaways, options: TakeHomeOptions): readonly Block[] {
  const { title, lesson, checklist, lab, sections, cloud, rules, mistakes, rightAnswers, notes } = takeaways;
  const { stacks, hasLinks, program = [], solution = [] } = options;

  function listFixes({ title: heading, fixes, code, link }: FixSection): readonly Block[] {
    const lines = fixes.map(({ say, price }) => [
      say === `${heading}.` ? joinLabel('The cost', price) : `${say} ${joinLabel('The cost', price)}`,
    ]);
    return section(3, heading, [
      ...list(lines),
      ...(code ? listCode(code, stacks) : []),
      ...(link && hasLinks ? [paragraph(`${LINK_LABEL} `, link, '.')] : []),
    ]);
  }

  const cloudLines = cloud.map(({ provider, links }) =>
    paragraph(`${provider}: `, ...links.flatMap((link, index): Line => (index === 0 ? [link] : [', ', link]))),
  );
  const fixesHeading = stacks.length === 1 ? `${HEADINGS.fixes}, for ${formatStacks(stacks)}` : HEADINGS.fixes;
  return [
    { is: 'heading', level: 1, text: lesson ? { authored: title, lang: lesson.lang } : title },
    ...section(2, 'The lesson', lesson ? listWords(lesson) : []),
    ...section(2, HEADINGS.checklist, list(checklist)),
    ...(lab && hasLinks ? [paragraph(`${LAB_LABEL} `, lab, '.')] : []),
    ...section(2, fixesHeading, sections.flatMap(listFixes)),
    ...section(2, HEADINGS.cloud, hasLinks ? cloudLines : []),
    ...program,
    ...section(
      2,
      HEADINGS.rules,
      rules.flatMap((rule) => [paragraph({ strong: rule.title }), codeBlock(rule.code, 'ts')]),
    ),
    ...section(2, HEADINGS.mistakes, mistakes.flatMap(listAnswers)),
    ...section(2, HEADINGS.rightAnswers, rightAnswers.flatMap(listAnswers)),
    ...section(
      2,
      HEADINGS.notes,
      notes.flatMap(({ question, text }) => [paragraph({ strong: question }), codeBlock(text, 'text')]),
    ),
    ...solution,
  ];
}
