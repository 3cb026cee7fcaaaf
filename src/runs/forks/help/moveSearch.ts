import { isFelt, listTroubles } from '../../playback/scoreboard.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import type { Task } from '../task.ts';
import { isSameRow, type Move } from './moves.ts';
import {
  type Baseline,
  confirms,
  doesAsWell,
  helps,
  type Offer,
  toOffer,
  weakensSafeguard,
  worsens,
} from './offers.ts';
import { playTrial, type TrialTimes } from './trials.ts';

/** Tries moves against one baseline: each alone, and together where that is needed. */
export class MoveSearch {
  /** False once a trial had to be dropped. */
  isComplete = true;
  private readonly singles = new Map<Move, Offer | undefined>();

  constructor(
    private readonly run: PlaygroundRun,
    private readonly times: TrialTimes,
    private readonly baseline: Baseline,
  ) {}

  *play(moves: readonly Move[]): Task<Offer | undefined> {
    const single = moves.length === 1 ? moves[0] : undefined;
    if (single && this.singles.has(single)) return this.singles.get(single);
    const trial = yield* playTrial(this.run, moves, this.times);
    const offer = trial && toOffer(trial, this.baseline);
    if (offer === undefined) this.isComplete = false;
    if (single) this.singles.set(single, offer);
    return offer;
  }

  /** The moves that help alone. */
  *findSingles(moves: readonly Move[]): Task<readonly Offer[]> {
    const offers: Offer[] = [];
    for (const move of moves.filter((candidate) => !weakensSafeguard(candidate))) {
      const offer = yield* this.play([move]);
      if (offer && helps(offer, this.baseline)) offers.push(offer);
    }
    return this.keepSmallestSteps(offers);
  }

  /** Of offers that differ only in a capacity's step, keeps the smallest that does as well as any. */
  private keepSmallestSteps(offers: readonly Offer[]): readonly Offer[] {
    const isAlike = (a: Move, b: Move) => a === b || (a.kind === 'capacity' && a.slider === b.slider);
    return offers.filter((offer) => {
      const steps = offers.filter(({ moves }) => moves.every((move, index) => isAlike(move, offer.moves[index]!)));
      const best = steps.reduce((a, b) => (b.score > a.score ? b : a));
      return offer === steps.find((step) => doesAsWell(step, best, this.baseline));
    });
  }

  /** Tries each setting again with other random numbers, and keeps those whose gain holds there too. */
  *withoutLuck(offers: readonly Offer[]): Task<readonly Offer[]> {
    const doubtful = offers.filter(({ moves }) => moves[0]!.kind !== 'repair');
    const { scenario } = this.run;
    const reseeded = { ...this.run, scenario: { ...scenario, seed: (scenario.seed + 1) >>> 0 } };
    const untouched = doubtful.length > 0 ? yield* playTrial(reseeded, [], this.times) : undefined;
    if (untouched === undefined) return offers;
    const lucky: Offer[] = [];
    for (const offer of doubtful) {
      const trial = yield* playTrial(reseeded, offer.moves, this.times);
      if (trial && !confirms(toOffer(trial, { ...this.baseline, untouched }), offer)) lucky.push(offer);
    }
    return offers.filter((offer) => !lucky.includes(offer));
  }

  /**
   * If no single change helps, two may: more capacity with a fix for its cost, or one fix in place of another.
   * Call it after `findSingles`.
   */
  *findPairs(moves: readonly Move[], singles: readonly Offer[]): Task<readonly Offer[]> {
    const { asked, outcomes, untouched } = this.baseline;
    if (!listTroubles(outcomes, untouched).some((outcome) => outcome === asked || isFelt(outcome))) return [];
    if (singles.some((offer) => ['fix', 'capacity'].includes(offer.moves[0]!.kind))) return [];
    const pairs: Offer[] = [];
    for (const other of moves.filter(({ kind }) => kind === 'rollback' || kind === 'capacity')) {
      const costId = other.kind === 'capacity' ? this.singles.get(other)?.effect.cost?.outcome.id : undefined;
      const isPartner = (fix: Move) =>
        costId === undefined ? canReplace(fix, other) : fix.setting?.option.improves?.includes(costId);
      for (const fix of moves.filter((move) => !weakensSafeguard(move) && isPartner(move))) {
        const pair = yield* this.play([fix, other]);
        const halves = [fix, other].flatMap((move) => this.singles.get(move) ?? []);
        if (pair && helps(pair, this.baseline) && !halves.some((half) => doesAsWell(half, pair, this.baseline)))
          pairs.push(pair);
      }
    }
    return this.keepSmallestSteps(pairs);
  }

  /** The setup's own pairs of fixes that do clearly better than either half. */
  *findFixPairs(moves: readonly Move[]): Task<readonly Offer[]> {
    const pairs: Offer[] = [];
    for (const rowIds of this.run.playground.fixPairs ?? []) {
      // A row's last option is its strongest.
      const halves = rowIds.flatMap(
        (id) => moves.findLast((move) => move.setting?.row.id === id && !weakensSafeguard(move)) ?? [],
      );
      const pair = halves.length === rowIds.length ? yield* this.play(halves) : undefined;
      const singles = halves.flatMap((move) => this.singles.get(move) ?? []);
      if (pair && helps(pair, this.baseline) && !singles.some((half) => doesAsWell(half, pair, this.baseline)))
        pairs.push(pair);
    }
    return pairs;
  }

  /** The fewest repairs that do as well as all. Two faults can hide each other's repair, so it starts from all of them. */
  *findUndo(repairs: readonly Move[]): Task<Offer | undefined> {
    const { asked, state, outcomes, untouched } = this.baseline;
    const all = repairs.length > 0 ? yield* this.play(repairs) : undefined;
    if (all === undefined) return undefined;
    const ended = untouched.to.states.filter((state) => !all.to.states.includes(state));
    const isCured = (offer: Offer) => !asked || !isFelt(asked) || !listTroubles(outcomes, offer).includes(asked);
    const isEnough = (offer: Offer) =>
      doesAsWell(offer, all, this.baseline) &&
      !worsens(offer, asked) &&
      (isCured(offer) || !isCured(all)) &&
      !ended.some((state) => offer.to.states.includes(state));
    // Nothing tells the needless repairs from the others if none gains anything, or if the state ends without any.
    const hasEvidence = all.effect.gain !== undefined || ended.length > 0;
    const endsAnyway = state !== undefined && !untouched.to.states.includes(state);
    // Then only the sliders are left out, because a higher setting need not be a fault.
    const candidates = repairs.filter(({ slider }) => slider !== undefined || (hasEvidence && !endsAnyway));
    let fewest = all;
    for (const repair of candidates.toReversed()) {
      if (fewest.moves.length === 1) break;
      const fewer: Offer | undefined = yield* this.play(fewest.moves.filter((move) => move !== repair));
      if (fewer && isEnough(fewer)) fewest = fewer;
    }
    return fewest;
  }
}

/** Whether a fix is another cure for the same harm as the one that `rollback` takes away, and leaves nothing unprotected. */
function canReplace(fix: Move, rollback: Move): boolean {
  if (!fix.setting || !rollback.setting || isSameRow(fix, rollback)) return false;
  const { row, option } = fix.setting;
  const coversAims = rollback.replaced?.improves?.every((id) => option.improves?.includes(id)) === true;
  return coversAims && row.against === rollback.setting.row.against;
}
