import type { RawEntry, ScenarioEntry } from './types.ts';

/*
 * What a hand does many times in a run, one after the other to one of a few: in a link, two characters each. Three bits say
 * who, nine say how many hundredths of a second later than the one before. The highest number means: and nothing was done.
 */

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_';
const STEP_MS = 10;
const LATER_MOST = 511;

/** `assign:worker.<taps>`; undefined where the actions are not all alike, or not of whole steps. */
export function writeTaps(entries: readonly ScenarioEntry[]): string | undefined {
  const [verb, kind] = [entries[0]?.do, String(entries[0]?.target).replace(/-\d+$/, '')];
  let text = '';
  let at = 0;
  for (const { atMs, do: done, target, ...rest } of entries) {
    const number = Number(/^([a-z]+)-([1-8])$/.exec(String(target))?.[2]);
    const isAlike = done === verb && target === `${kind}-${number}` && Object.keys(rest).length === 0;
    if (!isAlike || atMs % STEP_MS !== 0) return undefined;
    let later = atMs / STEP_MS - at;
    at += later;
    for (; later >= LATER_MOST; later -= LATER_MOST) text += twoDigits(LATER_MOST);
    text += twoDigits((number - 1) * (LATER_MOST + 1) + later);
  }
  return `${verb}:${kind}.${text}`;
}

const twoDigits = (value: number): string => DIGITS[value >> 6]! + DIGITS[value & 63]!;

/** The actions, as far as the form goes; undefined where the text has another form. */
export function readTaps(text: string): readonly RawEntry[] | undefined {
  const form = /^([A-Za-z]+):([a-z]+)\.((?:[\w-]{2})+)$/.exec(text);
  if (form === null) return undefined;
  const [, verb = '', kind, taps = ''] = form;
  const actions: RawEntry[] = [];
  let at = 0;
  for (let i = 0; i < taps.length; i += 2) {
    const value = DIGITS.indexOf(taps[i]!) * 64 + DIGITS.indexOf(taps[i + 1]!);
    const later = value & LATER_MOST;
    at += later;
    if (later < LATER_MOST) actions.push({ atMs: at * STEP_MS, do: verb, target: `${kind}-${(value >> 9) + 1}` });
  }
  return actions;
}
