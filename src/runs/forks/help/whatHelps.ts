import type { Micros, Parameters } from '#engine/simulation/kernel/types.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import { isFelt, listTroubles } from '../../playback/scoreboard.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';
import type { Task } from '../task.ts';
import { MoveSearch } from './moveSearch.ts';
import { listMoves } from './moves.ts';
import { helps, type Offer, orderByFigures, selectOffers, type Topic, worsens } from './offers.ts';
import { findRecoveryMicros, listForecastTimes } from './selfRecovery.ts';
import { playTrial, type Trial } from './trials.ts';

/** In viewing time. */
const DEFAULT_TRIAL_MS = 30_000;

type HelpQuestion = Topic & {
  readonly nowMicros: Micros;
  /** The settings with which the playground opens. */
  readonly usual: Parameters;
};

export type Help = {
  /** The forecast without a move. */
  readonly untouched: Trial;
  /** In the order of the page. */
  readonly offers: readonly Offer[];
  /** Every move that helps from now on, including those that aren't offered. */
  readonly helpful: readonly Offer[];
  /** Without a move, the clients will have trouble during the trial. */
  readonly hasTroubleAhead: boolean;
  /** Set if the harm ends this soon without a move. Then no fix is offered for the time ahead. */
  readonly recoveryMicros?: Micros;
  /** The harm has ended, and doesn't return in the forecast. */
  readonly isOver: boolean;
  /** False if a trial had to be dropped. */
  readonly isComplete: boolean;
};

/** Undefined if not even the untouched run can be played ahead. */
export function* findWhatHelps(run: PlaygroundRun, question: HelpQuestion): Task<Help | undefined> {
  const { asked, isHarm, nowMicros, usual } = question;
  const { outcomes, trialMs = DEFAULT_TRIAL_MS } = run.playground;
  const endMicros = nowMicros + viewingToMicros(run.scenario, trialMs);
  const times = { fromMicros: nowMicros, sampleMicros: [endMicros] };
  const forecast = yield* playTrial(run, [], { ...times, sampleMicros: listForecastTimes(nowMicros, endMicros) });
  if (forecast === undefined) return undefined;

  const baseline = { ...question, outcomes, untouched: forecast };
  const search = new MoveSearch(run, times, baseline);
  const moves = listMoves(run, run.history.peek(nowMicros).view, usual);
  // While failures strike at random, a quiet stretch is only luck.
  const canRecover = isHarm && !moves.some(({ slider }) => slider?.isChance);
  const recoveryMicros = canRecover ? findRecoveryMicros(forecast, outcomes, question) : undefined;
  const recovers = recoveryMicros !== undefined && recoveryMicros > 0;
  // What is broken can still be repaired, whereas a slider that the system copes with is no fault.
  const candidates = recovers ? moves.filter(({ fault, slider }) => fault && !slider) : moves;
  const singles = yield* search.withoutLuck(yield* search.findSingles(candidates));
  const helpful = [
    ...singles,
    ...(yield* search.findPairs(candidates, singles)),
    ...(yield* search.findFixPairs(candidates)),
  ];
  const fewest = yield* search.findUndo(candidates.filter(({ fault }) => fault !== undefined));
  const undo = fewest && !worsens(fewest, asked) && (isHarm || helps(fewest, baseline)) ? fewest : undefined;
  const ranked = selectOffers(helpful, undo, baseline);

  return {
    untouched: forecast,
    offers: orderByFigures(ranked),
    helpful,
    hasTroubleAhead: listTroubles(outcomes, forecast).some(isFelt),
    ...(recovers && { recoveryMicros }),
    isOver: recoveryMicros === 0,
    isComplete: search.isComplete,
  };
}
