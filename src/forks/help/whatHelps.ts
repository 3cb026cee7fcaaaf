import type { Micros, Parameters } from '../../simulation/kernel/types.ts';
import { SEVERITY } from '../../simulation/scenarios/harm.ts';
import { type PlaygroundSlider, readSlider } from '../../simulation/scenarios/sliders.ts';
import type { PlaygroundAlarm } from '../../worlds/shared/picture/playground.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import { getTallyId, type Tally } from '../tallies.ts';
import type { Task } from '../task.ts';
import type { Assessment } from './assessment.ts';
import { findEarlierFixes } from './earlierFixes.ts';
import { MAX_OFFERS, MoveSearch } from './moveSearch.ts';
import { getAims, hasRepair, listMoves, type Move } from './moves.ts';
import { type Target, toTarget } from './target.ts';
import { type Trial, Trials } from './trials.ts';

export type HelpQuestion = {
  readonly alarm: PlaygroundAlarm;
  readonly nowMicros: Micros;
  /** The settings with which the playground opens. */
  readonly usual: Parameters;
};

/** A fault that strikes by chance, with its slider's value as shown. */
type Chance = { readonly slider: PlaygroundSlider; readonly value: string };

/** What becomes of a harm if nobody acts. */
export type Outlook = { readonly tally: Tally; readonly untouched: Trial } & (
  | { readonly kind: 'lasts' }
  | { readonly kind: 'ends'; readonly endMicros: Micros }
  /** It stops in the trial, but no trial can show that it won't return. */
  | { readonly kind: 'unknown'; readonly chance: Chance }
);

export type Offer = Assessment & {
  /** The moves are made before the question, and the actions since then stay. */
  readonly isInPast: boolean;
  /** There is work to do, and none of it gets done. */
  readonly isStalled: boolean;
  /** How long the harm goes on. Set only if a longer trial has confirmed its end. */
  readonly endMicros?: Micros | undefined;
};

export type HelpSection = {
  readonly outlook: Outlook;
  readonly offers: readonly Offer[];
  readonly hasDroppedTrials?: boolean;
};

/** For how many trial lengths a harm must stay away to count as over. A rare one can skip a whole trial. */
const QUIET_LENGTHS = 2;
const QUIET_LENGTHS_UNDER_FAULT = 4;

type Context = {
  readonly trials: Trials;
  readonly moves: readonly Move[];
  readonly chances: readonly Chance[];
  /** It has one trial length. */
  readonly untouched: Trial;
};

/**
 * Tries the panel's moves against an alarm's harm. A second section is about another harm that would stay. There is none
 * at all if the run can't be played ahead.
 */
export function* findWhatHelps(
  run: PlaygroundRun,
  { alarm, nowMicros, usual }: HelpQuestion,
): Task<readonly HelpSection[]> {
  const trials = new Trials(run, nowMicros);
  const untouched = yield* trials.play([]);
  if (untouched === undefined) return [];
  const moves = listMoves(run, run.history.peek(nowMicros).view, usual);
  const context = { trials, moves, untouched, chances: listChances(trials) };
  const target = toTarget(trials, alarm);
  const others = run.playground.alarms
    .filter(({ isIntended }) => !isIntended)
    .map((other) => toTarget(trials, other))
    .filter(({ tally }) => tally.id !== target.tally.id);

  const first = yield* examine(context, target);
  if (first.outlook.kind === 'lasts') {
    const second = first.offers.length === 1 ? yield* findRemainingHarm(context, others, first.offers[0]!) : undefined;
    return second === undefined ? [first] : [first, second];
  }
  // The good news must not hide a harm that stays, or wrong data that is still to come.
  const next = others.find(
    ({ tally, findEndMicros }) =>
      findEndMicros(untouched) === undefined ||
      (tally.severity === SEVERITY.wrongData && tally.read(untouched.samples) > 0),
  );
  if (next === undefined) return [first];
  const second = yield* findOffers(context, next, untouched, 1);
  const offers = first.offers.slice(0, 1);
  return [
    { ...first, offers },
    { ...second, offers: second.offers.slice(0, MAX_OFFERS - offers.length) },
  ];
}

function listChances({ run: { playground, world, history }, nowMicros }: Trials): readonly Chance[] {
  const { view } = history.peek(nowMicros);
  return playground.sliders.flatMap((slider) => {
    const value = readSlider(slider, world, view)?.value ?? 0;
    return slider.isChance && value > 0 ? { slider, value: slider.format(value, view) } : [];
  });
}

/** Watches the harm until it has returned, or has stayed away for long enough. */
function* examine(context: Context, target: Target): Task<HelpSection> {
  const { trials, moves, chances } = context;
  const { tally } = target;
  const quietLengths = hasRepair(moves) || chances.length > 0 ? QUIET_LENGTHS_UNDER_FAULT : QUIET_LENGTHS;
  let { untouched } = context;
  for (let lengths = 1; lengths <= quietLengths; lengths++) {
    const longer = yield* trials.play([], { lengths });
    // Beyond the event limit, no end can be confirmed.
    if (longer === undefined) return yield* findOffers(context, target, context.untouched, 1);
    if (target.findEndMicros(longer) === undefined) return yield* findOffers(context, target, longer, lengths);
    untouched = longer;
  }
  const chance = tally.kind === 'level' || target.isFault ? undefined : chances[0];
  const outlook: Outlook = chance
    ? { kind: 'unknown', tally, untouched, chance }
    : { kind: 'ends', tally, untouched, endMicros: target.findEndMicros(untouched)! };
  const fixes = yield* findEarlierFixes(trials, target, moves);
  return { outlook, offers: fixes.slice(0, MAX_OFFERS).map((fix) => toOffer(trials, fix)) };
}

function* findOffers(context: Context, target: Target, untouched: Trial, lengths: number): Task<HelpSection> {
  const { tally } = target;
  // Long trials are for a rare harm, in which only an expected difference can be clear.
  const moves = context.moves.filter((move) => lengths === 1 || !move.setting || getAims([move]).includes(tally.id));
  const offers: Offer[] = [];
  for (const best of yield* new MoveSearch(context.trials, target, untouched, lengths).findBest(moves))
    offers.push({ ...toOffer(context.trials, best), endMicros: yield* confirmEnd(context, target, best) });
  return { outlook: { kind: 'lasts', tally, untouched }, offers, hasDroppedTrials: context.trials.hasDropped };
}

function toOffer(trials: Trials, trial: Assessment): Offer {
  const { work, samples } = trial;
  const hasWork = trials.hasSeenRise(work.tally.id) || trials.hasSeenRise(trials.run.playground.harmRules.loadMetricId);
  return { ...trial, isInPast: samples[0]!.atMicros < trials.nowMicros, isStalled: hasWork && work.amount === 0 };
}

function* confirmEnd(
  { trials, chances, moves: allMoves }: Context,
  target: Target,
  { moves, samples, harm, endsHarm, isAimed }: Assessment,
): Task<Micros | undefined> {
  const hasBegun = samples[0]!.raised.some((alarm) => getTallyId(alarm) === harm.tally.id);
  const neverOccurs = harm.amount === 0 && (harm.tally.kind === 'total' || !hasBegun);
  const leavesChance = !target.isFault && chances.some(({ slider }) => !moves.some((move) => move.slider === slider));
  if (!endsHarm || neverOccurs || leavesChance) return undefined;
  // More capacity, or a fix for something else, may only hide a fault for a while.
  const mayHideFault = !isAimed && !hasRepair(moves) && hasRepair(allMoves);
  if (mayHideFault && harm.tally.kind === 'total') return undefined;
  const longer = yield* trials.play(moves, { lengths: QUIET_LENGTHS });
  return longer && target.findEndMicros(longer);
}

/** With room for a second offer: a fix for another harm that stays, or a repair that the first offer leaves open. */
function* findRemainingHarm(context: Context, others: readonly Target[], first: Offer): Task<HelpSection | undefined> {
  for (const other of others) {
    const { tally, findEndMicros } = other;
    if (tally.severity === SEVERITY.waste || findEndMicros(context.untouched) !== undefined) continue;
    const section = yield* findOffers(context, other, context.untouched, 1);
    const offer = section.offers.find(({ moves }) => !moves.some((move) => first.moves.includes(move)));
    const outlastsFirst = tally.kind !== 'level' && findEndMicros(first) === undefined;
    if (offer !== undefined && (offer.isAimed || outlastsFirst)) return { ...section, offers: [offer] };
  }
  return undefined;
}
