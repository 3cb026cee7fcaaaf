import type { FixOption } from '../simulation/scenarios/fixRows.ts';
import { formatAmount } from '../simulation/scenarios/harm.ts';
import type { PlaygroundRun } from './playgroundRun.ts';
import type { Samples } from './samples.ts';
import type { Tally } from './tallies.ts';

/** A tally in two continuations of one run. */
export type Difference = { readonly tally: Tally; readonly amount: number; readonly other: number };

/** The difference of two counts of chance events, a and b, has the standard deviation √(a + b). */
const CLEAR_DEVIATIONS = 2;
const CLEAR_SHARE = 0.25;

export const measure = (tally: Tally, samples: Samples, others: Samples): Difference => ({
  tally,
  amount: tally.read(samples),
  other: tally.read(others),
});

/** Both amounts as counts of events. Durations count in seconds of viewing. */
function toCounts({ scenario }: PlaygroundRun, { tally, amount, other }: Difference) {
  const unit = tally.resolution ?? (tally.unit === 'ms' ? 1_000 * scenario.speed : 1);
  const low = Math.min(amount, other) / unit;
  const high = Math.max(amount, other) / unit;
  return { low, high, gap: high - low };
}

/** Where a difference is expected, half is enough, if the gap is two or the result is zero. */
export function isClear(run: PlaygroundRun, difference: Difference, isExpected: boolean): boolean {
  const { low, high, gap } = toCounts(run, difference);
  if (isExpected && low <= high / 2 && gap >= (low === 0 ? 1 : 2)) return true;
  return gap > 0 && gap >= Math.max(CLEAR_DEVIATIONS * Math.sqrt(high + low), CLEAR_SHARE * high);
}

const isGain = ({ tally, amount, other }: Difference): boolean => (tally.isWork ? amount > other : amount < other);

/** A fix that has worked has also had its known price, so that needs no test against chance. */
function isNoticeable(run: PlaygroundRun, difference: Difference): boolean {
  const { high, gap } = toCounts(run, difference);
  return gap >= Math.max(1, CLEAR_SHARE * high);
}

/** Whether the options only put a harm off, as retries do with the timeouts of an overload. */
export const onlyPostpones = (differences: readonly Difference[], chosen: readonly FixOption[]): boolean =>
  chosen.some(({ canPostpone }) => canPostpone) && !differences.filter(isGain).some(({ tally }) => tally.isWork);

/** The clear gains and prices of choosing some options in place of others. Expected ones come first, and otherwise the order stays. */
export function selectClear(
  run: PlaygroundRun,
  differences: readonly Difference[],
  chosen: readonly FixOption[],
  replaced: readonly FixOption[] = [],
) {
  function select(candidates: readonly Difference[], expectedIds: readonly string[], known: readonly FixOption[] = []) {
    const isExpected = ({ tally }: Difference) => expectedIds.includes(tally.id);
    function counts(difference: Difference): boolean {
      if (known.some(({ price }) => price === difference.tally.id)) return isNoticeable(run, difference);
      return isExpected(difference)
        ? isClear(run, difference, true)
        : !difference.tally.isOptional && isClear(run, difference, false);
    }
    return candidates.filter(counts).sort((a, b) => Number(isExpected(b)) - Number(isExpected(a)));
  }
  const getAims = (options: readonly FixOption[]) => options.flatMap(({ aims = [] }) => aims);
  const gains = onlyPostpones(differences, chosen) ? [] : select(differences.filter(isGain), getAims(chosen));
  // Two fixes of one harm can each be safe, and let one case through while some processes still run the old one.
  const sharedAims = getAims(replaced).filter((id) => getAims(chosen).includes(id));
  const mayBeChangeover = ({ tally, amount }: Difference) => sharedAims.includes(tally.id) && amount === 1;
  const losses = differences.filter((difference) => !isGain(difference) && !mayBeChangeover(difference));
  if (gains.length === 0) return { gains, prices: select(losses, getAims(replaced)) };
  // A fix that works is expected to have its intended effect, such as dead letters.
  const intendedIds = run.playground.alarms.flatMap(({ isIntended, metricId }) => (isIntended ? metricId! : []));
  const sharedPrices = run.playground.fixes
    .filter(({ options }) => options.some((option) => chosen.includes(option)))
    .flatMap(({ sharedPrice }) => sharedPrice ?? []);
  return { gains, prices: select(losses, [...getAims(replaced), ...intendedIds, ...sharedPrices], chosen) };
}

/** "no lost jobs instead of 9". */
export const describeDifference = ({ tally, amount, other }: Difference): string =>
  `${tally.describe(amount)} instead of ${other === 0 ? 'none' : formatAmount(tally, other)}`;
