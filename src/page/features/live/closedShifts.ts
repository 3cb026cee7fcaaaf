import * as v from 'valibot';
import type { Submission, Submissions } from '#runs/live-protocol/messages.ts';

/* Like bets, a shift's results close when the room sees its answers. The presenter counts a copy from then on. */

/** By shift, and then by participant: the tries as they stood at the reveal. */
export const closedShiftsSchema = v.record(
  v.string(),
  v.record(v.string(), v.pipe(v.array(v.pipe(v.array(v.string()), v.readonly())), v.readonly())),
);

type ClosedShifts = v.InferOutput<typeof closedShiftsSchema>;
type ShiftRecord = { readonly submissions: Submissions; readonly closedShifts?: ClosedShifts | undefined };

/** Hiding the answers opens a shift again only if nobody had played it. */
export function applyShiftReveal(
  { submissions, closedShifts = {} }: ShiftRecord,
  shift: string,
  isRevealed: boolean,
): ClosedShifts {
  const { [shift]: closed, ...others } = closedShifts;
  const hasTries = Object.values(closed ?? {}).some((tries) => tries.flat().length > 0);
  if (hasTries) return closedShifts;
  if (!isRevealed) return others;
  const plays = Object.entries(submissions).map(([id, { shifts }]) => [id, shifts?.[shift] ?? []]);
  return { ...others, [shift]: closed ?? Object.fromEntries(plays) };
}

/** The room's submissions, with the tries that count. */
export const listCountedSubmissions = ({ submissions, closedShifts = {} }: ShiftRecord): Submission[] =>
  Object.entries(submissions).map(([id, submission]) => {
    if (submission.shifts === undefined) return submission;
    const counted = Object.entries(closedShifts).map(([shift, plays]) => [shift, plays[id] ?? []]);
    return { ...submission, shifts: { ...submission.shifts, ...Object.fromEntries(counted) } };
  });
