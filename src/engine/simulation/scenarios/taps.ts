import type { RawEntry, ScenarioEntry } from './types.ts';

/*
 * A compact link encoding for many identical commands aimed at up to eight processes, two characters each. Three bits
 * hold the target, and nine the delay since the previous command in hundredths of a second. The maximum delay means
 * "wait, no command".
 */

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const STEP_MS = 10;
const MAX_DELAY_STEPS = 511;

/**
 * Returns `assign:worker.<taps>`, or undefined unless the commands differ only in target number and fall on whole
 * steps.
 */
export function writeTaps(entries: readonly ScenarioEntry[]): string | undefined {
  const [verb, kind] = [entries[0]?.do, String(entries[0]?.target).replace(/-\d+$/, '')];
  let text = '';
  let at = 0;
  for (const { atMs, do: entryVerb, target, ...rest } of entries) {
    const number = Number(/^([a-z]+)-([1-8])$/.exec(String(target))?.[2]);
    const matchesFirst = entryVerb === verb && target === `${kind}-${number}` && Object.keys(rest).length === 0;
    if (!matchesFirst || atMs % STEP_MS !== 0) return undefined;
    let delay = atMs / STEP_MS - at;
    at += delay;
    for (; delay >= MAX_DELAY_STEPS; delay -= MAX_DELAY_STEPS) text += twoDigits(MAX_DELAY_STEPS);
    text += twoDigits((number - 1) * (MAX_DELAY_STEPS + 1) + delay);
  }
  return `${verb}:${kind}.${text}`;
}

const twoDigits = (value: number): string => DIGITS[value >> 6]! + DIGITS[value & 63]!;

/** The inverse of `writeTaps`, without validation. Undefined if the text has another format. */
export function readTaps(text: string): readonly RawEntry[] | undefined {
  const match = /^([A-Za-z]+):([a-z]+)\.((?:[\w-]{2})+)$/.exec(text);
  if (match === null) return undefined;
  const [, verb = '', kind, taps = ''] = match;
  const actions: RawEntry[] = [];
  let at = 0;
  for (let i = 0; i < taps.length; i += 2) {
    const value = DIGITS.indexOf(taps[i]!) * 64 + DIGITS.indexOf(taps[i + 1]!);
    const delay = value & MAX_DELAY_STEPS;
    at += delay;
    if (delay < MAX_DELAY_STEPS) actions.push({ atMs: at * STEP_MS, do: verb, target: `${kind}-${(value >> 9) + 1}` });
  }
  return actions;
}
