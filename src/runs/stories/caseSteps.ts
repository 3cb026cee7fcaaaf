import { maxOf } from '#common/utils/math.ts';
import { listCaseSteps } from '#engine/narration/caseSteps.ts';
import type { Question } from '#engine/narration/why.ts';
import { splitTimeLinks } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { explain } from '../analysis/explain.ts';
import { recordRunCached } from '../analysis/recordRunCached.ts';
import { viewingToMicros } from '../playback/playground.ts';
import type { Action } from './actions.ts';
import { helps } from './effects.ts';
import type { HarmFindings } from './findings.ts';
import { isLevel } from './harms.ts';
import type { Replays } from './replays.ts';
import type { StoryStep } from './story.ts';
import { toStorySteps } from './storySteps.ts';

/** One example of a harm, as *Why?* traces it. */
export type Case = {
  readonly question: string | undefined;
  readonly steps: readonly StoryStep[];
  readonly askedMicros: Micros;
  /** The actions that its steps already tell. */
  readonly told: readonly Action[];
  /** The processes and the settings that its steps cite. */
  readonly addresses: readonly Address[];
  readonly parameters: readonly string[];
};

/** How many cases are traced, to find one that the cause explains. */
const MAX_CASES = 4;
/** Each trace records the run up to its case, so a long run gets fewer. */
const TRACE_EVENT_BUDGET = 24_000;
/** In viewing time. It's the period that *Why?* counts arrivals in. */
const RECENT_MS = 10_000;
const SETTLE_MS = 500;

/** What *Why?* says if an outcome's meter is pressed at a moment. */
export function askAtMeter(replays: Replays, outcome: Outcome, askedMicros: Micros, replay = replays.actual): Case {
  const { scenario, playground } = replays.run;
  const { entries, end, fold } = replays.record(askedMicros, replay);
  const kind = !isLevel(outcome) ? 'case' : outcome.unit === 'ms' ? 'age' : 'backlog';
  const findSubject = kind === 'case' ? (outcome.findSubject ?? playground.caseFinders[outcome.id]) : undefined;
  const recent = entries.filter(({ atMicros }) => atMicros >= replays.openingMicros);
  const about = findSubject?.(recent, { view: end, fold }) ?? { kind: 'run' };
  const sinceMicros = Math.max(0, askedMicros - viewingToMicros(scenario, RECENT_MS));
  const meter = { kind, metricId: outcome.id, hasFlow: false, sinceMicros } as const;
  return askWhy(replays, { about, meter }, askedMicros, replay);
}

export function askWhy(
  replays: Replays,
  subject: Pick<Question, 'about' | 'meter'>,
  askedMicros: Micros,
  replay = replays.actual,
): Case {
  const { run, actions } = replays;
  const { world, playground } = run;
  const { meter } = subject;
  const scenario = { ...run.scenario, script: replay.script };
  const question = { ...subject, atMicros: askedMicros, knownMicros: askedMicros, prefersLatest: true };
  const [answer] = explain(scenario, world, question);
  const traced = listCaseSteps(answer, playground.fixes);
  const linked = traced.flatMap(({ text }) => splitTimeLinks(text).flatMap(({ atMicros }) => atMicros ?? []));
  const isTold = ({ entries: own }: Action) =>
    own.some(({ atMs }) => linked.some((micros) => microsToMs(micros) === atMs));
  // The picture's counters may rise a moment after the last event that the steps cite.
  const isLast = (atMicros = 0) =>
    atMicros === traced.at(-1)!.atMicros && askedMicros - atMicros <= viewingToMicros(scenario, SETTLE_MS);
  const timed = traced.map((step) => (isLast(step.atMicros) ? { ...step, atMicros: askedMicros } : step));
  const steps = toStorySteps(timed, { scenario, endMicros: askedMicros });
  const citedIds = new Set(traced.flatMap(({ entryIds }) => entryIds));
  return {
    question: meter && meter.kind !== 'case' ? undefined : answer?.question,
    steps,
    askedMicros,
    told: actions.filter(isTold),
    addresses: recordRunCached(replays.toScenario(askedMicros, replay), world).entries.flatMap(({ id, address }) =>
      citedIds.has(id) ? address : [],
    ),
    parameters: (answer?.steps ?? []).flatMap(({ settings = [] }) => settings.map(({ parameter }) => parameter)),
  };
}

/** A level's peak, the end of a duration's stretches, or some cases that the run without the cause doesn't have. */
function listMoments(replays: Replays, { outcome, cause, attempts, repairs }: HarmFindings): readonly Micros[] {
  const { actual, times } = replays;
  const { series, amount, peakMicros } = replays.measure(outcome, actual);
  if (isLevel(outcome)) {
    // A level can peak just after a fix or a repair has removed its cause.
    const remedies = [...attempts.filter(helps).map(({ action }) => action), ...repairs];
    const fix = remedies.filter(({ atMicros }) => atMicros <= peakMicros).sort((a, b) => b.atMicros - a.atMicros)[0];
    const index = fix ? times.indexOf(fix.atMicros - 1) : -1;
    return [index >= 0 && series[index]! >= Math.max(outcome.limit!, amount / 2) ? times[index]! : peakMicros];
  }
  const others = cause.actions.length > 0 ? replays.measure(outcome, cause.replay!).series : [];
  const rises = (index: number) => series[index]! > (series[index - 1] ?? 0);
  const isCase = (index: number) => rises(index) && (outcome.unit === undefined || !rises(index + 1));
  const cases = times.filter((_, index) => isCase(index) && series[index]! > (others[index] ?? 0));
  const stride = Math.ceil(cases.length / MAX_CASES);
  return cases.length > 0 ? cases.filter((_, index) => index % stride === 0) : [peakMicros];
}

/** The example that tells the most causes and blames nothing else. Among equals, it's the earliest. */
export function traceCase(replays: Replays, findings: HarmFindings): Case {
  const { outcome, cause } = findings;
  const causes: readonly Action[] = cause.actions;
  const count = maxOf([1, Math.floor(TRACE_EVENT_BUDGET / replays.cost)]);
  const rate = ({ told, steps, askedMicros }: Case) =>
    4 * told.filter((action) => causes.includes(action)).length -
    5 * told.filter((action) => action.kind === 'fault' && !causes.includes(action)).length +
    2 * Number(causes.every(({ atMicros }) => atMicros < askedMicros)) +
    Math.min(2, steps.length);
  return listMoments(replays, findings)
    .slice(0, count)
    .map((micros) => askAtMeter(replays, outcome, micros))
    .sort((a, b) => rate(b) - rate(a))[0]!;
}
