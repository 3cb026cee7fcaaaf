import type { Micros } from '../simulation/kernel/types.ts';
import { maxOf } from '../utils/math.ts';
import { joinSentences } from './lostContact.ts';
import type { ExplanationSentence, RunHistory } from './runHistory.ts';
import { listLinkedTimes } from './wording.ts';

/* Puts a playground's steps in time order and dates them, so that they can be watched one after another. */

/** Such a sentence makes sense only after the one before it. */
const CONTINUATION = /^(So|But|That|This|It|Its|They|Their|Then|Later|Before that)\b/;

/** A step that was reworded after it was joined has one part. */
function listParts(step: ExplanationSentence): readonly ExplanationSentence[] {
  const { parts = [] } = step;
  return parts.map(({ text }) => text).join(' ') === step.text ? parts.flatMap(listParts) : [step];
}

const listTimes = ({ text, evidence }: ExplanationSentence): readonly Micros[] => [
  ...listLinkedTimes(text),
  ...evidence.map(({ atMicros }) => atMicros),
];

/** Sentences that stay together, each with the index of its step. */
type Passage = { readonly sentence: ExplanationSentence; readonly stepIndex: number }[];

function listPassages(steps: readonly ExplanationSentence[], run: RunHistory): readonly Passage[] {
  const passages: Passage[] = [];
  for (const [stepIndex, step] of steps.entries())
    for (const part of listParts(step)) {
      const sentence = { ...part, text: run.drags.dateByStart(part.text) };
      const continues = CONTINUATION.test(sentence.text) || listTimes(sentence).length === 0;
      if (continues && passages.length > 0) passages.at(-1)!.push({ sentence, stepIndex });
      else passages.push([{ sentence, stepIndex }]);
    }
  return passages;
}

/** A passage is dated by its first sentence. It moves ahead only of those that began after it had ended. */
export function sortByTime(steps: readonly ExplanationSentence[], run: RunHistory): readonly ExplanationSentence[] {
  const sorted: Passage[] = [];
  for (const passage of listPassages(steps, run)) {
    const endMicros = maxOf(listTimes(passage[0]!.sentence));
    const index = sorted.findIndex(([first]) => {
      const times = listTimes(first!.sentence);
      return times.length > 0 && Math.min(...times) > endMicros;
    });
    sorted.splice(index < 0 ? sorted.length : index, 0, passage);
  }
  const groups: ExplanationSentence[][] = [];
  for (const [index, { sentence, stepIndex }] of sorted.flat().entries()) {
    if (stepIndex === sorted.flat()[index - 1]?.stepIndex) groups.at(-1)!.push(sentence);
    else groups.push([sentence]);
  }
  // A step that was split doesn't add to their number.
  const leading = groups.splice(0, groups.length - steps.length + 1).flat();
  return [leading, ...groups].flatMap((group) => joinSentences(...group) ?? []);
}

/** Puts a sentence about the present after the steps about the past, and before the rules that explain it. */
export function withPresent(steps: readonly ExplanationSentence[], present: ExplanationSentence) {
  const isPast = (step: ExplanationSentence, index: number): boolean =>
    listTimes(step).length > 0 || (index > 0 && CONTINUATION.test(step.text) && isPast(steps[index - 1]!, index - 1));
  return [...steps.filter(isPast), present, ...steps.filter((step, index) => !isPast(step, index))];
}

/**
 * When to show each step: at the latest time that it names or else cites, but never after the next step. `endMicros` is
 * for a last step about the present.
 */
export function dateSteps(steps: readonly ExplanationSentence[], run: RunHistory, endMicros?: Micros): Micros[] {
  const periods = steps.map(listTimes).filter((times) => times.length > 0);
  // The last step may look back, and an earlier one may cite the end of a fault that outlasted the case.
  const reached = [...periods.map((times) => Math.min(...times)), ...(periods.at(-1) ?? [run.untilMicros])];
  let nextMicros = endMicros ?? maxOf(reached);
  const getMoments = (part: ExplanationSentence) => {
    const named = listLinkedTimes(part.text);
    return named.length > 0 ? named : listTimes(part);
  };
  const moments = steps.toReversed().map((step, index) => {
    const earlier = listParts(step)
      .flatMap(getMoments)
      .filter((micros) => micros <= nextMicros);
    if (index > 0 && earlier.length > 0) nextMicros = maxOf(earlier);
    return nextMicros;
  });
  return moments.reverse();
}
