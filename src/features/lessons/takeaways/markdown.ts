import { formatFixCode } from '../../../recipes/markdown.ts';
import { TECH_STACK_NAMES, type TechStack } from '../../../recipes/techStack.ts';
import { escapeMarkdown, toFencedBlock } from '../../../utils/markdown.ts';
import type { FixSection, Mistake, Note, Takeaways } from './collect.ts';

export const HEADINGS = {
  checklist: 'Check on Monday',
  fixes: 'The fixes',
  mistakes: 'Where you were wrong',
  notes: 'Your notes',
};

export const getFixesHeading = (stack: TechStack | undefined): string =>
  stack === undefined ? HEADINGS.fixes : `${HEADINGS.fixes}, for ${TECH_STACK_NAMES[stack]}`;

const toList = (items: readonly string[]): string => items.map((item) => `- ${escapeMarkdown(item)}`).join('\n');

const toSection = (heading: string, paragraphs: readonly string[]): readonly string[] =>
  paragraphs.length === 0 ? [] : [`## ${heading}`, ...paragraphs];

const formatFixes = ({ title, fixes, recipe }: FixSection, stack: TechStack | undefined): readonly string[] => [
  `### ${escapeMarkdown(title)}`,
  toList(fixes.map(({ say, price }) => `${say} The price: ${price}`)),
  ...(recipe && stack ? formatFixCode({ recipe, shows: [''] }, stack) : []),
];

const formatMistake = ({ question, wrong, right }: Mistake): readonly string[] => [
  `**${escapeMarkdown(question)}**`,
  toList([...wrong.map((text) => `You: ${text}`), `Answer: ${right}`]),
];

/** Only a code block keeps every character from becoming a link, an image or HTML. */
const formatNote = ({ question, text }: Note): readonly string[] => [
  `**${escapeMarkdown(question)}**`,
  toFencedBlock(text, 'text'),
];

export function toMarkdown(takeaways: Takeaways, stack: TechStack | undefined): string {
  const { title, checklist, sections, mistakes, notes } = takeaways;
  const paragraphs = [
    `# ${escapeMarkdown(title)}`,
    ...toSection(HEADINGS.checklist, [toList(checklist)]),
    ...toSection(
      getFixesHeading(stack),
      sections.flatMap((section) => formatFixes(section, stack)),
    ),
    ...toSection(HEADINGS.mistakes, mistakes.flatMap(formatMistake)),
    ...toSection(HEADINGS.notes, notes.flatMap(formatNote)),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
