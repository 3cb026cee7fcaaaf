import { formatFixCode } from '../../../recipes/markdown.ts';
import { TECH_STACK_NAMES, type TechStack } from '../../../recipes/techStack.ts';
import { escapeMarkdown, toFencedBlock } from '../../../utils/markdown.ts';
import { joinLabel } from '../../../utils/text.ts';
import type { FixSection, Mistake, Note, Rule, Takeaways } from './collect.ts';

export const HEADINGS = {
  checklist: 'Check on Monday',
  fixes: 'The fixes',
  cloud: 'See it in your cloud',
  rules: 'Your rules',
  mistakes: 'Where you were wrong',
  notes: 'Your notes',
};

export const getFixesHeading = (stack: TechStack | undefined): string =>
  stack === undefined ? HEADINGS.fixes : `${HEADINGS.fixes}, for ${TECH_STACK_NAMES[stack]}`;

const toList = (items: readonly string[]): string => items.map((item) => `- ${escapeMarkdown(item)}`).join('\n');

const toSection = (heading: string, paragraphs: readonly string[]): readonly string[] =>
  paragraphs.length === 0 ? [] : [`## ${heading}`, ...paragraphs];

type MarkdownOptions = {
  readonly stack: TechStack | undefined;
  /** The notes are read elsewhere, so their links start with the site's URL. */
  readonly siteUrl: string;
  /** The section about the learner's program. */
  readonly program?: string | undefined;
};

export const LAB_LABEL = 'On your computer:';
export const LINK_LABEL = 'In an incident, see';

export const formatLink = ({ title, address }: NonNullable<FixSection['link']>, siteUrl: string): string =>
  `[${escapeMarkdown(title)}](<${siteUrl}${address}>)`;

function formatFixes({ title, fixes, code, link }: FixSection, { stack, siteUrl }: MarkdownOptions): readonly string[] {
  const lines = fixes.map(({ say, price }) =>
    say === `${title}.` ? joinLabel('The cost', price) : `${say} ${joinLabel('The cost', price)}`,
  );
  return [
    `### ${escapeMarkdown(title)}`,
    toList(lines),
    ...(code && stack ? formatFixCode(code, stack, 'brief') : []),
    ...(link ? [`${LINK_LABEL} ${formatLink(link, siteUrl)}.`] : []),
  ];
}

const formatAnswer = ({ text, because }: Mistake['right']): string => (because ? `${text} (${because})` : text);

const formatMistake = ({ question, wrong, right }: Mistake): readonly string[] => [
  `**${escapeMarkdown(question)}**`,
  toList([...wrong.map((answer) => joinLabel('You', formatAnswer(answer))), joinLabel('Answer', formatAnswer(right))]),
];

/** Only a code block keeps every character from becoming a link, an image or HTML. */
const formatNote = ({ question, text }: Note): readonly string[] => [
  `**${escapeMarkdown(question)}**`,
  toFencedBlock(text, 'text'),
];

const formatRule = ({ title, code }: Rule): readonly string[] => [
  `**${escapeMarkdown(title)}**`,
  toFencedBlock(code, 'ts'),
];

export function toMarkdown(takeaways: Takeaways, options: MarkdownOptions): string {
  const { title, checklist, lab, sections, cloud, rules, mistakes, notes } = takeaways;
  const paragraphs = [
    `# ${escapeMarkdown(title)}`,
    ...toSection(HEADINGS.checklist, checklist.length === 0 ? [] : [toList(checklist)]),
    ...(lab ? [`${LAB_LABEL} ${formatLink(lab, options.siteUrl)}.`] : []),
    ...(options.program ? [options.program] : []),
    ...toSection(
      getFixesHeading(options.stack),
      sections.flatMap((section) => formatFixes(section, options)),
    ),
    ...toSection(
      HEADINGS.cloud,
      cloud.map(
        ({ provider, links }) => `${provider}: ${links.map((link) => formatLink(link, options.siteUrl)).join(', ')}`,
      ),
    ),
    ...toSection(HEADINGS.rules, rules.flatMap(formatRule)),
    ...toSection(HEADINGS.mistakes, mistakes.flatMap(formatMistake)),
    ...toSection(HEADINGS.notes, notes.flatMap(formatNote)),
  ];
  return `${paragraphs.join('\n\n')}\n`;
}
