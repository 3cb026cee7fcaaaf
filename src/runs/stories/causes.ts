import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { isClearlySmaller, MIN_DONE_GAP } from '../forks/comparison.ts';
import type { Action } from './actions.ts';
import { isTrouble } from './harms.ts';
import type { Figures, Replay, Replays } from './replays.ts';
import { countWorkDuring, listWorkOutcomes, type Stoppage } from './stoppage.ts';

/** What the replays show about a harm's cause. */
export type Cause =
  /** Without these actions, the harm is clearly smaller. Only if it's almost gone have they `caused` it. */
  | {
      readonly kind: 'caused' | 'raised';
      /** In time order. */
      readonly actions: readonly Action[];
      readonly replay: Replay;
    }
  /** The harm is about the same without any fault, so the setup itself has it. */
  | { readonly kind: 'setup'; readonly actions: readonly []; readonly replay: Replay }
  | { readonly kind: 'unknown'; readonly actions: readonly []; readonly replay?: undefined };

/** One fault's part: the run without that fault alone. */
type Share = { readonly action: Action; readonly replay: Replay };

export type CauseFindings = { readonly cause: Cause; readonly shares: readonly Share[] };

const MAX_SHARES = 3;
/** An action doesn't matter if putting it back restores less than this share of the harm. */
const NEGLIGIBLE_SHARE = 0.1;
/** The part of the budget that is kept for the fixes. */
const RESERVED_SHARE = 0.4;

const isAlmostNone = (rest: number, amount: number): boolean => rest <= NEGLIGIBLE_SHARE * amount;

/** An action of a lower rank is put back first, so that the blame goes to the higher one if either would do. */
function getSuspicion({ kind, slider, row }: Action): number {
  if (kind !== 'fault') return kind === 'repair' ? 0 : 1;
  return row ? 2 : slider ? 3 : 4;
}

/**
 * Finds the fewest actions without which a harm is gone. Leaving out one at a time would miss two faults that can stand
 * in for each other. So all are left out, and then put back for as long as the harm stays away.
 * `absent` are left out of every replay.
 */
export function findCause(
  replays: Replays,
  outcome: Outcome,
  absent: readonly Action[] = [],
  measure = (replay: Replay): Pick<Figures, 'amount' | 'peakMicros'> => replays.measure(outcome, replay),
): CauseFindings {
  const reservedCount = Math.floor(RESERVED_SHARE * replays.spareCount);
  const without = (omitted: readonly Action[]) => replays.without([...absent, ...omitted]);
  const getAmount = (replay: Replay) => measure(replay).amount;
  const { amount, peakMicros } = measure(without([])!);
  const earlier = replays.actions.filter((action) => action.atMicros <= peakMicros && !absent.includes(action));

  // A fix gets the blame only if the faults don't explain the harm.
  const present = replays.actions.filter((action) => !absent.includes(action));
  const faults = present.filter(({ kind }) => kind !== 'fix');
  const calm = without(faults);
  if (calm === undefined) return { cause: { kind: 'unknown', actions: [] }, shares: [] };
  const bare = isAlmostNone(getAmount(calm), amount) ? undefined : without(present);
  const blamesFixes = bare !== undefined && isClearlySmaller(outcome, getAmount(bare), getAmount(calm));
  let replay = blamesFixes ? bare : calm;
  if (!isClearlySmaller(outcome, getAmount(replay), amount)) {
    const isSetupsOwn =
      isTrouble(outcome, getAmount(replay)) && getAmount(replay) >= (1 - 2 * NEGLIGIBLE_SHARE) * amount;
    return {
      cause: isSetupsOwn ? { kind: 'setup', actions: [], replay } : { kind: 'unknown', actions: [] },
      shares: [],
    };
  }

  let actions = blamesFixes ? present : faults;
  const suspects = actions.filter((action) => earlier.includes(action));
  const canTrySingles = replays.spareCount - reservedCount >= 2 * suspects.length;
  const singles = new Map(suspects.map((action) => [action, canTrySingles ? without([action]) : undefined]));
  const getRest = (action: Action) => getAmount(singles.get(action) ?? without([])!);
  const isNeeded = (action: Action) => isClearlySmaller(outcome, getRest(action), amount);
  // An early fault can matter only by shifting the timing of a later one, so among equals the latest is blamed.
  const leastFirst = suspects.toSorted(
    (a, b) => getSuspicion(a) - getSuspicion(b) || getRest(b) - getRest(a) || a.atMicros - b.atMicros,
  );

  const floor = getAmount(replay);
  const tolerated = floor + NEGLIGIBLE_SHARE * (amount - floor);
  function putBack(group: readonly Action[]): boolean {
    const fewer = actions.filter((action) => !group.includes(action));
    const other = fewer.length > 0 && replays.spareCount > reservedCount ? without(fewer) : undefined;
    const rest = other && getAmount(other);
    const staysAway = rest !== undefined && (rest <= tolerated || !isTrouble(outcome, rest));
    if (!staysAway || !isClearlySmaller(outcome, rest, amount)) return false;
    [actions, replay] = [fewer, other!];
    return true;
  }
  // Halving the groups gets far on a small budget.
  const later = actions.filter((action) => !earlier.includes(action));
  const groups = [later, ...(canTrySingles ? leastFirst.map((action) => [action]) : halve(leastFirst))];
  for (const group of groups) if (group.length > 0 && !putBack(group) && group.length > 1) groups.push(...halve(group));

  // The blamed actions must be enough for the harm, so every other fault that it needs shares the blame.
  const others = leastFirst.filter((action) => action.kind === 'fault' && !actions.includes(action));
  const spared: Action[] = [];
  function spare(group: readonly Action[]): void {
    const other = replays.spareCount > reservedCount ? without([...spared, ...group]) : undefined;
    if (other && getAmount(other) >= (1 - 2 * NEGLIGIBLE_SHARE) * amount) spared.push(...group);
    else if (other && group.length > 1) halve(group).forEach(spare);
  }
  if (others.length > 0 && isAlmostNone(getAmount(replay), amount)) {
    spare(others);
    const needed = [...actions, ...others.filter((action) => !spared.includes(action))];
    const withoutNeeded = without(needed);
    if (withoutNeeded && isClearlySmaller(outcome, getAmount(withoutNeeded), amount))
      [actions, replay] = [needed, withoutNeeded];
  }

  const mattering = leastFirst.filter(
    (action) =>
      action.kind !== 'repair' &&
      singles.get(action) !== undefined &&
      (actions.includes(action) || (isNeeded(action) && isClearlySmaller(outcome, getRest(action), amount, false))),
  );
  const shares = mattering
    .sort((a, b) => Number(actions.includes(b)) - Number(actions.includes(a)) || getRest(a) - getRest(b))
    .slice(0, MAX_SHARES)
    .map((action) => ({ action, replay: singles.get(action)! }));
  const kind = isAlmostNone(getAmount(replay), amount) ? 'caused' : 'raised';
  // Without its fault, a setting's return to normal changes nothing, so that needs no replay to be cleared.
  const isMoot = ({ kind: actionKind, entries }: Action) =>
    actionKind === 'repair' &&
    entries.every(
      ({ do: verb, parameter, value }) => verb === 'set' && value === replay.parameters[String(parameter)],
    ) &&
    !replay.script.some(({ parameter }) => parameter === entries[0]!.parameter);
  const blamed = actions.filter((action) => !isMoot(action));
  return { cause: { kind, actions: blamed.toSorted((a, b) => a.atMicros - b.atMicros), replay }, shares };
}

/** The harm is the missed work, which a replay has in full if it stops too, and otherwise not at all. */
export function findStoppageCause(replays: Replays, stoppage: Stoppage): CauseFindings {
  const missedWork: Outcome = { ...listWorkOutcomes(replays)[0]!, kind: 'failed' };
  return findCause(replays, missedWork, [], (replay) => {
    const stops = (countWorkDuring(replays, replay, stoppage) ?? 0) < MIN_DONE_GAP;
    return { amount: stops ? stoppage.missedCount : 0, peakMicros: replays.endMicros };
  });
}

const halve = <T>(items: readonly T[]): (readonly T[])[] => [
  items.slice(0, Math.ceil(items.length / 2)),
  items.slice(Math.ceil(items.length / 2)),
];

/** The other faults, unless the figure changes clearly without them. */
export function listBystanders(
  replays: Replays,
  outcome: Outcome,
  { cause, shares }: CauseFindings,
): readonly Action[] {
  const blamed = [...cause.actions, ...shares.map(({ action }) => action)];
  const others = replays.actions.filter((action) => action.kind === 'fault' && !blamed.includes(action));
  const replay = cause.actions.length > 0 ? replays.without(others) : undefined;
  if (replay === undefined) return [];
  const [amount, other] = [replays.actual, replay].map((of) => replays.measure(outcome, of).amount) as [number, number];
  return Math.abs(amount - other) <= 2 * NEGLIGIBLE_SHARE * amount ? others : [];
}
