import { uncapitalize } from '#common/utils/text.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { describeFailure } from '../analysis/fixes/diagnose.ts';
import { withLogReplayEnded } from '../playback/logReplay.ts';
import { viewingToMicros } from '../playback/playground.ts';
import { selectPlayground } from '../playback/selectPlayground.ts';
import { describeAction, listHitKinds } from './actionPhrases.ts';
import { type Action, listActions } from './actions.ts';
import { describeFailedAttempt } from './attemptPhrases.ts';
import { askWhy, type Case, traceCase } from './caseSteps.ts';
import { drawStoryChart } from './chart.ts';
import { getFigureTitle } from './figurePhrases.ts';
import { type Findings, investigate, isFailover, isMitigated } from './findings.ts';
import { isLevel } from './harms.ts';
import { describeHelp } from './help.ts';
import { listHiddenParts } from './parts.ts';
import { Replays } from './replays.ts';
import { planSecondAct } from './secondAct.ts';
import { listSteps } from './steps.ts';
import { findStoppage } from './stoppage.ts';
import { isUnharmed, type Still, type Story, type StoryStep } from './story.ts';
import type { StoryRequest } from './storyRequest.ts';
import { hasCauseOfWorst } from './subject.ts';
import { summarize } from './summary.ts';

/** In viewing time. A reader who presses *Break it* sees the healthy system first. */
const FAULT_DELAY_MS = 2_000;

/** Gets the share of the work that is done, as far as that can be estimated. */
export type ProgressListener = (share: number) => void;

export type Examination = { readonly replays: Replays; readonly findings: Findings };

/** Plays the run once. It throws an `EventLimitError` if that takes too many events. */
export function openReplays({ scenario, endMicros, isOngoing }: StoryRequest, onProgress?: ProgressListener): Replays {
  const world = withTerms(getWorld(scenario.world)!, scenario);
  const run = { scenario, world, playground: selectPlayground(getPlaygrounds(scenario.world), scenario) };
  return new Replays(run, listActions(run), endMicros, isOngoing, onProgress);
}

/** Finds the facts of a playground's run. The same request always gives the same findings. */
export function examine(request: StoryRequest, onProgress?: ProgressListener): Examination {
  const replays = openReplays(request, onProgress);
  const { outcomeId, isOutcomeLoose } = request;
  const isWorstMeant = isOutcomeLoose && (findStoppage(replays) !== undefined || hasCauseOfWorst(replays, outcomeId));
  return { replays, findings: investigate(replays, isWorstMeant ? undefined : outcomeId) };
}

export function draftStory(request: StoryRequest): Story {
  const { replays, findings } = examine(request);
  return tellStory(replays, findings);
}

export function tellStory(replays: Replays, findings: Findings): Story {
  const { world } = replays.run;
  const example = traceExample(replays, findings);
  const steps = listSteps(replays, findings, example);
  const { headline, emphasis, detail, stoppage, why } = summarize(replays, findings);
  const kind = getKind(replays, findings);
  const failure = findings.kind === 'survival' ? undefined : findings.failure;
  const hasChart = findings.kind === 'outage' || (findings.kind !== 'survival' && failure !== undefined);
  const chart = hasChart ? drawStoryChart(replays, findings) : undefined;
  // *Why?* has the run itself to try a fix on.
  const secondAct = replays.isOngoing ? undefined : planSecondAct(replays, findings);
  const firstFault = isUnharmed({ kind, stoppage }) ? findFirstFault(replays) : undefined;
  const reword = <Text extends string | undefined>(text: Text) => (text && applyTerms(world, text)) as Text;
  const rewordLabel = <Item extends { readonly label: string }>(item: Item) => ({ ...item, label: reword(item.label) });
  const rewordStep = <Step extends StoryStep>(step: Step) => ({ ...step, text: reword(step.text) });
  return {
    kind,
    outcomeId: findings.outcome.id,
    harms: listSubjects(replays, findings).map(rewordLabel),
    isLarge: replays.isLarge,
    system: reword(describeSystem(replays, findings)),
    headline: reword(headline),
    emphasis: reword(emphasis),
    detail: reword(detail),
    stoppage: reword(stoppage),
    failure: failure && describeFailure(failure.match, replays.run),
    why: reword(why),
    help: reword(describeHelp(replays, findings)),
    failedAttempt: reword(describeFailedAttempt(replays, findings)),
    chart: chart && {
      ...chart,
      title: reword(chart.title),
      description: reword(chart.description),
      lines: chart.lines.map(rewordLabel),
      marks: chart.marks.map(rewordLabel),
    },
    secondAct: secondAct && {
      ...secondAct,
      fixName: reword(secondAct.fixName),
      title: reword(secondAct.title),
      steps: secondAct.steps.map(rewordStep),
    },
    still: findStill(replays, findings, steps, example),
    hiddenParts: listHiddenParts(replays, findings, example),
    question: getQuestion(replays, findings, example),
    steps: steps.map(rewordStep),
    firstFault: firstFault && rewordLabel(firstFault),
    actions: replays.allActions.map((action) => reword(describeAction(replays, action))),
  };
}

/** The press of the first button under *Break it* that has a target, shortly after the story's end. */
function findFirstFault(replays: Replays): Story['firstFault'] {
  const { run, actual, endMicros } = replays;
  const { view } = replays.read(actual.last);
  const button = run.playground.buttons.find(
    ({ command, isOn, appliesTo }) => command(view) && !isOn?.(view) && appliesTo?.(actual.parameters) !== false,
  );
  if (button === undefined) return undefined;
  const atMs = Math.ceil(microsToMs(endMicros + viewingToMicros(run.scenario, FAULT_DELAY_MS)));
  const press = [...(button.prepare?.(view) ?? []), button.command(view)!];
  const commands = withLogReplayEnded(press, run.world, view.parameters);
  return { label: button.label, entries: commands.map((command) => ({ atMs, ...command })) };
}

/** In the meters' order, so that an author's choice doesn't move the others. */
function listSubjects(replays: Replays, findings: Findings): Story['harms'] {
  const isSubject = (outcome: Outcome) =>
    findings.harms.some((harm) => harm.outcome === outcome) ||
    ((findings.kind === 'prevention' || findings.kind === 'outage') && findings.outcome === outcome);
  return replays.run.playground.outcomes
    .filter(isSubject)
    .map((outcome) => ({ outcomeId: outcome.id, label: getFigureTitle(outcome) }));
}

function describeSystem(replays: Replays, findings: Findings): string {
  const { playground, scenario } = replays.run;
  const blamed: readonly Action[] = findings.kind === 'survival' ? findings.faults : findings.cause.actions;
  const kinds = blamed.flatMap((action) => listHitKinds(replays, action));
  if (!(playground.matchesSystem ?? playground.matchesSummary)(scenario.parameters)) return '';
  return kinds.map((kind) => playground.systemByKind?.[kind]).find(Boolean) ?? playground.system;
}

function traceExample(replays: Replays, findings: Findings): Case | undefined {
  if (findings.kind === 'harm') return traceCase(replays, findings);
  const { kind, violation } = findings;
  return kind === 'survival' && violation
    ? askWhy(replays, { about: { kind: 'promise', id: violation.id } }, replays.endMicros)
    : undefined;
}

function getQuestion(replays: Replays, { kind, outcome }: Findings, example: Case | undefined): string | undefined {
  const { amount, end } = replays.measure(outcome, replays.actual);
  // “Why was job 4 never done?” would be false once a fix has got it done.
  if (example?.question === undefined || end < amount) return undefined;
  const isOneOfMany = kind === 'harm' && outcome.unit === undefined && amount > 1;
  return isOneOfMany ? `One example: ${uncapitalize(example.question)}` : example.question;
}

function getKind(replays: Replays, findings: Findings): Story['kind'] {
  if (findings.kind === 'harm' && isFailover(replays, findings)) return 'failover';
  if (findings.kind === 'harm' && isMitigated(findings)) return 'mitigation';
  if (findings.kind !== 'survival') return findings.kind;
  if (findings.violation) return 'violation';
  if (findings.faults.length === 0) return 'calm';
  return findings.isSlowed ? 'slowdown' : 'survival';
}

/** The moment at which the figure is reached, so that the picture's own counters agree with the headline. */
function findStill(
  replays: Replays,
  findings: Findings,
  steps: readonly StoryStep[],
  example: Case | undefined,
): Still {
  const subject = steps.flatMap((step) => (step.kind === 'action' ? step.subject : [])).join(' ');
  if (findings.kind === 'survival') return { atMicros: findings.violation?.atMicros ?? replays.endMicros, subject };
  if (findings.kind === 'outage' || (findings.kind === 'harm' && isFailover(replays, findings)))
    return { atMicros: replays.endMicros, subject };
  const { outcome } = findings;
  const { peakMicros, series, amount } = replays.measure(outcome, replays.actual);
  if (findings.kind === 'prevention') return steps.findLast(({ kind }) => kind === 'fix' || kind === 'survival')!;
  if (isLevel(outcome) || series.at(-1)! < amount) return { atMicros: peakMicros, subject };
  if (example === undefined || outcome.unit === undefined) {
    const counts = findings.otherHarms.filter((harm) => !isLevel(harm.outcome));
    const lastMicros = counts.map((harm) => replays.measure(harm.outcome, replays.actual).peakMicros);
    return { atMicros: Math.max(peakMicros, ...lastMicros), subject };
  }
  // Downtime shows only while it lasts.
  const end = replays.times.indexOf(example.askedMicros);
  const start = series.findLastIndex((figure, index) => index < end && figure === (series[index - 1] ?? 0));
  return { atMicros: replays.times[Math.floor((Math.max(0, start) + end + 1) / 2)]!, subject };
}
