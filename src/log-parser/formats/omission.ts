import { formatCount, formatCounted } from '../../format/format.ts';
import { formatList } from '../../utils/text.ts';

/** A part of a file that the report doesn't count. `--json` prints it as one of the report's caveats. */
export type Omission =
  | { readonly kind: 'otherSystems' | 'otherQueues'; readonly read: string; readonly leftOut: readonly string[] }
  | { readonly kind: 'cutLine'; readonly line: number };

export const listCutLine = (line: number | undefined): readonly Omission[] =>
  line === undefined ? [] : [{ kind: 'cutLine', line }];

const MAX_NAMES = 5;

export function describeOmission(omission: Omission): string {
  if (omission.kind === 'cutLine')
    return `Line ${formatCount(omission.line)} is incomplete, so we left it out. Was the file cut off?`;
  const { kind, read, leftOut } = omission;
  if (kind === 'otherSystems')
    return `We read the lines of ${read}, and left out those of ${formatList(leftOut)}. Import each system’s lines separately.`;
  const names = leftOut.slice(0, MAX_NAMES).map((name) => `“${name}”`);
  const rest = leftOut.length > MAX_NAMES ? [formatCounted(leftOut.length - MAX_NAMES, 'other')] : [];
  return `We read only the busiest queue, “${read}”, and left out ${formatList([...names, ...rest])}.`;
}
