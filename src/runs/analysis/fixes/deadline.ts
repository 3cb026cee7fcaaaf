import { formatDuration } from '#common/format/duration.ts';
import type { Deadline, LateChange } from '#engine/narration/fix.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Command, Micros, Parameters } from '#engine/simulation/kernel/types.ts';
import { needsRestart, toCommands, withChanges, withCommandsAt } from './changes.ts';
import { describeChangeOf } from './describeFix.ts';
import { findLatestHelpfulTime } from './latestHelpfulTime.ts';
import { findViolatedId, getAmount } from './summary.ts';
import { type Baseline, getGain, type HelpfulTrial, replay } from './trial.ts';

/** A late change has its full effect on a duration if it gains this share of what a timely one gains. */
const FULL_EFFECT_SHARE = 0.9;
const MOMENTS = 1_000;
/** A deadline within this share of the run is reported as "from the start". */
const MIN_DEADLINE_SHARE = 0.01;
/** Late changes are tried at these shares of the time between the deadline and the last moment that helps. */
const LATE_SHARES = [1 / 3, 2 / 3, 1];

/** Times after `fromMicros` and before `toMicros`, rounded so that they are printed exactly. */
function getMoments(fromMicros: Micros, toMicros: Micros): readonly Micros[] {
  const round = (micros: Micros) => (micros >= 1e7 ? Math.floor(micros / 1e6) * 1e6 : Number(micros.toPrecision(3)));
  const moments = Array.from({ length: MOMENTS }, (_, index) =>
    round(fromMicros + ((toMicros - fromMicros) * index) / MOMENTS),
  );
  return [...new Set([fromMicros + 1, ...moments.map(Math.round)])].filter((at) => at > fromMicros && at < toMicros);
}

/** The last moment of a period at which the commands do as well as `best`. Undefined if there is none. */
export function findLastFullEffect(
  baseline: Baseline,
  commands: readonly Command[],
  best: Pick<HelpfulTrial, 'run' | 'gain'>,
  [fromMicros, toMicros]: readonly [Micros, Micros],
): Micros | undefined {
  const { run: base, harm } = baseline;
  const invariantId = base.violatedIds.find((id) => id === baseline.invariantId) ?? findViolatedId(base, harm);
  const isRestored = invariantId !== undefined && !best.run.violatedIds.includes(invariantId);
  return findLatestHelpfulTime(getMoments(fromMicros, toMicros), (atMicros) => {
    const run = replay(baseline, withCommandsAt(base.scenario, commands, atMicros));
    if (run === undefined) return false;
    if (isRestored) return !run.violatedIds.includes(invariantId);
    return getGain(baseline, run) >= (harm.unit === 'ms' ? FULL_EFFECT_SHARE : 1) * best.gain;
  });
}

/** Until when settings can be changed during the run, and what a later change still saves. Undefined if the run is too long. */
export function findSettingDeadline(baseline: Baseline, changes: Parameters): Deadline | undefined {
  const { run: base, harm } = baseline;
  const fromStart = replay(baseline, withChanges(base.scenario, changes));
  if (fromStart === undefined) return undefined;
  const best = { run: fromStart, gain: getGain(baseline, fromStart) };
  const endMicros = msToMicros(base.scenario.untilMs);
  const commands = toCommands(changes);
  const untilMicros = needsRestart(changes, base.world)
    ? 0
    : (findLastFullEffect(baseline, commands, best, [0, endMicros]) ?? 0);
  if (untilMicros < MIN_DEADLINE_SHARE * endMicros)
    return { fromMicros: 0, untilMicros: 0, text: 'Works only if it is in place from the start.', late: [] };
  const text = `Works if done within the first ${formatDuration(untilMicros)}.`;
  if (harm.unit !== 'jobs') return { fromMicros: 0, untilMicros, text, late: [] };

  const before = getAmount(base, harm);
  const tryAt = (atMicros: Micros) => replay(baseline, withCommandsAt(base.scenario, commands, atMicros)) ?? base;
  const moments = getMoments(untilMicros + 1, endMicros).slice(1);
  const lastMicros = findLatestHelpfulTime(moments, (at) => getAmount(tryAt(at), harm) < before);
  const byAmount = new Map<number, LateChange>();
  for (const share of lastMicros === undefined ? [] : LATE_SHARES) {
    const atMicros = moments.findLast((at) => at <= untilMicros + share * (lastMicros! - untilMicros)) ?? moments[0]!;
    const run = tryAt(atMicros);
    const amount = getAmount(run, harm);
    const text = `At ${formatDuration(atMicros)}: ${describeChangeOf(harm, base, run)}.`;
    // Of two changes with the same benefit, the later says more.
    if (amount < before) byAmount.set(amount, { atMicros, share: 1 - amount / before, text });
  }
  return { fromMicros: 0, untilMicros, text, late: [...byAmount.values()].toSorted((a, b) => a.atMicros - b.atMicros) };
}
