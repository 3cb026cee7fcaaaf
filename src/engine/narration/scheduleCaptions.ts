import { type CaptionCandidate, MAX_DISPLAY_MS, Priority } from './captionRule.ts';
import { joinCaptions } from './comparison.ts';
import type { Caption, Narration, NarrationOptions, Slowdown } from './types.ts';

// Durations are in wall-clock time.
export const MIN_DISPLAY_MS = 1_500;
/** Anything shorter is a flash. A key sentence may replace the answer to an action after this time. */
const MIN_GLANCE_MS = 500;
const MAX_DELAY_MS = 300;
/** Slowdowns may add this share of the run's playing time. */
const SLOWDOWN_BUDGET = 0.5;
/** Moments that are closer together than this factor can separate count as one. */
const MIN_FACTOR = 0.002;
const MAX_JOINED_LENGTH = 120;
/** How many times a sentence is told with other numbers, until the next action. Counters show the rest. */
const MAX_REPEATS = 3;
const MAX_KEY_REPEATS = 5;

const getDisplayMs = ({ text, about }: CaptionCandidate): number =>
  // *Why?* stands beside a leaderless caption, and there must be time to press it.
  about?.kind === 'noLeader' ? MAX_DISPLAY_MS : Math.min(MAX_DISPLAY_MS, 2_000 + 45 * text.length);

/** The time for which a `Normal` sentence leaves a more important one alone. */
const getReadingMs = (candidate: CaptionCandidate): number => 0.6 * getDisplayMs(candidate);

/**
 * Chooses the captions of a run that spans `durationMs`. Candidates claim their time on screen in order of priority, and
 * one that finds its time taken is dropped: nothing waits in a queue.
 */
export function scheduleCaptions(
  candidates: readonly CaptionCandidate[],
  durationMs: number,
  { speed, isAuto }: NarrationOptions,
): Narration {
  const budgetMs = isAuto ? (SLOWDOWN_BUDGET * durationMs) / speed : 0;
  /** Sorted by time. */
  const chosen: CaptionCandidate[] = [];
  let spentMs = 0;

  /** For how long a sentence is both true and not yet replaced, at normal speed. */
  const getSpanMs = (candidate: CaptionCandidate, next?: CaptionCandidate) =>
    (Math.min(candidate.trueUntilMs, next?.atMs ?? Number.POSITIVE_INFINITY) - candidate.atMs) / speed;

  /** The time that a slowdown must add so that a sentence can be read, or 0 if it gets none. */
  function getCostMs(candidate?: CaptionCandidate, next?: CaptionCandidate): number {
    if (candidate === undefined || !isAuto || candidate.isProvisional || candidate.priority < Priority.High) return 0;
    const spanMs = getSpanMs(candidate, next);
    return spanMs < MIN_FACTOR * MIN_DISPLAY_MS ? 0 : Math.max(0, MIN_DISPLAY_MS - spanMs);
  }

  function isReadable(candidate: CaptionCandidate, next?: CaptionCandidate): boolean {
    if (getCostMs(candidate, next) > 0) return true;
    const endMs = Math.min(next?.atMs ?? Infinity, candidate.past === undefined ? candidate.trueUntilMs : Infinity);
    const yieldsEarly =
      !isAuto &&
      next !== undefined &&
      Math.min(candidate.priority, next.priority) >= Priority.Key &&
      [candidate, next].some(({ priority }) => priority === Priority.Action);
    return Math.round((endMs - candidate.atMs) / speed) >= (yieldsEarly ? MIN_GLANCE_MS : MIN_DISPLAY_MS);
  }

  function tryInsert(candidate: CaptionCandidate): boolean {
    const index = chosen.findLastIndex(({ atMs }) => atMs <= candidate.atMs) + 1;
    const [previous, next] = [chosen[index - 1], chosen[index]];
    const isAction = candidate.priority === Priority.Action;
    if (previous?.atMs === candidate.atMs) {
      const joined = join(previous, candidate);
      const extraMs = joined ? getCostMs(joined, next) - getCostMs(previous, next) : 0;
      if (joined === undefined || !(isAction || (isReadable(joined, next) && spentMs + extraMs <= budgetMs)))
        return false;
      chosen[index - 1] = joined;
      spentMs += extraMs;
      return true;
    }
    const extraMs = getCostMs(previous, candidate) + getCostMs(candidate, next) - getCostMs(previous, next);
    const isAffordable = extraMs <= 0 || spentMs + extraMs <= budgetMs;
    const hasEnded =
      previous === undefined ||
      previous.isProvisional ||
      (previous.past === undefined && previous.trueUntilMs <= candidate.atMs);
    const interrupts =
      !hasEnded &&
      candidate.priority === Priority.Normal &&
      previous.priority > Priority.Normal &&
      (candidate.atMs - previous.atMs) / speed < getReadingMs(previous);
    const fits =
      isAffordable && !interrupts && isReadable(candidate, next) && (hasEnded || isReadable(previous, candidate));
    if (!fits && !isAction) return false;
    chosen.splice(index, 0, candidate);
    spentMs += extraMs;
    return true;
  }

  /** Tries a moment later, unless a slowdown would stretch that moment. */
  function tryInsertDelayed(candidate: CaptionCandidate): boolean {
    const atMs = candidate.atMs + MAX_DELAY_MS * speed;
    const previous = chosen.findLast((other) => other.atMs <= atMs);
    const delayed = { ...candidate, atMs };
    if (previous === undefined || previous.atMs > candidate.atMs || getCostMs(previous, delayed) > 0) return false;
    return tryInsert(delayed);
  }

  /** Without slow motion, a key moment right after an action is appended to that action's past tense. */
  function tryAppend(candidate: CaptionCandidate): boolean {
    const index = chosen.findLastIndex(({ atMs }) => atMs < candidate.atMs);
    const previous = chosen[index];
    if (isAuto || previous?.priority !== Priority.Action || previous.past === undefined) return false;
    if ((candidate.atMs - previous.atMs) / speed >= MIN_GLANCE_MS) return false;
    const joined = join({ ...previous, text: previous.past, atMs: candidate.atMs, trueUntilMs: Infinity }, candidate);
    if (joined === undefined || !isReadable(joined, chosen[index + 1])) return false;
    chosen.splice(index + 1, 0, { ...joined, ruleId: candidate.ruleId, priority: candidate.priority });
    return true;
  }

  const counts = new Map<string, number>();
  const getCount = (key: string) => counts.get(key) ?? 0;
  const texts = new Set<string>();
  for (const { candidate, repeatKey } of withRepeatKeys(candidates).toSorted(
    (a, b) => b.candidate.priority - a.candidate.priority,
  )) {
    const { priority, ruleId, side, text, past, maxCount = Infinity } = candidate;
    const ruleKey = `${side}/${ruleId}`;
    const maxRepeats = priority < Priority.Key ? MAX_REPEATS : MAX_KEY_REPEATS;
    if (priority < Priority.Violation && (getCount(ruleKey) >= maxCount || getCount(repeatKey) >= maxRepeats)) continue;
    if (priority < Priority.Key && texts.has(past ?? text)) continue;
    if (!tryInsert(candidate) && !tryInsertDelayed(candidate) && !tryAppend(candidate)) continue;
    for (const key of [ruleKey, repeatKey]) counts.set(key, getCount(key) + 1);
    texts.add(past ?? text);
  }

  const captions: Caption[] = [];
  const slowdowns: Slowdown[] = [];
  let remainingMs = budgetMs;
  for (const [index, candidate] of chosen.entries()) {
    const next = chosen[index + 1];
    const [spanMs, costMs] = [getSpanMs(candidate, next), getCostMs(candidate, next)];
    // Only actions, which are never dropped, can exceed the budget.
    const isSlowed = costMs > 0 && Math.floor(costMs) <= remainingMs;
    const { atMs, trueUntilMs } = candidate;
    const endMs = Math.min(next?.atMs ?? Infinity, atMs + getDisplayMs(candidate) * speed);
    if (isSlowed) {
      remainingMs -= costMs;
      slowdowns.push({ fromMs: atMs, toMs: Math.min(endMs, trueUntilMs), factor: spanMs / MIN_DISPLAY_MS });
    }
    // A sentence is told once: in the past tense if the present would turn false before it can be read.
    const isBrief = !isSlowed && (trueUntilMs - atMs) / speed < MIN_DISPLAY_MS;
    if (candidate.past !== undefined && trueUntilMs < endMs && (isBrief || candidate.isResult))
      captions.push(toCaption(candidate, candidate.past, atMs, endMs));
    else if (Math.min(endMs, trueUntilMs) > atMs)
      captions.push(toCaption(candidate, candidate.text, atMs, Math.min(endMs, trueUntilMs)));
  }
  return { captions, slowdowns };
}

/** Sorts by time. Sentences share a key if they differ only in their numbers, and no action lies between them. */
function withRepeatKeys(candidates: readonly CaptionCandidate[]) {
  let actionCount = 0;
  return candidates
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((candidate) => {
      if (candidate.priority === Priority.Action) actionCount++;
      return { candidate, repeatKey: `${actionCount}/${candidate.text.replace(/\d+(?:[.,]\d+)*/g, '#')}` };
    });
}

const toCaption = (
  { ruleId, priority, violationMicros, about }: CaptionCandidate,
  text: string,
  atMs: number,
  untilMs: number,
): Caption => ({
  text,
  atMs,
  untilMs,
  ruleId,
  ...(priority >= Priority.Key && { isKey: true }),
  ...(violationMicros !== undefined && { violationMicros }),
  ...(about && { about }),
});

/** Combines two important sentences about the same instant, if they fit. */
function join(first: CaptionCandidate, second: CaptionCandidate): CaptionCandidate | undefined {
  if (first.isProvisional && second.priority >= Priority.Key) return second;
  const text = joinCaptions([first.text, second.text], first.side);
  if (second.priority < Priority.Key || text.length > MAX_JOINED_LENGTH) return undefined;
  const trueUntilMs = Math.min(first.trueUntilMs, second.trueUntilMs);
  const past = joinCaptions(
    [first, second].flatMap((part) => part.past ?? []),
    first.side,
  );
  return { ...second, ...first, isProvisional: undefined, text, trueUntilMs, ...(past !== '' && { past }) };
}
