import { maxOf } from '#common/utils/math.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import { joinSentences } from './lostContact.ts';
import { isChange } from './onset.ts';
import type { ExplanationSentence, RunHistory } from './runHistory.ts';
import { listLinkedTimes } from './wording.ts';

/* Puts a playground's steps in time order and dates them, so that they can be watched one after another. */

/** Such a sentence makes sense only after the one before it. */
const isContinuation = ({ text }: ExplanationSentence): boolean =>
  /^(So|But|That|It|Its|They|The others|Then|Later|Before that)\b/.test(text);

/** A step that was reworded after it was joined has one part. */
function listParts(step: ExplanationSentence): readonly ExplanationSentence[] {
  const { parts = [] } = step;
  return parts.map(({ text }) => text).join(' ') === step.text ? parts.flatMap(listParts) : [step];
}

const listTimes = ({ text, evidence, isOngoing }: ExplanationSentence, run: RunHistory): readonly Micros[] =>
  isOngoing ? [run.untilMicros] : [...listLinkedTimes(text), ...evidence.map(({ atMicros }) => atMicros)];

/** A fault or setting takes its place by its start, however long it lasts. */
function listOrderTimes(sentence: ExplanationSentence, run: RunHistory): readonly Micros[] {
  const [start] = sentence.evidence;
  const isAboutChange = start && isChange(start) && listLinkedTimes(sentence.text)[0] === start.atMicros;
  return isAboutChange ? [start.atMicros] : listTimes(sentence, run);
}

/** Sentences that stay together, each with the index of its step. */
type Passage = {
  readonly times: Micros[];
  readonly sentences: { readonly sentence: ExplanationSentence; readonly stepIndex: number }[];
};

function listPassages(steps: readonly ExplanationSentence[], run: RunHistory): readonly Passage[] {
  const passages: Passage[] = [];
  for (const [stepIndex, step] of steps.entries())
    for (const [partIndex, part] of listParts(step).entries()) {
      const sentence = { ...part, text: run.drags.dateByStart(part.text) };
      const times = listOrderTimes(part, run).map((micros) => run.drags.getStartMicros(micros));
      const previous = isContinuation(sentence) || (times.length === 0 && partIndex > 0) ? passages.at(-1) : undefined;
      previous?.sentences.push({ sentence, stepIndex });
      previous?.times.push(...times);
      if (!previous) passages.push({ times, sentences: [{ sentence, stepIndex }] });
    }
  return passages;
}

/** A sentence moves only ahead of one that began after it had ended. Otherwise the world's order stands. */
export function sortByTime(steps: readonly ExplanationSentence[], run: RunHistory): readonly ExplanationSentence[] {
  const sorted: Passage[] = [];
  for (const passage of listPassages(steps, run)) {
    const isLater = ({ times }: Passage) => times.length > 0 && Math.min(...times) > maxOf(passage.times);
    const index = passage.times.length > 0 ? sorted.findIndex(isLater) : -1;
    sorted.splice(index < 0 ? sorted.length : index, 0, passage);
  }
  const sentences = sorted.flatMap((passage) => passage.sentences);
  const groups: ExplanationSentence[][] = [];
  for (const [index, { sentence, stepIndex }] of sentences.entries()) {
    if (stepIndex === sentences[index - 1]?.stepIndex) groups.at(-1)!.push(sentence);
    else groups.push([sentence]);
  }
  // A step that was split doesn't add to their number.
  const leading = groups.splice(0, groups.length - steps.length + 1).flat();
  return [leading, ...groups].flatMap((group) => joinSentences(...group) ?? []);
}

/** Puts a sentence about the present after the steps about the past, and before the rules that explain it. */
export function withPresent(steps: readonly ExplanationSentence[], present: ExplanationSentence, run: RunHistory) {
  const isPast = (step: ExplanationSentence, index: number): boolean =>
    listTimes(step, run).length > 0 || (index > 0 && isContinuation(step) && isPast(steps[index - 1]!, index - 1));
  return [...steps.filter(isPast), present, ...steps.filter((step, index) => !isPast(step, index))];
}

/**
 * When to show each step: at the time of its latest sentence, but never after the next step. A step without any time is
 * shown with the one that it continues, or else with the next.
 */
export function dateSteps(steps: readonly ExplanationSentence[], run: RunHistory): readonly Micros[] {
  const periods = steps.map((step) => listTimes(step, run));
  const lastIndex = periods.findLastIndex((times) => times.length > 0);
  // The last step may look back, and an earlier one may cite the end of a fault that outlasted the case.
  const starts = periods.flatMap((times) => (times.length > 0 ? Math.min(...times) : []));
  const endMicros = maxOf([...starts, ...(periods[lastIndex] ?? [run.untilMicros])]);
  const getMoment = (part: ExplanationSentence) => listLinkedTimes(part.text)[0] ?? maxOf(listTimes(part, run));
  const own = steps.map((step, index) =>
    index < lastIndex && periods[index]!.length > 0 ? maxOf(listParts(step).map(getMoment)) : endMicros,
  );
  for (const [index, step] of steps.entries())
    if (index > 0 && periods[index]!.length === 0 && isContinuation(step)) own[index] = own[index - 1]!;
  return own.map((_, index) => Math.min(...own.slice(index)));
}
