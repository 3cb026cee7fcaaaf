import { joinLabel } from '#common/utils/text.ts';
import { withFileNames } from '#runs/grader/programs/listing.ts';
import type { ServedFile } from '#runs/grader/programs/servedFile.ts';
import type { SubmittedProgram } from '#runs/live-protocol/messages.ts';
import { type FileReport, getCountedLevels, getLevelIds } from './fileReports.ts';

type GradedCode = Omit<FileReport, 'name' | 'language'> &
  Pick<ServedFile, 'links'> & { readonly reachedLevel?: string | undefined; readonly earlyLevel?: string | undefined };

function findFailure({
  program,
  code,
  results,
  failures,
  mistake,
  earlyLevel,
}: GradedCode): SubmittedProgram['failure'] {
  if (mistake !== undefined) {
    const { line, sentence } = mistake;
    return { sentence: line ? joinLabel(withFileNames(`Line ${line}`, code), sentence) : sentence };
  }
  const level = getLevelIds(program, earlyLevel).find((id) => results[id] !== 'passed');
  if (level === undefined || results[level] === undefined) return undefined;
  return { level, sentence: failures?.[level] ?? '' };
}

/** The furthest level's recording. One beyond `reachedLevel` would give the workshop's next idea away. */
function findLink({ program, links, reachedLevel = '', earlyLevel }: GradedCode): string | undefined {
  const ids = getLevelIds(program, earlyLevel);
  const reached = ids.includes(reachedLevel) ? ids.slice(0, ids.indexOf(reachedLevel) + 1) : ids;
  return reached.map((id) => links?.[id]).findLast((link) => link !== undefined);
}

/** What a live room gets of the page's draft, or of a connected file. */
export const toSubmittedProgram = (graded: GradedCode): SubmittedProgram => ({
  program: graded.program,
  passed: getCountedLevels(graded, graded.earlyLevel),
  code: graded.code,
  failure: findFailure(graded),
  link: findLink(graded),
});
