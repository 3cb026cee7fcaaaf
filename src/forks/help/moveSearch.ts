import type { Task } from '../task.ts';
import { type Assessment, assess, beats, getPriceSeverity, isWrongData, recoversFaster } from './assessment.ts';
import { isSameRow, MAX_COMBINED_MOVES, type Move } from './moves.ts';
import type { Target } from './target.ts';
import type { Trial, Trials } from './trials.ts';

export const MAX_OFFERS = 2;

/** Finds the best moves against a harm that goes on. */
export class MoveSearch {
  private readonly untouched: Assessment;

  /** `lengths` is how many trial lengths `untouched` lasts, and so all others. */
  constructor(
    private readonly trials: Trials,
    private readonly target: Target,
    untouched: Trial,
    private readonly lengths: number,
  ) {
    this.untouched = assess(trials, target, untouched, untouched);
  }

  /** The best fix, and then another aimed fix that ends the harm, or else the best repair. A weak one comes second. */
  *findBest(moves: readonly Move[]): Task<readonly Assessment[]> {
    const select = (...kinds: readonly Move['kind'][]) => moves.filter(({ kind }) => kinds.includes(kind));
    const [fix, ...otherFixes] = yield* this.rank(select('fix', 'capacity'));
    // Another row teaches more than another option of the same one.
    const cures = otherFixes.filter(({ endsHarm, isAimed }) => endsHarm && isAimed);
    const secondCure = cures.find((cure) => !isSameRow(cure.moves[0]!, fix!.moves[0]!)) ?? cures[0];
    const [repair, secondRepair] = yield* this.rank(select('repair'));
    const seconds = secondCure ? [secondCure] : [repair, otherFixes[0]];
    const best = [fix, ...seconds, secondRepair && isStrong(secondRepair) ? secondRepair : undefined]
      .filter((trial) => trial !== undefined)
      .slice(0, MAX_OFFERS);
    if (best.length > 0) return best.toSorted(compareOffers);
    const combined = yield* this.combine(select('fix', 'capacity', 'repair'), this.untouched);
    if (combined !== undefined) return [combined];
    // A fix can be the trouble.
    const rollbacks = yield* this.tryEach(select('rollback'));
    return rollbacks.filter((trial) => this.helps(trial) && trial.doesMoreWork).slice(0, 1);
  }

  private *try(moves: readonly Move[]): Task<Assessment | undefined> {
    const trial = yield* this.trials.play(moves, { lengths: this.lengths });
    return trial && assess(this.trials, this.target, trial, this.untouched);
  }

  /** The best comes first. */
  private *tryEach(moves: readonly Move[]): Task<readonly Assessment[]> {
    const trials: (Assessment | undefined)[] = [];
    for (const move of moves) trials.push(yield* this.try([move]));
    return trials.filter((trial) => trial !== undefined).sort(compareTrials);
  }

  private helps(trial: Assessment): boolean {
    return !trial.avoidsWork && beats(this.trials, trial, this.untouched);
  }

  /** The moves that help. If none of them ends the harm, a combination may come first. */
  private *rank(moves: readonly Move[]): Task<readonly Assessment[]> {
    const helpful = (yield* this.tryEach(moves)).filter((trial) => this.helps(trial));
    if (helpful.some(({ endsHarm }) => endsHarm)) return helpful;
    const combined = yield* this.combine(moves, helpful[0] ?? this.untouched);
    if (combined === undefined) return helpful;
    const hasSaferRival = isWrongData(combined.price) && helpful.some(({ price }) => !isWrongData(price));
    return hasSaferRival ? helpful : [combined, ...helpful.filter(({ work }) => work.amount > 0)];
  }

  /** For moves that need each other: tries all at once, each row at its best option, and leaves out each one that is not missed. */
  private *combine(candidates: readonly Move[], rival: Assessment): Task<Assessment | undefined> {
    const ranked = (yield* this.tryEach(candidates)).map((trial) => trial.moves[0]!);
    const moves = candidates.filter((move) => !move.setting || move === ranked.find((other) => isSameRow(move, other)));
    if (moves.length < 2) return undefined;
    // Less harm is little comfort while nothing gets done, so then the recovery counts too.
    const surpasses = (a: Assessment, b: Assessment) =>
      beats(this.trials, a, b) || (rival.work.amount === 0 && recoversFaster(this.trials, a, b));
    const isBetter = (trial: Assessment | undefined): trial is Assessment =>
      trial !== undefined && this.helps(trial) && surpasses(trial, rival);
    const whole = yield* this.try(moves);
    if (!isBetter(whole)) return undefined;
    let kept = whole;
    for (const move of moves.toReversed()) {
      if (kept.moves.length === 2) break;
      const fewer = yield* this.try(kept.moves.filter((other) => other !== move));
      if (isBetter(fewer) && !surpasses(whole, fewer)) kept = fewer;
    }
    // All that remain are missed. If they are too many to offer, the least missed go.
    while (kept.moves.length > MAX_COMBINED_MOVES) {
      const subsets: (Assessment | undefined)[] = [];
      for (const move of kept.moves) subsets.push(yield* this.try(kept.moves.filter((other) => other !== move)));
      const [best] = subsets.filter(isBetter).sort(compareTrials);
      if (best === undefined) return undefined;
      kept = best;
    }
    return kept;
  }
}

const isStrong = ({ endsHarm, harm, isCostly }: Assessment): boolean =>
  (endsHarm || harm.amount <= harm.other / 2) && !isCostly;

/** A move can end the harm that was asked about, such as a stale leader, and still leave all work undone. */
const compareOffers = (a: Assessment, b: Assessment): number =>
  Number(isStrong(b)) - Number(isStrong(a)) || Number(b.work.amount > 0) - Number(a.work.amount > 0);

/** Only amounts of one harm can be compared. */
const comparePrices = ({ price: a }: Assessment, { price: b }: Assessment): number =>
  a && a.tally === b?.tally && !a.tally.isWork ? a.amount - b.amount : 0;

/** Among equals, the panel's order decides. */
function compareTrials(a: Assessment, b: Assessment): number {
  const prefer = (isGood: (trial: Assessment) => boolean) => Number(isGood(b)) - Number(isGood(a));
  return (
    prefer(({ price }) => !isWrongData(price)) ||
    prefer(({ endsHarm }) => endsHarm) ||
    prefer(({ isAimed }) => isAimed) ||
    (a.endsHarm ? prefer(({ doesMoreWork }) => doesMoreWork) : a.harm.amount - b.harm.amount) ||
    getPriceSeverity(a) - getPriceSeverity(b) ||
    comparePrices(a, b)
  );
}
