import { joinLabel } from '#common/utils/text.ts';
import type { Program } from '#worlds/common/programs/program.ts';
import { to } from '../../../state/route.ts';
import {
  type Block,
  codeBlock,
  type Line,
  list,
  paragraph,
  section,
  withInlineCode,
} from '../../lessons/takeaways/document.ts';
import { HEADINGS, type ProgramReport, type ReportItem, STATUS_TEXTS } from './report.ts';

const getFenceLanguage = (language: ProgramReport['language']): string => (language === 'csharp' ? 'csharp' : 'ts');

const toLine = ({ title, portableAddress, sentence }: ReportItem): Line => [
  { title, address: portableAddress },
  ...withInlineCode(joinLabel('', sentence)),
];

/** The take-home's section about the user's own code. */
export function createReportSection(report: ProgramReport): readonly Block[] {
  const { title, summary, code, language, levels, failures, offered, limitations } = report;
  return section(2, title, [
    paragraph(...withInlineCode(summary)),
    ...list(levels.map((level) => [`${level.title}: ${STATUS_TEXTS[level.status]}`])),
    ...(code === undefined ? [] : [codeBlock(code.trimEnd(), getFenceLanguage(language))]),
    ...section(3, HEADINGS.failures, list(failures.map(toLine))),
    ...section(3, HEADINGS.offered, list(offered.map(toLine))),
    ...section(3, HEADINGS.limitations, list(limitations.map(withInlineCode))),
  ]);
}

/** The last level's solution passes every level, however early a plan stops. `program` has its code in `language`. */
export function createSolutionSection({ id, levels }: Program, language: ProgramReport['language']): readonly Block[] {
  return section(2, `Our complete ${id}, in ${language === 'csharp' ? 'C#' : 'TypeScript'}`, [
    paragraph(
      `This is our solution, not your code. It passes all ${levels.length} levels of `,
      { title: `the ${id} exercise`, address: to.build(id) },
      ', including any that your workshop left out. It calls Lockstep’s simulated services, so adapt it before you use it at work.',
    ),
    codeBlock(levels.at(-1)!.solution.trim(), getFenceLanguage(language)),
  ]);
}
