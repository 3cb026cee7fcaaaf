import { capitalize, formatList } from '#common/utils/text.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { liftsJobLimit } from '#engine/simulation/scenarios/jobLimit.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import { getSampleMicros } from '#runs/playback/alarms.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import { type MetricSample, MetricSampler } from '#runs/playback/metricSamples.ts';
import {
  describeFigure,
  getScoreMicros,
  isFelt,
  listTroubles,
  type Period,
  readAmount,
  readFigure,
  readValue,
  takeSample,
} from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import { findRaisedAlarm, type RaisedAlarm } from './alarmReading.ts';
import { LINE_SAMPLES, readPeriods, type ScorePeriods } from './scorePeriods.ts';
import { describeOutcome, isAtNewPeak, isBuildingUp, isQuiet, rankTroubles } from './troubles.ts';
import { findWin, type Win } from './win.ts';

/** `x` runs from 0 to 1, and the last point is the meter's figure. */
export type Line = readonly (readonly [x: number, value: number])[];

export type Meter = {
  readonly outcome: Outcome;
  readonly line: Line;
  /** Empty without a counterfactual. */
  readonly counterfactualLine: Line;
  /** Against the counterfactual: negative if worse, and 0 within chance. */
  readonly gain: number;
  readonly isTrouble: boolean;
  /** For an outcome with a `gauge`: the share that the meter shows instead. */
  readonly gauge?: Pick<Meter, 'line' | 'counterfactualLine'>;
  /** For an outcome with `rates`, in their order. */
  readonly rateLines?: readonly Line[];
};

/** What is wrong. */
type Findings = {
  /** The worst first. */
  readonly troubles: readonly Outcome[];
  /** Those that are beyond their limit, or have risen in the last 5 s. The others are spoken of in the past tense. */
  readonly ongoing: readonly Outcome[];
  /** A backlog that grows, but is still within its limit. */
  readonly buildingUp: Outcome | undefined;
  /** The totals whose cases stay until somebody acts. */
  readonly remaining: readonly Outcome[];
  /** A total that rose within the last minute. */
  readonly past: Outcome | undefined;
  /** A state, such as having no leader. */
  readonly condition: RaisedAlarm | undefined;
  readonly isOutage: boolean;
  readonly isStateFirst: boolean;
  /** The outcome that *Why?* asks about. */
  readonly asked: Outcome | undefined;
};

export type ScoreReading = Findings & {
  /** The one sentence about now. */
  readonly now: string;
  /** It names a state or a harm. Otherwise it's the setup's summary, or counts the work done. */
  readonly hasNews: boolean;
  readonly isSummary: boolean;
  readonly tone: 'alarm' | 'open' | 'calm';
  readonly win: Win | undefined;
  readonly meters: readonly Meter[];
  readonly periods: ScorePeriods;
  describe(outcome: Outcome): string;
};

/** Returns a function that reads all figures at one instant. While there is a counterfactual, that is its latest. */
export function createScoreReader(session: Session, playground: Playground) {
  const { outcomes } = playground;
  const keys = outcomes.flatMap(({ label, gauge, rates = [] }) => [
    label,
    ...[gauge ?? [], rates].flat().map(({ metricId }) => metricId),
  ]);
  const sampler = new MetricSampler(keys, undefined, (world, run) => takeSample(world, outcomes, run).values);
  return (
    counterfactual?: CounterfactualResult,
    nowMicros = counterfactual?.samples.at(-1)?.atMicros ?? getScoreMicros(session.getState()),
  ): ScoreReading => {
    const state = session.getState();
    const periods = readPeriods(session, playground, sampler, nowMicros);
    const findings = findWhatIsWrong(playground, state, periods);
    const harm = findings.troubles.find(isFelt);
    const win = counterfactual && findWin(counterfactual, { harm, isFresh: periods.isFresh }, state.world);
    // A reading can outlive its run, so this closure must not capture the state, which holds the whole recording.
    const { world } = state;
    const describe = (outcome: Outcome) =>
      applyTerms(world, describeOutcome(outcome, periods, findings.ongoing.includes(outcome)));
    const news = listNews(findings, win);
    const hasNews = findings.isStateFirst || news.length > 0;
    const isSummary = !hasNews && showsSummary(playground, state);
    const usual = applyTerms(state.world, isSummary ? playground.summary : `${describeWork(outcomes, periods.all)}.`);
    const widthMicros = LINE_SAMPLES * getSampleMicros(state.scenario);
    return {
      ...findings,
      // *Why?* explains the sentence beside it.
      asked: findings.isStateFirst ? findings.asked : (news[0] ?? findings.asked),
      now: findings.isStateFirst ? findings.condition!.text : news[0] ? describe(news[0]) : usual,
      hasNews,
      isSummary,
      tone: getTone(playground, findings, news, periods, win, state),
      win,
      meters: outcomes
        .map((outcome) => toMeter(outcome, findings, periods, counterfactual, widthMicros))
        .filter(isShown),
      periods,
      describe,
    };
  };
}

/** Until the first action, unless a link's or a scenario's parameters make it a different system. */
function showsSummary({ matchesSummary }: Playground, { scenario, viewMicros, frame }: SessionState): boolean {
  const hasActed = scenario.script.some((entry) => getEntryMicros(entry) <= viewMicros && !liftsJobLimit(entry));
  return !hasActed && matchesSummary(frame.view.parameters);
}

function describeWork(outcomes: readonly Outcome[], all: Period): string {
  const done = outcomes.filter(({ kind }) => kind === 'done');
  if (done.length === 1) return done[0]!.describe!(readFigure(done[0]!, all));
  return capitalize(formatList(done.map((outcome) => describeFigure(outcome, readFigure(outcome, all)))));
}

function findWhatIsWrong({ outcomes, alarms }: Playground, state: SessionState, periods: ScorePeriods): Findings {
  const troubles = rankTroubles(outcomes, periods);
  const remaining = outcomes.filter((outcome) => outcome.describeRemaining && readValue(outcome, periods.all.to) > 0);
  const totals = outcomes.filter(({ limit }) => limit === undefined);
  const earlier = [...listTroubles(totals, periods.harm), ...listTroubles(totals, periods.earlier)];
  const latest = earlier.find(isFelt) ?? earlier[0];
  const past = remaining[0] ?? earlier.find(({ id }) => id === latest?.causeId) ?? latest;
  const outage = findRaisedAlarm(
    alarms.filter((alarm) => alarm.isOutage?.(state.frame)),
    state,
  );
  const condition = outage ?? findRaisedAlarm(alarms, state);
  const felt = troubles.filter(isFelt);
  const isPastPeak = ({ readCurrent, limit = 0 }: Outcome) =>
    readCurrent !== undefined && readCurrent(state.frame) < limit;
  const ongoing = listTroubles(troubles, periods.serving).filter((outcome) => !isPastPeak(outcome));
  const hasActed = state.scenario.script.length > 0;
  const buildingUp = hasActed ? outcomes.find((outcome) => isBuildingUp(outcome, periods)) : undefined;
  // Wrong data and orphaned work outlast any state, so they come first while they grow.
  const damage = listTroubles(felt, periods.serving).find(
    ({ kind, describeRemaining }) => kind === 'wrong' || (kind === 'failed' && describeRemaining),
  );
  const isStateFirst = condition !== undefined && damage === undefined;
  // A harm that has rested reads as past, so it can't stand for a warning about another.
  const ongoingFirst = felt.find((outcome) => ongoing.includes(outcome)) ?? felt[0];
  const measure = outcomes.find(({ id }) => id === condition?.alarm.outcomeId);
  const unserved = felt.find(({ kind }) => kind !== 'wrong');
  const servesNobody = outcomes.every((outcome) => outcome.kind !== 'done' || readAmount(outcome, periods.latest) <= 0);
  // If a state has stopped the service, the question is how to serve the clients again. Otherwise, it is how to end it.
  const asksAboutService = (outage || servesNobody) && measure?.kind !== 'failed';
  const stateSubject = asksAboutService ? (unserved ?? measure) : (measure ?? unserved);
  const asked = isStateFirst
    ? stateSubject
    : ((condition && damage) ?? ongoingFirst ?? troubles[0] ?? remaining[0] ?? buildingUp ?? past);
  return {
    troubles,
    ongoing,
    buildingUp,
    remaining,
    past,
    condition,
    isOutage: outage !== undefined,
    isStateFirst,
    asked,
  };
}

/** The harms that the status line can name, the worst first. The win says enough about its cost, and about the past. */
function listNews(
  { asked, troubles, remaining, buildingUp, past }: Findings,
  win: Win | undefined,
): readonly Outcome[] {
  const current = [...troubles, ...remaining, ...(buildingUp ? [buildingUp] : [])];
  const hasHelped = win?.kind === 'helped';
  if (current.length === 0) return past && !hasHelped ? [past] : [];
  // Refusing some work can be the very purpose of a fix.
  const isIntended = (outcome: Outcome) =>
    hasHelped && win.cost?.outcome === outcome && win.cost.isKnownCost && outcome.kind === 'refused';
  const askedFirst = current.toSorted((a, b) => Number(b === asked) - Number(a === asked));
  return askedFirst.filter((outcome) => !isIntended(outcome));
}

function getTone(
  { outcomes }: Playground,
  { troubles, ongoing, remaining, condition }: Findings,
  news: readonly Outcome[],
  periods: ScorePeriods,
  win: Win | undefined,
  state: SessionState,
): ScoreReading['tone'] {
  if (condition !== undefined || ongoing.some((outcome) => outcome === news[0])) return 'alarm';
  if (troubles.length > 0 || remaining.length > 0 || news.length > 0) return 'open';
  if (!isQuiet(outcomes, periods, win?.gain !== undefined)) return 'open';
  if (state.scenario.script.length > 0 && outcomes.some((outcome) => isAtNewPeak(outcome, periods))) return 'open';
  // No outcome counts some violations, such as records out of order.
  const isNewlyViolated = state.frame.invariants.some(
    ({ verdict }) => verdict.kind === 'broken' && verdict.atMicros > periods.quiet.from.atMicros,
  );
  return isNewlyViolated ? 'open' : 'calm';
}

function toMeter(
  outcome: Outcome,
  findings: Findings,
  { all, samples }: ScorePeriods,
  counterfactual: CounterfactualResult | undefined,
  widthMicros: Micros,
): Meter {
  const { gauge, rates } = outcome;
  const toLine = (run: readonly MetricSample[], metricId?: string): Line =>
    run
      .map(
        (to) =>
          [
            1 - (all.to.atMicros - to.atMicros) / widthMicros,
            metricId ? to.values.get(metricId)! : readFigure(outcome, { ...all, to }),
          ] as const,
      )
      .filter(([x]) => x >= 0);
  const toLines = (metricId?: string) => ({
    line: toLine(samples, metricId),
    counterfactualLine: toLine(counterfactual?.counterfactualSamples ?? [], metricId),
  });
  return {
    outcome,
    ...toLines(),
    ...(gauge && { gauge: toLines(gauge.metricId) }),
    ...(rates && { rateLines: rates.map(({ metricId }) => toLine(samples, metricId)) }),
    gain: counterfactual?.differences.find((difference) => difference.outcome === outcome)?.gain ?? 0,
    isTrouble: gauge
      ? all.to.values.get(gauge.metricId)! < gauge.minShare
      : findings.ongoing.includes(outcome) ||
        findings.remaining.includes(outcome) ||
        findings.condition?.alarm.outcomeId === outcome.id,
  };
}

const isShown = ({ outcome, line, counterfactualLine }: Meter): boolean =>
  !outcome.isRare || [...line, ...counterfactualLine].some(([, value]) => value > 0);
