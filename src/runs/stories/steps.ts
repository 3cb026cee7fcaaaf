import { formatMoment } from '#common/format/clock.ts';
import { capitalize, formatList, getFirstSentence } from '#common/utils/text.ts';
import { listRepairs } from '#engine/failures/repairs.ts';
import { listLinkedTimes, plainText, timeLink } from '#engine/narration/wording.ts';
import { withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { getOutcomeName } from '../playback/scoreboard.ts';
import { describeAction, findLeader, findTimedEnd } from './actionPhrases.ts';
import { type Action, findReplacement } from './actions.ts';
import { askAtMeter, type Case } from './caseSteps.ts';
import { describeAmount, describeHarm, joinSentences, nameHarm, nameTrouble } from './figurePhrases.ts';
import type { Findings, HarmFindings, OutageFindings, PreventionFindings } from './findings.ts';
import { traceFixAtWork } from './fixAtWork.ts';
import { isLevel, isTrouble } from './harms.ts';
import type { Replays } from './replays.ts';
import { hasStopped } from './stoppage.ts';
import type { StoryStep } from './story.ts';
import { explainSurvival } from './survival.ts';

const MAX_STEPS = 5;
const SAME_MOMENT_FACTOR = 0.3;
const SAME_KIND_FACTOR = 0.5;
/** More would make a list that nobody reads. The comparison has them all. */
const MAX_TOLD_FAULTS = 3;
const MAX_AVOIDED_STEPS = 2;
const MAX_TOLD_REPAIRS = 2;
const MAX_REMAINING_FAULTS = 2;

/** What caused it, an example, the fixes and the ending, in time order. */
export function listSteps(replays: Replays, findings: Findings, example: Case | undefined): readonly StoryStep[] {
  const atWork = traceFixAtWork(replays, findings);
  const linked = atWork.flatMap(({ text }) => listLinkedTimes(text));
  // A process that wakes up is what makes a freeze produce wrong data.
  const freezes = findings.kind !== 'survival' && findings.outcome.kind === 'wrong' ? findings.cause.actions : [];
  const wakings = freezes.flatMap((fault) => findTimedEnd(replays, fault, 'pause') ?? []);
  // An example from the middle of a slowdown doesn't say how long that lasted.
  const toldTimes = example?.steps.flatMap(({ text }) => listLinkedTimes(text)) ?? [];
  const speedUps = example?.told.flatMap((fault) => findTimedEnd(replays, fault, 'slow') ?? []) ?? [];
  const ends = [...wakings, ...speedUps.filter(({ atMicros }) => !toldTimes.includes(atMicros))];
  const faults = [...selectFaults(findings), ...selectRepairs(replays, findings)].filter(
    (action) => !example?.told.includes(action) && !linked.includes(action.atMicros),
  );
  const fixes = listFixes(replays, findings).filter((action) => !faults.includes(action));
  const isUnharmed =
    findings.kind === 'survival' &&
    findings.faults.length > 0 &&
    !findings.isSlowed &&
    !findings.harmAhead &&
    !findings.stoppage &&
    !findings.violation;
  const survival = isUnharmed ? explainSurvival(replays, findings) : undefined;
  const steps: StoryStep[] = [
    ...faults.map((action) => toStep('action', action, describeAction(replays, action))),
    ...fixes.map((action) => toStep('fix', action, describeFix(replays, action, findings))),
    ...(example?.steps ?? []),
    ...ends.map(({ atMicros, text }): StoryStep => ({ kind: 'action', text, subject: plainText(text), atMicros })),
    ...atWork,
    ...(findings.kind === 'prevention' && atWork.length === 0 ? [getPreventedStep(replays, findings)] : []),
    ...(findings.kind === 'outage' ? [getStoppageStep(replays, findings)] : []),
    ...(survival ? [{ kind: 'survival' as const, ...survival }] : []),
  ].sort((a, b) => a.atMicros - b.atMicros);
  if (steps.length === 0) steps.push(getOpeningStep(replays));
  while (steps.length >= MAX_STEPS) mergeShortestPair(steps);
  return [...steps, getEnding(replays, findings)];
}

function selectFaults(findings: Findings): readonly Action[] {
  if (findings.kind === 'survival') return findings.violation ? [] : findings.faults.slice(-MAX_TOLD_FAULTS);
  const { cause, shares } = findings;
  const causes: readonly Action[] = cause.actions;
  if (causes.length <= MAX_TOLD_FAULTS)
    return [...causes, ...(findings.otherCause?.actions ?? [])].slice(0, MAX_TOLD_FAULTS);
  const largest = shares.map(({ action }) => action).filter((action) => causes.includes(action));
  return [...new Set([...largest, ...causes.filter(({ kind }) => kind === 'fault')])].slice(0, MAX_TOLD_FAULTS);
}

function selectRepairs({ actions }: Replays, findings: Findings): readonly Action[] {
  if (findings.kind === 'survival' && findings.violation) return [];
  const all = actions.filter(({ kind }) => kind === 'repair');
  const repairs = findings.kind === 'harm' && actions.length > MAX_TOLD_FAULTS ? findings.repairs : all;
  return repairs.filter((repair) => !selectFaults(findings).includes(repair)).slice(-MAX_TOLD_REPAIRS);
}

function listFixes({ actions }: Replays, findings: Findings): readonly Action[] {
  if (findings.kind === 'harm') return findings.attempts.map(({ action }) => action);
  return (findings.kind === 'prevention' ? findings.fixes : actions.filter(({ kind }) => kind === 'fix')).slice(-2);
}

const toStep = (kind: StoryStep['kind'], { atMicros, entries }: Action, text: string): StoryStep => ({
  kind,
  text,
  subject: plainText(text),
  // The picture shows a drag's last value.
  atMicros: Math.max(atMicros, Math.round(entries.at(-1)!.atMs * 1_000)),
});

function describeFix(replays: Replays, action: Action, findings: Findings): string {
  const hasBackfired =
    findings.kind === 'harm' &&
    findings.attempts.some((attempt) => attempt.action === action && attempt.verdict === 'worsened');
  // Its purpose would read as its effect.
  if (hasBackfired) return describeAction(replays, action);
  const purpose = action.option?.purpose ?? action.slider?.purpose;
  const next = findReplacement(replays.actions, action);
  const sequel = next ? `It changed again ${timeLink(next)}.` : purpose && getFirstSentence(purpose);
  return joinSentences(describeAction(replays, action), sequel)!;
}

function getStoppageStep(replays: Replays, { outcome, stoppage, cause }: OutageFindings): StoryStep {
  const done = describeAmount(outcome, replays.measure(outcome, replays.actual).amount);
  // The last job may be done some time before the fault.
  const atMicros = Math.max(stoppage.sinceMicros, cause.actions.at(-1)?.atMicros ?? 0);
  const text = `${capitalize(timeLink({ atMicros }))}, the run had ${done}, and no more followed.`;
  return { kind: 'case', text, subject: '', atMicros };
}

/** The moment at which the run without the fix goes wrong. */
function getPreventedStep(replays: Replays, { outcome, replay, fixes }: PreventionFindings): StoryStep {
  const { series } = replays.measure(outcome, replay);
  const index = series.findIndex((figure) => isTrouble(outcome, figure));
  const atMicros = replays.times[index]!;
  const trouble = describeHarm(outcome, series[index]!);
  const intro = `Without the ${fixes.length > 1 ? 'fixes' : 'fix'}, there would have been ${trouble} by ${formatMoment(atMicros)}.`;
  // The steps before these only repeat the fault.
  const course = askAtMeter(replays, outcome, atMicros, replay)
    .steps.slice(-MAX_AVOIDED_STEPS)
    .map((step) => step.text);
  const text = course.length > 0 ? `${intro} In that run:\n${course.join(' ')}` : intro;
  return { kind: 'survival', text, subject: '', atMicros };
}

/** "worker 1 and worker 2 are still down". */
function describeRemaining(faults: readonly string[]): readonly string[] {
  if (faults.length > MAX_REMAINING_FAULTS) return [`${faults.length} faults are still in force`];
  const parts = faults.map((fault) => fault.split(' is '));
  const isAlike = parts.length > 1 && parts.every(([, state]) => state !== undefined && state === parts[0]![1]);
  if (isAlike) return [`${formatList(parts.map(([subject]) => subject!))} are still ${parts[0]![1]}`];
  return faults.map((fault) => fault.replace(/ (is|are) /, ' $1 still '));
}

const getOpeningStep = ({ openingMicros, actions }: Replays): StoryStep => ({
  kind: 'action',
  text: actions.length === 0 ? 'The system ran without any change.' : 'The system ran without a fault that mattered.',
  subject: '',
  atMicros: openingMicros,
});

/** Steps of the same moment or kind go first, and then the shortest. */
function mergeShortestPair(steps: StoryStep[]): void {
  const lengths = steps.slice(1).map((step, index) => {
    const previous = steps[index]!;
    return (
      (step.kind === previous.kind ? SAME_KIND_FACTOR : 1) *
      (step.text.length + previous.text.length) *
      (step.atMicros === previous.atMicros ? SAME_MOMENT_FACTOR : 1)
    );
  });
  const index = lengths.indexOf(Math.min(...lengths));
  const [first, second] = [steps[index]!, steps[index + 1]!];
  const kind = first.kind === 'case' ? first.kind : second.kind;
  steps.splice(index, 2, {
    ...second,
    kind,
    text: `${first.text}${first.kind === second.kind && first.kind === 'case' ? ' ' : '\n'}${second.text}`,
  });
}

function getEnding(replays: Replays, findings: Findings): StoryStep {
  const { run, actual, endMicros } = replays;
  const { world, playground } = run;
  const { outcome, otherHarms } = findings;
  const leaderBefore = findLeader(replays, replays.viewBefore(replays.openingMicros + 1));
  const { view } = replays.read(actual.last);
  const leader = findLeader(replays, view);
  const faults = listRepairs(view, world, playground.harmRules).map(({ fault }) => fault);
  const cleared =
    findings.kind === 'harm' ? findings.attempts.flatMap((fix) => (fix.horizon === 'end' ? fix.evidence : [])) : [];
  const meters = new Set([outcome, ...[...otherHarms, ...cleared].map((other) => other.outcome)]);
  // “No duplicates and 3 timeouts” could deny both.
  const getEnd = (meter: Outcome) => replays.measure(meter, actual).end;
  const figures = [...meters]
    .filter((meter) => meter === outcome || meter.unit === undefined || getEnd(meter) > 0)
    .sort((a, b) => Number(getEnd(a) === 0) - Number(getEnd(b) === 0))
    .map((meter) => describeAmount(meter, getEnd(meter)));
  const state = [
    ...describeRemaining(faults),
    ...(leader && leaderBefore && leader !== leaderBefore ? [`${withDisplayNames(world, leader)} now leads`] : []),
  ];
  const now = timeLink({ atMicros: endMicros });
  const text = joinSentences(
    replays.isOngoing
      ? `Now, ${now}, the run has ${formatList(figures)}.`
      : `The run ends ${now} with ${formatList(figures)}.`,
    ...state.map((fact) => `${capitalize(fact)}.`),
    describeOutlook(replays, findings),
  )!;
  return { kind: 'ending', text, subject: state.join(', '), atMicros: endMicros };
}

/** The forecast, which names its period. */
function describeOutlook(replays: Replays, findings: Findings): string | undefined {
  const period = `the next ${formatMoment(replays.aheadMicros)}`;
  if (findings.kind === 'outage' && hasStopped(replays, replays.actual))
    return `If nothing changes, no work would get done in ${period}.`;
  if (findings.kind === 'harm') return describeHarmOutlook(replays, findings, period);
  const harm = findings.kind === 'survival' ? findings.harmAhead : undefined;
  return harm && `If nothing changes, ${period} would bring ${nameTrouble(harm)}.`;
}

function describeHarmOutlook(
  replays: Replays,
  { outcome, continues }: HarmFindings,
  period: string,
): string | undefined {
  if (continues === undefined) return undefined;
  const name = getOutcomeName(outcome);
  if (!isLevel(outcome))
    return continues
      ? `If nothing changes, ${period} would bring more ${name}.`
      : `No more ${name} would follow in ${period}.`;
  const { end, amount } = replays.measure(outcome, replays.actual);
  if (isTrouble(outcome, end)) return undefined;
  const harm = nameHarm(outcome, amount);
  return continues
    ? `If nothing changes, ${harm} would grow again in ${period}.`
    : `${capitalize(harm)} is back to normal, and would stay so for ${period}.`;
}
