import { formatCounted } from '#common/format/format.ts';
import { capitalize, uncapitalize } from '#common/utils/text.ts';
import type { MeterQuestion } from '#engine/narration/waits.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import type { TraceEntry } from '#engine/simulation/kernel/types.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { World } from '#engine/simulation/scenarios/types.ts';
import type { CounterfactualResult } from '#runs/forks/counterfactual/counterfactual.ts';
import { listGestures } from '#runs/forks/gestures.ts';
import type { Topic } from '#runs/forks/help/offers.ts';
import { getSampleMicros } from '#runs/playback/alarms.ts';
import { describeWindow, isFelt, listTroubles, type Period, readAmount } from '#runs/playback/scoreboard.ts';
import type { Session } from '#runs/playback/session.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';
import type { AskedScore, FixNote } from '../../../state/sidePanel/whyQuery.ts';
import { replaySince } from './alarmReading.ts';
import { LINE_SAMPLES } from './scorePeriods.ts';
import { createScoreReader, type ScoreReading } from './scoreReading.ts';
import type { Win } from './win.ts';

type ScoreQuestion = AskedScore & {
  /** The state or case to trace. */
  readonly about: WhySubject | undefined;
};

type Plan = {
  readonly kind: MeterQuestion['kind'];
  readonly about?: WhySubject | undefined;
};

/** What *Why?* explains: a state, the waiting work, or one case of a counted harm. `chosen` is a clicked meter. */
export function readQuestion(
  session: Session,
  playground: Playground,
  chosen?: Outcome,
  counterfactual?: CounterfactualResult,
): ScoreQuestion {
  const { viewMicros, frame, world } = session.getState();
  const reading = createScoreReader(session, playground)(counterfactual, viewMicros);
  const { condition, periods, win } = reading;
  const asked = chosen ?? reading.asked;
  const state = !chosen && reading.isStateFirst ? condition!.alarm : undefined;
  const harmPeriod =
    asked && [periods.growing, periods.earlier, periods.all].find((period) => listTroubles([asked], period).length > 0);
  const recent = replaySince(session, periods.work.from.atMicros);

  // An internal meter, such as the number of leaders, stands for the state that it measures.
  const alarm = asked?.kind === 'internal' && condition?.alarm.outcomeId === asked.id ? condition.alarm : state;
  const plan = alarm
    ? planState(alarm.findSubject(recent, frame), reading)
    : planOutcome(asked, harmPeriod, session, playground);
  const isHarm = state !== undefined || harmPeriod !== undefined;
  return {
    kind: 'score',
    fact: state ? condition!.text : asked ? reading.describe(asked) : describeCalm(session, playground, reading),
    asked,
    meterId: chosen?.id,
    state,
    isHarm,
    meter: {
      kind: plan.kind,
      metricId: alarm?.outcomeId ?? asked?.id,
      hasFlow: asked?.kind === 'done',
      sinceMicros: periods.work.from.atMicros,
    },
    flow: asked?.kind === 'done' ? applyTerms(world, describeFlow(asked, playground, reading, recent)) : undefined,
    fixNote: counterfactual && findFixNote(counterfactual, win, { asked, state, isHarm }, world),
    about: plan.about,
  };
}

/** What the latest fix has to do with the question. */
function findFixNote(
  counterfactual: CounterfactualResult,
  win: Win | undefined,
  { asked, state, isHarm }: Topic,
  world: World,
): FixNote | undefined {
  if (win?.kind === 'hurt') return { kind: 'backfired', text: win.headline };
  const { gestures } = counterfactual.change;
  const purpose = asked && gestures.findLast(({ option }) => option?.improves?.includes(asked.id))?.option?.purpose;
  const hasNoNewCase = counterfactual.differences.some(({ outcome, amount }) => outcome === asked && amount === 0);
  if (isHarm && purpose && hasNoNewCase && !state && asked.limit === undefined)
    return { kind: 'earlierCase', text: applyTerms(world, `${purpose} This case began before your fix.`) };
  if (win === undefined) {
    const text = purpose ?? gestures.flatMap(({ option, slider }) => option?.purpose ?? slider?.purpose ?? []).at(-1);
    return text === undefined ? undefined : { kind: 'purpose', text: applyTerms(world, text) };
  }
  // The steps explain the state, so they leave out the cost that the status line names.
  const cost = win.cost?.outcome;
  if (state && cost && isFelt(cost))
    return { kind: 'cost', text: applyTerms(world, `To trace your fix’s cost, press the “${cost.label}” meter.`) };
  return undefined;
}

/** The samples reach back only 20 s, so about older faults it can speak only for the present. */
function describeCalm(session: Session, playground: Playground, { periods }: ScoreReading): string {
  const { samples, all } = periods;
  const { scenario, world, tried } = session.getState();
  const gestures = listGestures({ scenario, world, playground, tried }, all.to.atMicros);
  const first = gestures.find(({ kind }) => kind === 'fault');
  const isHarmless =
    first !== undefined &&
    first.atMicros >= all.to.atMicros - LINE_SAMPLES * getSampleMicros(scenario) &&
    samples.every(
      (to) => to.atMicros < first.atMicros || listTroubles(playground.outcomes, { ...all, to }).length === 0,
    );
  return isHarmless ? 'Your faults haven’t caused any trouble yet.' : 'Nothing is going wrong right now.';
}

function planState(about: WhySubject, { isOutage, condition, troubles }: ScoreReading): Plan {
  if (about.kind !== 'address' || condition!.alarm.outcomeId !== undefined) return { kind: 'state', about };
  // The trace of a stopped process only repeats the click, so the work that it holds up follows.
  if (isOutage) return { kind: 'outage', about };
  // In a state such as a retry storm, one process says less than all the waiting work.
  const hasWait = troubles.some(({ kind }) => kind === 'waiting');
  return { kind: hasWait ? 'backlog' : 'state', about };
}

function planOutcome(
  asked: Outcome | undefined,
  harmPeriod: Period | undefined,
  session: Session,
  { caseFinders }: Playground,
): Plan {
  if (asked === undefined) return { kind: 'faults' };
  if (asked.kind === 'done') return { kind: 'backlog' };
  if (asked.limit !== undefined) {
    if (asked.kind !== 'waiting' && !asked.isOverload) return { kind: 'case' };
    return { kind: asked.unit === 'ms' ? 'age' : 'backlog' };
  }
  if (harmPeriod === undefined) return { kind: 'case' };
  const findCase = asked.findSubject ?? caseFinders[asked.id];
  const about = findCase?.(replaySince(session, harmPeriod.from.atMicros), session.getState().frame);
  return { kind: 'case', about };
}

/** Only a producer's jobs count as arrivals. A client that waits for each answer sends as much as it gets. */
function describeFlow(
  done: Outcome,
  { outcomes }: Playground,
  { periods: { work } }: ScoreReading,
  recent: readonly TraceEntry[],
): string {
  const count = recent.filter(({ kind }) => kind === 'itemCreated').length;
  const arrivals = count > 0 ? `${formatCounted(count, outcomes[0]!.arrival ?? 'job')} arrived, ` : '';
  const finished = uncapitalize(done.describe!(Math.max(0, readAmount(done, work))));
  return `${capitalize(describeWindow(work))}: ${arrivals}${finished}.`;
}
