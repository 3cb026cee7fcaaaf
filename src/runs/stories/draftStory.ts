import { uncapitalize } from '#common/utils/text.ts';
import { getRowParameters } from '#engine/simulation/scenarios/fixRows.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import { withTerms } from '#engine/simulation/scenarios/worldTerms.ts';
import { getPlaygrounds } from '#worlds/registry/setups.ts';
import { getWorld } from '#worlds/registry/worlds.ts';
import { selectPlayground } from '../playback/selectPlayground.ts';
import { describeAction } from './actionPhrases.ts';
import { listActions } from './actions.ts';
import { compareReplays } from './bars.ts';
import { askWhy, type Case, traceCase } from './caseSteps.ts';
import { type Findings, type HarmFindings, investigate } from './findings.ts';
import type { Cure } from './fixes.ts';
import { findMeaning } from './meanings.ts';
import { listHiddenParts } from './parts.ts';
import { Replays } from './replays.ts';
import { listSteps } from './steps.ts';
import type { Still, Story, StoryStep } from './story.ts';
import type { StoryRequest } from './storyRequest.ts';
import { summarize } from './summary.ts';
import { isLevel } from './thresholds.ts';

/** Plays the run once. It throws an `EventLimitError` if that takes too many events. */
export function openReplays({ scenario, endMicros, isOngoing }: StoryRequest): Replays {
  const world = withTerms(getWorld(scenario.world)!, scenario);
  const run = { scenario, world, playground: selectPlayground(getPlaygrounds(scenario.world), scenario) };
  return new Replays(run, listActions(run), endMicros, isOngoing);
}

/** Finds the facts of a playground's run, and words them. The same request always gives the same story. */
export function draftStory(request: StoryRequest): Story {
  const replays = openReplays(request);
  return tellStory(replays, investigate(replays, request.outcomeId));
}

export function tellStory(replays: Replays, found: Findings): Story {
  const { world, playground, scenario } = replays.run;
  const example = traceExample(replays, found);
  const findings = found.kind === 'harm' ? { ...found, cures: orderCures(replays, found, example!) } : found;
  const steps = listSteps(replays, findings, example);
  const { headline, emphasis, detail, fix } = summarize(replays, findings);
  const { title, bars, note } = compareReplays(replays, findings);
  const reword = <Text extends string | undefined>(text: Text) => (text && applyTerms(world, text)) as Text;
  return {
    kind: getKind(findings),
    outcomeId: findings.outcome.id,
    headline: reword(headline),
    emphasis: reword(emphasis),
    detail: reword(detail),
    why: undefined,
    help: reword(fix),
    harms: [findings, ...findings.otherHarms].map(({ outcome }) => ({
      outcomeId: outcome.id,
      label: reword(outcome.label),
    })),
    meaning: reword(findings.kind === 'survival' ? undefined : findMeaning(findings.outcome)),
    system: playground.matchesSummary(scenario.parameters) ? reword(playground.summary) : '',
    still: findStill(replays, findings, steps, example),
    hiddenParts: listHiddenParts(world, [headline, detail, ...steps.map(({ text }) => text)]),
    question: getQuestion(replays, findings, example),
    example: example && { about: example.about, knownMicros: example.askedMicros },
    steps: steps.map((step) => ({ ...step, text: reword(step.text) })),
    comparison: {
      title: reword(title),
      bars: bars.map((bar) => ({ ...bar, label: reword(bar.label), note: reword(bar.note) })),
      note: reword(note),
    },
    actions: replays.allActions.map((action) => reword(describeAction(replays, action))),
  };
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

/** Of two fixes that do equally well, the one whose setting the steps blame comes first. */
function orderCures(replays: Replays, { outcome, cures }: HarmFindings, { parameters }: Case): readonly Cure[] {
  const getAmount = ({ replay }: Cure) => replays.measure(outcome, replay).amount;
  const isBlamed = ({ move: { setting } }: Cure) =>
    Number(setting !== undefined && getRowParameters(setting.row).some((name) => parameters.includes(name)));
  return cures.toSorted((a, b) =>
    getAmount(a) === getAmount(b) && !a.cost && !b.cost ? isBlamed(b) - isBlamed(a) : 0,
  );
}

function getKind(findings: Findings): Story['kind'] {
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
