import type { DareStage } from '#worlds/common/picture/dare.ts';
import { type DareProgress, isWithin } from './judge.ts';

/** What the stage needs next: its first unmet condition, or else the rest of its time. */
export function describeNeed({ when, forMs }: DareStage, progress: DareProgress): string | undefined {
  const { values, heldMs, isReopened, metCount } = progress;
  const window = forMs === undefined ? undefined : describeWindow(forMs, heldMs);
  const index = when.findIndex((condition, at) => !isWithin(values[at]!, condition));
  if (index === -1) return window && `Keep it up for another ${window.left}.`;
  const { need, kind, min = 0 } = when[index]!;
  const value = values[index]!;
  // The picture still shows the cases of the solution that didn't count, so the card mustn't deny them.
  const awaitsRepeat = isReopened && metCount === 0 && kind === 'count' && value === 0;
  if (awaitsRepeat) return 'The link did this already. Now it’s your turn.';
  // A weighted count can be fractional or negative.
  const missing = Math.ceil(min - Math.max(0, value));
  return typeof need === 'string' ? need : need({ value, missing, window });
}

function describeWindow(forMs: number, heldMs: number) {
  const format = (ms: number) => (forMs < 1_000 ? `${Math.ceil(ms)}\u00a0ms` : `${Math.ceil(ms / 1_000)}\u00a0s`);
  return { length: format(forMs), left: format(forMs - heldMs) };
}
