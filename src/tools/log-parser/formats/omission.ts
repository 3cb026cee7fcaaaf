import { formatMs } from '#common/format/duration.ts';
import { formatCount, formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import type { Cell } from './importReport.ts';

/** A part of a file that the report doesn't count. `--json` prints it as one of the report's caveats. */
export type Omission =
  | {
      readonly kind: 'otherSystems' | 'otherQueues';
      readonly read: string;
      readonly leftOut: readonly string[];
      /** The failed attempts among what was left out. */
      readonly failedCount: number;
    }
  /** `unreadFailures`: a job's rows that we couldn't read in full. `unreadRows`: any rows that we couldn't read at all. */
  | {
      readonly kind: 'unreadRows' | 'unreadFailures';
      readonly count: number;
      readonly firstLine: number;
      readonly cell?: Cell;
    }
  | { readonly kind: 'otherFiles'; readonly read: string; readonly leftOut: readonly string[] }
  | { readonly kind: 'wrappedLines'; readonly width: number }
  /** The log lacks the outcome of retries that were due. `waitedMs` is the shortest of these jobs' waits. */
  | { readonly kind: 'overdueRetries'; readonly jobCount: number; readonly waitedMs: number }
  | { readonly kind: 'cutLine'; readonly line: number }
  | { readonly kind: 'unreadFields' };

const MAY_HIDE_FAILURE: { readonly [kind in Omission['kind']]: boolean } = {
  otherSystems: true,
  otherQueues: true,
  otherFiles: true,
  unreadFailures: true,
  cutLine: true,
  wrappedLines: true,
  overdueRetries: true,
  unreadRows: false,
  unreadFields: false,
};

/** The one rule for gates: with such an omission, a log can fail, but it can't pass. */
export const mayHideFailure = (omission: Omission): boolean =>
  'failedCount' in omission ? omission.failedCount > 0 : MAY_HIDE_FAILURE[omission.kind];

export const listCutLine = (line: number | undefined): readonly Omission[] =>
  line === undefined ? [] : [{ kind: 'cutLine', line }];

export const isOmission = (caveat: { readonly kind: string }): caveat is Omission => caveat.kind in MAY_HIDE_FAILURE;

const MAX_NAMES = 5;

function listNames(names: readonly string[]): string {
  const rest = names.length > MAX_NAMES ? [formatCounted(names.length - MAX_NAMES, 'other')] : [];
  return formatList([
    ...names.slice(0, MAX_NAMES).map((name) => (name === '' ? 'an unnamed one' : `“${name}”`)),
    ...rest,
  ]);
}

export const describeOtherFiles = (read: string, leftOut: readonly string[]): string =>
  `We read one log at a time, so we read ${listNames([read])}, and left out ${listNames(leftOut)}.`;

function describeOmission(omission: Omission): string {
  if (omission.kind === 'unreadFields')
    return 'The log’s JSON has too many different fields, so we left out some that we don’t know.';
  if (omission.kind === 'cutLine')
    return `Line ${formatCount(omission.line)} is incomplete, so we left it out. Was the file cut off?`;
  if (omission.kind === 'otherFiles') return describeOtherFiles(omission.read, omission.leftOut);
  if (omission.kind === 'wrappedLines')
    return `The log’s lines were wrapped at ${omission.width} columns. We joined them again, but the counts may be wrong, so use the original file if you can.`;
  if (omission.kind === 'overdueRetries')
    return `The log goes on for ${formatMs(omission.waitedMs)} without the retry of ${formatCounted(omission.jobCount, 'failed job')}. The queue may have discarded ${omission.jobCount === 1 ? 'it' : 'them'}, or the retry is delayed or in another worker’s log.`;
  if ('count' in omission) {
    const { cell } = omission;
    const reason = cell
      ? `, where ${describeValue(cell.column)} is ${cell.value ? describeValue(cell.value) : 'empty'}`
      : '';
    const rows = formatCounted(omission.count, 'row');
    const place = `(${omission.count > 1 ? 'first: ' : ''}line ${formatCount(omission.firstLine)}${reason})`;
    if (cell) return `We can’t tell whether ${rows} ended in success ${place}.`;
    return omission.kind === 'unreadRows'
      ? `We left out ${rows} that we couldn’t read ${place}.`
      : `We couldn’t read ${rows} that may be about a job’s failure ${place}.`;
  }
  const { kind, read, leftOut, failedCount } = omission;
  const failures = failedCount > 0 ? `, with ${formatCounted(failedCount, 'failed attempt')}` : '';
  if (kind === 'otherSystems')
    return `We read the lines of ${read}, and left out those of ${formatList(leftOut)}${failures}. Import each system’s lines separately.`;
  return `We read only the busiest queue, ${listNames([read])}, and left out ${listNames(leftOut)}${failures}. Export each queue separately.`;
}

/** One sentence for each omission among a report's caveats, but not two about the same rows. */
export function describeOmissions(caveats: readonly { readonly kind: string }[]): readonly string[] {
  const omissions = caveats.filter(isOmission);
  const [rows, ...others] = omissions.filter((omission) => 'count' in omission);
  const isRepeat = others.some(({ count, firstLine }) => count === rows!.count && firstLine === rows!.firstLine);
  return omissions.filter(({ kind }) => !isRepeat || kind !== 'unreadRows').map(describeOmission);
}
