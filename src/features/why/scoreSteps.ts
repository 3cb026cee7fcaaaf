import { type Gesture, listGestures } from '../../forks/gestures.ts';
import { listMoves } from '../../forks/help/moves.ts';
import type { PlaygroundRun } from '../../forks/playgroundRun.ts';
import { listCaseSteps } from '../../narration/caseSteps.ts';
import type { Answer, WhyStep } from '../../narration/why.ts';
import { listLinkedTimes, timeLink } from '../../narration/wording.ts';
import type { Micros, Parameters } from '../../simulation/kernel/types.ts';
import { describeChoice, type FixRow } from '../../simulation/scenarios/fixRows.ts';
import { sortedJson } from '../../simulation/scenarios/json.ts';
import { applyTerms } from '../../simulation/scenarios/terms.ts';
import type { ScenarioEntry } from '../../simulation/scenarios/types.ts';
import type { AskedScore } from '../../state/sidePanel/whyQuery.ts';
import { formatList } from '../../utils/text.ts';
import { describeParticipantAction } from '../controls/actionDescriptions.ts';

/** More make a sentence that nobody reads to its end. */
const MAX_ACTIONS = 3;
/** As many as a traced case has. The last takes any further sentences. */
const MAX_STEPS = 3;

/**
 * What the user did. The faults that are still in force stand for many actions, and for those that a scenario's author
 * has scripted. Empty if there are none.
 */
export function describeActions(
  run: PlaygroundRun,
  viewMicros: Micros,
  usual: Parameters,
  authored: readonly ScenarioEntry[] = [],
): string {
  const all = listGestures(run, viewMicros);
  if (all.length === 0) return '';
  const authoredKeys = new Set(authored.map(sortedJson));
  const gestures = all.filter(({ entries }) => !authoredKeys.has(sortedJson(entries.at(-1)!)));
  const faults = listMoves(run, run.history.peek(viewMicros).view, usual).flatMap(({ fault }) => fault ?? []);
  if ((gestures.length === 0 || gestures.length > MAX_ACTIONS) && faults.length > 0)
    return applyTerms(run.world, `Right now, ${formatList(faults)}.`);
  if (gestures.length === 0) return '';
  const latest = gestures.slice(-MAX_ACTIONS).map((gesture, index, shown) => {
    const action = describeGesture(gesture, run);
    const isRepeated = index > 0 && action === describeGesture(shown[index - 1]!, run);
    return `${isRepeated ? 'again' : action} ${timeLink(gesture)}`;
  });
  return applyTerms(run.world, `You ${formatList(latest)}.`);
}

/** It follows the word "You", and names the control as the panel does. */
function describeGesture({ row, option, slider, value, entries, atMicros }: Gesture, run: PlaygroundRun): string {
  if (row && option) return describeChoice({ row, option });
  const entry = entries.at(-1)!;
  // Such a command waits for its message, so the steps give the drop a later time.
  if (entry.do === 'drop' && entry.message === undefined) return 'asked to drop an upcoming message';
  if (entry.do !== 'set') return describeParticipantAction(entry, run.world);
  const { view } = run.history.peek(atMicros - 1);
  if (slider) return `set “${slider.label}” to ${slider.format(value!, view)}`;
  const button = run.playground.buttons.find((candidate) => candidate.command(view)?.parameter === entry.parameter);
  return button
    ? `pressed “${button.getCurrentLabel?.(view) ?? button.label}”`
    : describeParticipantAction(entry, run.world);
}

/** What comes before the steps, so that the cause is read first. It leaves the actions out if the steps tell them all. */
export function describeLead({ fixNote }: AskedScore, actions: string, steps: readonly WhyStep[]): string {
  const times = listLinkedTimes(actions);
  const toldTimes = steps.flatMap(({ text }) => listLinkedTimes(text));
  const isTold = times.length > 0 && times.every((micros) => toldTimes.includes(micros));
  return [isTold ? undefined : actions, fixNote?.text].filter(Boolean).join(' ');
}

export function listSteps(
  { flow }: AskedScore,
  answer: Answer | undefined,
  rows: readonly FixRow[] = [],
): readonly WhyStep[] {
  const traced = listCaseSteps(answer, rows);
  const steps = flow === undefined ? traced : [{ text: flow, entryIds: [] }, ...traced];
  if (steps.length <= MAX_STEPS) return steps;
  const rest = steps.slice(MAX_STEPS - 1);
  const last = { text: rest.map(({ text }) => text).join(' '), entryIds: rest.flatMap(({ entryIds }) => entryIds) };
  return [...steps.slice(0, MAX_STEPS - 1), last];
}
