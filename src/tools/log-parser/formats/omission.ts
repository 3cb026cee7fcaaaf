import { formatCount, formatCounted } from '#common/format/format.ts';
import { formatList } from '#common/utils/text.ts';

/** A part of a file that the report doesn't count. `--json` prints it as one of the report's caveats. */
export type Omission =
  | { readonly kind: 'otherSystems' | 'otherQueues'; readonly read: string; readonly leftOut: readonly string[] }
  | { readonly kind: 'unreadRows'; readonly count: number; readonly firstLine: number }
  | { readonly kind: 'cutLine'; readonly line: number };

export const listCutLine = (line: number | undefined): readonly Omission[] =>
  line === undefined ? [] : [{ kind: 'cutLine', line }];

export const isOmission = (caveat: { readonly kind: string }): caveat is Omission =>
  ['otherSystems', 'otherQueues', 'unreadRows', 'cutLine'].includes(caveat.kind);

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

export function describeOmission(omission: Omission): string {
  if (omission.kind === 'cutLine')
    return `Line ${formatCount(omission.line)} is incomplete, so we left it out. Was the file cut off?`;
  if (omission.kind === 'unreadRows')
    return `We left out ${formatCounted(omission.count, 'row')} that we couldn’t read (first: line ${formatCount(omission.firstLine)}).`;
  const { kind, read, leftOut } = omission;
  if (kind === 'otherSystems')
    return `We read the lines of ${read}, and left out those of ${formatList(leftOut)}. Import each system’s lines separately.`;
  return `We read only the busiest queue, ${listNames([read])}, and left out ${listNames(leftOut)}.`;
}
