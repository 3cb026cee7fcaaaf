import { isObject } from '#common/utils/values.ts';
import type { ServedFile } from '#runs/grader/programs/servedFile.ts';
import { programList } from '#worlds/registry/workshops/programList.prepared.ts';
import { addPassedLevels, getProgramKey } from './programProgress.ts';
import { reportWork } from './savedWork.ts';
import { isString, readStored, writeStored } from './storage.ts';

/** What the tab of `lockstep build --watch` posts to the workshop. It is stored beside the draft, and never runs here. */
export type FileReport = Pick<ServedFile, 'program' | 'name' | 'language' | 'results' | 'failures' | 'mistake'> & {
  /** Absent if it is too long. */
  readonly code?: string | undefined;
};

/** Five such files still leave most of `localStorage` to the drafts. */
const MAX_CODE_LENGTH = 100_000;
const MAX_NAME_LENGTH = 255;
const MAX_SENTENCE_LENGTH = 1_000;

/** In the order in which they count. A plan's `earlyLevel` comes before the one that it skips. */
export function getLevelIds(programId: unknown, earlyLevel = ''): readonly string[] {
  const ids = programList.find(({ id }) => id === programId)?.levels.map(({ id }) => id) ?? [];
  const index = ids.indexOf(earlyLevel);
  return index > 0 ? ids.toSpliced(index - 1, 2, earlyLevel, ids[index - 1]!) : ids;
}

const isMistake = (value: unknown): boolean =>
  isObject(value) && isString(value.sentence) && (value.line === undefined || Number.isInteger(value.line));

function isFileReport(value: unknown): value is FileReport {
  if (!isObject(value)) return false;
  const { program, name, language, code, results, failures, mistake } = value;
  return (
    getLevelIds(program).length > 0 &&
    isString(name) &&
    name.length <= MAX_NAME_LENGTH &&
    (language === 'csharp' || language === 'typescript') &&
    (code === undefined || isString(code)) &&
    (failures === undefined || (isObject(failures) && Object.values(failures).every(isString))) &&
    (mistake === undefined || isMistake(mistake)) &&
    isObject(results) &&
    Object.values(results).every((result) => result === 'passed' || Number.isInteger(result))
  );
}

export const readFileReport = (programId: string): FileReport | undefined =>
  readStored(getProgramKey(programId, 'file'), isFileReport);

/** As in the browser, a level counts only together with all before it. */
export function getCountedLevels(
  { program, results }: Pick<FileReport, 'program' | 'results'>,
  earlyLevel?: string,
): readonly string[] {
  const ids = getLevelIds(program, earlyLevel);
  const firstOpen = ids.findIndex((id) => results[id] !== 'passed');
  return firstOpen < 0 ? ids : ids.slice(0, firstOpen);
}

/** Takes a report out of a message, within the limits. Undefined if it has none. */
export function parseFileReport(data: unknown): FileReport | undefined {
  if (!isFileReport(data)) return undefined;
  const { program, name, language, code, results, failures, mistake } = data;
  const listKnown = <T>(byLevel: { readonly [level: string]: T }) =>
    Object.entries(byLevel).filter(([id]) => getLevelIds(program).includes(id));
  const shorten = (sentence: string) => sentence.slice(0, MAX_SENTENCE_LENGTH);
  return {
    program,
    name,
    language,
    code: (code?.length ?? 0) > MAX_CODE_LENGTH ? undefined : code,
    results: Object.fromEntries(listKnown(results)),
    failures: failures && Object.fromEntries(listKnown(failures).map(([id, sentence]) => [id, shorten(sentence)])),
    mistake: mistake && { line: mistake.line, sentence: shorten(mistake.sentence) },
  };
}

export function saveFileReport(report: FileReport): void {
  addPassedLevels(report.program, getCountedLevels(report));
  writeStored(getProgramKey(report.program, 'file'), report);
  reportWork();
}
